# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kubernetes releases and their default component versions. Written by `make release`; do not edit."""

from __future__ import annotations

READ: dict[str, str] = {
    "1.31": "1.31.14",
    "1.32": "1.32.13",
    "1.33": "1.33.13",
    "1.34": "1.34.4",
    "1.35": "1.35.12",
    "1.36": "1.36.3",
    "1.37": "1.37.1",
    "1.38": "1.38.0-rc.0",
}
"""For each supported minor version, the Kubernetes release from whose source code this data was extracted."""

END_OF_LIFE: dict[str, str] = {
    "1.31": "2025-10-28",
    "1.32": "2026-02-28",
    "1.33": "2026-06-28",
    "1.34": "2026-10-27",
    "1.35": "2027-02-28",
    "1.36": "2027-06-28",
    "1.37": "2027-10-28",
    "1.38": "2028-02-28",
}

KUBEADM: dict[str, tuple[str, ...]] = {
    "1.31.0": ("3.5.15-0", "v1.11.1", "3.10", "3.5.11-0", "1", "3"),
    "1.31.1": ("3.5.15-0", "v1.11.3", "3.10", "3.5.11-0", "1", "3"),
    "1.31.14": ("3.5.24-0", "v1.11.3", "3.10", "3.5.24-0", "1", "3"),
    "1.32.0": ("3.5.16-0", "v1.11.3", "3.10", "3.5.11-0", "1", "3"),
    "1.32.10": ("3.5.24-0", "v1.11.3", "3.10", "3.5.24-0", "1", "3"),
    "1.33.0": ("3.5.21-0", "v1.12.0", "3.10", "3.5.11-0", "1", "3"),
    "1.33.6": ("3.5.24-0", "v1.12.0", "3.10", "3.5.24-0", "1", "3"),
    "1.34.0": ("3.6.4-0", "v1.12.1", "3.10.1", "3.5.24-0", "1", "3"),
    "1.34.2": ("3.6.5-0", "v1.12.1", "3.10.1", "3.5.24-0", "1", "3"),
    "1.35.0": ("3.6.6-0", "v1.13.1", "3.10.1", "3.5.24-0", "1", "3"),
    "1.36.0": ("3.6.8-0", "v1.14.2", "3.10.2", "3.5.24-0", "1", "3"),
    "1.37.0": ("3.7.0-0", "v1.14.6", "3.10.2", "3.5.24-0", "1", "3"),
    "1.38.0": ("3.7.3-0", "v1.15.0", "3.10.2", "3.5.24-0", "1", "3"),
}
"""kubeadm's defaults and limits, keyed by the first Kubernetes version that they apply to. The fields are:

- the image tags of etcd, CoreDNS and pause
- the oldest supported version of an external etcd
- how many minor versions one upgrade may advance
- how many minor versions a kubelet may be behind the API server
"""
