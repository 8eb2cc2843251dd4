"""The examples of docs/own-playbook.md work on simulated hosts, and a wrong one would not."""

from __future__ import annotations

import hashlib
import json
import re
import subprocess
import sys
from datetime import UTC, datetime
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from tests.support.runs import by_hand
from tools.collection_link import ROOT

PAGE = ROOT.joinpath("docs/own-playbook.md").read_text(encoding="utf-8").split("\n## Use the roles and modules\n")[1]
APPLY, DRAIN, SNAPSHOT, TOKEN, BUILD, ETCD, RESET = EXAMPLES = re.findall(r"(?ms)^```yaml\n(.*?)^```", PAGE)
(INVENTORY,) = re.findall(r"(?ms)^```ini\n(.*?)^```", PAGE)
JOIN = by_hand.play_for("w9")
KEY = ec.generate_private_key(ec.SECP256R1())

#: An example with one mistake, by a part of the error that it must cause.
WRONG = {
    "Supported parameters include": APPLY.replace("objects:", "object:"),
    "value of state must be one of": DRAIN.replace("state: drained", "state: drain"),
    "missing required arguments: cluster": SNAPSHOT.replace("cluster: kubernetes", ""),
    "unable to convert to int": SNAPSHOT.replace("keep: 5", "keep: all"),
    "has no attribute 'file'": SNAPSHOT.replace("saved.path", "saved.file"),
    "quorum.kubernetes.kube_aply": APPLY.replace("kube_apply", "kube_aply"),
    "value of control_plane_join_as must be one of": JOIN.replace("join_as: worker", "join_as: node"),
}

Runs = dict[str, dict[str, Any]]


def certificate() -> bytes:
    name, now = x509.Name.from_rfc4514_string("CN=kubernetes"), datetime.now(UTC)
    builder = x509.CertificateBuilder(name, name, KEY.public_key(), 1, now, now)
    return builder.sign(KEY, hashes.SHA256()).public_bytes(Encoding.PEM)


@pytest.fixture(scope="module")
def runs(tmp_path_factory: pytest.TempPathFactory) -> Runs:
    """The run of each playbook, by its text."""
    directory, playbooks = tmp_path_factory.mktemp("own"), [*EXAMPLES, JOIN, *WRONG.values()]
    directory.joinpath("inventory.ini").write_text(f"w9\n[etcd]\netcd[1:3]\n{INVENTORY}", encoding="utf-8")
    directory.joinpath("ca.crt").write_bytes(certificate())
    for number, text in enumerate(playbooks):
        directory.joinpath(f"{number}.yml").write_text(text, encoding="utf-8")
    argv = [sys.executable, "-m", "tests.support.faults.own_playbooks", str(directory)]
    subprocess.run(argv, cwd=ROOT, stdin=subprocess.DEVNULL, check=True, timeout=300)
    found = json.loads(directory.joinpath("runs.json").read_text(encoding="utf-8"))
    return {text: found[str(number)] for number, text in enumerate(playbooks)}


def calls(runs: Runs, example: str, *modules: str) -> list[tuple[str, Any]]:
    """Return the host and the options of each call to these modules, in a run that succeeded."""
    run = runs[example]
    assert run["status"] == 0, run["output"]
    assert "WARNING" not in run["output"]
    return [(call["host"], call["arguments"]) for call in run["calls"] if call["module"] in modules]


def test_objects_are_applied_on_one_control_plane(runs: Runs) -> None:
    ((host, options),) = calls(runs, APPLY, "kube_apply")
    assert (host, options["objects"][0]["kind"]) == ("cp1", "Namespace")


def test_a_node_is_back_before_the_next_is_drained(runs: Runs) -> None:
    steps = [(host, one.get("node"), one.get("state")) for host, one in calls(runs, DRAIN, "kube_drain", "reboot")]
    assert steps == [
        step
        for node in ("w1", "w2")
        for step in (
            ("cp1", node, "drained"),
            (node, None, None),
            ("cp1", node, "schedulable"),
            ("cp1", node, "recovered"),
        )
    ]


