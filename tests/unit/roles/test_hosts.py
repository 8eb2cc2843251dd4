# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What the roles of a host write: kernel, packages, container runtime, kubeconfig."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import registry_mirrors, sandboxes
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


def _content(path: str, **given: Any) -> str:
    """What the role `node` writes there."""
    [text] = [
        file["content"]
        for file in render("node", "__node_files + __node_router_files", **given)
        if file["path"] == path
    ]
    return str(text)


def test_kernel_modules_are_loaded_at_boot() -> None:
    lines = _content("/etc/modules-load.d/90-kubernetes.conf").splitlines()
    assert lines[-2:] == ["overlay", "br_netfilter"]


def _node_settings(made: World, plugin: str, *managers: str, **given: Any) -> Any:
    made.set("kube_network_plugin", plugin).facts["w1"].setdefault("theirs", {})["network_managers"] = list(managers)
    return render("node", "__node_settings", quorum_host=made.plan()["hosts"]["w1"], **given)


def _network_files(settings: Any) -> list[str]:
    return [file["path"] for file in settings["files"] if "network" in file["path"].lower()]


def test_a_new_node_loads_vxlan_if_the_cni_plugin_needs_it() -> None:
    new, running = _node_settings(world(), "flannel"), _node_settings(deployed(), "flannel")
    assert "vxlan" in new["kernel_modules"]
    assert new["files"][0] == running["files"][0], "the second run must not rewrite modules-load.d"
    native = _node_settings(world().set("kube_cilium_values", {"routingMode": "native"}), "cilium")
    assert all("vxlan" not in one["kernel_modules"] for one in (running, native, _node_settings(world(), "none")))


def test_network_manager_is_configured_on_debian_and_reloaded_only_on_a_new_node() -> None:
    new, running = (_node_settings(made, "flannel", "NetworkManager") for made in (world(), deployed()))
    assert _network_files(new) == _network_files(running) == ["/etc/NetworkManager/conf.d/90-kubernetes.conf"]
    assert new["services"] == [{"name": "NetworkManager", "reload_on": _network_files(new)}]
    assert running["services"] == []
    assert _network_files(_node_settings(world(), "flannel")) == []


@pytest.mark.parametrize("managers", [(), ("NetworkManager",)])
def test_red_hat_always_configures_network_manager(managers: tuple[str, ...]) -> None:
    settings = _node_settings(deployed(), "flannel", *managers, node_os_family="redhat")
    assert (len(_network_files(settings)), [one["name"] for one in settings["services"]]) == (1, ["NetworkManager"])


def test_networkd_keeps_the_routing_rules_of_the_cni_plugin_without_a_restart() -> None:
    settings = _node_settings(world(), "cilium", "systemd-networkd")
    [content] = [file["content"] for file in settings["files"] if file["path"] in _network_files(settings)]
    assert content.splitlines()[-2:] == ["[Network]", "ManageForeignRoutingPolicyRules=no"]
    assert settings["services"] == []
    assert _network_files(_node_settings(world(), "flannel", "systemd-networkd")) == []


def test_ipvs_brings_its_modules() -> None:
    assert render("node", "__node_modules", kube_proxy_mode="ipvs")[:3] == ["overlay", "br_netfilter", "ip_vs"]


def test_ipv6_is_forwarded_only_where_pods_have_it() -> None:
    name = "net.ipv6.conf.all.forwarding"
    assert name not in render("node", "__node_all_sysctls")
    assert render("node", "__node_all_sysctls", kube_pod_subnet="10.244.0.0/16,fd00::/56")[name] == 1


def test_a_host_that_forwards_ipv6_keeps_the_routes_that_it_learned() -> None:
    given = {"kube_pod_subnet": "10.244.0.0/16,fd00::/56", "node_router_interfaces": ["eth0", "eth1.7"]}
    sysctls = render("node", "__node_settings.sysctls", **given)
    learned = ["net/ipv6/conf/eth0/accept_ra", "net/ipv6/conf/eth1.7/accept_ra"]
    assert list(sysctls)[:2] == learned, "the kernel forgets the routes when forwarding begins"
    assert [sysctls[name] for name in learned] == [2, 2]
    assert "net/ipv6/conf/eth1.7/accept_ra = 2" in _content("/etc/sysctl.d/90-kubernetes-routers.conf", **given)
    assert render("node", "__node_router_sysctls", node_router_interfaces=["eth0"]) == {}


def test_sysctls_are_set_for_protect_kernel_defaults() -> None:
    name = "vm.overcommit_memory"
    assert name not in render("node", "__node_all_sysctls")
    protected = render("node", "__node_all_sysctls", kube_kubelet_config={"protectKernelDefaults": True})
    assert protected[name] == 1


