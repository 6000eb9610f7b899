"""Limits the pods of a drill to what they need. The planner adds their NetworkPolicy. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from copy import deepcopy

from msgspec.structs import replace

from common.control.isolation.drills import DrillStep
from common.control.plan import Apply, Manifest, Step
from common.features.backups.api import StorageLocation
from common.features.backups.workloads.backup_access import backup_access
from common.workload.network.egress import Endpoint
from common.workload.network.policies import ISOLATED
from common.workload.pod_credentials import Trust, limit_credentials


def drill_step(
    cron_job: Manifest,
    why: str,
    destination: StorageLocation,
    secret_keys: Mapping[str, Collection[str]],
    *,
    downloads: Collection[Endpoint] = (),
    init_containers: Collection[str] = (),
    trusted: frozenset[str] = frozenset(),
) -> Step:
    """Return the step that applies the CronJob of a drill.

    `init_containers` names those that it takes from the cluster's pods. Without any, it runs as a restore Job does.
    """
    cron_job = deepcopy(cron_job)
    pod = cron_job["spec"]["jobTemplate"]["spec"]["template"]
    pod["metadata"]["labels"] = {**pod["metadata"]["labels"], ISOLATED: cron_job["metadata"]["name"]}
    access = backup_access([destination], secret_keys, pod)
    differences = []
    if any(container["name"] in init_containers for container in pod["spec"].get("initContainers", ())):
        trust = Trust(backup_needs_identity=access.needs_identity, containers=trusted)
        differences = limit_credentials(pod["spec"], init_containers, trust)
        for part in pod["metadata"].keys() & {"labels", "annotations"}:
            pod["metadata"][part] = {k: v for k, v in pod["metadata"][part].items() if not trust.withholds(k)}
    reach = replace(access.reach, endpoints=access.reach.endpoints.union(downloads))
    return DrillStep(Apply(cron_job), why, reach=reach, differences=tuple(f"In its pod, {one}" for one in differences))
