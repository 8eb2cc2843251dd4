# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What hosts need from a bundle, and which runs a bad one stops."""

from __future__ import annotations

import hashlib
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.action import cluster_plan, host_bundle
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import checksums
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.manifest import Image, Manifest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.needs import Demand
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, deployed
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_bundle import make_bundle


@pytest.fixture
def path(tmp_path):
    return Path(make_bundle(tmp_path, behind_a_vip().inventory.text("kube_version"), ["a payload"]).path)


def check(made, path, playbook="cluster", manifests=(), later=(), **plan):
    context = made.set("kube_bundle", str(path)).context
    return Demand(context.inventory, context.facts, made.plan() | plan, playbook, context.facts, manifests).check(later)


def test_each_host_needs_only_what_its_roles_use(path):
    needs, warnings = check(behind_a_vip().set("kube_bundle_images", ["app:1"]), path)
    only_servers = set(needs["cp1"]["images"]) - set(needs["w1"]["images"])
    assert len(only_servers) == 4
    assert "docker.io/library/app:1" in needs["w1"]["images"]
    assert [name.endswith("amd64.tar.gz") for name in needs["cp1"]["files"].values()] == [True]
    assert (needs["w1"]["files"], needs["lb1"]["images"], warnings) == ({}, [], [])
    assert not any(one["in_service"] for one in needs.values())


def test_running_control_planes_are_in_service_and_a_backup_needs_no_image(path):
    needs, _warnings = check(deployed(), path, "backup")
    assert [host for host, one in needs.items() if one["in_service"]] == ["cp1", "cp2", "cp3"]
    assert needs["cp1"]["images"] == []


def test_one_error_names_the_version_the_system_and_the_architecture(path):
    made = behind_a_vip().set("kube_version", "1.36.3")
    made.facts["w1"]["arch"] = "arm64"
    made.facts["w2"]["os"].update(id="rocky", version_id="9.4")
    with pytest.raises(QuorumError, match=r"E2455 .*needs 1.36.3.*debian-12-arm64 \(w1\), rhel-9-amd64 \(w2\)"):
        check(made, path)


def test_docker_is_refused(path):
    with pytest.raises(QuorumError, match=r"E2455 .*Docker.*w1"):
        check(behind_a_vip().set("kube_container_runtime", "docker", "w1"), path)


def test_a_damaged_bundle_stops_only_runs_that_depend_on_it(path):
    path.write_bytes(path.read_bytes().replace(b"a payload\0", b"A payload\0"))
    for made, playbook in ((deployed(), "cluster"), (deployed(), "upgrade"), (behind_a_vip(), "restore")):
        with pytest.raises(QuorumError, match="E2446"):
            check(made, path, playbook)
    plans = {
        "backup": {},
        "restore": {},
        "cluster": {"repair_only": True},
        "upgrade": {"upgrade": {"action": "rollback"}},
    }
    for playbook, plan in plans.items():
        needs, (warning,) = check(deployed(), path, playbook, **plan)
        assert (needs, warning[:5]) == ({}, "W2461")
    assert check(deployed(), path, "renew_certs") == ({}, [])


def checksum(path):
    return f"sha256:{hashlib.sha256(path.read_bytes()).hexdigest()}"


def test_each_step_of_a_route_uses_its_own_verified_bundle(path):
    step = path.rename(path.with_name("1.38.0.step-1.37.1.tar"))
    last = make_bundle(path.parent, "1.38.0", steps={"1.37.1": checksum(step)}).path
    assert check(deployed(), last, "upgrade", later=["1.38.0"])[0]["cp1"]["path"] == str(step)
    with pytest.raises(QuorumError, match=r"E2455 .*needs 1.38.0"):
        check(deployed(), step, "upgrade", later=["1.38.0"])
    rebuild(path)
    path.rename(step)
    with pytest.raises(QuorumError, match="E2463"):
        check(deployed(), last, "upgrade", later=["1.38.0"])


def rebuild(path):
    """Change a member together with the manifest, so that the bundle is consistent."""
    make_bundle(path.parent, path.stem, ["another payload"])


def test_a_pinned_bundle_must_have_the_checksum(path):
    pin = checksum(path)
    for text in (pin, f"sha256:{pin[7:].upper()}"):
        assert check(deployed().set("kube_bundle_checksum", text), path)[0]
    rebuild(path)
    assert check(deployed(), path)[0]
    for playbook in ("cluster", "upgrade", "patch"):
        with pytest.raises(QuorumError, match="E2463"):
            check(deployed().set("kube_bundle_checksum", pin), path, playbook)
    needs, (warning,) = check(deployed().set("kube_bundle_checksum", pin), path, "backup")
    assert (needs, warning[:5]) == ({}, "W2461")


