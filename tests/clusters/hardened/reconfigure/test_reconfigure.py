# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Change the files of a hardened cluster, also wrongly and manually; then turn the features off."""

from __future__ import annotations

import json

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.servers import oidc, restic
from tests.support.sites.hardened import CANARY, USER_FILE, HardenedSite
from tests.support.sites.restoring import CONFIRMED

API_SERVER = "crictl ps --quiet --name kube-apiserver"
POLICY = "/etc/kubernetes/quorum/audit-policy.json"


def on_servers(site: HardenedSite, script: str) -> dict[str, str]:
    return remote.on_all(site.inventory.control_planes, script)


def test_a_second_issuer_is_added_without_a_restart(site: HardenedSite, gateway: str) -> None:
    before = on_servers(site, API_SERVER)
    with oidc.serve(gateway) as issuer:
        issuers = [site.issuer.entry(), issuer.entry(username_prefix="", groups_prefix="")]
        site.succeed("cluster.yml", "-e", json.dumps({"kube_oidc": issuers}))
        for host in site.inventory.control_planes:
            assert site.whoami(host, issuer.token()) == ["carol", "system:authenticated"]
            assert site.whoami(host, issuer.token(groups=["system:masters"])) == []
    assert on_servers(site, API_SERVER) == before


def test_a_policy_that_stops_the_api_server_is_rolled_back(site: HardenedSite) -> None:
    before = on_servers(site, f"cat {POLICY}")
    policy = {"rules": [{"level": "None", "resources": [{"group": "-"}]}]}
    assert "E2574" in site.run("cluster.yml", "-e", json.dumps({"kube_audit_policy": policy}))[1]
    assert on_servers(site, f"cat {POLICY}") == before
    site.assert_hardened()


def test_an_edited_file_is_overwritten_only_on_request(site: HardenedSite) -> None:
    host = site.inventory.control_planes[-1]
    before = remote.output(host, f"echo edited > {USER_FILE['path']}; {API_SERVER}")
    outcome, _errors = site.run("cluster.yml")
    assert (outcome.rc, "E1091" in site.last_log(), outcome.changed) == (2, True, {})
    site.succeed("cluster.yml", "--diff", "-e", "kube_overwrite_manual_changes=true")
    assert remote.output(host, f"cat {USER_FILE['path']}") == USER_FILE["content"]
    assert remote.output(host, API_SERVER) != before
    site.assert_no_leaks()


def test_hardening_and_encryption_are_turned_off(site: HardenedSite, figure: Figure) -> None:
    site.configure(kube_hardening="none", kube_encrypt_secrets=False)
    site.succeed("cluster.yml")
    assert site.members_with_plaintext() == [host.name for host in site.inventory.etcd_hosts]
    assert site.request(site.inventory.control_planes[0], "/version", "")[0] == 200
    site.assert_unchanged(figure)


def test_plain_secrets_are_hidden_in_a_backup_and_encrypted_after_its_restore(site: HardenedSite) -> None:
    site.succeed("backup.yml")
    (backup,) = (site.inventory.path.parent / "backups").glob("*.tar")
    assert CANARY.encode() not in backup.read_bytes()
    site.configure(kube_encrypt_secrets=True)
    site.succeed("restore.yml", restic.LATEST, CONFIRMED)
    assert site.members_with_plaintext() == []
    site.assert_secret_is_readable(site.inventory.control_planes[0])
