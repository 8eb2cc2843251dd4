# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/containerd.py."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, unset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

CONFIG = "kube_containerd_config"
IMAGES, RUNTIME, OLD = "io.containerd.cri.v1.images", "io.containerd.cri.v1.runtime", "io.containerd.grpc.v1.cri"
DIRECTORIES = "/etc/containerd/certs.d/:/etc/docker/certs.d"
MIRRORS = {"docker.io": {"endpoint": ["https://mirror.example.com"]}}
NVIDIA = {"runtime_type": "io.containerd.runc.v2", "options": {"BinaryName": "/bin/nvidia", "SystemdCgroup": True}}


def plugin(name: str, **settings: Any) -> dict[str, Any]:
    """A configuration with the table of one plugin."""
    return {"plugins": {name: settings}}


def of(code: str, wrong: dict[str, Any], text: str) -> Case:
    """A wrong configuration."""
    return Case(code, value(CONFIG, wrong), CONFIG, text, fix=unset(CONFIG))


WRONG = [
    of("E0860", {"disabled_plugins": ["cri"]}, "disabled_plugins"),
    of("E0860", {"disabled_plugins": [OLD]}, OLD),
    of("E0860", {"disabled_plugins": "io.containerd.nri.v1.nri"}, "must be a list"),
    of("E0860", {"required_plugins": ["cri"]}, "required_plugins"),
    of("E0860", {"oom_score": "-999"}, "oom_score"),
    of("E0860", {"version": 5}, "version"),
    of("E0860", {"grpc": {"address": "/run/k8s/containerd.sock"}}, "grpc.address"),
    of("E0860", plugin("io.containerd.server.v1.grpc", address="/run/c.sock"), "/run/containerd/containerd.sock"),
    of("E0860", plugin(IMAGES, registry={"mirrors": MIRRORS}), "kube_registry_mirrors"),
    of("E0860", plugin(IMAGES, image_pull_progress_timeout="300"), "a duration"),
    of("E0860", plugin(RUNTIME, enable_selinux="true"), "true or false"),
    of("W0861", plugin(OLD, containerd={"runtimes": {"nvidia": NVIDIA}}), f'"{RUNTIME}".containerd.runtimes'),
    of("W0861", plugin(OLD, containerd={"snapshotter": "zfs"}), f'"{IMAGES}".snapshotter'),
    of("W0861", plugin(OLD, sandbox_image="registry.example.com/pause:3.10"), "kube_sandbox_image"),
    of("W0861", plugin(OLD, registry={"mirrors": MIRRORS}), "kube_registry_mirrors"),
    of("W0861", plugin("cri", enable_selinux=True), "io.containerd"),
    of("W0861", plugin(RUNTIME, max_concurrent_downloads=5), f'"{IMAGES}".max_concurrent_downloads'),
    of("W0861", plugin(IMAGES, snapshoter="zfs"), "snapshotter"),
    of(
        "W0861", plugin(IMAGES, registry={"configs": {"r.example.com": {"tls": {"ca_file": "/ca"}}}}), "kube_registries"
    ),
    of("W0861", {RUNTIME: {"enable_selinux": True}}, f'plugins."{RUNTIME}"'),
    of("W0861", plugin(RUNTIME, containerd={"default_runtime_name": "nvidia"}), "default_runtime_name"),
    of("W0861", plugin(RUNTIME, containerd={"runtimes": {"crun": {**NVIDIA, "options": {}}}}), "SystemdCgroup"),
    of("W0861", plugin(RUNTIME, containerd={"runtimes": {"runc": {"options": {"SystemdCgroup": False}}}}), "runc"),
    of("W0861", plugin(IMAGES, registry={"config_path": DIRECTORIES}), "use_local_image_pull"),
    of("E0860", {"metrics": {"address": None}}, "metrics.address"),
    of("W0861", plugin(RUNTIME, cni={"conf_dir": "/etc/cni/other"}), "/etc/cni/net.d"),
    Case(
        "W0861",
        both(
            value("kube_registry_mirrors", {"docker.io": ["https://mirror.example.com"]}),
            value(CONFIG, plugin(IMAGES, registry={"config_path": "/etc/docker/certs.d"}), "w1"),
        ),
        f"w1 {CONFIG}",
        "config_path",
        fix=unset(CONFIG),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a GPU runtime": lambda: world().set(
        CONFIG, plugin(RUNTIME, containerd={"default_runtime_name": "nvidia", "runtimes": {"nvidia": NVIDIA}})
    ),
    "gVisor, and an option for runc": lambda: world().set(
        CONFIG,
        plugin(
            RUNTIME,
            containerd={
                "runtimes": {"runsc": {"runtime_type": "io.containerd.runsc.v1"}, "runc": {"options": {"Root": "/r"}}}
            },
        ),
    ),
    "settings of the daemon and of other plugins": lambda: world().set(
        CONFIG,
        {
            "root": "/data/containerd",
            "oom_score": -999,
            "grpc": {"address": "/var/run/containerd/containerd.sock", "gid": 1000},
            "metrics": {"address": "127.0.0.1:1338"},
            "disabled_plugins": ["io.containerd.snapshotter.v1.zfs"],
            "plugins": {"io.containerd.nri.v1.nri": {"disable": False}, OLD: {"stream_idle_timeout": "1h"}},
        },
    ),
    "mirrors in containerd's file, without its directory": lambda: world().set(
        CONFIG, plugin(IMAGES, registry={"config_path": "", "mirrors": MIRRORS})
    ),
    "a second directory of registries": lambda: (
        world()
        .set("kube_registry_mirrors", {"docker.io": ["https://mirror.example.com"]})
        .set(CONFIG, plugin(IMAGES, registry={"config_path": DIRECTORIES}, use_local_image_pull=True))
    ),
}
