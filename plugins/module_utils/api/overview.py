# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What an API server knows that tells whether the cluster is healthy."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Mapping, Sequence

from ..core import last_words, versions
from ..core.module import Json
from . import health, nodes, pods, service_path
from .kubectl import Kubectl, is_connection_error, kubectl_error

KINDS = (
    "nodes,namespaces,configmaps,deployments.apps,daemonsets.apps,leases.coordination.k8s.io,apiservices.apiregistration.k8s.io,"
    "validatingwebhookconfigurations.admissionregistration.k8s.io,"
    "mutatingwebhookconfigurations.admissionregistration.k8s.io"
)
NAMESPACE = "kube-system"
#: The API server waits ten seconds for a webhook, unless its configuration says otherwise.
REFUSAL_SECONDS = 11
#: They renew their lease every two seconds while they work, and lose it after 15.
LEADERS = ("kube-controller-manager", "kube-scheduler")
LEASE_SECONDS = 45
#: A namespace with much in it may take minutes to end.
ENDING_SECONDS = 600
#: Without one of these on any node there is no name, or no service.
NEEDED = (health.COREDNS, "kube-proxy")

_DEPRECATED = re.compile(r"^apiserver_requested_deprecated_apis\{(.*)\} [1-9]", re.MULTILINE)
_LABEL = re.compile(r'(\w+)="([^"]*)"')
_WEBHOOK = re.compile(r'failed calling webhook "([^"]+)": (?:failed to call webhook: )?(.*)')
# Of a service without a virtual address, whose pods or other name the API server finds itself.
_NO_ADDRESS = (None, "None")
# The API server only pretends to make this pod.
_DRY_RUN = "/api/v1/namespaces/default/pods?dryRun=All"
_POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "quorum-check"},
    "spec": {"containers": [{"name": "check", "image": "registry.k8s.io/pause"}]},
}


def objects(kubectl: Kubectl, found: Mapping[str, Sequence[Json]], version: str) -> Json:
    """Nodes, what the system needs, and pods that wait, as the API server knows them. `found` are objects of KINDS."""
    known, now = found.get("Node", []), time.time()
    wanted, summaries = versions.parse(version), [nodes.summary(node) for node in known]
    older = wanted and any((versions.parse(node["version"]) or wanted) < wanted for node in summaries)
    return {
        "leaving": leaving(kubectl.checked(["get", "--raw", "/metrics"]).stdout, wanted) if wanted and older else [],
        "older": bool(older),
        "nodes": [{**one, "pressure": nodes.pressure(node)} for one, node in zip(summaries, known)],
        "coredns": health.coredns_missing(found.get("Deployment", [])),
        "nowhere": nowhere([*found.get("Deployment", []), *found.get("DaemonSet", [])]),
        "idle": idle(found.get("Lease", []), now),
        "webhooks": silent_webhooks(
            kubectl, [*found.get("ValidatingWebhookConfiguration", []), *found.get("MutatingWebhookConfiguration", [])]
        ),
        "ending": ending(found.get("Namespace", []), now),
        "unserved": unserved(found.get("APIService", [])),
        "begun": min((pods.moment(one["metadata"]["creationTimestamp"]) for one in known), default=now),
    }


def waiting(kubectl: Kubectl) -> list[Json]:
    """Pods that should work by now, and why they do not."""
    now = time.time()
    pending = kubectl.list("pods", fields="status.phase=Pending")
    warnings = kubectl.list("events", fields="type=Warning")
    return [
        *pods.waiting(kubectl, pending, warnings, now),
        *pods.refused(kubectl, warnings, now),
        *pods.not_ready(kubectl, warnings, now),
    ]


def leaving(metrics: str, wanted: versions.Version) -> list[str]:
    """APIs that clients have used since the API server started, and that the wanted version no longer serves."""
    found = []
    for labels in _DEPRECATED.findall(metrics):
        told = dict(_LABEL.findall(labels))
        removed = [int(part) for part in told.get("removed_release", "").split(".") if part.isdigit()]
        if len(removed) == 2 and (removed[0], removed[1]) <= (wanted.major, wanted.minor):
            found.append("/".join(filter(None, (told.get("group"), told.get("version"), told.get("resource")))))
    return sorted(set(found))


