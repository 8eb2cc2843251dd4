# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""downloads.yml as an administrator runs it, before there is a cluster."""

from __future__ import annotations

import os
import socket
import subprocess
import sys
from pathlib import Path

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.versions import SUPPORTED

from tools.collection_link import ROOT, ensure_link

INVENTORY = """\
[all:vars]
ansible_ssh_executable={folder}/ssh
kube_version=1.37.1
kube_package_repository=https://me:secret@mirror.example.com/v{{minor}}/
kube_package_key_url=https://me:secret@mirror.example.com/v{{minor}}/key

[kube_control_plane]
cp1 ansible_host=192.0.2.11

[kube_node]
w1 ansible_host=192.0.2.21 kube_containerd_version=2.2.*

[load_balancer]
lb1 ansible_host=192.0.2.5
"""
TABLE = f"""\
Packages (their dependencies are needed too)
  containerd.io   2.4.*
  kubeadm         1.37.1-*
  kubelet         1.37.1-*
  kubectl         1.37.1-*
  kubernetes-cni
  cri-tools
  iptables
  containerd.io   2.2.*
  nfs-common
  haproxy
  openssl
  chrony

Additional package repositories and their signing keys
  https://mirror.example.com/v1.37/ /                         https://mirror.example.com/v1.37/key
  (newest copy of its key)                                    https://mirror.example.com/v{SUPPORTED[-1]}/key
  https://download.docker.com/linux/debian {{codename}} stable  https://download.docker.com/linux/debian/gpg
  https://download.docker.com/linux/ubuntu {{codename}} stable  https://download.docker.com/linux/ubuntu/gpg

Images
  registry.k8s.io/kube-apiserver:v1.37.1                  unknown
"""


def test_everything_is_listed_without_a_connection_to_a_host(tmp_path: Path) -> None:
    ensure_link()
    ssh, lists = tmp_path / "ssh", tmp_path / "new" / "lists"
    ssh.write_text(f"#!/bin/sh\ntouch {tmp_path}/connected\nexit 255\n", encoding="utf-8")
    ssh.chmod(0o755)
    tmp_path.joinpath("inventory.ini").write_text(INVENTORY.format(folder=tmp_path), encoding="utf-8")
    environment = {
        **os.environ,
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "HOME": str(tmp_path),
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "true",
    }
    argv = ["ansible-playbook", "-i", str(tmp_path / "inventory.ini"), str(ROOT / "playbooks/downloads.yml")]
    with socket.socket() as closed:  # nobody listens here
        closed.bind(("127.0.0.1", 0))
        mirror = f"http://127.0.0.1:{closed.getsockname()[1]}"
        tmp_path.joinpath("group_vars").mkdir()
        variables = {"kube_registry_mirrors": {"_default": [mirror]}, "kube_downloads_directory": str(lists)}
        variables["kube_host_packages"] = ["nfs-common"]
        tmp_path.joinpath("group_vars/all.yml").write_text(yaml.safe_dump(variables), encoding="utf-8")
        done = subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.startswith(TABLE)
    assert not tmp_path.joinpath("connected").exists()
    assert "secret" not in done.stdout
    found = {path.name: path.read_text(encoding="utf-8") for path in lists.iterdir()}
    assert "kubeadm=1.37.1-*\nkubelet=1.37.1-*\n" in found["packages.txt"]
    for minor in ("1.37", SUPPORTED[-1]):
        assert f"unknown  https://mirror.example.com/v{minor}/key\n" in found["files.txt"]
    assert "registry.k8s.io/coredns/coredns:v1.14.6\n" in found["images.txt"]
    synced = yaml.safe_load(found["images.yml"])
    assert synced["registry.k8s.io"]["images"]["coredns/coredns"] == ["v1.14.6"]
    counts = [len(tags) for one in synced.values() for tags in one["images"].values()]
    assert sum(counts) == len(found["images.txt"].splitlines())
