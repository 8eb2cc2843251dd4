"""Messages do not reveal secrets."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import authority
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import redaction
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.findings import Finding
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Inventory
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import Site
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

HIDDEN = "(value not shown) Invalid IP address. Fix: correct the value."


@pytest.mark.parametrize(
    ("secret", "subject", "observed", "said"),
    [
        ("Hunter-2.example.com", "kube_node_ip", "hunter-2.example.com:1", HIDDEN),
        ("Hunter-2.example.com", "ansible_host", "hunter-2.example.com:1", HIDDEN),
        ("ab", "kube_node_ip", "'a-b'", HIDDEN),
        ("ab", "kube_node_ip", "", "is not an address. Fix: write another."),
        ("ab", "ansible_host", "'ab'", "'ab' is not an address. Fix: write another."),
        ("address", "ansible_host", "", "is not an address. Fix: write another."),
    ],
)
def test_a_finding_describes_a_secret_without_showing_it(secret: str, subject: str, observed: str, said: str) -> None:
    inventory = Inventory({}, {}, secrets={"kube_node_ip": [secret, {"more": [secret]}]})
    [finding] = redaction.redact([Finding("E0209", subject, observed, "is not an address", "write another")], inventory)
    assert str(finding) == f"E0209 {subject}: {said}"


@pytest.mark.parametrize("subject", ["kube_registries", authority.VARIABLE])
@pytest.mark.parametrize(("problem", "shown"), [("is not a pair", True), ("has MIGHAgEAMBMGByqGSM49", False)])
def test_a_word_that_occurs_in_a_key_by_chance_is_not_a_secret(subject: str, problem: str, shown: bool) -> None:
    key = "-----BEGIN PRIVATE KEY-----\nAgEG+A/MIGHAgEAMBMGByqGSM49/pAir+\nis==\n-----END PRIVATE KEY-----\n"
    inventory = Inventory({}, {}, secrets={subject: [{"r.example.com": {"client_key": key}}]})
    [finding] = redaction.redact([Finding("E0723", subject, "", problem, "use another")], inventory)
    assert (finding.problem == problem) == shown


SECRET = "hunter2.hunter2hunter2"
MIRROR = {"header": {"authorization": f"Basic {SECRET}"}, "host": "https://r.example.com"}


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("kube_registry_mirrors", {"r.example.com": [MIRROR]}),
        ("kube_registry_mirrors", {"r.example.com": {"x-custom": SECRET}}),
        ("kube_registry_mirrors", [MIRROR]),
        ("kube_containerd_config", [{"password": SECRET}]),
        ("kube_containerd_config", f'password = "{SECRET}"'),
        ("kube_containerd_config", f'{{"auth":"{SECRET}"'),
        ("kube_containerd_config", {"password": SECRET}),
        ("kube_kubelet_config", {"staticPodURLHeader": {"Authorization": f"Bearer {SECRET}"}}),
        ("kube_cluster_configuration", {"apiServer": {"extraEnvs": {"API_TOKEN": SECRET}}}),
        ("kube_cilium_values", {"password": SECRET}),
        ("containerd_registry_auth", [{"password": SECRET}]),
    ],
    ids=repr,
)
def test_no_finding_shows_a_credential_inside_a_variable(name: str, value: object) -> None:
    lines = world().set(name, value, "cp1").check().lines
    assert lines
    assert "hunter" not in str(lines)


@pytest.mark.parametrize(("password", "codes"), [(SECRET, ["W0707"]), ("{{ lookup('env', 'HOME') }}", [])])
def test_a_registry_password_in_plain_text_gets_a_warning(tmp_path: Path, password: str, codes: list[str]) -> None:
    registry = {"configs": {"r.example.com": {"auth": {"username": "me", "password": password}}}}
    config = {"plugins": {"io.containerd.cri.v1.images": {"registry": registry}}}
    site = Site(tmp_path)
    site.write("host_vars/w1.yml", f"kube_containerd_config: {config}\n", 0o644)
    site.run()
    assert [line.split()[0] for line in site.lines] == codes
    assert "hunter" not in site.output
