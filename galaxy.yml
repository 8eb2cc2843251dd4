namespace: quorum
name: kubernetes
version: 1.2.0
readme: README.md
authors:
  - quorum.kubernetes contributors
description: Highly available Kubernetes clusters with kubeadm on your own machines, built so that they do not break.
license_file: LICENSE
tags:
  - kubernetes
  - kubeadm
  - etcd
  - infrastructure
  - linux
dependencies: {}
repository: https://github.com/quorum-kubernetes/quorum.kubernetes
documentation: https://github.com/quorum-kubernetes/quorum.kubernetes/tree/main/docs
issues: https://github.com/quorum-kubernetes/quorum.kubernetes/issues
build_ignore:
  - changelogs/fragments
  - .ansible
  - .ansible-lint
  - .cache
  - .ci
  - .config
  - .git
  - .gitattributes
  - .github
  - .gitignore
  - .hypothesis
  - .mypy_cache
  - .pytest_cache
  - .ruff_cache
  - .venv
  - .yamllint
  - "*.kubeconfig"
  - "*.retry"
  - "*.tar"
  - "*.tar.gz"
  - ansible.cfg
  - bench
  - build
  - changelogs/.plugin-cache.yaml
  - inventory/vagrant
  - lab
  - lists
  - locks
  - .vagrant
  - Makefile
  - Vagrantfile
  - molecule
  - pyproject.toml
  - requirements-dev.txt
  - tests
  - tools
  - wheels
  - "*.pyc"
  - __pycache__
