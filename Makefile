# `make help` lists the commands. Everything runs from .venv, which `make venv` makes.
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

PYTHON ?= python3
TOPOLOGY ?= ha
OS ?= debian12
NETWORK ?= flannel
export PATH := $(CURDIR)/.venv/bin:$(PATH)
GATES := .venv/bin/python -m tools.gates
LAB := .venv/bin/python -m lab

.PHONY: help venv lab lab-down test test-long test-newest test-unit test-resume-all test-vm lint sanity bench bench-upgrade bench-validator bench-scale bench-backup docs site lock release clean

help:  ## List these commands
	@sed -n 's/^\([a-z-]*\):.*##  *\(.*\)/\1|\2/p' $(MAKEFILE_LIST) | while IFS='|' read -r name text; do \
	  printf '  make %-16s %s\n' "$$name" "$$text"; done

venv:  ## Make .venv with every tool, and link this clone as the collection
	@$(PYTHON) tools/venv.py

lab: venv  ## Build a real cluster on this machine (TOPOLOGY=ha, single, small, pair, local-lb, external-etcd, five-etcd; OS=debian12, debian13, mixed; NETWORK=flannel, cilium)
	@$(LAB) up --topology $(TOPOLOGY) --os $(OS) --network $(NETWORK)
	ansible-playbook -i "$$($(LAB) inventory --topology $(TOPOLOGY) | tail -n 1)" playbooks/cluster.yml
	@printf '\nLook at it:       %s\nTake it apart:    make lab-down TOPOLOGY=%s\n' \
	  '.venv/bin/python -m lab kubectl --topology $(TOPOLOGY) -- get nodes -o wide' '$(TOPOLOGY)'

lab-down: venv  ## Remove that cluster's machines again (TOPOLOGY=...)
	@$(LAB) down --topology $(TOPOLOGY)

test: venv  ## Run lint, sanity, unit tests, artefact and clusters (within 70 minutes)
	@$(GATES)

test-long: venv  ## Run what takes longer: recoveries, upgrades, runs that are killed, the newest Ansible (some hours)
	@$(GATES) long

test-unit: venv  ## Run the unit tests
	@$(GATES) unit

test-newest: venv  ## Try the newest version of every tool, and say what will break with it
	@$(GATES) newest

test-vm: venv  ## Build clusters on one and on two virtual machines, which are emulated where there is no KVM
	@$(GATES) vm

test-%: venv
	@$(GATES) $*

test-resume-all: venv  ## Kill a run at every point there is, not only those of make test-long
	@QUORUM_RESUME_POINTS=all molecule test --scenario-name resume

lint: venv  ## Run ruff, mypy, yamllint and ansible-lint
	@$(GATES) lint

sanity: venv  ## Run ansible-test sanity on what the artefact ships
	@$(GATES) sanity

bench: venv  ## Compare cluster.yml with a hand-written parallel script, on equal fresh nodes; measure later runs
	@.venv/bin/python -m bench

bench-upgrade: venv  ## Compare what clients see of upgrade.yml, and of kubeadm's documented procedure
	@.venv/bin/python -m bench.upgrade

bench-validator: venv  ## Measure the check of inventories with 50 and with 1,000 hosts: seconds and memory
	@.venv/bin/python -m bench.validator

bench-backup: venv  ## Measure the memory that a backup and a restore of 300 MiB take
	@.venv/bin/python -m bench.backup

bench-scale: venv bench-validator bench-backup  ## Run bench-validator and bench-backup, and measure cluster.yml on 50, 200 and 1,000 simulated hosts
	@.venv/bin/python -m bench.scale

docs: venv  ## Write the pages that are made from the code again (variables, errors)
	@.venv/bin/python -m tools.decisions
	@.venv/bin/python -m tools.variables
	@.venv/bin/python -m tools.errors
	@.venv/bin/python -m tools.coming_from
	@.venv/bin/python -m tools.conditions
	@.venv/bin/python -m tools.todays_versions

site: venv  ## Build the manual as a static site in build/site; a broken link fails
	@rm -rf build/site
	sphinx-build --quiet --fail-on-warning --fresh-env --conf-dir tools/manual --doctree-dir build/doctrees . build/site
	@echo 'Open build/site/index.html'

lock: venv  ## Choose the newest versions of all tools that the requirements allow, for each Python (locks/)
	@.venv/bin/python -m tools.lock

release: venv  ## Add a release of Kubernetes, as its own Go code describes it (VERSION=1.37.1)
	@.venv/bin/python -m tools.release $(VERSION)

clean:  ## Remove what was made here, but not the lab's cache
	@rm -rf .venv .ansible build .mypy_cache .pytest_cache .ruff_cache .hypothesis
