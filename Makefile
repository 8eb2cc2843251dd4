# `make help` lists the commands. Everything runs from .venv, which `make venv` creates.
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

PYTHON ?= python3
TOPOLOGY ?= ha
OS ?= debian12
NETWORK ?= flannel
# Only from make's command line: environments often have variables of these names.
SOURCE := auto
KUBERNETES := auto
OPTIONS :=
CLUSTER := $(TOPOLOGY)
RENAMED := $(filter-out $(TOPOLOGY),$(CLUSTER))
export PATH := $(CURDIR)/.venv/bin:$(PATH)
GATES := .venv/bin/python -m tools.gates
LAB := .venv/bin/python -m lab

.PHONY: help venv lab lab-down test test-clusters test-chaos test-conformance test-faults test-long test-newest test-release test-unit test-resume-all test-vm upstream native lint sanity bench bench-upgrade bench-validator bench-scale bench-backup bench-large docs site lock release clean

help:  ## List these commands
	@sed -n 's/^\([a-z-]*\):.*##  *\(.*\)/\1|\2/p' $(MAKEFILE_LIST) | while IFS='|' read -r name text; do \
	  printf '  make %-16s %s\n' "$$name" "$$text"; done

venv:  ## Create .venv with all tools, and link this clone as the collection
	@$(PYTHON) tools/venv.py

lab: venv  ## Build a real cluster on this machine (TOPOLOGY=ha, compact, single, small, pair, local-lb, external-etcd, five-etcd; OS=debian12, debian13, mixed; NETWORK=flannel, cilium, calico; SOURCE=auto, public, mirror; KUBERNETES=auto, or a version)
	@$(LAB) up --topology $(TOPOLOGY) --name $(CLUSTER) --os $(OS) --network $(NETWORK) --source $(SOURCE) --kubernetes $(KUBERNETES)
	ansible-playbook -i "$$($(LAB) inventory --name $(CLUSTER) | tail -n 1)" playbooks/cluster.yml
	@printf '\nInspect it:  %s\nDelete it:   make lab-down %s\n' \
	  '.venv/bin/python -m lab kubectl $(if $(RENAMED),--name,--topology) $(CLUSTER) -- get nodes -o wide' \
	  '$(if $(RENAMED),CLUSTER,TOPOLOGY)=$(CLUSTER)'

lab-down: venv  ## Delete that cluster's nodes (TOPOLOGY=...)
	@$(LAB) down --name $(CLUSTER)

test: venv  ## Run lint, type checks, unit tests and playbooks on simulated hosts (minutes; needs no root)
	@$(GATES) quick

test-clusters: venv  ## Run packaging, sanity, real etcd and real cluster tests (as root; builds Kubernetes first)
	@$(GATES) clusters $(OPTIONS)

test-long: test-lab-mirror  ## Run the long scenarios: recovery, upgrades, interrupted runs (about 15 hours; it resumes)
	@$(GATES) long --resume $(OPTIONS)

test-release: test-lab-mirror  ## Run every playbook on real clusters (about seven hours; it resumes; OPTIONS=--shard=1/4)
	@$(GATES) release --resume $(OPTIONS)

test-conformance: venv  ## Run Kubernetes' conformance tests and kubeadm's e2e tests on a hardened HA cluster
	@$(GATES) conformance

test-faults: venv  ## Inject faults into the module calls of the playbooks, on simulated hosts (docs/testing.md has the limits)
	@$(GATES) faults

test-unit: venv  ## Run the unit tests
	@$(GATES) unit

test-newest: venv  ## Try the newest version of every tool, and report what breaks
	@$(GATES) newest

test-vm: venv  ## Test clusters on one and two virtual machines (emulated without KVM)
	@$(GATES) vm

test-chaos: venv  ## Let random failures and operations happen to a real cluster, then follow the printed advice (SEED=1; KEEP=1 keeps it)
	@pytest --quiet --capture=no --tb=short tests/chaos

test-%: venv
	@$(GATES) $*

test-resume-all: venv  ## Interrupt cluster.yml at every known point, not only those of make test-long
	@QUORUM_RESUME_POINTS=all molecule --base-config .config/molecule/config.yml test --scenario-name resume

upstream: venv  ## For GitHub's runners: compare the public repositories with the pinned keys, images and checksums (OPTIONS=--help)
	@.venv/bin/python -m tools.ci.upstream $(OPTIONS)

native: venv  ## For GitHub's runners: install, upgrade, restore and reset a cluster on the runner itself (OPTIONS=--help)
	@.venv/bin/python -m tools.ci.native $(OPTIONS)

lint: venv  ## Run ruff, mypy, yamllint and ansible-lint
	@$(GATES) lint

sanity: venv  ## Run ansible-test sanity on the built collection
	@$(GATES) sanity

bench: venv  ## Compare cluster.yml with a hand-written parallel script, on identical fresh nodes; measure later runs
	@.venv/bin/python -m bench
	@.venv/bin/python -m bench.defaults
	@.venv/bin/python -m bench.unchanged

bench-upgrade: venv  ## Compare API availability during upgrade.yml and during kubeadm's documented procedure
	@.venv/bin/python -m bench.upgrade $(OPTIONS)

bench-validator: venv  ## Measure time and memory of inventory validation with 50 and 1,000 hosts
	@.venv/bin/python -m bench.validator

bench-backup: venv  ## Measure the memory use of a 300 MiB backup and restore
	@.venv/bin/python -m bench.backup

bench-scale: venv bench-validator bench-backup  ## Run bench-validator and bench-backup, and measure cluster.yml and upgrade.yml on up to 1,000 simulated hosts
	@.venv/bin/python -m bench.scale
	@.venv/bin/python -m bench.rollout $(OPTIONS)

bench-large: venv  ## Measure the playbooks on a real control plane with 500 simulated Nodes and 15,000 pods (OPTIONS=--help)
	@.venv/bin/python -m bench.large.batches
	@.venv/bin/python -m bench.large $(OPTIONS)

docs: venv  ## Regenerate the reference pages from the source
	@.venv/bin/python -m tools.decisions
	@.venv/bin/python -m tools.variables
	@.venv/bin/python -m tools.errors
	@.venv/bin/python -m tools.coming_from
	@.venv/bin/python -m tools.conditions
	@.venv/bin/python -m tools.todays_versions
	@.venv/bin/python -m tools.plugin_docs
	@.venv/bin/python -m tools.scenario_docs
	@.venv/bin/python -m tools.state_docs

site: venv  ## Build the manual as a static site in build/site; a broken link fails
	@rm -rf build/site
	sphinx-build --quiet --fail-on-warning --fresh-env --conf-dir tools/manual --doctree-dir build/doctrees . build/site
	@echo 'Open build/site/index.html'

lock: venv  ## Pin the newest allowed version of every tool (locks/)
	@.venv/bin/python -m tools.lock

release: venv  ## Add a Kubernetes release, read from its Go source (VERSION=1.37.1)
	@.venv/bin/python -m tools.release $(VERSION)

clean:  ## Remove generated files, but not the lab's cache
	@rm -rf .venv .ansible build .mypy_cache .pytest_cache .ruff_cache .hypothesis
