"""`python -m deploy.install`: install the operators into the cluster in KUBECONFIG, or into a local one."""

from __future__ import annotations

import sys

from common.kube.kubeconfig import ConfigError
from deploy.install.cluster import Cluster
from deploy.install.images import make_images
from deploy.install.kubeconfig import kubeconfig
from deploy.install.monitoring import install_monitoring
from deploy.install.move import MoveBlocked, move, prepare_move
from deploy.install.operators import operators
from deploy.install.waiting import WaitTimeout


def main() -> int:
    """Apply the manifests, wait until each operator is available, and add the alerts."""
    cluster = Cluster(kubeconfig())
    make_images(cluster.kubeconfig, "operators")
    installations = operators()
    prepare_move(cluster, installations)
    for installation in installations:
        move(cluster, installation)
        installation.apply(cluster)
    for installation in installations:
        try:
            installation.wait(cluster)
        except WaitTimeout as problem:
            print(problem, file=sys.stderr)
            print(f"To investigate, run: kubectl -n {installation.namespace} describe deployment,pods", file=sys.stderr)
            return 1
        print(f"{installation.deployment} is available")
    print(f"The alerts are in namespace {install_monitoring(cluster)}")
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (ConfigError, MoveBlocked, WaitTimeout) as error:
        sys.exit(str(error))
