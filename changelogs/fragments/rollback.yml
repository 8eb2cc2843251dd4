---
bugfixes:
  - >-
    Settings of external etcd are written to one member at a time, and rolled back if that member fails. A wrong setting
    stopped one member and stayed in the files of all others. In your own playbooks, the ``etcd`` role's entry point
    ``restart`` now writes the settings of a running member; restarting the service yourself does not apply them.
  - A full disk or a read-only file now causes a rollback of component settings and of a rotation stage.
  - Certificate renewal and key rotation report a component in CrashLoopBackOff with its error, instead of a timeout.
