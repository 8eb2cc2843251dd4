# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stand-ins for the Red Hat family: Debian nodes that identify as Rocky Linux or AlmaLinux, and have dnf but no apt.

dnf, rpm, NetworkManager, haproxy and keepalived are Debian's builds. There is no SELinux and no Red Hat kernel.
runc and iptables are Debian's too, and are in the image: only rpm's database shows whether iptables-nft was installed.
"""

import platform
import shlex
from collections.abc import Iterable

from lab import packages, rpms, sources
from lab.cache import MIRROR, fingerprint, locked, write_file
from lab.debian import DEBIAN_12, Debian
from lab.openpgp import SigningKey
from lab.repository import FILES, KUBERNETES_KEY
from lab.rpms import Rpm
from lab.sources import Release

IMAGE_PACKAGES = ("dnf", "rpm", "gnupg", "network-manager", "runc", "iptables", "haproxy", "keepalived")
KUBERNETES_RELEASE = "150500.1.1"
CONTAINERD_PATH = "linux/rhel"
CONTAINERD_KEY, DISTRIBUTION_KEY = SigningKey("rpm-containerd"), SigningKey("rpm-distribution")

_IDENTITIES = {9: ("rocky", "9.7"), 10: ("almalinux", "10.1")}
_BASEOS, _BINARIES = "/usr/share/lab-baseos", "/usr/libexec/lab"
_RELOAD = "systemctl daemon-reload"
# udev comes with NetworkManager. In a privileged container it would act on the devices of this machine.
_MASKED = (
    "systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-udev-trigger.service "
    "NetworkManager-wait-online.service dnf-makecache.timer dpkg-db-backup.timer"
)


def image_hooks(major: int) -> tuple[str, ...]:
    """Return mmdebstrap's hooks that turn a node's root file system into a stand-in for this major version."""
    content = _distribution(major)
    with locked(f"rpms-el{major}"):
        baseos = MIRROR / "bases" / f"el{major}-{fingerprint(repr(content), DISTRIBUTION_KEY.fingerprint())}"
        rpms.publish(baseos, content, DISTRIBUTION_KEY)
    return (
        f'mkdir -p "$1"{_BINARIES} "$1"{_BASEOS} && cp "$1"/usr/sbin/haproxy "$1"/usr/sbin/keepalived "$1"{_BINARIES}',
        'chroot "$1" dpkg --purge haproxy keepalived && rm "$1"/etc/os-release',
        # Red Hat has no nogroup. Its entry in gshadow makes systemd-sysusers fail instead of creating it again.
        'sed -i s/^nogroup:/nobody:/ "$1"/etc/group*',
        *(
            f'printf %s {shlex.quote(text)} | install -D -m 644 /dev/stdin "$1"{path}'
            for path, text in _image_files(major).items()
        ),
        f"sync-in {baseos} {_BASEOS}",
        # Debian's rpm and libsolv keep the database in the user's home directory.
        'mkdir -p "$1"/var/lib/rpm && rm -rf "$1"/root/.rpmdb && ln -s /var/lib/rpm "$1"/root/.rpmdb',
        f'chroot "$1" rpm --import {_BASEOS}/{rpms.KEY_FILE}',
        f"chroot \"$1\" sh -c 'rpm --install {_BASEOS}/system-release-* {_BASEOS}/tzdata-2026a-*'",
        f'chroot "$1" systemctl mask {_MASKED}',
        'cd "$1"/usr/bin && rm apt apt-get apt-cache apt-mark dpkg-query',
    )


def os_release(major: int) -> str:
    name, version = _IDENTITIES[major]
    return f'ID="{name}"\nVERSION_ID="{version}"\nPRETTY_NAME="Stand-in for {name} {version}"\n'


def _image_files(major: int) -> dict[str, str]:
    return {
        "/etc/os-release": os_release(major),
        "/etc/rpm/macros": "%_dbpath /var/lib/rpm\n",
        "/etc/dnf/dnf.conf": "[main]\ngpgcheck=1\nbest=True\nskip_if_unavailable=False\n",
        "/etc/yum.repos.d/baseos.repo": f"[baseos]\nname=BaseOS\nbaseurl=file://{_BASEOS}\n",
        "/etc/NetworkManager/conf.d/00-lab.conf": (
            "[main]\ndns=none\nhostname-mode=none\nno-auto-default=*\n"
            "[keyfile]\nunmanaged-devices=interface-name:eth0;interface-name:veth*\n"
        ),
        # With a read-only /sys, NetworkManager does not wait for udev.
        "/etc/systemd/system/NetworkManager.service.d/lab.conf": "[Service]\nReadOnlyPaths=/sys\n",
    }


def _distribution(major: int) -> list[Rpm]:
    """The distribution's packages. Most are empty, because the image has their binaries."""
    version = f"1.8.10-1.el{major}"
    provides = f"Provides: /bin/sh, util-linux, system-release(releasever) = {major}"
    # Like Red Hat's: sample configurations with sections of their own, and haproxy has no master socket.
    haproxy = _daemon("haproxy", "-Ws -f /etc/haproxy/haproxy.cfg", "USR2")
    haproxy["etc/haproxy/haproxy.cfg"] = "frontend main\n    bind *:5000\nbackend app\n    server app1 127.0.0.1:5001\n"
    keepalived = _daemon("keepalived", "--dont-fork", "HUP")
    keepalived["etc/keepalived/keepalived.conf"] = "vrrp_instance VI_1 {\n}\n"
    scripts = {"post": _RELOAD, "postun": _RELOAD}
    return [
        Rpm("system-release", f"{major}-1", (provides,)),
        Rpm("iptables-nft", version, ("Provides: iptables = 1.8.10",)),
        *(Rpm(name, version) for name in ("container-selinux", "nftables", "openssl", "openssh-clients")),
        *(Rpm("tzdata", f"2026{letter}-1.el{major}") for letter in "ab"),
        Rpm("haproxy", version, (), haproxy, {**scripts, "pre": "id haproxy || useradd --system --user-group haproxy"}),
        Rpm("keepalived", version, (), keepalived, scripts),
    ]


