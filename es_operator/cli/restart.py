"""The edit that restarts the nodes of an Elasticsearch cluster."""

from __future__ import annotations

from common.cli.clusters import Cluster
from common.cli.editing import RESTARTED_AT


def restart_patch(cluster: Cluster, time: str) -> dict[str, object]:
    """Do not edit the node sets: the next apply would replace their list, and so restart the nodes again."""
    if cluster.kind.resource.group == "enterprises.upmc.com":
        return {"annotations": {RESTARTED_AT: time}}
    return {"restartedAt": time}