def test_the_path_of_the_snapshot_is_shown(runs: Runs) -> None:
    assert [host for host, _options in calls(runs, SNAPSHOT, "etcd_snapshot")] == ["cp1"]
    assert "/saved/snapshot.tar" in runs[SNAPSHOT]["output"]


def test_the_token_and_the_hash_of_the_ca_reach_the_controller(runs: Runs) -> None:
    public_key = KEY.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    ((host, options),) = calls(runs, TOKEN, "copy")
    assert (host, options["mode"]) == ("localhost", "0600")
    assert options["content"] == f"TOKEN=token\nCA_CERT_HASH=sha256:{hashlib.sha256(public_key).hexdigest()}\n"


def test_the_roles_prepare_every_host(runs: Runs) -> None:
    setups = calls(runs, BUILD, "host_setup")
    balancer, node = (json.dumps([one for host, one in setups if host == name]) for name in ("lb1", "w2"))
    assert re.findall(r"server (\w+) (\S+:\d+)", balancer) == [(f"cp{n}", f"10.0.0.1{n}:6443") for n in (1, 2, 3)]
    assert '{"name": "haproxy"}' in balancer and "kubelet" not in balancer
    assert [part for part in ('["trixie"]', "1.37.3", "br_netfilter", "config.toml") if part not in node] == []


def test_the_roles_initialize_one_node_and_join_the_others(runs: Runs) -> None:
    (first, init), (applier, _network), *joins = calls(runs, BUILD, "kubeadm_init", "kube_apply", "kubeadm_join")
    assert (first, applier) == ("cp1", "cp1")
    assert [one.get("controlPlaneEndpoint") for one in init["documents"]].count("10.0.0.10:6443") == 1
    addresses = dict(re.findall(r"(\w+) ansible_host=(.+)", INVENTORY))
    assert [host for host, _options in joins] == ["cp2", "cp3", "w1", "w2"]
    for host, options in joins:
        assert (options["endpoint"], options["token"]) == ("10.0.0.10:6443", "token")
        assert options["ca_cert_hashes"] and addresses[host] in json.dumps(options["documents"])
        assert ("controlPlane" in options["documents"][0]) == host.startswith("cp")
    tokens = calls(runs, BUILD, "kubeadm_token")
    assert {host for host, _options in tokens} == {"cp1"} and tokens[-1][1] == {"state": "cleanup"}


def test_external_etcd_starts_only_on_its_members(runs: Runs) -> None:
    started = calls(runs, ETCD, "etcd_service")
    assert {host for host, _options in started} == {"etcd1", "etcd2", "etcd3"}
    assert all(len(options["members"]) == 3 for _host, options in started)
    certified = {host for host, options in calls(runs, ETCD, "host_config") if "/apiserver.crt" in str(options)}
    assert certified == {"cp1", "cp2", "cp3"}


def test_a_worker_is_drained_reset_and_deleted(runs: Runs) -> None:
    steps = [(host, one.get("state")) for host, one in calls(runs, RESET, "kube_drain", "kubeadm_reset")]
    assert steps == [("cp1", "drained"), ("w2", None), ("cp1", "absent")]


def test_the_play_for_a_manual_join_writes_its_configuration(runs: Runs) -> None:
    ((host, options),) = calls(runs, JOIN, "host_config")
    discovery = json.loads(options["files"][0]["content"])["discovery"]["bootstrapToken"]
    assert (host, discovery["apiServerEndpoint"], discovery["token"]) == ("w9", "10.0.0.10:6443", "token")


def test_every_variable_of_a_role_is_declared() -> None:
    """Ansible would ignore a misspelled one."""
    for entry in (entry for text in EXAMPLES for play in yaml.safe_load(text) for entry in play.get("roles", ())):
        specs = load(ROOT / "roles" / entry["role"].removeprefix("quorum.kubernetes.") / "meta/argument_specs.yml")
        assert entry.get("vars", {}).keys() <= specs["argument_specs"]["main"]["options"].keys()


@pytest.mark.parametrize("error", WRONG)
def test_a_wrong_example_fails(runs: Runs, error: str) -> None:
    run = runs[WRONG[error]]
    assert run["status"] != 0
    assert error in " ".join(run["output"].split())
