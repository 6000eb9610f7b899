"""Starts a new cluster without the search for its earlier backups."""

from __future__ import annotations

import json
from typing import Any

from common.keys.user_keys import RESTORE_FROM
from deploy.install.cluster import Cluster


def start_empty(cluster: Cluster, resource: dict[str, Any]) -> None:
    """Ask for an empty start of a resource, as the API server has returned it."""
    metadata = resource["metadata"]
    request = {"empty": "Once", "id": metadata["uid"]}
    replaced = dict.fromkeys(resource["spec"].get("restoreFrom", ()))
    patch: dict[str, Any] = {"spec": {"restoreFrom": replaced | request}}
    if resource["kind"] == "Prometheus":
        patch = {"metadata": {"annotations": {RESTORE_FROM: json.dumps(request)}}}
    cluster.patch(resource["apiVersion"], resource["kind"], metadata["namespace"], metadata["name"], patch)
