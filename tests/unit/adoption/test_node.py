# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A node is switched completely or gets its files back, wherever the process dies."""

import itertools
import os
from unittest import mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import layout, node, transaction
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption.machine import Machine
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.tests.unit.adoption.hosts import (
    node_texts,
)

DESIRED = Configuration(kubelet_args=[{"name": "v", "value": "2"}], kubelet_patch={"address": "10.0.0.4"})


class Killed(BaseException):
    pass


@pytest.fixture(autouse=True)
def without_probes(monkeypatch):
    monkeypatch.setattr(node, "_passing_probes", lambda *_arguments: [])
    monkeypatch.setattr(os, "fsync", lambda _descriptor: None)


def machine_in(root):
    disk = Disk(str(root))
    others = (layout.RUNC, "/usr/local/bin/kubelet", "/usr/sbin/runc", "/usr/bin/containerd-shim-runc-v2", node.MASK)
    for path, text in {**node_texts("w1"), **{one: one for one in others}, paths.CA_CERTIFICATE: "ca"}.items():
        transaction.write(disk, path, text, 0o750)
    machine = Machine(mock.Mock(), disk, mock.Mock(), 0)
    machine.verifier, machine.kubeadm = mock.Mock(), mock.Mock(**{"kubelet_file.return_value": "new"})
    return machine


def state(root):
    return {
        str(path.relative_to(root)): os.readlink(path) if path.is_symlink() else (path.read_text(), path.stat().st_mode)
        for directory in ("etc", "usr", "var/lib/kubelet")
        for path in (root / directory).rglob("*")
        if not path.is_dir()
    }


def test_the_packages_get_the_settings(tmp_path):
    machine = machine_in(tmp_path)
    node.switch(machine, DESIRED, [])
    assert machine.disk.read(paths.KUBELET_FLAGS) == 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.4 --v=2"\n'
    assert machine.disk.names(layout.BINARIES) == ["containerd-shim-runc-v2", "runc"]
    assert state(tmp_path)["usr/local/bin/runc"] == "/usr/sbin/runc"
    assert (
        machine.disk.read("/var/backups/kubespray" + layout.KUBELET_CONFIG) == node_texts("w1")[layout.KUBELET_CONFIG]
    )


@pytest.mark.parametrize(("failures", "code", "step"), [(1, "E2970", ""), (2, "E2971", "node")])
def test_a_failure_restores_the_files(tmp_path, failures, code, step):
    machine = machine_in(tmp_path)
    before = state(tmp_path)
    machine.verifier.kubelet.side_effect = [*[QuorumError("E2574", "crashed")] * failures, None]
    with pytest.raises(QuorumError, match=code):
        node.switch(machine, DESIRED, [])
    assert machine.transaction.step == step
    machine.transaction.end()
    assert state(tmp_path) == before


def dying(function, counter, limit):
    def call(*arguments, **options):
        if next(counter) == limit:
            raise Killed
        return function(*arguments, **options)

    return call


def test_a_kill_before_any_file_operation_leaves_the_old_or_the_new_state(tmp_path):
    reference = machine_in(tmp_path / "reference")
    before = state(tmp_path / "reference")
    node.switch(reference, DESIRED, [])
    for limit in itertools.count():
        root, counter = tmp_path / str(limit), itertools.count()
        machine = machine_in(root)
        patches = {name: dying(getattr(os, name), counter, limit) for name in ("link", "remove", "replace", "symlink")}
        try:
            with mock.patch.multiple(os, **patches):
                node.switch(machine, DESIRED, [])
            break
        except Killed:
            node.roll_back(machine)
            machine.transaction.end()
        assert state(root) in (before, state(tmp_path / "reference"))
    assert limit > 40


@pytest.mark.parametrize("has_link", [True, False])
def test_both_names_of_the_pki_work_afterwards(tmp_path, has_link):
    disk = Disk(str(tmp_path))
    transaction.write(disk, f"{layout.PKI}/ca.crt", "ca")
    if has_link:
        os.symlink("ssl", disk.path(paths.PKI))
    for _run in range(2):
        node.swap_pki(disk)
        assert disk.read(paths.CA_CERTIFICATE) == disk.read(f"{layout.PKI}/ca.crt") == "ca"
        assert not os.path.islink(disk.path(paths.PKI))
