# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The version of stacked etcd: what is installed, the steps of an upgrade, and the warnings."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import versions
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import routes_of
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.images import parse_reference
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import downloads, images
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.stacked_etcd import patched_tag
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.stacked_etcd import VERSION, tagged
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed, world

ALL = ["cp1", "cp2", "cp3"]


def findings(made):
    return report.check_hosts(made.context).findings


def plan(made):
    return report.plan(made.context, report.check_hosts(made.context))


def pulled(made):
    return [one.tag for one in map(parse_reference, plan(made)["images"]["control_plane"]) if one.path == "etcd"]


def stored(made, **local):
    next(clusters(made))["cluster_configuration"]["etcd"]["local"].update(local)
    return made


def mirrored(made):
    return made.set("kube_registry_mirrors", {"_default": ["https://mirror.example.com"]})


def members(made, *versions):
    for member, version in zip(next(clusters(made))["etcd"]["members"], versions, strict=True):
        member["version"] = version
    return made


@pytest.mark.parametrize(("name", "tag"), [(VERSION, "3.7.3-0"), ("kube_etcd_version", "3.7.5-0")])
def test_only_its_own_variable_selects_the_image_of_a_new_cluster(name, tag):
    made = mirrored(world()).set(name, "3.7.3")
    (cluster,) = (one for one in plan(made)["hosts"]["cp1"]["documents"] if one["kind"] == "ClusterConfiguration")
    assert cluster.get("etcd", {}).get("local", {}).get("imageTag") == tag
    assert pulled(made) == [tag]


DEFAULTS = {"1.31": "3.5.37", "1.32": "3.5.37", "1.33": "3.5.37", "1.37": "3.7.5", "1.38": "3.7.5"}


@pytest.mark.parametrize("line", versions.SUPPORTED)
@pytest.mark.parametrize("make", [lambda made: made, mirrored, lambda made: made.set("kube_image_repository", "a.b")])
def test_a_new_cluster_gets_a_fixed_release_without_a_warning(make, line):
    made, tag = make(world()).set("kube_version", versions.example(line)), f"{DEFAULTS.get(line, '3.6.18')}-0"
    (cluster,) = (one for one in plan(made)["hosts"]["cp1"]["documents"] if one["kind"] == "ClusterConfiguration")
    assert (cluster["etcd"]["local"]["imageTag"], pulled(made)) == (tag, [tag])
    assert "W0611" not in {one.code for one in findings(made)}
    assert tag in {image.tag for image in downloads.required_images(made.inventory, ())}


def test_a_running_cluster_keeps_an_earlier_default_without_a_warning():
    installed = stored(deployed(etcd="3.7.1"), imageTag="3.7.1-0")
    assert (plan(installed)["changes"], pulled(installed), findings(installed)) == ({}, ["3.7.1-0"], ())


@pytest.mark.parametrize(
    "setting",
    [
        ("kube_cluster_configuration", {"etcd": {"local": {"imageRepository": "example.com"}}}),
        ("kube_stacked_etcd_version", "3.7.0"),
    ],
)
def test_the_security_release_is_not_used_if_the_user_selects_the_image(setting):
    assert patched_tag(world().set(*setting).inventory) == ""


@pytest.mark.parametrize(
    ("kubernetes", "running", "expected"),
    [
        ("1.36.4", "3.6.8", "3.7.5-0"),
        ("1.37.1", "3.7.0", "3.7.5-0"),
        ("1.37.1", "3.7.3", "3.7.5-0"),
        ("1.37.1", "3.7.6", ""),
        ("1.37.3", "3.7.0", ""),
        ("1.37.3", "3.7.1", ""),
    ],
)
def test_a_running_cluster_gets_the_security_release_with_its_next_upgrade(kubernetes, running, expected):
    steps = plan(upgrading("1.37.3", kubernetes, running))["etcd_upgrade"]
    assert (steps["stored_tag"], steps["hosts"]) == (expected, [])


def test_cluster_yml_keeps_the_stored_tag():
    made = stored(deployed(etcd="3.7.1"), imageTag="3.7.1-0").set(VERSION, "3.7.3")
    assert (plan(made)["changes"], pulled(made)) == ({}, ["3.7.1-0"])


