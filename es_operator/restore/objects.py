"""Builds restore Jobs and the CronJobs of restore drills."""

from __future__ import annotations

import json
from collections.abc import Iterable

import msgspec
from msgspec.structs import replace

from common.sdk.backups import (
    SCHEDULE_LABEL,
    JobTemplate,
    Manifest,
    SecretMount,
    bucket_options,
    build_cron_job,
    drill_name,
    without_empty,
)
from common.sdk.certificates import CERTIFICATE, PRIVATE_KEY
from common.sdk.resources import label_keys
from common.sdk.workload import container_security
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.backup.objects import (
    cron_job_prefix,
    inherited_pod_template,
    job_target,
    job_template,
    node_user,
    repository_for,
)
from es_operator.backup.observation import ADMIN_MOUNT, JobTarget
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import KeystoreState
from es_operator.keystore.objects import keystore_file_name, keystore_format
from es_operator.repositories.objects import plugin_installer, with_repository_access
from es_operator.restore.drill_node import drill_settings, with_pod_templates
from es_operator.restore.observation import Recovery, SnapshotLocation
from es_operator.settings.objects import java_options, render_settings
from es_operator.upgrade.deferred_settings import effective_java_options
from es_operator.upgrade.observation import Release
from es_operator.users.revocation_observation import replaces_api_keys
from es_operator.volumes.objects import group_pvcs, storage_class_for, volume_bytes
from es_operator.workload.layout import NodeGroup
from es_operator.workload.metadata import TEMPLATES

RESTORE_JOB_SUFFIX = "esrestore"
RESTORE_LABEL = label_keys.RESTORE
DRILL_STARTUP_SECONDS = 600
DRILL_TTL_SECONDS = 900
"""Long enough for the operator to read the result, but short because the volume lives as long as the pod."""


def restore_task(
    target: JobTarget,
    place: SnapshotLocation,
    client: str,
    spec: ElasticsearchRestoreSpec,
    name: str,
    uid: str,
    safety_repository: str = "",
    *,
    new_cluster: bool = False,
    copy: bool = False,
    recovery: Recovery | None = None,
) -> JobTemplate:
    """Return the restore Job's template. The repository name contains the UID, so a replacement pod can resume."""
    rename = spec.rename
    to = place.destination
    options = {
        **bucket_options(to),
        "below" if place.below else "base-path": place.below or place.base_path,
        "repository": f"restore-{uid}",
        "client": client or None,
        "key": place.key or None,
        "before": spec.source.before,
        "index": list(spec.indices),
        "rename-pattern": rename.pattern if rename is not None else None,
        "rename-replacement": rename.replacement if rename is not None else None,
        "feature-state": list(spec.feature_states),
        "safety-repository": None if spec.skip_safety_snapshot else safety_repository or None,
        "require-safety-snapshot": bool(safety_repository) and not (spec.skip_safety_snapshot or new_cluster),
        # A copy must not write to the storage of its original.
        "safety-in-source": not (safety_repository or spec.skip_safety_snapshot or new_cluster or copy),
        "path-style": to.path_style,
        "global-state": spec.include_global_state,
        "no-global-state": spec.include_global_state is False,
        "copy": copy,
        "earlier-paths": place.earlier_paths,
        **_source_options(place.cluster_id, place.schedules),
    }
    if recovery is not None or replaces_api_keys(spec.feature_states):  # the client Service may be closed
        options |= {"host": target.discovery_host, "server-name": target.host}
    if recovery is not None:
        options |= {
            "closed-since": recovery.closed_since or None,
            "refresh": recovery.is_refresh,
            "source": [msgspec.json.encode(source).decode() for source in recovery.sources],
            "ancestry": recovery.ancestry or None,
            "left-out": list(recovery.left_out),
            "rehearsal": recovery.rehearsal,
            "fewer-nodes": recovery.fewer_nodes,
        }
    task = job_template(target, "restore", options, {RESTORE_LABEL: name}, to)
    restores_state = recovery is not None and not (recovery.rehearsal or recovery.is_refresh)
    if not restores_state or target.access is None or not target.access.admin_certificate:
        return task
    # OpenSearch's security plugin lets no user restore the global state, or the indices that hold ISM policies.
    admin = SecretMount(target.access.admin_certificate, (CERTIFICATE, PRIVATE_KEY))
    return replace(task, secrets={**task.secrets, ADMIN_MOUNT: admin})


