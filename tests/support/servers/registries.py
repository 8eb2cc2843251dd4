# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Private registries for tests: docker-registry with Basic authentication, with tokens, and with client certificates.

    with registries.running(inventory) as variables:
        ...  # run cluster.yml with these variables
        registries.verify(inventory, api, variables)

The cluster's own images do not depend on these registries, so it keeps working after they have stopped.
"""

from __future__ import annotations

import base64
import json
import shlex
import shutil
import socket
import subprocess
import tempfile
import uuid
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

from lab import build, oci, sources
from lab.cache import MIRROR
from lab.debian import architecture
from tests.support.clients.kube_api import KubeApi
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_name
from tests.support.servers import token_service
from tests.support.servers.registry_pki import issue
from tests.support.waiting import wait_until

USERNAME, PASSWORD = "robot$nodes", 'Zq7:w"x@9Kv ü$Lm4tR'
AUTH = base64.b64encode(f"{USERNAME}:{PASSWORD}".encode()).decode()
_BCRYPT = "$2a$04$abcdefghijklmnopqrstuu/1Why1Apsc4paHWxmakh2eDGZITQCiO"  # of PASSWORD
KINDS = ("basic", "token", "certificate")
TAG = "v3.7.0"  # kubeadm expects a version in the tag of etcd
IMAGE = f"private/pause:{TAG}"
MIRRORED = "mirrored.invalid"
"""A registry that does not exist: its images can only come from a mirror."""
_LAYOUT = "docker/registry/v2"
_CERTS = "/etc/containerd/certs.d"


@dataclass(frozen=True)
class Registries:
    """`names` has host:port by kind, `settings` is kube_registries, and `server_pem` has the TLS key pair."""

    names: dict[str, str]
    settings: dict[str, dict[str, str]]
    digest: str
    server_pem: Path


@contextmanager
def serve(address: str, program: Path, images: tuple[str, ...] = (IMAGE,)) -> Iterator[Registries]:
    """Run one registry of each kind. All `images` have the same content, which runs `program`."""
    with ExitStack() as stack:
        root = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="quorum-registries-")))
        digest = _push(root, program, images)
        ca = issue("ca")
        server, client = issue("registry", ca, address), issue("node", ca)
        ca_file, pem, users = root / "ca.pem", root / "server.pem", root / "htpasswd"
        ca_file.write_text(ca.certificate_pem)
        pem.write_text(server.certificate_pem + server.key_pem)
        users.write_text(f"{USERNAME}:{_BCRYPT}\n")
        realm = stack.enter_context(token_service.serve(address, token_service.handler(server, AUTH), pem))
        tls = {"certificate": pem, "key": pem}
        token = {"realm": realm, "service": token_service.NAME, "issuer": token_service.NAME, "rootcertbundle": ca_file}
        servers = (
            _registry(root, address, tls, auth={"htpasswd": {"realm": "test", "path": users}}),
            _registry(root, address, tls, auth={"token": token}),
            _registry(root, address, {**tls, "clientcas": [ca_file]}),
        )
        names = {kind: f"{address}:{stack.enter_context(one)}" for kind, one in zip(KINDS, servers, strict=True)}
        login = {"ca": ca.certificate_pem, "username": USERNAME, "password": PASSWORD}
        mutual = {"ca": ca.certificate_pem, "client_cert": client.certificate_pem, "client_key": client.key_pem}
        yield Registries(names, dict(zip(names.values(), (login, dict(login), mutual), strict=True)), digest, pem)


def _push(root: Path, program: Path, images: tuple[str, ...]) -> str:
    layer = oci.layer_of(oci.tar_of({"pause": program}), root)
    image = oci.image_of((layer,), {"Entrypoint": ["/pause"], "User": "65535"}, architecture())
    with _registry(root, "127.0.0.1", {}) as port:
        for repository, tag in (name.split(":") for name in images):
            oci.Registry("127.0.0.1", port).push(repository, tag, image)
    return oci.digest(image.manifest)


@contextmanager
def _registry(root: Path, address: str, tls: Mapping[str, object], **sections: object) -> Iterator[int]:
    """Run docker-registry on the storage in `root`, and yield its port."""
    with socket.create_server((address, 0)) as unused:
        port = unused.getsockname()[1]
    storage = {"filesystem": {"rootdirectory": root / "storage"}}
    settings = {"version": "0.1", "storage": storage, "http": {"addr": f"{address}:{port}", "tls": tls}, **sections}
    config, log = root / f"{port}.yml", root / f"{port}.log"
    config.write_text(json.dumps(settings, default=str))

    def not_listening() -> str:
        text = log.read_text()
        return "" if "listening on" in text else f"its log: {text[-400:]}"

    command = ["docker-registry", "serve", str(config)]
    with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            wait_until(not_listening, timeout=30, what="docker-registry", interval=0.05)
            yield port
        finally:
            process.kill()


@contextmanager
def running(inventory: Inventory) -> Iterator[dict[str, Any]]:
    """Run the registries where the lab's nodes reach them, and yield the inventory variables that use them."""
    mirrors = inventory.variable("kube_registry_mirrors")
    gateway = urlsplit(mirrors["registry.k8s.io"][0]).hostname
    release = sources.release_of(inventory.variable("kube_version"))
    with serve(gateway, build.programs(sources.pause(release)) / "pause", (IMAGE, *kubeadm_images(release))) as served:
        yield {
            "kube_registries": served.settings,
            "kube_registry_mirrors": {**mirrors, MIRRORED: [f"https://{served.names['token']}"]},
        }


