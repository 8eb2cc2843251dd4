"""The roles and the Python code agree on the runtimes, and only their back ends tell them apart."""

from __future__ import annotations

import re

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD, RUNTIMES
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, texts
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


def test_the_roles_install_and_configure_this_runtime() -> None:
    role = ROOT / "roles/container_runtime"
    variables = load(role / "vars/main.yml")
    assert variables["__container_runtime_files"][0]["path"] == CONTAINERD.config
    assert variables["__container_runtime_settings"]["services"][0]["name"] == CONTAINERD.service

    packages = load(ROOT / "roles/kube_packages/vars/main.yml")
    assert CONTAINERD.package in packages["__kube_packages_held"]
    assert {CONTAINERD.config.rpartition("/")[0], CONTAINERD.data_directory} <= set(
        packages["__kube_packages_containerd_leftovers"]
    )


@pytest.mark.parametrize("name", RUNTIMES)
def test_the_roles_use_the_socket_of_the_hosts_runtime(name: str) -> None:
    for role, expression in (
        ("container_runtime", "container_runtime_socket"),
        ("worker", "__worker_settings.node.cri_socket"),
        ("control_plane", "__control_plane_settings.node.cri_socket"),
    ):
        assert render(role, expression, kube_container_runtime=name) == RUNTIMES[name].cri_socket


@pytest.mark.parametrize(("name", "is_removed"), [("containerd", True), ("docker", False)])
def test_a_reset_keeps_what_docker_runs_on(name: str, is_removed: bool) -> None:
    expression = "__kube_packages_absent | map(attribute='name') + __kube_packages_absent_repositories"
    removed = render("kube_packages", expression, kube_container_runtime=name)
    assert [one in removed for one in ("kubelet", "containerd.io", "containerd")] == [True, is_removed, is_removed]


def files_with(pattern: str) -> set[str]:
    return {
        re.sub(r"^plugins/\w+_utils/", "", path)
        for path, text in texts(".py", ".yml", ".j2")
        if path.startswith(("plugins/", "roles/", "playbooks/")) and not path.endswith("argument_specs.yml")
        if re.search(pattern, text)
    }


def test_only_the_back_ends_and_their_data_ask_which_runtime_a_host_has() -> None:
    names = r"""\bDOCKER\b|["']docker["']|cri-docker(d\.sock|\b)|docker_nodes|kube_container_runtime"""
    comparisons = r"""(==|!=|\bis|\bis not) (\w+\.)?(CONTAINERD\b|["']containerd["'](?! else path))"""
    comparisons += r"|runtime(\.\w+)* (==|!=)|quorum_runtime(_name|\.backend\.)"
    assert files_with(f"{names}|{comparisons}") == {
        *("_host/runtime.py", "_runtime/runtime_backends.py", "_runtime/docker.py", "_runtime/cri_dockerd.py"),
        *("_plan/container_runtime.py", "_checks/docker.py", "_inventory/variables.py"),
        *("_bundle/build.py", "_bundle/needs.py"),  # warn of Docker Engine, and refuse it
        *("roles/decisions/defaults/main.yml", "roles/decisions/vars/main.yml"),
    }


def test_the_socket_of_containerd_is_only_a_default() -> None:
    assert files_with(r"containerd\.sock|CONTAINERD\.(socket|cri_socket|crictl)") == {
        *("_host/runtime.py", "roles/decisions/vars/main.yml", "roles/container_runtime/defaults/main.yml"),
        *("_host/options.py", "plugins/modules/container_images.py", "_kubeadm/documents.py"),
        *("_adoption/survey.py", "_adoption/containerd.py"),  # the kubelet's default; only containerd is handed over
        *("plugins/modules/host_bundle.py", "plugins/modules/host_reset.py"),  # bundles support no other runtime
        "_kubespray/runtime_settings.py",  # a default of config.toml, which the inventory need not repeat
    }
