"""An expression's result is cached across hosts with the same inputs."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils.expressions import Expressions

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


def test_variables_behind_variables_count_too():
    one = {"site": "north", "stage": STAGE, "name": "a"}
    assert asked(one, dict(one), {**one, "name": "b"}, value=SITE) == 2


def test_equal_numbers_may_have_been_written_otherwise():
    assert asked({"rack": float("8")}, {"rack": float("8")}, value=RACK) == 2


@pytest.mark.parametrize("value", ["{{ lookup('vars', 'ra' ~ 'ck') }}", "{{ vars['ra' ~ 'ck'] }}"])
def test_what_may_use_any_variable_is_worked_out_for_each_host(value):
    assert asked({"rack": "r1"}, {"rack": "r1"}, value=value) == 2


def test_an_error_is_an_answer_as_well():
    expressions, times = Expressions(), []

    def fail():
        times.append(1)
        raise KeyError("rack")

    for _host in range(2):
        with pytest.raises(KeyError):
            expressions.evaluate(RACK, {}, fail)
    assert times == [1]


def test_a_circle_of_variables_ends():
    circle = {"a": "{{ b }}", "b": "{{ a }}"}
    assert Expressions().all_words(circle["a"], circle) == {"a", "b"}
