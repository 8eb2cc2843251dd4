# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From every state that a few events can cause, the printed advice leads to a healthy cluster.

`make test` tries two events, and `make test-release` three: about 13,000 states on stacked etcd, external etcd and a
single control plane. A model produces facts for the real checks and planners, and imitates the effects of tasks.
The events:

- an upgrade, trial, rollback, commit, key rotation, encryption, repair, backup, or restore of the first backup runs, or
  is killed
- a host dies, returns, or is replaced, added or removed; interchangeable hosts count once
- an earlier inventory is used

Two smaller searches start from an interrupted patch downgrade, and from a trial whose API servers crash. A third
promotes, demotes, renames or clones a node, before or after one other event, and must end with the roles and names that
were asked for. A fourth has a flag that makes API servers crash until the administrator removes it from the inventory.

The administrator (tests/support/recovery) starts with cluster.yml, always takes the first alternative that is possible,
and cannot revive a dead host. Every state must end with all hosts working, all etcd members, one version and no
unfinished operation, and without discarding data that a survivor had. A failure prints the shortest sequence.
"""

import os
from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import Run
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import corrections, state

from tests.support.recovery import events, preflight, printed, sequences
from tests.support.recovery.model import EXTERNAL, LAYOUTS, NEW, OLD, PATCH, STACKED, initial, outdated, with_flag
from tests.support.recovery.search import Search

DEPTH = int(os.environ.get("DEAD_ENDS_DEPTH", "2"))


@pytest.fixture
def search():
    preflight.check.cache_clear()
    yield Search()
    preflight.check.cache_clear()


def assert_no_dead_end(search, layout, states):
    for cluster, sequence in states.items():  # the shortest sequences come first
        if log := search.dead_end(cluster):
            pytest.fail(
                "\n".join(["After these events:", *sequence, "", "the administrator is stuck:", log]), pytrace=False
            )
    print(f"{layout}: {len(states)} states, {len(search.runs)} runs")
    # test-chaos has only the text, and must read the same steps from it.
    for message in {one.text: one for run in search.runs.values() for one in run.outcome.errors if one.routes}.values():
        (parsed,) = printed.messages(message.text)
        assert [one.steps for one in parsed.routes] == [one.steps for one in message.routes], message.text


def after(search, cluster, *sequence):
    for event in sequence:
        _name, cluster = next(search.outcomes(cluster, event))
    return cluster


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_after_any_events(search, layout):
    assert_no_dead_end(search, layout, search.states(layout, DEPTH))


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_in_a_route(search, layout):
    states = {}
    for first, start in search.outcomes(outdated(layout), events.ROUTE):
        assert not after(search, start, events.ROUTE).problems(), first
        states |= {one: (first, *rest) for one, rest in search.states(layout, 1, start).items()}
    assert_no_dead_end(search, layout, states)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_in_a_downgrade(search, layout):
    states = {}
    for first, upgraded in search.outcomes(initial(layout), events.PATCH_UPGRADE):
        for second, start in search.outcomes(upgraded, events.DOWNGRADE):
            assert after(search, start, events.DOWNGRADE) == initial(layout), (first, second)
            assert not after(search, start, events.PATCH_UPGRADE).problems(), (first, second)
            states |= {one: (first, second, *rest) for one, rest in search.states(layout, 1, start).items()}
    assert_no_dead_end(search, layout, states)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_if_the_api_servers_of_a_trial_crash(search, layout):
    broken = replace(after(search, initial(layout), events.TRIAL), is_trial_broken=True)
    assert not broken.api_servers
    # A restore that has stopped the control planes must be repeated, and fail. The event "restore" ends there.
    states = {one: sequence for one, sequence in search.states(layout, 1, broken).items() if not one["cp1"].is_stopped}
    assert_no_dead_end(search, layout, states)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_if_a_new_version_rejects_a_flag(search, layout):
    states = search.states(layout, DEPTH - 1, with_flag(initial(layout), NEW))
    for start, event in (
        (with_flag(outdated(layout), NEW), events.ROUTE),
        (with_flag(outdated(layout), OLD, NEW), events.ROUTE),
        (with_flag(initial(layout), PATCH), events.PATCH_UPGRADE),
    ):
        failed = after(search, start, event)
        assert failed["cp1"].upgrade_failed
        for first, corrected in [("it fails", failed), *search.outcomes(failed.edit(has_flag=False), event)]:
            states |= {one: (event.name, first, *rest) for one, rest in search.states(layout, 1, corrected).items()}
    assert_no_dead_end(search, layout, states)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_if_the_inventory_gets_an_invalid_flag(search, layout):
    start = replace(initial(layout), rejecting=frozenset([OLD, NEW])).edit(has_flag=True)
    assert_no_dead_end(search, layout, search.states(layout, DEPTH - 1, start))


def test_search_finds_the_dead_end_of_an_upgrade_that_ignores_corrections(search, monkeypatch):
    monkeypatch.setattr(corrections, "are_due", lambda *_: False)
    assert "circles" in search.dead_end(after(search, with_flag(outdated(STACKED), NEW), events.ROUTE))


@pytest.mark.parametrize(
    ("layout", "sequence"),
    [
        (STACKED, ("upgrade, killed when it has upgraded cp1", "cp3 is replaced")),
        (EXTERNAL, ("rotation", "lb1 is replaced")),
        (EXTERNAL, ("rotation", "etcd3 dies")),
    ],
)
def test_search_finds_the_dead_ends_of_a_cluster_yml_that_refuses_repairs(search, monkeypatch, layout, sequence):
    monkeypatch.setitem(state.TABLE, "cluster", (state.Permission.RUN, *[state.Permission.REFUSE] * 4))
    cluster = next(cluster for cluster, names in search.states(layout, depth=2).items() if names == sequence)
    assert "circles" in search.dead_end(cluster)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_during_the_jwks_pause(search, layout):
    run = Run("rotate", {"kube_rotate": "all", "kube_rotate_jwks_pause": "always"})
    paused = search.simulate(initial(layout), run).state
    assert paused["cp1"].journal.finished == "trust"
    for event in events.possible(paused):
        for name, cluster in search.outcomes(paused, event):
            assert search.dead_end(cluster) == "", name


@pytest.mark.parametrize("layout", LAYOUTS)
def test_no_dead_end_for_a_new_role_a_new_name_or_a_clone(search, layout):
    def has_enough_control_planes(cluster):
        """The only control plane cannot leave, and the model has no endpoint move."""
        listed = {one.name for one in cluster.listed("cp")}
        return len(listed) > (layout == STACKED) and listed - dict(cluster.inventory.node_names).keys()

    states = {}
    for event in events.of_identity(layout):
        start = after(search, initial(layout), event)
        states |= {one: (event.name, *rest) for one, rest in search.states(layout, 1, start).items()}
        for cluster, first in search.states(layout, 1).items():
            states.setdefault(after(search, cluster, event), (*first, event.name))
    assert_no_dead_end(search, layout, {one: states[one] for one in states if has_enough_control_planes(one)})


@pytest.mark.parametrize("change", [events.NewInventoryName("cp1"), events.NewHostName("cp1")], ids=repr)
def test_cluster_yml_leaves_a_node_alone_whose_host_has_another_name(search, change):
    with_defaults = search.simulate(initial(STACKED), Run("cluster")).state
    assert with_defaults.data.is_encrypted
    cluster = events.apply(with_defaults, change)
    run = search.simulate(cluster, Run("cluster"))
    assert not run.outcome.errors
    assert run.state == cluster


def test_seed_repeats_its_sequence():
    assert sequences.of("1") == sequences.of("1") != sequences.of("4")
