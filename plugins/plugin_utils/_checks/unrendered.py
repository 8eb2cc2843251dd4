# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognizes files that would have to be rendered or decrypted, but are used as they are."""

import re

_TEMPLATE_SUFFIXES = (".j2", ".jinja", ".jinja2")
_ANSIBLE_EXPRESSION = re.compile(r"\{\{-?\s*((vault|ansible|inventory)_\w|lookup\(|hostvars\b|kube_\w+_subnet\b)")
# A variable with an optional filter, but no keyword of Go templates.
_VARIABLE = re.compile(r"\{\{-? +(?!(end|else|break|continue|now)\b)[a-z_][\w.]* *(\||-?\}\})")
# ConfigMaps and custom resources often hold templates for Grafana, Argo CD or Kyverno, which look the same.
_LITERAL_KIND = re.compile(
    r"^kind: *(Secret|Service|Ingress|Deployment|DaemonSet|StatefulSet|\w+Configuration)\b", re.MULTILINE
)
_SOPS_OPERATOR_KIND = re.compile(r"\bkind\W+Sops")


def problem(path: str, text: str, template_fix: str) -> tuple[str, str] | None:
    """The problem and its fix. Neither quotes the text, which may be secret."""
    encryption_fix = "decrypt the values, and encrypt the whole file with ansible-vault"
    for document in re.split(r"(?m)^---", re.sub(r"(?m)^[ \t]*#.*", "", text)):
        if "ENC[AES256_GCM," in document and not _SOPS_OPERATOR_KIND.search(document):
            return "has SOPS-encrypted values, which are not decrypted", encryption_fix
        if "!vault" in document and "$ANSIBLE_VAULT;" in document:
            return "has !vault values, which are not decrypted", encryption_fix
        if _is_template(path, document):
            return "looks like a Jinja template, but its expressions are not evaluated", template_fix
    return None


def _is_template(path: str, document: str) -> bool:
    if path.endswith(_TEMPLATE_SUFFIXES):
        return "{{" in document or "{%" in document
    return bool(_ANSIBLE_EXPRESSION.search(document) or (_VARIABLE.search(document) and _LITERAL_KIND.search(document)))
