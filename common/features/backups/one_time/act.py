"""Executes the calls that the restore controllers of all operators share."""

from __future__ import annotations

import json
from contextlib import suppress

from common.features.backups.one_time.restore import CreateCluster
from common.kube.client import Client
from common.kube.errors import Conflict


async def create_restored_cluster(call: CreateCluster, client: Client) -> None:
    """Create the cluster, unless it already exists."""
    with suppress(Conflict):
        await client.create(json.loads(call.manifest))
