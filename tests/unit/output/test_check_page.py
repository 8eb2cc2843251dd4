"""The HTML report is complete and self-contained, and escapes text from the hosts."""

from __future__ import annotations

import re
from html.parser import HTMLParser

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._output import check_page
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.control_plane import lose_quorum
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import DAY, NOW, VIP, World, stop

from tools import conditions

BAD = "<script>alert(1)</script><img src=http://x.example/>\"'"


class Reader(HTMLParser):
    """Collects the elements and the text of a page."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.tags: set[str] = set()
        self.attributes: set[str] = set()
        self.text = ""
        self.feed(page)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Record an element."""
        self.tags.add(tag)
        self.attributes |= {name for name, _value in attrs}

    def handle_data(self, data: str) -> None:
        """Record text."""
        self.text += data


def page(world: World, *accepted: str, name: str = "shop") -> Reader:
    """Render the page of this cluster and read it as a browser does."""
    return Reader(check_page.render(world.cluster, world.look(*accepted), accepted, name))


def test_a_healthy_cluster_shows_its_leader_and_fault_tolerance() -> None:
    read = page(World(), "SwapIsOff")
    assert "shop: healthy" in read.text
    assert "3 of 3 etcd members respond, and 1 can fail" in read.text
    assert re.search(rf"lb1load balancer{VIP}ok.*cp1control planeetcd leaderok.*w1workerok", read.text, re.DOTALL)
    assert all(f"{one.name} ok" in read.text for one in diagnosis.CONDITIONS if one.name != "SwapIsOff")
    assert "SwapIsOff accepted" in read.text


def test_causes_and_effects_are_shown() -> None:
    world = World()
    lose_quorum(world)
    read = page(world)
    assert "HostsAnswer cp2, cp3: unreachable" in read.text
    assert "1 of 3 etcd members respond, so quorum is lost." in read.text
    assert "w1workeraffected" in read.text


def test_certificates_are_sorted_by_expiry() -> None:
    world = World()
    world.facts["w1"]["certificates"] = [
        {"name": "old", "not_after": NOW - 9 * DAY},
        {"name": "ca", "not_after": NOW + 3650 * DAY},
    ]
    text = page(world).text.split("Certificate expiry")[1]
    assert re.search(
        r"old w1\s*expired.*kubelet-client cp1, cp2, cp3, w2\s*300 days.*ca w1\s*3650 days", text, re.DOTALL
    )


def test_host_output_is_escaped() -> None:
    world = World()
    stop("w1", "kubelet")(world)
    world.facts["w1"]["services"]["kubelet"]["last_log"] = BAD
    world.facts["w2"]["certificates"] = [{"name": BAD, "not_after": NOW + DAY}]
    plain, read = page(World()), page(world, name=BAD)
    assert read.text.count(BAD) >= 4
    assert read.tags - {"ul", "li"} <= plain.tags
    assert {"src", "href", "onerror"}.isdisjoint(read.attributes)
    assert "url(" not in check_page.STYLE


def test_the_manual_has_all_conditions() -> None:
    assert conditions.TARGET.read_text(encoding="utf-8") == conditions.render(), "run: make docs"
