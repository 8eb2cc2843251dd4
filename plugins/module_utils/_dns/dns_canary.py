# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Tests CoreDNS settings in a pod that gets no traffic.

A rolling update cannot contain a wrong Corefile: all running pods reload it from their shared ConfigMap.
"""

from __future__ import annotations

import copy
import json
from typing import cast

from .._api import apply, pods
from .._api.admission import RejectedError
from .._api.health import COREDNS, UNINITIALIZED
from .._api.kubectl import Kubectl
from .._api.schema import Pod
from .._core import log_lines
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .._drain.dns_budget import NAMESPACE
from .._host import dns
from . import coredns, corefile
from .coredns import COREFILE, RESOURCES, Settings, Snapshot

NAME = "quorum-dns-canary"
#: Resolvers can deny names under .invalid without internet access (RFC 6761).
EXTERNAL_NAME = "quorum-dns-test.invalid"
QUERY_SECONDS = 20.0
_ANSWERS = ("", dns.NO_ADDRESS, dns.RESPONSE_CODES[3])
_FIX = "correct the kube_dns_* variables; if they are right, skip this test with -e cluster_dns_canary=false"


def manifest(template: Pod, resources: str, lifetime: int) -> dict[str, object]:
    """The pod. It has CoreDNS's labels for NetworkPolicies, and a readiness gate that keeps it out of the Service."""
    spec = copy.deepcopy(template["spec"])
    for container in spec["containers"]:
        if container["name"] == COREDNS:
            container["resources"] = json.loads(resources)
            if "readinessProbe" in container:
                container["readinessProbe"]["periodSeconds"] = 1
            if "livenessProbe" in container:  # it starts only after a minute, when the rollout is over
                container["startupProbe"] = {
                    **container["livenessProbe"],
                    "initialDelaySeconds": 0,
                    "periodSeconds": 1,
                    "failureThreshold": lifetime,
                }
    for volume in spec["volumes"]:
        if volume.get("configMap", {}).get("name") == COREDNS:
            volume["configMap"]["name"] = NAME
    overrides = {
        "restartPolicy": "Never",
        "activeDeadlineSeconds": lifetime,  # a leftover pod must not block drains
        "terminationGracePeriodSeconds": 1,
        "readinessGates": [{"conditionType": "quorum.kubernetes/never-ready"}],
        "tolerations": [*spec.get("tolerations", []), {"key": UNINITIALIZED, "operator": "Exists"}],
    }
    metadata = {**template["metadata"], "name": NAME, "namespace": NAMESPACE}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {**spec, **overrides}}


def query_problems(address: str, domain: str, before: str, after: str) -> list[str]:
    """Query a Service name, and a name in each zone whose servers differ between the two Corefiles."""
    service = f"kubernetes.default.svc.{domain}"
    if reason := dns.lookup_error(address, service):
        return [f"the query for {service} failed: {reason}"]
    problems = []
    for zone, servers in sorted(set(corefile.forwarders(after)) - set(corefile.forwarders(before))):
        name = EXTERNAL_NAME if zone == corefile.ROOT_ZONE else zone
        if servers != corefile.NODE_RESOLVERS and (reason := dns.lookup_error(address, name)) not in _ANSWERS:
            problems.append(f"the query for {name}, forwarded to {servers}, failed: {reason}")
    return problems


def _observe(kubectl: Kubectl) -> Pod:
    """The pod. Raises QuorumError if it has exited."""
    pod = cast("Pod", kubectl.get("pods", NAME, NAMESPACE) or {"status": {}})
    if pods.is_finished(pod):
        log = kubectl.run_once(["logs", NAME, "-n", NAMESPACE, "-c", COREDNS, "--tail=20"]).stdout
        states = [one["state"].get("terminated", {}) for one in pod["status"].get("containerStatuses", [])]
        reason = ": ".join([*(one.get("reason", "") for one in states), log_lines.exit_reason(log.splitlines())])
        raise QuorumError("E2860", f"it exited: {reason}", _FIX)
    return pod


def _start_problems(pod: Pod) -> list[str]:
    status = pod["status"]
    if status.get("podIP") and all(one.get("ready") for one in status.get("containerStatuses") or [{}]):
        return []
    if any("running" in one.get("state", {}) and not one.get("started") for one in status.get("containerStatuses", [])):
        return ["it does not pass the liveness probe, which needs the health plugin"]
    return [pods.reason(status) or "its container is not ready"]


def _delete(kubectl: Kubectl) -> None:
    kubectl.run(["delete", "pod,configmap", NAME, "-n", NAMESPACE, "--ignore-not-found", "--force"])


def verify(kubectl: Kubectl, current: Snapshot, new: Settings, domain: str, timeout: int) -> None:
    """Raise QuorumError unless CoreDNS starts with the `new` settings and answers queries from this host."""
    settings = {**current.settings, **new}
    config_map = coredns.config_map(NAME, {COREFILE: settings[COREFILE]})

    def problems(pod: Pod) -> list[str]:
        before, after = current.settings[COREFILE], settings[COREFILE]
        return _start_problems(pod) or query_problems(pod["status"]["podIP"], domain, before, after)

    _delete(kubectl)
    try:
        apply.apply(
            kubectl, apply.stream([config_map, manifest(current.template, settings[RESOURCES], timeout + 60)], [])
        )
        wait_until(lambda: _observe(kubectl), _start_problems, timeout, "E2860", summary="it did not start")
        wait_until(lambda: _observe(kubectl), problems, QUERY_SECONDS, "E2860", summary="no valid answer")
    except RejectedError as error:
        raise error.cause.error("CoreDNS was not changed, because its canary") from error
    except QuorumError as error:
        problem = f"CoreDNS was not changed, because a canary pod with the new settings failed: {error.problem}"
        raise QuorumError("E2860", problem, _FIX) from error
    finally:
        _delete(kubectl)
