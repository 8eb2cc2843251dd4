# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: to_toml
short_description: Write a dictionary as TOML (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Renders nested dictionaries of strings, numbers, booleans and lists of those as a TOML document, in their order.
options:
  _input:
    description: The document.
    type: dict
    required: true
"""

# Returns the TOML text.

from collections.abc import Callable, Mapping

from ansible.errors import AnsibleFilterError

from ..module_utils._runtime import toml


def to_toml(document: object) -> str:
    if not isinstance(document, Mapping):
        raise AnsibleFilterError(f"quorum.kubernetes.to_toml expects a dict, got {type(document).__name__}")
    try:
        return toml.dump(document)
    except ValueError as error:
        raise AnsibleFilterError(f"quorum.kubernetes.to_toml: {error}") from error


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"to_toml": to_toml}
