# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read the kubelet's configuration file.

Managed hosts have no YAML parser, so this reads the layout that kubeadm writes: block style, one field per line.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from .._core.disk import Disk
from .._distro import kubespray

_SCALAR = re.compile(r"^(\w+):[ \t]*[\"']?([^\s\"']+)", re.MULTILINE)
_CLUSTER_DNS = re.compile(r"^clusterDNS:\n- [\"']?([\w.:]+)", re.MULTILINE)
_EVICTION_HARD = re.compile(r"^evictionHard:\n((?: .*\n?)*)", re.MULTILINE)
_THRESHOLD = re.compile(r"^ +([\w.]+): *[\"']?([\w.%]+)", re.MULTILINE)


class KubeletConfig(NamedTuple):
    """The fields of a KubeletConfiguration that this collection reads.

    `cluster_dns` is the first entry of clusterDNS. `eviction_hard` is None if the file has no such field.
    """

    address: str
    port: int
    healthz_address: str
    healthz_port: int
    cluster_dns: str
    cluster_domain: str
    runtime_endpoint: str
    fail_swap_on: bool
    rotate_certificates: bool
    eviction_hard: dict[str, str] | None
    server_tls_bootstrap: bool = False


def parse(text: str) -> KubeletConfig:
    """Parse the text of the file. A missing or malformed field gets its default value; never raises."""
    fields = dict(_SCALAR.findall(text))
    dns, eviction = _CLUSTER_DNS.search(text), _EVICTION_HARD.search(text)

    def port(name: str, default: int) -> int:
        return int(fields[name]) if fields.get(name, "").isdecimal() else default

    return KubeletConfig(
        address=fields.get("address", "127.0.0.1"),
        port=port("port", 10250),
        healthz_address=fields.get("healthzBindAddress", "127.0.0.1"),
        healthz_port=port("healthzPort", 10248),
        cluster_dns=dns[1] if dns else "",
        cluster_domain=fields.get("clusterDomain", ""),
        runtime_endpoint=fields.get("containerRuntimeEndpoint", ""),
        fail_swap_on=fields.get("failSwapOn") != "false",
        rotate_certificates=fields.get("rotateCertificates") != "false",
        server_tls_bootstrap=fields.get("serverTLSBootstrap") == "true",
        eviction_hard=dict(_THRESHOLD.findall(eviction[1])) if eviction else None,
    )


def read(disk: Disk, path: str = "") -> KubeletConfig:
    """Read a file, by default the one that the kubelet uses; all defaults if it does not exist."""
    return parse(disk.read(path or kubespray.kubelet_config_path(disk)))
