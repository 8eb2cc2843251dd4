"""Manual changes of config.toml are told apart from what the inventory wrote. tomllib is the oracle."""

from __future__ import annotations

import pytest
import tomllib
from ansible.template import Templar, trust_as_template
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import containerd_edits as edits
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import toml
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

RUNTIMES = 'plugins."io.containerd.cri.v1.runtime".containerd.runtimes'
NVIDIA = """
imports = ['/opt/gpu/*.toml']
[plugins]
  [plugins.'io.containerd.cri.v1.runtime'.containerd]
    default_runtime_name = 'nvidia'  # for all pods
    [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.nvidia]
      runtime_type = "io.containerd.runc.v2"
      privileged_without_host_devices = false
      pod_annotations = [
        "a[0]", 'b',
      ]
      options.BinaryName = "/usr/bin/nvidia-container-runtime"
"""


def written(config):
    """The file as the role writes it. `render` does not have the filter to_toml."""
    settings = toml.dump(render("container_runtime", "__container_runtime_config", kube_containerd_config=config))
    variables = load(ROOT / "roles/container_runtime/vars/main.yml")
    templar = Templar(variables={"__container_runtime_header": "#", "__container_runtime_toml": settings})
    return templar.template(trust_as_template(variables["__container_runtime_files"][0]["content"]))


def test_manual_settings_match_tomllib():
    assert edits.manual_settings(NVIDIA) == tomllib.loads(NVIDIA)
    assert edits.names(edits.manual_settings(NVIDIA)) == ["imports", "default_runtime_name", "runtimes.nvidia"]


def test_version_2_of_the_format_is_translated():
    assert edits.manual_settings(NVIDIA.replace("cri.v1.runtime", "grpc.v1.cri")) == tomllib.loads(NVIDIA)
    zfs = edits.manual_settings('[plugins."io.containerd.grpc.v1.cri".containerd]\nsnapshotter = "zfs"')
    assert zfs == {"plugins": {"io.containerd.cri.v1.images": {"snapshotter": "zfs"}}}


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ('root = "/data/containerd"', "root"),
        (f'[{RUNTIMES}.runc.options]\nBinaryName = "/usr/bin/crun"', "runtimes.runc.options.BinaryName"),
        (f'[{RUNTIMES}.kata]\nruntime_type = "kata"\noptions = {{ ConfigPath = "/a", N = 1 }}', "runtimes.kata"),
    ],
)
def test_settings_that_affect_workloads_are_manual(text, name):
    found = edits.manual_settings(text)
    assert (found, edits.names(found)) == (tomllib.loads(text), [name])


def test_defaults_are_ignored():
    text = f'root = "/var/lib/containerd"\noom_score = 0\n[{RUNTIMES}.runc.options]\nBinaryName = ""\nIoUid = 0'
    assert edits.manual_settings(text) == {}


@pytest.mark.parametrize("config", [{}, tomllib.loads(NVIDIA)])
def test_only_additions_to_the_managed_file_are_manual(config):
    assert edits.manual_settings(written(config)) == {}
    edited = edits.manual_settings(f'{written(config)}\n[{RUNTIMES}.kata]\nruntime_type = "kata"')
    assert edits.names(edits.lost_settings(edited, config)) == ["runtimes.kata"]


def test_the_proposed_inventory_keeps_everything():
    found = edits.manual_settings(NVIDIA)
    assert (edits.lost_settings(found, {}), edits.lost_settings(found, found)) == (found, {})


def test_registry_is_reported_with_masked_credentials():
    auth = '[plugins."io.containerd.cri.v1.images".registry.configs."r.example.com".auth]\npassword = "hunter2"\n'
    assert edits.names(edits.manual_settings(auth)) == ["registry.configs.r.example.com"]
    assert "hunter2" not in str(edits.manual_settings(auth))


def test_checksum_does_not_cover_credentials():
    def login(password):
        registry = {"configs": {"r.example.com": {"auth": {"password": password}}}}
        return written({"plugins": {"io.containerd.cri.v1.images": {"registry": registry}}})

    assert login("hunter2").replace("hunter2", "hunter3") == login("hunter3")
    assert edits.manual_settings(login("hunter2")) == {}
