"""End-to-end validation: ansible-playbook on inventories whose hosts do not exist."""

from __future__ import annotations

import json
import re
import stat
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import CONFIRMATIONS
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.lab.test_inventory import MIRROR, NETWORK
from ansible_collections.quorum.kubernetes.tests.unit.project.project import IMPORT, PLAYBOOKS, load

from lab.inventory import Cluster, render_ini
from lab.inventory import variables as lab_variables
from lab.sources import RELEASES
from lab.topology import TOPOLOGIES
from tests.support.runs.forkserver import ansible_playbook
from tools.collection_link import ROOT

INVENTORY = """\
[kube_control_plane]
cp1 ansible_host=192.0.2.11
cp2 ansible_host=192.0.2.12
cp3 ansible_host=192.0.2.13

[kube_node]
w1 ansible_host=192.0.2.21
w2 ansible_host=192.0.2.22

[load_balancer]
lb1 ansible_host=192.0.2.5
"""

PLAYBOOK = """\
- name: Check the inventory
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Name everything that is wrong with the inventory
      quorum.kubernetes.validate_inventory:
      run_once: true
      register: checked

    - name: Keep what it returned
      ansible.builtin.copy:
        content: "{{ checked | to_json }}"
        dest: "{{ playbook_dir }}/result.json"
        mode: "0600"
      delegate_to: localhost
      connection: local
      become: false
      when: save_result is defined
      run_once: true

- name: Change a host
  hosts: cp1
  gather_facts: false
  tasks:
    - name: Connect
      ansible.builtin.raw: hostname
"""


