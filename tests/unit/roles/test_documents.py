# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The cluster-wide kubeadm configuration is only for changes, not for an init or a join."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

CLUSTER = [{"kind": "ClusterConfiguration"}]
JOIN = [{"kind": "JoinConfiguration", "given": True}]


def test_given_documents_are_used_only_if_they_have_the_kind_that_is_needed(tmp_path: Path) -> None:
    roles = ROOT / "roles"
    files = [roles / "decisions/defaults/main.yml", roles / "decisions/vars/main.yml"]
    files += [roles / role / part / "main.yml" for role in ("control_plane", "worker") for part in ("defaults", "vars")]
    expected = [
        (CLUSTER, "__worker_join_documents[0].kind == 'JoinConfiguration'"),
        (CLUSTER, "__control_plane_join_documents[0].kind == 'JoinConfiguration'"),
        (CLUSTER, "__control_plane_init_documents[0].kind == 'InitConfiguration'"),
        (JOIN, "__worker_join_documents[0].given and __control_plane_join_documents[0].given"),
    ]
    tasks = [
        {"ansible.builtin.assert": {"that": that}, "vars": {"worker_documents": one, "control_plane_documents": one}}
        for one, that in expected
    ]
    play = {"hosts": "all", "gather_facts": False, "vars_files": list(map(str, files)), "tasks": tasks}
    done = run_plays([play], {"all": {"hosts": {"h1": {"kube_version": "1.37.1"}}}}, tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr
