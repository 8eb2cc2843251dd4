# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds and masks credentials nested in a variable, such as a registry password in kube_containerd_config."""

import re
from collections.abc import Iterator, Mapping

from ...module_utils._host.files import CREDENTIAL_KEYS

HIDDEN = "(hidden)"

_KEY_REGEX = rf"(?:[\w.-]*(?:{CREDENTIAL_KEYS})|auth)"
_SECRET_KEY = re.compile(_KEY_REGEX, re.IGNORECASE)
# In a string, such as TOML or JSON given instead of a dict, everything after the first secret key is hidden.
_INLINE_KEY = re.compile(rf"""((?<![\w.-]){_KEY_REGEX}["']?\s*(?:=|:(?=[\s"']))\s*).+""", re.IGNORECASE | re.DOTALL)


def _is_secret(mapping: Mapping[object, object], key: object) -> bool:
    """Whether a key names a credential. For {name: NAME, value: VALUE} entries, NAME is tested."""
    is_mode = key == "authorization" and mapping[key] in ("Webhook", "AlwaysAllow")  # a kubelet mode, not a header
    return bool(_SECRET_KEY.fullmatch(str(mapping.get("name") if key == "value" else key))) and not is_mode


def find(value: object, is_secret: bool = False) -> Iterator[object]:
    if isinstance(value, Mapping):
        for key, item in value.items():
            yield from find(item, _is_secret(value, key))
    elif isinstance(value, list):
        for item in value:
            yield from find(item, is_secret)
    elif is_secret and not isinstance(value, bool) and value is not None:
        yield value


def masked(value: object, is_secret: bool = False) -> object:
    """A copy of the value without its credentials, and without the content of files."""
    if isinstance(value, Mapping):
        return {key: masked(item, _is_secret(value, key) or key == "content") for key, item in value.items()}
    if isinstance(value, list):
        return [masked(item, is_secret) for item in value]
    if any(True for _credential in find(value, is_secret)):
        return HIDDEN
    return _INLINE_KEY.sub(rf"\1{HIDDEN}", value) if isinstance(value, str) else value
