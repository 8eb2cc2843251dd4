# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Types of the Kubernetes objects that the collection reads, limited to the fields in use.

Every field is optional, because the API server omits empty ones. Short types use the functional syntax.
"""

# The functional syntax keeps a small TypedDict on one line.
# ruff: noqa: UP013

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TypedDict, TypeVar, Union, cast

IntOrString = Union[int, str]
Labels = dict[str, str]
Resources = dict[str, dict[str, str]]

OwnerReference = TypedDict("OwnerReference", {"kind": str, "name": str, "uid": str, "controller": bool}, total=False)
ManagedFields = TypedDict("ManagedFields", {"manager": str}, total=False)
Requirement = TypedDict("Requirement", {"key": str, "operator": str, "values": list[str]}, total=False)
Selector = TypedDict("Selector", {"matchLabels": Labels, "matchExpressions": list[Requirement]}, total=False)


class Metadata(TypedDict, total=False):
    name: str
    namespace: str
    uid: str
    generation: int
    resourceVersion: str
    creationTimestamp: str
    deletionTimestamp: str
    labels: Labels
    annotations: dict[str, str]
    ownerReferences: list[OwnerReference]
    managedFields: list[ManagedFields]


class Object(TypedDict, total=False):
    apiVersion: str
    kind: str
    metadata: Metadata


class Condition(TypedDict, total=False):
    type: str
    status: str
    reason: str
    message: str
    lastHeartbeatTime: str
    lastTransitionTime: str


class Status(TypedDict, total=False):
    conditions: list[Condition]


Taint = TypedDict("Taint", {"key": str, "value": str, "effect": str}, total=False)
NodeSpec = TypedDict(
    "NodeSpec", {"taints": list[Taint], "unschedulable": bool, "podCIDR": str, "podCIDRs": list[str]}, total=False
)
NodeAddress = TypedDict("NodeAddress", {"type": str, "address": str}, total=False)
NodeInfo = TypedDict("NodeInfo", {"kubeletVersion": str, "bootID": str}, total=False)
DaemonEndpoint = TypedDict("DaemonEndpoint", {"Port": int}, total=False)


class NodeStatus(Status, total=False):
    addresses: list[NodeAddress]
    allocatable: dict[str, str]
    nodeInfo: NodeInfo
    daemonEndpoints: dict[str, DaemonEndpoint]


class Node(Object, total=False):
    spec: NodeSpec
    status: NodeStatus


ContainerPort = TypedDict("ContainerPort", {"name": str, "containerPort": int}, total=False)
EnvVar = TypedDict("EnvVar", {"name": str, "value": str}, total=False)
HttpGet = TypedDict("HttpGet", {"scheme": str, "host": str, "port": IntOrString, "path": str}, total=False)
Probe = TypedDict(
    "Probe",
    {"httpGet": HttpGet, "initialDelaySeconds": int, "periodSeconds": int, "failureThreshold": int},
    total=False,
)
VolumeMount = TypedDict("VolumeMount", {"name": str, "mountPath": str, "subPath": str, "readOnly": bool}, total=False)
HostPath = TypedDict("HostPath", {"path": str}, total=False)
ConfigMapVolume = TypedDict("ConfigMapVolume", {"name": str}, total=False)
Claim = TypedDict("Claim", {"claimName": str}, total=False)
Toleration = TypedDict("Toleration", {"key": str, "operator": str}, total=False)
Term = TypedDict("Term", {"matchExpressions": list[Requirement], "matchFields": list[Requirement]}, total=False)
NodeSelector = TypedDict("NodeSelector", {"nodeSelectorTerms": list[Term]}, total=False)
NodeAffinity = TypedDict("NodeAffinity", {"requiredDuringSchedulingIgnoredDuringExecution": NodeSelector}, total=False)
Affinity = TypedDict("Affinity", {"nodeAffinity": NodeAffinity, "podAntiAffinity": dict[str, object]}, total=False)
StateDetail = TypedDict("StateDetail", {"reason": str, "message": str, "exitCode": int, "startedAt": str}, total=False)
State = TypedDict("State", {"waiting": StateDetail, "running": StateDetail, "terminated": StateDetail}, total=False)


Projection = TypedDict("Projection", {"configMap": ConfigMapVolume, "serviceAccountToken": object}, total=False)
Projected = TypedDict("Projected", {"sources": list[Projection]}, total=False)


class Volume(TypedDict, total=False):
    name: str
    projected: Projected
    hostPath: HostPath
    emptyDir: object
    configMap: ConfigMapVolume
    persistentVolumeClaim: Claim


class Container(TypedDict, total=False):
    name: str
    image: str
    command: list[str]
    args: list[str]
    env: list[EnvVar]
    ports: list[ContainerPort]
    volumeMounts: list[VolumeMount]
    resources: Resources
    readinessProbe: Probe
    livenessProbe: Probe
    startupProbe: Probe


class PodSpec(TypedDict, total=False):
    nodeName: str
    priority: int
    nodeSelector: Labels
    affinity: Affinity
    tolerations: list[Toleration]
    initContainers: list[Container]
    containers: list[Container]
    volumes: list[Volume]


class ContainerStatus(TypedDict, total=False):
    name: str
    started: bool
    ready: bool
    restartCount: int
    state: State
    lastState: State


class PodStatus(Status, total=False):
    phase: str
    podIP: str
    podIPs: list[dict[str, str]]
    initContainerStatuses: list[ContainerStatus]
    containerStatuses: list[ContainerStatus]


class Pod(Object, total=False):
    spec: PodSpec
    status: PodStatus


RollingUpdate = TypedDict("RollingUpdate", {"maxSurge": IntOrString, "maxUnavailable": IntOrString}, total=False)
Strategy = TypedDict("Strategy", {"type": str, "rollingUpdate": RollingUpdate}, total=False)


class WorkloadSpec(TypedDict, total=False):
    selector: Selector
    template: Pod
    minReadySeconds: int
    replicas: int
    paused: bool
    strategy: Strategy
    updateStrategy: Strategy


class WorkloadStatus(Status, total=False):
    observedGeneration: int
    availableReplicas: int
    updatedReplicas: int
    desiredNumberScheduled: int
    currentNumberScheduled: int
    updatedNumberScheduled: int
    numberAvailable: int


class Workload(Object, total=False):
    """A Deployment, DaemonSet, ReplicaSet or ControllerRevision. Only a ControllerRevision has `revision`."""

    spec: WorkloadSpec
    status: WorkloadStatus
    revision: int


BudgetSpec = TypedDict("BudgetSpec", {"selector": Selector, "unhealthyPodEvictionPolicy": str}, total=False)


class BudgetStatus(TypedDict, total=False):
    observedGeneration: int
    expectedPods: int
    disruptionsAllowed: int
    currentHealthy: int
    desiredHealthy: int


class PodDisruptionBudget(Object, total=False):
    spec: BudgetSpec
    status: BudgetStatus


ServicePort = TypedDict("ServicePort", {"port": int, "targetPort": IntOrString, "protocol": str}, total=False)
LoadBalancerStatus = TypedDict("LoadBalancerStatus", {"ingress": list[object]}, total=False)
ServiceStatus = TypedDict("ServiceStatus", {"loadBalancer": LoadBalancerStatus}, total=False)


class ServiceSpec(TypedDict, total=False):
    type: str
    selector: Labels
    ports: list[ServicePort]
    clusterIP: str
    externalName: str


class Service(Object, total=False):
    spec: ServiceSpec
    status: ServiceStatus


EndpointConditions = TypedDict("EndpointConditions", {"ready": bool}, total=False)
Endpoint = TypedDict("Endpoint", {"addresses": list[str], "conditions": EndpointConditions}, total=False)
NetworkPolicySpec = TypedDict("NetworkPolicySpec", {"podSelector": Selector}, total=False)
LeaseSpec = TypedDict("LeaseSpec", {"holderIdentity": str, "renewTime": str, "leaseDurationSeconds": int}, total=False)
ObjectReference = TypedDict("ObjectReference", {"kind": str, "namespace": str, "name": str}, total=False)
WebhookService = TypedDict("WebhookService", {"namespace": str, "name": str, "port": int}, total=False)
WebhookClient = TypedDict("WebhookClient", {"service": WebhookService}, total=False)
Webhook = TypedDict("Webhook", {"name": str, "clientConfig": WebhookClient, "failurePolicy": str}, total=False)


class EndpointSlice(Object, total=False):
    endpoints: list[Endpoint]


class NetworkPolicy(Object, total=False):
    spec: NetworkPolicySpec


class Lease(Object, total=False):
    spec: LeaseSpec


class ConfigMap(Object, total=False):
    data: dict[str, str]


class Secret(Object, total=False):
    data: dict[str, str]
    immutable: bool


class WebhookConfiguration(Object, total=False):
    webhooks: list[Webhook]


class ObjectWithConditions(Object, total=False):
    """A Namespace, an APIService, or another object of which only the conditions are read."""

    status: Status


class Event(Object, total=False):
    involvedObject: ObjectReference
    reason: str
    message: str
    lastTimestamp: str
    eventTime: str


_Typed = TypeVar("_Typed")


def of_kind(items: Iterable[Mapping[str, object]], schema: type[_Typed], *kinds: str) -> list[_Typed]:
    """The objects of some kinds in a mixed list. The default kind is the name of `schema`."""
    return [cast("_Typed", item) for item in items if item.get("kind") in (kinds or (schema.__name__,))]


def condition(status: Status | None, name: str) -> Condition:
    """The condition of this type, or {} if the status has none."""
    return next((one for one in (status or {}).get("conditions") or [] if one.get("type") == name), Condition())
