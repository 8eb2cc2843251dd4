# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the packages and repositories that hosts use, by rendering the variables of the roles that install them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from ...module_utils._core.versions import SUPPORTED
from ...module_utils._distro import os_family, signing_keys
from ...module_utils._distro.package_manager import Repository
from ...module_utils._host import baseline
from .._inventory.model import Inventory
from .._plan import endpoint, load_balancer
from .._plan import packages as plan_packages
from .play_variables import VariablesOf

ROLES = Path(__file__).resolve().parents[3] / "roles"
_HOST_VARS = (
    *("kube_package_repository", "kube_package_key_url"),
    *("kube_containerd_version", "kube_containerd_repository", "kube_containerd_key_url"),
)


class Packages(NamedTuple):
    """Packages as (name, version), where "" means any version, and repositories as (source line, key URL)."""

    versions: list[tuple[str, str]]
    repositories: list[tuple[str, str]]


def find(inventory: Inventory, variables_of: VariablesOf, templar: Templar, loader: DataLoader) -> Packages:
    """The packages of all hosts. No facts are gathered, so a whole OS family is listed and `{codename}` is kept."""
    versions: list[tuple[str, str]] = []
    repositories: list[tuple[str, str]] = []
    family = os_family.FAMILIES[inventory.text("kube_downloads_os_family")]
    for host in _distinct_nodes(inventory):
        for system in family.versions:
            os = {"id": system, "codename": "{codename}", "family": family.name}
            overrides = {"inventory_hostname": host, "kube_packages_os": os}
            role_variables = _role_variables("kube_packages", {**variables_of(host), **overrides}, loader)
            renderer = templar.copy_with_new_env(available_variables=role_variables)
            versions += _names_and_versions(renderer.template(role_variables["__kube_packages_node_packages"]))
            versions += _names_and_versions(renderer.template(role_variables["__kube_packages_family"])["packages"])
            for entry in renderer.template(role_variables["__kube_packages_node_repositories"]):
                repo = family.repository(Repository(**{"suites": ["/"], "components": [], **entry}))
                repositories.append((" ".join([*repo.uris, *repo.suites, *repo.components]), str(repo.key_url)))
                # The minor after the newest supported one may not exist yet.
                copies = signing_keys.fallback_urls(repo.key_url)
                repositories += [("(newest copy of its key)", url) for url in copies if SUPPORTED[-1] in url]
    balancers = load_balancer.hosts(inventory, endpoint.kind_of(inventory))
    for host in inventory.hosts:
        versions += _names_and_versions(plan_packages.extra_packages(inventory, balancers, host))
    versions += _names_and_versions(_role_variables("etcd", {}, loader)["__etcd_packages"])
    if any(inventory.flag("kube_time_sync", host) for host in inventory.hosts):
        versions.append((baseline.TIME_PACKAGE, ""))
    if url := inventory.text("kube_backup_repository"):
        versions += [("restic", ""), ("openssh-client" if url.startswith("sftp:") else "ca-certificates", "")]
    versions = [(family.package_names.get(name, name), version) for name, version in versions]
    return Packages(list(dict.fromkeys(versions)), list(dict.fromkeys(repositories)))


def _distinct_nodes(inventory: Inventory) -> Iterable[str]:
    """One node for each distinct combination of package settings."""
    return {str([inventory.host_value(host, name) for name in _HOST_VARS]): host for host in inventory.nodes}.values()


def _role_variables(role: str, host_variables: Mapping[str, object], loader: DataLoader) -> dict[str, Any]:
    """A role's variables on a host, in Ansible's order of precedence."""

    def read(directory: str) -> dict[str, object]:
        path = ROLES / directory / "main.yml"
        return dict(loader.load_from_file(str(path), trusted_as_template=True))

    defaults = {**read("decisions/defaults"), **read(f"{role}/defaults")}
    return {**defaults, **host_variables, **read("decisions/vars"), **read(f"{role}/vars")}


def _names_and_versions(packages: Iterable[Mapping[str, object]]) -> Iterator[tuple[str, str]]:
    return ((str(package["name"]), str(package.get("version", ""))) for package in packages)
