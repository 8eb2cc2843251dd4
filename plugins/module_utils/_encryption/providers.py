# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which keys of an EncryptionConfiguration can read the objects in a directory of etcd."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .._kubeadm.drift import mappings_at, value_at

_ENCRYPTED = "k8s:enc:"
#: The directories of built-in resources omit the API group. One that is missing here is checked for all k8s.io groups.
_BUILT_IN = {
    "": "configmaps endpoints events limitranges namespaces nodes persistentvolumeclaims persistentvolumes pods"
    " podtemplates replicationcontrollers resourcequotas secrets serviceaccounts services",
    "admissionregistration.k8s.io": "mutatingadmissionpolicies mutatingadmissionpolicybindings"
    " mutatingwebhookconfigurations validatingadmissionpolicies validatingadmissionpolicybindings"
    " validatingwebhookconfigurations",
    "apps": "controllerrevisions daemonsets deployments replicasets statefulsets",
    "autoscaling": "horizontalpodautoscalers",
    "batch": "cronjobs jobs",
    "certificates.k8s.io": "certificatesigningrequests clustertrustbundles podcertificaterequests",
    "coordination.k8s.io": "leasecandidates leases",
    "discovery.k8s.io": "endpointslices",
    "flowcontrol.apiserver.k8s.io": "flowschemas prioritylevelconfigurations",
    "networking.k8s.io": "ingressclasses ingresses ipaddresses networkpolicies servicecidrs",
    "node.k8s.io": "runtimeclasses",
    "policy": "poddisruptionbudgets",
    "rbac.authorization.k8s.io": "clusterrolebindings clusterroles rolebindings roles",
    "resource.k8s.io": "deviceclasses devicetaintrules resourceclaims resourceclaimtemplates resourceslices",
    "scheduling.k8s.io": "priorityclasses",
    "storage.k8s.io": "csidrivers csinodes csistoragecapacities storageclasses volumeattachments"
    " volumeattributesclasses",
    "storagemigration.k8s.io": "storageversionmigrations",
}
_GROUPS = {resource: group for group, resources in _BUILT_IN.items() for resource in resources.split()}
_RENAMED = {
    "controllers": "replicationcontrollers",
    "ingress": "ingresses",
    "minions": "nodes",
    "services/endpoints": "endpoints",
    "services/specs": "services",
}
#: The API server's internal records, to which no EncryptionConfiguration applies.
_NEVER_ENCRYPTED = ("masterleases", "peerserverleases", "ranges")


class Resource(NamedTuple):
    """Both parts may be "*"."""

    name: str
    group: str

    def __str__(self) -> str:
        return self.name if self.group in ("", "*") else f"{self.name}.{self.group}"


class Key(NamedTuple):
    """`prefix` starts the values that this key has encrypted."""

    name: str
    prefix: str = ""
    secret: str = ""

    def reads(self, value: bytes) -> bool:
        return value.startswith(self.prefix.encode()) if self.prefix else not value.startswith(_ENCRYPTED.encode())


_IDENTITY = Key("identity")


class KeyChange:
    """The difference between two parsed EncryptionConfigurations."""

    def __init__(self, old: object, new: object) -> None:
        self._old, self._new = _rules(old), _rules(new)

    def loses_keys(self) -> bool:
        return any(self._lost(resource) for resource in (*self._old, *self._new))

    def lost_in(self, directory: str) -> list[tuple[Resource, Key]]:
        """The keys that only the old configuration has for the resource in this directory."""
        if directory in _NEVER_ENCRYPTED:
            return []
        group, _slash, name = _RENAMED.get(directory, directory).rpartition("/")
        if group or name in _GROUPS:
            groups = {group or _GROUPS[name]}
        else:  # a newer built-in resource
            groups = {one.group for one in (*self._old, *self._new) if one.group.endswith((".k8s.io", "*"))}
        return sorted((Resource(name, one), key) for one in groups for key in self._lost(Resource(name, one)))

    def _lost(self, resource: Resource) -> set[Key]:
        return _keys_for(self._old, resource) - _keys_for(self._new, resource)


def _keys_for(rules: Mapping[Resource, set[Key]], resource: Resource) -> set[Key]:
    """As in the API server, only the most specific rule applies."""
    patterns = (resource, Resource("*", resource.group), Resource("*", "*"))
    return next((rules[pattern] for pattern in patterns if pattern in rules), {_IDENTITY})


def _rules(config: object) -> dict[Resource, set[Key]]:
    rules: dict[Resource, set[Key]] = {}
    for entry in mappings_at(config, ["resources"]):
        for pattern in value_at(entry, ["resources"]) or ():
            name, _dot, group = str(pattern).partition(".")
            rules.setdefault(Resource(name, group), set()).update(_keys(entry))
    return rules


def _keys(entry: object) -> Iterator[Key]:
    for provider in mappings_at(entry, ["providers"]):
        if "identity" in provider:
            yield _IDENTITY
        for kind in ("aescbc", "aesgcm", "secretbox"):
            for key in mappings_at(provider, [kind, "keys"]):
                yield Key(str(key.get("name")), f"{_ENCRYPTED}{kind}:v1:{key.get('name')}:", str(key.get("secret")))
        if name := value_at(provider, ["kms", "name"]):
            yield Key(str(name), f"{_ENCRYPTED}kms:{value_at(provider, ['kms', 'apiVersion']) or 'v1'}:{name}:")
