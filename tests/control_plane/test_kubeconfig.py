# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kubeconfig.yml against a real API server and controller manager."""

from __future__ import annotations

import json
import shutil
import sys
import time
from pathlib import Path

import pytest
from cryptography import x509

from tests.control_plane.processes import ControlPlane
from tests.etcd.cluster import free_port
from tests.support.clients.kube_api import ApiError, read_kubeconfig
from tests.support.hosts.inventory import read_inventory
from tests.support.sites import users
from tests.support.sites.site import Site


def site_of(plane: ControlPlane, directory: Path, down: tuple[str, ...] = ()) -> Site:
    closed = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": free_port()}
    hosts = {name: closed if name in down else {"ansible_connection": "local"} for name in ("cp1", "cp2", "cp3")}
    variables = {
        "kube_version": "1.37.1",
        "kubeconfig_admin_conf": str(plane.admin_conf),
        "ansible_python_interpreter": sys.executable,
        "ansible_become": False,
    }
    path = directory / "inventory.json"
    groups = {name: {"hosts": hosts} for name in ("kube_control_plane", "kube_node")}
    path.write_text(json.dumps({"all": {"vars": variables, "children": groups}}))
    return Site("users", read_inventory(path), directory)


def changes(site: Site, *arguments: str) -> bool:
    outcome, errors = site.run("kubeconfig.yml", *arguments)
    assert outcome.rc == 0, errors
    return bool(outcome.changed)


def test_issue_replace_list_and_revoke(plane: ControlPlane, tmp_path: Path) -> None:
    site, file = site_of(plane, tmp_path), tmp_path / "alice@kubernetes.kubeconfig"
    first = users.issue(site, "alice")
    expiry = x509.load_pem_x509_certificate(read_kubeconfig(file).certificate).not_valid_after_utc
    assert expiry.timestamp() - time.time() == pytest.approx(86400, abs=400)
    assert not changes(site, "-e", "kube_user=alice kube_user_role=view")
    assert changes(site, "-e", "kube_user=alice kube_user_role=edit", "--check", "--diff")
    users.assert_access(first, allowed=True)
    with pytest.raises(ApiError, match="403"):
        first.get("/api/v1/secrets")

    second = users.issue(site, "alice", "edit", "kube-public")
    users.assert_access(first, allowed=False, namespace="kube-public")
    users.assert_access(second, allowed=True, namespace="kube-public")
    users.assert_access(second, allowed=False)
    assert not changes(site, "--limit=cp2,cp3")
    assert "quorum-user:alice:" in site.last_log()

    users.revoke(site, "alice")
    users.assert_access(second, allowed=False, namespace="kube-public")
    assert not file.exists()
    assert plane.api.items("/apis/certificates.k8s.io/v1/certificatesigningrequests") == []


def test_restore_undoes_a_later_revocation(plane: ControlPlane, tmp_path: Path) -> None:
    site = site_of(plane, tmp_path, down=("cp1",))
    bob = users.issue(site, "bob")
    shutil.copytree(plane.root / "etcd", tmp_path / "backup")
    users.revoke(site, "bob")
    users.assert_access(bob, allowed=False)
    plane.stop()
    shutil.rmtree(plane.root / "etcd")
    shutil.move(tmp_path / "backup", plane.root / "etcd")
    plane.start_all()
    users.assert_access(bob, allowed=True)


@pytest.mark.parametrize(
    ("variables", "down", "code"),
    [
        ("kube_user_role=veiw", (), "E2652"),
        ("kube_user_role=view kube_user_namspace=default", (), "E0901"),
        ("kube_user_role=view kube_kubeconfig_path=/dev/null/admin", (), "E0917"),
        ("kube_user_revoke=true", ("cp1", "cp2", "cp3"), "E2650"),
    ],
)
def test_failure_grants_nothing(
    plane: ControlPlane, tmp_path: Path, variables: str, down: tuple[str, ...], code: str
) -> None:
    site = site_of(plane, tmp_path, down)
    assert site.run("kubeconfig.yml", "-e", f"kube_user=carol {variables}")[0].rc != 0
    assert f"{code} " in site.last_log()
    assert "carol" not in str(plane.api.items("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings"))
