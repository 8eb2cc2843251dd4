"""The roles and the Python code agree on containerd's names and paths."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils.host.runtime import CONTAINERD
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load

from tools.collection_link import ROOT


def test_the_roles_install_and_configure_this_runtime() -> None:
    role = ROOT / "roles/container_runtime"
    variables = load(role / "vars/main.yml")
    assert load(role / "defaults/main.yml")["container_runtime_socket"] == CONTAINERD.cri_socket
    assert variables["__container_runtime_files"][0]["path"] == CONTAINERD.config
    assert variables["__container_runtime_settings"]["services"][0]["name"] == CONTAINERD.service

    packages = load(ROOT / "roles/kube_packages/vars/main.yml")
    assert CONTAINERD.package in packages["__kube_packages_held"]
    assert {CONTAINERD.config.rpartition("/")[0], CONTAINERD.data_directory} <= set(
        packages["__kube_packages_containerd_leftovers"]
    )
