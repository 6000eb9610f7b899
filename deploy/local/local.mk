# The local cluster. CLUSTER names one of several (default: triad), PARTS=control-plane leaves the node out,
# NODES=3 starts three workers beside a control plane node,
# KUBECONFIG set means: use that cluster, build none.
PYTHON3 ?= python3

.PHONY: cluster cluster-down cluster-status image programs

cluster: ## A Kubernetes on this machine; prints its kubeconfig (CLUSTER, NODES, PARTS, IMAGES)
	@$(PYTHON3) -m deploy.local up

cluster-down: ## End it and leave nothing behind
	@$(PYTHON3) -m deploy.local down

programs: ## Build what clusters and tests run, where the cache has it not; anything else does so when it comes to it
	@$(PYTHON3) -m deploy.local build

image: ## The operators' image from this checkout, into the cluster if it runs
	@$(PYTHON3) -m deploy.local images operators

cluster-status: ## What of it runs
	@$(PYTHON3) -m deploy.local status

.PHONY: nodes-test
nodes-test: export NODES = 3
nodes-test: export IMAGES = operators etcd-3.6.16 elasticsearch-8.19.0 prometheus config-reloader
nodes-test: venv ## Drain, power off, partition and remove nodes under client load, on a new local cluster (TESTS)
	@$(call on_fresh_cluster,$(IMAGES),$(or $(TESTS),tests/e2e/nodes))
