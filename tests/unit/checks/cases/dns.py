# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/dns.py."""

from ansible_collections.quorum.kubernetes.plugins.module_utils._dns import corefile
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    CONF,
    Case,
    both,
    changed,
    repaired,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed, world

UPSTREAMS, ZONES, HOSTS = "kube_dns_upstreams", "kube_dns_zones", "kube_dns_hosts"
RESOURCES, REPLICAS = "kube_dns_resources", "kube_dns_replicas"
COREFILE, DEFAULT = "kube_dns_corefile", corefile.render("cluster.local")


def wrong(code, name, given, text):
    return Case(code, value(name, given), name, text, fix=unset(name))


def coredns(**state):
    return lambda site: [cluster.update(dns=state) for cluster in clusters(site)]


SCALED = coredns(running={"replicas": "edited"})
UPSTREAM = value(UPSTREAMS, ["10.0.0.53"])
WRONG = [
    wrong("E1140", UPSTREAMS, ["ns.example.com"], "ns.example.com"),
    wrong("E1140", UPSTREAMS, ["127.0.0.53"], "127.0.0.53"),
    wrong("E1140", UPSTREAMS, ["10.96.0.10:53"], "10.96.0.10"),
    wrong("E1140", ZONES, {"corp": "10.0.0.53:70000"}, "70000"),
    wrong("E1140", ZONES, {"corp": []}, "0 servers"),
    wrong("E1141", ZONES, {"*.corp": "10.0.0.53"}, "*.corp"),
    wrong("E1141", ZONES, {"local": "10.0.0.53"}, "svc.cluster.local"),
    wrong("E1141", HOSTS, {"10.0.0.7": "git"}, "10.0.0.7"),
    wrong("E1141", HOSTS, {"git": "10.0.0"}, "10.0.0"),
    wrong("E1142", RESOURCES, {"requests": {"memory": "1Gi"}}, "170Mi"),
    wrong("E1142", RESOURCES, {"limits": {"memory": "300m"}}, "300m"),
    wrong("E1142", RESOURCES, {"limits": {"ram": "1Gi"}}, "ram"),
    wrong("E1142", RESOURCES, {"memory": "1Gi"}, "memory"),
    Case("E1143", both(UPSTREAM, value("kube_dns_corefile", ". {}")), UPSTREAMS, "corefile", fix=unset(UPSTREAMS)),
    Case("E1143", both(UPSTREAM, value(CONF, {"dns": {"disabled": True}})), UPSTREAMS, CONF, fix=unset(UPSTREAMS)),
    Case("W1144", both(SCALED, value(REPLICAS, 3)), "CoreDNS replicas", REPLICAS, deployed, repaired),
    Case("W1145", both(coredns(running={}), UPSTREAM), "CoreDNS", "kube_dns_", deployed, unset(UPSTREAMS)),
    wrong("E1140", UPSTREAMS, ["tls://192.0.2.53"], COREFILE),
    wrong("E1141", HOSTS, {"*.apps.example.com": "10.0.0.7"}, "template plugin"),
    wrong("E1141", ZONES, {".": "10.0.0.53"}, UPSTREAMS),
    wrong("E1141", ZONES, {"10.8.0.0/16": "10.0.0.53"}, "in-addr.arpa"),
    wrong("W1147", COREFILE, ".:53 {\n ready\n # health\n kubernetes cluster.local\n}", "no health plugin"),
    wrong("W1147", COREFILE, DEFAULT.replace("health", "health :8081"), "port 8080"),
    wrong("W1147", COREFILE, DEFAULT.replace("health", "health localhost:8080"), "liveness"),
    wrong("W1147", COREFILE, DEFAULT.replace("ready", ""), "no ready plugin"),
    wrong("W1147", COREFILE, corefile.render("k8s.test"), "cluster.local"),
    wrong("W1147", COREFILE, "/site/Corefile", "lookup"),
    wrong("W1148", ZONES, {"10.in-addr.arpa": "10.0.0.53"}, "10.244.0.0/16 and 10.96.0.0/12"),
    wrong("W1148", ZONES, {"3.100.10.IN-ADDR.ARPA.": "10.0.0.53"}, "of 10.96.0.0/12"),
    wrong("W1148", ZONES, {"arpa": "10.0.0.53"}, "reverse lookups"),
    wrong("W1148", ZONES, {"shop.svc.cluster.local": "10.0.0.53"}, "shop.svc"),
]

RIGHT = {
    "reverse zones of other networks": lambda: world().set(
        ZONES, dict.fromkeys(("8.10.in-addr.arpa", "ip6.arpa", "home.arpa"), "10.0.0.53")
    ),
    "kubeadm's Corefile": lambda: world().set(COREFILE, DEFAULT),
    "a Corefile that imports its plugins": lambda: world().set(COREFILE, ". {\n import /etc/custom/*\n}"),
    "a Corefile with a block for the cluster": lambda: world().set(
        COREFILE, "cluster.local {\n kubernetes\n health [::]:8080\n ready :8181\n}"
    ),
    "resources with an empty key": lambda: world().set(RESOURCES, {"requests": None, "limits": {"memory": "1Gi"}}),
    "name servers with ports": lambda: changed(world, value(UPSTREAMS, ["10.0.0.5:54", "[fd00::5]:54", "fd00::6"])),
    "a zone served by a Service": lambda: changed(world, value(ZONES, {"Consul.": "10.96.0.53"})),
    "replicas that the inventory does not manage": lambda: changed(deployed, SCALED),
}
