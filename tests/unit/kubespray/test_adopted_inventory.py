# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ansible reads back what was written, and nothing of the user's is overwritten."""

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import adopted_inventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.description import describe
from ansible_collections.quorum.kubernetes.tests.unit.adoption.hosts import (
    ADDRESSES,
    SERVERS,
    changed,
    cluster,
)

CONNECTIONS = {name: {"ansible_host": address, "ansible_user": "admin"} for name, address in ADDRESSES.items()}


def test_text_from_the_cluster_is_not_evaluated(tmp_path):
    description = describe(changed(cluster(), *SERVERS, flags=["--oidc-groups-prefix={{ 6 * 7 }}"]))
    adopted_inventory.write(str(tmp_path), adopted_inventory.render(description, CONNECTIONS))
    loaded = DataLoader().load_from_file(str(tmp_path / "group_vars/all/cluster.yml"), trusted_as_template=True)
    variables = Templar(variables={"inventory_dir": str(tmp_path)}).template(loaded)
    assert variables["kube_apiserver_extra_args"] == description.variables["kube_apiserver_extra_args"]
    key = tmp_path / "files/pki/secrets_encryption.yaml"
    assert variables["kube_control_plane_files"][1]["src"] == str(key)
    assert (key.read_text(), key.stat().st_mode & 0o777) == ("secret: hunter2", 0o600)


def test_an_edited_file_stops_all_writing(tmp_path):
    adopted_inventory.write(str(tmp_path), {"hosts.yml": "a"})
    adopted_inventory.write(str(tmp_path), {"hosts.yml": "a"})
    with pytest.raises(QuorumError, match="E2972"):
        adopted_inventory.write(str(tmp_path), {"new": "", "hosts.yml": "b"})
    assert [(path.name, path.read_text()) for path in tmp_path.iterdir()] == [("hosts.yml", "a")]


@pytest.mark.parametrize("name", ["ansible_password", "ansible_ssh_pass", "ansible_become_pass", "ansible_private_key"])
def test_secrets_are_not_copied(name):
    assert not adopted_inventory.CONNECTION.fullmatch(name)