@dataclass(frozen=True)
class PrivateMirror:
    """An empty registry at `name` (host:port), with a certificate from the private `ca`."""

    name: str
    ca: str
    storage: Path

    def copy(self, source: str, target: str) -> None:
        """Offer a repository of the lab's mirror under this name."""
        directory = self.storage / "repositories" / target
        if directory.exists():
            shutil.rmtree(directory)
        shutil.copytree(MIRROR / "registry" / _LAYOUT / "repositories" / source, directory)


@contextmanager
def private_mirror(address: str, root: Path) -> Iterator[PrivateMirror]:
    """Run a registry that shares the blobs of the lab's mirror."""
    ca, pem, storage = issue("ca"), root / "server.pem", root / "storage" / _LAYOUT
    server = issue("registry", ca, address)
    pem.write_text(server.certificate_pem + server.key_pem)
    storage.mkdir(parents=True)
    (storage / "blobs").symlink_to(MIRROR / "registry" / _LAYOUT / "blobs")
    with _registry(root, address, {"certificate": pem, "key": pem}) as port:
        yield PrivateMirror(f"{address}:{port}", ca.certificate_pem, storage)


def secrets(variables: Mapping[str, Any]) -> list[str]:
    """Strings that no log may contain. Quoting does not change them."""
    keys = [entry["client_key"] for entry in variables["kube_registries"].values() if "client_key" in entry]
    return [PASSWORD[-6:], AUTH, *(key.splitlines()[1] for key in keys)]


def verify(inventory: Inventory, api: KubeApi, variables: Mapping[str, Any]) -> None:
    """Prove pulls by a pod, crictl and kubeadm on the last node, and that no node exposes the credentials.

    The cluster must have the Kubernetes version that `running` found in the inventory.
    """
    hosts, names = inventory.kubernetes_hosts, [*variables["kube_registries"], MIRRORED]
    images = [f"{name}/{IMAGE}" for name in names]
    _run_pod(api, node_name(hosts[-1]), images)
    remote.output(hosts[-1], " && ".join(f"crictl pull {image}" for image in images))
    config = shlex.quote(kubeadm_config(names[0], inventory.variable("kube_version")))
    pulled = remote.output(hosts[-1], f"echo {config} | kubeadm config images pull --config /dev/stdin")
    assert f"Pulled {names[0]}/kube-apiserver" in pulled

    directories = " ".join(f"{_CERTS}/{name}/*" for name in names)
    for host, modes in remote.on_all(hosts, f"stat -c %U:%a {directories}").items():
        assert set(modes.split()) == {"root:600"}, host
    # Searched here, because sudo logs the command line of a search on the host.
    script = "find /etc/containerd -type f -perm /044 -exec cat {} +; journalctl -q | grep -aE 'ansible|containerd'"
    for host, text in remote.on_all(hosts, script).items():
        leaked = [secret for secret in secrets(variables) if secret in text]
        assert not leaked, host


def kubeadm_images(release: sources.Release) -> list[str]:
    """The images that kubeadm pulls with `kubeadm_config`."""
    names = ("apiserver", "controller-manager", "scheduler", "proxy")
    components = [f"kube-{name}:v{release.kubernetes}" for name in names]
    return [*components, f"pause:{release.pause}", f"coredns:{TAG}", f"etcd:{TAG}"]


def kubeadm_config(registry: str, version: str, cri_socket: str = "unix:///run/containerd/containerd.sock") -> str:
    """A kubeadm configuration with the images that `running` provides."""
    document = {"apiVersion": "kubeadm.k8s.io/v1beta4", "kind": "ClusterConfiguration", "imageRepository": registry}
    tags = {"kubernetesVersion": version, "dns": {"imageTag": TAG}, "etcd": {"local": {"imageTag": TAG}}}
    node = {"name": "node", "criSocket": cri_socket, "imagePullPolicy": "Always"}
    init = {"apiVersion": document["apiVersion"], "kind": "InitConfiguration", "nodeRegistration": node}
    # Without an address, kubeadm would need a default route.
    return yaml.safe_dump_all([init | {"localAPIEndpoint": {"advertiseAddress": "192.0.2.1"}}, document | tags])


def _run_pod(api: KubeApi, node: str, images: list[str]) -> None:
    """Run a pod without imagePullSecrets. It meets the restricted Pod Security Standard."""
    security = {
        "runAsNonRoot": True,
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "seccompProfile": {"type": "RuntimeDefault"},
    }
    containers = [
        {"name": f"image-{number}", "image": image, "imagePullPolicy": "Always", "securityContext": security}
        for number, image in enumerate(images)
    ]
    name = f"private-images-{uuid.uuid4().hex[:8]}"
    path = f"/api/v1/namespaces/default/pods/{name}"
    spec = {"nodeName": node, "containers": containers, "terminationGracePeriodSeconds": 0}

    def not_running() -> str:
        status = api.get(path)["status"]
        states = [container["state"] for container in status.get("containerStatuses", [])]
        return "" if states and all("running" in state for state in states) else str(states or status)

    api.apply(path, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})
    try:
        wait_until(not_running, timeout=90, what="a pod with private images")
    finally:
        api.delete(path)
