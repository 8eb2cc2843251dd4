# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The dry run of replacement pods against the admission chain of a real API server."""

from __future__ import annotations

import json
import time
import uuid

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import replacements, workloads
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner

from tests.etcd.cluster import free_port

ADMISSION = "admissionregistration.k8s.io/v1"
RULE = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}


class Application:
    """A workload with one pod, in a namespace of its own."""

    def __init__(self, kubectl, kind):
        self.kubectl, self.kind, self.name = kubectl, kind, f"app-{uuid.uuid4().hex[:8]}"
        self.scope = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": self.name}}}
        self.apply("v1", "Namespace")
        self.apply("v1", "ServiceAccount")
        container = {"name": "app", "image": "app", "resources": {"requests": {"cpu": "500m"}}}
        pod = {"serviceAccountName": self.name, "containers": [container]}
        labels = {"app": "app"}
        spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}
        if kind == "StatefulSet":
            claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
            spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
            self.apply("v1", "PersistentVolumeClaim", metadata={"name": f"data-{self.name}"}, spec=claim)
        self.pod = self.apply("v1", "Pod", spec=pod)
        if kind == "StatefulSet":
            container["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        version = "example.com/v1" if kind == "Database" else "apps/v1"
        if kind == "Database":
            self.define_database()
        self.apply(version, kind, spec={} if kind == "Database" else {**spec, "replicas": 0})
        owner = {"apiVersion": version, "kind": kind, "name": self.name, "uid": "1", "controller": True}
        self.pod["metadata"]["ownerReferences"] = [owner]

    def define_database(self):
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        spec = {"group": "example.com", "scope": "Namespaced", "names": {"kind": "Database", "plural": "databases"}}
        spec["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
        name = "databases.example.com"
        self.apply("apiextensions.k8s.io/v1", "CustomResourceDefinition", metadata={"name": name}, spec=spec)
        self.kubectl.checked(["wait", "--for=condition=Established", f"crd/{name}"])

    def apply(self, version, kind, *options, **parts):
        item = {"apiVersion": version, "kind": kind, "metadata": {"name": self.name}, **parts}
        arguments = ["apply", "--server-side", "--force-conflicts", "-n", self.name, "-f", "-", "-o", "json", *options]
        return json.loads(self.kubectl.checked(arguments, json.dumps(item)).stdout)

    def expect(self, cause):
        """Admission learns of changes with a delay."""
        for _attempt in range(30):
            why = replacements.rejection(self.kubectl, self.pod)
            if (cause in why) if cause else not why:
                return
            time.sleep(0.3)
        pytest.fail(f"expected {cause!r}, got {why!r}")


@pytest.fixture(params=["ReplicaSet", "StatefulSet", "Database"])
def app(plane, request):
    return Application(Kubectl(SubprocessRunner(), str(plane.admin_conf)), request.param)


def test_a_webhook_that_is_down_is_named(app):
    app.expect("")
    webhook = {"name": "down.example.com", "sideEffects": "NoneOnDryRun", "admissionReviewVersions": ["v1"]}
    webhook |= {"clientConfig": {"url": f"https://127.0.0.1:{free_port()}"}, "rules": [RULE], **app.scope}
    app.apply(ADMISSION, "ValidatingWebhookConfiguration", webhooks=[webhook])
    app.expect("down.example.com")
    assert workloads.counts(app.kubectl, workloads.of(app.pod)) == (0, None if app.kind == "Database" else 0)


def test_a_quota_rejects_only_if_the_old_pod_frees_too_little(app):
    for cpu, cause in (("400m", "exceeded quota"), ("500m", "")):
        hard, used = {"pods": "1", "requests.cpu": cpu}, {"pods": "1", "requests.cpu": "500m"}
        app.apply("v1", "ResourceQuota", spec={"hard": hard})
        app.apply("v1", "ResourceQuota", "--subresource=status", status={"hard": hard, "used": used})
        app.expect(cause)
    app.pod["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "100m"  # the template has grown since
    app.expect("" if app.kind == "Database" else "exceeded quota")


@pytest.mark.parametrize("app", ["ReplicaSet", "StatefulSet"], indirect=True)
def test_a_policy_sees_the_controller(app):
    app.apply(
        ADMISSION, "ValidatingAdmissionPolicyBinding", spec={"policyName": app.name, "validationActions": ["Deny"]}
    )
    for operator, cause in (("!=", f"ValidatingAdmissionPolicy '{app.name}'"), ("==", "")):
        rule = f"request.userInfo.username {operator} 'system:serviceaccount:kube-system:{app.kind.lower()}-controller'"
        spec = {"matchConstraints": {"resourceRules": [RULE], **app.scope}, "validations": [{"expression": rule}]}
        app.apply(ADMISSION, "ValidatingAdmissionPolicy", spec=spec)
        app.expect(cause)
