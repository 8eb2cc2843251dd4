"""Update the version numbers in files that are otherwise not generated: `make docs`."""

import re
import sys
from pathlib import Path

import yaml

from lab.sources import CONTAINERD, CONTAINERD_BEFORE, DEFAULT_KUBERNETES, KUBERNETES_BEFORE
from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.releases import READ

ADOPTED = "1.31.4"  # in the scenario `outdated`
PASSED_THROUGH = ("1.32.3", "1.33.4", "1.34.3")  # in the scenario `route`


def main() -> int:
    """Write the files."""
    for path, text in files().items():
        path.write_text(text, encoding="utf-8")
        print(f"{path.relative_to(ROOT)} is written")
    return 0


def places() -> dict[str, dict[str, str]]:
    """Return file -> pattern -> replacement."""
    was_run = f"{DEFAULT_KUBERNETES}, upgrades from {KUBERNETES_BEFORE}"
    was_run += f"; with one control plane, also {' and '.join(oldest_and_newest())}"
    was_run += f"; an adopted {ADOPTED}, upgraded through each minor version"
    collection = yaml.safe_load(ROOT.joinpath("galaxy.yml").read_text(encoding="utf-8"))["version"]
    return {
        **{
            str(path.relative_to(ROOT)): {r"(?<=^kube_version: ).*": DEFAULT_KUBERNETES}
            for pattern in ("sample", "examples/*")
            for path in sorted(ROOT.glob(f"inventory/{pattern}/group_vars/all/cluster.yml"))
        },
        "Vagrantfile": {r'(?<="QUORUM_KUBERNETES", ")[^"]+': DEFAULT_KUBERNETES},
        "docs/controller.md": {r"(?<=quorum-kubernetes-)\S+(?=\.tar\.gz)": collection},
        "docs/tutorial.md": {r"(?<=`QUORUM_KUBERNETES` \| )\S+": DEFAULT_KUBERNETES},
        "docs/support.md": {
            r"(?<=^\| Kubernetes \| )\d.*(?= \|$)": f"{was_run} | {not_run()}",
            r"(?<=^\| containerd \| )\d[^|]*(?= \|)": f"{CONTAINERD}, upgrades from {CONTAINERD_BEFORE}",
        },
    }


def oldest_and_newest() -> list[str]:
    """Return the versions at which the scenario `versions` starts and ends. A release candidate may stand in."""
    env = yaml.safe_load(ROOT.joinpath("molecule/versions/molecule.yml").read_text(encoding="utf-8"))["ansible"]["env"]
    versions = (env["LAB_KUBERNETES"], env["TRIAL_TO"])
    return [next((read for read in READ.values() if read.startswith(f"{one}-")), one) for one in versions]


def not_run() -> str:
    """Return the untested Kubernetes versions, marking those known only from a release candidate."""
    tested = (ADOPTED, *PASSED_THROUGH, KUBERNETES_BEFORE, DEFAULT_KUBERNETES, *oldest_and_newest())
    was_run = [version.rpartition(".")[0] for version in tested if "-" not in version]
    others = {line: f"{line} (known from {read})" if "-" in read else line for line, read in READ.items()}
    return ", ".join([*(text for line, text in others.items() if line not in was_run), "other patches"])


def files() -> dict[Path, str]:
    """Return the updated text of each file. A pattern without a match is an error."""
    found = {}
    for name, patterns in places().items():
        text = ROOT.joinpath(name).read_text(encoding="utf-8")
        for pattern, wanted in patterns.items():
            text, count = re.subn(pattern, wanted, text, flags=re.MULTILINE)
            if not count:
                raise ValueError(f"{name} has nothing like {pattern}")
        found[ROOT / name] = text
    return found


if __name__ == "__main__":
    sys.exit(main())
