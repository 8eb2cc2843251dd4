---
- name: JWKS | Show how to publish the new key
  ansible.builtin.debug:
    msg:
      - The rotation is paused. The cluster trusts the new service account key, but does not sign with it yet.
      - "Update every copy of the public keys outside the cluster from: kubectl get --raw /openid/v1/jwks"
      - When all verifiers have both keys, run rotate.yml -e kube_rotate_jwks_pause=never
