# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Diagnoses a Service: checks its pods, endpoints, connectivity and DNS name, and reports the first failure."""

from __future__ import annotations

import difflib
import re
import time
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple, TypedDict

from .._core import log_lines
from .._core.addresses import join_host_port
from .._host import dns, tcp
from . import pods
from .kubectl import Kubectl
from .schema import ContainerPort, EndpointSlice, NetworkPolicy, Pod, Service, ServicePort, ServiceSpec, of_kind

KINDS = "services,networkpolicies.networking.k8s.io,endpointslices.discovery.k8s.io"
MAX_PROBED_PODS = 5
MAX_NAMES_SHOWN = 3
_UNFINISHED = "status.phase!=Succeeded,status.phase!=Failed"
_NAME = re.compile(r"([a-z0-9-]+/)?[a-z0-9-]+")


class Fault(NamedTuple):
    """A failed check. `nodes` are the affected nodes; `anywhere` means that the cause may be on any node."""

    problem: str
    fix: str
    nodes: tuple[str, ...] = ()
    anywhere: bool = False


class Diagnosis(TypedDict, total=False):
    """The result. For a working Service, `path` lists its DNS name, IP and pods. Otherwise `error` is the problem."""

    name: str
    path: str
    error: str
    fix: str
    nodes: tuple[str, ...]
    anywhere: bool


def _failure(name: str, fault: Fault) -> Diagnosis:
    return Diagnosis(name=name, path="", error=fault.problem, fix=fault.fix, nodes=fault.nodes, anywhere=fault.anywhere)


def examine(kubectl: Kubectl, service: str, name_server: str, domain: str) -> Diagnosis:
    """Diagnose the Service NAMESPACE/NAME."""
    if not _NAME.fullmatch(service):
        return _failure(service, Fault("the name is not a valid Service name", "use NAMESPACE/NAME, such as shop/web"))
    namespace, _slash, name = service.rpartition("/")
    namespace = namespace or "default"
    service, items = f"{namespace}/{name}", kubectl.list(KINDS, namespace)
    services = {one["metadata"]["name"]: one for one in of_kind(items, Service)}
    if name not in services:
        return _failure(service, _not_found(namespace, name, list(services), kubectl.services(f"metadata.name={name}")))
    spec, full_name = services[name]["spec"], f"{name}.{namespace}.svc.{domain}"
    selector = ",".join(f"{key}={value}" for key, value in (spec.get("selector") or {}).items())
    # If no pod matches, the labels of other pods are shown as a hint.
    candidates = list(pods.sample(kubectl, namespace, selector, _UNFINISHED)) or list(pods.sample(kubectl, namespace))
    backends = [one for one in candidates if _selects(spec.get("selector"), one)]
    endpoints = _endpoints(name, of_kind(items, EndpointSlice))
    fault = (
        _check_backends(spec, candidates, lambda pod: _not_ready_reason(kubectl, pod))
        or _check_selectorless(spec, endpoints, name_server)
        or _check_connections(spec, backends, of_kind(items, NetworkPolicy))
        or _check_dns(full_name, name_server)
        or _check_external_ip(services[name])
    )
    if fault and spec.get("selector") and not backends:
        for one in pods.rejected_pods(kubectl, kubectl.events(namespace, "type=Warning"), time.time())[:1]:
            problem = f"{fault.problem}; the API server rejects the pods of {one['pod']}: {one['message']}"
            fault = Fault(problem, f"fix the cause of the rejection, or {fault.fix}")
    if fault:
        return _failure(service, fault)
    ready = f"{sum(map(pods.is_ready, backends))} of {len(backends)} pods are ready" if backends else ""
    path = full_name, spec.get("clusterIP") or spec.get("externalName"), ready or ", ".join(endpoints[:MAX_NAMES_SHOWN])
    return {"name": service, "path": ", ".join(filter(None, path))}


def _not_found(namespace: str, name: str, in_namespace: Sequence[str], in_other_namespaces: Sequence[Service]) -> Fault:
    """Suggest a Service of the same name in another namespace, or one with a similar name."""
    same_name = [f"{one['metadata']['namespace']}/{name}" for one in in_other_namespaces]
    similar = same_name or difflib.get_close_matches(name, in_namespace, 1) or list(in_namespace)[:MAX_NAMES_SHOWN]
    hint = f"did you mean {', '.join(similar)}?" if similar else f"namespace {namespace} has no Services"
    return Fault(f"the Service does not exist; {hint}", "correct the name that clients use, or create the Service")


