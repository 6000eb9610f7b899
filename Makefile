# `make` lists the main targets. Those that need a cluster use the one in KUBECONFIG, or else start a local cluster.
# This file also works with GNU make 3.81 and bash 3.2, which macOS has. That make ignores .SHELLFLAGS.
SHELL := bash -euo pipefail
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

VENV := .venv
BIN := $(VENV)/bin

# Succeeds if the interpreter $(1) is Python 3.$(2) or later.
is_python = $(1) -c 'import sys; sys.exit(sys.version_info < (3, $(2)))' 2>/dev/null
PYTHONS := python3 python3.15 python3.16 $(abspath $(BIN))/python
ifndef PYTHON3
PYTHON3 := $(shell for python in $(PYTHONS); do if $(call is_python,$$python,15); then echo $$python; exit; fi; done; echo python3)
endif
export PYTHON3
NO_PYTHON := Python 3.15 or later is required. Install it on the PATH, or select it with PYTHON3=/path/to/python3.
require_python = $(call is_python,$(PYTHON3),$(1)) || { echo "$(NO_PYTHON)" >&2; exit 1; }
# The prerequisite checks run on Python 3.9 too, so that they can list it with the other problems.
CHECK = $(call require_python,9); $(PYTHON3) -m

LOCK := $(firstword $(shell cksum requirements/dev.lock))
INSTALLED := $(VENV)/.installed-$(LOCK)
OUT := .out
SITE_VENV := $(OUT)/site-venv
SITE_INSTALLED := $(SITE_VENV)/.installed-$(firstword $(shell cksum requirements/docs.lock))
SITE := $(SITE_VENV)/bin/python -m tests.site
TOOL := $(PYTHON3) -m deploy.local tool
# Names of the control-plane-only clusters for integration tests and parity tests.
INTEGRATION := triad-it
INTEGRATION_APPS := triad-apps
PARITY := triad-parity
# Name of the cluster for tests that install the operators themselves.
FRESH := triad-fresh
EMERGENCY_IMAGES := operators etcd-3.6.16 elasticsearch-8.19.0 opensearch-2.19.4-reindex prometheus config-reloader versitygw
ARGS ?=
# The port of `make site-serve`.
PORT ?= 8000
# The released commits that `make upgrade-test` starts from (tests/upgrade/release.py).
FROM := 41a4e2e 76570d8 53ca8b5c e8eea342 299cecc9
DURATION ?= 600
# Number of end-to-end tests that run in parallel. On two cores, three etcd clusters under load miss their heartbeats.
E2E_WORKERS ?= 2
# Groups of end-to-end tests to run. `promises` is the demo and the guarantees of all three operators, `together` the
# tests that share the cluster, and `alone` those that need it exclusively.
E2E ?= $(if $(TESTS),,promises) together alone
# End-to-end test files or folders; all by default.
TESTS ?=
SUITE_TESTS := tests/e2e/test_all_three.py
# Number of application integration tests that run in parallel. The core's tests need the API server exclusively. The
# control loop's tests run first: they count all writes, and objects left by other tests keep built-in controllers busy.
WORKERS ?= 3
LOOP := tests/integration/control
APPLICATIONS := $(addprefix tests/integration/,es etcd prom snapshot)
CORE := $(addprefix tests/integration/,kube resources faults/test_container.py faults/test_core.py faults/test_kubelet.py)
INSTALLATION := $(addprefix tests/integration/,chart tenancy)
# These run last, because the user roles and admission policies that they install stay.
COMMAND := tests/integration/cli
# The fault injection tests are CPU-intensive, so they have their own target.
FAULTS := $(addprefix tests/integration/faults/test_,etcd.py elasticsearch.py jobs.py)
FAULT_WORKERS ?= 2
SEED ?=
# Number of consecutive chaos runs, each with its own seed. With SEED set, there is one run.
RUNS ?= $(if $(SEED),1,3)
SEEDS ?= 500
STEPS ?= 100
# Set to any value to skip the long end-to-end tests.
SHORT ?=
export DURATION SEED SHORT
# The tests start hundreds of Python processes, and each would compile the source again.
unexport PYTHONDONTWRITEBYTECODE

