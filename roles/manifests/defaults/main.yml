---
# quorum_plan comes from the preflight role, which plans the run (see the cluster_plan module).
manifests_timeout: 180