class Site:
    """An inventory directory, and the output of a playbook run on it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.trace = folder / "a-connection-was-tried"
        self.output = self.errors = ""
        self.inventory = folder / "inventory.ini"
        self.playbook = folder / "check.yml"
        self.callback = "default"
        (folder / "check.yml").write_text(PLAYBOOK, encoding="utf-8")
        (folder / "inventory.ini").write_text(INVENTORY, encoding="utf-8")
        self.write("group_vars/all/cluster.yml", 'kube_version: "1.37.1"\n')
        self.write("group_vars/all/connection.yml", "ansible_connection: trace\n")

    def write(self, name: str, content: str, mode: int = 0o600) -> Path:
        """Write a file of the site."""
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content, encoding="utf-8")
        path.chmod(mode)
        return path

    def run(self, *options: str) -> int:
        """Run the playbook, and return its exit status."""
        done = ansible_playbook(
            self.folder,
            *("-i", self.inventory, self.playbook, *options),
            ANSIBLE_CONNECTION_PLUGINS=str(ROOT / "tests/unit/fakes/connection"),
            ANSIBLE_LOCALHOST_WARNING="false",
            ANSIBLE_SHOW_CUSTOM_STATS="true",
            ANSIBLE_STDOUT_CALLBACK=self.callback,
            COLUMNS="60",
        )
        self.output, self.errors = done.stdout + done.stderr, done.stderr
        return done.returncode

    @property
    def lines(self) -> list[str]:
        """The lines with codes, each as printed."""
        return [line for line in self.output.splitlines() if line[:1] in "EW" and line[1:5].isdigit()]


@pytest.fixture
def site(tmp_path: Path) -> Site:
    """A valid inventory."""
    return Site(tmp_path)


def test_a_valid_inventory_lets_the_run_continue(site: Site) -> None:
    site.run()
    assert site.lines == []
    assert site.trace.exists()  # the second play tried to connect


def test_the_sample_inventory_is_valid(site: Site) -> None:
    site.inventory = ROOT / "inventory" / "sample" / "inventory.ini"
    site.run("-e", "ansible_connection=trace")
    assert site.lines == []
    assert site.trace.exists()


@pytest.mark.parametrize("topology", TOPOLOGIES)
def test_the_lab_inventories_are_valid(site: Site, topology: str) -> None:
    lab = Cluster("demo", TOPOLOGIES[topology], NETWORK)
    written = {**lab_variables(lab, RELEASES[max(RELEASES)], MIRROR), "ansible_connection": "trace"}
    site.write("inventory.ini", render_ini(lab))
    site.write("group_vars/all/cluster.yml", yaml.dump(written))
    site.run()
    # That kubeadm release uses an etcd with a known bug, as does the lab's external etcd.
    assert [line for line in site.lines if not line.startswith("W0611 kube_etcd_version")] == []
    assert site.trace.exists()


def test_a_new_user_sees_three_lines_and_nothing_else(site: Site) -> None:
    """The shipped cluster.yml, with a misspelled group, an invalid CIDR, and two load balancers without a VIP."""
    site.playbook = ROOT / "playbooks" / "cluster.yml"
    site.callback = "quorum.kubernetes.timeline"
    two_balancers = "lb1 ansible_host=192.0.2.5\nlb2 ansible_host=192.0.2.6"
    misspelt = INVENTORY.replace("kube_control_plane", "kube_controlplane")
    site.write("inventory.ini", misspelt.replace("lb1 ansible_host=192.0.2.5", two_balancers))
    site.write("group_vars/all/cluster.yml", 'kube_version: "1.37.1"\nkube_pod_subnet: 10.244.0.0/33\n')
    assert site.run() == 2
    assert [line.split()[0] for line in site.errors.splitlines()] == ["E0116", "E0112", "E0301"]
    assert site.output.count("3 errors in the inventory") == 1
    assert "cp1: " not in site.output
    assert not site.trace.exists()


def test_a_partly_parsed_inventory_gives_one_line(site: Site) -> None:
    """Two control planes and kube_version are missing, but only the root cause is reported."""
    site.playbook = ROOT / "playbooks" / "cluster.yml"
    site.write("group_vars/all/cluster.yml", "")
    site.write("inventory.ini", INVENTORY.replace("cp2 ansible_host=", "cp2 ansible_host = "))
    assert site.run() == 2
    assert [line.partition(": ")[0] for line in site.lines] == ["E0118 inventory.ini line 3"]
    assert not site.trace.exists()


def test_all_variable_files_with_invalid_yaml_are_named(site: Site) -> None:
    """Ansible exits before the first task, and names neither the file nor the line."""
    site.playbook = ROOT / "playbooks" / "cluster.yml"
    site.write("group_vars/all/cluster.yml", "kube_version: 1.37.1\nkube_api_vip: {{ vip }}\n")
    site.write("group_vars/kube_node.yml", "kube_swap_off: true\n  kube_node_ip: hunter2: 1\n")
    site.write("host_vars/w1.yml", "- kube_node_ip: 192.0.2.21\n")
    site.write("host_vars/w9.yml", "- nobody reads this\n")
    assert site.run() != 0
    assert [line.partition(": ")[0] for line in site.lines] == [
        "E0118 group_vars/all/cluster.yml line 2",
        "E0118 group_vars/kube_node.yml line 2",
        "E0118 host_vars/w1.yml",
    ]
    assert "hunter2" not in site.output


def test_a_misspelled_ansible_variable_is_named(site: Site) -> None:
    """Not one that an installed plugin reads, nor one beside the right one, nor a fact."""
    right = "ansible_ssh_private_key_passphrase=a ansible_hostname=cp1 ansible_user_id=1"
    wrong = INVENTORY.replace("ansible_host=192.0.2.11", f"ansible_host=192.0.2.11 {right}")
    site.write("inventory.ini", wrong.replace("w1 ansible_host", "w1 ansible_hosts"))
    assert site.run() == 2
    [line] = site.lines
    assert line.startswith("E0941 w1 ansible_hosts (inventory.ini): ")


@pytest.mark.parametrize("more", ["", "\n[etcd]\ne1 ansible_host=192.0.2.31\n"], ids=["stacked etcd", "external etcd"])
def test_the_inventory_can_be_checked_alone(site: Site, more: str) -> None:
    """Nothing else runs, not even the role argument validation that Ansible adds regardless of tags."""
    site.playbook = ROOT / "playbooks" / "cluster.yml"
    site.write("inventory.ini", INVENTORY + more)
    assert site.run("--tags", "inventory") == 0
    assert site.output.count("TASK [") == 2
    assert '"msg": ' in site.output.partition("TASK [")[2].partition("TASK [")[2]
    assert "[WARNING]" not in site.output
    assert not site.trace.exists()
    site.write("group_vars/all/cluster.yml", 'kube_version: "1.37.1"\nkube_pod_subnet: 10.96.0.0/11\n')
    assert site.run("--tags", "inventory") == 2
    assert [line.split()[0] for line in site.lines] == ["E0303"]
    assert site.output.count("TASK [") == 1


@pytest.fixture(scope="module", params=PLAYBOOKS, ids=lambda path: path.name)
def refused(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Site:
    """A run of each playbook with a misspelt group, a wrong setting, and all confirmations stored in a file."""
    site = Site(tmp_path_factory.mktemp("refused"))
    site.playbook = request.param
    site.write("inventory.ini", INVENTORY.replace("[kube_node]", "[kube_nodes]"))
    stored = "".join(f"{name}: cp1\n" for name in CONFIRMATIONS) + "adopt_inventory: true\n"
    site.write("group_vars/all/cluster.yml", f'kube_version: "1.37.1"\nkube_pod_subnet: 10.244.0.0/33\n{stored}')
    assert site.run() == 2
    return site


def test_every_playbook_refuses_a_wrong_inventory_first(refused: Site) -> None:
    """A misspelt group stops all of them, a wrong setting only those that apply or list settings."""
    letter = "E" if refused.playbook.stem in ("adopt", "cluster", "upgrade", "bundle", "downloads") else "W"
    codes = [line.split()[0] for line in refused.lines if line.split()[1] not in CONFIRMATIONS]
    assert codes == ["E0116", f"{letter}0301"]
    assert not refused.trace.exists()


@pytest.mark.parametrize("name", ["backup", "restore", "check", "reset"])
def test_no_invalid_setting_blocks_these_playbooks(site: Site, name: str) -> None:
    site.playbook = ROOT / "playbooks" / f"{name}.yml"
    wrong = "kube_pod_subnet: ten\nkube_api_endpoint: https://api\nkube_kubelet_config: 5\nkube_swap_of: true\n"
    site.write("group_vars/all/cluster.yml", f"kube_version: 1.37.1\n{wrong}")
    site.run()
    assert {"W0301", "W0401", "W0901", "W0903"} <= {line.split()[0] for line in site.lines}
    assert site.trace.exists()


def test_what_the_first_release_accepted_is_not_refused(site: Site) -> None:
    site.write(
        "inventory.yml",
        "kube_control_plane: {hosts: {cp1: {ansible_host: prod/cp1, kube_node_ip: 192.0.2.11}}}\n"
        "kube_node: {children: {gpu: }}\nagents: {hosts: {Other_1: }}\n",
    )
    site.inventory = site.folder / "inventory.yml"
    site.write("group_vars/staging.yml", "kube_pod_subnet: 10.8.0.0/16\n")
    site.write("group_vars/all.yml.prod", "kube_api_vip: 192.0.2.100\n")
    site.write(
        "group_vars/all/cluster.yml",
        """\
