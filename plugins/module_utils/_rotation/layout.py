# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where a host keeps each key and each certificate, and what these files contain in each stage."""

from __future__ import annotations

import base64
import posixpath
import re
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from .._core import paths
from .._core.disk import Disk
from .._encryption import secret_encryption
from .._kubeadm import host_state, pod_manifest
from .._pki import kubeconfigs, x509
from . import stages
from .stages import CA, ENCRYPTION, ETCD_CA, FRONT_PROXY_CA, SERVICE_ACCOUNT

KUBELET_CLIENT, KUBELET_SERVER, KUBELET_CONF = KUBELET_LEAVES = ("kubelet-client", "kubelet-server", "kubelet.conf")
ETCD_LEAVES = ("etcd-server", "etcd-peer", "etcd-client")
#: The CA of each leaf certificate.
ISSUERS = {
    **dict.fromkeys(("apiserver", "apiserver-kubelet-client", KUBELET_CLIENT, KUBELET_SERVER), CA),
    **dict.fromkeys(map(posixpath.basename, paths.KUBECONFIGS), CA),
    **dict.fromkeys(("apiserver-etcd-client", *ETCD_LEAVES), ETCD_CA),
    "front-proxy-client": FRONT_PROXY_CA,
}
# Pods and users verify these, so they change last.
_SERVING = ("apiserver", KUBELET_SERVER)

# The controller manager exits if its signing certificate is a bundle, so it gets a separate file during a rotation.
SIGNER = f"{paths.ROTATION}/signer.crt"
_SIGNER_FLAG = "--cluster-signing-cert-file="
_CONTROLLER_MANAGER = paths.manifest(stages.CONTROLLER_MANAGER)
_ISSUER_URL = re.compile(r"--service-account-(?:issuer|jwks-uri)=(https://(\[[^]]+\]|[\w.-]+)[^\s'\"]*)")

# The flags that must point at the public or private file of a key or certificate.
_FLAGS = (
    (CA, "public", "client-ca-file root-ca-file cluster-signing-cert-file kubelet-certificate-authority"),
    (CA, "private", "cluster-signing-key-file"),
    (ETCD_CA, "public", "etcd-cafile trusted-ca-file peer-trusted-ca-file"),
    (FRONT_PROXY_CA, "public", "requestheader-client-ca-file"),
    (SERVICE_ACCOUNT, "public", "service-account-key-file"),
    (SERVICE_ACCOUNT, "private", "service-account-signing-key-file service-account-private-key-file"),
    ("apiserver-kubelet-client", "public", "kubelet-client-certificate"),
    ("apiserver-etcd-client", "public", "etcd-certfile"),
    ("front-proxy-client", "public", "proxy-client-cert-file"),
    ("etcd-server", "public", "cert-file"),
    ("etcd-peer", "public", "peer-cert-file"),
    (ENCRYPTION, "private", "encryption-provider-config"),
)


class Pair(NamedTuple):
    """A certificate or public key and its private key, or the paths of both. An encryption key's name is public."""

    public: str
    private: str = ""


def components(disk: Disk) -> list[str]:
    """The components on this host that use keys."""
    services = {stages.KUBELET: paths.KUBELET_CONF, stages.ETCD: f"{paths.EXTERNAL_ETCD_PKI}/peer.crt"}
    return host_state.static_pods(disk.has_content) + [name for name, path in services.items() if disk.exists(path)]


def locations(disk: Disk, joins_etcd: bool = False) -> dict[str, Pair]:
    """The paths of this host's keys and leaf certificates, by name. `joins_etcd`: its etcd manifest is yet to come."""
    is_stacked = joins_etcd or disk.exists(paths.manifest(stages.ETCD))
    etcd = paths.STACKED_ETCD_PKI if is_stacked else paths.EXTERNAL_ETCD_PKI
    in_pki = (CA, FRONT_PROXY_CA, *paths.LEAF_CERTIFICATES)
    stems = {
        **{name: f"{paths.PKI}/{name}" for name in in_pki},
        **{f"etcd-{name}": f"{etcd}/{name}" for name in ("ca", "server", "peer")},
        "etcd-client": f"{etcd}/{'healthcheck-client' if is_stacked else 'client'}",
        "apiserver-etcd-client": f"{paths.PKI}/apiserver-etcd-client" if is_stacked else f"{etcd}/apiserver",
    }
    kubelet = kubeconfigs.certificate_path(disk.read(paths.KUBELET_CONF)) or paths.KUBELET_CERTIFICATE
    single_files = {
        ENCRYPTION: secret_encryption.PATH,
        KUBELET_CLIENT: kubelet,
        KUBELET_SERVER: f"{posixpath.dirname(kubelet)}/kubelet-server-current.pem",
        **{
            posixpath.basename(path): path
            for path in paths.KUBECONFIGS
            if kubeconfigs.certificate_data(disk.read(path))
        },
    }
    found = {
        SERVICE_ACCOUNT: Pair(f"{paths.PKI}/sa.pub", f"{paths.PKI}/sa.key"),
        **{name: Pair(f"{stem}.crt", f"{stem}.key") for name, stem in stems.items()},
        **{name: Pair(path, path) for name, path in single_files.items()},
    }
    return {name: location for name, location in found.items() if disk.has_content(location.public)}


