---
bugfixes:
  - A full disk or a read-only file now causes a rollback of component settings and of a rotation stage.
  - Certificate renewal and key rotation report a component in CrashLoopBackOff with its error, instead of a timeout.
