# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which files are the user's."""

import os

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._unmanaged import discovery
from ansible_collections.quorum.kubernetes.tests.unit.unmanaged.node import KUBE_VIP, POLICY, Node, pod

OWN = f"{paths.MANIFESTS}/own.yaml"
LABELS = "metadata:\n  labels:\n    component: etcd\n    tier: control-plane\n"


@pytest.fixture
def node(tmp_path):
    return Node(tmp_path)


def found(node):
    result = discovery.find(node.runner, node.disk)
    return set(result.files) - {KUBE_VIP, OWN}, result.omitted


def test_a_manifest_is_kept_but_not_the_kubeconfig_that_it_mounts(node):
    assert discovery.find(node.runner, node.disk).files == [KUBE_VIP]


def test_files_are_found_through_mounts_flags_and_other_files(node):
    admission, nested, oidc = f"{paths.PKI}/admission.yaml", f"{paths.PKI}/webhook.conf", "/etc/ssl/certs/oidc.pem"
    flags = [f"--admission-control-config-file={admission}", f"--oidc-ca-file={oidc}"]
    node.api_server(POLICY, ("/etc/webhooks", "/hooks", True), flags=flags)
    node.write(admission, f"kubeConfigFile: {nested}\nca: {paths.CA_CERTIFICATE}\nagain: {admission}")
    for path in (POLICY, nested, oidc, "/etc/webhooks/a/b.yaml", f"{paths.PKI}/alice.key", "/etc/ssl/certs/other.pem"):
        node.write(path)
    assert found(node) == ({POLICY, admission, nested, oidc, "/etc/webhooks/a/b.yaml"}, {})


def test_a_path_in_the_container_is_translated(node):
    node.write(OWN, pod("own", ("/etc", "/host/etc", True), args=["sh", "-c", "run -f /host/etc/own.conf"]))
    node.write("/etc/own.conf").write("/etc/fstab")
    assert found(node) == ({"/etc/own.conf"}, {})


@pytest.mark.parametrize(
    "mount",
    ["/", "/etc", paths.KUBERNETES, paths.PKI, "/etc/ssl/certs/ca-certificates.crt", "/etc/localtime", "/etc/hosts"],
)
def test_files_of_kubeadm_and_of_the_system_are_not_the_users(node, mount):
    for path in ("/etc/ssl/certs/ca-certificates.crt", "/usr/share/zoneinfo/UTC", "/etc/hosts"):
        node.write(path)
    node.write(f"{paths.KUBERNETES}/admin.conf.old").write(f"{paths.KUBEADM_SCRATCH}/old.yaml")
    os.symlink("../usr/share/zoneinfo/UTC", node.disk.path("/etc/localtime"))
    node.write(OWN, pod("own", (mount, "/mounted", True)))
    assert found(node) == (set(), {})


def test_a_managed_file_is_not_the_users(node):
    node.api_server(POLICY).write(POLICY).write(paths.FILE_INDEX, f'{{"{POLICY}": "abc"}}')
    assert found(node) == (set(), {})


def test_logs_and_sockets_beside_a_policy_are_not_kept(node):
    node.api_server("/etc/audit", "/data/logs", flags=["--audit-log-path=/etc/audit/events.json"])
    for name in ("policy.yaml", "events.json", "events-2027-01-04T10-00-00.000.json", "old.log.gz"):
        node.write(f"/etc/audit/{name}")
    os.mkfifo(node.disk.path("/etc/audit/kms.sock"))
    node.write("/data/logs/a")
    assert found(node) == ({"/etc/audit/policy.yaml"}, {})


def test_a_file_of_a_package_is_the_users_once_it_is_edited(node):
    node.write(OWN, pod("own", "/etc/haproxy")).write("/etc/haproxy/haproxy.cfg").write("/etc/haproxy/400.http")
    for name in ("haproxy.cfg", "400.http"):
        node.runner.on(f"dpkg-query --search /etc/haproxy/{name}", Result(0, f"haproxy:amd64: /etc/haproxy/{name}\n"))
    node.runner.on("dpkg --verify haproxy:amd64", Result(0, "??5?????? c /etc/haproxy/haproxy.cfg\n"))
    assert found(node) == ({"/etc/haproxy/haproxy.cfg"}, {})


