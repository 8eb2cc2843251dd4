# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The printed advice turns a clone of w1 into the worker w2, and then that worker into a control plane."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, read_inventory
from tests.support.recovery import printed
from tests.support.sites.site import Site

# The second option stands in for reset.yml's prompt. The scenario has removed the add-ons.
OPTIONS = ('--extra-vars={"kube_addons": []}', "--extra-vars=kube_confirm_reset=kubernetes")
COPY = "cd / && tar -cz etc/kubernetes var/lib/kubelet/pki var/lib/kubelet/*.yaml var/lib/kubelet/*.env | base64 -w0"


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("identity", inventory, scenario_directory)


def follow_refusal(site: Site, code: str) -> None:
    """cluster.yml must stop with this code. Take the first step of its advice."""
    outcome, _errors = site.run("cluster.yml", OPTIONS[0])
    assert (bool(outcome.rc), outcome.changed) == (True, {})
    step = next(one for one in printed.messages(site.last_log()) if one.code == code).routes[0].steps[0]
    options = [f"--extra-vars={name}={value}" for name, value in step.variables.items()]
    options += [f"--limit={step.limit}"] if step.limit else []
    assert site.run(f"{step.playbook}.yml", *OPTIONS, *options)[1] == ""


def test_a_clone_joins_under_its_own_name_and_the_original_stays(site: Site) -> None:
    hosts, before = site.inventory.hosts, site.api.get("/api/v1/nodes/w1")
    assert site.run("remove_node.yml", "--extra-vars=kube_remove_hosts=w2")[1] == ""
    remote.output(hosts["w2"], f"echo {remote.output(hosts['w1'], COPY).strip()} | base64 -d | tar -C / -xz")
    follow_refusal(site, "E1098")
    site.succeed("cluster.yml", OPTIONS[0])
    after = site.api.get("/api/v1/nodes/w1")
    assert (after["metadata"]["uid"], after["spec"]) == (before["metadata"]["uid"], before["spec"])


def test_a_worker_becomes_a_control_plane(site: Site) -> None:
    path = site.inventory.path.with_name("promoted.ini")
    path.write_text(site.inventory.path.read_text(encoding="utf-8") + "[kube_control_plane]\nw2\n", encoding="utf-8")
    site.inventory = read_inventory(path)
    follow_refusal(site, "E1008")
    follow_refusal(site, "E0412")  # the endpoint was cp1's address
    site.wait_healthy()
    assert "node-role.kubernetes.io/control-plane" in site.api.get("/api/v1/nodes/w2")["metadata"]["labels"]