def _daemon(name: str, arguments: str, reload_signal: str) -> dict[str, str]:
    return {
        f"usr/sbin/{name}": f'#!/bin/sh\nexec {_BINARIES}/{name} "$@"\n',
        f"usr/lib/systemd/system/{name}.service": (
            f"[Service]\nType=notify\nExecStart=/usr/sbin/{name} {arguments}\n"
            f"ExecReload=/bin/kill -{reload_signal} $MAINPID\nKillMode=mixed\nSuccessExitStatus=143\n"
            "[Install]\nWantedBy=multi-user.target\n"
        ),
    }


def _repackage(deb: packages.Package, release: str, tags: tuple[str, ...], scripts: dict[str, str]) -> Rpm:
    moved = ("etc/default/", "etc/sysconfig/")
    files = {path.replace(*moved): text.replace(*moved) for path, text in deb.files.items()}
    return Rpm(deb.name, f"{deb.version.partition('-')[0]}-{release}", tags, {**deb.programs(), **files}, scripts)


def _kubernetes(release: Release) -> list[Rpm]:
    """As upstream's, they neither start nor restart the kubelet."""
    requires = ("Requires: kubernetes-cni >= 1.2.0, util-linux", "Recommends: iptables >= 1.8.4")
    return [
        _repackage(deb, KUBERNETES_RELEASE, requires if deb.name == "kubelet" else (), {})
        for deb in packages.kubernetes_packages(release)
    ]


def _containerd(major: int, version: str) -> Rpm:
    """As Docker's, it restarts containerd on an upgrade, but does not start it on installation."""
    tags = ("Requires: container-selinux", *(f"{tag}: containerd, runc" for tag in ("Provides", "Conflicts")))
    scripts = {"postun": f'{_RELOAD}\n[ "$1" = 0 ] || systemctl try-restart containerd'}
    return _repackage(packages.containerd_package(DEBIAN_12, version), f"1.el{major}", tags, scripts)


def ensure(
    systems: Iterable[Debian], release: Release, files_url: str, containerd: str = sources.CONTAINERD
) -> dict[str, object]:
    """Add the rpms that these systems need to the mirror, and return the inventory's variables for them."""
    if not any(one.redhat for one in systems):
        return {}
    with locked("rpms"):
        rpms.publish(FILES / f"core:/stable:/v{release.minor}/rpm", _kubernetes(release), KUBERNETES_KEY)
        for major in _IDENTITIES:
            directory = FILES / CONTAINERD_PATH / str(major) / platform.machine() / "stable"
            rpms.publish(directory, [_containerd(major, containerd)], CONTAINERD_KEY)
        write_file(FILES / CONTAINERD_PATH / "gpg", CONTAINERD_KEY.armored())
    url = f"{files_url}/linux/{{os}}"
    return {
        "kube_containerd_repository": {"url": url, "suite": "{codename}", "components": ["stable"]},
        "kube_containerd_key_url": f"{url}/gpg",
        "kube_containerd_key_fingerprint": CONTAINERD_KEY.fingerprint(),
    }
