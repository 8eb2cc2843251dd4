# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Each add-on's file has everything that the checks, the image lists and the role need."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.addons import reference
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import addons
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

KNOWN = addons.known()
KEYS = {"kubernetes", "tested", "images", "checks_kubelets", "needs", "signs", "measures", "webhook", "objects"}
LISTS = ("kube_addons", "kube_load_balancer_addresses")
MANIFEST = {"manifest", "checksum", "patches", "shared"}

each = pytest.mark.parametrize("name", KNOWN)


def images(content: Any) -> Iterator[str]:
    """Yield every image that these objects name, also in text."""
    if isinstance(content, str):
        yield from re.findall(r"\bimage: (\S+)", content)
    elif isinstance(content, (dict, list)):
        for key, value in content.items() if isinstance(content, dict) else enumerate(content):
            yield from [value] if key == "image" else images(value)


def test_the_role_finds_the_variable_of_each_file() -> None:
    names = list(KNOWN)
    assert len(names) >= 2
    assert render("addons", "__addons_variables", kube_addons=names) == [addons.variable(name) for name in names]


@pytest.mark.parametrize("text", ["a,b", "a, b", ["a", "b"]])
def test_lists_may_be_strings(text: object) -> None:
    assert render("addons", "[__addons_names, __addons_addresses]", **dict.fromkeys(LISTS, text)) == [["a", "b"]] * 2
    assert render("addons", "__addons_names", kube_addons="") == []


@pytest.mark.parametrize(("answer", "more"), [(False, []), (True, ["--ignore-exclude-lb"])])
def test_schedulable_control_planes_announce_services(answer: bool, more: list[str]) -> None:
    given = {"kube_load_balancer_addresses": "", "quorum_plan": {"control_planes_take_pods": answer}}
    speaker, _controller = render("addons", "__addons_load_balancer.patches", "known/load-balancer.yml", **given)
    assert speaker["spec"]["template"]["spec"]["containers"][0]["args"][2:] == more


@pytest.mark.parametrize("names", ["certificates", "certificates,gateway"])
def test_gateways_get_certificates_where_there_are_gateways(names: str) -> None:
    (patch,) = render("addons", "__addons_certificates.patches", "known/certificates.yml", kube_addons=names)
    arguments = patch["spec"]["template"]["spec"]["containers"][0]["args"]
    assert ("--enable-gateway-api" in arguments) is ("gateway" in names)
    assert f"--acme-http01-solver-image={KNOWN['certificates']['images'][-1]}" in arguments


@pytest.mark.parametrize(("names", "ports", "surge"), [("gateway", {80, 443}, 0), ("gateway,load-balancer", set(), 1)])
def test_the_gateway_uses_host_ports_only_without_a_load_balancer(names: str, ports: set[int], surge: int) -> None:
    objects = render("addons", "__addons_gateway.objects", "known/gateway.yml", kube_addons=names)
    spec = objects[-1]["spec"]
    (container,) = spec["template"]["spec"]["containers"]
    assert {port["hostPort"] for port in container["ports"] if "hostPort" in port} == ports
    assert spec["updateStrategy"]["rollingUpdate"].get("maxSurge", 0) == surge


@each
def test_it_declares_its_detection_and_its_images(name: str) -> None:
    addon = KNOWN[name]
    assert set(addon) <= KEYS | MANIFEST
    assert [
        line for line in (addon["kubernetes"], addon.get("tested", "1.0")) if not re.fullmatch(r"1\.\d+", line)
    ] == []
    assert addon["signs"]
    assert "manifest" in addon or set(images(addon["objects"])) == set(addon["images"])
    assert [image for image in addon["images"] if not re.fullmatch(r"[\w.-]+\.\w+/[\w./-]+:v?[\d.]+", image)] == []


@each
def test_its_objects_are_complete_and_unique(name: str) -> None:
    found = [reference(item) for item in KNOWN[name]["objects"]]
    assert len(set(found)) == len(found)
    assert found or "manifest" in KNOWN[name]


@each
def test_its_pods_have_small_requests_and_few_privileges(name: str) -> None:
    for item in (item for item in KNOWN[name]["objects"] if item["kind"] in ("Deployment", "DaemonSet")):
        for container in item["spec"]["template"]["spec"]["containers"]:
            assert set(container["resources"]["requests"]) == {"cpu", "memory"}
            assert container["securityContext"]["runAsNonRoot"]
            assert container["securityContext"]["readOnlyRootFilesystem"]
            assert container["readinessProbe"]


def test_the_role_reads_the_files_of_all_selected_add_ons(tmp_path: Path) -> None:
    """Played in check mode without a cluster, where everything would be new."""
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "vars": {"kube_addons": ",".join(KNOWN), "ansible_python_interpreter": sys.executable},
        "roles": ["quorum.kubernetes.addons"],
    }
    done = run_plays([play], {}, tmp_path, "--check", "--diff")
    assert done.returncode == 0, done.stdout + done.stderr
    assert {f"+ {name}" for name in KNOWN} <= set(done.stdout.splitlines())
