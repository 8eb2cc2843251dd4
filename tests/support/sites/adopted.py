# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster whose inventory adopt.yml writes."""

from __future__ import annotations

from pathlib import Path

import yaml

from lab.cache import write_file
from tests.support.hosts.inventory import read_inventory
from tests.support.inspection import snapshot
from tests.support.runs.playbook import Outcome
from tests.support.sites.patching import PatchSite
from tests.support.sites.restoring import RestoreSite

#: Prefixes of the lab's variables that describe the site. All others must come from adopt.yml.
_SITE = (
    *("kube_package_", "kube_containerd_repository", "kube_containerd_key_", "kube_registry_mirrors"),
    *("kube_etcd_archive_", "kube_etcd_version", "kube_ignore_preflight_errors", "kube_swap_off", "node_sysctls"),
    "ansible_control_path_dir",
)
_MORE_FILES = "/usr/local/bin /etc/etcd.env /etc/ssl/etcd /etc/nginx /etc/resolv.conf /etc/sysctl.conf /var/lib/quorum"


class AdoptedSite(PatchSite, RestoreSite):
    new_directory: Path

    def list_machines(self, path: Path) -> None:
        """Write the inventory that an administrator starts with: addresses and the login, but no groups."""
        write_file(path.with_name("group_vars") / "all.yml", yaml.safe_dump(self.lab_variables("ansible_")), 0o600)
        write_file(path, "".join(f"{one.name} ansible_host={one.address}\n" for one in self.inventory.hosts.values()))

    def use_new_inventory(self) -> None:
        """Use the directory that `adopt.yml --check` wrote, and add the site's settings that it does not have."""
        variables = self.new_directory / "group_vars/all"
        described = yaml.safe_load((variables / "cluster.yml").read_bytes())
        site = {name: value for name, value in self.lab_variables(*_SITE).items() if name not in described}
        write_file(variables / "site.yml", yaml.safe_dump(site))
        self.inventory = read_inventory(self.new_directory / "hosts.yml")

    def lab_variables(self, *prefixes: str) -> dict[str, object]:
        variables = yaml.safe_load((self._whole.path.parent / "group_vars/all/lab.yml").read_bytes())
        return {name: value for name, value in variables.items() if name.startswith(prefixes)}

    def set_version(self, kubernetes: str) -> None:
        """Fill the mirror with this version, and edit kube_version in the new inventory."""
        self.lab.offer(kubernetes)
        path = self.new_directory / "group_vars/all/cluster.yml"
        write_file(path, yaml.safe_dump({**yaml.safe_load(path.read_bytes()), "kube_version": kubernetes}))
        self.use_new_inventory()

    def run_read_only(self, playbook: str, *arguments: str) -> tuple[Outcome, str]:
        """Like `run`, and assert that no managed file changed and no daemon restarted."""
        script = snapshot.SCRIPT.replace(snapshot.FOLDERS, f"{snapshot.FOLDERS} {_MORE_FILES}")

        def take() -> snapshot.Snapshot:
            return {host: snapshot.parse(text) for host, text in self.on_all(script).items()}

        before = take()
        result = self.run(playbook, *arguments)
        # A backup installs etcdutl on a control plane that has none.
        allowed = ("cp1: /usr/local/bin/etcdutl: absent",) if playbook == "backup.yml" else ()
        assert [line for line in snapshot.differences(before, take()) if not line.startswith(allowed)] == []
        return result
