# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The real reset.yml on simulated hosts decides for all of them before it changes one."""

import json
import re

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import OTHER_CA, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_admin_kubeconfig import (
    CA_HASH,
    FOREIGN,
    HOST_KUBECONFIG,
)
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from bench.simulation import PLUGINS
from tools.collection_link import ROOT

MODULES = "kube_lock etcd_info etcd_reset kubeadm_reset host_config etcd_snapshot_timer kubeadm_certs_timer host_reset"
CONFIRMED = "--extra-vars=kube_confirm_reset=kubernetes"


@pytest.fixture
def made():
    return deployed(world(control_planes=1, workers=1))


@pytest.fixture
def reset(tmp_path, made):
    def run(*options, down=(), playbook="reset", **answers):
        groups = {name: {"hosts": {host: {} for host in hosts}} for name, hosts in made.raw.groups.items()}
        for host, facts in made.facts.items():
            own = {name: {"changed": False} for name in MODULES.split()} | {"kubeadm_info": {"host": facts}}
            names = [f"k8s-20270101T000000Z-{member}.snapshot.tar" for member in (host, "cp9")]  # on a shared disk
            snapshots = [{"name": name, "path": f"/{name}", "location": f"{host}:/{name}"} for name in names]
            own["etcd_snapshot_info"] = {"snapshots": snapshots, "etcd_cas": ["ca"] if host.startswith("cp") else []}
            (tmp_path / f"{host}.json").write_text(json.dumps(own | answers.get(host, {})))
            groups["all"]["hosts"][host]["ansible_connection"] = "ssh" if host in down else "simulated"
        ssh = tmp_path / "ssh"
        ssh.write_text("#!/bin/sh\nexit 255\n")
        ssh.chmod(0o700)
        groups["all"]["vars"] = {
            "kube_version": "1.37.1",
            "simulated_answers": str(tmp_path),
            "ansible_ssh_executable": str(ssh),
        }
        plays = [{"import_playbook": f"quorum.kubernetes.{playbook}"}]
        done = run_plays(plays, groups, tmp_path, *options, ANSIBLE_CONNECTION_PLUGINS=str(PLUGINS))
        print(done.stdout, done.stderr)
        task = done.stdout.partition(": Remove Kubernetes]")[2].partition("TASK")[0]
        return done.returncode, [host for host in made.facts if f"[{host}]" in task], done.stdout + done.stderr

    return run


@pytest.mark.parametrize(("name", "code"), [("staging", "E1023"), ("kubernetes", "E2430")])
def test_the_confirmation_is_compared_with_the_cluster(reset, name, code):
    status, wiped, output = reset("--limit=w1", f"--extra-vars=kube_cluster_name={name} kube_confirm_reset=staging")
    assert (status, wiped, code in output) == (2, [], True)


@pytest.mark.parametrize(("host", "module"), [("cp1", "kubeadm_reset"), ("etcd1", "etcd_reset")])
def test_one_refusal_spares_all_hosts(reset, made, host, module):
    made.group("etcd", "etcd1")
    status, wiped, output = reset(CONFIRMED, "--limit=all", **{host: {module: {"failed": True, "msg": "still votes"}}})
    assert (status, wiped, "still votes" in output) == (2, [], True)


@pytest.mark.parametrize(
    ("option", "members"),
    [("--diff", ["cp1", "cp9"]), ("--limit=cp1,w1", ["cp1"]), ("--extra-vars=kube_reset_keep_snapshots=true", [])],
)
def test_the_snapshots_to_delete_are_named_before_the_confirmation(reset, option, members):
    _status, wiped, output = reset("--extra-vars=kube_confirm_reset=other", option)
    named = re.findall(r"(\w+):/k8s-\w+-(\w+)[.]snapshot", output)
    assert (wiped, "E2430" in output, named) == ([], True, [("cp1", member) for member in members])


def test_a_foreign_host_is_wiped_only_if_the_confirmation_names_it(reset, made):
    made.facts["w1"]["kubeadm"]["ca_sha256"] = OTHER_CA
    assert reset(CONFIRMED)[:2] == (2, [])
    status, wiped, output = reset(f"{CONFIRMED},w1")
    assert (status, wiped) == (0, ["cp1", "w1"])
    assert "API endpoint: 10.0.0.11:6443" in output


def test_the_others_are_reset_if_the_first_host_is_unreachable(reset):
    _status, wiped, output = reset(CONFIRMED, down=["cp1"])
    assert (wiped, "not reset: cp1" in output) == (["w1"], True)


def test_kubeconfig_yml_stops_at_a_cluster_of_another_name(reset):
    refusal = {"failed": True, "code": "E1023", "msg": "E1023"}
    status, _wiped, output = reset(playbook="kubeconfig", cp1={"user_kubeconfig": refusal})
    assert (status, "E1023" in output) == (2, True)


@pytest.mark.parametrize(("text", "is_kept"), [(HOST_KUBECONFIG, False), (FOREIGN, True)], ids=["own", "foreign"])
def test_only_the_clusters_own_kubeconfig_is_deleted(reset, made, tmp_path, text, is_kept):
    made.facts["cp1"]["authorities"] = {"related": [made.facts["cp1"]["kubeadm"]["ca_sha256"], CA_HASH]}
    (tmp_path / "kubernetes.kubeconfig").write_text(text)
    assert (reset(CONFIRMED)[0], (tmp_path / "kubernetes.kubeconfig").exists()) == (0, is_kept)


@pytest.mark.parametrize(("directory", "status"), [(ROOT / "playbooks/backups", 2), ("/var/tmp", 0)])
def test_backup_yml_fails_after_a_backup_that_is_not_kept(reset, directory, status):
    # Only the validation sees the directory, because the simulation cannot transfer files.
    fetch = f"{{{{ '' if quorum_plan is defined else '{directory}' }}}}"
    variables = json.dumps({"kube_backup_fetch_directory": fetch, "kube_backup_passphrase": "twelve-letters"})
    answers = {"etcd_release": {"changed": False}, "cluster_backup": {"path": "/b.tar"}}
    found, _wiped, output = reset(f"--extra-vars={variables}", playbook="backup", cp1=answers)
    assert (found, "Backup: " in output, "E2398" in output) == (status, True, bool(status))
