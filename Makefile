# `make` alone lists the targets. With KUBECONFIG set, everything uses that cluster; otherwise a local one is made.
PYTHON3 ?= python3
SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

VENV := .venv
BIN := $(VENV)/bin
LOCK := $(firstword $(shell cksum requirements/dev.lock))
INSTALLED := $(VENV)/.installed-$(LOCK)
OUT := .out
TOOL := $(PYTHON3) -m deploy.local tool
# The cluster without nodes that integration tests and benchmarks use beside the full one.
INTEGRATION := triad-it
BENCH := triad-bench
PARITY := triad-parity
# The cluster with a node for tests that install the operators themselves.
FRESH := triad-fresh
ARGS ?=
DURATION ?= 600
# End-to-end tests of etcd that run side by side; most of their time is waiting.
E2E_WORKERS ?= 3
# Which of the end-to-end tests: the demo and what all three operators promise, those that share the cluster, and those that
# need it for themselves.
E2E ?= $(if $(TESTS),,promises) together alone
# End-to-end test files or folders; all by default.
TESTS ?=
PROMISES := tests/e2e/test_all_three.py
# Integration tests that run side by side, for the same reason. Those of the core have the API server for themselves; the
# loop's come first, as they count all writes: what is left of others keeps Kubernetes' own controllers busy.
WORKERS ?= 4
LOOP := tests/integration/control
APPLICATIONS := $(addprefix tests/integration/,es etcd prom snapshot)
CORE := $(addprefix tests/integration/,kube resources faults/test_core.py faults/test_kubelet.py)
INSTALLATION := $(addprefix tests/integration/,chart tenancy)
# They keep many processes busy, so they are a part of their own.
FAULTS := $(addprefix tests/integration/faults/test_,etcd.py elasticsearch.py jobs.py)
FAULT_WORKERS ?= 2
SEED ?=
# Storms in a row, each with a seed of its own; one where a seed is given.
RUNS ?= $(if $(SEED),1,3)
SEEDS ?= 500
STEPS ?= 100
# Anything here leaves the long ones of the end-to-end tests out.
SHORT ?=
export DURATION SEED SHORT

include deploy/local/local.mk

.PHONY: help
help: ## List the targets
	@awk -F ':.*## ' '/^[a-z][a-z0-9-]*:.*## / {printf "  %-14s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: venv
venv: $(INSTALLED) ## .venv with the locked dependencies

# Named by the lock's content, so that a changed lock is installed and an unchanged one costs nothing.
$(INSTALLED):
	@$(PYTHON3) -c 'import sys; sys.exit(sys.version_info < (3, 11) and "Python 3.11 or later is needed; PYTHON3=... picks another")'
	@$(PYTHON3) -c 'import ensurepip' 2>/dev/null || { echo "python3 cannot make virtual environments here: apt-get install python3-venv" >&2; exit 1; }
	@echo "installing the locked dependencies into $(VENV)" >&2
	@test -x $(BIN)/python || $(PYTHON3) -m venv $(VENV)
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --no-input --require-hashes -r requirements/dev.lock
	@rm -f $(VENV)/.installed-*
	@touch $@

