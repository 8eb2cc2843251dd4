---
# cert-manager (https://github.com/cert-manager/cert-manager): issues certificates and renews them.
__addons_certificates:
  kubernetes: "1.33"  # the minimum Kubernetes version
  # https://cert-manager.io/docs/releases
  tested: "1.36"  # the newest Kubernetes version that upstream tests
  images:
    - quay.io/jetstack/cert-manager-controller:v1.21.4
    - quay.io/jetstack/cert-manager-webhook:v1.21.4
    - quay.io/jetstack/cert-manager-cainjector:v1.21.4
    # Solves the HTTP-01 challenges of ACME issuers such as Let's Encrypt.
    - quay.io/jetstack/cert-manager-acmesolver:v1.21.4
  # `signs` lists the objects that reveal an installation by another tool.
  # Detect an existing installation by its webhook, because helm uninstall leaves the CRDs behind.
  signs: [validatingwebhookconfigurations/cert-manager-webhook]
  # A dry run of this object tests whether the admission webhook is ready.
  webhook:
    apiVersion: cert-manager.io/v1
    kind: Issuer
    metadata:
      generateName: quorum-
      namespace: cert-manager
    spec:
      selfSigned: {}
  # The manifest's own image tags are replaced with those above.
  manifest: github.com/cert-manager/cert-manager/releases/download/v1.21.3/cert-manager.yaml
  checksum: sha256:c04a51295adda2b1a775146751f973e787190778c7f35180861d9678876e5c74
  patches:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cert-manager
        namespace: cert-manager
      spec:
        template:
          spec:
            containers:
              - name: cert-manager-controller
                # The upstream arguments, plus Gateway API support.
                args: >-
                  {{ ['--v=2', '--cluster-resource-namespace=$(POD_NAMESPACE)', '--leader-election-namespace=kube-system',
                      '--acme-http01-solver-image=quay.io/jetstack/cert-manager-acmesolver:v1.21.4',
                      '--max-concurrent-challenges=60'] + ['--enable-gateway-api'] * ('gateway' in __addons_names) }}
  objects: []
