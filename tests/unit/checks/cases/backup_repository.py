# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid and valid settings of the backup repository."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

URL, SOURCE = "kube_backup_repository", "kube_restore_from_repository"
VALID = {
    URL: "sftp:backup@nas.example.com:/srv/restic",
    f"{URL}_password": "x" * 12,
    f"{URL}_ssh_key": "PRIVATE KEY",
    f"{URL}_known_hosts": "nas.example.com ssh-ed25519 AAAAC3",
    f"{URL}_environment": {},
    f"{URL}_ca_cert": "",
    f"{URL}_keep": {},
}


def configured() -> World:
    made = world()
    for name, valid in VALID.items():
        made.set(name, valid)
    return made


WRONG = [
    *(
        Case("E0730", value(name, invalid), name, "must", configured, fix=value(name, VALID[name]))
        for name, invalid in (
            (URL, "/srv/restic"),
            (URL, "s3:https://s3.example.com"),
            (URL, "sftp:-oProxyCommand=x:/srv"),
            (f"{URL}_password", "hunter2"),
            (f"{URL}_ssh_key", "~/id_ed25519"),
            (f"{URL}_known_hosts", ""),
            (f"{URL}_environment", {"AWS_ACCESS_KEY_ID": 1234}),
            (f"{URL}_environment", {"RESTIC_PASSWORD_FILE": "x"}),
            (f"{URL}_ca_cert", "/etc/ca.crt"),
            (f"{URL}_keep", {"days": 7}),
            (f"{URL}_keep", {"last": 0}),
        )
    ),
    Case("E0731", value(SOURCE, "latest"), SOURCE, URL, fix=lambda made: [made.set(*one) for one in VALID.items()]),
    Case(
        "E0731",
        value(SOURCE, "latest"),
        SOURCE,
        "kube_restore_backup",
        lambda: configured().set("kube_restore_backup", "a.tar"),
        fix=value("kube_restore_backup", ""),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    url: lambda url=url: configured().set(URL, url)
    for url in ("s3:s3.example.com/bucket/path", "rest:https://[fd00::1]:8000", "sftp://me@[fd00::1]:2222//srv")
}
