# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The clusters that people run pass the real checks with the inventory that adopt.yml writes, and stay as they are."""

import copy
from dataclasses import replace

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.action.adoption_plan import parsed
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import layout, survey
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths, versions
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import ExistingSetup, HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD, CRIO
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import defaults, drift
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.containerd_edits import manual_settings
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report as checks
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import description, obstacles, report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.cluster import Cluster
from ansible_collections.quorum.kubernetes.tests.unit.adoption import hosts as kubespray
from ansible_collections.quorum.kubernetes.tests.unit.checks import world
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

VERSIONS = ("1.31.4", "1.34.3", "1.37.1")
#: The package, the version, and whether the collection leaves it alone.
RUNTIMES = {
    "distribution": ("containerd", "1.6.20", True),
    "tarball": ("", "2.3.7", True),
    "old containerd.io": ("containerd.io", "1.7.24", True),
    "containerd.io 2.0": ("containerd.io", "2.0.5", True),
    "CRI-O": ("", "", True),
    "current containerd.io": ("containerd.io", "2.3.7", False),
}
TRAITS = (
    *("plain", "Helm's Cilium", "Calico's operator", "no kube-proxy", "no pod CIDR", "kube-vip", "haproxy pod"),
    *("no endpoint", "endpoint on cp1", "stored flags", "edited manifests", "external etcd"),
)
NETWORKS = {
    "Helm's Cilium": {"cilium": "1.16.5", "unmanaged": {"plugin": "cilium", "helm": True, "version": "1.16.5"}},
    "Calico's operator": {"calico": "calico-system", "unmanaged": {"plugin": "calico", "version": "3.29.1"}},
}
ENDPOINTS = {"no endpoint": "", "endpoint on cp1": "10.0.0.11:6443"}
STATIC_PODS = {"kube-vip": ["kube-vip.yaml"], "haproxy pod": ["haproxy.yaml", "keepalived.yaml"]}
DEFAULT_CONFIG = """version = 2
root = "/var/lib/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.6"
stats_collect_period = 10
containerd.snapshotter = "overlayfs"
containerd.runtimes.runc.options.SystemdCgroup = false
"""
CONFIG = (
    DEFAULT_CONFIG.replace("false", "true").replace("overlayfs", "zfs").replace("/var/lib", "/data")
    + """
registry.mirrors."docker.io".endpoint = ["https://mirror.example.com"]
containerd.runtimes.gvisor = {runtime_type = "io.containerd.runsc.v1", runtime_root = ""}
"""
)


def stored_configuration(version, trait):
    """What kubeadm stores."""
    network = {"dnsDomain": "cluster.local", "serviceSubnet": "10.96.0.0/12"}
    network |= {} if trait == "no pod CIDR" else {"podSubnet": "192.168.0.0/16"}
    cluster = {"clusterName": "kubernetes", "kubernetesVersion": f"v{version}", "imageRepository": "registry.k8s.io"}
    cluster |= {"networking": network, "etcd": {"local": {"dataDir": "/var/lib/etcd"}}, "dns": {}, "proxy": {}}
    cluster |= {"certificateValidityPeriod": "8760h0m0s", "encryptionAlgorithm": "RSA-2048"}
    if endpoint := ENDPOINTS.get(trait, "10.0.0.100:6443"):
        cluster["controlPlaneEndpoint"] = endpoint
    if trait == "stored flags":
        cluster["apiServer"] = {
            **kubespray.args("profiling=false"),
            "certSANs": ["cp1", "kubernetes", "api.example.com"],
        }
        cluster["controllerManager"] = kubespray.args("node-cidr-mask-size=23 leader-elect-lease-duration=15s")
        cluster["scheduler"] = kubespray.args("leader-elect-lease-duration=15s")
        cluster["etcd"]["local"] |= kubespray.args(
            "listen-metrics-urls=http://0.0.0.0:2381 quota-backend-bytes=8000000000"
        )
    if trait == "external etcd":
        cluster["etcd"] = {"external": {"endpoints": ["https://10.0.0.50:2379"], "caFile": f"{paths.PKI}/etcd/ca.crt"}}
    kubelet = {**defaults.kubelet_defaults(network), "rotateCertificates": True, "syncFrequency": "0s", "maxPods": 200}
    proxy = {**defaults.proxy_defaults({"podSubnet": "", **network}), "mode": "", "bindAddress": "0.0.0.0"}
    servers = {"cluster-info": f"https://{endpoint or '10.0.0.11:6443'}"}
    return drift.Configuration(cluster, kubelet, {} if trait == "no kube-proxy" else proxy, servers=servers)


