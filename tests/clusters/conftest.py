# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shared fixtures. The inventory determines the hosts and the topology.

    pytest tests/clusters/cluster --ansible-inventory PATH

Every test fails if the inventory is missing or empty, or if a host is unreachable. That includes tests that would be
skipped for this topology.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Generator, Iterator
from pathlib import Path
from typing import Any

import pytest
import testinfra.host
from testinfra.backend.base import BaseBackend, CommandResult

from tests.support.clients.kube_api import KubeApi, KubeConfig, read_kubeconfig
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, InventoryError, kubeconfig_path, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.restoring import RestoreSite, passphrase

MACHINES: dict[str, Callable[[Inventory], list[Host]]] = {
    "machine": lambda inventory: list(inventory.hosts.values()),
    "kubernetes_host": lambda inventory: inventory.kubernetes_hosts,
    "etcd_host": lambda inventory: inventory.etcd_hosts,
    "load_balancer": lambda inventory: inventory.load_balancers,
}


class SudoBackend(BaseBackend):  # type: ignore[misc]  # testinfra has no types
    """testinfra over the ssh of tests.support.hosts.remote, which also knows sudo passwords."""

    NAME = "sudo"

    def __init__(self, machine: Host) -> None:
        super().__init__(machine.name)
        self._machine = machine

    def run(self, command: str, *args: str, **_kwargs: Any) -> CommandResult:
        """Run as root."""
        line = self.quote(command, *args)
        done = remote.run(self._machine, line)
        return self.result(done.rc, line.encode(), done.stdout, done.stderr)


_read: dict[str, Inventory | InventoryError] = {}


def _inventory(config: pytest.Config) -> Inventory:
    """Read the inventory from the command line once. Raises InventoryError if it is unusable."""
    given = str(config.getoption("ansible_inventory") or "")
    if given not in _read:
        try:
            if not given:
                raise InventoryError("no inventory was given: --ansible-inventory PATH")
            _read[given] = read_inventory(Path(given))
        except InventoryError as error:
            _read[given] = error
    found = _read[given]
    if isinstance(found, InventoryError):
        raise found
    return found


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Generate one test per host. Without hosts, a single test fails or is skipped."""
    for name, choose in MACHINES.items():
        if name not in metafunc.fixturenames:
            continue
        try:
            hosts = choose(_inventory(metafunc.config))
        except InventoryError:
            hosts = []
        metafunc.parametrize(name, hosts or [None], ids=[host.name for host in hosts] or ["no-host"])


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the errors and warnings of the last playbook to a failure. Its log is deleted with the cluster."""
    report = yield
    folder = os.environ.get("MOLECULE_EPHEMERAL_DIRECTORY")
    logs = list(Path(folder).glob("*.log")) if folder and report.failed else []
    if logs:
        log = max(logs, key=lambda one: one.stat().st_mtime)
        messages = re.findall(r"\b[EW]\d{4} .{0,600}", log.read_text(encoding="utf-8", errors="replace"))
        report.sections.append((log.name, "\n".join(list(dict.fromkeys(messages))[-20:])))
    return report


@pytest.fixture(scope="session")
def unreachable(request: pytest.FixtureRequest) -> dict[str, str]:
    """The hosts that were unreachable at the start, with the reasons."""
    try:
        return remote.unreachable(list(_inventory(request.config).hosts.values()))
    except InventoryError:
        return {}


@pytest.fixture(scope="session")
def inventory(request: pytest.FixtureRequest, unreachable: dict[str, str]) -> Inventory:
    """The inventory. Fails unless all its hosts are reachable."""
    found = _inventory(request.config)
    if unreachable:
        pytest.fail(f"hosts do not answer: {unreachable}", pytrace=False)
    return found


@pytest.fixture(autouse=True)
def _hosts_answer(inventory: Inventory) -> None:
    """No test may pass, or be skipped, without hosts."""
    assert inventory.control_planes


@pytest.fixture
def system(request: pytest.FixtureRequest) -> testinfra.host.Host:
    """testinfra's view of the host a test is parametrised with."""
    machine = next(request.getfixturevalue(name) for name in MACHINES if name in request.fixturenames)
    if machine is None:
        pytest.skip("this kind of cluster has no such host")
    return testinfra.host.Host(SudoBackend(machine))


@pytest.fixture(scope="session")
def kubeconfig(inventory: Inventory) -> KubeConfig:
    """The administrator's kubeconfig that cluster.yml fetched."""
    return read_kubeconfig(kubeconfig_path(inventory))


@pytest.fixture(scope="session")
def api(kubeconfig: KubeConfig) -> KubeApi:
    """An API client with the administrator's credentials."""
    return KubeApi(kubeconfig)


@pytest.fixture(scope="session")
def lab() -> Lab:
    """Controls the lab's nodes, for tests that stop them."""
    topology, name = os.environ.get("LAB_TOPOLOGY", ""), os.environ.get("LAB_NAME", "").replace("_", "-")
    if not (topology and name):
        pytest.skip("LAB_TOPOLOGY and LAB_NAME do not name a lab cluster: nothing here may be stopped")
    network, traits = os.environ.get("LAB_NETWORK", "flannel"), os.environ.get("LAB_TRAITS", "")
    return Lab(topology, name, network, bool(os.environ.get("LAB_ADDONS")), traits)


@pytest.fixture(scope="session")
def scenario_directory() -> Path:
    """The directory with the results of the scenario's earlier steps."""
    folder = os.environ.get("MOLECULE_EPHEMERAL_DIRECTORY", "")
    if not folder:
        pytest.skip("outside molecule there is no earlier step to compare with")
    return Path(folder)


@pytest.fixture(scope="module")
def restore_site(
    request: pytest.FixtureRequest, inventory: Inventory, scenario_directory: Path
) -> Iterator[RestoreSite]:
    """The cluster for restore tests. Its playbooks get the passphrase."""
    with passphrase():
        yield RestoreSite(request.path.parent.name, inventory, scenario_directory)


@pytest.fixture(scope="module")
def backup(restore_site: RestoreSite) -> Path:
    """A backup that was made after some writes."""
    return restore_site.back_up()


@pytest.fixture
def figure(capsys: pytest.CaptureFixture[str]) -> Figure:
    """Print a measurement, even if all tests pass."""

    def write(text: str) -> None:
        with capsys.disabled():
            sys.stdout.write(f"\nfigure: {text}\n")
            sys.stdout.flush()

    return write
