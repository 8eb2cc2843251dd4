# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a power loss does to a node's state, and an administrator who follows the advice of check.yml."""

import json
import re
import shlex
import time

from ansible_collections.quorum.kubernetes.plugins.module_utils._api.pods import STARTUP_SECONDS

from tests.support.hosts import remote

BOOT_SECONDS = 25  # in which an undamaged node starts its pods, and reports them
GARBLE = (
    "for f in {}; do dd if=/dev/urandom of=$f bs=4096 seek=2 count=$(($(stat -c %s $f) / 4096 - 2)) conv=notrunc; done"
)
TRUNCATE = "for f in {}; do truncate -c -s $(($(stat -c %s $f) / 2)) $f; done"
DAMAGE = {
    "containerd-metadata": GARBLE.format("/var/lib/containerd/io.containerd.metadata.v1.bolt/meta.db"),
    "containerd-snapshots": GARBLE.format("/var/lib/containerd/io.containerd.snapshotter.v1.*/metadata.db"),
    "containerd-layers": "find /var/lib/containerd/*.snapshotter.*/snapshots -type f -exec truncate -s 0 {} +",
    "kubelet-checkpoints": TRUNCATE.format("/var/lib/kubelet/*_state"),
    "kubelet-config": TRUNCATE.format("/var/lib/kubelet/config.yaml"),
    "kubelet-flags": TRUNCATE.format("/var/lib/kubelet/kubeadm-flags.env"),
    "kubelet-emptied": "truncate -s 0 /var/lib/kubelet/config.yaml /var/lib/kubelet/pki/*",
    "kubelet-client": TRUNCATE.format("$(realpath /var/lib/kubelet/pki/kubelet-client-current.pem)"),
    "kubelet-server": TRUNCATE.format("$(realpath /var/lib/kubelet/pki/kubelet-server-current.pem)"),
    "cni": TRUNCATE.format("$(find /var/lib/cni /etc/cni/net.d -type f)"),
}


def cut_power(lab, hosts, damaged, kind):
    """Kill these hosts, and start them again. The files of this kind on the host `damaged` do not survive it."""
    stop = "systemctl stop kubelet containerd; systemctl kill --signal=KILL kubepods.slice"
    remote.output(damaged, f"set -e; {stop}; {DAMAGE[kind]}; sync")
    for action in ("kill", "start"):
        for host in hosts:
            lab.node(action, host.name)
            remote.forget(host)
    time.sleep(BOOT_SECONDS * len(hosts) + (STARTUP_SECONDS if kind == "cni" else 0))  # only pods show that damage


def first_error(site):
    """The first error of check.yml, a warning about a pod that does not start on its node, or None."""
    report = site.folder / "damage.json"
    site.run("check.yml", f"--extra-vars=kube_check_json={report}")
    troubles = json.loads(report.read_text())["troubles"]
    return next((one for one in troubles if one["state"] == "error" or _is_stuck_on_a_node(one)), None)


def _is_stuck_on_a_node(trouble):
    is_meant_to_fail = "shop/broken" in trouble["seen"]  # of tests/support/tenants
    return trouble["condition"] == "PodsStart" and trouble["hosts"] and not is_meant_to_fail


def follow(site, trouble):
    command = re.findall(r"run (\w+\.yml(?: -e \S+?=[\w,]+)*)", trouble["fix"])
    assert command, trouble
    return site.run(*shlex.split(command[-1].replace("HOST", ",".join(trouble["hosts"]))))
