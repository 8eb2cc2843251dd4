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
from . import drift, manual_changes
from .defaults import value_of, with_default_items
from .documents import find
from .drift import Configuration, Running

CLUSTER = manual_changes.CLUSTER_VARIABLE
VARIABLES = {
    drift.ETCD: CLUSTER,
    **manual_changes.FLAG_VARIABLES,
    drift.CERTIFICATE: "kube_cert_extra_sans",
    drift.KUBELET: "kube_kubelet_config",
    drift.KUBELET_FLAGS: "kube_kubelet_extra_args",
    drift.PROXY_MAP: "kube_proxy_config",
}
"""The variable for the settings of each part."""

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
        edited = [one for one in running.components.get(name, ()) if one not in running.patched.get(name, ())]
        set_before = [*drift.component_settings(kept.cluster, name), *filter(is_added_flag, edited)]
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


def is_added_flag(setting: str) -> bool:
    """Whether a setting of a manifest is a flag that kubeadm never writes, and that names none of its directories."""
    is_flag = setting.startswith("--") and not manual_changes.is_default_flag(setting)
    return is_flag and not setting.partition("=")[2].startswith(_FILES)


def _unsaid(seen: Mapping[str, Any], said: Json, whole: Json) -> Iterator[str]:
    """Settings of a document that differ from kubeadm's defaults, and of which the inventory says nothing."""
    asked, kubeadms = dict(drift.leaves(said)), dict(drift.leaves(whole))
    for path, value in drift.leaves(seen):
        is_set = not (drift.undecided(value) or path in drift.HOSTS_OWN or (path in asked and path not in _ALWAYS))
        if is_set and not drift.same(value, value_of(kubeadms, path)):
            yield f"{path}: {json.dumps(value)}"
