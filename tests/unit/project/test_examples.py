"""The sample, the examples and the tutorial's inventory work when they are copied as the manual says."""

from __future__ import annotations

import configparser
import re
import shutil
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import WITHOUT_DEFAULTS

from lab.sources import DEFAULT_KUBERNETES, KUBERNETES_BEFORE
from tests.support.clients.pods import IMAGE
from tests.support.runs import tutorial
from tests.support.runs.forkserver import ansible_playbook
from tools.collection_link import ROOT

SAMPLE = ROOT / "inventory" / "sample"
EXAMPLES = sorted(ROOT.glob("inventory/examples/*"))


def validate(directory: Path) -> list[str]:
    """Check an inventory from its own directory, as a user does; return the codes that were printed."""
    assert settings(directory / "ansible.cfg") == settings(SAMPLE / "ansible.cfg")
    done = ansible_playbook(
        directory,
        *("-i", "inventory.ini", "quorum.kubernetes.cluster", "--tags", "inventory"),
        ANSIBLE_CONFIG=str(SAMPLE / "ansible.cfg"),
        ANSIBLE_SSH_EXECUTABLE="/bin/false",  # the hosts do not exist
    )
    output = done.stdout + done.stderr
    assert done.returncode == 0, output
    assert "no hosts matched" not in output, "the sample's ansible.cfg did not select the timeline"
    return re.findall(r"\b[EW]\d{4}\b.*", output)


def settings(path: Path) -> dict[tuple[str, str], str]:
    """Return the values of an ansible.cfg by section and key."""
    parser = configparser.ConfigParser(interpolation=None)
    parser.read_string(path.read_text(encoding="utf-8"))
    return {(section, key): value for section in parser.sections() for key, value in parser.items(section)}


def test_the_sample_has_the_settings_of_a_clone() -> None:
    clone = settings(ROOT / "ansible.cfg")
    del clone["defaults", "collections_path"]  # an installed collection is found without it
    # Only a new copy of the sample gets this. A git pull must not change which hosts a user trusts.
    clone["ssh_connection", "ssh_args"] += " -o StrictHostKeyChecking=accept-new"
    assert settings(SAMPLE / "ansible.cfg") == clone


@pytest.mark.parametrize("example", [SAMPLE, *EXAMPLES], ids=lambda path: path.name)
def test_an_example_copied_over_the_sample_is_valid(example: Path, tmp_path: Path) -> None:
    for source in (SAMPLE, example):
        shutil.copytree(source, tmp_path, dirs_exist_ok=True)
    assert validate(tmp_path) == []


def test_the_sample_sets_no_default_that_would_override_other_files():
    defaults = yaml.safe_load((ROOT / "roles/decisions/defaults/main.yml").read_text())
    values = yaml.safe_load((SAMPLE / "group_vars/all/cluster.yml").read_text())
    assert [name for name, value in values.items() if value == defaults.get(name)] == []


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda path: path.name)
def test_an_example_turns_off_no_default(example):
    values = yaml.safe_load((example / "group_vars/all/cluster.yml").read_text())
    assert [name for name, off in WITHOUT_DEFAULTS.items() if values.get(name) == off] == []


def test_the_inventory_of_the_tutorial_is_valid(tmp_path: Path) -> None:
    shutil.copytree(SAMPLE, tmp_path, dirs_exist_ok=True)
    blocks = dict(tutorial.steps()[1])
    for language, name in tutorial.FILES.items():
        tmp_path.joinpath(name).write_text(blocks[language], encoding="utf-8")
    assert validate(tmp_path) == []


def test_the_lab_has_the_versions_and_the_image_of_the_tutorial() -> None:
    code = "".join(text for blocks in tutorial.steps().values() for _language, text in blocks)
    assert re.findall(r"^kube_version: (.*)", code, re.MULTILINE) == [KUBERNETES_BEFORE, DEFAULT_KUBERNETES]
    assert re.findall(r"--image=(\S+)", code) == [IMAGE]


def test_every_step_of_the_tutorial_has_a_cluster_test() -> None:
    tests = ROOT.joinpath("tests/clusters/tutorial/test_tutorial.py").read_text(encoding="utf-8")
    assert [int(step) for step in re.findall(r"\.follow\((\d+)\)", tests)] == list(tutorial.steps())


def test_the_manual_lists_every_example() -> None:
    page = ROOT.joinpath("docs/inventory.md").read_text(encoding="utf-8")
    assert set(re.findall(r"\(\.\./inventory/examples/([^/]+)/", page)) == {path.name for path in EXAMPLES} != set()


def test_the_air_gapped_guide_shows_the_example() -> None:
    example = ROOT.joinpath("inventory/examples/air-gapped/group_vars/all/offline.yml").read_text(encoding="utf-8")
    assert example.removeprefix("---\n") in ROOT.joinpath("docs/offline.md").read_text(encoding="utf-8")
