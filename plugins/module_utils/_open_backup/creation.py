# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the missing objects of a `Comparison`, and record its problems there.

Each object is created under a field manager that names the backup. Replacing that with the object's original managers
finishes it. So the next run recognizes what an interrupted one has created, and Helm's next apply has no conflicts.
"""

from __future__ import annotations

import contextlib
import http.client
from collections.abc import Sequence
from functools import cached_property

from .._api import lists, rest
from .._backup.snapshot_content import RESTORE_MANAGER
from .._core import progress
from .._core.errors import QuorumError
from .._core.module import Json
from .._core.waiter import wait_until
from . import objects, volumes
from .comparison import Comparison
from .objects import CLAIM
from .resources import NAMESPACES, Resource, Saved

BIND_SECONDS = 120
#: Without these, an application would start with an empty volume, a new password, or no isolation.
_NEEDED_BY_PODS = (CLAIM, "NetworkPolicy", "Secret")


class Creation:
    """`created` is the time of the backup."""

    def __init__(self, found: Comparison, known: Sequence[Resource], created: str) -> None:
        self._found, self._manager = found, RESTORE_MANAGER + created
        self._api, self._live, self._problems = found.api, found.live, found.problems
        self._known = {(one.group, one.kind): one for one in known}

    def run(self) -> bool:
        """Return whether something was changed."""
        missing, unfinished = set(map(str, self._found.missing)), []
        obstacle: Saved | None = None
        for saved in self._found.wanted:
            progress.report(f"Restoring {saved}")
            is_held = obstacle and (obstacle.resource == NAMESPACES or objects.tier(saved) >= objects.CUSTOM)
            if str(saved) in missing and is_held:
                self._problems[str(saved)] = f"held back until {obstacle} is restored"
            elif str(saved) in missing:
                self._create(saved)
            if self._is_unfinished(saved):
                self._complete(saved)
                unfinished.append(saved)
            if str(saved) in self._problems and saved.kind in ("Namespace", *_NEEDED_BY_PODS):
                obstacle = obstacle or saved
        self._await_volumes([one for one in unfinished if one.kind == CLAIM])
        is_whole = self._live.keys() >= self._problems.keys()
        for saved in reversed(unfinished):
            progress.report(f"Finishing {saved}")
            self._finish(saved, is_whole)
        return bool(unfinished) or not missing.isdisjoint(self._live)

    def _create(self, saved: Saved) -> None:
        body, path = objects.fresh(saved), f"{saved.path.rpartition('/')[0]}?fieldManager={self._manager}"
        volume = self._found.volumes.get(str(saved))
        if saved.kind == CLAIM:
            body = volumes.bound_to(body, volume)
        if volume and not self._accept(saved, self._api.patch(*volumes.reservation(saved, volume))):
            return
        response = self._api.request("POST", path, body)
        for _ip_and_port in range(2) if saved.kind == "Service" else ():
            if not response.ok and "already allocated" in response.message:
                self._problems[str(saved)] = f"it got other addresses or ports: {response.message}"
                body = objects.without_addresses(body, is_port="port is already" in response.message)
                response = self._api.request("POST", path, body)
        if response.status == http.client.CONFLICT and response.body.get("reason") == "AlreadyExists":
            response = self._api.request("GET", saved.path)  # from a controller, or from a repeated request
            if volume and response.ok and response.body["spec"].get("volumeName") != volume["metadata"]["name"]:
                self._problems[str(saved)] = "another client has created it meanwhile"
        if self._accept(saved, response):
            self._live[str(saved)] = response.body["metadata"]

    def _accept(self, saved: Saved, response: rest.Response) -> bool:
        if not response.ok:
            self._problems[str(saved)] = response.message
        return response.ok

    def _is_unfinished(self, saved: Saved) -> bool:
        names = [str(saved), *([f"Namespace {saved.metadata['namespace']}"] if _is_default_account(saved) else [])]
        entries = (one for name in names for one in self._live.get(name, {}).get("managedFields", ()))
        return str(saved) in self._live and any(one["manager"].startswith(RESTORE_MANAGER) for one in entries)

    def _complete(self, saved: Saved) -> None:
        """What a creation cannot set, and later objects depend on."""
        if _is_default_account(saved):  # Kubernetes has probably created it first, without its pull secrets
            self._accept(saved, self._api.patch(saved.path, objects.fresh(saved)))
        elif saved.kind == "Deployment" and saved.body["spec"].get("paused"):
            self._problems[str(saved)] = "it is paused, and gets no pods before kubectl rollout resume"
        elif saved.kind == "Service" and (addresses := _external_ips(saved.body)):
            if taken := sorted(addresses & self._foreign_ips):
                self._problems[str(saved)] = f"another Service has taken {', '.join(taken)}"
            else:  # MetalLB keeps the address that it finds there
                self._accept(saved, self._api.patch(f"{saved.path}/status", {"status": saved.body["status"]}))

    @cached_property
    def _foreign_ips(self) -> set[str]:
        own = {one.name for one in self._found.wanted if one.kind == "Service"}
        services = self._api.each(lists.path_of("services"))
        others = (one for one in services if f"{one['metadata']['namespace']}/{one['metadata']['name']}" not in own)
        return {address for one in others for address in _external_ips(one)}

    def _await_volumes(self, pending: list[Saved]) -> None:
        def unbound() -> list[str]:
            claims = ((one, self._api.get(one.path)) for one in pending)
            named = ((one, live) for one, live in claims if live and live["spec"].get("volumeName"))
            pending[:] = [one for one, live in named if live["status"]["phase"] != "Bound"]
            return list(map(str, pending))

        with contextlib.suppress(QuorumError):
            wait_until(unbound, list, BIND_SECONDS, "E2386")
        self._problems.update(dict.fromkeys(map(str, pending), "it is not Bound; kubectl describe shows why"))

    def _finish(self, saved: Saved, is_whole: bool) -> None:
        owners = [self._owner(saved, one) for one in saved.metadata.get("ownerReferences", ())]
        if not is_whole and (None in owners or saved.resource == NAMESPACES):  # the next run may create the rest
            return
        entries = [*self._live[str(saved)].get("managedFields", ()), *saved.metadata.get("managedFields", ())]
        unique = {(one["manager"], one["operation"], one.get("subresource")): one for one in entries}
        kept = [one for one in unique.values() if not one["manager"].startswith(RESTORE_MANAGER)]
        metadata: Json = {"managedFields": kept or [{}]}  # an empty list would be ignored
        if any(owners):
            metadata["ownerReferences"] = list(filter(None, owners))
        self._accept(saved, self._api.patch(saved.path, {"metadata": metadata}))

    def _owner(self, saved: Saved, reference: Json) -> Json | None:
        """The reference with the owner's current UID. With the old one, the garbage collector would delete `saved`."""
        resource = self._known.get((reference["apiVersion"].rpartition("/")[0], reference["kind"]))
        if resource is None:
            return None
        response = self._api.request("GET", resource.path(saved.metadata.get("namespace", ""), reference["name"]))
        is_there = response.ok and not response.body["metadata"].get("deletionTimestamp")
        return {**reference, "uid": response.body["metadata"]["uid"]} if is_there else None


def _is_default_account(saved: Saved) -> bool:
    return (saved.kind, saved.metadata["name"]) == ("ServiceAccount", "default")


def _external_ips(service: Json) -> set[str]:
    return {one["ip"] for one in service["status"].get("loadBalancer", {}).get("ingress", ()) if "ip" in one}
