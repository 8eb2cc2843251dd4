---
security_fixes:
  - >-
    The approver of kubelet serving certificates (add-on ``metrics-server``) could be made to approve a request for any name,
    including the API server's, with the credentials of any kubelet. It now accepts only a request in the exact form that a kubelet
    sends, and no self-reported node address that belongs to the API, a Service or another host. Run ``cluster.yml`` to update it.
bugfixes:
  - Kubelet serving certificates are approved whenever the inventory sets ``serverTLSBootstrap``, not only with ``metrics-server``.
  - >-
    A control plane that joins again, and an external etcd member with outdated data, rename their etcd data to ``member.before-TIME``
    instead of deleting it. ``cluster.yml`` names these hosts (W1037) and the copies (W1039). Your own files in ``/etc/kubernetes/pki``
    survive a rejoin.
  - >-
    ``cluster.yml`` needs ``-e kube_confirm_rejoin=HOSTS`` before a minority of the control planes replaces the etcd data of the others
    (E1038). It stops if control planes run separate etcd clusters (E1031), or if a join would remove a healthy etcd member on another
    machine (E1041).
  - >-
    ``backup.yml`` finds the API server's EncryptionConfiguration through the pod's mounts, and fails without it (E2366). Earlier backups
    lack it if ``hostPath`` and ``mountPath`` differ, so take a new one. ``restore.yml`` restores it on every control plane, also outside
    ``/etc`` and on a running cluster, and saves a different file beside it.
  - >-
    Load balancers keep an earlier virtual IP or port while ``kube_api_endpoint`` still resolves to it (W0441), and while a node that
    may use it is unreachable or left out (W0442). Before, such a run took the API away from these clients.
  - keepalived sends VRRP from an address of the virtual IP's family. A load balancer without one is refused (E0443).
