# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the memory use of backup.yml and restore.yml for a large etcd and for a new cluster.

python -m bench.backup [--mib 300]
"""

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.memory import ANONYMOUS, Memory
from lab.nodes import container_name
from tests.support.hosts.inventory import read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import descendants
from tests.support.sites.restoring import CONFIRMED, passphrase
from tests.support.sites.site import MINUTE, Site

LAB = Lab("single", "bench-backup")
LIMIT = 64  # MiB more for a large backup, on each machine
TEXT = "x" * 1_000_000  # slightly below the API's size limit for one object


def fill(site: Site, mib: int) -> None:
    """Write this much data to etcd through the API."""
    folder = f"/api/v1/namespaces/{site.make_namespace('large')}/configmaps"
    for number in range(mib):
        name = f"text-{number}"
        document = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"text": TEXT}}
        site.api.apply(f"{folder}/{name}", document)


def sshd() -> int:
    """Return the parent of Ansible's processes on the control plane. Container processes are visible on the host."""
    command = ["podman", "inspect", "--format={{.State.Pid}}", container_name(LAB.name, "cp1")]
    init = int(subprocess.run(command, capture_output=True, text=True, check=True).stdout)
    return next(pid for pid in descendants(init) if Path(f"/proc/{pid}/comm").read_text(encoding="utf-8") == "sshd\n")


def peaks(site: Site, playbook: str, *arguments: str) -> dict[str, float]:
    """Run a playbook, which must succeed, and return its peak memory on each machine in MiB.

    etcdutl's memory-mapped files are excluded, because the kernel can reclaim those pages.
    """
    with site.start(playbook, *arguments) as run:
        with Memory(run.pid) as controller, Memory(sshd(), ANONYMOUS) as host:
            outcome = run.wait(20 * MINUTE)
        assert outcome.rc == 0, run.tail()
    site.wait_healthy()
    return {f"{playbook} on the controller": controller.mib, f"{playbook} on the control plane": host.mib}


def measure(site: Site) -> tuple[dict[str, float], int]:
    """Back up and restore the cluster. Return the memory use, and the backup's size in MiB."""
    with passphrase():
        seen = peaks(site, "backup.yml")
        backup = max((site.inventory.path.parent / "backups").iterdir())
        seen |= peaks(site, "restore.yml", CONFIRMED, f"--extra-vars=kube_restore_backup={backup}")
    return seen, backup.stat().st_size >> 20


def main() -> int:
    """Measure both sizes, print the figures, and fail if the limit is exceeded."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--mib", type=int, default=300, help="what is written to etcd")
    written = parser.parse_args().mib
    LAB.renew()
    site = Site("backup", read_inventory(LAB.inventory()), Path(tempfile.mkdtemp(prefix="quorum-bench-")))
    print(f"logs: {site.folder}", flush=True)
    site.succeed("cluster.yml")
    before, _size = measure(site)
    fill(site, written)
    after, size = measure(site)
    LAB.down()
    for what, small in before.items():
        verdict = "holds" if after[what] - small <= LIMIT else "DOES NOT HOLD"
        print(f"figure: {what}: {small:.0f} MiB, and {after[what]:.0f} MiB for a backup of {size} MiB: {verdict}")
    return int(any(after[what] - small > LIMIT for what, small in before.items()))


if __name__ == "__main__":
    sys.exit(main())
