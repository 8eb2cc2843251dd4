# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The stored format. format-1.tar.gz stands for the bundles that users have: never regenerate it."""

import bz2
import gzip
import hashlib
import io
import lzma
import subprocess
import tarfile
import tracemalloc
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle import manifest, writer
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._bundle.reader import Bundle

STORED = gzip.decompress(Path(__file__).with_name("format-1.tar.gz").read_bytes())
with tarfile.open(fileobj=io.BytesIO(STORED)) as _tar:
    HEADERS = _tar.getmembers()
    END = _tar.offset
CHECKSUM = f"sha256:{hashlib.sha256(STORED).hexdigest()}"
EMPTY = manifest.Manifest(1, "1.1.0", "1.37.3", (), (), (), (), {})


@pytest.fixture
def path(tmp_path):
    (tmp_path / "cluster.tar").write_bytes(STORED)
    return tmp_path / "cluster.tar"


def refusal(path, content=None, checksum=""):
    if content is not None:
        path.write_bytes(content)
    with pytest.raises(QuorumError) as caught:
        Bundle(str(path), checksum).verify()
    return caught.value


def flipped(*offsets):
    content = bytearray(STORED)
    for offset in offsets:
        content[offset] ^= 1
    return content


def test_format_1_is_read(path):
    bundle = Bundle(str(path))
    bundle.verify()
    (system,), (image,), (file,) = bundle.manifest.systems, bundle.manifest.images, bundle.manifest.files
    assert (bundle.manifest.kubernetes, system.name) == ("1.37.3", "debian-12-amd64")
    assert [(one.name, one.version, bundle.read(one.path)) for one in system.packages] == [
        ("kubeadm", "1.37.3-1.1", b"deb")
    ]
    assert bundle.read(system.indexes[0]).startswith(b"Package: kubeadm\n")
    assert (image.name, image.blobs["amd64"][0]) == ("registry.k8s.io/pause:3.10", image.digest)
    assert image.media_type.encode() in bundle.read(manifest.blob_path(image.digest))
    assert (file.source, bundle.read(file.path)) == ("https://example.com/etcd.tar.gz", b"etcd")


def test_the_writer_still_writes_format_1(path, tmp_path):
    bundle, root = Bundle(str(path)), tmp_path / "root"
    for name in bundle.manifest.members:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_bytes(bundle.read(name))
    digests = writer.pack(root, replace(bundle.manifest, members=writer.members(root)), path)
    assert (digests.manifest, f"sha256:{digests.file}") == (bundle.sha256, CHECKSUM)
    assert path.read_bytes() == STORED


def test_truncation_is_found_in_and_after_every_block(path):
    for length in range(512, END + 1024, 256):
        assert "truncated" in refusal(path, STORED[:length]).problem, length


def test_a_changed_byte_is_found_in_every_header_and_member(path):
    for header in HEADERS:
        for offset in (*range(header.offset, header.offset_data, 43), header.offset_data + header.size - 1):
            assert refusal(path, flipped(offset)).code == ("E2446" if offset >= 512 else "E2445"), offset


def test_the_checksum_covers_the_bytes_that_the_manifest_does_not(path):
    Bundle(str(path), CHECKSUM).verify()
    paddings = [flipped(header.offset_data + header.size) for header in HEADERS if header.size % 512]
    for content in (*paddings, STORED + bytes(512)):
        assert refusal(path, content, CHECKSUM).code == "E2463"


def test_a_checksum_that_was_taken_from_a_damaged_copy_does_not_hide_the_damage(path):
    content = flipped(HEADERS[-1].offset_data)
    assert refusal(path, content, f"sha256:{hashlib.sha256(content).hexdigest()}").code == "E2446"


def test_the_checksum_vouches_only_for_the_manifest_of_its_own_file(path):
    writer.pack(path.parent, EMPTY, path)
    other = Bundle(str(path), CHECKSUM)
    path.write_bytes(STORED)
    with pytest.raises(QuorumError, match="E2446"):
        other.verify()


def test_only_the_pinned_bundle_gets_the_advice_to_install_its_collection(path):
    digests = writer.pack(path.parent, replace(EMPTY, format=2), path)
    assert [refusal(path, None, pin).code for pin in (CHECKSUM, f"sha256:{digests.file}")] == ["E2463", "E2447"]


def test_the_checksum_costs_no_second_read(tmp_path):
    def bytes_read():
        return int(Path("/proc/self/io").read_text().split()[1])

    (tmp_path / "large").write_bytes(bytes(8 << 20))
    listed, start = replace(EMPTY, members=writer.members(tmp_path)), bytes_read()
    digests = writer.pack(tmp_path, listed, tmp_path / "cluster.tar")
    Bundle(str(tmp_path / "cluster.tar"), f"sha256:{digests.file}").verify()
    assert (bytes_read() - start) >> 20 == 2 * 8


