from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import HostAction, Route, Run, advise
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError


def test_message_is_rendered_from_the_routes():
    replace = Route(HostAction.REPLACE.of("cp2", "cp3"), Run("cluster"), when="if they are lost")
    error = QuorumError("E0000", "no quorum", advise(HostAction.START.of("cp2"), replace))
    assert error.fix == "make cp2 reachable; or if they are lost, reinstall or replace cp2, cp3, then run cluster.yml"
    assert [route.steps for route in error.routes] == [(HostAction.START.of("cp2"),), replace.steps]


def test_command_is_quoted_for_a_shell():
    command = Run("restore", {"kube_confirm_restore": "a;b"}, limit="!lb2")
    assert str(command) == "run restore.yml -e 'kube_confirm_restore=a;b' --limit '!lb2'"
