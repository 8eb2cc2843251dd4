# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A default node with its own kernel survives pods that take all memory, and lets its pods finish at a poweroff."""

from lab.process import run
from tests.support.clients.pods import IMAGE
from tests.support.hosts import remote
from tests.support.waiting import wait_until

PODS = "/api/v1/namespaces/default/pods"
PROCESSES = "pgrep -x kubelet; pgrep -x containerd; pgrep -x etcd; cat /proc/sys/kernel/random/boot_id"
VIRSH = ("virsh", "--connect=qemu:///system")
MARK = "/var/lib/pre-stop"


def start(api, name, **container):
    spec = {
        "containers": [{"name": name, "image": IMAGE, **container}],
        "restartPolicy": "Never",
        "volumes": [{"name": "host", "hostPath": {"path": MARK, "type": "DirectoryOrCreate"}}],
    }
    api.apply(f"{PODS}/{name}", {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})


def wait_for(api, name, phase):
    def missing():
        return api.get(f"{PODS}/{name}", retry_for=120)["status"]["phase"].replace(phase, "")

    return wait_until(missing, timeout=60, what=f"the pod {name} to be {phase}", interval=2)


def test_pods_without_limits_are_killed_instead_of_the_kubelet_and_etcd(inventory, api, figure):
    (host,) = inventory.kubernetes_hosts
    before = remote.output(host, PROCESSES)
    assert len(before.split()) == 4
    for name in ("first", "second"):
        start(api, name, command=["tail", "/dev/zero"])  # it keeps all that it reads
    seconds = sum(wait_for(api, name, "Failed") for name in ("first", "second"))
    statuses = [api.get(f"{PODS}/{name}")["status"] for name in ("first", "second")]
    reasons = {one.get("reason") or one["containerStatuses"][0]["state"]["terminated"]["reason"] for one in statuses}
    figure(f"two pods without limits ended after {seconds:.0f} s: {reasons}")
    assert reasons <= {"OOMKilled", "Evicted"}
    assert remote.output(host, PROCESSES) == before
    # The reservation confines the shortage to the pods' cgroup.
    assert "CONSTRAINT_NONE" not in remote.output(host, "dmesg")


def test_pods_run_their_pre_stop_hooks_at_a_poweroff(inventory, api):
    (host,) = inventory.kubernetes_hosts
    hook = {"preStop": {"exec": {"command": ["sh", "-c", "sleep 8; echo finished >/host/result"]}}}
    start(api, "polite", lifecycle=hook, volumeMounts=[{"name": "host", "mountPath": "/host"}])
    wait_for(api, "polite", "Running")
    assert remote.output(host, f"ls {MARK}") == ""
    (domain,) = [
        name
        for name in run([*VIRSH, "list", "--name"]).split()
        if name.startswith(inventory.path.resolve().parent.name)
    ]
    remote.output(host, "systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl poweroff")
    wait_until(
        lambda: run([*VIRSH, "domstate", domain]).strip().replace("shut off", ""),
        timeout=60,
        what="the poweroff",
        interval=2,
    )
    remote.forget(host)
    run([*VIRSH, "start", domain])
    wait_until(lambda: str(remote.unreachable([host]) or ""), timeout=60, what="the boot", interval=5)
    assert remote.output(host, f"cat {MARK}/result") == "finished\n"
