"""Extract a Kubernetes release's settings and component versions from its source: `make release VERSION=1.37.1`.

release.go inspects the release's types, flags and constants, in a Go module that pins it. The collection's two
tables and the lab's Go modules for the release's components are generated from its output.
"""

import json
import re
import shutil
import sys
import tempfile
import textwrap
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import yaml

from lab import sources
from lab.build import ensure_go, go_environment
from lab.errors import LabError
from lab.process import run
from tools import pins
from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import releases
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.accepted import Table, accepted

TAKEN = ROOT / "plugins" / "plugin_utils" / "_inventory" / "kubernetes.py"
WANTED = ROOT / "plugins" / "module_utils" / "_core" / "releases.py"
PROGRAM = Path(__file__).with_suffix(".go")
FEATURE_LIST = "test/compatibility_lifecycle/reference/versioned_feature_list.yaml"

HEAD = '''\
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings that each Kubernetes release accepts. Written by `make release`; do not edit.

Each section lists configuration fields, flags, feature gates or admission plugins, separated by whitespace:

    name             a string (the default type), or just the name of a feature gate or admission plugin
    name:type        a scalar type from VALUE_TYPES in accepted.py, or another section for a nested object
    name:[]type      a list of that type; `[]` alone is a list of strings
    name:{}type      a map with values of that type; `{}` alone is a map of strings
    name:=a|b        one of the listed values
    name:duration?   a duration that may also be null
    Name:true        a feature gate that is locked to this value (true or false)
    -name            an entry that this release removed

The oldest release is listed in full. Each later release lists only its changes from the previous one.
"""
'''
WANTED_FILE = '''\
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kubernetes releases and their default component versions. Written by `make release`; do not edit."""

from __future__ import annotations

READ: dict[str, str] = {{
{}}}
"""For each supported minor version, the Kubernetes release from whose source code this data was extracted."""

END_OF_LIFE: dict[str, str] = {{
{}}}

KUBEADM: dict[str, tuple[str, ...]] = {{
{}}}
"""kubeadm's defaults and limits, keyed by the first Kubernetes version that they apply to. The fields are:

- the image tags of etcd, CoreDNS and pause
- the oldest supported version of an external etcd
- how many minor versions one upgrade may advance
- how many minor versions a kubelet may be behind the API server
"""
'''
WIDTH = 120
WRAPPER = textwrap.TextWrapper(WIDTH - len('""",'), break_long_words=False, break_on_hyphens=False)

Wants = tuple[str, ...]
"""kubeadm's versions and constraints, in the order of KUBEADM in releases.py."""


def main(arguments: Sequence[str]) -> int:
    """Read the given release, or by default all known ones; return the exit status.

    Rereading the known releases must change nothing, so a change is then an error.
    """
    read_from, ends, wanted = dict(releases.READ), dict(releases.END_OF_LIFE), dict(releases.KUBEADM)
    taken = {line: accepted(line) for line in read_from}
    for name in arguments or list(read_from.values()):
        found = re.fullmatch(r"((\d+\.\d+)\.\d+)(-rc\.\d+)?", name)
        if not found:
            print("A version has three numbers: make release VERSION=1.37.1", file=sys.stderr)
            return 2
        version, line, _candidate = found.groups()
        try:
            taken[line], wants = read(name)
            release = sources.release(name, *wants[:3])
            for program in (sources.etcd, sources.coredns, sources.pause) if sources.is_compiled(name) else ():
                pins.pin_companion(program(release))
            if sources.is_compiled(name):
                pins.pin_companion(sources.etcd(replace(release, etcd=release.kubeadm_etcd)))
            if arguments and line >= sources.release_of(sources.DEFAULT_KUBERNETES).minor:
                pins.pin_e2e(release)
            ends[line] = ends.get(line) or pins.end_of_life(name)
        except LabError as error:
            print(f"{error.seen}\nFix: {error.fix}", file=sys.stderr)
            return 1
        read_from[line] = name
        wanted = with_wants(wanted, version, wants)
    texts = {TAKEN: render(taken), WANTED: render_wanted(read_from, ends, wanted)}
    changed = {path: text for path, text in texts.items() if text != path.read_text(encoding="utf-8")}
    for path, text in changed.items():
        path.write_text(text, encoding="utf-8")
        print(f"{path.relative_to(ROOT)} is written")
    return int(bool(changed) and not arguments)


