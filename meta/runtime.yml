---
requires_ansible: ">=2.19.0"
plugin_routing:
  modules:
    apt_packages:
      redirect: quorum.kubernetes.host_packages