def nowhere(workloads: Sequence[Json]) -> list[str]:
    """Needed workloads of the system of which no pod is wanted: scaled to none, or bound to nodes that do not exist."""
    found = []
    for one in workloads:
        wanted = (one.get("spec") or {}).get("replicas", (one.get("status") or {}).get("desiredNumberScheduled"))
        if wanted == 0 and one["metadata"]["name"] in NEEDED:
            found.append(f"the {one['kind']} {one['metadata']['name']} asks for no pod")
    return found


def idle(leases: Sequence[Json], now: float) -> list[Json]:
    """Controllers of which none works: nobody has renewed their lease. Each with the seconds since then."""
    found = []
    for one in leases:
        renewed = str((one.get("spec") or {}).get("renewTime") or "")
        if one["metadata"]["name"] in LEADERS and renewed:
            seconds = now - pods.moment(renewed)
            if seconds > LEASE_SECONDS:
                found.append({"name": one["metadata"]["name"], "seconds": int(seconds)})
    return found


def ending(namespaces: Sequence[Json], now: float) -> list[Json]:
    """Namespaces that somebody has deleted and that do not end, and what is left in them."""
    found = []
    for one in namespaces:
        deleted = one["metadata"].get("deletionTimestamp")
        if deleted and now - pods.moment(deleted) > ENDING_SECONDS:
            left = [says for says in (one.get("status") or {}).get("conditions") or [] if says.get("status") == "True"]
            said = last_words.plain("; ".join(str(says.get("message")) for says in left))
            found.append({"name": one["metadata"]["name"], "said": said})
    return found


def unserved(services: Sequence[Json]) -> list[Json]:
    """APIs of add-ons that the API server passes on, and whose own server does not answer."""
    found = []
    for one in services:
        for condition in (one.get("status") or {}).get("conditions") or []:
            if condition.get("type") == "Available" and condition.get("status") != "True":
                said = last_words.plain(str(condition.get("message") or condition.get("reason") or ""))
                found.append({"name": one["metadata"]["name"], "said": said})
    return found


def silent_webhooks(kubectl: Kubectl, configurations: Sequence[Json]) -> list[Json]:
    """Webhooks that the API server must ask about some objects, and whose service takes no connections."""
    asked: dict[tuple[str, str, int], str] = {}
    for webhook in (one for configuration in configurations for one in configuration.get("webhooks") or []):
        service = webhook["clientConfig"].get("service")
        if service and webhook.get("failurePolicy") != "Ignore":
            asked.setdefault((service["namespace"], service["name"], service.get("port") or 443), webhook["name"])
    services = kubectl.list("services", fields="metadata.name!=kubernetes") if asked else []
    known = {(one["metadata"]["namespace"], one["metadata"]["name"]): one["spec"].get("clusterIP") for one in services}
    found = []
    for (namespace, name, port), webhook in asked.items():
        address = known.get((namespace, name), "")
        said = "" if address in _NO_ADDRESS else service_path.unreached(address, port) if address else "not found"
        if said:
            found.append({"name": webhook, "said": f"service {namespace}/{name}: {said}"})
    return found


def refused(kubectl: Kubectl) -> Json:
    """The webhook without whose answer the API server takes no pod, and what it says; {} if it takes one."""
    arguments = ["create", "--raw", _DRY_RUN, "-f", "-"]
    answer = kubectl.run_once(arguments, stdin=json.dumps(_POD))
    match = _WEBHOOK.search(answer.stderr)
    # A quota or a policy that denies this pod has worked. A request that never reached admission shows nothing.
    if not match and (is_connection_error(answer) or "(Unauthorized)" in answer.stderr):
        raise kubectl_error(arguments, answer)
    return {"name": match[1], "said": last_words.plain(match[2])} if match else {}
