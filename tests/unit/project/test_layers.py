"""The private packages import in one direction, and module_utils has only code that runs on hosts."""

import ast
from functools import cache

import pytest

from tools.collection_link import ROOT

PLUGINS = ROOT / "plugins"

#: Lowest first.
PACKAGES = {
    "module_utils": """
        _core _host _distro _network _runtime _host_setup _pki _etcd _api _addons _drain _dns _kubeadm _components
        _unmanaged _encryption _backup _open_backup _lifecycle _rotation _facts _adoption
    """,
    "plugin_utils": "_inventory _plan _bundle _checks _conditions _kubespray _sources _output _actions",
}
LAYERS = [PLUGINS / tree / name for tree, names in PACKAGES.items() for name in names.split()]
INSTALLS_IMPORTER = [
    "from __future__ import annotations",
    "from . import payload_importer",
    "payload_importer.install(payload_importer.__spec__.loader)",
]


@cache
def imports(path):
    """The files of this collection that a file imports."""
    found = set()
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom):
            assert not (node.module or "").startswith("ansible_collections"), f"{path} must use relative imports"
            if node.level:
                origin = path.parents[node.level - 1].joinpath(*(node.module or "").split("."))
                modules = [origin / alias.name for alias in node.names] if origin.is_dir() else [origin]
                found |= {module.with_suffix(".py") for module in modules}
    return found


def reached_from(*directories):
    """The files that the plugins of these directories import, directly or not."""
    found = set()
    pending = [path for name in directories for path in (PLUGINS / name).glob("*.py")]
    while pending:
        new = imports(pending.pop()) - found
        found |= new
        pending += new
    return found


def files(tree):
    return {path for path in (PLUGINS / tree).rglob("*.py") if path.name != "__init__.py"}


def test_every_file_is_in_a_layer():
    assert {path.parent for tree in PACKAGES for path in files(tree)} == set(LAYERS)


@pytest.mark.parametrize("layer", LAYERS, ids=lambda layer: layer.name)
def test_a_layer_imports_nothing_from_higher_ones(layer):
    allowed = LAYERS[: LAYERS.index(layer) + 1]
    assert [
        (path, other) for path in layer.glob("*.py") for other in imports(path) if other.parent not in allowed
    ] == []


@pytest.mark.parametrize("layer", LAYERS, ids=lambda layer: layer.name)
def test_a_package_has_a_docstring_and_no_code(layer):
    """The programs of the systemd timers are built with empty __init__.py files, so they must need no code there."""
    tree = ast.parse((layer / "__init__.py").read_text(encoding="utf-8"))
    assert ast.get_docstring(tree)
    code = [ast.unparse(node) for node in tree.body[1:]]
    assert code == (INSTALLS_IMPORTER if layer.name == "_core" else [])


def test_modules_reach_all_of_module_utils_and_nothing_else():
    assert reached_from("modules") | imports(PLUGINS / "module_utils/_core/__init__.py") == files("module_utils")


def test_controller_plugins_reach_all_of_plugin_utils():
    assert files("plugin_utils") - reached_from("action", "callback", "filter", "lookup") == set()
