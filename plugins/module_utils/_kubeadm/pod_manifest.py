# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read a static pod manifest without kubectl, which a host in an unknown state may lack."""

from __future__ import annotations

import re

DEFAULT_API_PORT = "6443"

_COMMENT = re.compile(r"(?:^|\s)#.*")
_FLAG = re.compile(r"(?<![\w-])--([\w-]+)=([^\s\"']+)")
_IMAGE = re.compile(r"^[ -]*image:\s*[\"']?([^\s\"']+)", re.MULTILINE)
_API_REFERENCE = re.compile(
    r"""(?:^[ -]*|[{,]\s*)["']?(serviceAccount(?:Name|Token)?|(?:configMap|secret)(?:Key)?Ref|configMap|secretName"""
    r"""|persistentVolumeClaim|imagePullSecrets|resourceClaims)["']?:(?! *(?:""|''|\[]|null))""",
    re.MULTILINE,
)


def api_reference(manifest: str) -> str:
    """The first field that refers to an API object, such as a ServiceAccount; "" if there is none."""
    return found[1] if (found := _API_REFERENCE.search(_COMMENT.sub("", manifest))) else ""


def _flag_pairs(manifest: str) -> list[tuple[str, str]]:
    return _FLAG.findall(_COMMENT.sub("", manifest))


def flags(manifest: str) -> dict[str, str]:
    """The value of each `--name=value` flag by name. If a flag is repeated, the last value wins."""
    return dict(_flag_pairs(manifest))


def images(manifest: str) -> list[str]:
    """The container images, in the order of the manifest."""
    return _IMAGE.findall(manifest)


def first_image(manifest: str) -> str:
    """The first container's image, "" if there is none."""
    return next(iter(images(manifest)), "")


def repository(manifest: str) -> str:
    """The first container's image without its name and tag."""
    return first_image(manifest).rpartition("/")[0]


def api_address(manifest: str) -> tuple[str, str] | None:
    """The advertised address and the port in a kube-apiserver manifest; None if it advertises no address."""
    first_values = dict(reversed(_flag_pairs(manifest)))  # a sidecar container may have flags of the same names
    address = first_values.get("advertise-address")
    return (address, first_values.get("secure-port", DEFAULT_API_PORT)) if address else None
