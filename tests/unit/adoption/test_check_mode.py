# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The real adopt.yml --check, on simulated hosts, runs the host checks with either inventory."""

import json
import os
import subprocess
import sys
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption.survey import Survey
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import to_json
from ansible_collections.quorum.kubernetes.tests.unit.adoption.test_written_inventory import Site

from tools.collection_link import COLLECTIONS, ROOT


def test_it_refuses_what_the_adoption_refuses(tmp_path):
    site = Site("registry: inline mirror", version="1.37.1", runtime="tarball", base="no endpoint")
    site.facts["w1"]["os"] |= {"id": "amzn", "pretty": "Amazon Linux"}
    answers = {"10.0.0.5": {"adoption_info": {"survey": to_json(Survey())}}}
    lines = ["lb1 ansible_host=10.0.0.5"]
    for name, facts in site.facts.items():
        address = facts["addresses"][0]["address"]
        lines.append(f"{name} ansible_host={address}")
        answers[address] = {
            "adoption_info": {"survey": to_json(site.cluster.hosts[name])},
            "kubeadm_info": {"host": facts},
        }
    for address, answer in answers.items():
        tmp_path.joinpath(f"{address}.json").write_text(json.dumps(answer))
    tmp_path.joinpath("old").mkdir()
    tmp_path.joinpath("old/hosts.ini").write_text("\n".join(lines))

    def check(inventory):
        settings = {"ansible_connection": "simulated", "simulated_answers": str(tmp_path), "ansible_become": False}
        argv = [Path(sys.executable).with_name("ansible-playbook"), "-i", inventory, "-e", json.dumps(settings)]
        environment = os.environ | {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS),
            "ANSIBLE_CONNECTION_PLUGINS": str(ROOT / "bench/connection"),
            "ANSIBLE_NOCOLOR": "true",
        }
        argv += ["quorum.kubernetes.adopt", "--check"]
        result = subprocess.run(
            argv, cwd=tmp_path, env=environment, input="", capture_output=True, text=True, check=False
        )
        print(result.stdout, result.stderr)
        return result.returncode, result.stdout + result.stderr

    status, output = check("old/hosts.ini")
    assert (status, "E0809" in output, "The adoption changes" in output) == (2, True, True)
    tmp_path.joinpath("old-quorum/group_vars/all/site.yml").write_text("kube_allow_untested_os: true")
    status, output = check("old-quorum/hosts.yml")
    assert (status, "W1051" in output, "W1058" in output) == (0, True, False)
