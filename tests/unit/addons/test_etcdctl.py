# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The wrapper, run with a program that prints its environment in place of etcdctl."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import etcdctl
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host


def settings(host: Host, *arguments: str, **environment: str) -> dict[str, str]:
    script = etcdctl.wrapper("sh -c env sh").replace("/etc/", f"{host.root}/etc/")
    output = subprocess.check_output(["/bin/sh", "-c", script, "etcdctl", *arguments], env=environment, text=True)
    return dict(re.findall(r"ETCDCTL_(\w+)=(.*)", output.replace(str(host.root), "")))


def test_each_kind_of_host_uses_its_own_certificate(tmp_path: Path) -> None:
    host = Host(tmp_path)
    assert settings(host)["KEY"] == "/etc/kubernetes/pki/etcd/healthcheck-client.key"
    assert settings(host.control_plane()) == {
        "ENDPOINTS": "https://127.0.0.1:2379",
        "CACERT": "/etc/kubernetes/pki/etcd/ca.crt",
        "CERT": "/etc/kubernetes/pki/apiserver-etcd-client.crt",
        "KEY": "/etc/kubernetes/pki/apiserver-etcd-client.key",
    }
    assert settings(host.write("/etc/etcd/etcd.env"))["KEY"] == "/etc/etcd/pki/client.key"


def test_flags_and_variables_take_precedence(tmp_path: Path) -> None:
    found = settings(Host(tmp_path), "--endpoints=x", "--cert", "c", "--cacert=a", "--keys-only", ETCDCTL_KEY="mine")
    assert found == {"KEY": "mine"}
