# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reading kubeadm's files on a host, whether complete, partial or corrupt."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import disk_facts, host_state
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import EC, PINS


def test_a_worker(tmp_path: Path) -> None:
    found = disk_facts.read(Host(tmp_path).worker().disk)
    assert host_state.classify(found.observed) == host_state.State(host_state.COMPLETE, host_state.WORKER)
    assert found.server == "https://10.0.0.100:6443"
    assert found.ca_sha256 == f"sha256:{PINS[EC]}"
    assert found.api is None


def test_a_control_plane(tmp_path: Path) -> None:
    found = disk_facts.read(Host(tmp_path).control_plane().disk)
    assert host_state.classify(found.observed) == host_state.State(host_state.COMPLETE, host_state.CONTROL_PLANE)
    assert found.api == ("10.0.0.11", "6443")
    assert found.observed.local_etcd and found.observed.etcd_data


def test_the_runtime_is_read_wherever_kubeadm_has_written_it(tmp_path: Path) -> None:
    host = Host(tmp_path).worker()
    setting = "kind: KubeletConfiguration\ncontainerRuntimeEndpoint: {}\n"
    host.write(paths.KUBELET_CONFIG, setting.format('""')).write(paths.KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--v=2"\n')
    assert disk_facts.read(host.disk).cri_socket == ""
    host.write(paths.KUBELET_CONFIG, setting.format("unix:///a.sock"))
    assert disk_facts.read(host.disk).cri_socket == "unix:///a.sock"
    host.write(paths.KUBELET_INSTANCE_CONFIG, setting.format("unix:///b.sock"))
    assert disk_facts.read(host.disk).cri_socket == "unix:///b.sock"
    host.write(paths.KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--v=2 --container-runtime-endpoint=unix:///c.sock"\n')
    assert disk_facts.read(host.disk).cri_socket == "unix:///c.sock"


def test_an_interrupted_init_has_its_node_name(tmp_path: Path) -> None:
    found = disk_facts.read(Host(tmp_path).control_plane().write(paths.KUBELET_CONF, FIRST_KUBELET_CONF).disk)
    assert host_state.classify(found.observed).state == host_state.PARTIAL
    assert found.node_name == "cp1"


def test_empty_files_of_an_interrupted_write_do_not_count(tmp_path: Path) -> None:
    found = disk_facts.read(Host(tmp_path).worker().write(paths.KUBELET_CONFIG, "").disk)
    assert host_state.classify(found.observed).reasons == (f"missing files: {paths.KUBELET_CONFIG}",)


def test_a_kubelet_with_its_certificates_elsewhere(tmp_path: Path) -> None:
    host = Host(tmp_path).worker()
    (tmp_path / paths.KUBELET_CERTIFICATE.lstrip("/")).unlink()
    host.write(paths.KUBELET_CONF, "user:\n  client-certificate: /srv/kubelet.pem\n").write("/srv/kubelet.pem")
    assert host_state.classify(disk_facts.read(host.disk).observed).state == host_state.COMPLETE


def test_rotation_switched_off(tmp_path: Path) -> None:
    host = Host(tmp_path).control_plane().write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
    host.write(paths.KUBELET_CONFIG, "kind: KubeletConfiguration\nrotateCertificates: false\n")
    assert host_state.classify(disk_facts.read(host.disk).observed).state == host_state.COMPLETE


def test_data_of_an_etcd_service_is_not_kubeadms(tmp_path: Path) -> None:
    host = Host(tmp_path).write(f"{paths.ETCD_DATA}/member/snap/db").write("/etc/systemd/system/etcd.service")
    assert host_state.classify(disk_facts.read(host.disk).observed).state == host_state.NONE


def test_external_etcd_is_read_from_the_manifest(tmp_path: Path) -> None:
    manifest = "- --advertise-address=fd00::1\n- --etcd-servers=https://10.0.0.31:2379,https://10.0.0.32:2379\n"
    found = disk_facts.read(Host(tmp_path).write(paths.API_SERVER_MANIFEST, manifest).disk)
    assert not found.observed.local_etcd
    assert found.api == ("fd00::1", "6443")


def test_a_bare_host_and_a_host_with_corrupt_files(tmp_path: Path) -> None:
    assert host_state.classify(disk_facts.read(Host(tmp_path).disk).observed) == host_state.State(host_state.NONE)
    host = Host(tmp_path)
    for path in paths.ALL_FILES:
        host.write(path, "\0\x01 garbage: [")
    assert host_state.classify(disk_facts.read(host.disk).observed).state == host_state.PARTIAL
