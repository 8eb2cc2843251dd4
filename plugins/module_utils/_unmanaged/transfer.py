# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Copy the user's static pods and files from control plane nodes, or from a backup of them, to a host that lacks them.

A file that exists is never replaced.
"""

from __future__ import annotations

import base64
import json
import os
import re
import socket
import stat
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import PurePosixPath
from typing import NamedTuple
from urllib.parse import urlsplit

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._host import files as host_files
from .._host import network
from .._kubeadm import disk_facts
from .._pki import kubeconfigs
from . import discovery

_ENCODING = "latin-1"  # maps every byte to a character
# An image, and what follows a single slash in a path or a label. A host may be named like them: debian, master.
_NOT_A_HOST = r"""(?i:image)["']?\s*[:=]\s*["']?[^\s"',]+|(?<!/)/[\w.-]+"""


class Identity(NamedTuple):
    """The values in which the files of two control plane nodes may differ."""

    node: str
    address: str
    hostname: str


@dataclass(frozen=True)
class Export:
    """One host's files. `attributes` are the mode, UID and GID of each, and of its directories.

    `needs` and `omitted` are those of `discovery.Found`. `interfaces` are the host's that the files name.
    `endpoint` has the API endpoint's name and addresses.
    """

    identity: Identity
    files: Mapping[str, str] = field(default_factory=dict, repr=False)
    attributes: Mapping[str, Sequence[int]] = field(default_factory=dict)
    needs: Mapping[str, Sequence[str]] = field(default_factory=dict)
    omitted: Mapping[str, str] = field(default_factory=dict)
    interfaces: Sequence[str] = ()
    endpoint: Sequence[str] = ()

    def to_json(self) -> str:
        return json.dumps(asdict(self))

    @classmethod
    def from_json(cls, text: str | bytes) -> Export:
        values = json.loads(text)
        return cls(**{**values, "identity": Identity(*values["identity"])})

    def encode(self) -> str:
        """One word, which Ansible neither parses nor templates, and masks as a whole."""
        return base64.b64encode(self.to_json().encode()).decode()

    @classmethod
    def decode(cls, text: str) -> Export:
        return cls.from_json(base64.b64decode(text))


class Plan(NamedTuple):
    """The content of the files to write, each manifest after the files that it needs, and what needs a review."""

    files: dict[str, str]
    problems: list[str]


def interfaces(disk: Disk) -> list[str]:
    return disk.names("/sys/class/net")  # the snapshot timer may not use netlink


def export(runner: Runner, disk: Disk) -> Export:
    on_disk, found = disk_facts.read(disk), discovery.find(runner, disk)
    files = {}
    for path in found.files:
        with open(disk.path(path), encoding=_ENCODING, newline="") as stream:
            files[path] = stream.read()
    stats = {path: os.stat(disk.path(path)) for file in files for path in (file, *_directories(file))}
    endpoint = urlsplit(kubeconfigs.server(disk.read(paths.ADMIN_CONF))).hostname
    return Export(
        Identity(on_disk.node_name, on_disk.api[0] if on_disk.api else "", socket.gethostname()),
        files,
        {path: (stat.S_IMODE(one.st_mode), one.st_uid, one.st_gid) for path, one in stats.items()},
        found.needs,
        found.omitted,
        [name for name in interfaces(disk) if mentions(files.values(), name)],
        sorted({endpoint, *network.resolve(endpoint)}) if endpoint else [],
    )


def plan(
    sources: Sequence[Export], host: Identity, exists: Callable[[str], bool], host_interfaces: Collection[str]
) -> Plan:
    """What a host gets. A static pod is copied with all of its files, or not at all."""
    result = Plan({}, [])
    for manifest in sorted({manifest for source in sources for manifest in source.needs}):
        is_kubeadms = os.path.basename(manifest) in paths.KUBEADM_MANIFESTS
        needed = sorted({path for source in sources for path in source.needs.get(manifest, ())})
        missing = [path for path in (*needed, *([] if is_kubeadms else [manifest])) if not exists(path)]
        agreed = {path: _agreed(sources, host, path, is_kubeadms) for path in missing}
        files = {path: text for path, text in agreed.items() if text is not None}
        problems = [f"{path} {_disagreement(sources, path)}" for path in agreed if path not in files]
        if is_kubeadms:
            result.problems.extend(f"{problem}, so it was not copied" for problem in problems)
        else:
            absent = sorted({name for source in sources for name in source.interfaces}.difference(host_interfaces))
            problems += [f"this host has no interface {name}" for name in absent if mentions(files.values(), name)]
            if problems:
                result.problems.append(f"the static pod {manifest} was not copied: {'; '.join(problems)}")
                continue
            omitted = {path: reason for source in sources for path, reason in source.omitted.items()}
            for path in (one for one in omitted if one not in needed and mentions([files.get(manifest, "")], one)):
                result.problems.append(f"the static pod {manifest} was copied without {path}: {omitted[path]}")
            if len(sources) == 1:
                result.problems.extend(_replacements(sources[0], files))
        result.files.update(files)
    return result


def former_addresses(sources: Sequence[Export], host: Identity, files: Mapping[str, str]) -> list[str]:
    """The files that still name the addresses of a backup's nodes, if this host's address is not among them."""
    old = sorted(source.identity.address for source in sources if source.identity.address)
    named = {
        path: [one for one in old if mentions([text], one)] for path, text in files.items() if host.address not in old
    }
    return [f"{path} names the former node addresses {', '.join(found)}" for path, found in named.items() if found]


def write(disk: Disk, sources: Sequence[Export], files: Mapping[str, str]) -> None:
    attributes = {path: values for source in sources for path, values in source.attributes.items()}

    def set_attributes(path: str, target: str) -> None:
        mode, user, group = attributes[path]
        os.chown(target, user, group)
        os.chmod(target, mode)

    for path, text in files.items():
        try:
            for directory in (one for one in _directories(path) if not disk.exists(one)):
                os.mkdir(disk.path(directory), 0o700)
                set_attributes(directory, disk.path(directory))
            host_files.replace(disk.path(path), text.encode(_ENCODING), partial(set_attributes, path))
        except OSError as error:
            fix = "make the file system writable or free some space, and run again"
            raise QuorumError("E2578", f"{path} cannot be written: {error.strerror}", fix) from error


def for_joined_host(manifest: str) -> str:
    """Only kubeadm init writes super-admin.conf, and kube-vip needs it only until admin.conf is authorized."""
    return manifest.replace(paths.SUPER_ADMIN_CONF, paths.ADMIN_CONF)


def mentions(texts: Iterable[str], word: str) -> bool:
    return any(map(_words([word]).search, texts))


def _agreed(sources: Sequence[Export], host: Identity, path: str, is_shared: bool) -> str | None:
    """The content for this host, or None unless all sources have the same apart from their identities.

    Identical files, such as a list of all backends, stay as they are. One source cannot show that, so its identity
    and the host's change places, unless the file `is_shared` by the cluster.
    """
    if not all(path in source.files for source in sources):
        return None
    texts = [for_joined_host(source.files[path]) for source in sources]
    if len(texts) == 1 and not is_shared:
        return _swap(texts[0], sources[0], host, keep=_NOT_A_HOST)
    if len(set(texts)) > 1:
        texts = [_swap(text, source, host) for text, source in zip(texts, sources)]
    return texts[0] if len(set(texts)) == 1 else None


def _replacements(source: Export, files: Mapping[str, str]) -> Iterator[str]:
    """Where the copies differ from their only source. No second one confirms that these words meant the host."""
    for path, text in files.items():
        lines = zip(for_joined_host(source.files[path]).split("\n"), text.split("\n"))
        if numbers := ", ".join(str(number) for number, (old, new) in enumerate(lines, 1) if old != new):
            yield f"{path} has the names or addresses of {source.identity.node} and this host swapped in line {numbers}"


def _disagreement(sources: Sequence[Export], path: str) -> str:
    having = [source.identity.node for source in sources if path in source.files]
    if having:
        return f"{'differs between' if len(having) == len(sources) else 'exists only on'} {' and '.join(having)}"
    return f"is missing, and {next((one.omitted[path] for one in sources if path in one.omitted), 'a package owns it')}"


def _swap(text: str, source: Export, host: Identity, keep: str = "") -> str:
    """Exchange the two identities, except in matches of the pattern `keep`."""
    pairs = [(left, right) for left, right in zip(source.identity, host) if left and right][::-1]  # the node name wins
    unchanged = {word: word for word in (paths.KUBERNETES, *source.endpoint)}  # they may contain a node's name
    replacements = {**{right: left for left, right in pairs}, **dict(pairs), **unchanged}
    pattern = "|".join(filter(None, (keep, _words(replacements).pattern)))
    return re.sub(pattern, lambda match: replacements.get(match[0], match[0]), text)


def _words(words: Iterable[str]) -> re.Pattern[str]:
    """Matches these names and addresses, but not as the part of a longer one."""
    patterns = (re.escape(word) + ("(?!:)" if ":" in word else "") for word in sorted(words, key=len, reverse=True))
    alternatives = "|".join(patterns)
    return re.compile(rf"(?<![\w.-])(?:{alternatives})(?![\w-]|\.\d)")


def _directories(path: str) -> list[str]:
    return [str(parent) for parent in reversed(PurePosixPath(path).parents)][1:]
