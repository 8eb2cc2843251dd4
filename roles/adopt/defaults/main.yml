---
adopt_directory: "{{ inventory_dir }}-quorum"
adopt_inventory: false
adopt_allow_changes: []
adopt_etcd_image_tag: "{version}-0"
adopt_timeout: 300
