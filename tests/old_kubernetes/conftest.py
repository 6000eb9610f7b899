"""The fixtures of the end-to-end tests, for the cluster that `make old-kubernetes-test` starts."""

from tests.e2e.conftest import cluster, kubeconfig, leaving, namespace, operators  # noqa: F401 - fixtures
