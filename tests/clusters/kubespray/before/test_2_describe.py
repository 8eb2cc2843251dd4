# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""`adopt.yml --check` describes the cluster in a new inventory."""

from __future__ import annotations

import shutil

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.kubespray.kubeadm_files import PKI
from tests.support.kubespray.site import KubespraySite


def test_check_mode_writes_an_inventory_and_changes_no_host(original: KubespraySite, figure: Figure) -> None:
    old, directory = original.inventory, original.new_directory
    shutil.rmtree(directory, ignore_errors=True)  # it exists only in a rerun
    outcome, errors = original.run_read_only("adopt.yml", "--check", f"--extra-vars=adopt_directory={directory}")
    assert errors == ""
    figure(f"adopt.yml --check took {outcome.seconds:.0f} s")
    original.use_new_inventory()
    new = original.inventory
    assert new.control_planes == old.control_planes
    assert new.group("kube_node") == old.group("kube_node")
    assert new.group("etcd") == [host for host in old.group("etcd") if host not in old.control_planes]
    key = remote.output(old.control_planes[0], f"sed -n 's/.* secret: //p' {PKI}/secrets_encryption.yaml").strip()
    files = [original.logs[-1], *directory.rglob("*")]
    modes = {path: path.stat().st_mode & 0o777 for path in files if path.is_file() and key in path.read_text("utf-8")}
    assert modes == {directory / "files/pki/secrets_encryption.yaml": 0o600}
