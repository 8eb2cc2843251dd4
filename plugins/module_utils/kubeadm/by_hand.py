# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Settings of a cluster that was built without this collection, and that the inventory does not have; pure.

`drift` removes what is no longer in the inventory. Before the first run that would be what administrators set by hand.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..core.module import Json
from ..core.paths import API_SERVER
from . import drift
from .defaults import value_of, with_default_items
from .documents import find
from .drift import Configuration, Running

CLUSTER = "kube_cluster_configuration"
VARIABLES = {
    drift.ETCD: CLUSTER,
    API_SERVER: "kube_apiserver_extra_args",
    "kube-controller-manager": "kube_controller_manager_extra_args",
    "kube-scheduler": "kube_scheduler_extra_args",
    drift.CERTIFICATE: "kube_cert_extra_sans",
    drift.KUBELET: "kube_kubelet_config",
    drift.KUBELET_FLAGS: "kube_kubelet_extra_args",
    drift.PROXY_MAP: "kube_proxy_config",
}
"""The variable for the settings of each part."""

# Arguments that kubeadm writes by itself: cmd/kubeadm/app/phases/{controlplane/manifests,etcd/local}.go. Certificates,
# keys and kubeconfigs are left out: see _FILES.
_KUBEADMS = """
advertise-address allow-privileged allocate-node-cidrs authorization-mode bind-address cluster-cidr cluster-name
controllers enable-admission-plugins enable-bootstrap-token-auth etcd-servers kubelet-preferred-address-types
leader-elect requestheader-allowed-names requestheader-extra-headers-prefix requestheader-group-headers
requestheader-username-headers secure-port service-account-issuer service-cluster-ip-range
use-service-account-credentials
advertise-client-urls client-cert-auth data-dir experimental-initial-corrupt-check
experimental-watch-progress-notify-interval feature-gates initial-advertise-peer-urls initial-cluster
initial-cluster-state listen-client-urls listen-metrics-urls listen-peer-urls name peer-client-cert-auth snapshot-count
watch-progress-notify-interval
"""
# Fields that this collection always writes, whatever the inventory says.
_ALWAYS = ("mode", "cgroupDriver")
_FILES = ("/etc/kubernetes/", "/var/lib/etcd")


def settings(
    running: Running, kept: Configuration, documents: Sequence[Json], args: Sequence[Json]
) -> dict[str, list[str]]:
    """What a host or the cluster's ConfigMaps have and the inventory does not, by variable.

    `documents` are those of the inventory, `args` the flags that it has for this host's kubelet.
    """
    wanted = drift.of_documents(documents)
    flags = {drift.meaning(one) for one in drift.flag_lines(args)}
    found = {
        drift.KUBELET_FLAGS: [
            one for one in drift.changeable_flags(running.kubelet_flags) if drift.meaning(one) not in flags
        ],
    }
    for name in drift.COMPONENTS:
        said = {drift.meaning(one) for one in drift.component_settings(wanted.cluster, name)}
        set_before = [*drift.component_settings(kept.cluster, name), *_edited(running.components.get(name, ()))]
        found[name] = [one for one in dict.fromkeys(set_before) if not said & {drift.meaning(one), _completed(one)}]
    names = drift.certificate_names(wanted.cluster)
    found[drift.CERTIFICATE] = [name for name in drift.certificate_names(kept.cluster) if name not in names]
    for part, seen, kind, whole in (
        (drift.KUBELET, kept.kubelet, "KubeletConfiguration", wanted.kubelet),
        (drift.KUBELET, running.kubelet, "KubeletConfiguration", wanted.kubelet),
        (drift.PROXY_MAP, kept.proxy, "KubeProxyConfiguration", wanted.proxy),
    ):
        found.setdefault(part, []).extend(_unsaid(seen, find(documents, kind) or {}, whole))
    texts: dict[str, dict[str, None]] = {}
    for part, lines in found.items():
        for line in lines:
            texts.setdefault(CLUSTER if line.startswith("mount ") else VARIABLES[part], {})[line] = None
    return {name: list(lines) for name, lines in texts.items()}


def _completed(setting: str) -> str:
    """The meaning of a flag once the inventory has it: a list gets kubeadm's defaults."""
    name, _equals, value = setting.removeprefix("--").partition("=")
    return drift.meaning(next(drift.flag_lines(with_default_items([{"name": name, "value": value}]))))


def _edited(arguments: Sequence[str]) -> Iterator[str]:
    """Arguments that somebody wrote into a manifest. The next change of the component would drop them."""
    for one in arguments:
        name, _equals, value = one.partition("=")
        if name.startswith("--") and name[2:] not in _KUBEADMS.split() and not value.startswith(_FILES):
            yield one


def _unsaid(seen: Mapping[str, Any], said: Json, whole: Json) -> Iterator[str]:
    """Settings of a document that differ from kubeadm's defaults, and of which the inventory says nothing."""
    asked, kubeadms = dict(drift.leaves(said)), dict(drift.leaves(whole))
    for path, value in drift.leaves(seen):
        is_set = not (drift.undecided(value) or path in drift.HOSTS_OWN or (path in asked and path not in _ALWAYS))
        if is_set and not drift.same(value, value_of(kubeadms, path)):
            yield f"{path}: {json.dumps(value)}"
