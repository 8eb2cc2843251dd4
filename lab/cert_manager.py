# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""cert-manager's release manifest, rendered from source and identical to that of its own `make`."""

import re
import shutil
from pathlib import Path

from lab import build, sources
from lab.cache import MIRROR, scratch_directory
from lab.process import run
from lab.sources import Component

_SETTINGS = "creator=static,crds.enabled=true,startupapicheck.enabled=false"
_LICENSE_YEAR = "2022"


def manifest(component: Component, version: str) -> str:
    """Return the text of cert-manager.yaml."""
    source = build.source(component, f"github.com/cert-manager/cert-manager@{version}")
    with scratch_directory(MIRROR / "cert-manager") as work:
        chart = work / "chart"
        shutil.copytree(source / "deploy/charts/cert-manager", chart, copy_function=shutil.copyfile)
        about = (chart / "Chart.yaml").read_text(encoding="utf-8")
        (chart / "Chart.yaml").write_text(about.replace("v0.0.0", version), encoding="utf-8")
        argv = [str(build.programs(sources.helm()) / "helm"), "template", "cert-manager", str(chart)]
        rendered = run([*argv, "--namespace=cert-manager", "--kube-version=1.29.0", f"--set={_SETTINGS}"])
    documents = _as_released(rendered.removeprefix("---\n").split("\n---\n"), source / "deploy/charts")
    definitions = [text.strip() for text in documents if "\nkind: CustomResourceDefinition\n" in text]
    others = [text for text in documents if "\nkind: CustomResourceDefinition\n" not in text]
    license_text = (source / "hack/boilerplate-yaml.txt").read_text(encoding="utf-8").replace("YEAR", _LICENSE_YEAR)
    namespace = (source / "deploy/manifests/namespace.yaml").read_text(encoding="utf-8")
    return license_text + "\n---\n".join([namespace, *definitions[:-1], f"{definitions[-1]}\n", *others])


def _as_released(documents: list[str], charts: Path) -> list[str]:
    """Leave out the blank lines that helm has kept since 4.3, between the documents of one template."""
    ends: dict[tuple[str, str], int] = {}
    for number, text in enumerate(documents):
        found = re.search(r"\A# Source: (\S+)\n.*?^kind: (\w+)$", text, re.DOTALL | re.MULTILINE)
        assert found
        ends[found[1], found[2]] = number
    kept = set()
    for template in {template for template, _kind in ends}:
        kinds = re.findall(r"^kind: (\w+)$", (charts / template).read_text(encoding="utf-8"), re.MULTILINE)
        kept.add(ends[template, kinds[-1]])
    return [text if number in kept else text.rstrip("\n") for number, text in enumerate(documents)]
