# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the namespaces of a backup with the running cluster. Nothing is changed."""

from __future__ import annotations

import http.client
from collections.abc import Collection, Iterator, Sequence

from .._api import rest
from .._core import progress
from .._core.errors import QuorumError
from .._core.module import Json
from . import objects, resources, volumes
from .objects import CLAIM
from .private_server import Servers
from .resources import NAMESPACES, VOLUMES, Resource, Saved

CREATED, EXISTS = "created", "exists"
UNREMARKABLE = (EXISTS, objects.BY_CONTROLLER)


def read(servers: Servers, known: Sequence[Resource], names: Sequence[str]) -> list[Saved]:
    """The namespaces with their objects."""
    found = []
    for name in names:
        namespace = servers.api.get(NAMESPACES.path(name=name))
        if namespace is None or namespace["metadata"].get("deletionTimestamp"):
            state = "was already terminating in" if namespace else "is not in"
            fix = "name an older one with -e kube_restore_snapshot=NAME; restore.yml --tags list shows them"
            raise QuorumError("E2383", f"the namespace {name} {state} this snapshot or backup", fix)
        found.append(Saved(NAMESPACES, namespace))
        for resource in (one for one in known if one.namespaced and str(one) != "events"):
            found += resources.read(servers, resource, name)
    return found


class Comparison:
    """Raises QuorumError if nothing may be restored. The dictionaries have `str(saved)` as their keys."""

    def __init__(self, api: rest.Client, saved: Sequence[Saved], empty_claims: Collection[str]) -> None:
        self.api, omitted = api, objects.omissions(saved)
        self.wanted = sorted((one for one in saved if one.metadata["uid"] not in omitted), key=objects.tier)
        self.outcomes = {str(one): omitted.get(one.metadata["uid"], EXISTS) for one in saved}
        self.problems: dict[str, str] = {}
        self.live = dict(self._existing())  # the metadata of the objects in the cluster
        self.missing = [one for one in self.wanted if str(one) not in self.live and str(one) not in self.problems]
        self.outcomes.update(dict.fromkeys(map(str, self.missing), CREATED))
        self.volumes = self._locate_data(empty_claims)

    def _existing(self) -> Iterator[tuple[str, Json]]:
        lists: dict[tuple[Resource, str], dict[str, Saved]] = {}
        for one in self.wanted:
            lists.setdefault((one.resource, one.metadata.get("namespace", "")), {})[one.metadata["name"]] = one
        for (resource, namespace), by_name in lists.items():
            try:
                for item in self.api.each(resource.path(namespace), metadata_only=True):
                    if saved := by_name.get(item["metadata"]["name"]):
                        if item["metadata"].get("deletionTimestamp"):
                            self._report_terminating(saved)
                        yield str(saved), item["metadata"]
            except rest.RequestError as error:
                cause = error.response.message
                if error.response.status == http.client.NOT_FOUND:
                    cause = f"no CustomResourceDefinition serves {resource} in version {resource.version}"
                self.problems.update(dict.fromkeys(map(str, by_name.values()), cause))

    def _report_terminating(self, saved: Saved) -> None:
        self.problems[str(saved)] = "it is still terminating"
        if saved.kind in ("Namespace", CLAIM):
            fix = "wait until it is gone, then run again; kubectl describe shows what it waits for"
            raise QuorumError("E2384", f"{saved} is still terminating", fix)

    def _locate_data(self, empty_claims: Collection[str]) -> dict[str, Json | None]:
        """The PersistentVolume of each missing claim."""
        claims = [one for one in self.wanted if one.kind == CLAIM]
        absent = [one for one in claims if str(one) not in self.live]
        data = volumes.locate(absent, self.api.each(VOLUMES.path()) if absent else ())
        losses = {name: one.loss for name, one in data.items() if one.loss}
        for claim in claims:
            name, (volume, loss) = claim.body["spec"].get("volumeName"), data.get(claim.name, volumes.Data())
            if volume or loss:
                self.outcomes[str(claim)] += f" on {volume['metadata']['name']}" if volume else " without its data"
            elif name and (self.api.get(claim.path) or claim.body)["spec"].get("volumeName") != name:
                self.outcomes[str(claim)] += ", but on another volume"
                losses[claim.name] = f"a new claim has replaced it; delete that one to return to {name}"
        if unconfirmed := [f"{name} ({loss})" for name, loss in losses.items() if name not in empty_claims]:
            problem = f"these claims would lack their data: {'; '.join(progress.summarize(unconfirmed, 'E2385'))}"
            fix = "if you have the data, provide it in those PersistentVolumes. To start without it, add "
            raise QuorumError("E2385", problem, f"{fix}-e kube_confirm_empty_claims={','.join(losses)}")
        return {str(claim): data[claim.name].volume for claim in absent}