def manual_cluster(version, runtime, trait):
    """The facts of each host."""
    stored, (package, runtime_version, _is_kept) = stored_configuration(version, trait), RUNTIMES[runtime]
    etcd = str(versions.etcd_version(versions.components(versions.parse(version)).etcd))
    made = world.deployed(world.world(1 if trait == "no endpoint" else 3, 1), version, etcd)
    for name, facts in made.facts.items():
        running = facts["configuration"] = world.running(stored, facts["kubeadm"]["role"], made.address(name))
        facts["encryption"], facts["files"], facts["kubelet_certificates"] = None, {}, False
        facts["load_balancer"], facts["addresses"] = None, facts["addresses"][:1]
        facts["theirs"] = {"networks": ["05-cilium.conflist"], "containerd": ["mirrors.docker.io", "runtimes.gvisor"]}
        facts["versions"] |= {"containerd": runtime_version, "crio": version}
        packages = {"kubelet": version, package: runtime_version}
        facts["packages"] = {one: {"version": f"{packages[one]}-1", "status": "ii"} for one in packages if one}
        facts["kubeadm"]["cri_socket"] = (CRIO if runtime == "CRI-O" else CONTAINERD).cri_socket
        if not facts["cluster"]:
            continue
        running["components"]["etcd"].pop()  # the collection's guard
        if trait == "external etcd":
            del running["components"]["etcd"]
        if trait == "edited manifests":
            running["components"]["kube-scheduler"] += sorted(
                ["--bind-address=0.0.0.0", "--v=2"], reverse=name == "cp2"
            )
            running["components"]["etcd"].append("--listen-metrics-urls=http://0.0.0.0:2381")
        facts["kubeadm"]["unknown_manifests"] = STATIC_PODS.get(trait, [])
        facts["cluster"] |= {"cluster_configuration": stored.cluster, "kubelet_configuration": stored.kubelet}
        facts["cluster"] |= {"proxy_configuration": stored.proxy, "servers": stored.servers, "encryption": ""}
        facts["cluster"]["network"] = NETWORKS.get(trait, {})
        facts["cluster"]["etcd"] |= {"agreement": True, "versions": [etcd]}
    return made.facts


def surveyed(raw):
    facts, api = HostFacts.from_json(raw), None
    if facts.cluster:
        workloads = ["coredns", *["kube-proxy"] * bool(facts.stored_config.proxy)]
        api = survey.ClusterSurvey(facts.stored_config, facts.cluster_nodes, facts.cluster.etcd, workloads)
    texts = {CONTAINERD.config: CONFIG, survey.CONTAINERD_DEFAULTS: DEFAULT_CONFIG}
    return parsed(
        survey.Survey(
            node_name=facts.node_name,
            containerd_version=facts.versions["containerd"],
            cri_socket=facts.cri_socket,
            packages=facts.package_states,
            texts={**texts, paths.KUBELET_CONFIG: yaml.safe_dump(facts.running_config.kubelet)},
            running=facts.running_config if api else None,
            cluster=api,
        )
    )


def cluster_of(facts):
    return Cluster({name: surveyed(one) for name, one in facts.items()})


