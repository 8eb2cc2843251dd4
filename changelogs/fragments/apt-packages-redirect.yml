---
minor_changes:
  - The module name ``apt_packages`` now redirects to ``host_packages``, so ``module_defaults`` for either name apply to
    both.
