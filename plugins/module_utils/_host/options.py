# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The argument specs of host_packages, host_config and container_images, which host_setup combines, and their types."""

from __future__ import annotations

from typing import TypedDict

from .._core.module import Json
from .runtime import CONTAINERD, RUNTIMES

STRING_LIST = {"type": "list", "elements": "str", "default": []}
PATHS = {"type": "list", "elements": "path", "default": []}
DICT_LIST = {"type": "list", "elements": "dict", "default": []}

_REQUIRED_STR = {"type": "str", "required": True}
_REQUIRED_PATH = {"type": "path", "required": True}

_PACKAGE = {
    "name": _REQUIRED_STR,
    "version": {"type": "str", "default": ""},
    "allow_downgrade": {"type": "bool", "default": False},
}
_REPOSITORY = {
    "name": _REQUIRED_STR,
    "uris": {"type": "list", "elements": "str", "required": True},
    "suites": {**STRING_LIST, "default": ["/"]},
    "components": STRING_LIST,
    # The URL and the fingerprint of a public key are not secrets.
    "key_url": {**_REQUIRED_STR, "no_log": False},
    "key_fingerprint": {**_REQUIRED_STR, "no_log": False},
}
PACKAGES = {
    "repositories": {**DICT_LIST, "options": _REPOSITORY},
    "packages": {**DICT_LIST, "options": _PACKAGE},
    "fetch": {**DICT_LIST, "options": _PACKAGE},
    "hold": STRING_LIST,
    "lock_timeout": {"type": "int", "default": 300},
}

_FILE = {
    "path": _REQUIRED_PATH,
    "content": _REQUIRED_STR,
    "mode": {"type": "str", "default": "0644"},
    "owner": {"type": "str", "default": "root"},
    "group": {"type": "str", "default": "root"},
    "validate": STRING_LIST,
}
_SERVICE = {
    "name": _REQUIRED_STR,
    "state": {"type": "str", "choices": ["started", "stopped"]},
    "enabled": {"type": "bool"},
    "restart_on": PATHS,
    "reload_on": PATHS,
}
CONFIGURATION = {
    "files": {**DICT_LIST, "options": _FILE},
    "absent": PATHS,
    "purge": {**DICT_LIST, "options": {"pattern": _REQUIRED_STR, "first_line": _REQUIRED_STR}},
    "unmanaged_patterns": {**DICT_LIST, "options": {"path": _REQUIRED_PATH, "pattern": _REQUIRED_STR}},
    "kernel_modules": STRING_LIST,
    "selinux_booleans": STRING_LIST,
    "sysctls": {"type": "dict", "default": {}},
    "swap_off": {"type": "bool"},
    "services": {**DICT_LIST, "options": _SERVICE},
}

IMAGES = {
    "images": {"type": "list", "elements": "str", "required": True},
    "parallel": {"type": "int", "default": 3},
    "attempts": {"type": "int", "default": 3},
    "timeout": {"type": "int", "default": 600},
    "cri_socket": {"type": "str", "default": CONTAINERD.cri_socket},
}

_OPTIONAL_STR = {"type": "str", "default": ""}
REGISTRY = {
    "name": _REQUIRED_STR,
    "auth": {**_OPTIONAL_STR, "no_log": True},
    "ca": _OPTIONAL_STR,
    "client": {**_OPTIONAL_STR, "no_log": True},
}
ROLLOUT = {
    "step": {"type": "str", "choices": ["none", "stage", "apply"], "default": "none"},
    "cri_socket": _OPTIONAL_STR,
    "image": _OPTIONAL_STR,
    "node_name": _OPTIONAL_STR,
    "services": STRING_LIST,
    "api_server": _OPTIONAL_STR,
    "api_server_peers": STRING_LIST,
    "load_balancer": {"type": "bool", "default": False},
    "load_balancer_peers": STRING_LIST,
    "timeout": {"type": "int", "default": 15},
}
BACKEND = {
    "name": {"type": "str", "choices": list(RUNTIMES), "default": CONTAINERD.name},
    "config": {"type": "dict", "default": {}},
    "mirrors": {"type": "dict", "default": {}},
    **dict.fromkeys(("sandbox_image", "version", "url", "checksum"), _OPTIONAL_STR),
}
STEPS = {
    "packages": {"type": "dict", "options": PACKAGES},
    "configurations": {**DICT_LIST, "options": CONFIGURATION},
    "images": {"type": "dict", "options": {**IMAGES, "images": STRING_LIST}},
    "rollout": {"type": "dict", "options": ROLLOUT},
    "runtimes": {"type": "dict", "default": {}},
    "backend": {"type": "dict", "options": BACKEND},
}
"""The steps of host_setup. They are not passed to AnsibleModule, which would require documenting them again."""


class PackageOptions(TypedDict):
    """The options of host_packages. List items are keyword arguments for Repository or Package."""

    repositories: list[Json]
    packages: list[Json]
    fetch: list[Json]
    hold: list[str]
    lock_timeout: int


class PurgeRule(TypedDict):
    pattern: str
    first_line: str


class UnmanagedConfigPattern(TypedDict):
    path: str
    pattern: str


class ConfigurationOptions(TypedDict):
    """The options of host_config. `files` and `services` hold arguments for DesiredFile and DesiredService.

    `theirs` (alias unmanaged_patterns) detects unmanaged configuration, which must not be overwritten.
    """

    files: list[Json]
    absent: list[str]
    purge: list[PurgeRule]
    unmanaged_patterns: list[UnmanagedConfigPattern]
    kernel_modules: list[str]
    selinux_booleans: list[str]
    sysctls: dict[str, object]
    swap_off: bool | None
    services: list[Json]


class BackendOptions(TypedDict):
    """A container runtime. `version`, `url` and `checksum` are those of its CRI adapter's archive."""

    name: str
    config: dict[str, object]
    mirrors: dict[str, list[str]]
    sandbox_image: str
    version: str
    url: str
    checksum: str


class ImageOptions(TypedDict):
    images: list[str]
    parallel: int
    attempts: int
    timeout: int
    cri_socket: str
