# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the packages and repositories that hosts use, by rendering the variables of the roles that install them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from ansible.errors import AnsibleUndefinedVariable
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from ...module_utils._core.versions import SUPPORTED
from ...module_utils._distro import os_family, signing_keys
from ...module_utils._distro.package_manager import Package, Repository
from ...module_utils._host import baseline
from .._bundle import systems
from .._bundle.manifest import System
from .._inventory.model import Inventory
from .._plan import endpoint, load_balancer, route
from .._plan import packages as plan_packages
from .play_variables import VariablesOf
from .role_variables import Roles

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
    family = os_family.FAMILIES[inventory.text("kube_downloads_os_family")]
    roles = Roles(variables_of, templar, loader)
    codenames = dict.fromkeys(family.versions, "{codename}")
    steps = [_render(one, roles, family, codenames) for one in (*route.earlier_inventories(inventory), inventory)]
    packages = dict.fromkeys(package for found, _repositories in steps for package in found)
    sources: list[tuple[str, str]] = []
    for repo in (repo for _packages, found in steps for repo in found):
        sources.append((" ".join([*repo.uris, *repo.suites, *repo.components]), str(repo.key_url)))
        # The minor after the newest supported one may not exist yet.
        copies = signing_keys.fallback_urls(repo.key_url)
        sources += [("(newest copy of its key)", url) for url in copies if SUPPORTED[-1] in url]
    return Packages([(package.name, package.version) for package in packages], list(dict.fromkeys(sources)))


def target(inventory: Inventory, roles: Roles, system: System, configured: Sequence[Repository]) -> systems.Target:
    """The same packages for one system of a bundle. `configured` replaces the distribution's public repositories."""
    packages, repositories = _render(inventory, roles, os_family.of(system.os), {system.os: systems.codename(system)})
    repositories += systems.distribution_repositories(system, configured)
    return systems.Target(system, packages, repositories, roles.read("kube_packages/vars/main")["__kube_packages_held"])


def _render(
    inventory: Inventory, roles: Roles, family: os_family.Family, codenames: Mapping[str, str]
) -> tuple[list[Package], list[Repository]]:
    """The packages and repositories of all hosts, for the distributions in `codenames`."""
    versions: list[tuple[str, str]] = []
    repositories: list[Repository] = []
    for host in _distinct_nodes(inventory):
        for system, codename in codenames.items():
            os = {"id": system, "codename": codename, "family": family.name}
            render = roles.renderer(
                "kube_packages", host, {"kube_packages_os": os, "kube_version": inventory.text("kube_version")}
            )
            versions += _names_and_versions(render("__kube_packages_node_packages"))
            versions += _names_and_versions(render("__kube_packages_family")["packages"])
            for entry in render("__kube_packages_node_repositories"):
                repo = family.repository(Repository(**{"suites": ["/"], "components": [], **entry}))
                if repo not in repositories:
                    repositories.append(repo)
    balancers = load_balancer.hosts(inventory, endpoint.kind_of(inventory))
    for host in inventory.hosts:
        versions += _names_and_versions(plan_packages.extra_packages(inventory, balancers, host))
        with suppress(AnsibleUndefinedVariable):  # it may depend on facts
            versions += _names_and_versions(roles.renderer("kube_packages", host, {})("kube_packages_more"))
    versions += _names_and_versions(roles.read("etcd/vars/main")["__etcd_packages"])
    if any(inventory.flag("kube_time_sync", host) for host in inventory.hosts):
        versions.append((baseline.TIME_PACKAGE, ""))
    if url := inventory.text("kube_backup_repository"):
        versions += [("restic", ""), ("openssh-client" if url.startswith("sftp:") else "ca-certificates", "")]
    packages = (Package(family.package_names.get(name, name), version) for name, version in versions)
    return list(dict.fromkeys(packages)), repositories


def _distinct_nodes(inventory: Inventory) -> Iterable[str]:
    """One node for each distinct combination of package settings."""
    return {str([inventory.host_value(host, name) for name in _HOST_VARS]): host for host in inventory.nodes}.values()


def _names_and_versions(packages: Iterable[Mapping[str, object]]) -> Iterator[tuple[str, str]]:
    return ((str(package["name"]), str(package.get("version", ""))) for package in packages)