def test_the_users_sysctls_win() -> None:
    text = _content("/etc/sysctl.d/90-kubernetes.conf", node_sysctls={"net.ipv4.ip_forward": 0, "vm.swappiness": 10})
    assert "net.ipv4.ip_forward = 0" in text
    assert "vm.swappiness = 10" in text


def test_containerd_uses_systemd_and_the_pause_image_of_kubeadm() -> None:
    given = {"container_runtime_sandbox_image": "registry.k8s.io/pause:1"}
    config = render("container_runtime", "__container_runtime_config", **given)
    plugins = config["plugins"]
    runc = plugins["io.containerd.cri.v1.runtime"]["containerd"]["runtimes"]["runc"]
    assert config["version"] == 3
    assert runc["options"] == {"SystemdCgroup": True}
    assert plugins["io.containerd.cri.v1.images"]["pinned_images"] == {"sandbox": "registry.k8s.io/pause:1"}


def test_the_users_containerd_settings_are_merged() -> None:
    mine = {"plugins": {"io.containerd.cri.v1.runtime": {"restrict_oom_score_adj": True}}}
    config = render("container_runtime", "__container_runtime_config", kube_containerd_config=mine)
    runtime = config["plugins"]["io.containerd.cri.v1.runtime"]
    assert runtime["restrict_oom_score_adj"] is True
    assert runtime["containerd"]["default_runtime_name"] == "runc"


def test_the_purged_mirror_files_are_those_that_the_filter_writes() -> None:
    purge = render("container_runtime", "__container_runtime_settings.purge[0]")
    folder = purge["pattern"].removesuffix("/*/hosts.toml")
    (file,) = registry_mirrors.hosts_files({"docker.io": ["http://mirror"]}, folder)
    assert file["content"].splitlines()[0] == purge["first_line"]
    assert file["path"] == f"{folder}/docker.io/hosts.toml"


def test_containerd_uses_the_proxy_and_the_next_run_without_one_removes_it() -> None:
    given = {"kube_http_proxy": "http://me:hunter2@10.9.9.9:3128", "kube_no_proxy": "mirror.example.com"}
    settings, unit = render("container_runtime", "__container_runtime_proxy_files", **given)
    assert settings["content"].splitlines()[1:] == [
        "http_proxy=http://me:hunter2@10.9.9.9:3128",
        "https_proxy=http://me:hunter2@10.9.9.9:3128",
        "no_proxy=mirror.example.com",
    ]
    assert (settings["mode"], "hunter2" in unit["content"], settings["path"] in unit["content"]) == (
        "0600",
        False,
        True,
    )
    purge = render("container_runtime", "__container_runtime_settings.purge")
    purged = {entry["pattern"]: entry["first_line"] for entry in purge}
    assert all(purged[file["path"]] == file["content"].splitlines()[0] for file in (settings, unit))
    restart_on = render("container_runtime", "__container_runtime_settings.services[0].restart_on")
    assert {settings["path"], unit["path"]} <= set(restart_on), "systemd is reloaded only for a listed drop-in"


@pytest.mark.parametrize("role", ["container_runtime", "host"])
def test_a_task_that_writes_the_proxy_into_a_file_lets_its_module_hide_it(role):
    task = load(ROOT / f"roles/{role}/tasks/main.yml")[-1]
    assert task["quorum.kubernetes.host_setup"]["proxy"] == "{{ quorum_proxy }}"


@pytest.mark.parametrize(
    ("given", "now", "later"),
    [
        ({}, 8, 0),
        ({"kube_packages_only": ["kubeadm"]}, 3, 0),
        ({"kube_packages_only": ["kubeadm"], "kube_packages_fetch": True}, 3, 5),
        ({"kube_packages_node": False}, 1, 0),
    ],
)
def test_packages_are_installed_now_or_fetched_for_later(given, now, later):
    given = {"kube_version": "1.37.1", "kube_packages_more": [{"name": "haproxy"}], **given}
    wanted = render("kube_packages", "__kube_packages_settings", **given)
    assert (len(wanted["packages"]), len(wanted.get("fetch", []))) == (now, later)
    assert wanted["packages"][-1] == {"name": "haproxy"}


def test_a_non_numeric_timeout_reaches_the_module_which_refuses_it():
    given = {"kube_version": "1.37.1", "kube_packages_lock_timeout": "10m"}
    assert render("kube_packages", "__kube_packages_settings.lock_timeout", **given) == "10m"


def test_the_https_proxy_may_differ() -> None:
    given = {"kube_http_proxy": "http://a:1", "kube_https_proxy": "http://b:2"}
    plan = {"hosts": {"h1": {"no_proxy": "10.0.0.0/24"}}}
    expected = {"http_proxy": "http://a:1", "https_proxy": "http://b:2", "no_proxy": "10.0.0.0/24"}
    assert render("etcd", "quorum_proxy", quorum_plan=plan, **given) == expected
    assert render("etcd", "quorum_proxy") == {}