def test_one_error_names_all_damaged_members(path):
    problem = refusal(path, flipped(*(header.offset_data for header in HEADERS[-2:]))).problem
    assert [header for header in HEADERS if header.name in problem] == HEADERS[-2:]


@pytest.mark.parametrize(
    ("name", "kind", "reason"),
    [
        *((name, tarfile.REGTYPE, "outside") for name in ("../a", "/a", "files/../../a", "a\nb")),
        *(("a", kind, "regular") for kind in (tarfile.SYMTYPE, tarfile.LNKTYPE, tarfile.XHDTYPE)),
        ("controller/wheels/unlisted.whl", tarfile.REGTYPE, "does not match"),
    ],
)
def test_an_added_member_is_refused(path, name, kind, reason):
    header = tarfile.TarInfo(name)
    header.type = kind
    assert reason in refusal(path, STORED[:END] + header.tobuf() + bytes(1024)).problem


def test_missing_duplicate_and_trailing_members_are_refused(path):
    last = HEADERS[-1].offset
    assert "lacks" in refusal(path, STORED[:last] + bytes(1024)).problem
    assert "does not match" in refusal(path, STORED[:END] + STORED[last:]).problem
    assert "follows" in refusal(path, STORED + STORED[last:]).problem


@pytest.mark.parametrize(
    ("changes", "code"),
    [({"format": 2}, "E2447"), ({"format": "1"}, "E2446"), ({"files": [manifest.File("a", "", "", "../a")]}, "E2446")],
)
def test_a_newer_or_inconsistent_manifest_is_refused(path, changes, code):
    writer.pack(path.parent, replace(EMPTY, **changes), path)
    assert refusal(path).code == code


def test_other_files_are_not_bundles(path):
    errors = [refusal(path, content) for content in (b"", gzip.compress(STORED), STORED[HEADERS[2].offset :])]
    assert {error.code for error in (*errors, refusal(path.parent), refusal(path.with_name("absent")))} == {"E2445"}


def test_members_are_streamed(tmp_path):
    with (tmp_path / "large").open("wb") as stream:
        stream.truncate(16 << 20)
    tracemalloc.start()
    try:
        writer.pack(tmp_path, replace(EMPTY, members=writer.members(tmp_path)), tmp_path / "cluster.tar")
        Bundle(str(tmp_path / "cluster.tar")).verify()
        assert tracemalloc.get_traced_memory()[1] < 4 << 20
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize(
    ("content", "remedy"),
    [
        (b"", "empty"),
        *((module.compress(STORED), "decompress") for module in (gzip, bz2, lzma)),
        *((magic + bytes(600), "decompress") for magic in (b"PK\3\4", b"\x28\xb5\x2f\xfd")),
        (STORED[:5000], "join"),
        (STORED[5000:], "join"),
        (bytes(2048), "join"),
    ],
    ids=["empty", "gzip", "bzip2", "xz", "zip", "zstd", "first part", "second part", "padding"],
)
def test_a_compressed_or_split_bundle_gets_its_remedy(path, content, remedy):
    assert remedy in str(refusal(path, content)).replace(str(path), "")


@pytest.mark.parametrize(
    "arguments",
    [
        ".",
        "*",
        "--format=pax manifest.json* [cfip]*",
        "manifest.json* [cfip]*",
        "manifest.json* $(find packages -type f)",
    ],
)
def test_a_repacked_bundle_gets_its_remedy(path, arguments):
    script = f"mkdir x; cd x; tar -xf ../cluster.tar; tar -cf ../cluster.tar {arguments}"
    subprocess.run(["sh", "-ec", script], cwd=path.parent, check=True)
    assert "repack" in refusal(path).fix


def test_a_message_stays_short_whatever_is_missing(path):
    members = {f"files/{number:05}{'x' * 1000}": manifest.Member(0, "") for number in range(2000)}
    files = tuple(manifest.File("", "", "", name) for name in members)
    writer.pack(path.parent, replace(EMPTY, files=files), path)
    problem = refusal(path).problem.replace(str(path), "")
    assert "1997 more" in problem
    assert len(problem) < 600


def test_a_message_stays_short_whatever_is_damaged(path):
    problem = refusal(path, flipped(*(header.offset_data for header in HEADERS[2:]))).problem
    assert [header for header in HEADERS if header.name in problem] == HEADERS[2:5]


def test_the_limit_of_the_manifest_is_stated(path):
    writer.pack(path.parent, replace(EMPTY, collection="x" * (32 << 20)), path)
    assert "32 MiB" in refusal(path).problem
