---
trivial:
  - The scenario ``in_use`` and ``make test-chaos`` run on a cluster with applications, a webhook, policies and quotas.
