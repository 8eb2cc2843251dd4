# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster that changes its Kubernetes version many times."""

from __future__ import annotations

import re
from pathlib import Path

from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.life import Life

BETA_API = "resource.k8s.io/v1beta1"  # removed in 1.38
_DROP_IN = "/run/systemd/system/kubelet.service.d/bad.conf"
# The kubelet of one version damages its configuration, so the old package alone does not repair the node.
_BAD_KUBELET = """
mkdir -p $(dirname {path})
cat >{path} <<'END'
[Service]
ExecStartPre=-/bin/sh -c 'kubelet --version | grep -q v{version} && echo damaged >/var/lib/kubelet/config.yaml'
END
systemctl daemon-reload
"""
_KUBELET = """
set -e
/proc/$(systemctl show --value --property MainPID kubelet)/exe --version
dpkg-query --status kubelet | grep -E '^(Status|Version)'
cat /var/lib/kubelet/config.yaml
"""


class VersionsSite(Life):
    def __init__(self, lab: Lab, inventory: Inventory, folder: Path) -> None:
        super().__init__(lab, inventory, folder)
        self.name, self.logs = "versions", sorted(folder.glob("versions-*.log"))

    def assert_at(self, version: str) -> None:
        """All packages and components have this version, and no node is cordoned."""
        hosts, tag = self.inventory.kubernetes_hosts, f"v{version}"
        assert {found for name, found in self.versions().items() if not name.startswith("etcd")} == {tag}
        assert {text.strip() for text in remote.on_all(hosts, "kubeadm version --output=short").values()} == {tag}
        proxy = self.api.get("/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy")["spec"]["template"]
        assert proxy["spec"]["containers"][0]["image"].endswith(tag)
        assert not any(self.node(host)["spec"].get("unschedulable") for host in hosts)

    def upgrade_with_bad_kubelet(self, host: Host, version: str, *arguments: str) -> str:
        """The upgrade must stop at this host, and restore its kubelet. Return the only error."""
        self.set_version(version)
        before = remote.output(host, _KUBELET)
        remote.output(host, _BAD_KUBELET.format(path=_DROP_IN, version=version))
        try:
            _outcome, tail = self.run("upgrade.yml", "--extra-vars=upgrade_gate_timeout=90", *arguments, minutes=20)
        finally:
            remote.output(host, f"rm {_DROP_IN} && systemctl daemon-reload")
        assert re.findall(r"^fatal: \[(\w+)", self.last_log(), re.MULTILINE) == [host.name], tail
        error = re.search("E2566 .*", self.last_log())
        assert error, tail
        assert remote.output(host, _KUBELET) == before
        assert not self.node(host)["spec"].get("unschedulable")
        self.wait_healthy()
        return error[0]
