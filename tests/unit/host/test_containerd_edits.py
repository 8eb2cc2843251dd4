"""Manual changes of config.toml are told apart from what the inventory wrote. tomllib is the oracle."""

from __future__ import annotations

import pytest
import tomllib
from ansible_collections.quorum.kubernetes.plugins.module_utils.host import containerd_edits as edits
from ansible_collections.quorum.kubernetes.plugins.module_utils.host import toml
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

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
    """The record and the settings of the file that the role writes."""
    record, settings = render(
        "container_runtime",
        "[__container_runtime_record, __container_runtime_config]",
        container_runtime_config=config,
    )
    return f"{record}\n{toml.dump(settings)}"


def test_manual_settings_are_read_as_toml_means_them():
    assert edits.manual(NVIDIA) == tomllib.loads(NVIDIA)
    assert edits.names(edits.manual(NVIDIA)) == ["runtime nvidia", "default runtime nvidia", "import /opt/gpu/*.toml"]


def test_version_2_of_the_format_is_translated():
    assert edits.manual(NVIDIA.replace("cri.v1.runtime", "grpc.v1.cri")) == tomllib.loads(NVIDIA)


@pytest.mark.parametrize("config", [{}, tomllib.loads(NVIDIA), tomllib.loads(NVIDIA.partition("# for all pods")[0])])
def test_nothing_that_the_role_wrote_is_manual(config):
    assert edits.manual(written(config)) == {}


def test_the_proposed_inventory_keeps_everything():
    found = edits.manual(NVIDIA)
    assert (edits.dropped(found, {}), edits.dropped(found, found)) == (found, {})


def test_credentials_are_never_a_fact():
    auth = '[plugins."io.containerd.cri.v1.images".registry.configs."r.example.com".auth]\npassword = "hunter2"\n'
    assert edits.manual(auth) == {}
