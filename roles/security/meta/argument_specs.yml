---
argument_specs:
  main:
    short_description: Encrypt or decrypt the Secrets of a cluster whose API servers have the key (internal)
    options:
      security_encrypt:
        type: bool
        description: Whether Secrets are stored encrypted.
      security_new_cluster: &new_cluster
        type: bool
        description: Whether this run creates the cluster. If so, Secrets are encrypted from the start.
      security_purge_etcd:
        type: bool
        description: Whether to compact and defragment etcd after encrypting. Off for an external etcd that you manage yourself.
      security_timeout:
        type: int
        default: 300
        description: Seconds to wait for an API server to reload the key, and for etcd to be healthy.
  key:
    short_description: Put the encryption key on control planes (internal)
    options:
      security_key_source:
        type: str
        description: The control plane that has or generates the key. It must be in the play.
      security_generate_key:
        type: bool
        description: Whether to generate a key if C(security_key_source) has none. Never enable it to replace a lost
          key.
      security_new_cluster: *new_cluster
  pod_security:
    short_description: Check running pods against a Pod Security level (internal)
    options:
      security_pod_level:
        type: str
        description: The level, C(baseline) or C(restricted).
      security_pod_exempt:
        type: list
        elements: str
        description: Namespaces that are not checked.