def read(name: str) -> tuple[Table, Wants]:
    """Run release.go to get a release's settings and kubeadm's component versions."""
    ensure_go()
    module = pins.pin_kubernetes(name)
    with tempfile.TemporaryDirectory() as folder:
        for source, target in ((module / "go.mod", "go.mod"), (module / "go.sum", "go.sum"), (PROGRAM, "main.go")):
            shutil.copy(source, Path(folder, target))
        # The flags are those of lab/build.py, so that both use the same compiled packages.
        argv = ["go", "run", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "."]
        found = json.loads(run(argv, cwd=Path(folder), env={"CGO_ENABLED": "0", **go_environment(module)}))
    return {**found["takes"], "alpha feature gates": alpha_gates(module)}, tuple(found["wants"])


def alpha_gates(module: Path) -> dict[str, str]:
    """Return the feature gates whose latest stage is alpha, in the release that this Go module pins."""
    argv = ["go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/kubernetes"]
    source = Path(run(argv, cwd=module, env=go_environment(module)).strip())
    if not (source / FEATURE_LIST).exists():  # before 1.33; only trials need the stages
        return {}
    gates = yaml.safe_load((source / FEATURE_LIST).read_text(encoding="utf-8"))
    return {gate["name"]: "" for gate in gates if gate["versionedSpecs"][-1]["preRelease"] == "Alpha"}


def with_wants(known: Mapping[str, Wants], version: str, wants: Wants) -> dict[str, Wants]:
    """Return the table with an entry for this version, unless the previous patch release has the same values."""
    line, _dot, patch = version.rpartition(".")
    earlier = [known[before] for before in (f"{line}.{number}" for number in range(int(patch) + 1)) if before in known]
    if earlier and earlier[-1] == wants:
        return dict(known)
    return {**known, version if earlier else f"{line}.0": wants}


def render(tables: Mapping[str, Table]) -> str:
    """Return the module with the settings that each release accepts."""
    lines = [HEAD, "CHANGES: dict[str, dict[str, str]] = {"]
    before: Table = {}
    for line, table in in_order(tables):
        lines.append(f'    "{line}": {{')
        for section, words in changes(before, table).items():
            text = f'        "{section}": "{words}",'
            lines += [text] if len(text) <= WIDTH else [f'        "{section}": """', WRAPPER.fill(words) + '""",']
        lines.append("    },")
        before = table
    return "\n".join([*lines, "}", '"""Release line -> section -> names."""', ""])


def render_wanted(read_from: Mapping[str, str], ends: Mapping[str, str], wanted: Mapping[str, Wants]) -> str:
    """Return the module with the releases and kubeadm's component versions."""
    rows = {version: f"({json.dumps(wants)[1:-1]})" for version, wants in wanted.items()}
    texts = [{line: f'"{text}"' for line, text in table.items()} for table in (read_from, ends)]
    written = ("".join(f'    "{key}": {value},\n' for key, value in in_order(table)) for table in (*texts, rows))
    return WANTED_FILE.format(*written)


def in_order[T](table: Mapping[str, T]) -> list[tuple[str, T]]:
    """Return the entries of a table by version, the oldest first."""
    return sorted(table.items(), key=lambda entry: [int(number) for number in entry[0].split(".")])


def changes(before: Table, after: Table) -> dict[str, str]:
    """Return the differences between two tables, by section."""
    found = {}
    for section in sorted({*before, *after}):
        old, new = before.get(section, {}), after.get(section, {})
        gone = [f"-{name}" for name in sorted(old) if name not in new]
        words = [f"{name}:{kind}".rstrip(":") for name, kind in sorted(new.items()) if old.get(name) != kind]
        if gone or words:
            found[section] = " ".join([*gone, *words])
    return found


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
