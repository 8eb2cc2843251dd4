# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Starting and resuming kubeadm init. Only files that can be regenerated are removed."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.host_state import Observed, classify
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import init as kubeadm_init

UNFINISHED = Observed(
    files=frozenset(paths.ALL_FILES) - {paths.BOOTSTRAP_CONF},
    manifests=paths.KUBEADM_MANIFESTS,
    kubelet_conf_embedded=True,
    etcd_data=True,
)
AUTHORITIES = {
    f"{paths.PKI}/{name}"
    for name in ("ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "sa.key", "sa.pub")
} | {f"{paths.PKI}/etcd/ca.crt", f"{paths.PKI}/etcd/ca.key"}


def plan(
    seen: Observed, clean: bool = True, ports: dict[str, Any] | None = None, local: bool = True
) -> kubeadm_init.InitPlan:
    return kubeadm_init.plan(seen, classify(seen), ports or {}, local, clean)


def test_a_fresh_host_is_initialised_without_removing_anything() -> None:
    assert plan(Observed(), clean=False) == kubeadm_init.InitPlan(run=True, ignore=(data_guard.PREFLIGHT_CHECK,))
    assert plan(Observed(), clean=False, local=False) == kubeadm_init.InitPlan(run=True)


def test_no_empty_cluster_is_bootstrapped_after_data_loss() -> None:
    with pytest.raises(QuorumError, match=r"^E2121 .* restore.yml"):
        plan(replace(UNFINISHED, kubelet_conf_embedded=False, data_loss="has no data"))


def test_a_complete_host_is_left_alone() -> None:
    assert plan(replace(UNFINISHED, kubelet_conf_embedded=False)) == kubeadm_init.InitPlan(run=False)


def test_resuming_must_be_allowed() -> None:
    with pytest.raises(QuorumError, match=r"E2110 .*embeds a client certificate"):
        plan(UNFINISHED, clean=False)


def test_resuming_keeps_cas_manifests_and_data() -> None:
    decided = plan(UNFINISHED)
    assert decided.run
    assert not AUTHORITIES & set(decided.remove)
    assert not [path for path in decided.remove if path.startswith((paths.MANIFESTS, paths.ETCD_DATA))]
    assert paths.KUBELET_CERTIFICATE not in decided.remove
    assert {
        f"{paths.PKI}/apiserver.crt",
        f"{paths.PKI}/etcd/peer.key",
        paths.ADMIN_CONF,
        paths.SUPER_ADMIN_CONF,
    } <= set(decided.remove)


def test_only_leftovers_of_the_interrupted_init_are_tolerated() -> None:
    ports = {
        "6443": {"process": "kube-apiserver"},
        "2379": {"process": "etcd"},
        "10257": {"process": "kube-controller"},
        "10250": {"process": "python3"},
    }
    assert plan(replace(UNFINISHED, manifests=("etcd.yaml", "mine.yaml")), ports=ports).ignore == (
        "DirAvailable--var-lib-etcd",
        "FileAvailable--etc-kubernetes-manifests-etcd.yaml",
        "Port-10257",
        "Port-2379",
        "Port-6443",
    )


@pytest.mark.parametrize("path", sorted(AUTHORITIES))
def test_data_without_any_one_ca_file_is_refused(path: str) -> None:
    with pytest.raises(QuorumError, match=r"E2112 /var/lib/etcd "):
        plan(replace(UNFINISHED, files=UNFINISHED.files - {path}))


def test_data_alone_is_refused() -> None:
    with pytest.raises(QuorumError, match="E2112"):
        plan(Observed(etcd_data=True))


def test_an_incomplete_ca_without_data_is_recreated() -> None:
    seen = Observed(files=frozenset({f"{paths.PKI}/ca.crt", f"{paths.PKI}/ca.key", f"{paths.PKI}/front-proxy-ca.key"}))
    removed = set(plan(seen).remove)
    assert f"{paths.PKI}/front-proxy-ca.key" in removed
    assert not {f"{paths.PKI}/ca.crt", f"{paths.PKI}/ca.key"} & removed
    assert paths.KUBELET_CERTIFICATE in removed


def test_a_certificate_whose_key_is_elsewhere_stays() -> None:
    seen = Observed(files=frozenset({f"{paths.PKI}/ca.crt"}))
    assert f"{paths.PKI}/ca.crt" not in plan(seen).remove


def test_client_certificates_for_external_etcd_stay() -> None:
    removed = plan(replace(UNFINISHED, local_etcd=False, etcd_data=False), local=False).remove
    assert not [path for path in removed if "etcd" in path]


def test_the_phase_that_marks_completion_runs_last() -> None:
    first = kubeadm_init.command("/run/quorum/run-1.json", ["Swap", "Port-6443"])
    assert " ".join(first) == (
        "kubeadm init --config=/run/quorum/run-1.json --skip-token-print --skip-certificate-key-print "
        "--skip-phases=kubelet-finalize,show-join-command --ignore-preflight-errors=Swap,Port-6443"
    )
    assert kubeadm_init.last_command("/run/quorum/run-1.json") == [
        "/bin/sh",
        "-c",
        "kubeadm init phase upload-config kubeadm --config=/run/quorum/run-1.json "
        "&& kubeadm init phase kubelet-finalize all --config=/run/quorum/run-1.json",
    ]
