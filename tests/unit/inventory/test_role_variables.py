# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A setting has one name. A role's name for it is refused with the right one."""

from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.role_variables import setting_of
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import ROLES, load

SECOND_NAMES = yaml.safe_load(Path(__file__).with_name("second_names.yml").read_text(encoding="utf-8"))
UNRELATED = """
network_interface network_name network_domain network_subnet node_name node_version node_config host_user etcd_url
etcd_metrics etcd_data_dir backup_user backup_dir backup_path worker_processes control_plane_ip control_plane_name
container_runtime_version check_interval reset_confirmation rotate_logs security_ssh_port upgrade_packages
etcd_ etcd_name_ network_management_subnet check_mk_agent_version network_search_domain network_storage_mtu
network_ip network_dns load_balancer_id upgrade_policy check_mk_service etcd_backup_directory rollout_timeout
"""


@pytest.mark.parametrize("setting", SECOND_NAMES)
def test_every_removed_name_leads_to_its_setting(setting):
    assert {name: setting_of(name) for name in SECOND_NAMES[setting]} == dict.fromkeys(SECOND_NAMES[setting], setting)


def test_the_variables_of_other_playbooks_are_left_alone():
    assert [name for name in UNRELATED.split() if setting_of(name)] == []


def test_only_a_caller_may_pass_a_role_another_value_for_a_setting():
    names = [name for role in ROLES for name in load(role / "defaults" / "main.yml") or ()]
    copies = [name for name in names if setting_of(name)]
    assert {"etcd_version", "reset_confirm", "load_balancer_port"} <= set(copies)
    assert not {"node_sysctls", "control_plane_timeout", "etcd_timeout", "upgrade_snapshot_directory"} & set(copies)
    assert [one.code for one in world().set("reset_packages", True).check().errors] == ["E0907"]


def test_a_running_cluster_does_not_lose_the_value():
    [finding] = deployed().set("container_runtime_config", {"oom_score": -999}).check().errors
    assert (finding.code, finding.subject) == ("E0907", "container_runtime_config")


@pytest.mark.parametrize(("name", "codes"), [("backup_directory", ["E0907"]), ("network_mtu", [])])
def test_it_stops_only_the_playbooks_that_read_its_setting(name, codes):
    assert errors(deployed().set(name, "/srv"), "backup") == codes


def test_a_name_with_the_value_of_its_setting_loses_nothing():
    assert world().set("network_pod_subnet", "10.244.0.0/16").check().lines == []
    assert world().set("network_mtu", 1400).set("kube_network_mtu", 1400).check().lines == []


def test_a_name_can_be_declared_as_the_users_own():
    assert world().set("backup_directory", "/srv").set("kube_own_variables", ["backup_directory"]).check().lines == []
