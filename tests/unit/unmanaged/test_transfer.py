# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a control plane node gets from its peers or from a backup."""

import os
from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import backup_secrets, backups, sealed
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._unmanaged import endpoint, transfer
from ansible_collections.quorum.kubernetes.plugins.modules import unmanaged_pods
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.unmanaged.node import KUBE_VIP, POLICY, VIP, Node, kube_vip, pod

pytestmark = pytest.mark.usefixtures("root_owns_files", "quick_password_hash")
CONFIG, PASSPHRASE = "/etc/lb/lb.conf", "twelve characters"


def identity(number):
    return transfer.Identity(f"cp{number}", f"10.0.0.{number}", f"cp{number}.example.org")


def peer(number, manifest="pod", config="settings"):
    files = {path: text for path, text in ((KUBE_VIP, manifest), (CONFIG, config)) if text}
    return transfer.Export(identity(number), files, needs={KUBE_VIP: [CONFIG]} if files else {}, interfaces=["eth0"])


def plan(*peers, present=(), interfaces=("eth0",)):
    return transfer.plan(peers, identity(3), present.__contains__, interfaces)


@pytest.mark.parametrize(
    ("configs", "expected"),
    [
        (["10.0.0.1 cp1 cp1.example.org", "10.0.0.2 cp2 cp2.example.org"], "10.0.0.3 cp3 cp3.example.org"),
        (["cp1 10.0.0.1:6443 cp2 10.0.0.2:6443"] * 2, "cp1 10.0.0.1:6443 cp2 10.0.0.2:6443"),
        (["src 10.0.0.1 peer 10.0.0.3"], "src 10.0.0.3 peer 10.0.0.1"),
        (["vip 10.0.0.100 110.0.0.1 cp10 cp1-old"], "vip 10.0.0.100 110.0.0.1 cp10 cp1-old"),
    ],
)
def test_peers_agree_apart_from_their_names_and_addresses(configs, expected):
    result = plan(*(peer(number, config=text) for number, text in enumerate(configs, 1)))
    assert list(result.files.items()) == [(CONFIG, expected), (KUBE_VIP, "pod")]
    assert bool(result.problems) == (len(configs) == 1 and configs != [expected])


@pytest.mark.parametrize(
    ("source", "text"),
    [
        (("k8s", "10.0.0.1", "k8s"), "address: k8s.example.com"),
        (("kubernetes", "10.0.0.1", "kubernetes"), "path: /etc/kubernetes/admin.conf"),
        (("cp1", "fd00::1", "cp1"), "address: fd00::1:100"),
        (("cp1", VIP, "cp1"), f"address: {VIP}"),
        (("master", "10.0.0.1", "master"), "image: example.com/agent:master"),
        (("master", "10.0.0.1", "master"), "key: node-role.kubernetes.io/master"),
        (("debian", "10.0.0.1", "debian"), "- image: 'debian:13'"),
        (("cp1", "10.0.0.1", "cp1"), '{"image": "10.0.0.1:5000/cp3"}'),
        (("cp1", "10.0.0.1", "cp1"), "path: /etc/lb/cp1.pem"),
    ],
)
def test_a_single_peer_changes_no_endpoint_path_or_image(source, text):
    only = replace(peer(1, text), identity=transfer.Identity(*source), endpoint=["k8s.example.com", VIP])
    files, problems = plan(only)
    assert (files[KUBE_VIP], problems) == (text, [])


def test_what_is_replaced_in_the_file_of_a_single_peer_is_reported():
    text = '{{"image":"cp1","name":"{}"}}\nport: 1\nurl: https://{}:6443/cp1\n'
    files, [problem] = plan(peer(1, text.format("cp1", "10.0.0.1")))
    assert files[KUBE_VIP] == text.format("cp3", "10.0.0.3")
    assert (KUBE_VIP in problem, problem.endswith(" 1, 3")) == (True, True)


def test_a_pod_is_copied_without_its_data_directory_and_says_so():
    files, [problem] = plan(replace(peer(1, "path: /var/lib/lb"), omitted={"/var/lib/lb": "it is a data directory"}))
    assert (KUBE_VIP in files, "/var/lib/lb" in problem) == (True, True)


def test_a_joined_node_has_no_super_admin_conf():
    assert plan(peer(1, kube_vip(paths.SUPER_ADMIN_CONF)), peer(2, kube_vip())).files[KUBE_VIP] == kube_vip()


@pytest.mark.parametrize(
    ("peers", "cause"),
    [
        ([peer(1, config="priority 101"), peer(2, config="priority 100")], f"{CONFIG} differs between cp1 and cp2"),
        ([peer(1), peer(2, "", "")], f"{KUBE_VIP} exists only on cp1"),
        ([replace(peer(1, config=""), omitted={CONFIG: "it is large"})], f"{CONFIG} is missing, and it is large"),
        ([replace(peer(1, "interface: ens3"), interfaces=["ens3"])], "no interface ens3"),
    ],
)
def test_a_pod_is_copied_completely_or_not_at_all(peers, cause):
    files, [problem] = plan(*peers)
    assert (files, KUBE_VIP in problem, cause in problem) == ({}, True, True)


