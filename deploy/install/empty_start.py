"""Starts a new cluster without the search for its earlier backups."""

from __future__ import annotations

from typing import Any

from common.keys.user_keys import SKIP_INITIAL_RESTORE
from deploy.install.cluster import Cluster


def start_empty(cluster: Cluster, resource: dict[str, Any]) -> None:
    """Annotate a resource, as the API server has returned it, with its own UID."""
    metadata = resource["metadata"]
    patch = {"metadata": {"annotations": {SKIP_INITIAL_RESTORE: metadata["uid"]}}}
    cluster.patch(resource["apiVersion"], resource["kind"], metadata["namespace"], metadata["name"], patch)