def with_inventory(cluster, facts):
    assert [*obstacles.of_hosts(cluster), *obstacles.of_cluster(cluster)] == []
    raw = description.describe(cluster).raw()
    raw.plain = {name: {"ansible_host": one["addresses"][0]["address"]} for name, one in facts.items()}
    raw.origins = {name: {} for name in facts}
    return world.World(raw, facts)


def adopted(version="1.31.4", runtime="distribution", trait="plain"):
    facts = manual_cluster(version, runtime, trait)
    return with_inventory(cluster_of(facts), facts)


def findings(made, operation="build"):
    inventory = checks.check_inventory(made.raw, made.today, operation)
    made.raw.deferred = inventory.deferred
    return [*inventory.findings, *checks.check_hosts(made.context).findings]


def errors(made, operation="build"):
    return [str(one) for one in findings(made, operation) if one.severity == "E"]


@pytest.mark.parametrize("trait", TRAITS)
@pytest.mark.parametrize("runtime", RUNTIMES)
@pytest.mark.parametrize("version", VERSIONS)
def test_a_kubeadm_cluster_is_accepted_and_keeps_its_settings(version, runtime, trait):
    made = adopted(version, runtime, trait)
    assert [str(one) for one in findings(made) if one.severity == "E" or one.code in ("W0823", "W0861")] == []
    plan = made.plan()
    assert {host["unmanaged_runtime"] for host in plan["hosts"].values()} == {RUNTIMES[runtime][2]}
    assert {part for parts in plan["changes"].values() for part in parts} <= {"etcd", "apiserver.crt"}
    changes = drift.stored_changes(
        made.context.facts["cp1"].stored_config, drift.desired_configuration(plan["configuration"])
    )
    assert [line for line in changes.pop("kubeadm-config") if line.startswith("-") and "http" not in line] == []
    assert changes in ({}, {"kube-proxy": ['+ mode: "iptables"']})
    assert plan["endpoint"] == ENDPOINTS.get(trait, "10.0.0.100:6443") or plan["endpoint_kind"] == "direct"


@pytest.mark.parametrize("runtime", ["1.7.24", "2.0.5", "2.3.7", "CRI-O"])
@pytest.mark.parametrize("deployment", ["host", "kubeadm"])
@pytest.mark.parametrize(
    ("version", "etcd"), [("1.31.4", "3.5.16"), ("1.32.5", "3.5.16"), ("1.34.3", "3.5.26"), ("1.36.3", "3.6.10")]
)
def test_a_kubespray_cluster_is_accepted_and_its_etcd_is_not_pinned(version, etcd, deployment, runtime):
    cluster = copy.deepcopy(kubespray.cluster())
    cluster.api.stored.cluster["kubernetesVersion"], cluster.api.etcd["versions"] = f"v{version}", [etcd]
    for node in cluster.api.nodes:
        node["version"] = version
    if deployment == "kubeadm":
        cluster.api.stored.cluster["etcd"] = {"local": {"imageRepository": "quay.io/coreos", "imageTag": f"v{etcd}"}}
        cluster = kubespray.changed(cluster, *kubespray.SERVERS, pending=["node"], texts={layout.ETCD_ENVIRONMENT: ""})
    fields = {"cri_socket": CRIO.cri_socket} if runtime == "CRI-O" else {"containerd_version": runtime}
    cluster = kubespray.changed(cluster, *cluster.hosts, **fields)
    made = with_inventory(cluster, {name: world.bare(name, ip) for name, ip in kubespray.ADDRESSES.items()})
    assert errors(made, "adopt") == []
    assert (cluster.unmanaged_runtime(cluster.hosts["w1"]) is None) == (runtime == "2.3.7")
    assert "imageTag" not in str(made.inventory.value("kube_cluster_configuration"))


