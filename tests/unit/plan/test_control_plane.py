# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import control_plane
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import API, line
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, without, world
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_hardening import settings

FILES = [{"path": f"/etc/kubernetes/{name}/file", "content": "hunter2"} for name in ("api", "pki", "scheduler")]


def plain():
    """An API server without additional flags and mounts."""
    return without("kube_audit", "kube_encrypt_secrets", "kube_verify_kubelets", made=world())


def test_a_directory_is_mounted_where_it_is_used():
    site = plain().set(control_plane.VARIABLE, FILES)
    site.set("kube_scheduler_extra_args", line("config=/etc/kubernetes/scheduler/file"))
    assert settings(site) == ["mount /etc/kubernetes/api at /etc/kubernetes/api read-only"]
    assert settings(site, "kube-scheduler")[1:] == [
        "mount /etc/kubernetes/scheduler at /etc/kubernetes/scheduler read-only"
    ]
    assert site.check().lines == []


def test_a_file_directly_in_the_kubernetes_directory_is_mounted_alone():
    path = "/etc/kubernetes/scheduler.yaml"
    site = plain().set(control_plane.VARIABLE, [{"path": path, "content": "text"}])
    site.set("kube_scheduler_extra_args", line(f"config={path}"))
    [volume] = site.plan()["configuration"][0]["scheduler"]["extraVolumes"]
    assert (volume["hostPath"], volume["pathType"], settings(site), site.check().lines) == (path, "File", [], [])


def test_the_plan_has_no_content_of_the_user():
    assert "hunter2" not in json.dumps(world().set(control_plane.VARIABLE, FILES).plan())


def test_joining_control_planes_get_the_files_first_and_running_ones_in_the_rollout():
    site = deployed().set(control_plane.VARIABLE, FILES[1:2])
    reset("cp3")(site)
    plan = site.plan()
    assert plan["changes"] == {"cp1": ["files"], "cp2": ["files"]}
    assert [host for host, one in plan["hosts"].items() if "quorum_control_plane_files" in one["groups"]] == ["cp3"]


def test_unmanaged_files_are_inspected_but_not_those_that_kubeadm_creates():
    flags = line("oidc-ca-file=/etc/kubernetes/pki/ca.crt token-auth-file=/etc/kubernetes/pki/tokens.csv")
    assert control_plane.paths_to_inspect(plain().set(API, flags).inventory) == ["/etc/kubernetes/pki/tokens.csv"]


def test_pods_are_checked_only_in_a_running_cluster():
    levels = [site.set("kube_hardening", "cis").plan()["pod_security"]["level"] for site in (world(), deployed())]
    assert levels == ["", "restricted"]
