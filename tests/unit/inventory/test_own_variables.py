# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What kube_own_variables lists is neither checked nor planned, unless the first release read it."""

from __future__ import annotations

import re

from ansible.template import trust_as_template
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import own_variables
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.variables import default_of
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.inventory.test_role_variables import read
from ansible_collections.quorum.kubernetes.tests.unit.project.project import texts
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render


def test_own_variables_with_a_name_that_came_later_are_left_alone() -> None:
    made = world().set("kube_addons", ["dashboard", "metrics-server"]).set("kube_tools", ["k9s"])
    made.set("kube_pod_subnet", "10.8.0.0/16").set("control_plane_api_port", "https")
    read(made.set("kube_own_variables", ["kube_addons", "kube_tools", "kube_pod_subnet", "control_plane_api_port"]))
    assert made.check().lines == []
    assert "quorum_addons" not in made.plan()["hosts"]["cp1"]["groups"]
    assert made.inventory.text("kube_pod_subnet") == "10.8.0.0/16", "the first release read it all the same"


def test_roles_get_the_default_of_every_listed_variable() -> None:
    mine = dict.fromkeys(own_variables.ADDED_LATER, "mine")
    defaults = {name: default_of(name) for name in mine}
    assert render("backup", "quorum_settings", **mine) == mine
    for listed in (list(mine), ",".join(mine)):
        assert render("backup", "quorum_settings", kube_own_variables=listed, **mine) == defaults
    plan = world().set("kube_own_variables", list(mine), "w1").plan()
    assert render("backup", "quorum_settings", quorum_plan=plan, **mine) == defaults


def test_no_backup_is_uploaded_to_a_users_own_variable() -> None:
    own = {"kube_backup_repository": "git@example.com:ops.git", "kube_own_variables": ["kube_backup_repository"]}
    assert render("backup", "quorum_backup_repository", **own) == ""


def test_no_expression_bypasses_quorum_settings() -> None:
    bypasses = [
        (path, name)
        for path, text in texts(".yml", ".j2")
        if path.startswith(("roles/", "playbooks/")) and path != "roles/decisions/defaults/main.yml"
        for expression in re.findall(r"{[{%].*?[}%]}|when: [^\n]*", text, re.DOTALL)
        for name in re.findall(r"(?<![.\w])kube_\w+", re.sub(r"'[^']*'", "", expression))
        if name in own_variables.ADDED_LATER
    ]
    # Play keywords and imports need these before there are settings. They see only extra variables.
    early = {("playbooks/backup.yml", "kube_backup_from_member"), ("playbooks/upgrade.yml", "kube_confirm_upgrade")}
    assert set(bypasses) == early, "write quorum_settings.NAME"


def test_an_invalid_list_does_not_stop_a_backup() -> None:
    for invalid in (None, 1, trust_as_template("{{ missing }}")):
        assert render("backup", "quorum_backup_repository", kube_own_variables=invalid) == ""