include deploy/local/local.mk

MAIN_TARGETS := demo test lint format docs site-serve integration cluster cluster-down e2e
# Prints the description of each target whose name matches the regular expression $(1).
describe = awk -F ':.*\#\# ' -v names="^($(1))$$" 'NF == 2 && $$1 ~ names {printf "  %-20s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: help help-all
help:
	@for target in $(MAIN_TARGETS); do $(call describe,$$target); done
	@echo 'Run `make help-all` for the other targets, such as those for installing, releases and benchmarks.'

help-all:
	@$(call describe,[a-z][a-z0-9-]*) | sort

.PHONY: python
python:
	@$(call require_python,15)

.PHONY: venv
venv: $(INSTALLED) ## Create .venv with the locked dependencies

# Creates the virtual environment that contains the marker $@. $(1): its lock file.
# The marker's name contains the lock file's checksum, so pip runs only when the lock file changes.
# The lock file lists every dependency. Without --no-deps, an older pip takes the newest release of one that has an extra.
define locked_venv
@$(call require_python,15)
@$(PYTHON3) -c 'import ensurepip' 2>/dev/null || { echo "python3 cannot create virtual environments. Run: apt-get install python3-venv" >&2; exit 1; }
@echo "Installing the locked dependencies into $(@D)" >&2
@test -x $(@D)/bin/python || $(PYTHON3) -m venv $(@D)
@$(@D)/bin/python -m pip install --quiet --disable-pip-version-check --no-input --no-deps --require-hashes -r $(1)
@rm -f $(@D)/.installed-*
@touch $@
endef

$(INSTALLED):
	$(call locked_venv,requirements/dev.lock)

$(SITE_INSTALLED):
	$(call locked_venv,requirements/docs.lock)

