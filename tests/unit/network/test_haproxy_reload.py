# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Both modules that reload haproxy keep a failed API server down."""

import pytest
from ansible.module_utils.testing import patch_module_args
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import haproxy
from ansible_collections.quorum.kubernetes.plugins.modules import host_config
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_setup import set_up, writes
from ansible_collections.quorum.kubernetes.tests.unit.network.test_haproxy import FakeHaproxy


@pytest.mark.parametrize("module", ["host_setup", "host_config"])
@pytest.mark.parametrize(("service", "commands"), [("haproxy", ["set server kube_api/cp2 health down"]), ("other", [])])
def test_the_new_worker_learns_which_server_is_down(tmp_path, monkeypatch, module, service, commands):
    workers = [FakeHaproxy("cp2")]

    def reload(_argv, _stdin):
        workers.append(FakeHaproxy())
        return Result(0)

    def send(command):
        return f"Pid: {len(workers)}" if command == "show info" else workers[-1](command)

    monkeypatch.setattr(haproxy, "connect_local", lambda _disk: send)
    running = Result(0, "LoadState=loaded\nActiveState=active\nUnitFileState=enabled")
    runner = FakeRunner().on("systemctl show", running).on(f"systemctl reload {service}", reload)
    configuration = writes(tmp_path / "a") | {"services": [{"name": service, "reload_on": [str(tmp_path / "a")]}]}
    if module == "host_setup":
        set_up(tmp_path, runner, packages={}, images={}, configurations=[configuration])
    else:
        monkeypatch.setattr(host_config, "SubprocessRunner", lambda: runner)
        with patch_module_args(configuration | {"_ansible_no_log": True}), pytest.raises(SystemExit):
            host_config.main()
    assert [worker.commands for worker in workers] == [[], commands]
