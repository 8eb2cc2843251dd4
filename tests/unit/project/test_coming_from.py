"""The migration page matches the tables that the checks use."""

from __future__ import annotations

from tools import coming_from


def test_the_page_is_up_to_date() -> None:
    assert coming_from.TARGET.read_text(encoding="utf-8") == coming_from.render(), "run: make docs"


def test_the_page_lists_the_immutable_settings() -> None:
    rows = {"| `pod_network_cidr`, `pod_cidr`, `pod_subnet` | `kube_pod_subnet` | yes |"}
    rows |= {"| `node_labels` | `kube_node_labels` |  |", "| `lb`, `ex_lb` | `load_balancer` |"}
    assert rows <= set(coming_from.render().splitlines())
