"""The lab reads Calico's images from archives of `docker save`."""

from __future__ import annotations

import gzip
import json
from pathlib import Path

import pytest

from lab import calico, oci
from lab.debian import architecture
from lab.errors import LabError


def saved(directory: Path, built_for: str) -> Path:
    files = {
        "manifest.json": json.dumps([{"Config": "config", "Layers": ["plain", "compressed"]}]).encode(),
        "config": json.dumps({"architecture": built_for, "config": {"User": "999"}}).encode(),
        "plain": b"first",
        "compressed": gzip.compress(b"second"),
    }
    for name, content in files.items():
        (directory / name).write_bytes(content)
    (directory / "image.tar").write_bytes(oci.tar_of({name: directory / name for name in files}))
    return directory / "image.tar"


def test_an_image_keeps_its_settings_and_layers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(calico, "layer_of", lambda archive, _scratch: oci.Layer(archive, oci.digest(archive)))
    image = calico.saved_image(saved(tmp_path, architecture()), tmp_path)
    assert [layer.blob for layer in image.layers] == [b"first", b"second"]
    assert json.loads(image.config)["config"]["User"] == "999"


def test_an_image_for_another_architecture_is_refused(tmp_path: Path) -> None:
    with pytest.raises(LabError, match="mips"):
        calico.saved_image(saved(tmp_path, "mips"), tmp_path)
