# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The import of a bundle's images into a real containerd, which has private directories. It needs root."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
from contextlib import contextmanager

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import SubprocessRunner
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.bundle_inbox import Inbox
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.bundle_store import Delivery, Store
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import images
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.image_import import Importer

from lab import build, oci, sources
from lab.debian import architecture
from tests.support.waiting import wait_until

OCI, NAME = "application/vnd.oci.image", "registry.invalid/app:1"
CONFIG = """version = 3
root = "{0}/root"
state = "{0}/state"
imports = []
disabled_plugins = ["io.containerd.internal.v1.opt"]
grpc.address = "{0}/c.sock"
[plugins]
"io.containerd.nri.v1.nri".disable = true
"io.containerd.cri.v1.images".snapshotter = "native"
"io.containerd.cri.v1.runtime".cni.conf_dir = "{0}/cni"
"""


def store_image(store, file):
    """An index whose other platforms are absent, including those that this machine could run."""
    blobs = []

    def add(kind, content):
        data = content if isinstance(content, bytes) else json.dumps(content).encode()
        blobs.append(hashlib.sha256(data).hexdigest())
        store.add(blobs[-1], [data])
        return {"mediaType": f"{OCI}.{kind}", "digest": f"sha256:{blobs[-1]}", "size": len(data)}

    platform, layer = {"os": "linux", "architecture": architecture()}, add("layer.v1.tar", oci.tar_of({"app": file}))
    config = add("config.v1+json", {**platform, "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]}})
    own = add("manifest.v1+json", {"schemaVersion": 2, "config": config, "layers": [layer]})
    absent = {**own, "digest": f"sha256:{'0' * 64}"}
    others = [{**absent, "platform": {**platform, "architecture": name}} for name in ("386", "arm", "s390x")]
    index = add("index.v1+json", {"schemaVersion": 2, "manifests": [*others, {**own, "platform": platform}]})
    return {"name": NAME, "sha256": blobs[-1], "media_type": index["mediaType"], "blobs": blobs}


def test_an_image_resolves_by_digest_and_is_pinned_until_it_is_obsolete(tmp_path, monkeypatch):
    for component in (sources.containerd(), sources.crictl()):
        monkeypatch.setenv("PATH", str(build.programs(component)), prepend=":")
    runner, store, socket = SubprocessRunner(), Store(Disk(str(tmp_path))), f"unix://{tmp_path}/c.sock"
    (config := tmp_path / "config.toml").write_text(CONFIG.format(tmp_path))
    Inbox(store, {}).prepare(os.getuid())
    image = store_image(store, config)
    store.save([Delivery("1", "", [], [image], [])])

    def importer():
        return Importer(runner, store, socket)

    @contextmanager
    def containerd():
        with subprocess.Popen(["containerd", "--config", config, "--log-level=warn"]) as process:
            try:
                wait_until(lambda: "" if importer().snapshotter == "native" else "down", timeout=60, what="containerd")
                yield
            finally:
                process.terminate()

    def expect(pinned):
        def problem():
            result = runner.run([*images.crictl(socket), "inspecti", f"{NAME}@sha256:{image['sha256']}"])
            return "" if result.ok and json.loads(result.stdout)["status"]["pinned"] == pinned else str(result)

        wait_until(problem, timeout=10, what=f"pinned: {pinned}")

    with containerd():
        assert importer().provide([NAME, "registry.invalid/other:1"], 1) == (["registry.invalid/other:1"], [])
        expect(pinned=True)
    with containerd():
        expect(pinned=True)
        assert (importer().missing([image]), importer().obsolete(store.deliveries())) == ([], [])
        importer().unpin(importer().obsolete([]))
        expect(pinned=False)
        assert (importer().missing([image]), importer().obsolete([])) == ([image], [])
        importer().remove_all()
        wait_until(lambda: runner.run([*images.crictl(socket), "images", "-q"]).stdout, timeout=10, what="the removal")
