"""The Jobs that restore, and those that prove that a snapshot does. Pure."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from common.control.snapshots.seen import SCHEDULE
from common.snapshot.spec import Destination
from common.workload import names
from common.workload.jobs import Manifest, Mounted, Task, cron_job, drill_name
from common.workload.security import container_security
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.distribution import DISTRIBUTIONS
from es_operator.keystore.file import file_of, format_of
from es_operator.layout import OPERATOR
from es_operator.objects import GROUP, TEMPLATES, USER, lines_of, plugin_installer
from es_operator.observation import Observation
from es_operator.rules.settings import java_options, memory_mapping, security
from es_operator.rules.storage import class_of
from es_operator.rules.upgrade import Release
from es_operator.rules.volumes import claims_of, size_of
from es_operator.snapshots import of_cluster
from es_operator.snapshots.access import mounted
from es_operator.snapshots.jobs import LONGEST_SECONDS, Source, where
from es_operator.snapshots.place import repository_of
from es_operator.versions import Version

APPLICATION = "elasticsearch-restore"
"""The label that keeps these pods out of the Services and the count of nodes."""
BY_HAND = "triad.dev/restore"
"""Label: the resource that it belongs to."""
START_SECONDS = 600
"""For the node to answer."""
OWN = tuple(f"-{start}{name}*" for name in (".logs-deprecation", "ilm-history") for start in ("", ".ds-"))
"""Left out: what every node writes of itself, this one too, under the same names."""
KEPT_SECONDS = 900
"""For the operator to read what came of it. As long as the pod is there, so is its volume."""


class Place(Struct, frozen=True, kw_only=True):
    """Where the snapshots are."""

    destination: Destination
    base_path: str = ""
    below: str = ""
    """The newest repository below this path, where it is not known exactly."""
    key: str = ""
    earlier_paths: bool = False
    """`base_path` ends in the resource's UID, so the same cluster may have snapshots under earlier ones."""


def task(
    source: Source,
    place: Place,
    client: str,
    spec: ElasticsearchRestoreSpec,
    name: str,
    uid: str,
    safety_repository: str = "",
) -> Task:
    """The one run. Its repository is named for the resource, so that a second pod finds what the first one began."""
    rename, to = spec.rename, place.destination
    given: list[tuple[str, str | None]] = [
        ("--host", source.host),
        *where(to),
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
    key = source.key
    return Task(
        program="restore",
        namespace=key.namespace,
        labels=names.labels(OPERATOR, APPLICATION, key.kind, key.name) | {BY_HAND: name},
        owner=source.owner,
        image=source.image,
        arguments=["es_operator", "restore", *(f"{o}={v}" for o, v in given if v is not None), *flags],
        secrets=({"s3": Mounted(to.secret_name)} if to.secret_name else {}) | mounted(source.access),
        longest=LONGEST_SECONDS,
        pod_template=source.pod_template,
    )


def drill_cron_job(seen: Observation, schedule: IndexSchedule, client: str, now: Release) -> Manifest:
    """Restores the newest snapshot at the drill's times, operator or no operator. The cluster itself is not touched."""
    place = repository_of(seen.key, seen.meta.uid, schedule.destination)
    ours = of_cluster.source(seen)
    to = msgspec.structs.replace(schedule.destination, secret_name=None)  # the node alone has the keys
    given = [
        ("--host", "127.0.0.1"),
        *where(to),
        ("--base-path", place.base_path),
        ("--repository", "drill"),
        ("--client", client or None),
        ("--patience", str(START_SECONDS)),
        *(("--index", pattern) for pattern in ("*", *OWN)),
    ]
    flags = ["--path-style"] if to.path_style else []
    run = Task(
        program="restore",
        namespace=seen.key.namespace,
        labels=names.labels(OPERATOR, APPLICATION, seen.key.kind, seen.key.name) | {SCHEDULE: schedule.name},
        owner=ours.owner,
        image=ours.image,
        arguments=["es_operator", "restore", *(f"{option}={value}" for option, value in given if value), *flags],
        longest=LONGEST_SECONDS,
        pod_template=ours.pod_template,
        more=_node(seen, now),
    )
    made = cron_job(drill_name(of_cluster.begins(seen.key), schedule.name), run, schedule.drill or "")
    made["spec"] |= {"successfulJobsHistoryLimit": 1, "failedJobsHistoryLimit": 1}
    made["spec"]["jobTemplate"]["spec"]["ttlSecondsAfterFinished"] = KEPT_SECONDS
    return made


def _node(seen: Observation, now: Release) -> dict[str, Any]:
    """A node as large as the cluster's first with data, with room for what all of them hold."""
    holders = [group for group in seen.layout.groups if group.node_set.data]
    first = holders[0]
    user = container_security(read_only_root=False) | {"runAsUser": USER, "runAsGroup": GROUP}
    grown = sum(max(0, c.requested - size_of(group)) for group in holders for c in claims_of(seen, group))
    return TEMPLATES.render(
        "drill_pod",
        image=now.image,
        **DISTRIBUTIONS[seen.hub.distribution].words,
        pull_secrets=[{"name": name} for name in seen.hub.image_pull_secrets],
        security=user,
        plugins=plugin_installer(seen, first, now, user),
        settings=lines_of(_settings(now.version, seen.layout.data_path)),
        resources=first.node_set.resources,
        java_options=java_options(now.version, first.node_set),
        data_path=seen.layout.data_path,
        keystore=seen.layout.keystore,
        keystore_file=file_of(format_of(now.version)),
        storage_class=class_of(seen, first),
        storage_size=str(grown + sum(size_of(group) * group.count for group in holders)),
    )


def _settings(version: Version, data_path: str) -> dict[str, Any]:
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
        **memory_mapping(version, allowed=False),
        **security(version, secured=False),
    }
