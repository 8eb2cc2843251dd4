# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sign existing certificates again, also with another CA. Their private keys stay where they are."""

from __future__ import annotations

import base64
import contextlib
import math
import os
import secrets
import time

from .._core.disk import Disk
from .._core.runner import Runner, run_checked
from .._core.temporary import private_directory, private_file
from .._host import files
from . import kubeconfigs, x509
from .authority import Authority
from .certificates import DAY
from .external_etcd import extensions

NODE_DAYS = 365  # the controller manager's default


def is_signed_by(runner: Runner, certificate: str, ca_path: str) -> bool:
    argv = ["openssl", "verify", "-partial_chain", "-no_check_time", "-trusted", ca_path]
    return runner.run(argv, stdin=certificate, timeout=60).ok


def sign(runner: Runner, ca: Authority, certificate: str, node: str = "", days: int = 0) -> str:
    """A copy of the certificate, signed by this CA. It expires in `days`, or else within a day of the original.

    With `node`, it is that kubelet's client certificate whatever the original says, because a worker is not trusted.
    If that original has expired, the copy has a full lifetime.
    """
    usages, names = (["client"], []) if node else (x509.usages(certificate), x509.alternative_names(certificate))
    days = days or math.ceil((x509.not_after(certificate) - time.time()) / DAY)
    if node and not 0 < days <= NODE_DAYS:
        days = NODE_DAYS
    options = ["-days", str(max(1, days)), "-set_serial", str(secrets.randbits(127))]
    options += ["-subj", f"/O=system:nodes/CN=system:node:{node}"] if node else []
    texts = (f"{ca.certificate}\n{ca.key}", _x509(runner, certificate, "-noout", "-pubkey"), extensions(usages, names))
    with private_directory() as directory, contextlib.ExitStack() as stack:
        pair, public_key, config = (stack.enter_context(private_file(directory, "", text)) for text in texts)
        # The request only carries the subject, so any key can sign it.
        request = _x509(runner, certificate, "-x509toreq", "-key", pair)
        options += ["-force_pubkey", public_key, "-extfile", config, "-extensions", "leaf"]
        return _x509(runner, request, "-req", "-sha256", "-CA", pair, "-CAkey", pair, *options)


def certificate_in(disk: Disk, path: str) -> str:
    """The certificate in a PEM file, or the client certificate of a kubeconfig; "" if there is none."""
    text = disk.read(_holder(disk, path))
    embedded = base64.b64decode(kubeconfigs.certificate_data(text)).decode()
    return next(iter(x509.certificates(embedded or text)), "")


def replace_certificate(disk: Disk, path: str, certificate: str) -> None:
    """Replace what `certificate_in` returns."""
    path = _holder(disk, path)
    text = disk.read(path)
    if kubeconfigs.certificate_data(text):
        write(disk, path, kubeconfigs.with_data(text, {"client-certificate-data": certificate}))
    else:
        write(disk, path, text.replace(certificate_in(disk, path).strip(), certificate.strip()))


def replace_ca(disk: Disk, path: str, ca: str) -> bool:
    """Replace the CA that a kubeconfig embeds. Return whether the file changed."""
    return write(disk, path, kubeconfigs.with_data(disk.read(path), {"certificate-authority-data": ca}))


def write(disk: Disk, path: str, text: str) -> bool:
    """Write atomically, through a symlink, keeping owner and mode. A new file has 0600. Return whether it changed."""
    if disk.read(path) == text:
        return False
    target = os.path.realpath(disk.path(path))

    def keep_attributes(new: str) -> None:
        info = os.stat(target if os.path.exists(target) else new)
        os.chown(new, info.st_uid, info.st_gid)
        os.chmod(new, info.st_mode & 0o777)

    files.replace(target, text.encode(), keep_attributes)
    return True


def _x509(runner: Runner, pem: str, *options: str) -> str:
    fix = "resolve the error that openssl reports, then run the playbook again"
    return run_checked(runner, ["openssl", "x509", *options], "E2902", fix, stdin=pem, timeout=60).stdout


def _holder(disk: Disk, path: str) -> str:
    return kubeconfigs.certificate_path(disk.read(path)) or path
