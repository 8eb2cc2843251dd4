---
# The package that has the version of kubespray's containerd, unless the inventory names one.
__adopt_containerd_version: "{{ __adopt_plan.plan.containerd[inventory_hostname] | default(kube_containerd_version) }}"
__adopt_is_control_plane: "{{ 'control_plane' in quorum_host.roles }}"
__adopt_etcd_image_tag: "{{ adopt_etcd_image_tag | replace('{version}', __adopt_plan.plan.etcd[inventory_hostname]) }}"
__adopt_etcd_images: >-
  {{ [kube_image_repository ~ '/etcd:' ~ __adopt_etcd_image_tag] if __adopt_plan.plan.etcd[inventory_hostname] else [] }}
__adopt_control_plane_nodes: "{{ __adopt_plan.plan.steps.control_planes | map('extract', quorum_plan.hosts, 'node_name') }}"
__adopt_peers: >-
  {{ __adopt_plan.plan.steps.control_planes | reject('equalto', inventory_hostname) | map('extract', quorum_plan.hosts, 'node_ip') }}
