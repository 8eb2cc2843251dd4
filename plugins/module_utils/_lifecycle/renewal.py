# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Renew a control plane's certificates and restart its static pods, for renew_certs.yml and the renewal timer."""

from __future__ import annotations

import time
from collections.abc import Callable, Container, Mapping
from typing import NamedTuple
from urllib.parse import urlsplit

from .._components import static_pods
from .._components.restart import Restart, reported_as
from .._core import paths
from .._core.change import Failure
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._host import tls
from .._kubeadm import disk_facts, documents, pod_manifest
from .._pki import authorities, certificates, x509
from .._unmanaged import pods as unmanaged_pods

NOT_RESTARTED = Failure(
    "E2543", "check the kubelet and its containers (journalctl -u kubelet, crictl ps -a), and run again"
)
RENEW_TIMEOUT_SECONDS = 300
#: The kubelet delays the restart of a container that has run for less than this, and doubles the delay each time.
BACKOFF_SECONDS = 600
VALIDITY, ALGORITHM = "certificateValidityPeriod", "encryptionAlgorithm"


class Status(NamedTuple):
    """A host's certificates at the time `now`, the names of those to renew, and the components to restart."""

    certificates: list[certificates.Certificate]
    now: float
    renew: list[str]
    restart: list[str]


def lifetime(validity: object) -> float:
    """The seconds for which kubeadm issues certificates with this certificateValidityPeriod."""
    return documents.seconds(validity) or certificates.YEAR


