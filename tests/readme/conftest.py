"""The fixtures of the end-to-end tests, for the cluster that `make readme-test` starts."""

from tests.e2e.conftest import bucket, cluster, kubeconfig, leaving, namespace, operators  # noqa: F401
