---
# With an expired control plane certificate, the API server and etcd are down, so the health checks are skipped.
__renew_certs_api_is_up: "{{ __renew_certs_report.expired | intersect(__renew_certs_report.renew) | length == 0 }}"
__renew_certs_return_timeout: "{{ 60 if __renew_certs_api_is_up else 0 }}"
__renew_certs_configuration:
  kind: ClusterConfiguration
  certificateValidityPeriod: "{{ quorum_plan.renewal.validity }}"
  encryptionAlgorithm: "{{ quorum_plan.renewal.algorithm }}"
__renew_certs_headline: "{{ inventory_hostname }}: certificates sorted by expiry"
