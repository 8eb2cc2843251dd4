# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Why pods do not run."""

from __future__ import annotations

import calendar
import time
from collections.abc import Sequence

from ..core import last_words
from ..core.module import Json
from .kubectl import Kubectl

#: A pod may need this long to start. If it has said why it cannot, this is enough.
WAITING_SECONDS, REFUSED_SECONDS = 120, 20
WAITING_NAMED = 20
#: Events of a probe that keeps failing are this far apart. At most so many of the pods that they name are read.
PROBE_SECONDS, PROBED = 330, 100
#: A controller whose pods are refused tries again after at most this time.
RETRY_SECONDS = 1000
#: Events of a claim that has no volume.
_NO_VOLUME = ("FailedBinding", "ProvisioningFailed", "ExternalProvisioning")
# Said of every pod that starts.
_ONLY_LATE = (
    "PodSandboxNotReady",
    "ContainerCreating",
    "PodInitializing",
    "ContainersNotReady",
    "ContainersNotInitialized",
)


def waiting(kubectl: Kubectl, pods: Sequence[Json], warnings: Sequence[Json], now: float) -> list[Json]:
    """Those of these pods that should run by now, and why they do not: no node has room, an image cannot be pulled.

    `warnings` are all events of that type.
    """
    late: list[tuple[Json, str]] = []
    for pod in pods:
        said = reason(pod.get("status") or {})
        if now - moment(pod["metadata"]["creationTimestamp"]) >= (REFUSED_SECONDS if said else WAITING_SECONDS):
            late.append((pod, said))
    del late[WAITING_NAMED:]
    unbound = [pod for pod, said in late if _claims(pod) and (not said or "PersistentVolumeClaims" in said)]
    of_claims = kubectl.list("events", fields="involvedObject.kind=PersistentVolumeClaim") if unbound else []
    found = []
    for pod, said in late:
        said = (without_volume(pod, of_claims) if pod in unbound else "") or said
        said = said or last_event(warnings, pod["metadata"]) or "no reason given"
        found.append({**_named(pod), "said": last_words.plain(said)})
    return found


def refused(kubectl: Kubectl, warnings: Sequence[Json], now: float) -> list[Json]:
    """What wants pods that the API server does not take, so that none is there to wait: for a quota, or a policy."""
    failed = _last_events([event for event in warnings if event.get("reason") == "FailedCreate"])
    made = _last_events(kubectl.list("events", fields="reason=SuccessfulCreate")) if failed else {}
    return [
        {"pod": name, "owned": True, "node": "", "said": last_words.plain(said.rpartition(" is forbidden: ")[2])}
        for name, (at, said) in failed.items()
        if at > max(now - RETRY_SECONDS, made.get(name, (0, ""))[0])
    ][:WAITING_NAMED]


def _last_events(events: Sequence[Json]) -> dict[str, tuple[int, str]]:
    """The last one of these events of everything that makes pods: when it was, and what it says."""
    found: dict[str, tuple[int, str]] = {}
    for event in filter(_time, events):
        made_by, at = event["involvedObject"], moment(_time(event))
        name = f"{made_by.get('namespace')}/{owner({'ownerReferences': [made_by]})}"
        found[name] = max(found.get(name, (0, "")), (at, str(event.get("message"))))
    return found


def _time(event: Json) -> str:
    return str(event.get("lastTimestamp") or event.get("eventTime") or "")


def not_ready(kubectl: Kubectl, warnings: Sequence[Json], now: float) -> list[Json]:
    """Pods whose containers run, and whose probe has said for minutes that they do not work."""
    said: dict[tuple[str, str], str] = {}  # by namespace and name
    for event in sorted(filter(_time, warnings), key=_time):
        if event.get("reason") == "Unhealthy" and now - moment(_time(event)) < PROBE_SECONDS:
            about = event["involvedObject"]
            place = str(about.get("namespace")), str(about.get("name"))
            said.pop(place, None)
            said[place] = str(event.get("message"))
    # System pods first, then the newest events: older ones may be of pods that are gone.
    newest_first = list(reversed(said))
    places = sorted(newest_first, key=lambda place: not place[0].startswith("kube-"))[:PROBED]
    named = [
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": namespace, "name": name}}
        for namespace, name in places
    ]
    return [
        {**_named(pod), "runs": True, "said": last_words.plain(words)}
        for pod in (kubectl.get_all(named) if named else ())
        if (words := said.get((pod["metadata"]["namespace"], pod["metadata"]["name"]))) and _runs_in_vain(pod, now)
    ][:WAITING_NAMED]


def _runs_in_vain(pod: Json, now: float) -> bool:
    status = pod.get("status") or {}
    ready: Json = next((one for one in status.get("conditions") or [] if one.get("type") == "Ready"), {})
    if status.get("phase") != "Running" or ready.get("status") != "False" or reason(status):
        return False
    return now - moment(ready["lastTransitionTime"]) > WAITING_SECONDS


def _named(pod: Json) -> Json:
    """A pod under the name that people know."""
    metadata = pod["metadata"]
    return {
        "pod": f"{metadata['namespace']}/{owner(metadata) or metadata['name']}",
        "owned": bool(owner(metadata)),
        "node": (pod.get("spec") or {}).get("nodeName", ""),
    }


def _claims(pod: Json) -> list[str]:
    """The names of the claims for volumes that a pod has."""
    volumes = (pod.get("spec") or {}).get("volumes") or []
    return [one["persistentVolumeClaim"]["claimName"] for one in volumes if one.get("persistentVolumeClaim")]


def without_volume(pod: Json, events: Sequence[Json]) -> str:
    """Why a claim of this pod has no volume, "" if these events say nothing against any."""
    for name in _claims(pod):
        said = last_event(events, {"namespace": pod["metadata"]["namespace"], "name": name})
        if said.startswith(_NO_VOLUME):
            return f"no volume for {name}: {said}"
    return ""


def moment(text: str) -> int:
    """A time of the API in epoch seconds, with or without microseconds."""
    return calendar.timegm(time.strptime(text[:19], "%Y-%m-%dT%H:%M:%S"))


def reason(status: Json) -> str:
    """Why the containers of a pod with this status cannot start, "" if nothing is said against it."""
    containers = [*(status.get("initContainerStatuses") or []), *(status.get("containerStatuses") or [])]
    states = [(one.get("state") or {}).get("waiting") or {} for one in containers]
    reasons = [one for one in [*states, *(status.get("conditions") or [])] if one.get("message")]
    telling = next((one for one in reasons if one.get("reason") not in _ONLY_LATE), None)
    return f"{telling.get('reason', '')}: {telling['message']}" if telling else ""


def owner(metadata: Json) -> str:
    """What made a pod, as people know it: a Deployment, and not its ReplicaSet with a hash; "" if nothing did."""
    found: Json = next(iter(metadata.get("ownerReferences") or []), {})
    name = str(found.get("name", ""))
    return {"ReplicaSet": name.rpartition("-")[0], "Node": ""}.get(str(found.get("kind")), name)


def last_event(events: Sequence[Json], metadata: Json) -> str:
    """What the last of these events says about an object, "" if there is none."""
    place = (metadata["namespace"], metadata["name"])
    own = [
        one for one in events if (one["involvedObject"].get("namespace"), one["involvedObject"].get("name")) == place
    ]
    last = max(own, key=_time, default={})
    return f"{last.get('reason', '')}: {last['message']}" if last.get("message") else ""