def test_a_file_that_exists_is_neither_compared_nor_replaced():
    assert plan(peer(1, config="a"), peer(2, config="b"), present=[CONFIG]) == ({KUBE_VIP: "pod"}, [])


def test_a_file_of_the_api_server_is_copied_verbatim():
    source = transfer.Export(identity(1), {POLICY: "users: [cp1]"}, needs={paths.API_SERVER_MANIFEST: [POLICY]})
    assert plan(source) == ({POLICY: "users: [cp1]"}, [])


@pytest.fixture
def restore(tmp_path, monkeypatch):
    """Backs up a node, and returns a function that runs a step of the restore on a host."""
    monkeypatch.setattr(transfer, "interfaces", lambda _disk: ["eth0"])
    monkeypatch.setattr(backups, "PKI_DIRECTORIES", [])
    old = Node(tmp_path / "old").api_server(POLICY).write(POLICY, "policy")
    old.write(f"{paths.MANIFESTS}/lb.yaml", pod("lb", "/etc/lb")).write(CONFIG)
    (old.root / CONFIG[1:]).write_bytes(bytes(range(256)))
    (old.root / "etc/lb").chmod(0o750)
    (old.root / CONFIG[1:]).chmod(0o640)

    def run(host, step="restore", has_files=True, api_endpoint=f"{VIP}:6443", backends=""):
        if backends:
            old.write(CONFIG, backends)
        exports = [transfer.Export.decode(transfer.export(old.runner, old.disk).encode())] * has_files
        if backends:
            exports.append(replace(exports[0], identity=identity(3)))
        secrets = backup_secrets.pack("", {}, exports)[0]
        (tmp_path / backups.SEALED).write_text(sealed.seal(SubprocessRunner(), secrets, PASSPHRASE))
        params = {"step": step, "directory": str(tmp_path), "passphrase": PASSPHRASE, "endpoint": api_endpoint}
        params |= {"node_name": "cp2", "node_ip": "10.0.0.12"}
        return unmanaged_pods.run(params, False, SubprocessRunner(), host.disk)

    return run


def test_a_backup_brings_the_files_back_with_their_bytes_and_modes(tmp_path, restore):
    new = Host(tmp_path / "new").write("/etc/hostname")
    assert restore(new)["warnings"] == []
    assert new.files() == {"/etc/hostname", KUBE_VIP, f"{paths.MANIFESTS}/lb.yaml", CONFIG, POLICY}
    assert (new.root / CONFIG[1:]).read_bytes() == bytes(range(256))
    assert [os.stat(new.disk.path(path)).st_mode & 0o777 for path in ("/etc/lb", CONFIG)] == [0o750, 0o640]
    assert not restore(new)["changed"]


@pytest.mark.parametrize("api_endpoint", ["10.0.0.200:6443", ""], ids=["another address", "load balancers"])
def test_a_restore_does_not_claim_an_endpoint_that_the_inventory_has_given_up(tmp_path, restore, api_endpoint):
    new = Host(tmp_path / "new").write("/etc/hostname")
    [warning] = restore(new, api_endpoint=api_endpoint)["warnings"]
    assert (KUBE_VIP in warning, KUBE_VIP in new.files(), CONFIG in new.files()) == (True, False, True)


def test_a_restore_onto_other_addresses_names_a_file_with_the_old_ones(tmp_path, restore):
    new = Host(tmp_path / "new").write("/etc/hostname")
    [warning] = restore(new, backends="server 10.0.0.11:6443\nserver 10.0.0.3:6443\n")["warnings"]
    assert (CONFIG in warning, "10.0.0.11, 10.0.0.3" in warning) == (True, True)


def test_a_restore_in_place_does_not_revive_a_removed_pod(tmp_path, restore):
    running = Host(tmp_path / "new").control_plane()
    before = running.files()
    restore(running)
    assert running.files() - before == {POLICY}


@pytest.mark.parametrize(
    ("error", "has_files", "own", "is_refused"),
    [
        (OSError(endpoint.errno.EHOSTUNREACH, "No route to host"), False, "", True),
        (OSError(endpoint.errno.EHOSTUNREACH, "No route to host"), True, "", False),
        (OSError(endpoint.errno.EHOSTUNREACH, "No route to host"), False, KUBE_VIP, False),
        (OSError(endpoint.errno.EHOSTUNREACH, "No route to host"), False, "/etc/keepalived/keepalived.conf", False),
        (OSError(endpoint.errno.ENETUNREACH, "Network is unreachable"), False, "", True),
        (ConnectionRefusedError(endpoint.errno.ECONNREFUSED, "refused"), False, "", False),
        (TimeoutError(), False, "", False),
    ],
)
def test_a_restore_needs_something_that_serves_the_endpoint(
    tmp_path, monkeypatch, restore, error, has_files, own, is_refused
):
    def connect(*_arguments):
        raise error

    monkeypatch.setattr(endpoint.socket, "create_connection", connect)
    new = Host(tmp_path / "new").write(own or "/etc/hostname", f"address {VIP}/24")
    before = new.files()
    if is_refused:
        with pytest.raises(QuorumError, match="E2372"):
            restore(new, "verify", has_files)
    else:
        assert restore(new, "verify", has_files) == {"changed": False}
    assert new.files() == before