def test_the_checksums_beside_the_inventory_apply_to_their_version(path):
    def run(made):
        context, recorded = made.set("kube_bundle", str(path)).context, checksums.recorded(str(path.parent), "1.37.1")
        return Demand(
            context.inventory, context.facts, made.plan(), "cluster", context.facts, recorded=recorded
        ).check()

    checksums.record(str(path.parent), "1.38.0", "sha256:0")
    assert run(deployed())[0]  # an older bundle has no record
    for one in (checksum(path), "sha256:1"):
        checksums.record(str(path.parent), "1.37.1", one)
    assert run(deployed())[0]
    rebuild(path)
    with pytest.raises(QuorumError, match="E2463"):
        run(deployed())
    assert run(deployed().set("kube_bundle_checksum", checksum(path)))[0]


@pytest.mark.parametrize("value", ["abc", 5, ["sha256:" + "0" * 64]])
def test_an_invalid_checksum_does_not_turn_the_pin_off(path, value):
    """Its error is only a warning in patch.yml, which then plans without the variable."""
    made = deployed().set("kube_bundle", str(path))
    facts, plan = made.context.facts, made.plan()
    made.set("kube_bundle_checksum", value)
    made.raw.deferred = report.check_inventory(made.raw, made.today, "patch").deferred
    with pytest.raises(QuorumError, match="E2463"):
        Demand(made.inventory, facts, plan, "patch", facts).check()


def test_a_bundle_that_is_replaced_after_preflight_is_not_transferred(path):
    needs = check(deployed(), path)[0]["cp1"]
    rebuild(path)
    action = object.__new__(host_bundle.ActionModule)
    action._task = SimpleNamespace(args={"needs": needs})
    with pytest.raises(QuorumError, match="E2463"):
        action.perform({})
    assert "offer" not in action._task.args


def test_pods_that_always_pull_get_a_warning(path):
    flags = [{"name": "enable-admission-plugins", "value": "NodeRestriction,AlwaysPullImages"}]
    assert check(behind_a_vip().set("kube_apiserver_extra_args", flags), path)[1][0].startswith("W2462")
    assert check(behind_a_vip(), path, manifests=["  imagePullPolicy: Always\n"])[1][0].startswith("W2462")


@pytest.mark.parametrize(("name", "codes"), [("a.io/b:1", []), ("a.io/b:2", ["W2467"]), ("ubuntu", [])])
def test_an_image_outside_a_pod_spec_is_delivered_only_if_the_bundle_has_it(tmp_path, name, codes):
    made = behind_a_vip()
    bundle = make_bundle(tmp_path, made.inventory.text("kube_version"), images=[("a.io/b:1", "b")])
    pod = '{"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"image": "a.io/pod:1"}]}}'
    needs, warnings = check(made, bundle.path, manifests=[f"kind: App\nspec:\n  image: {name}\n", pod])
    assert set(needs["w1"]["images"]) - set(made.plan()["images"]["worker"]) == {"a.io/b:1", "a.io/pod:1"}
    assert [warning[:5] for warning in warnings] == codes


def test_hosts_receive_the_images_that_only_kubeadm_knew(tmp_path):
    made = behind_a_vip()
    names = {f"registry.k8s.io/{name}:next" for name in ("etcd", "coredns/coredns", "pause")}
    bundle = make_bundle(tmp_path, made.inventory.text("kube_version"), images=[(name, name) for name in names])
    needs, _warnings = check(made, bundle.path)
    assert [names - set(needs[host]["images"]) for host in ("cp1", "w1")] == [set(), {"registry.k8s.io/etcd:next"}]


def test_the_plan_groups_the_hosts_that_the_run_may_change(path):
    made = deployed().set("kube_bundle", str(path))
    made.delegates = frozenset({"cp1"})
    result = cluster_plan._with_bundle(made.context, {"plan": made.plan()})
    grouped = {host for host, plan in result["plan"]["hosts"].items() if "quorum_bundle" in plan["groups"]}
    assert grouped == set(result["bundle"]) == set(made.facts) - {"cp1"}


def test_an_extra_image_is_not_required_on_an_architecture_that_it_lacks():
    made = behind_a_vip().set("kube_bundle_images", ["a.io/b:1"])
    made.facts["w2"]["arch"] = "arm64"
    manifest = Manifest(1, "", "", (), (Image("a.io/b:1", "", "", {"amd64": ()}),), (), (), {})
    demand = Demand(made.inventory, made.context.facts, made.plan(), "cluster", ())
    assert ["a.io/b:1" in demand._images(manifest, host) for host in ("w1", "w2")] == [True, False]


def test_a_repair_needs_the_etcd_archive_of_its_plan(path):
    made = deployed()
    etcd = behind_a_vip().set("kube_version", "1.36.3").plan()["etcd"]
    needs, _warnings = check(made, path, repair_only=True, etcd=etcd)
    assert list(needs["cp1"]["files"].values()) == [f"etcd-v{etcd['version']}-linux-amd64.tar.gz"]


@pytest.mark.parametrize(("flag", "codes"), [("enable", ["W2462"]), ("disable", [])])
def test_the_admission_plugin_is_found_in_the_cluster_configuration(path, flag, codes):
    flags = [{"value": "AlwaysPullImages", "name": f"{flag}-admission-plugins"}]
    made = behind_a_vip().set("kube_cluster_configuration", {"apiServer": {"extraArgs": flags}})
    assert [warning[:5] for warning in check(made, path)[1]] == codes
