# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""`up` chooses between the public repositories and the mirror once, and only when it is asked to."""

from __future__ import annotations

import subprocess
from ipaddress import ip_address, ip_network
from pathlib import Path
from unittest.mock import MagicMock
from urllib.parse import urlsplit

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import default_of
from ansible_collections.quorum.kubernetes.tests.unit.distro import test_openpgp
from ansible_collections.quorum.kubernetes.tests.unit.lab.test_inventory import MIRROR, NETWORK

from lab import cache, cluster, inventory, isolation, public
from lab.cli import main
from lab.sources import DEFAULT_KUBERNETES, RELEASES


@pytest.fixture(autouse=True)
def machine(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> MagicMock:
    """Replace everything that runs a program."""
    fake = MagicMock()
    for name in ("system", "nodeimage", "nodes", "networks", "isolation", "mirror", "cilium"):
        monkeypatch.setattr(cluster, name, getattr(fake, name))
    for module, name in ((cluster, "CLUSTERS"), (inventory, "CLUSTERS"), (cache, "LOCKS")):
        monkeypatch.setattr(module, name, tmp_path)
    monkeypatch.setattr(public, "try_podman", fake.curl)
    fake.networks.ensure.return_value = NETWORK
    fake.mirror.ensure.return_value = MIRROR
    fake.cilium.ensure.return_value = {}
    fake.isolation.destinations.side_effect = lambda _container: []
    fake.key = test_openpgp.TWO_KEYS.decode()
    fake.curl.side_effect = lambda *argv: answer(
        0, ("401" if argv[-1].endswith("/v2/") else "200") if "--write-out" in argv else fake.key
    )
    monkeypatch.setattr(cluster, "architecture", lambda: "amd64")
    return fake


def answer(rc: int, status: str) -> subprocess.CompletedProcess[str]:
    return subprocess.CompletedProcess([], rc, status, "")


def up(*options: str) -> int:
    return main(["up", "--topology", "single", *options])


def uses_mirror(machine: MagicMock) -> bool:
    written = yaml.safe_load((cluster.CLUSTERS / "single/group_vars/all/lab.yml").read_text())
    assert "kube_version" in written
    is_closed = not machine.isolation.restrict.call_args.args[1]
    assert is_closed == machine.mirror.ensure.called == ("10.77.4.1:" in str(written))
    return is_closed


@pytest.mark.parametrize("options", [(), ("--source=auto", "--network=cilium")])
def test_scenarios_and_other_networks_never_try_the_internet(machine: MagicMock, options: tuple[str, ...]) -> None:
    assert up(*options) == 0
    assert uses_mirror(machine)
    assert not machine.curl.called


def test_reachable_repositories_are_used(machine: MagicMock) -> None:
    assert up("--source=auto") == 0
    assert not uses_mirror(machine)


@pytest.mark.parametrize("answers", [[(6, "000")], [(28, "200")], [(0, "401")], [(0, "200")] * 3 + [(0, "403")]])
def test_the_first_failure_selects_the_mirror(machine: MagicMock, answers: list[tuple[int, str]]) -> None:
    machine.curl.side_effect = [answer(*one) for one in answers]
    assert up("--source=auto") == 0
    assert uses_mirror(machine)


@pytest.mark.parametrize("is_key", [True, False])
def test_an_expired_or_corrupt_key_selects_the_mirror(machine, monkeypatch, is_key):
    if is_key:
        monkeypatch.setattr(public.openpgp, "expiry", lambda _key: 1)
    else:
        machine.key = "<html>"
    assert up("--source=auto") == 0
    assert uses_mirror(machine)


@pytest.mark.parametrize(
    ("source", "first", "expected"),
    [("auto", "auto", DEFAULT_KUBERNETES), ("mirror", "auto", "1.34.3"), ("mirror", "1.36.3", "1.36.3")],
)
def test_only_a_new_cluster_on_the_mirror_gets_the_prebuilt_version(source, first, expected):
    for version in (first, "auto"):
        assert up(f"--source={source}", f"--kubernetes={version}") == 0
        written = yaml.safe_load((cluster.CLUSTERS / "single/group_vars/all/lab.yml").read_text())
        assert written["kube_version"] == expected


def test_public_does_not_fall_back_but_leaves_the_choice_open(machine: MagicMock) -> None:
    machine.curl.side_effect = [answer(6, "000")]
    assert up("--source=public") == 1
    assert not machine.mirror.ensure.called
    assert up("--source=mirror") == 0


def test_public_with_addons_is_refused_before_any_change(machine: MagicMock) -> None:
    assert up("--source=public", "--addons") == 1
    assert machine.mock_calls == []


@pytest.mark.parametrize(("first", "other"), [("mirror", "public"), ("public", "mirror")])
def test_a_cluster_keeps_its_source(machine: MagicMock, first: str, other: str) -> None:
    assert up(f"--source={first}") == 0
    machine.reset_mock()
    assert up(f"--source={other}") == 1
    assert up("--source=auto") == 0
    assert uses_mirror(machine) == (first == "mirror")
    assert not machine.curl.called


@pytest.mark.parametrize("network", ["flannel", "cilium"])
def test_air_gapped_nodes_get_no_destination(machine: MagicMock, network: str) -> None:
    assert up("--source=bundle", f"--network={network}") == 0
    assert uses_mirror(machine)
    assert machine.isolation.reject_input.called
    assert not machine.isolation.destinations.called and not machine.curl.called
    assert up("--source=mirror", f"--network={network}") == 1


def test_the_probes_match_the_defaults_of_the_collection() -> None:
    urls = list(public.probes(RELEASES["1.37.1"]))
    keys = [str(default_of(f"kube_{name}_key_url")) for name in ("package", "containerd")]
    assert urls[:2] == [url.format(minor="1.37", os="debian") for url in keys]
    images = [
        str(default_of(f"kube_{name}")) for name in ("image_repository", "flannel_image", "network_policies_image")
    ]
    hosts = [urlsplit(url).hostname.removeprefix("registry-1.") for url in urls[2:]]  # Docker Hub's API has this prefix
    assert hosts == [image.partition("/")[0] for image in images]


@pytest.mark.parametrize(("address", "ports"), [("203.0.113.1", [443]), ("10.96.0.1", []), ("10.77.1.21", [])])
def test_only_https_to_the_outside_is_allowed(address: str, ports: list[int]) -> None:
    assert [one.port for one in public.DESTINATIONS if ip_address(address) in ip_network(one.address)] == ports


def test_an_interrupted_probe_closes_the_lab_again(monkeypatch: pytest.MonkeyPatch) -> None:
    commands: list[list[str]] = []
    monkeypatch.setattr(isolation, "run", commands.append)
    with pytest.raises(KeyboardInterrupt), isolation.opened("demo0", public.DESTINATIONS[:1]):
        raise KeyboardInterrupt
    assert [argv.pop(3) for argv in commands] == ["add", "delete"]
    assert commands[0] == commands[1]
