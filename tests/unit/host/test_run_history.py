# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.run_lock import Lock
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import run_history

LOCK = Lock("controller:1", "ann@a", 0, 300)


def run(name, playbook="cluster.yml"):
    return dict.fromkeys(run_history.Run.__annotations__, "") | {"id": name, "playbook": playbook}


def results(path, lock=None, now=0):
    return [one["result"] for one in run_history.read(path, lock, now)]


def test_a_run_without_a_result_is_running_only_while_its_lock_is_valid(tmp_path):
    path = str(tmp_path / "runs.json")
    for _repeated in range(2):
        run_history.begin(path, run(LOCK.name))
    assert [results(path, LOCK, 299), results(path, LOCK, 301), results(path)] == [["running"], *[["interrupted"]] * 2]
    run_history.end(path, LOCK.name, "failed")
    assert results(path, LOCK) == ["failed"]


def test_the_history_is_bounded_but_keeps_the_last_success_of_each_playbook(tmp_path, monkeypatch):
    path = str(tmp_path / "runs.json")
    monkeypatch.setattr(run_history, "KEPT", 3)
    for number in range(10):
        run_history.begin(path, run(str(number), "restore.yml --tags rehearse" if number < 3 else "cluster.yml"))
        run_history.end(path, str(number), "failed" if number == 2 else "succeeded")
    assert [one["id"] for one in run_history.read(path, None, 0)] == ["1", "7", "8", "9"]


@pytest.mark.parametrize("content", ["", "[{", "7", '{"a": 1}', '[{"id": 1}]', "[null]"])
def test_a_damaged_file_starts_anew(tmp_path, content):
    (path := tmp_path / "runs.json").write_text(content)
    run_history.begin(str(path), run("a"))
    assert results(str(path)) == ["interrupted"]


def test_the_end_of_a_reset_leaves_no_file(tmp_path):
    run_history.end(str(tmp_path / "runs.json"), "a", "succeeded")
    assert list(tmp_path.iterdir()) == []
