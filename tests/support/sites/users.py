# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Issue and revoke personal kubeconfigs through kubeconfig.yml."""

from __future__ import annotations

import base64
from http import HTTPStatus

from tests.support.clients.kube_api import ApiError, KubeApi, read_kubeconfig
from tests.support.hosts.inventory import kubeconfig_path
from tests.support.sites.site import Site
from tests.support.waiting import wait_until


def issue(site: Site, name: str, role: str = "view", namespace: str = "") -> KubeApi:
    """A client with the user's new kubeconfig. It keeps its credentials when the file is deleted."""
    _run(site, f"kube_user={name} kube_user_role={role} kube_user_namespace={namespace}")
    cluster = site.inventory.variable("kube_cluster_name", "kubernetes")
    path = kubeconfig_path(site.inventory).with_name(f"{name}@{cluster}.kubeconfig")
    assert oct(path.stat().st_mode).endswith("600")
    config = read_kubeconfig(path)
    for secret in (base64.b64encode(config.key), config.key.splitlines()[2]):
        assert secret.decode() not in site.last_log()
    return KubeApi(config)


def revoke(site: Site, name: str) -> None:
    _run(site, f"kube_user={name} kube_user_revoke=true")


def assert_access(user: KubeApi, *, allowed: bool, namespace: str = "default") -> None:
    """Assert that listing pods succeeds, or is answered with 403. API servers apply RBAC changes asynchronously."""

    def mismatch() -> str:
        try:
            user.get(f"/api/v1/namespaces/{namespace}/pods")
        except ApiError as error:
            return "" if error.status == HTTPStatus.FORBIDDEN and not allowed else str(error)
        return "" if allowed else "the user can list pods"

    wait_until(mismatch, timeout=10, what="the user's access")


def _run(site: Site, variables: str) -> None:
    outcome, errors = site.run("kubeconfig.yml", f"--extra-vars={variables}", minutes=3)
    assert outcome.rc == 0, errors
