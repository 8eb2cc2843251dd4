---
minor_changes:
  - Nodes keep their name when the host name changes. Existing nodes get ``--hostname-override`` with their next upgrade, change of
    kubelet settings, or reboot by ``patch.yml``.
  - A change of the CPU or memory manager policy that would stop the kubelet is refused with the necessary steps (E1392).
  - New warnings report a changed host name (W1391), kubelet serving certificates with a cloud provider (W1393), a kernel that apt
    keeps back (W2811), and clients that ``token-expiration`` would break (W2812).
bugfixes:
  - A Ready node whose kubeadm files were edited or deleted is no longer reset without ``kube_confirm_rejoin`` (E1390). A worker with a
    copy of ``admin.conf`` is left as it is.
  - Debian kernels such as ``6.12.90+deb13.1`` are ordered correctly, and a kernel that is updated under the same name needs a reboot.
  - Pinned package versions are checked again right before a host is patched.
  - A container named ``etcd`` in another pod of ``kube-system`` is no longer mistaken for the etcd member.
  - A kubelet without ``--node-ip`` gets a serving certificate for the address that it has selected.
