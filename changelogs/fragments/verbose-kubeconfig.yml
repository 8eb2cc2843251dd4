security_fixes:
  - >-
    With ``-vvv``, a run that fetched the admin kubeconfig printed it in base64, with its private key. If others could read
    such a log, follow ``docs/leaked-key.md``.
