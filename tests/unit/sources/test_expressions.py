"""An expression's result is cached across hosts with the same inputs."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources.expressions import Expressions

RACK = "{{ rack }}"
SITE = "{{ site }}-{{ stage }}"
STAGE = "{{ name | upper }}"


def asked(*hosts, value):
    """How often the value is evaluated for these hosts."""
    expressions, times = Expressions(), []
    for variables in hosts:
        expressions.evaluate(value, variables, lambda: times.append(1))
    return len(times)


def test_hosts_with_the_same_variables_share_a_result():
    assert asked({"rack": "r1"}, {"rack": "r1", "other": 1}, {"rack": "r2"}, value=RACK) == 2


def test_indirectly_referenced_variables_count_too():
    one = {"site": "north", "stage": STAGE, "name": "a"}
    assert asked(one, dict(one), {**one, "name": "b"}, value=SITE) == 2


def test_equal_numbers_may_have_different_notations():
    assert asked({"rack": float("8")}, {"rack": float("8")}, value=RACK) == 2


@pytest.mark.parametrize("value", ["{{ lookup('vars', 'ra' ~ 'ck') }}", "{{ vars['ra' ~ 'ck'] }}"])
def test_an_expression_that_may_use_any_variable_is_evaluated_per_host(value):
    assert asked({"rack": "r1"}, {"rack": "r1"}, value=value) == 2


def test_an_error_is_a_result_too():
    expressions, times = Expressions(), []

    def fail():
        times.append(1)
        raise KeyError("rack")

    for _host in range(2):
        with pytest.raises(KeyError):
            expressions.evaluate(RACK, {}, fail)
    assert times == [1]


def test_circular_references_terminate():
    circle = {"a": "{{ b }}", "b": "{{ a }}"}
    assert Expressions().all_words(circle["a"], circle) == {"a", "b"}
