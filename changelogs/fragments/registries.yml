---
minor_changes:
  - "kube_registries - sets a password, a CA or a client certificate for each private registry or mirror."
bugfixes:
  - "kube_registry_mirrors - removing a registry now removes its empty directory, which disabled the _default mirrors for it."