.PHONY: lint
lint: venv ## Run ruff, mypy, import-linter, actionlint and shellcheck, and warn about long files
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/lint-imports --no-cache
	"$$($(TOOL) actionlint)" -verbose -pyflakes= -shellcheck="$$($(TOOL) shellcheck)" .github/workflows/*.yaml
	sed -n '/^# .github/,/^          fi$$/p' docs/cli/pull-requests.md | "$$($(TOOL) actionlint)" -pyflakes= -shellcheck="$$($(TOOL) shellcheck)" -
	"$$($(TOOL) shellcheck)" .ci/run deploy/push.sh
	@find . \( -path ./$(VENV) -o -path ./.git -o -path ./$(OUT) \) -prune -o \( -name '*.py' -o -name '*.j2' \) -print0 | xargs -0 wc -l | \
		awk '$$1 > 400 && $$2 != "total" {print "Warning: " $$2 " has " $$1 " lines. Split it if it has more than one job."}' >&2

.PHONY: format
format: venv ## Format the code and apply ruff's fixes
	$(BIN)/ruff check --fix-only --quiet .
	$(BIN)/ruff format .

.PHONY: docs
docs: venv ## Regenerate the pages under docs/reference
	$(BIN)/python -m tests.reference

.PHONY: site
site: $(SITE_INSTALLED) ## Build the manual into .out/site; a broken link or anchor is an error
	$(SITE) build

.PHONY: site-serve
site-serve: $(SITE_INSTALLED) ## Serve the manual on http://127.0.0.1:8000 (PORT), and rebuild it after each edit
	$(SITE) serve 127.0.0.1:$(PORT)

.PHONY: version
version: python ## Copy the version in common/version.py into the chart, the manifests and the docs
	@$(PYTHON3) -m deploy.version

# Runs tests that need no cluster, network or downloaded program.
OFFLINE_PYTEST = env DECLARED_PROGRAMS= $(BIN)/python -m pytest -n auto --dist worksteal $(ARGS)

.PHONY: test
test: venv ## Run the unit tests, the conformance suite and the simulations; needs only Python
	$(OFFLINE_PYTEST) -m "not rare" tests/unit tests/world tests/conformance

.PHONY: rare
rare: venv ## Run the rare combinations of operations and faults that `make test` skips
	$(OFFLINE_PYTEST) -m rare tests/unit tests/world tests/conformance

.PHONY: mutations
mutations: venv ## Break each listed safety decision in turn, and expect a test of `make test` to fail
	@env DECLARED_PROGRAMS= $(BIN)/python -m tests.mutations $(ARGS)

.PHONY: world
world: venv ## Test the etcd and Elasticsearch rules in SEEDS random simulations of STEPS steps
	@$(BIN)/python -m tests.world --seeds $(SEEDS) --steps $(STEPS) $(ARGS)

# Runs a command with KUBECONFIG set to a control-plane-only cluster, and deletes the cluster afterwards unless it
# already existed. $(1): the cluster's name, $(2): the command.
define on_control_plane
if [ -z "$${KUBECONFIG:-}" ]; then \
	if ! CLUSTER=$(1) $(PYTHON3) -m deploy.local kubeconfig >/dev/null 2>&1; then trap 'CLUSTER=$(1) $(MAKE) -s cluster-down >&2' EXIT; fi; \
	KUBECONFIG=$$($(MAKE) -s --no-print-directory cluster PARTS=control-plane CLUSTER=$(1)); export KUBECONFIG; \
fi; \
$(2)
endef

# Runs pytest several times, given as `run <arguments>; run ...`, and exits with the worst status. A failure does not
# stop later runs. Exit code 5 (no tests selected) counts only if every run returns it.
define pytest_runs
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

# Downloads and builds the programs of the integration tests, and prints their names. The tests can get no others.
TEST_PROGRAMS := $(BIN)/python -m tests.integration.programs

.PHONY: integration-programs
integration-programs:
	@$(CHECK) tests.integration.prerequisites
	@$(MAKE) -s --no-print-directory venv
	@$(TEST_PROGRAMS) >/dev/null

# Runs one half of the integration tests. $(1): the name of its cluster, $(2): its runs of pytest.
# ARGS may select no test of this half.
define integration_half
unset MAKEFLAGS; \
$(call on_control_plane,$(1),DECLARED_PROGRAMS=$$($(TEST_PROGRAMS)); export DECLARED_PROGRAMS; ($(call pytest_runs,$(2))) || [ $$? = 5 ])
endef

# The core's tests mostly wait, so the applications' run at the same time on a second control plane.
.PHONY: integration integration-core integration-applications
integration: integration-programs ## Run the tests on a real API server and real databases; needs Debian and root
	@$(MAKE) --no-print-directory --keep-going $(if $(KUBECONFIG),-j 1,-j 2 --output-sync) integration-core integration-applications

integration-core:
	@$(call integration_half,$(INTEGRATION),run $(LOOP); run $(CORE); run $(INSTALLATION); run $(COMMAND) -n 2 --dist loadfile)

integration-applications:
	@$(call integration_half,$(INTEGRATION_APPS),run $(APPLICATIONS) -n $(WORKERS) --dist loadfile)

.PHONY: faults
faults: venv ## Inject API server faults after each write and at random (FAULT_SEEDS, FAULT_SEED)
	@$(call on_control_plane,$(INTEGRATION),$(BIN)/python -m pytest $(FAULTS) -n $(FAULT_WORKERS) $(ARGS))

.PHONY: parity
parity: venv ## Compare generated configuration with prometheus-operator, and test migration (8 minutes)
	@$(call on_control_plane,$(PARITY),$(BIN)/python -m tests.parity compare && $(BIN)/python -m pytest tests/parity $(ARGS))

.PHONY: parity-record
parity-record: venv ## Record the output of prometheus-operator for tests/parity/cases
	@$(call on_control_plane,$(PARITY),$(BIN)/python -m tests.parity record && $(BIN)/python -m tests.parity.alertmanager)

.PHONY: push
push: ## Build the Dockerfile and push it as IMAGE (PLATFORMS, BASE_IMAGE, BUILDER)
	@bash deploy/push.sh

.PHONY: preflight-install preflight-demo
preflight-install preflight-demo: preflight-%:
	@$(CHECK) deploy.install.preflight $* >/dev/null

.PHONY: install
install: preflight-install ## Install the three operators; set IMAGE for your own cluster
	@$(MAKE) -s --no-print-directory venv
	$(BIN)/python -m deploy.install

.PHONY: demo prepare-demo run-demo
demo: ## Create, scale, snapshot and restore each application (ARGS=--full adds upgrades and recovery; DEMO_ON=local or kind)
	@export DEMO_STARTED=$$(date +%s); \
	place=$$($(CHECK) deploy.install.preflight demo $(ARGS)); \
	if [ "$$place" = local ] && [ -z "$(strip $(ARGS))" ]; then $(MAKE) -s --no-print-directory -j 2 venv prepare-demo; fi; \
	$(MAKE) --no-print-directory run-demo DEMO_ON=$$place

prepare-demo:
	@$(PYTHON3) -m deploy.demo.prepare

run-demo: venv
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

.PHONY: readme-test picture
readme-test: venv ## Run the README's manifest and check its picture, on a new local cluster
	@$(call on_fresh_cluster,operators etcd-3.6.16 versitygw,tests/readme)

picture: ## Take the README's picture of `triad plan` on a new local cluster
	@WRITE_PICTURE=1 $(MAKE) --no-print-directory readme-test

.PHONY: production-test
production-test: export PROFILE = production
production-test: venv ## Test the production profile and the default demo in it, on a new local cluster (KUBERNETES)
	@$(call on_fresh_cluster,none,tests/production/test_profile.py tests/smoke tests/production/test_traffic.py)

.PHONY: old-kubernetes-test
old-kubernetes-test: export KUBERNETES = 1.30
old-kubernetes-test: venv ## Test the fallbacks for features that Kubernetes 1.30 lacks, on a new local cluster
	@$(call on_fresh_cluster,operators etcd-3.6.16 elasticsearch-8.19.0,tests/old_kubernetes)

.PHONY: gitops-test
gitops-test: export PROFILE = production
gitops-test: venv ## Install everything with Argo CD, or with GITOPS=flux, on a new local cluster
	@$(call on_fresh_cluster,default,tests/gitops/test_$(or $(GITOPS),argo_cd).py)

.PHONY: install-test
install-test: venv ## Follow docs/installation.md on a new local cluster, with a registry
	@$(call on_fresh_cluster,versitygw,tests/installation)

.PHONY: quickstart-test
quickstart-test: venv ## Follow docs/quickstart.md, which starts and deletes a local cluster
	@unset KUBECONFIG IMAGE PARTS; export CLUSTER=$(FRESH); \
	$(PYTHON3) -m deploy.local down; trap '$(PYTHON3) -m deploy.local down' EXIT; \
	env -u ARGS -u MAKEFLAGS $(BIN)/python -m pytest --capture=no tests/manual/test_quickstart.py $(ARGS)

.PHONY: emergencies-test
emergencies-test: export NODES = 3
emergencies-test: venv ## Cause each emergency of docs/emergencies and follow its page, on a new local cluster (TESTS)
	@$(call on_fresh_cluster,$(EMERGENCY_IMAGES),$(or $(TESTS),tests/manual/emergencies))

.PHONY: package-test
package-test: venv ## Back up and restore etcd with triad installed from a wheel and from Git, on a new local cluster
	@$(call on_fresh_cluster,etcd-3.6.16 versitygw,tests/package/test_etcd.py)

.PHONY: openshift-test
openshift-test: export ADMISSION = strict
openshift-test: venv ## Snapshot and restore each application under assigned UIDs, on a new local cluster
	@$(call on_fresh_cluster,default,tests/openshift)

.PHONY: upgrade-test
upgrade-test: venv ## Upgrade the operators from each released commit (FROM) to the working tree, on new local clusters
	@status=0; for commit in $(FROM); do \
		echo "Upgrading from $$commit" >&2; $(MAKE) --no-print-directory upgrade-from-$$commit || status=1; \
	done; exit $$status

upgrade-from-%: venv
	@export UPGRADE_FROM=$*; $(call on_fresh_cluster,default,tests/upgrade)

.PHONY: handover-test
handover-test: venv ## Hand a running Prometheus over from prometheus-operator and back, on a new local cluster
	@$(call on_fresh_cluster,none,tests/handover)

.PHONY: release-gate
release-gate: venv ## Run the most important tests that CI skips, in over two hours; resumes unless AGAIN=1
	@$(BIN)/python -m tests.stages gate $(if $(AGAIN),--again)

.PHONY: release-check
release-check: venv ## Run all tests that CI skips; SLICE="name ..." selects slices (docs/development/testing.md)
	@$(BIN)/python -m tests.stages release $(SLICE) $(if $(AGAIN),--again)

.PHONY: release-status
release-status: venv ## Show the last result of each release slice, with its commit
	@$(BIN)/python -m tests.stages status

.PHONY: e2e
e2e: venv ## Run the end-to-end tests in the production profile, or with PROFILE=plain; SHORT=1 skips the long ones
	@$(call pytest_runs,$(if $(filter promises,$(E2E)),run $(SUITE_TESTS);) $(if $(filter together,$(E2E)),run $(or $(TESTS),tests/e2e) -m "not alone" -n $(E2E_WORKERS) --dist worksteal;) $(if $(filter alone,$(E2E)),run $(or $(TESTS),tests/e2e) -m alone --ignore=$(SUITE_TESTS);) true)

.PHONY: chaos
chaos: venv ## Run the simulations with ten times SEEDS, then `make storms`
	@$(BIN)/python -m tests.world --seeds $$((10 * $(SEEDS))) --steps $(STEPS)
	@$(MAKE) --no-print-directory storms

.PHONY: storms
storms: venv ## Inject random faults under client load, RUNS times for DURATION seconds (SEED)
	@for run in $$(seq $(RUNS)); do echo "chaos: run $$run of $(RUNS)" >&2; $(BIN)/python -m tests.chaos $(ARGS); done

.PHONY: histories
histories: venv ## Play random sequences of users' actions under client load (HISTORIES, SEED, PARALLEL, REPLAY)
	@$(BIN)/python -m tests.chaos histories $(HISTORIES) $(if $(PARALLEL),--parallel $(PARALLEL)) $(if $(REPLAY),--replay '$(REPLAY)') $(ARGS)

.PHONY: bench
bench: venv ## Run the benchmarks on new local clusters, and print the ratios, worst first
	@$(BIN)/python -m tests.bench $(ARGS)

.PHONY: lock
lock: python ## Regenerate the lock files from pyproject.toml (needs uv)
	uv pip compile --quiet --upgrade --generate-hashes --no-emit-index-url --no-annotate --python-version 3.15 --universal pyproject.toml -o requirements/runtime.lock
	uv pip compile --quiet --upgrade --generate-hashes --no-emit-index-url --no-annotate --python-version 3.15 --universal --extra dev -c requirements/runtime.lock pyproject.toml -o requirements/dev.lock
	$(PYTHON3) -c 'import tomllib; print(*tomllib.load(open("pyproject.toml", "rb"))["project"]["optional-dependencies"]["docs"], sep="\n")' | \
		uv pip compile --quiet --upgrade --generate-hashes --no-emit-index-url --no-annotate --python-version 3.15 --universal - -o requirements/docs.lock

.PHONY: clean
clean: ## Delete .venv and generated files; the build cache and running clusters are kept
	rm -rf $(VENV) $(OUT) .mypy_cache .ruff_cache .pytest_cache .hypothesis
	find . -name __pycache__ -not -path './.git/*' -prune -exec rm -rf {} +