@pytest.mark.parametrize(
    ("verification", "is_kept"),
    [
        (Result(124, "", "timed out"), True),
        (Result(2, "", "the database is locked"), True),
        (Result(1), True),
        (Result(1, "package haproxy is not installed\n"), True),
        (Result(1, "S.5....T.  c /etc/other\n", "error: cannot read the header"), True),
        (Result(-9, "S.5....T.  c /etc/other\n"), True),
        (Result(1, "S.5....T.  c /etc/other\n"), False),
        (Result(0), False),
    ],
)
def test_a_file_of_a_package_is_kept_unless_its_verification_finished(node, verification, is_kept):
    path = "/etc/haproxy/haproxy.cfg"
    node.write(OWN, pod("own", "/etc/haproxy")).write(path)
    node.runner.on(f"dpkg-query --search {path}", Result(0, f"haproxy: {path}\n")).on("dpkg --verify", verification)
    assert (path in found(node)[0]) == is_kept


def test_what_is_left_out_is_named(node):
    node.write(OWN, pod("own", "/srv/data", ("/var/lib/own", "/state", True), "/etc/many", "/etc/large"))
    node.write("/srv/data/db").write("/var/lib/own/db").write("/etc/large/0", "x" * (discovery.MAX_BYTES + 1))
    for number in range(discovery.MAX_DIRECTORY_FILES + 1):
        node.write(f"/etc/many/{number}")
    for number in range(1, 5):
        node.write(f"/etc/large/{number}", "x" * discovery.MAX_BYTES)
    files, omitted = found(node)
    assert files == {"/etc/large/1", "/etc/large/2", "/etc/large/3"}
    assert set(omitted) == {"/srv/data", "/var/lib/own", "/etc/many", "/etc/large/0", "/etc/large/4"}


def test_an_invalid_manifest_is_kept_but_a_copy_of_kubeadms_is_not(node):
    node.write(OWN, "broken: [")
    node.write(f"{paths.MANIFESTS}/etcd.yaml.bak", f"{LABELS}  name: etcd\n")
    assert discovery.find(node.runner, node.disk).files == [KUBE_VIP, OWN]


def test_a_pod_with_kubeadms_labels_and_its_own_name_is_the_users(node):
    node.write(OWN, f"{LABELS}  name: etcd-events\n")
    assert discovery.find(node.runner, node.disk).files == [KUBE_VIP, OWN]


def test_a_named_file_in_a_system_directory_is_the_users(node):
    own = "/usr/share/ca-certificates/oidc.crt"
    node.api_server(flags=[f"--oidc-ca-file={own}"]).write(own, "PEM").write("/usr/share/ca-certificates/a.crt", "PEM")
    assert discovery.find(node.runner, node.disk).files == [KUBE_VIP, own]


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ([f"--client-ca-file={paths.CA_CERTIFICATE}", f"mount {paths.PKI} at {paths.PKI} read-only"], False),
        (["mount /var/lib/etcd at /var/lib/etcd", "mount /etc/ssl/certs at /etc/ssl/certs read-only"], False),
        ([f"mount {paths.MANAGED_FILES} at {paths.MANAGED_FILES}", "mount /var/log/audit at /log"], False),
        (["mount /usr/share/ca-certificates at /usr/share/ca-certificates read-only"], False),
        ([f"mount {POLICY} at {POLICY}"], True),
        ([f"--oidc-ca-file={paths.PKI}/oidc.pem"], True),
    ],
)
def test_an_ordinary_control_plane_is_not_searched(settings, expected):
    assert discovery.may_have_files({"kube-apiserver": settings}, ()) is expected