kube_version: 1.37.1
dns_domain: example.com
ansible_users: [deploy]
kube_own_variables: [kube_addon]
kube_addon: [dashboard]
kube_drain_timeout: 1_200
kube_kubelet_config: {memoryThrottlingFactor: 0.90}
worker_kubelet_extra_args: "{{ kube_kubelet_extra_args }}"
""",
    )
    site.run("-i", str(site.write("more.ini", "# later\n")))
    warned = {"W0104", "W0116", "W0123", "W0126", "W0127", "W0907", "W0916", "W0926"}
    assert {line.split()[0] for line in site.lines} == warned
    assert site.trace.exists()


def test_a_roles_name_for_a_setting_is_refused(site: Site) -> None:
    site.write("group_vars/kube_control_plane.yml", "control_plane_cluster_configuration: {apiserver: {}}\n")
    site.write("group_vars/kube_node.yml", 'worker_timeouts: "{{ ansible_facts.own }}"\n')
    assert site.run("-e", "kube_packages_key_url=https://example.com/key") == 2
    assert [line.split()[0] for line in site.lines] == ["E0907"] * 3
    renamed = {
        re.search(r"(\w+)(?: \(.*\))?: is another name.*rename it to (\w+)", line).groups() for line in site.lines
    }
    assert renamed == {
        ("control_plane_cluster_configuration", "kube_cluster_configuration"),
        ("worker_timeouts", "kube_timeouts"),
        ("kube_packages_key_url", "kube_package_key_url"),
    }
    assert "(group_vars/kube_control_plane.yml)" in "".join(site.lines)
    assert not site.trace.exists()


def test_three_mistakes_are_three_lines_and_nothing_is_touched(site: Site) -> None:
    inventory = INVENTORY.replace("[kube_control_plane]", "[kube-control-plane]").replace(
        "lb1 ansible_host=192.0.2.5", "lb1 ansible_host=192.0.2.5\nlb2 ansible_host=192.0.2.6"
    )
    site.write("inventory.ini", inventory)
    site.write("group_vars/all/cluster.yml", 'kube_version: "1.37.1"\nkube_pod_subnet: 10.244.0.0/33\n')
    assert site.run() == 2
    assert [line.split()[0] for line in site.lines] == ["E0116", "E0112", "E0301"]
    assert "E0301 kube_pod_subnet (group_vars/all/cluster.yml): " in site.output
    assert "3 errors in the inventory, printed above; nothing was changed." in site.output
    assert "Traceback" not in site.output
    assert not site.trace.exists()


def test_templating_errors_are_reported_as_findings(site: Site) -> None:
    site.write(
        "group_vars/all/cluster.yml",
        """\
