# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whatever adopt.yml writes passes the adoption's checks, renders, and does not block its own route.

Each trait is tried alone, and in random combinations. SEED selects other combinations.
"""

import copy
import json
import os
import random
from dataclasses import asdict, replace

import pytest
import tomllib
import yaml
from ansible_collections.quorum.kubernetes.plugins.action.adoption_plan import parsed
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import survey
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import existing_setup
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.network import SYSTEMD_RESOLVER_FILE
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import documents, drift
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import containerd_edits, toml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import dry_run, obstacles, report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.cluster import Cluster
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import runtimes
from ansible_collections.quorum.kubernetes.tests.unit.adoption import hosts as kubespray
from ansible_collections.quorum.kubernetes.tests.unit.adoption import test_real_clusters as real
from ansible_collections.quorum.kubernetes.tests.unit.checks import test_route, world
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

SEED = os.environ.get("SEED", "1")
CRI, IMAGES = "io.containerd.grpc.v1.cri", "io.containerd.cri.v1.images"
CONTROLLER, SCHEDULER = "kube-controller-manager", "kube-scheduler"
BOTH_DIRECTORIES = f"{survey.REGISTRIES}:/etc/docker/certs.d"
# Excerpts of `containerd config default`.
DEFAULT_1 = f"""version = 2
imports = []
plugin_dir = ""
grpc = {{address = "/run/containerd/containerd.sock", tcp_address = ""}}
[plugins."io.containerd.runtime.v1.linux"]
shim = "containerd-shim"
[[plugins."io.containerd.transfer.v1.local".unpack_config]]
differ = ""
platform = "linux/amd64"
snapshotter = "overlayfs"
[plugins."{CRI}".registry]
config_path = ""
[plugins."{CRI}".containerd.runtimes.runc.options]
SystemdCgroup = false
"""
DEFAULT_2 = f"""version = 3
imports = ["{containerd_edits.DROP_INS}"]
[plugins."{IMAGES}".registry]
config_path = "{BOTH_DIRECTORIES}"
"""
#: These warnings are about the age of the software, or say what the adoption does.
EXPECTED = {"W0611", "W1051", "W1056"}


class Site:
    """A cluster that was built with kubeadm while containerd was at 1.7."""

    def __init__(self, *traits, version="1.34.3", runtime="current containerd.io", base="plain"):
        self.facts = json.loads(json.dumps(real.manual_cluster(version, runtime, base)))
        self.is_containerd_2 = real.RUNTIMES[runtime][1].startswith("2.")
        self.texts = {CONTAINERD.config: DEFAULT_1.replace("= false", "= true")}
        self.arguments, self.warnings = [], set()
        for trait in traits:
            TRAITS[trait](self)
        config = self.texts[CONTAINERD.config]
        for facts in self.facts.values():
            facts["theirs"]["containerd"] = existing_setup.parse_containerd(config)
            facts["theirs"]["containerd_edits"] = containerd_edits.manual_settings(config)
        self.cluster = Cluster({name: self._survey(facts) for name, facts in self.facts.items()})

    def _survey(self, facts):
        host = real.surveyed(facts)
        texts = {**host.texts, survey.CONTAINERD_DEFAULTS: DEFAULT_2 if self.is_containerd_2 else DEFAULT_1}
        flags = facts["configuration"]["kubelet_flags"]
        texts[paths.KUBELET_FLAGS] = f'KUBELET_KUBEADM_ARGS="{" ".join(flags)}"'
        host = replace(host, texts=texts | self.texts, setup=HostFacts.from_json(facts).existing_setup)
        arguments = [f"--config={paths.KUBELET_CONFIG}", *flags, *self.arguments]
        return parsed(replace(host, kubelet_arguments=arguments) if self.arguments else host)

    @property
    def servers(self):
        return [facts for facts in self.facts.values() if facts["cluster"]]

    def flags(self, component, text, is_stored=True):
        for facts in self.servers:
            running = facts["configuration"]["components"][component]
            running += [f"--{flag}" for flag in text.split() if f"--{flag}" not in running]
            section = facts["cluster"]["cluster_configuration"].setdefault(drift.COMPONENTS[component][0], {})
            added = [one for one in kubespray.args(text)["extraArgs"] if one not in section.get("extraArgs", ())]
            section["extraArgs"] = [*section.get("extraArgs", ()), *added * is_stored]

    def kubelets(self, stored, **fields):
        for facts in self.facts.values():
            facts["configuration"]["kubelet"].update(fields)
        for facts in self.servers:
            facts["cluster"]["kubelet_configuration"].update(stored)

    def network(self, warning="", **fields):
        self.warnings.add(warning)
        for facts in self.servers:
            facts["cluster"]["cluster_configuration"]["networking"].update(fields)
            if (proxy := facts["cluster"]["proxy_configuration"]) and "podSubnet" in fields:
                proxy["clusterCIDR"] = fields["podSubnet"]

    def containerd(self, text="", config_path=""):
        config = self.texts[CONTAINERD.config].replace('config_path = ""', f'config_path = "{config_path}"')
        self.texts[CONTAINERD.config] = f"{config}{text}\n"

    def hosts_toml(self, registry, text):
        self.texts[f"{survey.REGISTRIES}/{registry}/hosts.toml"] = text

    def other_config(self):
        config = {**self.facts["w1"]["configuration"]["kubelet"], "maxPods": 90, "failSwapOn": False}
        self.texts["/etc/kubelet.yaml"] = yaml.safe_dump(config)
        self.arguments += ["--config", "/etc/kubelet.yaml"]

    def adopted(self):
        return real.with_inventory(self.cluster, self.facts)

    def value(self, name):
        return self.adopted().inventory.value(name, "w1")

    def report(self):
        return "\n".join(report.overview(self.cluster, world.TODAY))


TRAITS = {
    "mask: IPv4 flag": lambda site: site.flags(CONTROLLER, "node-cidr-mask-size-ipv4=24"),
    "mask: edited IPv4 flag": lambda site: site.flags(CONTROLLER, "node-cidr-mask-size-ipv4=23", is_stored=False),
    "election: scheduler": lambda site: site.flags(SCHEDULER, "leader-elect-lease-duration=30s"),
    "election: controller": lambda site: site.flags(CONTROLLER, "leader-elect-lease-duration=30s"),
    "election: different": lambda site: [
        site.flags(name, f"leader-elect-lease-duration={value}")
        for name, value in ((CONTROLLER, "30s"), (SCHEDULER, "1m"))
    ],
    "stored: not applied": lambda site: site.kubelets({"podPidsLimit": 4096, "maxPods": 250}),
    "resolver: systemd": lambda site: site.kubelets({}, resolvConf=SYSTEMD_RESOLVER_FILE),
    "kubelet: other file": Site.other_config,
    "flags: swap": lambda site: site.arguments.append("--fail-swap-on=false"),
    "flags: cloud": lambda site: site.arguments.extend(["--cloud-provider", "external", "--provider-id=metal://1"]),
    "flags: old": lambda site: [
        facts["configuration"]["kubelet_flags"].extend(["--cgroup-driver=systemd", "--cluster-dns=169.254.20.10"])
        for facts in site.facts.values()
    ],
    "flags: discouraged": lambda site: site.arguments.append("--eviction-hard=memory.available<5%"),
    "tls: inline": lambda site: site.containerd(f'[plugins."{CRI}".registry.configs."r.lan".tls]\nca_file = "/ca"'),
    "registry: inline mirror": lambda site: site.containerd(
        f'[plugins."{CRI}".registry.mirrors."docker.io"]\nendpoint = ["https://m.lan"]'
    ),
    "registry: default list": lambda site: site.containerd(config_path=BOTH_DIRECTORIES),
    "registry: own list": lambda site: site.containerd(config_path=f"/opt/certs.d:{survey.REGISTRIES}"),
    "registry: own directory": lambda site: site.containerd(config_path="/opt/certs.d"),
    "hosts: Docker Hub": lambda site: site.hosts_toml(
        "docker.io", 'server = "https://registry-1.docker.io"\n[host."https://m.lan"]'
    ),
    "hosts: HTTP": lambda site: site.hosts_toml(
        "r.lan:5000",
        'server = "http://r.lan:5000"\n[host."http://r.lan:5000"]\n'
        'capabilities = ["pull", "resolve", "push"]\nskip_verify = true',
    ),
    "unpack: second snapshotter": lambda site: site.containerd(
        '[[plugins."io.containerd.transfer.v1.local".unpack_config]]\nplatform = "linux/amd64"\nsnapshotter = "zfs"'
    ),
    "cidr: contains the hosts": lambda site: site.network("W0304", podSubnet="10.0.0.0/16"),
    "cidr: contains the Services": lambda site: site.network("W0303", podSubnet="10.96.0.0/11"),
    "cidr: one node CIDR": lambda site: site.network("W0308", podSubnet="192.168.0.0/24"),
    "cidr: two node CIDRs": lambda site: site.network("W0309", podSubnet="192.168.0.0/23"),
}


def label(finding):
    return str(finding)[:5]


def check(made, is_converted=True):
    facts = {name: HostFacts.from_json(one) for name, one in made.facts.items()}
    return dry_run.check(made.raw, facts, is_converted, world.TODAY, world.NOW).findings


def route_errors(made, target="1.37.3"):
    made.set("kube_version", target).set("kube_confirm_upgrade", made.inventory.text("kube_cluster_name"))
    made.purpose = "upgrade"
    decision = test_route.decide(made)
    assert decision.steps
    return [str(one) for one in (*decision.report.errors, *decision.obstacles)]


def assert_usable(site):
    made = site.adopted()
    assert [str(one) for one in check(made) if label(one) not in EXPECTED | site.warnings] == []
    plan = made.plan()
    assert documents.to_text(plan["configuration"])
    assert not {CONTROLLER, SCHEDULER, "kube-apiserver"} & {one for parts in plan["changes"].values() for one in parts}
    config = runtimes.containerd_config(made.inventory, "w1")
    assert tomllib.loads(toml.dump(config)) == config
    if (
        site.cluster.version < "1.36"
        and site.cluster.hosts["w1"].containerd_version == "2.3.7"
        and site.cluster.is_stacked
    ):
        # The cluster as the adoption leaves it.
        stored = drift.to_store(
            made.context.facts["cp1"].stored_config, drift.desired_configuration(plan["configuration"])
        )
        for found in world.clusters(made):
            found["cluster_configuration"] = stored.cluster
        for name in (name for name in made.facts if not plan["hosts"][name]["unmanaged_runtime"]):
            made.facts[name]["theirs"] = {"managed": True, "containerd_managed": True}
        assert route_errors(made) == []


@pytest.mark.parametrize("trait", TRAITS)
def test_each_trait_gives_a_usable_inventory(trait):
    assert_usable(Site(trait))


@pytest.mark.parametrize("number", range(40))
def test_any_combination_gives_a_usable_inventory(number):
    draw = random.Random(f"{SEED} {number}")
    traits = {name.partition(":")[0]: name for name in draw.sample(sorted(TRAITS), 6)}  # one of each kind
    base = draw.choice([name for name in real.TRAITS if name not in ("stored flags", "no pod CIDR", *real.NETWORKS)])
    if "cidr" in traits:
        traits.pop("mask", None)
    options = {"version": draw.choice(real.VERSIONS), "runtime": draw.choice(sorted(real.RUNTIMES)), "base": base}
    print(*traits.values(), options, sep="\n")
    assert_usable(Site(*traits.values(), **options))


@pytest.mark.parametrize(
    ("version", "etcd"), [("1.31.4", "3.5.16"), ("1.33.4", "3.5.21"), ("1.34.3", "3.5.26"), ("1.35.12", "3.6.10")]
)
def test_the_inventory_of_a_kubespray_cluster_does_not_block_its_route(version, etcd):
    cluster = copy.deepcopy(kubespray.cluster())
    cluster.api.stored.cluster["kubernetesVersion"], cluster.api.etcd["versions"] = f"v{version}", [etcd]
    for node in cluster.api.nodes:
        node["version"] = version
    made = real.with_inventory(cluster, {name: world.bare(name, ip) for name, ip in kubespray.ADDRESSES.items()})
    assert [str(one) for one in check(made, is_converted=False) if one.severity == "E"] == []
    world.deployed(made, version, etcd)
    for found in world.clusters(made):
        found["cluster_configuration"]["etcd"].setdefault("local", {})["imageTag"] = f"{etcd}-0"  # as adopt.yml does
    assert [str(one) for one in check(made) if one.severity == "E" or one.code in ("W0528", "W1025")] == []
    assert made.plan()["etcd"]["version"][:3] == etcd[:3]
    assert route_errors(made) == []


def test_the_tools_match_an_older_etcd_while_the_cluster_is_down():
    made = world.deployed(world.world().set("kube_version", "1.34.3"), "1.34.3")
    derived = {"kubernetesVersion": "v1.34.3", "etcd": {"local": {"imageTag": "3.5.26-0"}}}
    for name in made.inventory.control_planes:
        made.facts[name]["cluster"] = {"running_configuration": derived}
    assert made.plan()["etcd"]["version"].startswith("3.5.")


def test_the_checks_of_the_adoption_and_of_cluster_yml_are_reported_together():
    made = Site("election: scheduler").adopted().unset("kube_scheduler_extra_args")
    made.facts["w1"]["os"] |= {"id": "amzn", "pretty": "Amazon Linux"}
    errors = {one.code: one.problem for one in check(made) if one.severity == "E"}
    assert (sorted(errors), "Debian" in errors["E0809"]) == (["E0809", "E1050"], True)
    del made.facts["w1"]
    assert "E1015" in {one.code for one in check(made)}


def test_an_inventory_of_ones_own_must_have_the_stored_kubelet_settings():
    assert [line[:5] for line in real.errors(Site("stored: not applied").adopted())] == ["E1050"]


def test_the_report_names_the_stored_settings_that_no_kubelet_has():
    site = Site("stored: not applied")
    assert site.value("kube_kubelet_config") == {"maxPods": 200}
    assert "maxPods: 250, podPidsLimit: 4096" in site.report()
    assert drift.KUBELET_MAP not in Site().report()


def test_the_defaults_of_an_earlier_containerd_are_not_copied():
    assert Site().value("kube_containerd_config") == {}


@pytest.mark.parametrize("runtime", ["distribution", "current containerd.io"])
@pytest.mark.parametrize("trait", ["registry: inline mirror", "registry: default list"])
def test_a_default_config_path_does_not_disable_the_mirrors(trait, runtime):
    assert "config_path" not in str(Site(trait, runtime=runtime).value("kube_containerd_config"))


def test_another_list_of_registry_directories_keeps_working():
    assert Site("registry: own list").value("kube_containerd_config")["plugins"][IMAGES]["use_local_image_pull"] is True


@pytest.mark.parametrize(
    ("trait", "mirrors"),
    [("hosts: Docker Hub", {"docker.io": ["https://m.lan"]}), ("hosts: HTTP", {"r.lan:5000": ["http://r.lan:5000"]})],
)
def test_common_hosts_files_become_mirrors(trait, mirrors):
    assert Site(trait).value("kube_registry_mirrors") == mirrors


def test_the_kubelets_settings_come_from_the_file_that_it_reads():
    site = Site("kubelet: other file")
    assert (site.value("kube_kubelet_config")["maxPods"], site.value("kube_swap_off")) == (90, False)
    assert "/etc/kubelet.yaml" in site.report()


def test_the_kubelets_flags_come_from_its_command_line():
    site = Site("flags: swap", "flags: cloud")
    flags = {one["name"]: one["value"] for one in site.value("kube_kubelet_extra_args")}
    assert (flags, site.value("kube_swap_off")) == ({"fail-swap-on": "false", "cloud-provider": "external"}, False)
    assert "provider-id" in site.report()
    assert Site("flags: old").value("kube_kubelet_config")["clusterDNS"] == ["169.254.20.10"]


def test_the_survey_reads_the_running_kubelet(tmp_path):
    for path, text in {
        "proc/7/cmdline": "/usr/bin/kubelet\0--config\0/etc/k.yaml\0",
        "etc/k.yaml": "maxPods: 9",
    }.items():
        (tmp_path / path).parent.mkdir(parents=True)
        (tmp_path / path).write_text(text)
    runner = FakeRunner().on("systemctl show kubelet.service", Result(0, "7\n")).on("dpkg-query")
    host = parsed(survey.read(runner, Disk(str(tmp_path))))
    assert host.documents[host.kubelet_config_path] == {"maxPods": 9}


def test_new_nodes_get_the_runtime_of_all_others_and_their_own_resolver():
    described = real.description.describe(Site("resolver: systemd", runtime="CRI-O").cluster)
    assert described.variables["kube_container_runtime"] == "crio"
    assert "resolvConf" not in str(asdict(described))


@pytest.mark.parametrize(("trait", "codes"), [("cidr: contains the hosts", []), ("flags: swap", ["E0304"])])
def test_a_node_may_join_inside_the_pod_cidr_only_if_others_are_there(trait, codes):
    made = Site(trait).adopted().set("kube_allow_resolver_in_ranges", True)
    made.add("w2", "192.168.0.9" if codes else "10.0.0.22").group("kube_node", "w1", "w2")
    made.raw.values["w2"] = made.raw.values["w1"]
    assert [line[:5] for line in real.errors(made)] == codes


@pytest.mark.parametrize(("component", "flag"), [("etcd", "listen-metrics-urls"), (SCHEDULER, "bind-address")])
def test_a_flag_with_each_hosts_address_is_named(component, flag):
    facts = real.manual_cluster("1.34.3", "tarball", "plain")
    for one in (one for one in facts.values() if one["cluster"]):
        one["configuration"]["components"][component].append(f"--{flag}={one['addresses'][0]['address']}")
    found = obstacles.of_cluster(real.cluster_of(facts))
    assert {(one.code, flag in one.problem, "0.0.0.0" in one.fix) for one in found} == {("E1323", True, True)}


def test_the_report_says_what_happens_to_the_users_static_pods():
    hosts, pod = Site().cluster.hosts, f"{paths.MANIFESTS}/kube-vip.yaml"
    cp1 = replace(hosts["cp1"], own_files=[pod], files={"/etc/kubernetes/encryption.yaml": ""})
    notes = report.notes(Cluster({**hosts, "cp1": cp1}))
    assert (sum("kept in repairs and backups" in line for line in notes), "Keep a copy" in str(notes)) == (2, False)
