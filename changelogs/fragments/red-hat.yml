---
minor_changes:
  - "RHEL, Rocky Linux and AlmaLinux 9 and 10 are accepted as hosts. They are tested only on stand-ins, and a run warns of that (W1250)."
  - "host_packages - installs, holds and removes packages with apt or dnf. Its earlier name apt_packages keeps working."
  - "downloads.yml - lists rpm packages and repositories with kube_downloads_os_family=redhat."