def test_the_inventory_has_what_a_hand_over_must_keep():
    made = adopted()
    assert made.inventory.value("kube_registry_mirrors", "w1") == {"docker.io": ["https://mirror.example.com"]}
    assert dict(drift.leaves(made.inventory.value("kube_containerd_config", "w1"))) == {
        "root": "/data/containerd",
        "plugins.io.containerd.cri.v1.images.snapshotter": "zfs",
        "plugins.io.containerd.cri.v1.runtime.containerd.runtimes.gvisor.runtime_type": "io.containerd.runsc.v1",
    }
    made.set("kube_adopt_containerd", True, "w1").purpose = "maintain"
    assert errors(made, "patch") == []
    assert [name for name, host in made.plan()["hosts"].items() if host["adopts_runtime"]] == ["w1"]
    assert [line[:5] for line in errors(made.unset("kube_registry_mirrors"), "patch")] == ["E1050"]


def test_a_hand_over_keeps_tls_settings_and_the_default_mirror():
    made = (
        adopted().set("kube_adopt_containerd", True, "w1").set("kube_registry_mirrors", {"_default": ["https://r.lan"]})
    )
    edits = manual_settings('[plugins.cri.registry.configs."r.lan".tls]\nca_file = "/ca.pem"')
    made.facts["w1"]["theirs"] |= {"containerd": ["mirrors.*", "configs.r.lan"], "containerd_edits": edits}
    made.purpose = "maintain"
    (error,) = errors(made, "patch")
    assert ": configs.r.lan.tls. " in error


@pytest.mark.parametrize("is_ours", [True, False])
def test_a_rewritten_configuration_does_not_change_the_owner(is_ours):
    made = adopted("1.37.1", "current containerd.io")
    made.facts["w1"]["theirs"] |= {"containerd_repository": is_ours, "containerd_cgroupfs": True}
    assert made.plan()["hosts"]["w1"]["unmanaged_runtime"] != is_ours


def test_a_take_over_keeps_the_snapshotter():
    made = adopted("1.37.1", "current containerd.io").unset("kube_containerd_config")
    made.facts["w1"]["theirs"]["containerd_snapshotter"] = "zfs"
    config = render("container_runtime", "__container_runtime_config", quorum_host=made.plan()["hosts"]["w1"])
    assert config["plugins"]["io.containerd.cri.v1.images"]["snapshotter"] == "zfs"


def upgrading(made, version):
    made.set("kube_version", version).purpose = "upgrade"
    return made


def test_an_old_runtime_stops_an_upgrade_unless_it_is_handed_over():
    made = upgrading(adopted("1.33.4"), "1.34.3")
    (error,) = errors(made)
    assert (error[:5], "kube_adopt_containerd" in error) == ("E0512", True)
    assert errors(made.set("kube_adopt_containerd", True)) == []
    assert made.plan()["etcd_upgrade"]["intermediate_tag"] == "3.5.32-0"


def test_cgroup_v1_stops_the_upgrade_to_1_35():
    made = upgrading(adopted("1.34.3", "tarball"), "1.35.12")
    made.facts["w1"]["cgroup_version"] = 1
    assert [line[:5] for line in errors(made)] == ["E0817"]


@pytest.mark.parametrize("trait", NETWORKS)
def test_an_upgrade_warns_of_an_old_unmanaged_cni(trait):
    assert "W0531" in {one.code for one in findings(upgrading(adopted("1.32.3", "tarball", trait), "1.33.4"))}


@pytest.mark.parametrize(
    ("version", "variables", "code"),
    [
        ("1.31.14", {}, "E0503"),
        ("1.32.3", {"kube_upgrade_trial": True}, "E0521"),
        ("1.31.4", {"kube_hardening": "cis"}, "E0533"),
    ],
)
def test_what_1_31_cannot_do_is_refused(version, variables, code):
    made = upgrading(adopted(runtime="tarball"), version)
    for name, value in variables.items():
        made.set(name, value)
    assert [line[:5] for line in errors(made)] == [code]


def test_an_older_cluster_gets_the_manual_route():
    cluster = cluster_of(manual_cluster("1.31.4", "distribution", "plain"))
    cluster.api.stored.cluster["kubernetesVersion"] = "v1.29.4"
    (finding,) = obstacles.of_cluster(cluster)
    assert "1.30, then 1.31" in finding.fix


