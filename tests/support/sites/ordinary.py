# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster on hosts with traits (lab/traits.py), and what must hold for it whatever they are."""

from __future__ import annotations

import json
from pathlib import Path

from tests.support.clients.pods import SERVICE_NAME, NetworkPods
from tests.support.hosts.inventory import node_ip, node_name, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import changed_tasks, parse_codes
from tests.support.sites.restoring import RestoreSite
from tests.support.waiting import wait_until


class OrdinarySite(RestoreSite):
    def __init__(self, lab: Lab, folder: Path) -> None:
        super().__init__(lab.name, read_inventory(lab.inventory()), folder)
        self.lab = lab

    def assert_unchanged(self, *warnings: str) -> None:
        """cluster.yml changes nothing, and has no other warnings than these and that of the lab's etcd version."""
        outcome = self.succeed("cluster.yml")
        assert outcome.changed == {}, changed_tasks(self.last_log())
        assert parse_codes(self.last_log()) <= set(warnings)

    def assert_node_ips(self) -> None:
        """Each node has the address of its first interface."""
        found = {
            node["metadata"]["name"]: [
                one["address"] for one in node["status"]["addresses"] if one["type"] == "InternalIP"
            ]
            for node in self.api.items("/api/v1/nodes")
        }
        assert found == {node_name(host): [node_ip(host)] for host in self.inventory.kubernetes_hosts}

    def assert_pods_communicate(self) -> None:
        """A new pod on each node reaches the others, and a Service by its name."""
        with NetworkPods(self.api, len(self.inventory.kubernetes_hosts)) as pods:
            targets = [*((pod.address, pods.port) for pod in pods.pods), (f"{SERVICE_NAME}.svc", pods.service_port)]

            def failures() -> str:
                found = ((pod.node, to, pods.dial(pod, to, port)) for pod in pods.pods for to, port in targets)
                return ", ".join(f"{node} -> {to}: {reason}" for node, to, reason in found if reason)

            wait_until(failures, timeout=90, what="connections between pods")

    def assert_no_problems(self) -> None:
        """check.yml reports nothing. After a reboot, containers may need some time to start."""
        report = self.folder / f"{self.name}-report.json"

        def problems() -> str:
            report.unlink(missing_ok=True)
            _outcome, errors = self.run("check.yml", f"--extra-vars=kube_check_json={report}")
            return errors or "\n".join(map(str, json.loads(report.read_bytes())["troubles"]))

        wait_until(problems, timeout=120, what="a report without problems", interval=10)