class Certs:
    """The certificates of one host, and the static pods that use them. `clock` returns epoch seconds.

    Certificates that are not yet valid are renewed only with `trusts_clock`: a host may boot with a clock in the past.
    """

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        clock: Callable[[], float] = time.time,
        sleep: Callable[[float], None] = time.sleep,
        trusts_clock: bool = False,
    ) -> None:
        self._trusts_clock = trusts_clock
        self._runner = runner
        self._disk = disk
        self._clock = clock
        self._sleep = sleep
        self._containers = static_pods.Containers(runner)

    def status(self, days: float, only_signable: bool = False) -> Status:
        """Read the certificates, and determine what to renew and to restart."""
        now = self._clock()
        host_certs = certificates.read(self._disk)
        control_plane = self._disk.exists(paths.API_SERVER_MANIFEST)
        candidates = certificates.signable(self._disk, host_certs) if only_signable else host_certs
        renew = certificates.to_renew(candidates, days, now, self._trusts_clock) if control_plane else []
        components = {cert.holder for cert in host_certs if cert.name in renew}
        restart = [name for name in certificates.COMPONENTS if name in components] if control_plane else []
        if control_plane and not renew:
            restart = certificates.to_restart(host_certs, self.start_times())
            if self._disk.exists(paths.RENEWAL_TIMER):  # the timer relies on etcd and the API server reloading
                restart = [name for name in restart if not (name in certificates.RELOADING and self.has_reloaded(name))]
            restart += [pod.name for pod in unmanaged_pods.stale(self._runner, self._disk)]
        return Status(host_certs, now, renew, restart)

    def expired_kubelet_certificate(self) -> str:
        """The kubelet's client certificate without its key, if it has expired or is not yet valid."""
        pem = next(iter(x509.certificates(self._disk.read(paths.KUBELET_CERTIFICATE))), "")
        is_early = pem and self._trusts_clock and x509.not_before(pem) > self._clock()
        return pem if is_early or (pem and x509.not_after(pem) <= self._clock()) else ""

    def require_ca_key(self, status: Status) -> None:
        """Raise QuorumError if none of the due certificates can be signed, so that nothing restarts in vain."""
        issuers = set(map(certificates.issuer, status.renew))
        if issuers and issuers <= set(authorities.without_key(self._disk)):
            problem = f"{authorities.no_key(sorted(issuers))}, so {', '.join(status.renew)} cannot be renewed"
            raise QuorumError("E2542", problem, "renew them with your PKI, then run renew_certs.yml to load them")

    def renew(self, configuration: Mapping[str, object] | None) -> None:
        """Renew all certificates with kubeadm. They keep their SANs.

        Lifetime and key algorithm come from this ClusterConfiguration. Without one, kubeadm reads the cluster's.
        """
        argv, text = ["kubeadm", "certs", "renew", "all"], None
        if configuration is not None:
            argv.append("--config=/dev/stdin")
            text = self._configuration_text(configuration)
        result = self._runner.run(argv, stdin=text, timeout=RENEW_TIMEOUT_SECONDS)
        if not result.ok:
            raise QuorumError(
                "E2542",
                f"{' '.join(argv)} failed: {result.reason()}",
                "run the command on this host to see its full output",
            )

    def restart(self, timeout: int, keep: Container[str] = ()) -> None:
        """Restart the static pods that use old certificates, except those in `keep`, and wait until they are running.

        If a component is not running, the kubelet is restarted too, which resets its restart backoff.
        """
        host_certs = certificates.read(self._disk)
        # A container from before the clock was set back is older than it looks.
        started = {name: since if since <= self._clock() else 0.0 for name, since in self.start_times().items()}
        read_at_start = [cert for cert in host_certs if cert.holder not in keep]
        stale = certificates.to_restart(read_at_start, started)
        not_running = certificates.missing_components(host_certs, started)
        restart = Restart(self._runner, self._disk, timeout, self._sleep, self._clock)
        with reported_as(NOT_RESTARTED):
            if stale or not_running:
                young = [name for name in stale if self._clock() - started[name] < BACKOFF_SECONDS]
                pods = self._pod_uids([name for name in young if name not in certificates.RELOADING])
                restart.stop([*stale, *not_running])
                self._containers.reset_backoff(pods)
                restart.wait([name for name in certificates.COMPONENTS if name in started or name in not_running])
            unmanaged_pods.restart_stale(self._runner, self._disk, timeout, self._sleep, self._clock)

    def has_reloaded(self, component: str) -> bool:
        """Whether the API server or etcd serves the certificate that is on disk."""
        manifest, pair = self._disk.read(paths.manifest(component)), certificates.RELOADING[component]
        if component == paths.API_SERVER:
            host, port = pod_manifest.api_address(manifest) or ("", "")
        else:
            url = urlsplit(pod_manifest.flags(manifest).get("listen-client-urls", "").split(",")[0])
            host, port = url.hostname or "", str(url.port)
        if not (host and port.isdecimal()):
            return False
        served = served_certificate(host, int(port), self._disk.path(pair))
        return served == x509.certificate_der(self._disk.read(f"{pair}.crt"))

    def _configuration_text(self, configuration: Mapping[str, object]) -> str:
        """Only what a renewal needs, so that no other setting can prevent it."""
        on_disk = disk_facts.read(self._disk)
        # Without a version, kubeadm would query the internet for one.
        version = run_checked(self._runner, ["kubeadm", "version", "-o", "short"], "E2542", timeout=60).stdout.strip()
        cluster: documents.Document = {
            "apiVersion": documents.API_VERSION,
            "kind": "ClusterConfiguration",
            "kubernetesVersion": version,
            **{name: configuration[name] for name in (VALIDITY, ALGORITHM) if configuration.get(name)},
        }
        if not (on_disk.observed.local_etcd or self._disk.exists(paths.manifest("etcd"))):
            # kubeadm then leaves etcd's certificates alone. It does not connect to the endpoint.
            cluster["etcd"] = {"external": {"endpoints": ["https://127.0.0.1:2379"]}}
        node = documents.node_init_configuration(on_disk.node_name, on_disk.api, on_disk.runtime)
        return documents.to_text([node, cluster])

    def _pod_uids(self, components: list[str]) -> list[str]:
        running = self._containers.running() if components else []
        found = (one for name in components for one in static_pods.component_containers(running, name))
        return [one["labels"]["io.kubernetes.pod.uid"] for one in found]

    def start_times(self) -> dict[str, float]:
        return static_pods.start_times(self._containers.running(), certificates.COMPONENTS)


def verify_renewed(before: Status, after: Status) -> None:
    """Raise QuorumError if a certificate was not renewed: kubeadm exits with 0 even if it cannot sign."""
    expiry = {cert.name: cert.not_after for cert in after.certificates}
    not_renewed = [
        cert.name
        for cert in before.certificates
        if cert.name in before.renew and cert.not_after == expiry.get(cert.name)
    ]
    if not_renewed:
        problem = f"kubeadm did not renew {', '.join(not_renewed)}: the CA key is not on this host"
        raise QuorumError("E2542", problem, "renew these certificates on a host that has the CA key")


def served_certificate(host: str, port: int, client_pair: str) -> bytes | None:
    """The DER certificate that a server presents on a new connection. `client_pair` is a path without .crt and .key."""
    try:
        return tls.served_certificate(host, port, 5, client_pair)
    except OSError:
        return None