@pytest.mark.parametrize(
    ("kubernetes", "running", "tag", "version", "expected"),
    [
        ("1.36.4", "3.6.8", "", "", ("3.6.11-0", "3.7.5-0", [], "3.7.5-0")),
        ("1.36.4", "3.6.8", "", "3.7.1", ("3.6.11-0", "3.7.1-0", [], "3.7.1-0")),
        ("1.36.4", "3.6.14", "3.6.14-0", "3.7.1", ("", "3.7.1-0", [], "3.7.1-0")),
        ("1.36.4", "3.6.14", "3.6.14-0", "3.6.14", ("", "3.7.5-0", [], "3.7.5-0")),
        ("1.36.4", "3.6.14", "3.6.14-0", "", ("", "3.7.5-0", [], "3.7.5-0")),
        ("1.36.4", "3.6.8", "v3.6.8-vendor.1", "", ("", "v3.6.8-vendor.1", [], None)),
        ("1.37.1", "3.7.1", "3.7.1-0", "", ("", "3.7.5-0", [], "3.7.5-0")),
        ("1.37.1", "3.7.3", "3.7.3-0", "3.7.1", ("", "3.7.1-0", ALL, "3.7.1-0")),
        ("1.37.3", "3.7.0", "", "3.7.1", ("", "3.7.1-0", ALL, "3.7.1-0")),
        ("1.37.3", "3.7.1", "", "3.7.1", ("", "3.7.1-0", [], "3.7.1-0")),
        ("1.37.3", "3.7.1", "3.7.1-0", "3.7.1", ("", "3.7.1-0", [], None)),
        ("1.37.3", "3.6.8", "3.6.8-0", "3.7.1", ("3.6.11-0", "3.7.1-0", ALL, "3.7.1-0")),
        ("1.37.3", "3.6.8", "", "", ("", "3.7.0-0", [], None)),
    ],
)
def test_the_steps_of_an_upgrade(kubernetes, running, tag, version, expected):
    made = stored(mirrored(upgrading("1.37.3", kubernetes, running)), imageTag=tag).set(VERSION, version)
    steps = plan(made)["etcd_upgrade"]
    to_store = steps["stored_tag"] if steps["store"] else None
    assert (steps["intermediate_tag"], steps["tag"], steps["hosts"], to_store) == expected
    assert pulled(made) == [steps["tag"]]
    assert not made.check().errors


def test_a_tag_of_another_repository_stays():
    made = stored(upgrading(), imageTag="3.6.14-0", imageRepository="example.com")
    assert not plan(made)["etcd_upgrade"]["store"]


@pytest.mark.parametrize("tag", ["3.6.14-0", "3.7.0-0", "3.8.0-0", "latest"])
def test_an_unusable_pass_through_tag_stops_and_changes_nothing(tag):
    made = upgrading("1.37.3", "1.37.1", "3.7.1")
    tagged(tag)(made)
    assert [one.code for one in findings(made)] == ["W1025"]
    assert plan(made)["etcd_upgrade"]["lines"] == []


def test_a_pass_through_tag_is_the_target_of_the_upgrade():
    made = upgrading(etcd="3.6.8")
    tagged("3.6.14-0")(made)
    assert [one.code for one in findings(made)] == ["W0528"]
    assert plan(made)["etcd_upgrade"]["stored_tag"] == "3.6.14-0"


def test_the_intermediate_step_resumes_with_the_interrupted_member():
    made = members(upgrading(), "3.6.8", "3.6.11", "3.6.11")
    made.facts["cp3"]["configuration"]["unverified"] = ["etcd"]
    assert plan(made)["etcd_upgrade"]["intermediate_hosts"] == ["cp3", "cp1"]
    assert not made.check().errors


@pytest.mark.parametrize(("first", "excluded"), [("3.7.0", ()), ("3.6.8", ("cp3",))])
def test_an_intermediate_step_that_cannot_cover_all_members_is_skipped_with_a_warning(first, excluded):
    made = members(upgrading(), first, "3.6.8", "3.6.8")
    made.delegates = frozenset(excluded)
    assert plan(made)["etcd_upgrade"]["intermediate_hosts"] == []
    assert "W0509" in {one.code for one in findings(made)}


@pytest.mark.parametrize("make", [deployed, lambda: deployed(world().set("kube_version", "1.36.3"), etcd="3.6.8")])
def test_kubeadms_etcd_gets_one_warning_whose_advice_removes_it(make):
    made = mirrored(make())
    (finding,) = (one for one in findings(made) if one.code == "W0611")
    (route,) = routes_of(finding.fix)
    setting, *runs = route.steps
    assert (finding.code, route.when) == ("W0611", "")
    assert len(runs) == any(clusters(made))
    made.set(setting.name, setting.value)
    for run in runs:
        made.purpose = run.playbook
    assert not {"W0611", "W1025"} & {one.code for one in findings(made)}
    assert pulled(made) == [f"{setting.value}-0"]


@pytest.mark.parametrize(
    ("current", "target", "refusals"),
    [("1.35.12", "1.37.3", {"E0504"}), ("1.36.4", "1.35.12", {"E0505"}), ("1.36.4", "1.37.3", set())],
)
def test_a_refused_version_or_a_trial_gets_no_advice_about_etcd(current, target, refusals):
    made = upgrading(target, current, etcd="3.6.8").set("kube_upgrade_trial", not refusals)
    codes = {one.code for one in findings(made)}
    assert codes & {"E0504", "E0505", "W0611"} == refusals


@pytest.mark.parametrize(("make", "is_future"), [(deployed, False), (upgrading, True)])
def test_the_warning_says_if_the_version_is_not_running_yet(make, is_future):
    (finding,) = findings(make().set(VERSION, "3.7.0"))
    assert ("this upgrade installs" in str(finding)) == is_future


def test_the_intermediate_image_is_listed_only_where_it_is_used():
    assert images.upgrade_images(world().inventory) == [
        f"registry.k8s.io/etcd:{version}-0" for version in ("3.6.11", "3.7.0", "3.7.1", "3.7.3")
    ]
    assert images.upgrade_images(external_etcd().inventory) == []
    assert images.upgrade_images(world().set("kube_version", "1.38.0").inventory) == ["registry.k8s.io/etcd:3.7.3-0"]
