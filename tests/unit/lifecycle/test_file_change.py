# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import control_plane_files
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.file_change import FileChange

FILE = {"path": "/a", "content": "new", "mode": "0600", "secret": True}


def test_a_later_run_restores_the_exact_bytes_and_mode(tmp_path):
    disk, path = Disk(str(tmp_path)), tmp_path / "a"
    path.write_bytes(b"\xff\r\n")
    path.chmod(0o640)
    FileChange(disk, "part").begin([FILE])
    assert path.read_text() == "new"
    FileChange(disk, "part").restore()
    assert (path.read_bytes(), path.stat().st_mode & 0o777) == (b"\xff\r\n", 0o640)


def test_a_file_that_a_failed_change_created_is_not_a_manual_change(tmp_path):
    disk = Disk(str(tmp_path))
    change = FileChange(disk, "part")
    change.begin([FILE])
    change.restore()
    state = control_plane_files.states(disk, ["/a"])["/a"]
    assert not control_plane_files.has_manual_change({**FILE, "content": "corrected"}, state)
