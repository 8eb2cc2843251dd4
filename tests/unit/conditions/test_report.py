"""The terminal report and the JSON report."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.trial import Trial
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis, report
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.control_plane import lose_quorum
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import DAY, NOW, World, node, stop

from tools.collection_link import ROOT


def test_a_healthy_cluster_is_one_line() -> None:
    cluster = World().cluster
    line = "Healthy: 7 hosts, 5 nodes, 3 etcd members (leader cp1), the first certificate expires in 300 days."
    assert report.lines(cluster, []) == [("ok", line)]
    document = report.document(cluster, [], ["SwapIsOff"])
    assert (document["checked"], document["state"], document["troubles"]) == ("2027-01-15T08:00:00Z", "ok", [])
    assert (document["conditions"]["EtcdHasQuorum"], document["conditions"]["SwapIsOff"]) == ("ok", "accepted")


def test_the_first_line_names_the_cause_and_its_worst_effect() -> None:
    world = World()
    lose_quorum(world)
    stop("w1", "kubelet")(world)
    troubles = world.look()
    lines = [line for _state, line in report.lines(world.cluster, troubles)]
    assert lines[0] == (
        "error    HostsAnswer  cp2, cp3: unreachable: No route to host. "
        "Impact: etcd has no quorum: 1 of 3 members respond, 2 are needed."
    )
    assert lines[1].startswith("         Also: the API is down: no API server is ready; ")
    assert lines[2] == "         Error on cp1: the API server is not ready: status 500: etcd failed."
    assert lines[5] == "error    KubeletRuns  w1: kubelet is not running: exited 3 minutes ago: signal 15."


def test_warnings_alone_end_with_a_verdict():
    world = World()
    world.facts["cp2"]["certificates"] = [{"name": "apiserver", "not_after": NOW + 20 * DAY}]
    assert report.lines(world.cluster, world.look())[-1] == ("", "No errors, 1 warning.")
    stop("w1", "kubelet")(world)
    assert "No errors" not in str(report.lines(world.cluster, world.look()))


def test_the_json_report_has_the_same_content() -> None:
    world = World()
    lose_quorum(world)
    document = report.document(world.cluster, world.look(), [])
    (trouble,) = document["troubles"]
    assert (trouble["condition"], trouble["hosts"]) == ("HostsAnswer", ["cp2", "cp3"])
    assert trouble["effects"][0]["condition"] == "EtcdHasQuorum"
    broken = {name for name, state in document["conditions"].items() if state == "error"}
    assert {"HostsAnswer", "EtcdHasQuorum", "ApiAnswers"} <= broken


def test_the_json_report_keeps_its_fields() -> None:
    world = World()
    lose_quorum(world)
    document = report.document(world.cluster, world.look(), [])
    (problem,) = document["troubles"]
    fault = {"condition": str, "state": str, "hosts": list, "seen": str, "detail": str}
    for part, released in (
        (document, {"checked": str, "state": str, "conditions": dict, "troubles": list}),
        (problem, {**fault, "why": str, "fix": str, "effects": list}),
        (problem["effects"][0], fault),
    ):
        assert {name: type(part.get(name)) for name in released} == released


def test_the_manual_describes_every_key_of_the_json_report() -> None:
    section = ROOT.joinpath("docs/check.md").read_text(encoding="utf-8").split("\n## JSON report\n")[1]
    tables = section.split("\n## ")[0].strip().split("\n\n")
    keys = [{key for row in table.splitlines() for key in row.split("|")[1].split("`")[1::2]} for table in tables]
    assert keys == [set(model.__annotations__) for model in (report.Report, report._RootCause, report.Status, Trial)]


def test_hundreds_of_nodes_are_summarized_but_stay_in_the_json_report() -> None:
    world = World()
    extra = [{**node(f"extra-{number}"), "ready": False} for number in range(500)]
    world.facts["cp1"]["cluster"]["objects"]["nodes"] += extra
    cluster = world.cluster
    problems = diagnosis.diagnose(cluster)
    assert len("".join(text for _state, text in report.lines(cluster, problems))) < 5000
    assert "extra-499" in str(report.document(cluster, problems, []))
