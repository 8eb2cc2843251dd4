---
bugfixes:
  - If the signing key of the Kubernetes repository has expired, runs look for an extended copy in newer minor versions, and
    merge the copies so that Debian 12 and 13 both accept the key. ``downloads.yml`` lists the newest minor's key too.
  - A repository that apt rejects is no longer left in ``/etc/apt``. ``--check`` reports it, and for new nodes ``cluster.yml``
    stops before the first change (E2428 for an expired key).
  - The playbook ``patch.yml`` renews signing keys, and only warns if the Kubernetes repository alone fails (W2429).
minor_changes:
  - The variables ``kube_package_key_fingerprint`` and ``kube_containerd_key_fingerprint`` accept a list.
  - The sample's ``ansible.cfg`` trusts the SSH key of a new host on the first connection.