def _selects(selector: Mapping[str, str] | None, pod: Pod) -> bool:
    """Whether a selector matches a pod that has not terminated."""
    labels = pod["metadata"].get("labels") or {}
    terminated = (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed")
    return bool(selector) and not terminated and (selector or {}).items() <= labels.items()


def _check_backends(spec: ServiceSpec, all_pods: Sequence[Pod], reason: Callable[[Pod], str]) -> Fault | None:
    """Check that the selector matches a ready pod, and that this pod has the named target ports."""
    selector = spec.get("selector")
    if not selector:
        return None
    backends = [pod for pod in all_pods if _selects(selector, pod)]
    if not backends:
        labels = (pod["metadata"].get("labels") or {} for pod in all_pods)
        existing = sorted({f"{key}={label_set[key]}" for label_set in labels for key in selector if key in label_set})
        hint = f"; pods in the namespace are labeled {', '.join(existing[:MAX_NAMES_SHOWN])}" if existing else ""
        problem = f"no pod matches its selector {', '.join(f'{key}={selector[key]}' for key in selector)}{hint}"
        return Fault(problem, "correct the Service's selector or the pods' labels, or start the pods")
    ready = [pod for pod in backends if pods.is_ready(pod)]
    if not ready:
        problem = f"none of its {len(backends)} pods is ready: {backends[0]['metadata']['name']}: {reason(backends[0])}"
        nodes = tuple(sorted({pod["spec"]["nodeName"] for pod in backends if pod["spec"].get("nodeName")}))
        return Fault(problem, "inspect the pod with kubectl describe pod and kubectl logs", nodes)
    for port in spec.get("ports") or []:
        if not _target_port(port, ready[0]):
            names = ", ".join(f"{one['name']} ({one['containerPort']})" for one in _ports(ready[0]) if one.get("name"))
            problem = f"no container has a port named {port['targetPort']}; named ports: {names or 'none'}"
            return Fault(problem, "correct the Service's targetPort")
    return None


def _endpoints(name: str, slices: Sequence[EndpointSlice]) -> list[str]:
    """The addresses of the Service's ready endpoints."""
    owned = [one for one in slices if (one["metadata"].get("labels") or {}).get("kubernetes.io/service-name") == name]
    endpoints = [endpoint for one in owned for endpoint in one.get("endpoints") or []]
    ready = [one for one in endpoints if (one.get("conditions") or {}).get("ready") is not False]
    return [address for one in ready for address in one["addresses"]]


def _check_selectorless(spec: ServiceSpec, endpoints: Sequence[str], name_server: str) -> Fault | None:
    """A Service without a selector needs an externalName that resolves, or manually created endpoints."""
    if spec.get("selector"):
        return None
    if spec.get("externalName"):
        return _check_dns(spec["externalName"], name_server)
    fix = "add a selector, or create an EndpointSlice for it"
    return None if endpoints else Fault("the Service has no selector and no endpoints", fix)


def _check_external_ip(service: Service) -> Fault | None:
    status = (service.get("status") or {}).get("loadBalancer") or {}
    if service["spec"].get("type") != "LoadBalancer" or status.get("ingress"):
        return None
    fix = "install a load balancer controller such as MetalLB, or use a NodePort or an Ingress"
    return Fault("the Service is reachable inside the cluster, but its external IP is pending", fix)


def _ports(pod: Pod) -> list[ContainerPort]:
    return [port for container in pod["spec"]["containers"] for port in container.get("ports") or []]


def _target_port(port: ServicePort, pod: Pod) -> int:
    """The pod's port behind a Service port; 0 if it is a name that no container has."""
    target = port.get("targetPort") or port["port"]
    if isinstance(target, int):
        return target
    return next((one["containerPort"] for one in _ports(pod) if one.get("name") == target), 0)


def _check_connections(spec: ServiceSpec, backends: Sequence[Pod], policies: Sequence[NetworkPolicy]) -> Fault | None:
    """Check that the pods and the cluster IP accept connections. Only TCP ports can be probed."""
    for port in [one for one in spec.get("ports") or [] if one.get("protocol", "TCP") == "TCP"]:
        for pod in [one for one in backends if pods.is_ready(one)][:MAX_PROBED_PODS]:
            if reason := tcp.connect(pod["status"]["podIP"], _target_port(port, pod)):
                return _unreachable_pod(pod, _target_port(port, pod), reason, policies)
        address = spec.get("clusterIP")
        if backends and address and address != "None" and (reason := tcp.connect(address, port["port"])):
            problem = f"its pods are reachable, but its cluster IP {join_host_port(address, port['port'])} is not"
            fix = "read kube-proxy's logs: kubectl -n kube-system logs -l k8s-app=kube-proxy"
            return Fault(f"{problem}: {reason}", fix, anywhere=True)
    return None


def _unreachable_pod(pod: Pod, port: int, reason: str, policies: Sequence[NetworkPolicy]) -> Fault:
    name, nodes = pod["metadata"]["name"], (pod["spec"].get("nodeName", ""),)
    if reason == tcp.REFUSED:
        fix = "correct the Service's targetPort, or make the container listen on this port on all addresses"
        return Fault(f"its pod {name} refuses connections: nothing listens on port {port}", fix, nodes)
    selectors = {one["metadata"]["name"]: (one["spec"].get("podSelector") or {}).get("matchLabels") for one in policies}
    names = ", ".join(policy for policy, selector in selectors.items() if not selector or _selects(selector, pod))
    fix = f"check whether NetworkPolicy {names} allows the clients" if names else "check the pod network on its node"
    return Fault(f"its pod {name} is unreachable on port {port}: {reason}", fix, nodes)


def _check_dns(name: str, name_server: str) -> Fault | None:
    reason = dns.lookup_error(name_server, name) if name_server else ""
    problem = f"the cluster DNS does not resolve {name}: {reason}"
    return (
        Fault(problem, "check the CoreDNS pods: kubectl -n kube-system get pods -l k8s-app=kube-dns", anywhere=True)
        if reason
        else None
    )


def _not_ready_reason(kubectl: Kubectl, pod: Pod) -> str:
    """The last log line of a crashed container, else the pod's last event, else its status."""
    metadata, status = pod["metadata"], pod.get("status") or {}
    for one in status.get("containerStatuses") or []:
        if (one.get("lastState") or {}).get("terminated") and not one.get("ready"):
            tail = ["logs", "--previous", "--tail=40", "-n", metadata["namespace"], metadata["name"], "-c", one["name"]]
            line = log_lines.exit_reason(kubectl.run_once(tail).stdout.splitlines())
            code = one["lastState"]["terminated"].get("exitCode")
            return f"container {one['name']} exited with code {code}{': ' if line else ''}{line}"
    events = kubectl.events(metadata["namespace"], "type=Warning")
    return log_lines.sanitized(pods.last_event(events, metadata) or pods.reason(status) or "no reason reported yet")
