# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query each etcd member's view of the cluster on its own host, through etcd's JSON gateway."""

from __future__ import annotations

import json
from dataclasses import dataclass

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.remote import RemoteError, on_all
from tests.support.waiting import PATIENCE

# The certificates of the role etcd, of kubeadm, or of kubespray. Without linearizable a view is the member's own.
_CLIENT = """
import json, os, ssl, sys, urllib.request
pki, client = "/etc/etcd/pki/", "client"
if not os.path.exists(pki + "client.crt"):
    pki, client = "/etc/kubernetes/pki/etcd/", "healthcheck-client"
crt, key = ".crt", ".key"
if not os.path.exists(pki + client + crt) and os.path.exists("/etc/etcd.env"):
    pki, client, crt, key = "/etc/ssl/etcd/ssl/", "admin-" + os.uname().nodename, ".pem", "-key.pem"
context = ssl.create_default_context(cafile=pki + "ca" + crt)
context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
context.load_cert_chain(pki + client + crt, pki + client + key)
def ask(path, body):
    request = urllib.request.Request("https://127.0.0.1:2379/v3/" + path, json.dumps(body).encode())
    return json.load(urllib.request.urlopen(request, context=context, timeout=float(sys.argv[1])))
"""
_VIEW = """\
print(json.dumps({
    "members": ask("cluster/member/list", {"linearizable": False})["members"],
    "status": ask("maintenance/status", {}),
    "alarms": ask("maintenance/alarm", {"action": "GET"}).get("alarms", []),
}))
"""
_LIMIT = 10 * PATIENCE  # seconds per request


def script(code: str) -> str:
    """A shell command that runs Python code, in which `ask(path, body)` sends a request to the host's member."""
    return f"python3 - {_LIMIT:g} <<'PYTHON'{_CLIENT}{code}\nPYTHON\n"


ASK = script(_VIEW)


@dataclass(frozen=True, order=True)
class Member:
    """A member as another one describes it."""

    name: str
    peer_urls: tuple[str, ...]
    learner: bool


@dataclass(frozen=True)
class View:
    """One member's view: its ID, its leader's ID ("0" for none), all members, alarms and errors."""

    member: str
    leader: str
    version: str
    members: tuple[Member, ...]
    troubles: tuple[str, ...]


def parse(text: str) -> View:
    """Parse the script's JSON output."""
    answer = json.loads(text)
    status = answer["status"]
    members = [
        Member(entry.get("name", ""), tuple(entry.get("peerURLs", [])), bool(entry.get("isLearner")))
        for entry in answer["members"]
    ]
    troubles = [f"alarm {entry.get('alarm')}" for entry in answer["alarms"]] + list(status.get("errors", []))
    return View(
        member=status["header"]["member_id"],
        leader=status.get("leader", "0"),
        version=status.get("version", "?"),
        members=tuple(sorted(members)),
        troubles=tuple(troubles),
    )


def views(inventory: Inventory) -> dict[str, View]:
    """Query all members in parallel, by host name. Raises RemoteError if one does not respond."""
    return {host: parse(text) for host, text in on_all(inventory.etcd_hosts, ASK, timeout=60).items()}


def disagreement(inventory: Inventory) -> str:
    """Why etcd is unhealthy: an unreachable member, a learner or conflicting views; "" if it is healthy."""
    try:
        seen = views(inventory)
    except RemoteError as error:
        return str(error)
    lists = {view.members for view in seen.values()}
    if len(lists) > 1 or len({view.leader for view in seen.values()}) > 1:
        return f"etcd's members disagree: {seen}"
    only = next(iter(lists))
    if len(only) != len(inventory.etcd_hosts) or any(member.learner or not member.name for member in only):
        return f"etcd has the members {only}"
    return ""