def test_placeholders_of_the_repositories_are_filled_in() -> None:
    kubernetes, containerd = render(
        "kube_packages",
        "__kube_packages_node_repositories",
        kube_packages_version="1.37.1",
        kube_packages_os={"id": "ubuntu", "codename": "noble"},
    )
    assert kubernetes["uris"] == ["https://pkgs.k8s.io/core:/stable:/v1.37/deb/"]
    assert kubernetes["key_url"] == "https://pkgs.k8s.io/core:/stable:/v1.37/deb/Release.key"
    assert containerd["uris"] == ["https://download.docker.com/linux/ubuntu"]
    assert (containerd["suites"], containerd["components"]) == (["noble"], ["stable"])


def test_kubernetes_packages_have_exactly_the_desired_version() -> None:
    packages = render("kube_packages", "__kube_packages_node_packages", kube_packages_version="1.37.1")
    versions = {package["name"]: package.get("version") for package in packages}
    assert versions["kubeadm"] == versions["kubelet"] == versions["kubectl"] == "1.37.1-*"


@pytest.mark.parametrize(
    ("versions", "first"),
    [
        ({"cp1": "1.37.1", "w1": "1.36.3", "w2": "1.36.3"}, "run upgrade.yml to upgrade w1, w2 to 1.37.1"),
        ({"cp1": "1.37.1", "w1": "1.37.1", "w2": "1.37.1", "other": "1.36.3"}, "kubectl --kubeconfig /k get nodes"),
    ],
)
def test_the_end_of_a_run_names_the_nodes_that_an_upgrade_left(versions: dict[str, str], first: str) -> None:
    rendered = render(
        "handover",
        "__handover_summary.next",
        kube_version="1.37.1",
        kube_kubeconfig_path="/k",
        handover_nodes=[{"name": name} for name in ("cp1", "w1", "w2")],
        __handover_health={"nodes": [{"name": name, "version": version} for name, version in versions.items()]},
    )
    assert rendered[0] == first


@pytest.mark.parametrize(("callback", "said"), [("default", True), ("quorum.kubernetes.timeline", False)])
def test_users_without_the_timeline_read_the_summary_too(
    callback: str, said: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", callback)
    given = {"kube_version": "1.37.1", "kube_kubeconfig_path": "/k", "handover_endpoint": "10.0.0.10:6443"}
    task = load(ROOT / "roles/handover/tasks/main.yml")[-1]
    assert render("handover", task["when"][-1], **given) == said
    lines = render("handover", task["ansible.builtin.debug"]["msg"].strip("{} "), **given)
    assert lines[0] == "kubernetes 1.37.1 is running at 10.0.0.10:6443"
    assert lines[-1] == "kubectl --kubeconfig /k get nodes"


def test_the_cni_bypass_of_a_killed_reset_is_removed() -> None:
    assert render("container_runtime", "__container_runtime_settings.absent") == [sandboxes.BYPASS]


def test_the_kubectl_command_at_the_end_of_a_run_can_be_pasted() -> None:
    steps = render("handover", "__handover_summary.next", kube_version="1.37.1", kube_kubeconfig_path="/my site/k")
    assert steps[-1] == "kubectl --kubeconfig '/my site/k' get nodes"


@pytest.mark.parametrize("listed", [["iscsi_tcp", "nbd"], ["overlay", "br_netfilter", "iscsi_tcp", "nbd"]])
def test_the_users_kernel_modules_are_added(listed: list[str]) -> None:
    lines = _content("/etc/modules-load.d/90-kubernetes.conf", node_kernel_modules=listed).splitlines()
    assert [line for line in lines if line and line[0] != "#"] == ["overlay", "br_netfilter", "iscsi_tcp", "nbd"]


@pytest.mark.parametrize("name", ["net.netfilter.nf_conntrack_tcp_be_liberal", "net/nf_conntrack_max"])
def test_a_conntrack_sysctl_loads_its_module(name: str) -> None:
    assert render("node", "__node_modules", node_sysctls={name: 1}) == ["overlay", "br_netfilter", "nf_conntrack"]


def test_a_boolean_sysctl_is_written_as_a_number() -> None:
    given = {"net.ipv4.ip_nonlocal_bind": True, "vm.a": False, "vm.b": "1 2"}
    assert "ip_nonlocal_bind = 1\nvm.a = 0\nvm.b = 1 2\n" in _content(
        "/etc/sysctl.d/90-kubernetes.conf", node_sysctls=given
    )
    sysctls = render("node", "__node_settings.sysctls", node_sysctls=given)
    assert [str(sysctls[name]) for name in given] == ["1", "0", "1 2"]
