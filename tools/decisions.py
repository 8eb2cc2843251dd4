"""Write roles/decisions/defaults/main.yml, the defaults of all public variables, from their table: `make docs`."""

import sys

import yaml

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import VARIABLES

TARGET = ROOT / "roles" / "decisions" / "defaults" / "main.yml"
HEAD = "# Written by `make docs` from the table of public variables; do not edit.\n---\n"
HEAD += "# yamllint disable rule:line-length\n"  # a URL cannot be wrapped
PLAN = """\
quorum_plan: {}  # set by the preflight role; see plugins/plugin_utils/_plan/model.py
quorum_host: "{{ quorum_plan.hosts[inventory_hostname] | default({}) }}"  # this host's part of the plan
"""


class Dumper(yaml.SafeDumper):
    """Indents lists below their key, as yamllint requires."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)


def main() -> int:
    """Write the file."""
    TARGET.write_text(render(), encoding="utf-8")
    print(f"{TARGET.relative_to(ROOT)} is written")
    return 0


def render() -> str:
    """Return the whole file.

    Required variables have no default, so that their absence is an error. Paths on the controller are computed by the
    roles that use them.
    """
    found = [variable for variable in VARIABLES.values() if not variable.required and "{{" not in str(variable.default)]
    defaults = {variable.name: variable.default for variable in found}
    dumped = yaml.dump(defaults, Dumper=Dumper, sort_keys=False, width=1000, allow_unicode=True)
    return HEAD + PLAN + dumped


if __name__ == "__main__":
    sys.exit(main())
