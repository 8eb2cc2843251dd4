# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where kubespray puts its files, and parsers for them."""

from __future__ import annotations

import posixpath
import re
import shlex

from .._core import paths
from .._distro import kubespray
from .._kubeadm import kubelet_environment

BINARIES, UNITS = "/usr/local/bin", "/etc/systemd/system"
PKI = f"{paths.KUBERNETES}/ssl"  # paths.PKI is a link to it
KUBELET_UNIT, KUBELET_ENVIRONMENT = kubespray.KUBELET_UNIT, kubespray.KUBELET_ENVIRONMENT
KUBELET_CONFIG = kubespray.KUBELET_CONFIG
CONTAINERD_UNIT = f"{UNITS}/containerd.service"
#: Where any containerd may have its unit, in systemd's order. The last is that of packages.
CONTAINERD_UNITS = (
    CONTAINERD_UNIT,
    *(f"{root}/lib/systemd/system/containerd.service" for root in ("/usr/local", "/usr")),
)
RUNC, ETCD_BINARY = f"{BINARIES}/runc", f"{BINARIES}/etcd"
ETCD_UNIT, ETCD_ENVIRONMENT, ETCD_PKI = kubespray.ETCD_UNIT, kubespray.ETCD_ENVIRONMENT, kubespray.ETCD_PKI
ETCD_CA, ETCD_CA_KEY = f"{ETCD_PKI}/ca.pem", f"{ETCD_PKI}/ca-key.pem"
PROXY_MANIFEST, PROXY_CONFIG = f"{paths.MANIFESTS}/{kubespray.NGINX_PROXY}", "/etc/nginx/nginx.conf"
RENEWAL_TIMER = "k8s-certs-renew.timer"

#: Exists on each host from its first change until its cleanup.
STATE = posixpath.dirname(paths.ADOPTION_UNFINISHED)
#: Keeps the configuration files that were replaced.
ARCHIVES = "/var/backups"

#: The steps that change a running host. Each is a transaction.
NODE, ETCD, PROXY = "node", "etcd", "proxy"

# Directives that the packages' units lack. Containers inherit the limits.
_OWN_DIRECTIVE = re.compile(r"^(?:LimitNOFILE|LimitMEMLOCK|Slice|IPAddress\w+|ExecStartPre(?==/bin/mkdir))=.*\n", re.M)
_ASSIGNMENT = re.compile(r"""^[ \t]*(\w+)=(?:"((?:\\.|[^"\\])*)"|'([^']*)'|([^\n]*))""", re.MULTILINE | re.DOTALL)


def environment(text: str) -> dict[str, str]:
    """The variables in a systemd EnvironmentFile."""
    return {name: "".join(values).strip() for name, *values in _ASSIGNMENT.findall(text.replace("\\\n", ""))}


def kubelet_flags(text: str) -> list[tuple[str, str]]:
    """The name and value of each flag in kubelet.env."""
    values = [value for name, value in environment(text).items() if name.startswith("KUBE")]
    return kubelet_environment.flags(tuple(shlex.split(" ".join(values))))


def etcd_flags(text: str) -> dict[str, str]:
    """The settings in etcd.env by flag name."""
    return {
        name.removeprefix("ETCD_").lower().replace("_", "-"): value
        for name, value in environment(text).items()
        if name.startswith("ETCD_")
    }


def drop_in_path(unit: str) -> str:
    return f"{unit}.d/adopted.conf"


def drop_in(unit_text: str) -> str:
    """A drop-in that keeps what one of kubespray's units adds to the packaged one. Empty if it adds nothing."""
    directives = "".join(_OWN_DIRECTIVE.findall(unit_text))
    return directives and f"[Service]\n{directives}"


def in_new_pki(text: str) -> str:
    """Replace the path of kubespray's PKI directory with kubeadm's."""
    return re.sub(rf"{PKI}(?![\w.-])", paths.PKI, text)
