# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Small Debian base layers for images, built by mmdebstrap."""

from collections.abc import Sequence
from pathlib import Path

from lab.cache import MIRROR, fingerprint, new_directory
from lab.debian import DEBIAN_12, DEBIAN_13, Debian, apt_settings, sources_list
from lab.process import bound, run
from lab.progress import step

# The packages are only extracted, so create the alternatives that their postinst scripts would.
_SHELL_HOOKS = (
    'rm -rf "$1"/usr/share "$1"/usr/lib/*/gconv',
    'mkdir -p "$1"/usr/bin "$1"/usr/sbin "$1"/var/run && mkdir -p -m 1777 "$1"/tmp',
    'for tool in $("$1"/bin/busybox --list); do '
    '[ -e "$1"/bin/$tool ] || [ -e "$1"/sbin/$tool ] || ln -s busybox "$1"/bin/$tool; done',
)
_NETWORK_HOOKS = (
    *_SHELL_HOOKS,
    "for tool in iptables iptables-save iptables-restore ip6tables ip6tables-save ip6tables-restore; do "
    'ln -s xtables-nft-multi "$1"/usr/sbin/$tool; done',
)
# Keep only the parts of the compiler that turn C into eBPF. That needs no linker and no system headers.
_COMPILER_HOOKS = (
    *_NETWORK_HOOKS,
    'ln -s ../lib/llvm-19/bin/clang "$1"/usr/bin/clang',
    'rm -rf "$1"/usr/include "$1"/usr/lib/gcc "$1"/usr/lib/llvm-19/lib/clang/19/lib "$1"/usr/bin/*-linux-gnu*',
    'cd "$1"/usr/lib/*-linux-gnu && rm -rf *.a perl* *gprofng* lib*san.so* libclang-19.so* libbfd-* libopcodes-*',
)
_NGINX_HOOKS = (
    *_SHELL_HOOKS,
    'mkdir -p "$1"/run "$1"/var/lib/nginx "$1"/var/log/nginx',
    'echo nobody:x:65534:65534::/:/bin/false >"$1"/etc/passwd && echo nogroup:x:65534: >"$1"/etc/group',
)
_POSTGRESQL_HOOKS = (
    'mkdir "$1"/keep && mv "$1"/usr/share/postgresql "$1"/usr/share/zoneinfo "$1"/keep',
    *_SHELL_HOOKS,
    'mv "$1"/keep "$1"/usr/share',
    'cd "$1"/usr/lib && rm -rf */libLLVM* */libz3* */libperl* */perl* postgresql/*/lib/bitcode postgresql/*/lib/llvm*',
    'echo postgres:x:26:26::/var/lib/postgresql:/bin/sh >"$1"/etc/passwd && echo postgres:x:26: >"$1"/etc/group',
)
_E2E_HOOKS = (
    'rm -rf "$1"/usr/share "$1"/usr/lib/*/gconv',
    'chroot "$1" /usr/bin/busybox --install -s /usr/bin',
    'printf "%s\\n" root:x:0:0::/root:/bin/sh nobody:x:65534:65534::/:/bin/false >"$1"/etc/passwd',
    'printf "%s\\n" root:x:0: nogroup:x:65534: >"$1"/etc/group',
)
_E2E_TOOLS_HOOKS = (
    *_E2E_HOOKS,
    'ln -sf nc.openbsd "$1"/usr/bin/nc && ln -s agnhost "$1"/agnhost-2',
    'echo "hosts: files dns" >"$1"/etc/nsswitch.conf',
    'echo "daemon off; events {} http { server { listen 80; return 200; } }" >"$1"/etc/nginx/nginx.conf',
)


def shell_base() -> Path:
    """Return a tar archive with busybox."""
    return _base("shell", ["busybox-static"], _SHELL_HOOKS)


def network_base() -> Path:
    """Return a tar archive with busybox, iptables, nftables, ipset and conntrack, as kube-proxy and flannel need."""
    packages = ["busybox-static", "conntrack", "iptables", "ipset", "kmod", "nftables"]
    return _base("network", packages, _NETWORK_HOOKS)


def compiler_base() -> Path:
    """Return a tar archive with clang, bash and network tools. Cilium compiles its eBPF programs at runtime."""
    packages = ["bash", "busybox-static", "clang-19", "iproute2", "ipset", "iptables", "kmod", "util-linux"]
    return _base("compiler", packages, _COMPILER_HOOKS)


def nginx_base() -> Path:
    """Return a tar archive with nginx and its stream module."""
    return _base("nginx", ["busybox-static", "nginx", "libnginx-mod-stream"], _NGINX_HOOKS)


def postgresql_base() -> Path:
    """Return a tar archive with PostgreSQL 15, without its JIT compiler."""
    return _base("postgresql", ["busybox-static", "libc-bin", "postgresql-15"], _POSTGRESQL_HOOKS)


def e2e_busybox_base() -> Path:
    """Return a tar archive with busybox, and bash as the first `sh` on PATH.

    The conformance tests need both: one compares an error message of `/bin/sh` with that of busybox, and others run
    `sh -c env` with names such as `data-1`, which Debian's busybox drops.
    """
    hooks = (*_E2E_HOOKS, 'mkdir -p "$1"/usr/local/bin && ln -s /usr/bin/bash "$1"/usr/local/bin/sh')
    return _base("e2e-busybox", ["base-files", "bash", "busybox"], hooks, DEBIAN_13)


def e2e_tools_base() -> Path:
    """Return a tar archive with nginx and the clients that the conformance tests run in pods."""
    # Not busybox-static, whose shell prefers its own nc and nslookup.
    packages = ["base-files", "bind9-dnsutils", "busybox", "curl", "libc-bin", "netcat-openbsd", "nginx"]
    return _base("e2e-tools", packages, _E2E_TOOLS_HOOKS, DEBIAN_13)


def _base(name: str, packages: Sequence[str], hooks: Sequence[str], debian: Debian = DEBIAN_12) -> Path:
    target = MIRROR / "bases" / f"{name}-{fingerprint(repr((packages, hooks)), sources_list(debian))}"
    if not target.is_dir():
        with step(f"Build the base layer: {name}"), new_directory(target) as work:
            argv = ["mmdebstrap", "--quiet", "--variant=extract", f"--include={','.join(packages)}"]
            argv += [f"--aptopt={line}" for line in apt_settings().splitlines()]
            argv += [f"--extract-hook={hook}" for hook in hooks]
            run([*bound(argv), debian.codename, str(work / "base.tar"), "-"], stdin=sources_list(debian))
    return target / "base.tar"
