# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/control_plane_files.py."""

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Source
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.encryption import (
    OWN_FILE,
    OWN_FLAG,
    unencrypted,
    with_own_file,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    repaired,
    reset,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

FILES = "kube_control_plane_files"
FILE = {"path": OWN_FILE, "content": "text"}
MANAGE = value(FILES, [FILE])


def entry(text, *earlier, **keys):
    return Case("E0750", value(FILES, [*earlier, {**FILE, **keys}]), FILES, text, fix=MANAGE)


def on_disk(host, fingerprint, recorded=""):
    state = {"fingerprint": fingerprint, "recorded": recorded}
    return lambda site: site.facts[host].setdefault("files", {}).update({OWN_FILE: state})


def unreadable_source(site):
    site.set(FILES, [{"path": OWN_FILE, "src": "/site/keys"}]).raw.sources["/site/keys"] = Source(
        problem="is not UTF-8 text"
    )


def template_source(site):
    site.set(FILES, [{"path": OWN_FILE, "src": "/site/keys.j2"}]).raw.sources["/site/keys.j2"] = Source("{{ key }}")


def configuration(kind, content):
    flag = value("kube_apiserver_extra_args", [{"name": f"{kind}-config", "value": OWN_FILE}])
    return both(flag, value(FILES, [{**FILE, "content": content}]))


def lockout(kind, content, text):
    return Case("W0758", configuration(kind, content), FILES, text, fix=MANAGE)


HEALTH_ONLY = "anonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}, {path: /healthz}]}"
CLUSTER_INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info"
WRONG = [
    entry("for path", path="/etc/audit.yaml"),
    entry("reserved", path="/etc/kubernetes/admin.conf"),
    entry("reserved", path="/etc/kubernetes/pki"),
    entry("for path", path="/etc/kubernetes/a/../admin.conf"),
    entry("reserved", path="/etc/kubernetes/pki/ca.key"),
    entry("manifests", path="/etc/kubernetes/manifests/pod.yaml"),
    entry("src", src="/site/keys"),
    entry("to_nice_yaml", content={"kind": "Policy"}),
    entry("1 MiB", content="x" * (1 << 20) + "x"),
    entry("octal", mode=384),
    entry("0644", mode="0644", secret=True),
    entry("item 2", FILE),
    entry("earlier", FILE, path=f"{OWN_FILE}/below"),
    Case("E0750", unreadable_source, FILES, "UTF-8", fix=MANAGE),
    Case("E1091", both(MANAGE, on_disk("cp2", "edited", "written")), "cp2", OWN_FILE, deployed),
    Case("E1092", both(OWN_FLAG, on_disk("cp2", "")), "cp2", OWN_FILE, unencrypted, MANAGE),
    Case("E1092", both(reset("cp3"), on_disk("cp3", "")), "cp3", OWN_FILE, with_own_file, MANAGE),
    Case("W1093", both(on_disk("cp1", "a"), on_disk("cp2", "b")), OWN_FILE, "cp1 and cp2", with_own_file, repaired),
    Case("W1093", on_disk("cp2", ""), "cp2", OWN_FILE, with_own_file, MANAGE),
    Case(
        "E1092",
        both(reset("cp3"), on_disk("cp1", "a", "a"), unset("kube_apiserver_extra_args")),
        "cp3",
        "joined",
        with_own_file,
        repaired,
    ),
    lockout("authentication", HEALTH_ONLY, "cluster-info"),
    lockout("authentication", "anonymous: {enabled: false}", "/readyz"),
    lockout("authorization", "authorizers: [{type: RBAC, name: rbac}]", "Node"),
    Case("W1152", template_source, FILES, "template lookup", fix=MANAGE),
]

RIGHT = {
    **{
        f"authentication with {content}": lambda content=content: changed(
            world, configuration("authentication", content)
        )
        for content in ("jwt: []", "anonymous: {enabled: true}", HEALTH_ONLY.replace("/healthz", CLUSTER_INFO))
    },
    "both authorizers": lambda: changed(
        world, configuration("authorization", "authorizers: [{type: Node}, {type: RBAC}]")
    ),
    "a file that a new control plane gets from its peers": lambda: changed(
        with_own_file, both(reset("cp3"), on_disk("cp1", "a"), on_disk("cp2", "a"), on_disk("cp3", ""))
    ),
    "an empty world-readable file": lambda: world().set(FILES, [{**FILE, "content": "", "mode": "644"}]),
}
