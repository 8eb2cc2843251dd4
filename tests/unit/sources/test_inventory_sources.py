"""How Ansible parses real-world inventories, and which problems are reported."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import sources
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import RawInventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._sources import inventory_sources

GOOD = """\
[kube_control_plane]
cp1 ansible_host=192.0.2.11

[kube_node]
w1 ansible_host=192.0.2.21
"""
YAML = """\
all:
  children:
    kube_control_plane:
      hosts:
        cp1: {ansible_host: 192.0.2.11}
    kube_node:
      hosts:
        w1: {ansible_host: 192.0.2.21}
"""
KUBECONFIG = "apiVersion: v1\nkind: Config\nclusters: []\n"
PLAYBOOK = "---\n# Mine\n- hosts: kube_node\n  vars: {kube_version: 1.37.1}\n"

Files = dict[str, "str | bytes"]


def read(folder: Path, files: Files, *given: str) -> dict[str, Any]:
    """Let Ansible read an inventory with these files. The default source is the first directory or file."""
    for name, content in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        path.chmod(0o755 if path.suffix == ".sh" else 0o644)
    os.chdir(folder)
    named = [name if "," in name else str(folder / name) for name in given or [next(iter(files)).split("/")[0]]]
    loader = DataLoader()
    loader.set_basedir(str(folder / "playbooks"))  # as in a run; by default, ./group_vars can count as the playbook's
    manager = InventoryManager(loader, named)
    hostvars = HostVars(manager, VariableManager(loader, manager), loader)
    return {"ansible_inventory_sources": named, "hostvars": hostvars, "groups": manager.get_groups_dict()}


def lines(folder: Path, files: Files, *given: str) -> list[str]:
    """What is reported of an inventory with these files."""
    found = inventory_sources.unread(read(folder, files, *given), DataLoader())
    return [str(finding) for finding in sources.unread(RawInventory(unread=found))]


INI = {
    "blanks round =": "cp2 ansible_host = 192.0.2.12",
    "a blank after =": "cp2 ansible_host= 192.0.2.12",
    "a blank before =": "cp2 rack=1 ansible_host =192.0.2.12",
    "a bare address": "cp2 192.0.2.12",
    "hosts on one line": "cp2, cp3",
    "YAML in ini": "cp2: ansible_host=192.0.2.12",
    "a value without quotes": "cp2 ansible_password=very secret",
    "an open quote": "cp2 ansible_password='secret",
    "a blank in a section": "[kube node]",
    "an open section": "[etcd",
    "a comment of another kind": "[etcd] ; mine",
    "an unknown kind of section": "[etcd:host]",
    "a range without an end": "cp[2:]",
    "a variable without =": "[kube_node:vars]\nansible_user admin",
    "variables of no group": "[kube_nodes:vars]\nansible_user=admin",
    "a host among groups": "[etcd:children]\ncp1",
    "a host with variables among groups": "[etcd:children]\ncp1 rack=1",
}


@pytest.mark.parametrize("name", INI)
def test_the_wrong_line_of_an_ini_file_is_named(name: str, tmp_path: Path) -> None:
    line = GOOD.count("\n") + INI[name].count("\n") + (0 if name == "variables of no group" else 1)
    [found] = lines(tmp_path, {"hosts": GOOD + INI[name] + "\n"})
    assert found.startswith(f"E0118 hosts line {line}: ")
    assert "secret" not in found


GROUP = "kube_node:\n  hosts:\n    w1:\n"
IN_YAML = {
    "a list of hosts": ("kube_node:\n  hosts:\n    - w1\n", 2),
    "a list of groups": ("all:\n  children: [kube_node]\n", 2),
    "a list of variables": ("all:\n  vars:\n    - ansible_password: secret\n", 2),
    "a group that is a list": (f"{GROUP}load_balancer:\n  - lb1\n", 4),
    "hosts without hosts:": (f"{GROUP}load_balancer:\n  lb1:\n  lb2:\n", 5),
    "a variable without vars:": (f"{GROUP}  ansible_user: admin\n", 4),
    "a variable at the top": (f"{GROUP}kube_version: 1.37.1\n", 4),
    "a file of variables": ("kube_kubelet_config: {maxPods: 9}\nkube_version: 1.37.1\n", 1),
    "a bare address": ("kube_node:\n  hosts:\n    w1: 192.0.2.21\n", 3),
    "names without colons": ("kube_node:\n  hosts:\n    w1\n    w2\n", 3),
    "ini in YAML": ("kube_node:\n  hosts:\n    w1 ansible_password=secret:\n", 3),
    "a number as a name": ("kube_node:\n  hosts:\n    21:\n", 3),
    "a group twice": (f"{GROUP}{GROUP}", 4),
    "hosts twice": (f"{GROUP}  hosts:\n    w2:\n", 4),
    "a tab": ("kube_node:\n  hosts:\n\tw1:\n", 3),
    "wrong blanks": ("kube_node:\n  hosts:\n    w1:\n   w2:\n", 4),
    "a password that looks like an alias": ("kube_node:\n  vars:\n    ansible_password: *secret\n", 3),
    "a merge key without a mapping": ("kube_node:\n  hosts:\n    <<: 1\n", 3),
    "a colon in a value": ("kube_node:\n  vars:\n    ansible_password: secret: 1\n", 3),
    "two documents": (f"---\n{GROUP}---\n{GROUP}", 5),
    "a playbook": (PLAYBOOK, 0),
    "a no-break space": ("kube_node:\n  vars:\n    a:\u00a0secret\n    b: 1\n", 3),
    "a full-width colon": ("kube_node:\n  vars:\n    a\uff1a secret\n    b: 1\n", 3),
    "variables among hosts": ("kube_node:\n  hosts:\n    w1:\n    vars: {a: 1}\n", 4),
    "a variable of a host among hosts": ("kube_node:\n  hosts:\n    w1:\n    ansible_host: 192.0.2.21\n", 4),
    "hosts among variables": ("kube_node:\n  vars:\n    a: 1\n    hosts: {w1: }\n", 4),
    "a range without an end": ("kube_node:\n  hosts:\n    w[1:]:\n", 0),
}


@pytest.mark.parametrize("name", IN_YAML)
def test_the_wrong_line_of_a_yaml_file_is_named(name: str, tmp_path: Path) -> None:
    text, line = IN_YAML[name]
    for file in ("hosts.yml", "hosts") if text.startswith("kube_node") else ("hosts.yml",):
        [found] = lines(tmp_path, {file: text})
        assert found.startswith(f"E0118 {file} line {line}: " if line else f"E0118 {file}: ")
        assert "secret" not in found


SCRIPT = "#!/bin/sh\n"
OTHERS: dict[str, tuple[Files, tuple[str, ...], str]] = {
    "a file that is not there": ({"a.ini": GOOD}, ("a.ini", "b.ini"), "E0119 b.ini: "),
    "an empty file": ({"a.ini": "", "group_vars/all.yml": ""}, (), "E0119 a.ini: "),
    "a file of comments": ({"a.yml": "---\n# kube_node:\n"}, (), "E0119 a.yml: "),
    "an empty second file": ({"a.ini": GOOD, "b.ini": "\n"}, ("a.ini", "b.ini"), "W0127 b.ini: "),
    "a directory without inventories": ({"inv/a.cfg": GOOD}, (), "E0119 inv: "),
    "files with a comma": ({"a.ini": GOOD, "b.ini": GOOD}, ("a.ini,b.ini",), "E0118 a.ini,b.ini: "),
    "one of several files": ({"a.ini": GOOD, "b.ini": "w2 rack = 1\n"}, ("a.ini", "b.ini"), "E0118 b.ini line 1: "),
    "one of a directory": ({"inv/a": GOOD, "inv/more/b": "w2 ansible_host = 1\n"}, (), "E0118 inv/more/b line 1: "),
    "a group that comes later": (
        {"inv/a.ini": "[kube_node:children]\nworkers\n", "inv/b.ini": f"{GOOD}[workers]\nw2\n"},
        (),
        "E0118 inv/a.ini line 2: ",
    ),
    "a group of the cluster by another name": (
        {"inv/a.ini": f"{GOOD}[workers]\n[kube_node:children]\nworkers\n", "inv/b.ini": "[workers]\nw2\nw3 rack = 7\n"},
        (),
        "E0118 inv/b.ini line 3: ",
    ),
    "hosts that are children of a group, beside another file": (
        {"inv/a.yml": "kube_node: {children: {w1: }}\n", "inv/b.ini": "[others]\nw10\n"},
        (),
        "W0126 inv/a.yml line 1: ",
    ),
    "hosts among groups": ({"a.yml": "kube_node:\n  children:\n    w1:\n"}, (), "W0126 a.yml line 3: "),
    "YAML in Windows-1252": (
        {"a.yml": f"{YAML}# Büro\n".encode("cp1252").replace(b"w1", b"w\xfc")},
        (),
        "E0118 a.yml: ",
    ),
    **{
        f"a comment in {line}": (
            {"a.ini": f"{GOOD}[all:vars]\n{line}\n"},
            (),
            "W0946 a.ini line 7: ",
        )
        for line in (
            "ansible_user=admin  # checked",
            "kube_backup_directory=/srv ; big",
            "  kube_backup_passphrase=a #b",
        )
    },
    "a # that cuts a value off": (
        {"a.ini": f"{GOOD}w2 ansible_password=se#cret\n"},
        (),
        "W0946 a.ini line 6: ",
    ),
    "a host copied with its name": (
        {"a.ini": "[kube_node]\nw1 ansible_host=192.0.2.21\nw1 ansible_host=192.0.2.22 # the second\n"},
        (),
        "E0118 a.ini line 3: ",
    ),
    "a host copied with its name in YAML": (
        {"a.yml": "etcd: {hosts: {w1: {ansible_host: a}}}\nkube_node: {hosts: {w1: {ansible_host: b}}}\n"},
        (),
        "E0118 a.yml line 2: ",
    ),
    "YAML that a directory has": (
        {"inv/a.yml": YAML, "inv/b.yml": "kube_node:\n  w2:\n"},
        (),
        "E0118 inv/b.yml line 2: ",
    ),
    "variables that a directory has": (
        {"inv/a.ini": GOOD, "inv/b.yml": "kube_version: 1\n"},
        (),
        "E0118 inv/b.yml line 1: ",
    ),
    "an encoding of Windows": (
        {"a.ini": GOOD.encode("utf-16")},
        (),
        "E0118 a.ini: ",
    ),
    "YAML in an encoding of Windows": ({"a.yml": YAML.encode("utf-16")}, (), "E0118 a.yml: "),
    "a mark before a section": ({"a.ini": f"\ufeff{GOOD}"}, (), "E0118 a.ini: "),
    "a mark before a comment": ({"a.ini": f"\ufeff# mine\n{GOOD}"}, (), "E0118 a.ini: "),
    "something binary": ({"a.ini": b"\x7f\0\1"}, (), "E0118 a.ini: "),
    "a script that fails": ({"a.sh": f"{SCRIPT}exit 1\n"}, (), "E0120 a.sh: "),
    "one of a directory that fails": (
        {"inv/a": GOOD, "inv/b.sh": f"{SCRIPT}exit 1\n"},
        (),
        "E0120 inv/b.sh: ",
    ),
    "a script without the right": (
        {"a": f"{SCRIPT}get --list\n"},
        (),
        "E0120 a: ",
    ),
    "a plugin that fails": (
        {"a.yml": "plugin: nobody.knows.it\n"},
        (),
        "E0120 a.yml: ",
    ),
    "TOML": ({"a.toml": "[kube_node.hosts]\nw1\n"}, (), "E0118 a.toml: "),
    "without the vault's password": (
        {"a.ini": "$ANSIBLE_VAULT;1.1;AES256\n3031\n"},
        (),
        "E0118 a.ini: ",
    ),
}


@pytest.mark.parametrize("name", OTHERS)
def test_the_source_that_ansible_could_not_read_is_named(name: str, tmp_path: Path) -> None:
    files, given, said = OTHERS[name]
    found = lines(tmp_path, files, *given)
    assert len(found) == 1, found
    assert found[0].startswith(said)


RIGHT: dict[str, tuple[Files, tuple[str, ...]]] = {
    "ini": ({"inventory.ini": GOOD}, ()),
    "YAML": ({"inventory.yml": YAML}, ()),
    "a host in two groups": ({"a.ini": f"{GOOD}[gpu]\nw1 ansible_host=192.0.2.21 gpu='a b'\n[gpu:vars]\ngpu=c\n"}, ()),
    "comments that Ansible takes for comments": (
        {
            "a.ini": f"{GOOD}w2 ansible_user=a # b\n[all:vars]\nansible_port=22 # b\n"
            "ansible_user='a # b' # c\nkube_a=b#c\nx=a # b\n"
        },
        (),
    ),
    "YAML without an extension": ({"hosts": YAML}, ()),
    "YAML with a mark": ({"hosts.yml": f"\ufeff{YAML}"}, ()),
    "JSON with tabs": ({"hosts.json": '{\n\t"kube_node": {\n\t\t"hosts": {"w1": {}}\n\t}\n}\n'}, ()),
    "a host in two groups of YAML": (
        {"a.yml": "etcd: {hosts: {w1: {a: b, disks: {a: 1}}}}\nkube_node: {hosts: {w1: {disks: {a: 1}}}}\n"},
        (),
    ),
    "short YAML": ({"hosts.yml": "kube_node:\n  hosts: w1\n  vars:\nall:\n  hosts: {w2: , w3: ''}\n"}, ()),
    "references": (
        {
            "a.yml": "x: &x\n  ansible_user: a\n"
            "kube_node:\n  <<: &y {hosts: {w1: *x}}\n  hosts: {w2: {<<: *x, rack: 1}}\nload_balancer: *y\n"
        },
        (),
    ),
    "children of the same and of another file": (
        {
            "inv/a.yml": "kube_node: {children: {here: , there: , none: }}\nhere: {vars: {a: 1}}\nnone: {hosts: {}}\n",
            "inv/c.yml": "kube_node: {children: {role_gpu: }}\n",
            "inv/d.ini": "[role_gpu]\n",
            "inv/b.yml": "there: {hosts: {w1: }}\nall: {children: {load_balancer: , lab: }}\n",
        },
        (),
    ),
    "names of hosts": ({"a.ini": GOOD}, ("cp1,w1,",)),
    "two files, one with the groups of the other": (
        {"a.ini": f"{GOOD}[workers]\nw2\n", "b.ini": "[kube_node:children]\nworkers\n"},
        ("a.ini", "b.ini"),
    ),
    "a second source for its variables": (
        {"a/hosts": GOOD, "both/group_vars/all.yml": "kube_version: 1.37.1\n", "both/hosts": "# none\n"},
        ("a", "both/hosts"),
    ),
    "a second directory for its variables": (
        {"a/hosts": GOOD, "both/group_vars/all.yml": "kube_version: 1.37.1\n"},
        ("a", "both"),
    ),
    "an ini file that may be executed": ({"a.sh": GOOD}, ()),
    "a script": (
        {"a.sh": f'{SCRIPT}echo \'{{"kube_node": {{"hosts": ["w1"]}}, "_meta": {{"hostvars": {{}}}}}}\'\n'},
        (),
    ),
    "a plugin": ({"a.yml": "plugin: generator\nhosts: {name: w1}\nlayers: {a: [b]}\n"}, ()),
    "a comment in Latin-1": ({"a.ini": b"# K\xf6ln\n" + GOOD.encode()}, ()),
    "what lies beside an inventory": (
        {
            "inv/inventory.ini": GOOD,
            "inv/group_vars/all.yml": "kube_version: 1.37.1\n",
            "inv/host_vars/w1.yml": "rack: 1\n",
            "inv/inventory.ini~": "[kube_node]\nw1 rack = 1\n",
            "inv/inventory.ini.bak": "[kube_node]\nw1 rack = 1\n",
            "inv/.inventory.ini.swp": "[kube_node]\nw1 rack = 1\n",
            "inv/.git/config": "[core]\n\tbare = false\n",
            "inv/README": "Our cluster\n===========\nwrite w3 ansible_host=192.0.2.23 under [kube_node]\n",
            "inv/kubernetes.kubeconfig": KUBECONFIG,
            "inv/kubeconfig.yml": KUBECONFIG,
            "inv/backups/kubernetes-20261129T013000Z.tar": b"manifest.json\0\0\0 0\0{\n[kube_node]\n",
            "inv/cni.yml": f"{KUBECONFIG}---\n{KUBECONFIG}",
            "inv/site.yml": PLAYBOOK,
            "inv/requirements.yml": "collections:\n  - name: quorum.kubernetes\n",
            "inv/tox.ini": "[tox]\nenvlist = py311, py313\n",
            "inv/empty": "",
            "inv/templates/inventory.ini.j2": "[kube_node]\n{% for name in names %}\n{{ name }} ansible_host = 1\n",
            "inv/roles/own/defaults/main.yml": "kube_version: 1.37.1\n",
            "inv/many-blank-lines": "\n" * 500 + "not an inventory\n",
        },
        (),
    ),
}


@pytest.mark.parametrize("name", RIGHT)
def test_a_valid_inventory_is_not_reported(name: str, tmp_path: Path) -> None:
    files, given = RIGHT[name]
    assert lines(tmp_path, files, *given) == []


def test_the_first_lines_of_a_readme_are_no_hosts(tmp_path: Path) -> None:
    """Ansible reads one-word lines as hosts until it reaches a longer line."""
    variables = read(
        tmp_path, {"inv/README": "Clusters\ncp1\nw2\nRead this first.\n", "inv/a": f"{GOOD}[ungrouped]\nw2\n"}
    )
    assert "Clusters" in variables["groups"]["all"]
    found = inventory_sources.groups(variables)
    assert set(found["all"]) >= {"cp1", "w1"}
    assert "Clusters" not in found["all"]
    assert found["kube_control_plane"] == ["cp1"]


@pytest.mark.parametrize(
    ("name", "text", "line"),
    [
        ("inventory.ini", GOOD.replace("w1 ", "w1\u00a0"), 5),
        ("inventory.ini", GOOD.replace("cp1 ", "cp1\u200b "), 2),
        ("inventory.ini", GOOD.replace("=192.0.2.21", "\u00a0=192.0.2.21"), 5),
        ("inventory.yml", YAML.replace("    kube_node", "\u00a0\u00a0\u00a0\u00a0kube_node"), 6),
    ],
)
def test_an_invisible_character_in_a_name(tmp_path: Path, name: str, text: str, line: int) -> None:
    [found] = lines(tmp_path, {name: text})
    assert found.startswith(f"E0118 {name} line {line}: ")


def test_invisible_characters_elsewhere(tmp_path: Path) -> None:
    assert lines(tmp_path, {"inventory.ini": f"#\u00a0Ours\n{GOOD}[all:vars]\nmotd='Salut\u00a0!'\n"}) == []


def test_a_run_without_an_inventory_is_told_to_pass_one(tmp_path, monkeypatch):
    monkeypatch.setattr(inventory_sources, "_DEFAULT_SOURCE", str(tmp_path / "default"))
    assert ["-i inventory.ini" in lines(tmp_path, {}, name)[0] for name in ("default", "misspelt")] == [True, False]
