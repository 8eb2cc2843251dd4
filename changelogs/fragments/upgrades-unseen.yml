---
bugfixes:
  - "upgrade.yml - an API server gets requests again only after the new kubelet has restarted it."
minor_changes:
  - "upgrade.yml, cluster.yml, renew_certs.yml - API servers close the connections that clients keep. Load balancers cut none."
  - "load_balancer_server - `cut: false` leaves connections to a server that ends by itself."
  - "kubeadm_upgrade - `drained: true` lets the API server close its connections before etcd ends."
  - "upgrade.yml - nodes write packages, images and copies of etcd in small portions, so that etcd does not wait for its disk."
