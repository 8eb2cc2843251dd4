# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The secret values that the controller knows, so that they can be removed from logs without sending them to hosts."""

import base64
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial

import yaml
from ansible.errors import AnsibleError
from ansible.template import Templar

from ...module_utils._host import log_redaction
from .._inventory import credentials
from .._inventory.model import Inventory
from .._plan import bootstrap, control_plane
from .expressions import Expressions

#: Secrets that are not kube_* variables: Ansible's, under all their aliases, and those of roles.
_OTHER_VARIABLES = re.compile(
    r"ansible_\w*(pass|password|passphrase|private_key)|(backup|restore)_passphrase"
    r"|(control_plane|etcd)_certificate_authorit(y|ies)"
)


def of_inventory(inventory: Inventory) -> Iterator[str]:
    """Secret and vault-encrypted settings, and the credentials within other settings and their files."""
    yield os.environ.get("KUBE_BACKUP_PASSPHRASE", "")
    yield from _texts(inventory.secrets)
    # Hosts share the values of their groups.
    values = list({id(one): one for settings in inventory.values.values() for one in settings.values()}.values())
    yield from map(str, credentials.find(values))
    for text in {*_texts(values), *_texts(inventory.secrets), *(one.text for one in inventory.sources.values())}:
        yield from log_redaction.find(text)
    for entry in inventory.records(control_plane.VARIABLE):
        if (file := control_plane.user_file(entry, inventory.sources))["secret"]:
            yield from _with_parts(file["content"])
    for manifest in bootstrap.manifest_texts(inventory):
        with suppress(yaml.YAMLError):  # such a manifest was never applied
            yield from _in_objects(yaml.safe_load_all(manifest))


def of_variables(hosts: Iterable[Mapping[str, object]], templar: Templar) -> Iterator[str]:
    """The secrets among the other variables of these hosts."""
    expressions = Expressions()
    for variables in hosts:
        for name in filter(_OTHER_VARIABLES.fullmatch, variables):
            render = partial(templar.copy_with_new_env(available_variables=variables).template, variables[name])
            with suppress(AnsibleError):  # for example, the password of its vault was not given
                yield from _texts(expressions.evaluate(variables[name], variables, render, name))


def _in_objects(objects: Iterable[object]) -> Iterator[str]:
    for one in objects:
        if not isinstance(one, Mapping):
            continue
        if isinstance(one.get("items"), list):
            yield from _in_objects(one["items"])
        elif one.get("kind") == "Secret":
            for text in _texts(one.get("stringData")):
                yield from _with_parts(text)
            for encoded in _texts(one.get("data")):
                yield encoded
                with suppress(ValueError):
                    yield from _with_parts(base64.b64decode(encoded).decode())


def _with_parts(text: str) -> list[str]:
    """A secret of unknown format, and the parts that a log may quote alone, such as a column of a token file."""
    generated = [word for word in re.findall(r"[\w+-]{12,}", text) if not word.replace("-", "").isalpha()]
    return [text, *generated, *log_redaction.find(text)]


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, (Mapping, list, tuple)):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from _texts(item)
    else:
        yield str(value)
