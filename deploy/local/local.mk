# Targets for the local cluster. CLUSTER selects a cluster by name (default: triad). PARTS=control-plane omits the node,
# and NODES=3 starts three workers and a control plane node. If KUBECONFIG is set, no cluster is started.

.PHONY: cluster cluster-down cluster-status image programs

cluster: python ## Start a local cluster and print its kubeconfig path (CLUSTER, PROFILE, KUBERNETES, NODES, PARTS, IMAGES)
	@$(PYTHON3) -m deploy.local up

cluster-down: python ## Delete the local cluster, or the demo's kind cluster
	@$(PYTHON3) -m deploy.local down

programs: python ## Build the binaries for clusters and tests in advance; other targets build them on demand
	@$(PYTHON3) -m deploy.local build

image: python ## Build the operator image from this checkout and load it into the local cluster
	@$(PYTHON3) -m deploy.local images operators

cluster-status: python ## List the components of the local clusters and their logs
	@$(PYTHON3) -m deploy.local status

.PHONY: nodes-test
nodes-test: export NODES = 3
nodes-test: export IMAGES = operators etcd-3.6.16 elasticsearch-8.19.0 prometheus config-reloader
nodes-test: venv ## Drain, power off, partition and remove nodes under client load, on a new local cluster (TESTS)
	@$(call on_fresh_cluster,$(IMAGES),$(or $(TESTS),tests/e2e/nodes))
