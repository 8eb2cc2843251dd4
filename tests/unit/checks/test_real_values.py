"""Values as Ansible's users write them, checked by ansible-playbook."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import INVENTORY, Site

PASSWORD = "site-password\n"
SECRET = "Hunter2-of-the-site"


@pytest.fixture
def site(tmp_path: Path) -> Site:
    """A valid inventory with a vault password file."""
    made = Site(tmp_path)
    made.write("password", PASSWORD)
    return made


def vault(site: Site, *arguments: str, text: str = "") -> str:
    """Run ansible-vault with the site's password."""
    argv = [str(Path(sys.executable).with_name("ansible-vault")), *arguments, "--vault-password-file", "password"]
    return subprocess.run(argv, cwd=site.folder, input=text, capture_output=True, text=True, check=True).stdout


def encrypted(site: Site, **values: str) -> str:
    """Return variables as `ansible-vault encrypt_string` prints them."""
    return "".join(vault(site, "encrypt_string", "--stdin-name", name, text=text) for name, text in values.items())


def test_what_works_in_every_playbook_works_here(site: Site) -> None:
    site.write("inventory.ini", f"{INVENTORY}\n[all:vars]\nkube_cert_extra_sans=a.example.com,b.example.com\n")
    whole = site.write("group_vars/all/vault.yml", "vault_name: api.example.com\nkube_api_port: 7443\n", 0o644)
    vault(site, "encrypt", str(whole))
    whole.chmod(0o644)  # an encrypted file may be world-readable
    site.write(
        "group_vars/all/cluster.yml",
        f"""\
kube_version: v1.37.1
{encrypted(site, kube_backup_passphrase=SECRET)}
kube_api_endpoint: "{{{{ vault_name }}}}:6443"
kube_node_labels: {{first: "{{{{ hostvars['cp1'].ansible_host }}}}"}}
kube_own_variables: [kube_lan_address]
kube_lan_address: "{{{{ ansible_default_ipv4.address }}}}"
our_address: "{{{{ ansible_facts.default_ipv4.address }}}}"
""",
    )
    site.run("--vault-password-file", "password", "-e", "kube_ignore_preflight_errors=Mem,Swap")
    assert site.lines == []
    assert site.trace.exists()


def test_nothing_of_an_encrypted_value_is_shown(site: Site) -> None:
    own = encrypted(
        site,
        kube_backup_passphrase=SECRET,
        kube_api_endpoint=f"{SECRET.lower()}.example.com:70000",
        kube_swap_off="Hunter2",
        kube_node_name="Hunter2_x",
        vault_part="Hunter2",
    )
    more = "kube_cluster_name: 'of {{ vault_part }}'\nkube_dns_domain: '{{ vault_part | from_json }}'\n"
    site.write("group_vars/all/cluster.yml", f"kube_version: 1.37.1\n{own}{more}")
    assert site.run("--vault-password-file", "password") == 2
    assert {line.split()[0] for line in site.lines} == {"E0201", "E0202", "E0204", "E0206", "E0403", "E0903", "E0904"}
    assert "hunter" not in site.output.lower()
    assert "(value not shown)" in site.output
    site.run()  # without the password
    assert {line.split()[0] for line in site.lines} == {"E0904"}
    assert "--ask-vault-pass" in site.lines[0]
    assert [line for line in own.splitlines() if line[10:].isdigit() and line.strip()[:12] in site.output] == []


def test_a_missing_file_in_a_secret_variable_is_reported_without_its_path(site: Site) -> None:
    registries = "kube_registries: {registry.example.com: {ca: \"{{ lookup('file', 'Hunter2') }}\"}}"
    site.write("group_vars/all/cluster.yml", f"kube_version: 1.37.1\n{registries}\n")
    assert site.run() == 2
    assert site.lines == [
        "E0904 kube_registries (group_vars/all/cluster.yml): looks up a file that is missing or unreadable."
        " Fix: correct the path; the file must be on the controller."
    ]
    assert "Hunter2" not in site.output


def test_a_coerced_value_is_reported_with_its_parsed_form(site: Site) -> None:
    written = {
        "kube_api_port: 06443": "06443 is read as the number 3363. Fix: change it to 6443.",
        "kube_cluster_name: 2026-11-29": "2026-11-29 is read as a date. Fix: change it to '2026-11-29' in quotes.",
        "kube_drain_timeout: 1:30": "1:30 is read as the number 90. Fix: change it to 90.",
        "kube_kubelet_config: {port: 1, maxPods: &pods 0110}": (
            "maxPods 0110 is read as the number 72. Fix: change it to 110, or '0110' in quotes for text."
        ),
    }
    site.write(
        "group_vars/all/cluster.yml",
        "\n".join(['kube_version: "1.37.1"', "kube_network_mtu: 1_400", "kube_renew_days: 0x1F", *written]),
    )
    site.write("inventory.ini", INVENTORY.replace("192.0.2.21", "192.0.2.21 kube_node_name=1.30 kube_node_ip=10.30"))
    assert site.run() == 2
    assert site.lines == [
        *(f"E0919 {name.split(':')[0]} (group_vars/all/cluster.yml): {answer}" for name, answer in written.items()),
        # In quotes it would still be wrong.
        "E0209 w1 kube_node_ip (inventory.ini): '10.30' is not an IP address."
        " Fix: use the address at which other nodes reach it.",
        "E0919 w1 kube_node_name (inventory.ini): 1.30 is read as the number 1.3. Fix: change it to '1.30' in quotes.",
    ]
