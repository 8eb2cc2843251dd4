---
security_fixes:
  - >-
    The approver of kubelet serving certificates (add-on ``metrics-server``) could be made to approve a request for any name,
    including the API server's, with the credentials of any kubelet. It now accepts only a request in the exact form that a kubelet
    sends, and no self-reported node address that belongs to the API, a Service or another host. Run ``cluster.yml`` to update it.
bugfixes:
  - Kubelet serving certificates are approved whenever the inventory sets ``serverTLSBootstrap``, not only with ``metrics-server``.
