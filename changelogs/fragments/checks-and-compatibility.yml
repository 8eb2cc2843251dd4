---
minor_changes:
  - >-
    backup.yml, restore.yml, check.yml, reset.yml, maintenance.yml, remove_node.yml and renew_certs.yml - an error in a
    setting that the playbook does not depend on is a warning and no longer stops it.
  - >-
    restore.yml - if a setting is wrong and no node has to join, the cluster is restored and the settings are not applied.
  - "validate_inventory - the option ``operation`` selects the errors that fail the task."
  - "inventory check - warns when a comment in an INI file becomes a part of a value, or a ``#`` cuts a value off (W0946)."
  - >-
    inventory check - finds connection variables written with capitals and one machine named twice by
    ``ansible_ssh_host``, and names a wrong encoding or a no-break space as the cause of an unreadable file.
bugfixes:
  - >-
    cluster.yml - variables of the roles such as ``control_plane_cluster_configuration`` and ``worker_kubelet_extra_args``
    take effect again, also on a running cluster. If your inventory has some, run ``--check --diff`` first.
  - "control_plane, worker - an init or join ignores ``*_documents`` that have only the configuration of the whole cluster."
  - >-
    inventory check - variables, groups and files that only resemble settings (``dns_domain``, ``[agents]``,
    ``group_vars/all.yml.prod``) are errors only before the first build.
  - >-
    inventory check - accepts numbers such as ``0.90`` and ``1_200``, empty child groups, an empty second inventory
    source, and ssh aliases such as ``prod/w1``.
  - "inventory check - ``kube_own_variables`` also protects names that the collection started to use after its first release."
  - "inventory check - a private attribute that a new ansible-core lacks no longer fails every playbook (W0128)."
