---
remove_node_nodes: []
# The healthy control planes that remain. API calls are delegated to the first one.
remove_node_speakers: []
remove_node_load_balancers: []
remove_node_local_etcd: true
remove_node_timeout: 300
