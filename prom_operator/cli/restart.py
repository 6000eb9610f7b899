"""The edit that restarts the pods of a server."""

from __future__ import annotations

from common.cli.clusters import Cluster
from common.cli.editing import RESTARTED_AT


def restart_patch(cluster: Cluster, time: str) -> dict[str, object]:
    """Annotate the pods."""
    return {"podMetadata": {"annotations": {RESTARTED_AT: time}}}