def test_the_report_fits_one_screen_and_names_what_is_urgent():
    hosts = cluster_of(manual_cluster("1.31.4", "distribution", "plain")).hosts
    workers = {f"w{number}": replace(hosts["w1"], days_valid=12) for number in range(500)}
    lines = report.overview(Cluster({**hosts, **workers, "lb1": survey.Survey()}), world.TODAY)
    assert (len(lines) <= 22, max(map(len, lines)) <= 120) == (True, True)
    assert all(text in "\n".join(lines) for text in ("in 12 days", "2025-10-28", "3.5.32", "containerd 1.6.20", "lb1"))


def test_the_defaults_are_turned_off_explicitly_and_the_reported_lines_turn_them_on():
    facts = manual_cluster("1.37.1", "current containerd.io", "plain")
    cluster = cluster_of(facts)
    made, lines = with_inventory(cluster, facts), report.overview(cluster, world.TODAY)
    reported = yaml.safe_load("\n".join(line.partition(" (")[0] for line in lines if line.startswith("  kube_")))
    assert reported == {name: one for name, one in world.WITHOUT_DEFAULTS.items() if name != "kube_network_policies"}
    assert {name: made.raw.values["cp1"][name] for name in reported} == reported
    assert not (made.plan()["encryption"]["encrypt"] or made.plan()["kubelets"])
    for name in reported:
        made.unset(name)
    assert made.context.inventory.kept.keys() == reported.keys()  # until the adoption has finished
    for one in facts.values():
        one["theirs"]["managed"] = True
    plan = made.plan()
    assert (errors(made), plan["encryption"]["encrypt"], "w1" in plan["kubelets"]) == ([], True, True)
    assert plan["changes"]["w1"] == ["kubelet"]


def test_a_control_that_the_cluster_has_is_not_turned_off():
    facts = manual_cluster("1.37.1", "current containerd.io", "plain")
    facts["cp1"]["configuration"]["components"]["kube-apiserver"].append("--audit-policy-file=/etc/audit.yaml")
    left_off = description.defaults_left_off(cluster_of(facts))
    assert left_off.keys() == {"kube_encrypt_secrets", "kube_verify_kubelets", "kube_host_protections"}


@pytest.mark.parametrize(("runtime", "count"), [("distribution", 1), ("tarball", 0)])
def test_a_containerd_that_blocks_the_next_upgrade_is_urgent(runtime, count):
    lines = report.overview(cluster_of(manual_cluster("1.31.4", runtime, "plain")), world.TODAY)
    urgent = lines[lines.index("Urgent") : lines.index("The adoption changes")]
    assert sum("containerd is too old for Kubernetes 1.32" in line for line in urgent) == count


def test_the_adoption_announces_its_changes_as_the_report_does():
    cluster = cluster_of(manual_cluster("1.31.4", "distribution", "plain"))
    lines = report.announcement(cluster)
    assert lines[0] == "The adoption changes"
    assert "\n".join([*lines, "Stays yours"]) in "\n".join(report.overview(cluster, world.TODAY))


def test_an_interrupted_adoption_has_work_but_is_not_described_again():
    hosts = cluster_of(manual_cluster("1.31.4", "distribution", "plain")).hosts
    cluster = Cluster({**hosts, "w1": replace(hosts["w1"], setup=ExistingSetup(managed=True))})
    assert (cluster.has_work, cluster.is_untouched, cluster.is_finalized) == (True, False, False)


@pytest.mark.parametrize(("operation", "expected"), [("adopt", "127.0.0.1:8443"), ("backup", "10.0.0.11:6443")])
def test_an_adoption_stores_the_new_endpoint(operation, expected):
    made = world.deployed(world.world(1, 1)).set("kube_api_on_localhost", True)
    made.raw.deferred, made.purpose = {"operation": operation}, "maintain"
    assert checks.plan(made.context, checks.Report((), ()))["endpoint"] == expected
