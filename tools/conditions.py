"""Write docs/check.md, the page about check.yml with all of its conditions: `make docs`."""

from __future__ import annotations

import sys

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.module_utils.conditions.diagnosis import CONDITIONS

TARGET = ROOT / "docs" / "check.md"
HEAD = """# Check a cluster's health

<!-- Written by `make docs`; do not edit. -->

    ansible-playbook -i inventory.ini quorum.kubernetes.check

It queries every host once, changes nothing in the cluster, and needs no lock, so it can run at any time. For a healthy
cluster it prints one line. Otherwise the first line names the root cause and its worst effect:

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
| `-e kube_check_json=cluster.json` | writes a [JSON report](modules.md#check_report) |
| `-e kube_check_metrics=cluster.prom` | writes [Prometheus metrics](monitoring.md#alert-on-health-checks) |
| `-e kube_version=1.37.1` | also shows what an upgrade to this version would do, and what blocks it |
| `-e kube_check_strict=true` | fails on warnings too |
| `-e kube_check_accept=SwapIsOff,NodesTakePods` | does not report these conditions |
| `--skip-tags probe` | skips the probes from a temporary pod network namespace on each node |

When another playbook stops because a host does not become healthy, its message ends with the cause that this check
finds there.

## Conditions

In order of decreasing severity. A fault that another one explains is reported under its root cause.

| condition | why it matters | what to do |
|---|---|---|
"""


def main() -> int:
    """Write the page."""
    TARGET.write_text(render(), encoding="utf-8")
    print(f"{TARGET.relative_to(ROOT)} is written")
    return 0


def render() -> str:
    """Return the whole page."""
    return HEAD + "".join(f"| `{one.name}` | {one.why} | {one.fix} |\n" for one in CONDITIONS)


if __name__ == "__main__":
    sys.exit(main())
