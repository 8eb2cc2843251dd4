# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Copy the clone and what the lab has built into a virtual machine, which is too slow to build anything itself."""

from __future__ import annotations

import shlex
import sys
import sysconfig
from collections.abc import Iterable, Iterator
from pathlib import Path

from ansible.utils.vars import merge_hash

from lab import build, nodeimage, nodes, rootfs, sources, yaml
from lab.archives import ETCD_PATH
from lab.cache import CACHE, CLUSTERS, KEYS, MIRROR
from lab.debian import DEBIAN_12, mirror_url
from lab.inventory import container_overrides
from lab.podman import command
from lab.process import run
from lab.repository import CONTAINERD_PATH, FILES, kubernetes_path
from lab.vm.inventory import emulation_overrides
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, tool
from tests.support.hosts.nodes import ROOT
from tools import venv

CLONE = "/root/clone"
TOPOLOGY = "single"
_SOURCES = (
    *(".python-version", "Makefile", "ansible.cfg", "galaxy.yml"),
    *("lab", "locks", "meta", "playbooks", "plugins", "roles", "tools"),
)
_UNUSED_PACKAGES = ("mypy", "sphinx", "babel", "pip", "pygments", "docutils", "ansible_test", "hypothesis")
_MANIFEST_BYTES = 65536
_CONTAINERD = "kube_containerd_config"
# The cache has the same path as here, because the fingerprints of packages and images contain paths.
_ENVIRONMENT = (
    f"QUORUM_LAB_CACHE={CACHE}",
    f"QUORUM_LAB_DEBIAN_MIRROR={mirror_url()}",
    "LC_ALL=C.UTF-8",
    "GOPROXY=off",
)


def in_clone(script: str) -> str:
    """The script, run in the machine's clone and with its lab's settings."""
    return f"set -e; cd {CLONE}; export {shlex.join(_ENVIRONMENT)}; {script}"


def prepare(vm: Host) -> None:
    """Do the steps that an earlier call has not finished."""
    for step in (_copy_clone, _copy_cache, _install_packages, _copy_node_image, _reuse_unpacked_images):
        done = f"/root/.done{step.__name__}"
        if remote.run(vm, f"test -e {done}").rc:
            step(vm)
            remote.output(vm, f"touch {done}")


def _copy_clone(vm: Host) -> None:
    python = f"python{sys.version_info[0]}.{sys.version_info[1]}"
    home = Path(sys.base_prefix)  # the VM's own Python is too old for a controller
    assert home != Path("/usr"), "the VM needs a copy of this Python: make venv with one of pyenv or uv"
    _copy(vm, home, list(home.iterdir()), str(home))
    remote.output(vm, f"ln -sf {home}/bin/{python} /usr/local/bin/python3")
    _copy(vm, ROOT, [ROOT / name for name in _SOURCES], CLONE)
    remote.output(vm, in_clone("python3 -m venv --without-pip .venv"))
    site = Path(sysconfig.get_path("purelib"))
    used = [path for path in site.iterdir() if path.name not in _UNUSED_PACKAGES]
    _copy(vm, site, used, f"{CLONE}/.venv/lib/{python}/site-packages")
    script = Path(tool("ansible-playbook")).read_text(encoding="utf-8").partition("\n")[2]
    _write(vm, f"{CLONE}/.venv/bin/ansible-playbook", f"#!{CLONE}/.venv/bin/python\n{script}", "755")
    _write(vm, f"{CLONE}/.venv/{venv.STAMP.name}", venv.wanted_stamp())


def _copy_cache(vm: Host) -> None:
    _copy(vm, CACHE, _built(sources.release_of(sources.DEFAULT_KUBERNETES)), str(CACHE))
    # These variables replace those that the lab writes. Its kubelet settings depend on the machine, so they must stay.
    timeouts = merge_hash({_CONTAINERD: container_overrides()[_CONTAINERD]}, emulation_overrides())
    del timeouts["kube_kubelet_config"]
    _write(vm, f"{CLUSTERS}/{TOPOLOGY}/group_vars/all/timeouts.yml", yaml.dump(timeouts))


def _built(release: sources.Release) -> Iterator[Path]:
    """The cache entries of a release, without image layers and the kube-* binaries in them: the box has the images."""
    for component in sources.components(release):
        yield from (path for path in build.programs(component).iterdir() if not path.name.startswith("kube-"))
    for repository in (FILES / kubernetes_path(release.minor), FILES / CONTAINERD_PATH):
        yield repository
        for recipe in repository.rglob(".recipe"):
            yield from filter(Path.is_file, map(Path, recipe.read_text(encoding="utf-8").splitlines()[1:]))
    yield from (KEYS, MIRROR / "images", FILES / ETCD_PATH / f"v{release.etcd}")
    yield from (rootfs.shell_base(), rootfs.network_base())
    registry = filter(Path.is_file, (MIRROR / "registry").rglob("*"))
    yield from (path for path in registry if path.stat().st_size < _MANIFEST_BYTES)


def _install_packages(vm: Host) -> None:
    """Run the lab's own first step early, because the node image needs podman."""
    script = "from lab import system; system.ensure({**system.NEEDS, 'make': 'make'})"
    remote.output(vm, in_clone(f"python3 -c {shlex.quote(script)}"))


def _copy_node_image(vm: Host) -> None:
    _pipe(vm, command("save", nodeimage.ensure(DEBIAN_12)), shlex.join(command("load", "--quiet")))


def _reuse_unpacked_images(vm: Host) -> None:
    """Move the box's containerd store into the volume that the node will get."""
    store = "/var/lib/containerd"
    volume = next(name for name, path in nodes.volumes(TOPOLOGY, "cp1").items() if path == store)
    remote.output(vm, f"podman volume exists {volume} || podman volume create {volume}")
    target = remote.output(vm, f"podman volume inspect --format '{{{{.Mountpoint}}}}' {volume}").strip()
    remote.output(vm, f"mv {store}/* {target}")


def _copy(vm: Host, root: Path, paths: Iterable[Path], target: str) -> None:
    names = "".join(f"{path.relative_to(root)}\n" for path in paths)
    unpack = f"mkdir -p {shlex.quote(target)} && tar --extract --no-same-owner --directory {shlex.quote(target)}"
    _pipe(vm, ["tar", "--create", "--directory", str(root), "--files-from=-"], unpack, names)


def _write(vm: Host, path: str, content: str, mode: str = "644") -> None:
    _pipe(vm, ["cat"], f"install -D -m {mode} /dev/stdin {shlex.quote(path)}", content)


def _pipe(vm: Host, producer: list[str], script: str, stdin: str = "") -> None:
    consumer = [*remote.ssh_command(vm, shared=False), f"sudo -n sh -c {shlex.quote(script)}"]
    run(["bash", "-o", "pipefail", "-c", f"{shlex.join(producer)} | {shlex.join(consumer)}"], stdin=stdin)
