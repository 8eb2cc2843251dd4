"""Install, check, upgrade, back up, restore and reset a single-node cluster from the default sources: `make native`."""

import os
import re
import secrets
import subprocess
import sys
from contextlib import suppress

from lab.sources import DEFAULT_KUBERNETES, KUBERNETES_BEFORE
from tools.ci.host import Host, JobError, parser, run_job
from tools.collection_link import ROOT

CLUSTER = "kubernetes"
KUBECTL = ("kubectl", "--kubeconfig=/etc/kubernetes/admin.conf")


class Cluster:
    """The cluster on the host, and its desired Kubernetes version."""

    def __init__(self, host: Host, version: str) -> None:
        self._host = host
        self._version = version

    def play(self, name: str, **variables: object) -> str:
        return self._host.play(f"quorum.kubernetes.{name}", kube_version=self._version, **variables)

    def install(self) -> None:
        self.play("cluster")
        if not re.search(r"^node1 +: ok=\d+ +changed=0 ", self.play("cluster"), re.MULTILINE):
            raise JobError("the second run of cluster.yml changed something")
        self.play("check")

    def upgrade(self, version: str) -> None:
        self._version = version
        self.play("upgrade")
        running = self._host.run(*KUBECTL, "get", "nodes", "--output=jsonpath={..kubeletVersion}")
        if running != f"v{version}":
            raise JobError(f"the kubelet is at {running} after the upgrade to {version}")

    def back_up_and_restore(self) -> None:
        os.environ["KUBE_BACKUP_PASSPHRASE"] = secrets.token_urlsafe()
        directory = self._host.directory / "backups"
        self._host.run(*KUBECTL, "create", "configmap", "backed-up")
        self.play("backup", kube_backup_fetch_directory=str(directory))
        self._host.run(*KUBECTL, "delete", "configmap", "backed-up")
        (backup,) = directory.iterdir()
        self.play("restore", kube_restore_backup=str(backup), kube_confirm_restore=CLUSTER)
        self._host.run(*KUBECTL, "get", "configmap", "backed-up")

    def verify(self) -> None:
        tests = ("tests/clusters/cluster/test_network.py", f"--ansible-inventory={self._host.inventory}")
        subprocess.run([sys.executable, "-m", "pytest", "-q", *tests], cwd=ROOT, check=True)
        self.play("check")


def main() -> None:
    """Run the cluster's life cycle. The support bundle shows its last state before the reset, or after a failure."""
    arguments = parser(__doc__)
    arguments.add_argument("--install", default=KUBERNETES_BEFORE, help="the Kubernetes version to upgrade from")
    arguments.add_argument("--keep-docker", action="store_true", help="leave the runner's Docker in place")
    options = arguments.parse_args()
    host = Host("native", options)
    if not options.keep_docker:
        host.script("remove_docker.sh", "disposable")
    host.prepare()
    cluster = Cluster(host, options.install)
    try:
        cluster.install()
        cluster.upgrade(DEFAULT_KUBERNETES)
        cluster.back_up_and_restore()
        cluster.verify()
    finally:
        with suppress(JobError):  # it must not replace the first failure
            cluster.play("check", kube_support_bundle=str(host.directory / "support.tar.gz"))
    cluster.play("reset", kube_confirm_reset=CLUSTER, kube_reset_packages=True)


if __name__ == "__main__":
    run_job(main)
