---
minor_changes:
  - "make lab - installs the official packages and images where they are reachable; SOURCE=mirror builds from source as before."
  - "make lab - installs a pinned Go if it needs one, adapts its nodes to cgroup v2, and leaves the machine's swap on."
