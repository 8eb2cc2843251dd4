# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read where a host's container runtime stores its data."""

from __future__ import annotations

import json
import posixpath
from fnmatch import fnmatchcase

from .._core.disk import Disk
from .._host import services
from .._host.runtime import CONTAINERD, RUNTIMES, Runtime
from . import containerd_edits
from .containerd_edits import DIRECTORIES


def relocated(disk: Disk) -> dict[str, str]:
    """The directories that are not in their default place, by that place."""
    configured, units = _configured(disk, with_imports=True), services.drop_ins(disk, CONTAINERD.service)
    found = {default: services.path_flag(units, key) or configured.get(key) for key, default in DIRECTORIES.items()}
    found.update({one.extra_directories[0]: _extra(disk, one) for one in RUNTIMES.values() if one.directory_key})
    return {default: path for default, path in found.items() if path and path != default}


def images(disk: Disk) -> str:
    """The directory of containerd's images."""
    return relocated(disk).get(CONTAINERD.data_directory, CONTAINERD.data_directory)


def to_preserve(disk: Disk) -> dict[str, str]:
    """The `root` and `state` that a new config.toml has to repeat. It may not have the imports of an unmanaged one."""
    configured = _configured(disk, with_imports=not containerd_edits.is_managed(disk.read(CONTAINERD.config)))
    return {key: configured[key] for key, default in DIRECTORIES.items() if configured.get(key, default) != default}


def _configured(disk: Disk, with_imports: bool) -> dict[str, str]:
    """Imported files override config.toml."""
    main = CONTAINERD.config
    files = [containerd_edits.top_level_settings(disk.read(main))]
    patterns = files[0].get("imports") if with_imports else None
    for pattern in patterns if isinstance(patterns, list) else ():
        directory, name = posixpath.split(posixpath.join(posixpath.dirname(main), str(pattern)))
        matching = (f"{directory}/{one}" for one in disk.names(directory) if fnmatchcase(one, name))
        files += [containerd_edits.top_level_settings(disk.read(one)) for one in matching if one != main]
    return {key: file[key] for file in files for key in DIRECTORIES if str(file.get(key)).startswith("/")}


def _extra(disk: Disk, runtime: Runtime) -> str:
    try:
        return str(json.loads(disk.read(runtime.config))[runtime.directory_key])
    except (ValueError, KeyError, TypeError):
        return ""
