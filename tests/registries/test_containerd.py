# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A standalone containerd pulls from private registries with the files that the collection writes."""

from __future__ import annotations

import json
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import images, toml

from lab import build, sources
from tests.registries.node import RELEASE, configure
from tests.support.servers import token_service
from tests.support.servers.registries import (
    IMAGE,
    KINDS,
    PASSWORD,
    USERNAME,
    Registries,
    kubeadm_config,
    kubeadm_images,
)
from tests.support.waiting import wait_until


@dataclass(frozen=True)
class Containerd:
    root: Path

    @property
    def socket(self) -> str:
        return f"unix://{self.root}/containerd.sock"

    def crictl(self, *arguments: str) -> str:
        """The error message, or "" on success."""
        program = str(build.programs(sources.crictl()) / "crictl")
        command = [program, *images.crictl(self.socket)[1:], "--timeout=30s", *arguments]
        done = subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)
        return done.stderr or "failed" if done.returncode else ""

    def pull(self, registry: str, *options: str) -> str:
        return self.crictl("pull", *options, f"{registry}/{IMAGE}")


@pytest.fixture(params=[False, True], ids=["transfer service", "local pull"])
def containerd(request: pytest.FixtureRequest, served: Registries) -> Iterator[Containerd]:
    with tempfile.TemporaryDirectory() as root:  # tmp_path is too long for a socket
        runtime = {"runtime_type": "io.containerd.runc.v2", "runtime_path": "/bin/false"}  # no container starts
        plugins = {
            "io.containerd.cri.v1.images": {
                "snapshotter": "native",
                "use_local_image_pull": request.param,
                "pinned_images": {"sandbox": f"{served.names['token']}/{IMAGE}"},
                "registry": {"config_path": f"{root}/certs.d"},
            },
            "io.containerd.cri.v1.runtime": {
                "enable_cdi": False,
                "cni": {"conf_dir": f"{root}/cni"},
                "containerd": {"runtimes": {"runc": runtime}},
            },
            "io.containerd.nri.v1.nri": {"disable": True},
            "io.containerd.internal.v1.opt": {"path": f"{root}/opt"},
        }
        settings = {"version": 3, "imports": [], "root": f"{root}/root", "state": f"{root}/state", "plugins": plugins}
        sockets = {"grpc": {"address": f"{root}/containerd.sock"}, "ttrpc": {"address": f"{root}/ttrpc.sock"}}
        unpack = (
            '[[plugins."io.containerd.transfer.v1.local".unpack_config]]\nplatform = "linux"\nsnapshotter = "native"'
        )
        Path(root, "config.toml").write_text(toml.dump(settings | sockets) + unpack)
        program, daemon = build.programs(sources.containerd()) / "containerd", Containerd(Path(root))
        with subprocess.Popen([program, "--log-level=warn", "--config", f"{root}/config.toml"]) as process:
            try:
                wait_until(
                    lambda: "" if Path(root, "containerd.sock").exists() else "no socket",
                    timeout=30,
                    what="containerd",
                    interval=0.1,
                )
                wait_until(lambda: daemon.crictl("images"), timeout=30, what="the CRI", interval=0.1)
                yield daemon
            finally:
                process.kill()


def empty_registry(received: list[str | None]) -> type[BaseHTTPRequestHandler]:
    """Has no images, and records the credentials that it gets."""

    class Handler(BaseHTTPRequestHandler):
        def do_HEAD(self) -> None:
            received.append(self.headers["Authorization"])
            self.send_error(404)

    return Handler


@pytest.mark.parametrize("kind", KINDS)
def test_pulls_work_only_while_there_are_credentials(containerd: Containerd, served: Registries, kind: str) -> None:
    name = served.names[kind]
    configure(containerd.root, {name: {"ca": served.settings[name]["ca"]}}, step="none")
    assert containerd.pull(name) != ""
    configure(containerd.root, served.settings)
    assert containerd.pull(name) == ""
    configure(containerd.root, {})
    assert containerd.pull(name) != ""
    assert list(containerd.root.glob("certs.d/*")) == []


@pytest.mark.parametrize("kind", KINDS)
def test_a_mirror_and_its_registry_do_not_share_credentials(
    containerd: Containerd, served: Registries, kind: str
) -> None:
    name = served.names[kind]
    received: list[str | None] = []
    with token_service.serve("127.0.0.1", empty_registry(received), served.server_pem) as url:
        other = url.removeprefix("https://")
        settings = {**served.settings, other: {"ca": served.settings[name]["ca"]}}
        configure(containerd.root, settings, {other: [f"https://{name}"], "_default": [url]})
        assert (containerd.pull(other), received) == ("", [])
        assert containerd.crictl("pull", f"{other}/missing:1") != ""
        assert received == [None]
        assert (containerd.pull(name), set(received[1:])) == ("", {None})


def test_credentials_are_not_sent_over_http(containerd: Containerd) -> None:
    received: list[str | None] = []
    with token_service.serve("127.0.0.1", empty_registry(received)) as url:
        name = url.removeprefix("http://")
        assert configure(containerd.root, {name: {"username": USERNAME, "password": PASSWORD}}, {name: [url]})[
            "changed"
        ]
        assert containerd.pull(name) != ""
    assert received == [None]


@pytest.mark.parametrize("kind", ["basic", "token"])
def test_a_pull_secret_works_if_the_nodes_password_is_rejected(
    containerd: Containerd, served: Registries, kind: str
) -> None:
    name = served.names[kind]
    configure(containerd.root, {name: served.settings[name] | {"password": "expired"}}, step="none")
    assert containerd.pull(name) != ""
    assert containerd.pull(name, "--creds", f"{USERNAME}:{PASSWORD}") == ""


def test_the_sandbox_image_is_pulled(containerd: Containerd, served: Registries) -> None:
    pod, image = containerd.root / "pod.json", f"{served.names['token']}/{IMAGE}"
    host_network = {"security_context": {"namespace_options": {"network": 2, "ipc": 2}}}
    pod.write_text(json.dumps({"metadata": {"name": "a", "namespace": "a", "uid": "a"}, "linux": host_network}))
    containerd.crictl("runp", str(pod))
    assert containerd.crictl("inspecti", image) != ""
    configure(containerd.root, served.settings)
    containerd.crictl("runp", str(pod))
    assert containerd.crictl("inspecti", image) == ""


def test_kubeadm_pulls_its_images(containerd: Containerd, served: Registries) -> None:
    configure(containerd.root, served.settings)
    name, kubeadm = served.names["basic"], build.programs(sources.kubernetes(RELEASE)) / "kubeadm"
    config = kubeadm_config(name, RELEASE.kubernetes, containerd.socket)
    command = [str(kubeadm), "config", "images", "pull", "--config", "/dev/stdin"]
    done = subprocess.run(command, input=config, stdout=subprocess.PIPE, text=True, timeout=120, check=True)
    assert done.stdout.count(f"Pulled {name}/") == len(kubeadm_images(RELEASE))
