"""Write docs/check.md, the page about check.yml with all of its conditions: `make docs`."""

import sys

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.diagnosis import CONDITIONS
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.risks import RISKS

TARGET = ROOT / "docs" / "check.md"
HEAD = """# Check a cluster's health

<!-- Written by `make docs`; do not edit. -->

    ansible-playbook -i inventory.ini quorum.kubernetes.check

It queries every host once, changes nothing in the cluster, and needs no lock, so it can run at any time. For a healthy
cluster it prints one line, and then its [status](#status). Otherwise the first line names
the root cause and its worst effect:

```text
error    HostsAnswer  cp2, cp3: unreachable: timed out. Impact: etcd has no quorum: 1 of 3 members respond, ...
         Also: the API is down: no API server is ready; cp2, cp3: the etcd member does not respond.
         Why it matters: The state of an unreachable host is unknown, and its workloads may be down.
         Fix: start the machine, or check its network and sshd; if it is lost, remove it with remove_node.yml.
```

It also works while the API or some hosts are down, using the facts of the other hosts. The exit status is 2 if
there is an error, and otherwise 0, so that cron and monitoring notice.

| option | effect |
|---|---|
| `-e kube_check_service=shop/web` | diagnoses this Service, from its DNS name to its pods |
| `-e kube_check_page=cluster.html` | writes an HTML report with a diagram of the cluster |
| `-e kube_check_json=cluster.json` | writes a [JSON report](#json-report) |
| `-e kube_check_metrics=cluster.prom` | writes [Prometheus metrics](monitoring.md#alert-on-health-checks) |
| `-e kube_support_bundle=support.tar.gz` | writes a [support bundle](#support-bundle) for a bug report |
| `-e kube_version=1.37.1` | also shows what an upgrade to this version would do, and what blocks it |
| `-e kube_check_strict=true` | fails on warnings and [risks](#risks) too |
| `-e kube_check_accept=SwapIsOff,NodesTakePods` | does not report these conditions or risks |
| `--skip-tags probe` | skips the probes from a temporary pod network namespace on each node |

When another playbook stops because a host does not become healthy, its message ends with the cause that this check
finds there.

## Status

```text
Healthy: 7 hosts, 5 nodes, 3 etcd members (leader cp1), the first certificate expires in 61 days.
versions  Kubernetes 1.37.3, etcd 3.7.5, containerd 2.4.4 (w2: 2.3.8)
last      snapshot 3 hours ago, backup 12 days ago, upload none, rehearsal 12 days ago
due       2027-01-20: the kubeconfig of ann expires. Fix: run kubeconfig.yml -e kube_user=ann -e kube_user_role=view.
risk      ApiIsAudited: cp1: the API server writes no audit log. Fix: set kube_audit: true, then run cluster.yml.
run       2027-01-03 09:12 UTC upgrade.yml succeeded (bob@bastion, 2.0.0, git 4f2a9c1)
```

`due` has what expires within 90 days: certificates, CAs, personal kubeconfigs and the version of Kubernetes.
`run` has the user, the collection's version and the inventory's commit. The control planes record the last 100 runs
that took the [cluster lock](safety.md#cluster-lock), which excludes `--check`, `check.yml`, `kubeconfig.yml` and runs
that the preflight checks stopped. Root can edit that file, so it is no audit log.

## JSON report

| key | value |
|---|---|
| `checked` | the time of the check in UTC, such as `2027-01-15T08:00:00Z` |
| `state` | the worst state: `ok`, `warning` or `error` |
| `conditions` | the state of each [condition](#conditions) by name; `accepted` for those in `kube_check_accept` |
| `troubles` | a list of the root causes, the worst first |
| `trial` | the [upgrade trial](upgrade.md#try-a-minor-version), or `{}` |
| `status` | the [status](#status) |

| key of a root cause | value |
|---|---|
| `condition`, `state` | the condition's name, and `warning` or `error` |
| `hosts` | a list of the affected hosts |
| `seen`, `detail` | the message, and the component's error or log line |
| `why`, `fix` | why it matters, and what to do |
| `effects` | a list of the faults that it causes, each with the first five keys |
| `errors` | a list of further errors that components report |

| key of the status | value |
|---|---|
| `versions` | for Kubernetes, etcd and containerd, the hosts of each version |
| `last` | the time of the last snapshot, backup, upload and rehearsal in epoch seconds, or 0 |
| `due` | a list with the date, the subject and the fix, by date |
| `risks` | a list with the name, what was seen and the fix |
| `runs` | the last 20, newest first. The result is succeeded, skipped hosts, failed, interrupted or running. |

| key of the trial | value |
|---|---|
| `version`, `emulated` | the version that the control planes try, and the minor version that it emulates |
| `previous` | the cluster's version |
| `started` | the start in epoch seconds |
| `applied`, `committed` | whether all control planes run it, and whether it is committed |

## Support bundle

    ansible-playbook -i inventory.ini quorum.kubernetes.check -e kube_support_bundle=support.tar.gz

This writes one archive with mode 0600, also if the check finds errors, or if the API or some hosts are down. The
directory must exist. An existing file is replaced only if it is an earlier bundle.

| path | content |
|---|---|
| `report.json`, `controller.txt` | the JSON report; the versions of the collection, Ansible and Python |
| `hosts/HOST/*.txt` | OS, kernel and package versions, memory, disks, addresses and routes; or why they are missing |
| `hosts/HOST/kubeadm.log` | the output of the last kubeadm command that failed |
| `hosts/HOST/journal/` | kubelet, container runtime, etcd, haproxy, keepalived, `quorum-*` units, kernel warnings |
| `hosts/HOST/containers/` | the two newest logs of each control plane component, kube-proxy, CoreDNS and CNI agent |
| `hosts/HOST/api/` | readiness; nodes and their events; pods and events in `kube-system` and `kube-flannel` |

It has no inventory, configuration file, Secret, ConfigMap, audit log or workload log, although the report may quote one
line from a crashed container. These are replaced with `(hidden)`:

- the values of secret and vault-encrypted `kube_*` variables, SSH and sudo passwords, credentials within other
  settings, secret `kube_control_plane_files`, and the Secrets in `kube_manifests`, if they have four characters or more
- the keys and credentials in the host's PKI, kubeconfigs, encryption configuration and container runtime configuration
- whatever looks like a private key, a token or a password in a URL, or follows a label such as `password=`

**Review the archive before you share it.** Addresses and the names of hosts, pods and images remain, and so does an
unlabeled secret that the collection does not know.

Before compression, a host's file has at most 512 KiB, a host 4 MiB, and all hosts together 32 MiB. Logs lose their
oldest lines first. With 1,000 hosts, a worker gets about 28 KiB: use `--limit` to get more from the hosts that matter.

## Conditions

In order of decreasing severity. A fault is reported under another one only if it depends on it: on a disk that the
component uses, for example, or on a clock that makes a certificate invalid. The components' own errors are printed in
any case. A timeout explains nothing, and a missing mount that Kubernetes does not use is a warning.

| condition | why it matters | what to do |
|---|---|---|
"""
RISKS_HEAD = """
## Risks

A risk does not change the verdict. Any backup from `backup.yml` counts as off-site, because that playbook fails without
a copy outside the cluster.

| risk | what to do |
|---|---|
"""


def main() -> int:
    """Write the page."""
    TARGET.write_text(render(), encoding="utf-8")
    print(f"{TARGET.relative_to(ROOT)} is written")
    return 0


def render() -> str:
    """Return the whole page."""
    conditions = "".join(f"| `{one.name}` | {one.why} | {one.fix} |\n" for one in CONDITIONS)
    return HEAD + conditions + RISKS_HEAD + "".join(f"| `{one.name}` | {one.fix} |\n" for one in RISKS)


if __name__ == "__main__":
    sys.exit(main())
