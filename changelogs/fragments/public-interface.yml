---
breaking_changes:
  - >-
    Your own playbooks - The stable interface now has only the roles, modules and filter of ``docs/own-playbook.md``. All other
    roles, entry points, modules and filters are internal. They keep their names and work as before, but have no reference, and
    their options and results can change in any version. If you call one that ``ansible-doc`` shows with ``(internal)``, import the
    playbook that does the job instead, or pin the collection's version.
minor_changes:
  - Your own playbooks - A new guide shows the roles, join tokens, ``kube_apply``, ``kube_drain`` and ``etcd_snapshot`` at work.
  - Nodes - The entry point ``join_secrets`` of the role ``control_plane`` validates its variables.
