---
# The proxy environment for all downloads on this host.
quorum_proxy: "{{ __quorum_proxy if __quorum_proxy.https_proxy else {} }}"
__quorum_proxy:
  http_proxy: "{{ kube_http_proxy }}"
  https_proxy: "{{ kube_https_proxy or kube_http_proxy }}"
  no_proxy: "{{ quorum_host.no_proxy | default(kube_no_proxy) }}"
