---
dependencies:
  - role: quorum.kubernetes.decisions
