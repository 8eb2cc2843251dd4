"""Write docs/coming-from.md from the tables of other tools' names, which the checks use too: `make docs`."""

import sys
from collections.abc import Iterator

from tools.collection_link import ROOT, ensure_link

sys.path.insert(0, str(ensure_link()))

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import other_tools

from tools.variables import table

TARGET = ROOT / "docs" / "coming-from.md"

HEAD = """# Variable mapping for kubespray, k3s-ansible and kubeadm

<!-- Written by `make docs`; do not edit. -->

Keep your inventory, and validate it to see what to rename. This command connects to no host:

    ansible-playbook -i inventory.ini quorum.kubernetes.cluster --tags inventory

A setting with another tool's name has no effect here. The run stops if the setting must be decided before the
installation, or concerns security, backups or the CNI plugin (E0907);
otherwise there is a warning (W0925). If you need the same variables or groups for other
playbooks, name them in `kube_own_variables` and `kube_own_groups`.

- **CNI plugins** other than flannel, Calico and Cilium come from their own manifests. Set
  `kube_network_plugin: manifests`, and name the files in `kube_network_manifests`.
- **Add-ons**: `kube_addons` has [a few](addons.md). Install all others with kubectl or Helm.
- **Running clusters** that were built with [kubeadm](take-over.md) or [kubespray](kubespray.md) can be taken over.
  Those of k3s and RKE2 cannot: build a new cluster and move the workloads.

## Groups

Keep your groups, and make them children of those that this collection uses:

```ini
[kube_control_plane:children]
server

[kube_node:children]
agent
```
"""

REST = """- The group `etcd` is for external etcd. Leave it out for stacked etcd.
- `group_vars/k8s_cluster` needs a group of that name (E0926). Make `kube_control_plane` and `kube_node` its
  children.

## Settings

See the [variable reference](variables.md). Spellings such as `podSubnet` and `k8s_pod_subnet` are
recognized too.
"""


def main() -> int:
    """Write the page."""
    TARGET.write_text(render(), encoding="utf-8")
    print(f"{TARGET.relative_to(ROOT)} is written")
    return 0


def render() -> str:
    """Return the whole page."""
    groups = ((code(names), code(ours)) for ours, names in other_tools.GROUPS.items())
    parts = [HEAD, table("Group | Use instead", groups), REST]
    for tool, settings in other_tools.SETTINGS.items():
        parts += [f"### {tool}\n", table("Setting | Use instead | Set before the installation", rows(settings))]
    features = ((code(names), how) for names, how in other_tools.FEATURES.items())
    parts += [
        "## Features\n",
        "These cannot just be renamed. Each gets W0925 if its value asks for a change.\n",
        table("Setting | What to do", features),
    ]
    return "\n".join(parts)


def rows(settings: dict[str, str]) -> Iterator[tuple[str, ...]]:
    """Yield the cells of each variable."""
    for ours, names in settings.items():
        yield code(names), code(ours), "yes" if ours in other_tools.IMMUTABLE else ""


def code(names: str) -> str:
    """Return names as code."""
    return ", ".join(f"`{name}`" for name in names.split())


if __name__ == "__main__":
    sys.exit(main())
