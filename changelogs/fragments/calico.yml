---
minor_changes:
  - "kube_network_plugin - calico supports dual-stack clusters."
  - "kube_calico_version - the manifest's checksum and the images of 3.33.0 are known."
bugfixes:
  - "kube_network_plugin - with calico, nodes get the packages ipset and nftables, which reset.yml needs. Add them to a package mirror."
  - "reset.yml - removes pods whose CNI plugin needs an API server that is already gone, and Calico's ARP table."
  - "downloads.yml - no longer lists the image kube-controllers for Calico 3.33 and later."
