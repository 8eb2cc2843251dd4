# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Every field of a pass-through variable is applied to a running cluster, or reported.

The field paths come from the table that `make release` derives from upstream's Go types.
"""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift, manual_changes
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import cluster_documents
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.accepted import accepted
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.kubernetes import CHANGES
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

CLUSTER = "kube_cluster_configuration"
SAMPLES = {
    "": ("/one", "/two"),
    "bool": (False, True),
    "int": (7, 8),
    "float": (0.7, 0.8),
    "duration": ("9000h", "9900h"),
}
#: The required keys of list entries.
ENTRIES = {
    "Arg": {"name": "root-ca-file", "value": "/a"},
    "EnvVar": {"name": "A"},
    "HostPathMount": {"name": "a", "hostPath": "/a", "mountPath": "/a"},
}


def variants(table, kind):
    """Each leaf below a type: its path, and two values of the type that differ only in that leaf."""
    if kind in table:
        for name, inner in table[kind].items():
            for path, pair in variants(table, inner):
                yield f".{name}{path}", [{**ENTRIES.get(kind, {}), name: one} for one in pair]
    elif kind.startswith(("[]", "{}")):
        for path, pair in variants(table, kind[2:]):
            yield kind[:2] + path, [[one] if kind[0] == "[" else {"RootlessControlPlane": one} for one in pair]
    elif not kind.startswith("="):
        yield "", SAMPLES.get(kind.split("|")[0].rstrip("?"), ("7Mi", "8Mi"))
    elif "|" in kind:
        yield "", kind[1:].split("|")[:2]


#: Timeouts are not stored: each kubeadm command gets them. Kubernetes has only one value for fieldRef.apiVersion.
FIELDS = {
    name + path: (name, *pair)
    for minor in CHANGES
    for name, variable in VARIABLES.items()
    if variable.merged_into not in ("", None, "Timeouts")
    for path, pair in variants(accepted(minor), variable.merged_into)
    if not path.endswith("fieldRef.apiVersion")
}


def configuration(variable=CLUSTER, value=None):
    return drift.desired_configuration(cluster_documents({"version": "1.37.1", variable.removeprefix("kube_"): value}))


def findings(variable, old, new):
    made = deployed(world(1, 0).set(variable, old))
    return [one for one in made.set(variable, new).check().findings if one.code in ("W1025", "E0831")]


def is_applied(variable, old, new):
    """Whether a run starts, stores exactly the new value, and leaves nothing for the next one."""
    stored, desired = configuration(variable, old), configuration(variable, new)
    after = drift.to_store(stored, desired)
    actual = dict(drift.leaves({CLUSTER: after.cluster, "kube_proxy_config": after.proxy}.get(variable, after.kubelet)))
    is_stored = all(drift.equivalent(actual.get(path), value) for path, value in drift.leaves(new))
    return is_stored and bool(drift.stored_changes(stored, desired)) and not drift.stored_changes(after, desired)


@pytest.mark.parametrize("field", FIELDS)
def test_a_changed_field_is_applied_or_reported(field):
    variable, old, new = FIELDS[field]
    if field.startswith((f"{CLUSTER}.networking", f"{CLUSTER}.etcd.external")):  # no cluster can have the old value
        assert findings(variable, {}, new)
    else:
        assert is_applied(variable, old, new) or findings(variable, old, new) or findings(variable, new, old)


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("kube_proxy_config", {"conntrack": {"maxPerCore": 0}}),
        ("kube_kubelet_config", {"registryPullQPS": 0}),
        ("kube_kubelet_config", {"resolvConf": ""}),
        ("kube_kubelet_config", {"featureGates": {"ImageVolume": False}}),
    ],
)
def test_a_zero_that_is_not_the_default_is_applied(variable, value):
    assert is_applied(variable, {}, value)


@pytest.mark.parametrize("component", drift.COMPONENTS)
def test_environment_variables_are_added_kept_and_removed(component):
    def with_env(value):
        for key in reversed((*drift.COMPONENTS[component], "extraEnvs")):
            value = {key: value}
        return configuration(value=value)

    def changes(env, stored, desired):
        running = drift.Running({component: drift.pod_settings({"spec": {"containers": [{"env": env}]}})})
        lines = manual_changes.host_changes(running, stored, desired, True).get(component, ())
        assert "hunter2" not in str(lines)
        return [line[0] for line in lines if "HTTPS_PROXY" in line]

    env = [{"name": "HTTPS_PROXY", "value": "http://user:hunter2@proxy"}]
    assert changes([], configuration(), with_env(env)) == ["+"]
    assert changes(env, with_env(env), with_env([])) == ["-"]
    for stored in (configuration(), with_env(env)):
        assert changes(env, stored, with_env(env)) == changes(env, stored, configuration()) == []
    assert "HTTPS_PROXY" in str(drift.to_store(with_env(env), configuration()).cluster)


@pytest.mark.parametrize("value", [{"dns": {"disabled": True}}, {"scheduler": {"extraEnvs": [{"name": "A"}]}}])
def test_a_kept_field_is_reported_only_while_it_is_omitted(value):
    assert findings(CLUSTER, value, {})
    assert not findings(CLUSTER, {}, value) + findings(CLUSTER, value, value)


def test_a_flag_that_needs_a_join_is_reported():
    assert findings("kube_kubelet_extra_args", [], [{"name": "register-with-taints", "value": "a=b:NoSchedule"}])
