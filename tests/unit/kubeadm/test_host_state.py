# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Classifying a host as none, partial or complete, for every point at which kubeadm can be interrupted."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import host_state
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.host_state import Observed, classify

CONTROL_PLANE = Observed(
    files=frozenset(paths.ALL_FILES) - {paths.BOOTSTRAP_CONF},
    manifests=paths.KUBEADM_MANIFESTS,
    etcd_data=True,
    node_exists=True,
    member=host_state.MEMBER_VOTER,
)
WORKER = Observed(files=frozenset(paths.WORKER_FILES))
EXTERNAL_ETCD = Observed(
    files=frozenset(paths.CONTROL_PLANE_FILES),
    manifests=paths.COMPONENT_MANIFESTS,
    local_etcd=False,
)


@pytest.mark.parametrize(
    ("seen", "role"),
    [(CONTROL_PLANE, host_state.CONTROL_PLANE), (WORKER, host_state.WORKER), (EXTERNAL_ETCD, host_state.CONTROL_PLANE)],
    ids=["control plane", "worker", "external etcd"],
)
def test_a_finished_host_is_complete(seen: Observed, role: str) -> None:
    assert classify(seen) == host_state.State(host_state.COMPLETE, role)


def test_a_host_that_kubeadm_never_saw_is_none() -> None:
    assert classify(Observed()) == host_state.State(host_state.NONE)


def test_an_unrelated_manifest_alone_is_none() -> None:
    assert classify(Observed(manifests=("my-proxy.yaml",))).state == host_state.NONE


@pytest.mark.parametrize("path", sorted(set(paths.CONTROL_PLANE_FILES) | set(paths.LOCAL_ETCD_FILES)))
def test_a_control_plane_without_any_one_of_its_files_is_partial(path: str) -> None:
    current = classify(replace(CONTROL_PLANE, files=CONTROL_PLANE.files - {path}))
    assert (current.state, current.role) == (host_state.PARTIAL, host_state.CONTROL_PLANE)
    assert current.reasons == (f"missing files: {path}",)


def test_a_control_plane_whose_etcd_has_no_data_is_partial_and_has_lost_them() -> None:
    current = classify(replace(CONTROL_PLANE, etcd_data=False, data_loss="has no data"))
    reasons = ("its etcd member has no data",)
    assert current == host_state.State(host_state.PARTIAL, host_state.CONTROL_PLANE, reasons, data_loss="has no data")


def test_a_join_that_was_killed_before_etcd_started_has_lost_nothing() -> None:
    begun = replace(CONTROL_PLANE, data_loss="has no data", files=CONTROL_PLANE.files - {paths.KUBELET_CERTIFICATE})
    assert not classify(begun).data_loss


@pytest.mark.parametrize("name", paths.KUBEADM_MANIFESTS)
def test_a_control_plane_without_any_one_manifest_is_partial(name: str) -> None:
    manifests = tuple(other for other in paths.KUBEADM_MANIFESTS if other != name)
    assert classify(replace(CONTROL_PLANE, manifests=manifests)).state == host_state.PARTIAL


@pytest.mark.parametrize("path", paths.WORKER_FILES)
def test_a_worker_without_any_one_of_its_files_is_partial(path: str) -> None:
    assert classify(replace(WORKER, files=WORKER.files - {path})).state == host_state.PARTIAL


def test_the_ca_keys_may_be_external() -> None:
    keys = {f"{paths.PKI}/{name}.key" for name in ("ca", "front-proxy-ca", "etcd/ca")}
    assert classify(replace(CONTROL_PLANE, files=CONTROL_PLANE.files - keys)).state == host_state.COMPLETE


def test_an_init_that_did_not_reach_its_last_phase_is_partial() -> None:
    current = classify(replace(CONTROL_PLANE, kubelet_conf_embedded=True))
    assert current.state == host_state.PARTIAL
    assert current.reasons == (host_state.EMBEDDED_CERTIFICATE,)


def test_a_kubelet_that_does_not_rotate_keeps_its_first_certificate() -> None:
    seen = replace(
        CONTROL_PLANE,
        files=CONTROL_PLANE.files - {paths.KUBELET_CERTIFICATE},
        kubelet_conf_embedded=True,
        rotates_certificates=False,
    )
    assert classify(seen).state == host_state.COMPLETE


def test_a_join_whose_only_trace_is_the_bootstrap_file_needs_no_second_join() -> None:
    current = classify(replace(WORKER, files=WORKER.files | {paths.BOOTSTRAP_CONF}))
    assert current.state == host_state.PARTIAL
    assert current.leftovers == (paths.BOOTSTRAP_CONF,)


def test_a_bootstrap_file_beside_missing_files_is_no_mere_leftover() -> None:
    current = classify(Observed(files=frozenset({paths.BOOTSTRAP_CONF, paths.CA_CERTIFICATE})))
    assert (current.state, current.role, current.leftovers) == (host_state.PARTIAL, host_state.WORKER, ())


@pytest.mark.parametrize("member", [host_state.MEMBER_ABSENT, host_state.MEMBER_LEARNER, host_state.MEMBER_UNSTARTED])
def test_a_control_plane_whose_etcd_does_not_vote_is_partial(member: str) -> None:
    assert classify(replace(CONTROL_PLANE, member=member)).state == host_state.PARTIAL
    bootstrapping = replace(CONTROL_PLANE, member=member, files=CONTROL_PLANE.files | {paths.BOOTSTRAP_CONF})
    assert classify(bootstrapping).leftovers == ()


def test_the_member_does_not_matter_with_external_etcd() -> None:
    assert classify(replace(EXTERNAL_ETCD, member=host_state.MEMBER_ABSENT)).state == host_state.COMPLETE


def test_an_unreachable_cluster_makes_no_host_partial() -> None:
    seen = replace(CONTROL_PLANE, node_exists=None, member=host_state.MEMBER_UNKNOWN)
    assert classify(seen).state == host_state.COMPLETE


def test_a_host_without_its_node_object_is_partial() -> None:
    assert classify(replace(CONTROL_PLANE, node_exists=False)).reasons == (
        "the cluster has no Node object for this host",
    )


def test_etcd_data_alone_is_a_partial_control_plane() -> None:
    current = classify(Observed(etcd_data=True))
    assert (current.state, current.role) == (host_state.PARTIAL, host_state.CONTROL_PLANE)


def test_many_missing_files_make_a_short_sentence() -> None:
    current = classify(Observed(files=frozenset({f"{paths.PKI}/ca.key"})))
    assert current.reasons[0].startswith(f"missing files: {paths.KUBELET_CONF}, ")
    assert "more" in current.reasons[0]
    assert current.reasons[0].count(",") == host_state.MAX_LISTED_FILES - 1


def test_manifests_are_distinguished() -> None:
    names = ("etcd.yaml", "kube-apiserver.yaml.bak", ".hidden", "my-proxy.yaml")
    assert host_state.known_manifests(names) == ("etcd.yaml",)
    assert host_state.unknown_manifests(names) == ("kube-apiserver.yaml.bak", "my-proxy.yaml")


def test_a_copy_of_admin_conf_does_not_make_a_worker_a_partial_control_plane() -> None:
    current = classify(replace(WORKER, files=WORKER.files | {paths.ADMIN_CONF}))
    assert (current.state, current.role) == (host_state.COMPLETE, host_state.WORKER)