.PHONY: lint
lint: venv ## ruff, mypy (strict, source only), import-linter, actionlint, shellcheck, file lengths
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/lint-imports --no-cache
	"$$($(TOOL) actionlint)" -verbose -pyflakes= -shellcheck="$$($(TOOL) shellcheck)" .github/workflows/*.yaml
	"$$($(TOOL) shellcheck)" .ci/run deploy/push.sh
	@long=$$(find . \( -path ./$(VENV) -o -path ./.git -o -path ./$(OUT) \) -prune -o \( -name '*.py' -o -name '*.j2' \) -exec awk 'END {if (NR > 400) print FILENAME ": " NR " lines, 400 at most"}' {} \;); \
	if [ -n "$$long" ]; then echo "$$long" >&2; exit 1; fi

.PHONY: format
format: venv ## Put the formatting right
	$(BIN)/ruff check --fix-only --quiet .
	$(BIN)/ruff format .

.PHONY: unit
unit: venv ## Unit tests alone: no cluster, no network
	$(BIN)/python -m pytest tests/unit tests/world -n auto --dist worksteal $(ARGS)

.PHONY: world
world: venv ## The rules of etcd and Elasticsearch in simulated worlds: SEEDS random courses of STEPS steps
	@$(BIN)/python -m tests.world --seeds $(SEEDS) --steps $(STEPS) $(ARGS)

# Runs a command with KUBECONFIG set to a cluster without nodes, which is taken down again
# if it was not there before. $(1): the cluster's name, $(2): the command.
define on_control_plane
if [ -z "$${KUBECONFIG:-}" ]; then \
	if ! CLUSTER=$(1) $(PYTHON3) -m deploy.local kubeconfig >/dev/null 2>&1; then trap 'CLUSTER=$(1) $(MAKE) -s cluster-down >&2' EXIT; fi; \
	KUBECONFIG=$$($(MAKE) -s --no-print-directory cluster PARTS=control-plane CLUSTER=$(1)); export KUBECONFIG; \
fi; \
$(2)
endef

# Runs of pytest, as `run <arguments>; run …`: each whatever became of those before; some may find that nothing of theirs
# is asked for.
define in_turn
worst=0; ran=0; \
run() { \
	local status=0; \
	$(BIN)/python -m pytest "$$@" --durations=15 $(ARGS) || status=$$?; \
	if [ $$status != 5 ]; then ran=1; worst=$$((status > worst ? status : worst)); fi; \
}; \
$(1); \
[ $$ran = 1 ] || exit 5; \
exit $$worst
endef

.PHONY: integration
integration: venv ## Integration tests: a real API server without nodes
	@$(call on_control_plane,$(INTEGRATION),$(call in_turn,run $(LOOP); run $(APPLICATIONS) -n $(WORKERS) --dist loadfile; run $(CORE); run $(INSTALLATION)))

.PHONY: faults
faults: venv ## Operators cut off from the API server after each write, and by random faults; FAULT_SEEDS= of them, FAULT_SEED= one
	@$(call on_control_plane,$(INTEGRATION),$(BIN)/python -m pytest $(FAULTS) -n $(FAULT_WORKERS) $(ARGS))

.PHONY: parity
parity: venv ## prometheus-operator and ours on one API server: are the configurations equal, can one take the other's place? (8 minutes)
	@$(call on_control_plane,$(PARITY),$(BIN)/python -m tests.parity compare && $(BIN)/python -m pytest tests/parity $(ARGS))

.PHONY: parity-record
parity-record: venv ## Write down anew what prometheus-operator makes of tests/parity/cases
	@$(call on_control_plane,$(PARITY),$(BIN)/python -m tests.parity record)

.PHONY: test
test: unit integration ## Unit and integration tests, with all set-up

.PHONY: push
push: ## Build the Dockerfile and push it as IMAGE (PLATFORMS, BASE_IMAGE, BUILDER)
	@bash deploy/push.sh

.PHONY: preflight-install preflight-demo
preflight-install preflight-demo: preflight-%:
	@$(PYTHON3) -m deploy.install.preflight $*

.PHONY: install
install: preflight-install venv ## Apply the three operators' manifests; your own cluster needs IMAGE
	$(BIN)/python -m deploy.install

.PHONY: demo
demo: preflight-demo venv ## Create, scale, snapshot and restore each application; ARGS=--full adds upgrades and disasters
	@$(BIN)/python -m deploy.demo $(ARGS)

# Runs pytest on a new local cluster, whatever KUBECONFIG says, and removes it. $(1): its images, $(2): the tests.
define on_fresh_cluster
unset KUBECONFIG IMAGE PARTS; export CLUSTER=$(FRESH); \
$(PYTHON3) -m deploy.local down; trap '$(PYTHON3) -m deploy.local down' EXIT; \
KUBECONFIG=$$(IMAGES='$(1)' $(PYTHON3) -m deploy.local up); export KUBECONFIG; \
$(BIN)/python -m pytest --capture=no $(2) $(ARGS)
endef

.PHONY: smoke
smoke: venv ## Test the default demo on a new local cluster
	@$(call on_fresh_cluster,none,tests/smoke)

.PHONY: install-test
install-test: venv ## Follow docs/installation.md on a new local cluster, with a registry
	@$(call on_fresh_cluster,versitygw,tests/installation)

.PHONY: upgrade-test
upgrade-test: venv ## Upgrade the operators from release 0.1.0 to the working tree on a new local cluster
	@$(call on_fresh_cluster,default,tests/upgrade)

.PHONY: release-check
release-check: venv ## All tests that CI does not run; SLICE="name ..." selects slices (docs/testing.md)
	@$(BIN)/python -m tests.stages release $(SLICE)

.PHONY: e2e
e2e: venv ## End-to-end tests with the real applications: the demo, etcd's side by side, then what needs the cluster for itself (SHORT=1)
	@$(call in_turn,$(if $(filter promises,$(E2E)),run $(PROMISES);) $(if $(filter together,$(E2E)),run $(or $(TESTS),tests/e2e) -m "not alone" -n $(E2E_WORKERS) --dist worksteal;) $(if $(filter alone,$(E2E)),run $(or $(TESTS),tests/e2e) -m alone --ignore=$(PROMISES);) true)

.PHONY: chaos
chaos: venv ## Ten times the SEEDS of the simulated world, then the storms
	@$(BIN)/python -m tests.world --seeds $$((10 * $(SEEDS))) --steps $(STEPS)
	@$(MAKE) --no-print-directory storms

.PHONY: storms
storms: venv ## RUNS times faults of all sorts for DURATION seconds (SEED), with clients on
	@for run in $$(seq $(RUNS)); do echo "chaos: storm $$run of $(RUNS)" >&2; $(BIN)/python -m tests.chaos $(ARGS); done

.PHONY: bench
bench: venv ## Scale benchmarks on a cluster without nodes, as JSON
	@$(call on_control_plane,$(BENCH),$(BIN)/python -m tests.bench $(ARGS))

.PHONY: lock
lock: ## Make the lock files anew from pyproject.toml (needs uv)
	uv pip compile --quiet --upgrade --generate-hashes --no-emit-index-url --no-annotate --python-version 3.11 --universal pyproject.toml -o requirements/runtime.lock
	uv pip compile --quiet --upgrade --generate-hashes --no-emit-index-url --no-annotate --python-version 3.11 --universal --extra dev -c requirements/runtime.lock pyproject.toml -o requirements/dev.lock

.PHONY: clean
clean: ## Remove what was made in the tree (not the cache, not a running cluster)
	rm -rf $(VENV) $(OUT) .mypy_cache .ruff_cache .pytest_cache .hypothesis
	find . -name __pycache__ -not -path './.git/*' -prune -exec rm -rf {} +
