"""Isolates the temporary node of a drill, which has the plugins and init containers of the cluster's nodes."""

from __future__ import annotations

from common.sdk import Manifest, Step
from common.sdk.backups import drill_step
from common.sdk.workload import as_mapping, as_mappings, trusted_containers
from es_operator.api.plain_spec import plain_spec
from es_operator.api.snapshots import IndexSchedule
from es_operator.cluster.observation import Observation
from es_operator.restore.downloads import downloads
from es_operator.upgrade.observation import Release


def isolated_drill(observed: Observation, schedule: IndexSchedule, release: Release, cron_job: Manifest) -> Step:
    """Return the step that applies the CronJob of a drill."""
    running = plain_spec(observed.hub) | {"version": str(release.version)}
    pods = (as_mapping(node_set.pod_template.get("spec")) for node_set in observed.hub.node_sets)
    containers = (container for pod in pods for container in as_mappings(pod.get("initContainers")))
    return drill_step(
        cron_job,
        f"Scheduling restore drills for {schedule.name}",
        schedule.destination,
        observed.snapshots.secret_keys,
        downloads=downloads(running, [schedule.destination]),
        init_containers=[str(container.get("name")) for container in containers if container.get("image")],
        trusted=trusted_containers(observed.meta),
    )
