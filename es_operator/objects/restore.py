"""The Jobs that restore, and those that prove that a snapshot does. Pure."""

from __future__ import annotations

from typing import Any

import msgspec

from common.snapshot.jobs import JobTemplate, Manifest, SecretMount, build_cron_job, drill_name
from common.snapshot.observation import SCHEDULE_LABEL
from common.workload import names
from common.workload.manifests import container_security
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.api.versions import Version
from es_operator.objects.backup import (
    JOB_DEADLINE_SECONDS,
    bucket_arguments,
    credential_mounts,
    cron_job_prefix,
    observed_job_target,
    repository_for,
)
from es_operator.objects.keystore import keystore_file_name, keystore_format
from es_operator.objects.metadata import TEMPLATES
from es_operator.objects.names import OPERATOR
from es_operator.objects.settings import java_options, mmap_settings, render_settings, security_settings
from es_operator.objects.storage import group_pvcs, storage_class_for, volume_bytes
from es_operator.objects.workloads import RUN_AS_GROUP, RUN_AS_USER, plugin_installer
from es_operator.observation.backup import JobTarget
from es_operator.observation.cluster import Observation
from es_operator.observation.restore import SnapshotLocation
from es_operator.observation.upgrade import Release

RESTORE_APPLICATION = "elasticsearch-restore"
"""The label that keeps these pods out of the Services and the count of nodes."""
RESTORE_LABEL = "triad.dev/restore"
"""Label: the resource that it belongs to."""
DRILL_STARTUP_SECONDS = 600
"""For the node to answer."""
DRILL_EXCLUDED_INDICES = tuple(
    f"-{start}{name}*" for name in (".logs-deprecation", "ilm-history") for start in ("", ".ds-")
)
"""Left out: what every node writes of itself, this one too, under the same names."""
DRILL_TTL_SECONDS = 900
"""For the operator to read what came of it. As long as the pod is there, so is its volume."""


def restore_task(
    target: JobTarget,
    place: SnapshotLocation,
    client: str,
    spec: ElasticsearchRestoreSpec,
    name: str,
    uid: str,
    safety_repository: str = "",
) -> JobTemplate:
    """The one run. Its repository is named for the resource, so that a second pod finds what the first one began."""
    rename, to = spec.rename, place.destination
    given: list[tuple[str, str | None]] = [
        ("--host", target.host),
        *bucket_arguments(to),
        ("--below" if place.below else "--base-path", place.below or place.base_path),
        ("--repository", f"restore-{uid}"),
        ("--client", client or None),
        ("--key", place.key or None),
        ("--before", spec.source.before),
        *(("--index", pattern) for pattern in spec.indices),
        ("--rename-pattern", rename.pattern if rename is not None else None),
        ("--rename-replacement", rename.replacement if rename is not None else None),
        *(("--feature-state", feature) for feature in spec.feature_states),
        ("--safety-repository", None if spec.skip_safety_snapshot else safety_repository or None),
    ]
    switches = {
        "--path-style": to.path_style,
        "--global-state": spec.include_global_state,
        "--earlier-paths": place.earlier_paths,
    }
    flags = [flag for flag, on in switches.items() if on]
    key = target.key
    return JobTemplate(
        program="restore",
        namespace=key.namespace,
        labels=names.labels(OPERATOR, RESTORE_APPLICATION, key.kind, key.name) | {RESTORE_LABEL: name},
        owner=target.owner,
        image=target.image,
        arguments=["es_operator", "restore", *(f"{o}={v}" for o, v in given if v is not None), *flags],
        secrets=({"s3": SecretMount(to.secret_name)} if to.secret_name else {}) | credential_mounts(target.access),
        longest=JOB_DEADLINE_SECONDS,
        pod_template=target.pod_template,
    )


def drill_cron_job(observed: Observation, schedule: IndexSchedule, client: str, release: Release) -> Manifest:
    """Restores the newest snapshot at the drill's times, operator or no operator. The cluster itself is not touched."""
    place = repository_for(observed.key, observed.meta.uid, schedule.destination)
    ours = observed_job_target(observed)
    to = msgspec.structs.replace(schedule.destination, secret_name=None)  # the node alone has the keys
    given = [
        ("--host", "127.0.0.1"),
        *bucket_arguments(to),
        ("--base-path", place.base_path),
        ("--repository", "drill"),
        ("--client", client or None),
        ("--patience", str(DRILL_STARTUP_SECONDS)),
        *(("--index", pattern) for pattern in ("*", *DRILL_EXCLUDED_INDICES)),
    ]
    flags = ["--path-style"] if to.path_style else []
    run = JobTemplate(
        program="restore",
        namespace=observed.key.namespace,
        labels=names.labels(OPERATOR, RESTORE_APPLICATION, observed.key.kind, observed.key.name)
        | {SCHEDULE_LABEL: schedule.name},
        owner=ours.owner,
        image=ours.image,
        arguments=["es_operator", "restore", *(f"{option}={value}" for option, value in given if value), *flags],
        longest=JOB_DEADLINE_SECONDS,
        pod_template=ours.pod_template,
        more=_drill_node(observed, release),
    )
    manifest = build_cron_job(drill_name(cron_job_prefix(observed.key), schedule.name), run, schedule.drill or "")
    manifest["spec"] |= {"successfulJobsHistoryLimit": 1, "failedJobsHistoryLimit": 1}
    manifest["spec"]["jobTemplate"]["spec"]["ttlSecondsAfterFinished"] = DRILL_TTL_SECONDS
    return manifest


def _drill_node(observed: Observation, release: Release) -> dict[str, Any]:
    """A node as large as the cluster's first with data, with room for what all of them hold."""
    data_groups = [group for group in observed.layout.groups if group.node_set.data]
    first = data_groups[0]
    user = container_security(read_only_root=False) | {"runAsUser": RUN_AS_USER, "runAsGroup": RUN_AS_GROUP}
    grown = sum(max(0, c.requested - volume_bytes(group)) for group in data_groups for c in group_pvcs(observed, group))
    return TEMPLATES.render(
        "drill_pod",
        image=release.image,
        **DISTRIBUTIONS[observed.hub.distribution].template_values,
        pull_secrets=[{"name": name} for name in observed.hub.image_pull_secrets],
        security=user,
        plugins=plugin_installer(observed, first, release, user),
        settings=render_settings(_drill_settings(release.version, observed.layout.data_path)),
        resources=first.node_set.resources,
        java_options=java_options(release.version, first.node_set),
        data_path=observed.layout.data_path,
        keystore=observed.layout.keystore,
        keystore_file=keystore_file_name(keystore_format(release.version)),
        storage_class=storage_class_for(observed, first),
        storage_size=str(grown + sum(volume_bytes(group) * group.count for group in data_groups)),
    )


def _drill_settings(version: Version, data_path: str) -> dict[str, Any]:
    """elasticsearch.yml of a node that nobody else reaches.

    A full volume is no reason to hold shards back here: nothing is written after the restore.
    """
    return {
        "cluster.name": "drill",
        "node.name": "drill",
        "network.host": "127.0.0.1",
        "discovery.type": "single-node",
        "path.data": data_path,
        "cluster.routing.allocation.disk.threshold_enabled": False,
        **mmap_settings(version, allowed=False),
        **security_settings(version, secured=False),
    }
