bugfixes:
  - upgrade.yml - the plan no longer says that a control plane is drained first. It is drained after ``kubeadm upgrade``.