kube_version:
kube_api_vip: "{{ vip_of_site }}"
kube_api_port: "{{ 1 / 0 }}"
kube_swap_of: true
kube_node_ip: "{{ ansible_facts['default_ipv4']['address'] }}"
kube_cert_extra_sans: a, b
kube_kubelet_config:
  maxPods: "{{ ['x'] | nothing }}"
kube_cluster_name: !vault |
  $ANSIBLE_VAULT;1.1;AES256
  3031
""",
    )
    assert site.run() == 2
    found = {" ".join(line.split()[:2]).rstrip(":"): line for line in site.lines}
    broken = {f"E0904 kube_{name}" for name in ("api_vip", "api_port", "kubelet_config", "cluster_name", "node_ip")}
    assert set(found) == {"E0905 kube_version", "E0901 kube_swap_of", "E0903 kube_cert_extra_sans", *broken}
    assert "'vip_of_site' is undefined in '{{ vip_of_site }}'" in found["E0904 kube_api_vip"]
    assert "'a, b'" in found["E0903 kube_cert_extra_sans"]
    assert "facts" in found["E0904 kube_node_ip"].partition("Fix: ")[2]
    assert "Traceback" not in site.output
    assert not site.trace.exists()


def test_the_whole_inventory_is_checked_regardless_of_the_limit(site: Site) -> None:
    site.write("host_vars/cp2.yml", "kube_node_ip: 10.0.0.256\n")
    assert site.run("--limit", "w1") == 2
    [line] = site.lines
    assert line.startswith("E0209 cp2 kube_node_ip (host_vars/cp2.yml): '10.0.0.256' ")


def test_values_are_templated_per_host(site: Site) -> None:
    site.write(
        "group_vars/all/cluster.yml", "kube_version: '1.37.1'\nkube_node_name: \"node-{{ inventory_hostname }}\"\n"
    )
    site.run()
    assert site.lines == []
    site.write("group_vars/all/cluster.yml", "kube_version: '1.37.1'\nkube_node_name: 'node-{{ kube_version }}'\n")
    site.run()
    [line] = site.lines
    assert line.startswith("E0204 kube_node_name (group_vars/all/cluster.yml): 'node-1.37.1' ")


def test_a_warning_does_not_stop_the_run_and_is_returned(site: Site) -> None:
    secret = site.write("host_vars/w1.yml", "ansible_become_password: hunter2\n", 0o644)
    site.run("-e", "save_result=true")
    assert [line.split()[0] for line in site.lines] == ["W0707"]
    assert "hunter2" not in site.output
    assert site.trace.exists()
    result = json.loads((site.folder / "result.json").read_text(encoding="utf-8"))
    assert result["findings"] == site.lines
    assert result["changed"] is False
    secret.chmod(stat.S_IRUSR)
    site.run()
    assert site.lines == []


def test_overridden_findings_are_shown_and_returned(site: Site) -> None:
    site.write(
        "group_vars/all/cluster.yml",
        "kube_version: '1.37.1'\nkube_api_endpoint: 192.0.2.11:6443\nkube_allow_single_endpoint: true\n",
    )
    site.run("-e", "save_result=true")
    assert "quorum_allowed" in site.output
    said = "0407 kube_api_endpoint (group_vars/all/cluster.yml) is allowed by kube_allow_single_endpoint"
    assert said in site.output
    assert json.loads((site.folder / "result.json").read_text(encoding="utf-8"))["allowed"] == [said]


def test_overridden_findings_are_listed_at_the_end_of_the_run(site: Site) -> None:
    site.callback = "quorum.kubernetes.timeline"
    site.write(
        "group_vars/all/cluster.yml",
        "kube_version: '1.37.1'\nkube_api_endpoint: 192.0.2.11:6443\nkube_allow_single_endpoint: true\n",
    )
    site.run()
    end = site.output.splitlines()
    heading = end.index("Allowed by the inventory")
    assert end[heading + 1].strip().startswith("0407 kube_api_endpoint")
    assert end[heading + 1].endswith("is allowed by kube_allow_single_endpoint")
    assert heading > max(number for number, line in enumerate(end) if line.startswith("[ 0:"))


def test_extra_variables_are_read_as_ansible_passes_them(site: Site) -> None:
    site.run("-e", "kube_api_port=7443", "-e", "kube_swap_off=false")
    assert site.lines == []
    site.write("group_vars/all/cluster.yml", "kube_version: '1.37.1'\nkube_api_port: 6443\n")
    assert site.run("-e", "kube_api_port=70000") == 2  # and the file that is overruled is not blamed
    [line] = site.lines
    assert line.startswith("E0403 kube_api_port: 70000 ")


def test_a_missing_manifest_on_this_machine_is_named(site: Site) -> None:
    site.write(
        "group_vars/all/cluster.yml",
        "kube_version: '1.37.1'\nkube_network_plugin: manifests\nkube_network_manifests: [/nowhere/cni.yml]\n",
    )
    assert site.run() == 2
    assert [line.split()[0] for line in site.lines] == ["E0911"]


def test_a_manifest_needs_an_unambiguous_path(site: Site) -> None:
    given = "kube_version: '1.37.1'\nkube_network_plugin: manifests\nkube_network_manifests: ['{path}']\n"
    site.write("cni.yml", "kind: Namespace\n")
    site.write("group_vars/all/cluster.yml", given.format(path="cni.yml"))
    assert site.run() == 2
    assert [line.split()[0] for line in site.lines] == ["E0910"]
    site.write("group_vars/all/cluster.yml", given.format(path="{{ inventory_dir }}/cni.yml"))
    assert site.run("--limit", "w2") == 0
    assert site.lines == []


def test_a_confirmation_counts_only_from_the_command_line(site: Site) -> None:
    """Also from a file given with -e, as AWX does, but never from persistent variables."""
    given = site.write("given.json", '{"kube_confirm_reset": "kubernetes"}')
    assert site.run("--limit", "w2", "-e", f"@{given}", "-e", "kube_confirm_restore=kubernetes") == 0
    assert site.lines == []
    site.write("host_vars/w1.yml", "kube_confirm_restore: kubernetes\n")
    site.write("group_vars/all/own.yml", "reset_confirm: kubernetes\n")
    play = site.playbook.read_text(encoding="utf-8")
    site.playbook.write_text(play.replace("  become: true\n", "  vars: {kube_confirm_reset: kubernetes}\n", 1))
    assert site.run() == 2
    assert [line.split(": ")[0] for line in site.lines] == [
        "E0915 kube_confirm_reset (check.yml)",
        "E0915 reset_confirm (group_vars/all/own.yml)",
        "E0915 w1 kube_confirm_restore (host_vars/w1.yml)",
    ]
    assert not site.trace.exists()


def test_a_stored_confirmation_stops_the_playbook_that_asks_for_it_and_no_other(refused: Site) -> None:
    asks = {
        "cluster": [
            "kube_confirm_endpoint",
            "kube_confirm_rejoin",
            "kube_overwrite_manual_changes",
            "kube_rebuild_hosts",
        ],
        "maintenance": ["kube_confirm_powered_off"],
        "upgrade": ["kube_confirm_upgrade", "kube_overwrite_manual_changes"],
        "reset": ["kube_confirm_reset", "reset_confirm"],
        "remove_node": ["kube_confirm_stranded_data"],
        "backup": ["kube_confirm_lost"],
        "restore": [
            "kube_confirm_empty_claims",
            "kube_confirm_lost",
            "kube_confirm_restore",
            "kube_restore_namespaces",
        ],
        "rotate": ["kube_confirm_rotate", "kube_rotate", "kube_rotate_abandon"],
    }
    named = [line.split()[1] for line in refused.lines if line.startswith("E0915")]
    assert named == asks.get(refused.playbook.stem, [])


def test_a_custom_playbook_may_name_the_hosts_to_remove(site: Site) -> None:
    site.playbook.write_text("- import_playbook: quorum.kubernetes.remove_node\n  vars: {kube_remove_hosts: w2}\n")
    site.run()
    assert [line.split()[0] for line in site.lines] == ["E2650"], "no host answers, and nothing else is wrong"
    assert site.trace.exists()


def test_a_kubeconfig_only_replaces_one_of_the_same_cluster(site: Site) -> None:
    def lies_there(text: str) -> list[str]:
        site.write("kube/config", text)
        site.run("--limit", "w2")
        return site.lines

    given = "kube_version: '1.37.1'\nkube_kubeconfig_path: '{{ inventory_dir }}/kube/%s'\n"
    site.write("group_vars/all/cluster.yml", given % "config")
    own = "{name: kubernetes, cluster: {server: 'https://192.0.2.5:6443'}}"
    assert lies_there(f"clusters: [{own}]\n") == lies_there("") == []
    assert ": prod." in lies_there(f"clusters: [{own}, {{name: prod}}]\n")[0]
    assert "is a file that is not a kubeconfig" in lies_there("[all]\nw1\n")[0]
    site.write("group_vars/all/cluster.yml", given % "")
    site.run("--limit", "w2")
    assert "E0914" in site.lines[0] and "directory" in site.lines[0]


# What the inventory check defers reaches the host checks. These tests give them recorded facts.
PLAN = [
    {"quorum.kubernetes.cluster_plan": {}, "register": "planned", "run_once": True},
    {"ansible.builtin.set_fact": {"quorum_plan": "{{ planned.plan }}"}, "run_once": True},
    {"quorum.kubernetes.plan_steps": {"phase": "build"}},
]


def site_of(made: World, folder: Path, operation: str, settings: str, *plays: dict[str, Any]) -> Site:
    site = Site(folder)
    site.write("inventory.ini", "[kube_control_plane]\ncp1 ansible_host=10.0.0.11\n[kube_node]\ncp1\n")
    site.write("group_vars/all/cluster.yml", f"kube_version: 1.37.1\nkube_allow_time_difference: true\n{settings}")
    site.write("host_vars/cp1.yml", yaml.dump({"__preflight_info": {"host": made.facts["cp1"]}}))
    check = {IMPORT: str(ROOT / "playbooks/steps/inventory.yml"), "vars": {"__operation": operation}}
    site.write("check.yml", yaml.dump([check, {"hosts": "all", "gather_facts": False, "tasks": PLAN}, *plays]))
    return site


@pytest.mark.parametrize(("exists", "status", "errors"), [(False, 2, ["E0907"]), (True, 0, [])])
def test_a_questionable_name_stops_only_the_first_build(
    tmp_path: Path, exists: bool, status: int, errors: list[str]
) -> None:
    made = deployed(world(1, 0)) if exists else world(1, 0)
    site = site_of(made, tmp_path, "build", "dns_domain: example.com\n")
    assert site.run() == status, site.output
    assert [line.split()[0] for line in site.lines if line.startswith("E")] == errors


def test_the_plan_has_the_name_that_a_node_joined_with(tmp_path: Path) -> None:
    made = deployed(world(1, 0).set("kube_node_name", "former", "cp1"))
    check = {"ansible.builtin.assert": {"that": "quorum_plan.hosts.cp1.node_name == 'former'"}}
    site = site_of(made, tmp_path, "build", "", {"hosts": "cp1", "gather_facts": False, "tasks": [check]})
    assert site.run() == 0, site.output


def test_the_end_of_a_restore_changes_no_host_if_a_setting_is_wrong(tmp_path: Path) -> None:
    [end] = [play for play in load(ROOT / "playbooks/restore.yml") if play.get(IMPORT) == "cluster.yml"]
    assert end["vars"]["__operation"].endswith("else 'after_restore' }}")
    _validate, _plan, *phases = load(ROOT / "playbooks/cluster.yml")
    rest = [{**one, IMPORT: str(ROOT / "playbooks" / one[IMPORT]), "vars": end["vars"]} for one in phases]
    wrong = "kube_pod_subnet: ten\nkube_api_endpoint: https://api\n"
    site = site_of(deployed(world(1, 0)), tmp_path, "after_restore", wrong, *rest)
    assert site.run() == 0, site.output
    assert not site.trace.exists()


def test_a_setting_in_quorum_settings_is_refused(tmp_path: Path) -> None:
    site = Site(tmp_path)
    site.write("host_vars/cp2.yml", "quorum_settings: {kube_encrypt_secrets: false}\n")
    assert site.run() == 2
    [line] = [line for line in site.lines if line.startswith("E0907")]
    assert "host_vars/cp2.yml" in line and "rename it to kube_encrypt_secrets" in line
    assert not site.trace.exists()
