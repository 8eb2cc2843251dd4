# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/bootstrap.py."""

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Source
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, changed, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

MANIFESTS, CLOUD = "kube_manifests", "kube_cloud_provider"


def helm_values(site):
    site.set(MANIFESTS, ["/site/values.yaml"])
    site.raw.sources["/site/values.yaml"] = Source(problem="has no apiVersion in document 1")


def listed(name, text, variable=MANIFESTS):
    return lambda site: site.set(variable, [f"/site/{name}"]).raw.sources.update({f"/site/{name}": Source(text)})


def unrendered(name, content, text):
    return Case("W1152", listed(name, content), name, text, fix=listed("rendered.yaml", "kind: Secret"))


OTHER_TEMPLATES = """
kind: ConfigMap
data: {legend: "{{ instance }} {{ kube_namespace }}"}
---
kind: Secret
stringData: {title: "{{ range .Alerts }}{{ .Status }}{{ end }}"}
# token: "{{ vault_token }}"
---
kind: ApplicationSet
spec: {name: "{{ cluster }}"}
---
kind: SopsSecret
spec: {token: "ENC[AES256_GCM,data:eA==]"}
"""
WRONG = [
    Case("E1150", helm_values, MANIFESTS, "/site/values.yaml", fix=unset(MANIFESTS)),
    Case("W1151", value(CLOUD, "external"), "cp1", "providerID", deployed, unset(CLOUD)),
    Case(
        "W1393",
        both(value(CLOUD, "external"), value("kube_addons", ["metrics-server"])),
        CLOUD,
        "csr",
        fix=unset("kube_addons"),
    ),
    unrendered("cloud.yaml.j2", "kind: ConfigMap\ndata: {a: '{{ zone }}'}", "template"),
    unrendered("cloud.yaml", "kind: Secret\nstringData: {a: '{{ token | trim }}'}", "template"),
    unrendered("issuer.yaml", "kind: Issuer\nspec: {a: '{{ vault_token }}'}", "template"),
    unrendered("sops.yaml", "kind: Secret\ndata:\n  a: ENC[AES256_GCM,data:eA==]", "SOPS"),
    unrendered("inline.yaml", "kind: Secret\ndata:\n  a: !vault |\n    $ANSIBLE_VAULT;1.1;AES256", "!vault"),
    Case(
        "W1152",
        both(value("kube_network_plugin", "manifests"), listed("cni.j2", "{{ cidr }}", "kube_network_manifests")),
        "kube_network_manifests",
        "template",
        fix=listed("cni.yaml", "", "kube_network_manifests"),
    ),
]

RIGHT = {
    "templates of other programs": lambda: changed(world, listed("monitoring.yaml", OTHER_TEMPLATES)),
    "a cloud provider for a new cluster": lambda: changed(world, value(CLOUD, "external")),
}
