"""Run the unit tests of everything that runs on managed hosts with Python 3.9, which RHEL 9 has.

Arguments replace the default test directories.
"""

import ast
import os
import shutil
import subprocess
import sys
from pathlib import Path

import ansible

from tools.collection_link import ROOT

WORK = ROOT / "build" / "python39"
REQUIREMENTS = ("pytest==8.4.2", "hypothesis==6.141.1", "PyYAML==6.0.3", "cryptography==43.0.3")
PACKAGES = (*sorted(path.name[1:] for path in ROOT.glob("plugins/module_utils/_[a-z]*")), "modules")
#: These tests import Ansible's controller or tomllib, which need a newer Python.
EXCLUDED = (
    *("host/test_apparmor", "network/test_balancer_files", "runtime/test_containerd_edits", "runtime/test_toml"),
    *("runtime/test_registry_access", "runtime/test_registry_mirrors", "host/test_runtime"),
    *("adoption/test_node", "pki/test_kubelet_certificates", "rotation/test_joining", "rotation/test_replacements"),
    *("modules/test_admin_kubeconfig", "modules/test_cluster_manifests", "modules/test_kube_health"),
    *("adoption/test_check_mode", "adoption/test_real_clusters", "adoption/test_written_inventory"),
    *("facts/test_model", "host_setup/test_last_setup", "modules/test_kubeadm_certs_timer"),
)
#: These decode facts or run Ansible, which only the controller does.
DESELECTED = (
    *("facts/test_health_model.py", "facts/test_records.py"),
    "facts/test_gather.py::test_a_bare_host_without_any_binary",
    "facts/test_gather.py::test_cluster_facts_complete_the_disk_facts",
    "facts/test_gather.py::test_a_failed_host_probe_has_its_reason",
)


def interpreter() -> str:
    """Find Python 3.9 in PATH or pyenv, or install it from conda-forge."""
    conda = WORK / "conda/bin/python3.9"
    for candidate in map(str, ("python3.9", *Path.home().glob(".pyenv/versions/3.9*/bin/python3.9"), conda)):
        if shutil.which(candidate) and not subprocess.run([candidate, "-V"], capture_output=True).returncode:
            return candidate
    if not shutil.which("micromamba"):
        raise SystemExit("Python 3.9 was not found: put python3.9 or micromamba in PATH")
    options = ["--yes", "--quiet", "--channel=conda-forge", f"--prefix={WORK / 'conda'}"]
    subprocess.run(["micromamba", "create", *options, "python=3.9"], check=True)
    return str(conda)


def without_new_syntax(source: str) -> str:
    """Return controller code in the syntax of Python 3.9. Tests use some of it to prepare what a host receives."""
    tree = ast.parse(source)
    tree.body = [
        ast.parse(f"{node.name.id} = object").body[0] if isinstance(node, ast.TypeAlias) else node for node in tree.body
    ]
    tree.body.insert(ast.get_docstring(tree) is not None, ast.parse("from __future__ import annotations").body[0])
    for node in ast.walk(tree):
        if isinstance(node, ast.Import | ast.ImportFrom):
            vars(node)["is_lazy"] = 0
            node.names = [ast.alias("timezone") if one.name == "UTC" else one for one in node.names]
        elif isinstance(node, ast.Name) and node.id == "UTC":
            node.id = "timezone.utc"
    return ast.unparse(tree)


def copy_clone() -> Path:
    """Return a copy of the clone in which only the controller's code differs."""
    copy = WORK / "clone"
    shutil.rmtree(copy, ignore_errors=True)  # absent on the first run; copytree fails on a leftover
    for name in ("docs", "meta", "playbooks", "plugins", "roles", "tests", "tools"):
        shutil.copytree(ROOT / name, copy / name)
    for name in ("plugins/plugin_utils", "plugins/filter", "tests/support"):
        for path in copy.glob(f"{name}/**/*.py"):
            path.write_text(without_new_syntax(path.read_text(encoding="utf-8")), encoding="utf-8")
    return copy


def main(arguments: list[str]) -> int:
    python, link = WORK / "venv/bin/python", WORK / "venv/lib/python3.9/site-packages/ansible"
    if not link.exists():
        subprocess.run([interpreter(), "-m", "venv", "--clear", WORK / "venv"], check=True)
        # pip would refuse this ansible-core, but its module_utils are what a managed host gets.
        link.symlink_to(ansible.__path__[0])
    subprocess.run([python, "-m", "pip", "install", "-q", "--disable-pip-version-check", *REQUIREMENTS], check=True)
    tests = arguments or [f"tests/unit/{package}" for package in PACKAGES]
    # The settings in pyproject.toml require pytest 9, which needs a newer Python.
    options = ["-q", f"--config-file={os.devnull}", "--rootdir=.", "--confcutdir=.", "--import-mode=importlib"]
    options += [f"--ignore=tests/unit/{name}.py" for name in EXCLUDED]
    options += [f"--deselect=tests/unit/{name}" for name in DESELECTED]
    return subprocess.run([python, "-m", "pytest", *options, *tests], cwd=copy_clone()).returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
