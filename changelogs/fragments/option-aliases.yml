---
minor_changes:
  - >-
    Module options with unclear names have descriptive aliases, such as ``marker_file`` for ``proof`` and ``close_connections``
    for ``cut``. The original names keep working.