def read(disk: Disk, names: Collection[str]) -> dict[str, Pair]:
    """The current content of these keys and of their leaf certificates."""
    return {name: read_at(disk, at) for name, at in locations(disk).items() if ISSUERS.get(name, name) in names}


def read_at(disk: Disk, location: Pair) -> Pair:
    text = disk.read(location.public)
    if location.public == secret_encryption.PATH:
        config = secret_encryption.parse(text)
        return Pair(config.key_name, config.key) if config and config.encrypts else Pair("")
    if location.public in paths.KUBECONFIGS:
        encoded = kubeconfigs.certificate_data(text), kubeconfigs.key_data(text)
        return Pair(*(base64.b64decode(value).decode() for value in encoded))
    blocks = x509.pem_blocks(text if location.private == location.public else text + disk.read(location.private))
    private = [block for block in blocks if "PRIVATE KEY" in block]
    return Pair("".join(block for block in blocks if block not in private), "".join(private))


def obstacles(disk: Disk) -> Iterator[tuple[str, str]]:
    """The keys that this host uses in a way that a rotation would miss or destroy, with the reason."""
    found = locations(disk)
    for component in host_state.static_pods(disk.has_content):
        flags = pod_manifest.flags(disk.read(paths.manifest(component)))
        for name, part, flag in ((name, part, flag) for name, part, names in _FLAGS for flag in names.split()):
            if name in found and flags.get(flag) not in (None, getattr(found[name], part)):
                yield ISSUERS.get(name, name), f"{component} has the custom flag --{flag}={flags[flag]}"
    for name in (SERVICE_ACCOUNT, *stages.AUTHORITIES):
        if name in found and len(x509.pem_blocks(disk.read(found[name].public))) != 1:
            yield name, f"{found[name].public} must contain exactly one PEM block"


def external_issuer(disk: Disk) -> str:
    """The URL of the service account issuer or its JWKS, unless the API server itself serves both."""
    urls = _ISSUER_URL.findall(disk.read(paths.API_SERVER_MANIFEST))
    certificate = disk.read(f"{paths.PKI}/apiserver.crt")
    own = x509.alternative_names(certificate) if urls and certificate else []
    return next(
        (url for url, host in urls if not (host.strip("[]") in own or host.startswith("kubernetes.default"))), ""
    )


def desired_files(disk: Disk, stage: str, kept: Mapping[str, Pair], dropped: Mapping[str, Pair]) -> dict[str, str]:
    """The content of all affected files after a stage, by path, in the order in which to write them."""
    return files_at(
        disk, locations(disk), stage, kept, {name: dropped[name] for name in dropped if name not in ISSUERS}
    )


def files_at(
    disk: Disk, found: Mapping[str, Pair], stage: str, kept: Mapping[str, Pair], dropped: Mapping[str, Pair]
) -> dict[str, str]:
    """Like `desired_files`, for these locations. Also has the `dropped` certificates that the stage still uses."""
    files: dict[str, str] = {}
    for name in (name for name in stages.KEYS if name in found and name in kept):
        both = [kept[name], dropped[name]]
        trusted = both[::-1] if stage == stages.TRUST else both[:1] if stage == stages.DISTRUST else both
        files.update(_key_files(disk, name, found[name], trusted))
    for name, (path, key_path) in found.items():
        is_due = stages.is_at_least(stage, stages.SERVE if name in _SERVING else stages.SWITCH)
        leaf = (kept if is_due else dropped).get(name) if name in ISSUERS else None
        if leaf and path in paths.KUBECONFIGS:
            embedded = {"client-certificate-data": leaf.public, "client-key-data": leaf.private}
            files[path] = kubeconfigs.with_data(files[path], embedded)
        elif leaf:
            files.update({path: "".join(leaf)} if path == key_path else {key_path: leaf.private, path: leaf.public})
    return files


def _key_files(disk: Disk, name: str, location: Pair, trusted: list[Pair]) -> Iterator[tuple[str, str]]:
    """The files that make a host trust these keys, and sign or encrypt with the first."""
    active, bundle = trusted[0], "".join(pair.public for pair in trusted)
    if name == ENCRYPTION:
        read_only = tuple(pair.private for pair in trusted[1:])
        yield location.private, secret_encryption.Config(active.private, True, read_only).text
        return
    manifest = disk.read(_CONTROLLER_MANAGER) if name == CA else ""
    if manifest and len(trusted) > 1:
        yield SIGNER, active.public
        yield _CONTROLLER_MANAGER, manifest.replace(_SIGNER_FLAG + location.public, _SIGNER_FLAG + SIGNER)
    if active.private:
        yield location.private, active.private
    yield location.public, bundle
    if manifest and len(trusted) == 1:
        yield _CONTROLLER_MANAGER, manifest.replace(_SIGNER_FLAG + SIGNER, _SIGNER_FLAG + location.public)
    for path in filter(disk.has_content, paths.KUBECONFIGS if name == CA else ()):
        yield path, kubeconfigs.with_data(disk.read(path), {"certificate-authority-data": bundle})
