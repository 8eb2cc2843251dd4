---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
check_control_planes: []
