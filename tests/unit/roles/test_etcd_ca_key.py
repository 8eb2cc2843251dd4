# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ansible runs the tasks that copy external etcd's CA key, with a directory for each host."""

import base64
import sys

from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tests.support.servers.company_pki import intermediate
from tools.collection_link import ROOT


def test_only_members_get_the_ca_key_and_it_is_never_shown(tmp_path):
    ca, role = intermediate(), ROOT / "roles/etcd"
    issue = {"include_tasks": str(role / "tasks/certificates.yml")}
    play = {
        "hosts": "etcd1,etcd2,cp1",
        "gather_facts": False,
        "vars_files": [str(role / "vars/main.yml")],
        "tasks": [issue, {"debug": {"var": "__etcd_ca_key"}}],
    }
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "etcd_hosts": ["etcd1", "etcd2"],
        "etcd_is_member": "{{ inventory_hostname in etcd_hosts }}",
        "etcd_renew_days": 90,
        "etcd_certificate_days": 365,
    }
    issue["vars"] = {
        "__etcd_pki": f"{tmp_path}/{{{{ inventory_hostname }}}}",
        "__etcd_member_certificates": [],
        "__etcd_client_certificates": [],
    }
    files = {"ca.crt": ca["certificate"], "ca.key": ca["key"]}
    (tmp_path / "etcd1").mkdir()
    for name, text in files.items():
        (tmp_path / "etcd1" / name).write_text(text)
    inventory = {"all": {"hosts": {"etcd1": {}, "etcd2": {}, "cp1": {}}, "vars": variables}}
    done = run_plays([play], inventory, tmp_path, "-vvvv", "--diff")
    output = done.stdout + done.stderr
    assert done.returncode == 0, output
    assert {path.name: path.read_text() for path in (tmp_path / "etcd2").iterdir()} == files
    assert (tmp_path / "etcd2/ca.key").stat().st_mode & 0o777 == 0o600
    assert not (tmp_path / "cp1").exists()
    assert ca["key"].splitlines()[2] not in output
    assert base64.b64encode(ca["key"].encode()).decode() not in output
