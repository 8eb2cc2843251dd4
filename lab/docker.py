# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Docker Engine and cri-dockerd for the mirror, from their release archives (lab/supplied.py).

Docker's static binaries are packed under the names of its packages, in a repository of their own with containerd.io.
"""

import sys
import tarfile
from pathlib import Path

from lab import repository, supplied
from lab.cache import BINARIES, locked, new_directory, write_file
from lab.debian import DEBIAN_12, architecture
from lab.packages import Package, containerd_package
from tools.collection_link import ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.cri_dockerd import KNOWN_DIGESTS
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import default_of

VERSION = "28.5.2"
_CHECKSUMS = {"amd64": "ea90cfd12e1eeb12aa1c971741adb8bd4ed88e2a574eaac13f5029a1dbc6300d"}
#: Two revisions of the packages, so that patch.yml has an update.
OLD, NEW = (f"{VERSION}-{revision}~debian.12~bookworm" for revision in (1, 2))
PATH = "docker"
#: The daemon.json settings for nodes that are containers.
SETTINGS = {"default-runtime": "lab", "runtimes": {"lab": {"path": "/usr/bin/lab-runc"}}}

# The counterpart of containerd's restrict_oom_score_adj, which Docker lacks.
_RUNC = """\
#!/bin/sh
for argument; do
    [ "$previous" != --bundle ] || sed -i 's/"oomScoreAdj":-[0-9]*/"oomScoreAdj":0/' "$argument/config.json"
    previous=$argument
done
exec runc "$@"
"""
_SERVICE = """\
[Unit]
Description=Docker Engine
Requires=docker.socket
Wants=containerd.service
After=docker.socket containerd.service

[Service]
Type=notify
ExecStart=/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock
ExecReload=/bin/kill -HUP $MAINPID
Restart=always
RestartSec=2
Delegate=yes
KillMode=process
TasksMax=infinity

[Install]
WantedBy=multi-user.target
"""
_SOCKET = "[Socket]\nListenStream=/run/docker.sock\nSocketMode=0600\n\n[Install]\nWantedBy=sockets.target\n"
_START = """\
#!/bin/sh
set -e
chmod 755 /usr/bin/lab-runc
systemctl daemon-reload
systemctl enable docker.socket docker.service
systemctl restart docker.service
"""


def archives() -> tuple[Path, Path]:
    """Return the archives of Docker Engine and of cri-dockerd."""
    arch, version = architecture(), str(default_of("kube_cri_dockerd_version"))
    machine = {"amd64": "x86_64", "arm64": "aarch64"}.get(arch, arch)
    adapter = str(default_of("kube_cri_dockerd_archive_url")).format(version=version, arch=arch)
    return (
        supplied.artefact(
            f"https://download.docker.com/linux/static/stable/{machine}/docker-{VERSION}.tgz", _CHECKSUMS.get(arch, "")
        ),
        supplied.artefact(adapter, KNOWN_DIGESTS.get((version, arch), "")),
    )


def publish(files_url: str) -> dict[str, object]:
    """Add both to the mirror at this URL, and return the variables with which a Debian 12 node uses them."""
    engine, adapter = archives()
    with locked("mirror"):
        binaries = _extract(engine)
        packages = [containerd_package(DEBIAN_12), *_packages(binaries, OLD), *_packages(binaries, NEW)]
        repository.publish_flat(PATH, packages, "Docker Engine, packed by the lab", architecture())
        write_file(repository.FILES / "cri-dockerd" / adapter.name, adapter.read_bytes())
    return {
        "kube_containerd_repository": {"url": f"{files_url}/{PATH}/", "suite": "/", "components": []},
        "kube_containerd_key_url": f"{files_url}/{PATH}/{repository.KEY_FILE}",
        "kube_containerd_key_fingerprint": repository.KUBERNETES_KEY.fingerprint(),
        "kube_cri_dockerd_archive_url": f"{files_url}/cri-dockerd/{adapter.name}",
        "kube_cri_dockerd_archive_checksum": f"sha256:{supplied.sha256(adapter)}",
        "kube_docker_config": SETTINGS,
    }


def _extract(archive: Path) -> Path:
    target = BINARIES / f"docker-{VERSION}-{supplied.sha256(archive)[:12]}"
    if not target.is_dir():
        with new_directory(target) as work, tarfile.open(archive) as tar:
            for member in tar:
                if content := tar.extractfile(member):
                    write_file(work / Path(member.name).name, content.read(), 0o755)
    return target


def _packages(binaries: Path, version: str) -> list[Package]:
    return [
        Package("docker-ce-cli", version, "Docker's client", lambda: {"usr/bin/docker": binaries / "docker"}),
        Package(
            "docker-ce",
            version,
            "Docker Engine",
            lambda: {f"usr/bin/{name}": binaries / name for name in ("dockerd", "docker-proxy")},
            depends="containerd.io, docker-ce-cli, iptables",
            files={
                "usr/bin/lab-runc": _RUNC,
                "usr/lib/systemd/system/docker.service": _SERVICE,
                "usr/lib/systemd/system/docker.socket": _SOCKET,
            },
            scripts={"postinst": _START},
        ),
    ]
