# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A web server with files, signed apt repositories, and images in the paths of a registry."""

import base64
import gzip
import json
import subprocess
import threading
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Repository

from lab import oci, repository

KEY, OTHER_KEY = repository.KUBERNETES_KEY, repository.CONTAINERD_KEY
PASSWORD = "Xq7w9KvLm4tR"
_DATE = "Sat, 01 Jan 2000 00:00:00 UTC"
LIST, MANIFEST = (f"application/vnd.docker.distribution.manifest.{kind}+json" for kind in ("list.v2", "v2"))


class _Handler(SimpleHTTPRequestHandler):
    """Everything but the registry needs the password. Its path `limited` has reached a rate limit."""

    def do_GET(self):
        login = "Basic " + base64.b64encode(f"me:{PASSWORD}".encode()).decode()
        if self.path.startswith("/v2/limited/"):
            return self.send_error(429)
        if self.path.startswith("/v2/") or self.headers["Authorization"] == login:
            return super().do_GET()
        self.send_response(401)
        self.send_header("WWW-Authenticate", 'Basic realm="test"')
        return self.end_headers()

    def guess_type(self, path):
        is_manifest = "/manifests/" in path and Path(path).exists()
        return json.loads(Path(path).read_bytes())["mediaType"] if is_manifest else "application/octet-stream"

    def log_message(self, *_arguments):
        pass


@dataclass(frozen=True)
class Upstream:
    root: Path
    host: str
    scheme: str

    def url(self, path):
        return f"{self.scheme}://me:{PASSWORD}@{self.host}/{path}"

    def put(self, path, content):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_bytes(content)
        return self.url(path)

    def debs(self, path, *packages, key=KEY, kubeadm=""):
        """Publish a flat repository. A package is `NAME VERSION ARCHITECTURE`, then further lines of its record.

        Its file has that first line. Only with the text of a program in `kubeadm` is that package a real one.
        """
        entries = []
        for package in packages:
            head, _newline, fields = package.partition("\n")
            control = "Package: {}\nVersion: {}\nArchitecture: {}\nDescription: a\n".format(*head.split()) + fields
            content = self._deb(control, kubeadm) if kubeadm and head.startswith("kubeadm ") else head.encode()
            entries.append(repository.Entry(control, f"{len(entries)}.deb", content))
            self.put(f"{path}/{entries[-1].path}", entries[-1].content)
        index = repository.packages_index(entries).encode()
        self.put(f"{path}/Packages", index)
        release = repository.release_file({}, {"Packages": index}, _DATE)
        self.put(f"{path}/Release", release.encode())
        if key:
            key.sign_inline(self.root / path / "Release", self.root / path / "InRelease")
        key_url = self.put(f"{path}/Release.key", (key or KEY).armored().encode() + KEY.armored().encode())
        return Repository(path, [self.url(path)], ["/"], [], key_url, KEY.fingerprint())

    def suite(self, path, architecture, *names):
        """Publish Ubuntu 24.04 as its mirrors do: the Release file lists two architectures, but one is absent."""
        flat = self.debs(path, *(f"{name} 1 {architecture}" for name in names))
        index, suite = (self.root / path / "Packages").read_bytes(), f"{path}/dists/noble"
        self.put(f"{suite}/main/binary-{architecture}/Packages", index)
        indexes = {f"main/binary-{name}/Packages": index for name in ("amd64", "arm64")}
        fields = {"Codename": "noble", "Architectures": "amd64 arm64", "Components": "main"}
        self.put(f"{suite}/Release", repository.release_file(fields, indexes, _DATE).encode())
        KEY.sign_inline(self.root / suite / "Release", self.root / suite / "InRelease")
        return flat._replace(name="ubuntu", suites=["{codename}"], components=["main"])

    def _deb(self, control, kubeadm):
        self.put("tree/DEBIAN/control", control.encode())
        self.put("tree/usr/bin/kubeadm", kubeadm.encode())
        subprocess.run(["dpkg-deb", "--nocheck", "--build", self.root / "tree"], check=True)
        return (self.root / "tree.deb").read_bytes()

    def image(self, path, tag, architectures=("amd64", "arm64", "s390x")):
        """Publish a Docker manifest list in a formatting that no tool would reproduce, and return it."""

        def store(kind, media_type, value):
            content = value if isinstance(value, bytes) else json.dumps(value, indent=5).encode()
            self.put(f"v2/{path}/{kind}/{oci.digest(content)}", content)
            return {"mediaType": media_type, "digest": oci.digest(content), "size": len(content)}

        manifests = []
        for architecture in architectures:
            platform = {"os": "linux", "architecture": architecture}
            config = store("blobs", "application/vnd.docker.container.image.v1+json", platform)
            layer = store("blobs", "application/vnd.docker.image.rootfs.diff.tar.gzip", layer_of(architecture))
            manifest = {"schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": [layer, layer]}
            manifests.append({**store("manifests", MANIFEST, manifest), "platform": platform})
        index = json.dumps({"schemaVersion": 2, "mediaType": LIST, "manifests": manifests}, indent=5).encode() + b"\r\n"
        store("manifests", LIST, index)
        self.put(f"v2/{path}/manifests/{tag}", index)
        return index


def layer_of(architecture):
    return gzip.compress(architecture.encode(), mtime=0)


@contextmanager
def serve(root, tls=None):
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(_Handler, directory=str(root))) as server:
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield Upstream(root, f"127.0.0.1:{server.server_port}", "https" if tls else "http")
        finally:
            server.shutdown()
