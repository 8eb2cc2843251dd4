"""`make release` generates the tables of Kubernetes releases, which match Kubernetes' source."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import releases
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.accepted import accepted, replay

from lab import sources
from tools import pins, release

WANTS = ("3.9.1-0", "v1.99.0", "3.11", "3.6.1-0", "1", "3")


@pytest.fixture
def written(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> dict[str, Any]:
    """The release's answer comes from here; the tables are copies, and what Python finds in them is in the result."""
    monkeypatch.setattr(release, "ROOT", tmp_path)
    for name in ("TAKEN", "WANTED"):
        copy = tmp_path / name
        copy.write_text(getattr(release, name).read_text(encoding="utf-8"), encoding="utf-8")
        monkeypatch.setattr(release, name, copy)
    monkeypatch.setattr(release, "read", lambda name: ({"Timeouts": {"of" + name: "duration?"}}, WANTS))
    monkeypatch.setattr(pins, "end_of_life", lambda name: "2033-03-28")
    monkeypatch.setattr(pins, "pin_companion", lambda component: None)
    monkeypatch.setattr(pins, "pin_e2e", lambda release: None)
    return {}


def tables() -> dict[str, Any]:
    """Return what Python reads from the written files."""
    found: dict[str, Any] = {}
    for path in (release.TAKEN, release.WANTED):
        exec(path.read_text(encoding="utf-8"), found)
    return found


def test_the_tables_have_no_manual_edits() -> None:
    assert release.render({line: accepted(line) for line in releases.READ}) == release.TAKEN.read_text(encoding="utf-8")
    wanted = release.render_wanted(releases.READ, releases.END_OF_LIFE, releases.KUBEADM)
    assert wanted == release.WANTED.read_text(encoding="utf-8")


@pytest.mark.usefixtures("written")
def test_a_new_release_is_added_and_the_others_stay() -> None:
    assert release.main(["1.99.0-rc.1"]) == 0
    found = tables()
    assert found["READ"] == {**releases.READ, "1.99": "1.99.0-rc.1"}
    assert found["END_OF_LIFE"] == {**releases.END_OF_LIFE, "1.99": "2033-03-28"}
    assert found["KUBEADM"] == {**releases.KUBEADM, "1.99.0": WANTS}
    assert replay(found["CHANGES"], "1.99") == {"Timeouts": {"of1.99.0-rc.1": "duration?"}}
    assert all(replay(found["CHANGES"], line) == accepted(line) for line in releases.READ)


@pytest.mark.usefixtures("written")
def test_a_version_needs_three_numbers(capsys: pytest.CaptureFixture[str]) -> None:
    assert release.main(["1.37"]) == 2
    assert "three numbers" in capsys.readouterr().err


def test_a_patch_release_has_a_line_only_if_its_kubeadm_defaults_differ() -> None:
    old, new = ("1",), ("2",)
    assert release.with_wants({"1.9.0": old}, "1.9.4", old) == {"1.9.0": old}
    assert release.with_wants({"1.9.0": old}, "1.9.4", new) == {"1.9.0": old, "1.9.4": new}
    assert release.with_wants({"1.9.0": old, "1.9.4": new}, "1.9.3", old) == {"1.9.0": old, "1.9.4": new}
    assert release.with_wants({"1.9.0": old}, "1.10.3", old) == {"1.9.0": old, "1.10.0": old}
    assert [version for version, _wants in release.in_order({"1.10.0": new, "1.9.0": old})] == ["1.9.0", "1.10.0"]


@pytest.mark.usefixtures("written")
def test_a_difference_from_the_code_of_the_releases_is_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    lines = {name: line for line, name in releases.READ.items()}
    wanted = {name: release.with_wants(releases.KUBEADM, name, WANTS) for name in lines}
    assert all(table != releases.KUBEADM for table in wanted.values())
    applied = {
        name: [wants for since, wants in releases.KUBEADM.items() if since.startswith(f"{line}.")][-1]
        for name, line in lines.items()
    }
    monkeypatch.setattr(release, "read", lambda name: (accepted(lines[name]), applied[name]))
    assert release.main([]) == 0
    monkeypatch.setattr(release, "read", lambda name: (accepted(lines[name]), WANTS))
    assert release.main([]) == 1


def test_a_release_is_pinned_with_its_own_libraries(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    theirs = tmp_path / "theirs.mod"
    theirs.write_text(
        "module k8s.io/kubernetes\n\ngo 1.27.0\n\ngodebug default=go1.27\n\nrequire (\n\tk8s.io/api v0.0.0\n"
        "\tk8s.io/klog/v2 v2.140.0\n\tk8s.io/utils v0.0.0-20260626114624-be93311217bd\n)\n"
    )
    monkeypatch.setattr(pins, "MODULES", tmp_path)
    monkeypatch.setattr(pins, "published", lambda version: {"GoMod": str(theirs)})
    monkeypatch.setattr(pins, "run", lambda argv, cwd, env: "")
    monkeypatch.setattr(pins, "go_environment", lambda directory: {})
    lines = (pins.pin_kubernetes("1.99.0-rc.1") / "go.mod").read_text(encoding="utf-8").splitlines()
    assert {"go 1.27.0", "godebug default=go1.27", "require k8s.io/kubernetes v1.99.0-rc.1"} <= set(lines)
    assert [line for line in lines if "=>" in line] == ["k8s.io/api => k8s.io/api v0.99.0-rc.1"]
    assert "k8s.io/kubernetes/cmd/kubelet" in lines
    pins.pin_kubernetes("1.99.0")
    assert [folder.name for folder in tmp_path.glob("kubernetes-*")] == ["kubernetes-1.99.0"], "the candidate goes"


def test_companion_components_are_pinned_like_their_other_versions(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    old = tmp_path / "etcd-3.7.0"
    old.mkdir()
    (old / "go.mod").write_text(
        "module lab/etcd\n\ngo 1.26.0\n\nrequire (\n\tgo.etcd.io/etcd/server/v3 v3.7.0 // indirect\n"
        "\tgolang.org/x/net v0.55.0 // indirect\n)\n\ntool go.etcd.io/etcd/server/v3\n"
    )
    (old / "main.go").write_text('fmt.Println("etcd 3.7.0, not 13.7.0 or 3.7.01")')
    monkeypatch.setattr(pins, "MODULES", tmp_path)
    monkeypatch.setattr(sources, "MODULES", tmp_path)
    monkeypatch.setattr(pins, "run", lambda argv, cwd, env: "")
    monkeypatch.setattr(pins, "go_environment", lambda directory: {})
    component = sources.Component("etcd", "3.9.1", ("go.etcd.io/etcd/server/v3",))
    pins.pin_companion(component)
    text = (component.module / "go.mod").read_text(encoding="utf-8")
    assert "go.etcd.io/etcd/server/v3 v3.9.1 // indirect" in text
    assert "golang.org/x/net" not in text, "its own requirements are found again"
    assert "etcd 3.9.1, not 13.7.0 or 3.7.01" in (component.module / "main.go").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("version", "released", "end"),
    [("1.37.2", "2026-08-26T17:06:22Z", "2027-10-28"), ("1.38.0-rc.0", "2026-12-04T13:48:51Z", "2028-02-28")],
)
def test_a_minor_gets_fixes_for_fourteen_months(
    monkeypatch: pytest.MonkeyPatch, version: str, released: str, end: str
) -> None:
    first = {"1.37.0": released, "1.38.0-rc.0": released}
    monkeypatch.setattr(pins, "published", lambda asked: {"Time": first[asked]})
    assert pins.end_of_life(version) == end