def _source_options(cluster_id: str, schedules: Iterable[IndexSchedule]) -> dict[str, object]:
    patterns = [json.dumps([schedule.name, schedule.indices]) for schedule in schedules]
    return {"cluster-id": cluster_id or None, "schedule": patterns}


def drill_cron_job(
    observed: Observation, schedule: IndexSchedule, client: str, release: Release, *, suspend: bool = False
) -> Manifest:
    """Build the CronJob that restores the newest snapshot into a temporary node. It runs without the operator."""
    place = repository_for(observed.key, observed.meta.uid, schedule.destination)
    like_nodes = inherited_pod_template(observed.hub, _data_groups(observed)[0].node_set)
    local = replace(job_target(observed), host="127.0.0.1", access=None, pod_template=like_nodes)
    to = replace(schedule.destination, secret_name=None)  # only the node needs credentials
    options = {
        **bucket_options(to),
        "base-path": place.base_path,
        "repository": "drill",
        "client": client,
        "patience": DRILL_STARTUP_SECONDS,
        "drill": True,
        "path-style": to.path_style,
        **_source_options(observed.current_uuid if to.prefix else "", observed.hub.snapshots),
    }
    run = job_template(local, "restore", without_empty(options), {SCHEDULE_LABEL: schedule.name}, to)
    run = replace(run, pod_patch=_drill_node(observed, release))
    name = drill_name(cron_job_prefix(observed.key), schedule.name)
    manifest = build_cron_job(name, run, schedule.drill or "", suspend=suspend, time_zone=schedule.time_zone)
    manifest["spec"] |= {"successfulJobsHistoryLimit": 1, "failedJobsHistoryLimit": 1}
    manifest["spec"]["jobTemplate"]["spec"]["ttlSecondsAfterFinished"] = DRILL_TTL_SECONDS
    return manifest


def _data_groups(observed: Observation) -> list[NodeGroup]:
    """Return the groups that hold shards, or all groups of a cluster that has no data nodes yet."""
    return [group for group in observed.layout.groups if group.node_set.data] or list(observed.layout.groups)


def _drill_node(observed: Observation, release: Release) -> dict[str, object]:
    """Render a node like those of the first data group, with a volume large enough for all of the data."""
    data_groups = _data_groups(observed)
    first = data_groups[0]
    user = container_security(read_only_root=False) | node_user(observed.hub, first.node_set)
    grown = sum(max(0, c.requested - volume_bytes(group)) for group in data_groups for c in group_pvcs(observed, group))
    secure_settings = (observed.keystore or KeystoreState()).settings
    pod = TEMPLATES.render(
        "drill_pod",
        image=release.image,
        **DISTRIBUTIONS[observed.hub.distribution].template_values,
        pull_secrets=[{"name": name} for name in observed.hub.image_pull_secrets],
        security=user,
        old_defaults=False,
        plugins=plugin_installer(observed, first, release, user),
        settings=render_settings(drill_settings(observed, first.node_set, release.version)),
        resources=first.node_set.resources,
        java_options=effective_java_options(
            observed, first, release.version, java_options(release.version, first.node_set)
        ),
        data_path=observed.layout.data_path,
        keystore=observed.layout.keystore,
        keystore_file=keystore_file_name(keystore_format(release.version), secure_settings.suffix),
        storage_class=storage_class_for(observed, first),
        storage_size=str(grown + sum(volume_bytes(group) * group.count for group in data_groups)),
    )
    node_sets = {group.node_set.name: group.node_set for group in data_groups}
    return with_pod_templates(with_repository_access(pod, observed, release), observed, list(node_sets.values()))
