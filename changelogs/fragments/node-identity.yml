---
minor_changes:
  - A joined node keeps its name when its host gets another name in the inventory. Only ``kube_node_name`` asks for a new one.
bugfixes:
  - remove_node.yml removes a node whose role or name in the inventory differs from the one it joined with, as E1008 and E1024 advise.
  - A clone of a joined node is reported as E1098, which advises resetting only the clone.
  - A failed control plane that was moved to ``kube_node`` no longer joins as a worker while the cluster still lists it as a control plane.
