# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json
from unittest.mock import Mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import FILE_INDEX
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import control_plane_files as files

DIRECTORY = "/etc/kubernetes/config"
PATH = f"{DIRECTORY}/a.yaml"
MOUNT = f"mount {DIRECTORY} at /config read-only"
OLD = "anonymous:\n  enabled: true\njwt: []\n"
NEW = OLD.replace("[]", "[{}]")
AUTHENTICATION, KEYS = "--authentication-config=/config/a.yaml", "--encryption-provider-config=/config/a.yaml"
RESTART = files.RESTART["kube-apiserver"]


def file(content, **more):
    return {"path": PATH, "content": content, "mode": "0600", "secret": False, **more}


@pytest.fixture
def disk(tmp_path):
    disk = Disk(str(tmp_path))
    files.write(disk, file(OLD))
    files.record(disk, [file(OLD)])
    return disk


@pytest.mark.parametrize(
    ("desired", "settings", "parts"),
    [
        (file(OLD), [MOUNT, KEYS], []),
        (file(OLD, mode="0400"), [MOUNT, KEYS], [files.WRITE]),
        (file(NEW), [], [files.WRITE]),
        (file(NEW, path=f"{DIRECTORY}/b.yaml"), [MOUNT], [files.WRITE]),
        (file(NEW), [MOUNT], [RESTART]),
        (file(NEW), [MOUNT, KEYS], [RESTART]),
        (file(NEW), [MOUNT, KEYS, "--encryption-provider-config-automatic-reload"], [files.RELOAD]),
        (file(NEW), [MOUNT, AUTHENTICATION], [files.RELOAD]),
        (file(NEW.replace("true", "false")), [MOUNT, AUTHENTICATION], [RESTART]),
        (file(NEW), [f"mount {PATH} at /config/a.yaml", AUTHENTICATION], [RESTART]),
    ],
)
def test_how_a_change_takes_effect(disk, desired, settings, parts):
    assert list(files.changes([desired], files.states(disk, []), {"kube-apiserver": settings})) == parts


def test_a_manual_change_that_the_inventory_adopts_still_needs_its_restart(disk):
    files.write(disk, file(NEW))
    states = files.states(disk, [])
    assert files.has_manual_change(file(OLD), states[PATH])
    assert not files.has_manual_change(file(NEW), states[PATH])
    assert list(files.changes([file(NEW)], states, {"kube-apiserver": [MOUNT, KEYS]})) == [RESTART]


def test_a_diff_shows_content_unless_it_is_secret(disk):
    assert files.describe(disk, file(NEW))[-2:] == ["  -jwt: []", "  +jwt: [{}]"]
    assert "jwt" not in str(files.describe(disk, file(NEW, secret=True)))


def test_missing_files_are_reported_by_host_path(disk):
    settings = [MOUNT, KEYS, "--audit-policy-file=/config/b.yaml", "--audit-log-path=/config/log"]
    assert files.missing(disk, {"kube-apiserver": settings}) == [f"{DIRECTORY}/b.yaml"]


def test_a_reset_removes_only_managed_files(disk):
    files.write(disk, file("", path=f"{DIRECTORY}/unmanaged"))
    assert files.remove_all(disk, True) == files.remove_all(disk, False) == [PATH, "/etc/kubernetes/quorum"]
    assert (disk.names("/etc/kubernetes"), disk.names(DIRECTORY)) == (["config"], ["unmanaged"])


@pytest.fixture
def released(disk):
    """A host whose index has an scrypt fingerprint."""
    files.write(disk, file(json.dumps({PATH: "f6ebe0d65abf568424fd41071ae3327c"}), path=FILE_INDEX))
    return disk


def test_an_scrypt_fingerprint_causes_no_change_and_still_reveals_edits(released):
    states = files.states(released, [])
    assert files.changes([file(OLD)], states, {"kube-apiserver": [MOUNT]}) == {}
    assert not files.has_manual_change(file(NEW), states[PATH])
    files.write(released, file("edited"))
    assert files.has_manual_change(file(NEW), files.states(released, [])[PATH])


def test_fips_mode_replaces_an_scrypt_fingerprint_with_one_restart(released, monkeypatch):
    monkeypatch.setattr("hashlib.scrypt", Mock(side_effect=ValueError("unsupported")))
    files.fingerprint.cache_clear()
    states, components = files.states(released, []), {"kube-apiserver": [MOUNT]}
    assert not files.has_manual_change(file(OLD), states[PATH])
    assert list(files.changes([file(OLD)], states, components)) == [RESTART]
    files.record(released, [file(OLD)])
    assert files.changes([file(OLD)], files.states(released, []), components) == {}
