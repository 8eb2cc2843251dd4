# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which server a personal kubeconfig names, and which grants are revoked."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import users
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules.user_kubeconfig import reconcile, servers
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import RSA

LOCAL = "https://10.0.0.1:6443"


@pytest.mark.parametrize(("host", "public"), [("api", "https://api:7443"), ("127.0.0.1", LOCAL), ("[::1]", LOCAL)])
def test_users_never_get_the_node_local_haproxy(host: str, public: str) -> None:
    assert servers(f"server: https://{host}:7443", "    - --advertise-address=10.0.0.1\n") == (LOCAL, public)


@pytest.mark.parametrize(("state", "left"), [("absent", ["alice:3", "bob:4"]), ("present", ["alice:3", "al:5"])])
def test_valid_grants_of_others_stay(state: str, left: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    expiry = {"al:1": 900, "al:2": 900, "alice:3": 900, "bob:4": 50}
    grants = [users.Grant(users.PREFIX + name, "view", "", 600, expires) for name, expires in expiry.items()]
    monkeypatch.setattr(users, "grants", lambda _kubectl: grants)
    monkeypatch.setattr(users, "sign", lambda *_arguments: RSA)
    params = {"state": state, "user": "al", "role": "view", "namespace": "", "lifetime": "10m", "timeout": 0}
    params |= {"request": "request", "username": f"{users.PREFIX}al:5", "current_username": ""}
    result = reconcile(params, False, kubectl_of(FakeRunner().on("kubectl", Result(0, "{}"))), 100)[0]
    assert [one["username"].removeprefix(users.PREFIX) for one in result["users"]] == left
