"""Reads the clusters with a fixed number of requests, and assesses each. It creates nothing."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from common.cli.backup.gone import Found, class_histories
from common.cli.doctor.survey import Survey, Unreadable
from common.cli.features.application import Application
from common.cli.features.cluster import Cluster
from common.cli.features.status import status_module
from common.cli.features.values import value
from common.cli.report.entries import Report, build_entry, class_of, worst_first
from common.cli.report.freshness import Operators
from common.cli.report.objectives import asks_for_data, stated_restore_from
from common.cli.status.rehearsals import copy_data
from common.cli.status.state import observed_generation
from common.features.backups.api import Destination
from common.features.recoverability.evidence import Evidence, SnapshotResource, read_evidence
from common.kube.resource import Resource
from common.text import timestamp

if TYPE_CHECKING:
    from common.cli.api import Object

_ByCluster = dict[tuple[str, str], list["Object"]]


def collect(survey: Survey, class_name: str | None = None) -> Report:
    """Return the report of the surveyed clusters, or of those with a class. An empty name means without any."""
    selected = (cluster for cluster in survey.clusters if class_name is None or class_of(cluster) == class_name)
    clusters = [cluster for cluster in selected if _holds_data(cluster)]
    applications = list(dict.fromkeys(cluster.application for cluster in clusters))
    runs = {application: _Runs(survey, application) for application in applications}
    operators = Operators(survey)
    now = survey.api.now()
    entries = [
        build_entry(cluster, runs[cluster.application].evidence(cluster), operators.state(cluster), now)
        for cluster in clusters
    ]
    unread = [note for found in runs.values() for note in found.unread]
    gone = _gone_histories(survey, class_name)
    return Report(
        time=timestamp(now),
        namespace=survey.scope,
        selector=survey.selector,
        class_name=class_name,
        clusters=worst_first(entries),
        gone_histories=gone.histories,
        unlisted_kinds=survey.unlisted,
        not_checked=[*unread, *operators.not_checked, *gone.unread],
    )


def _gone_histories(survey: Survey, class_name: str | None) -> Found:
    """A deleted cluster has no labels, so a selector excludes it."""
    if survey.reference or survey.selector:
        return Found([], [])
    denied = []

    def list_classes(resource: Resource) -> list[Object]:
        try:
            return survey.by_namespace(resource, None).get("", [])
        except Unreadable as error:
            if survey.serves(resource):
                denied.append(f"{error}, so the backups of deleted clusters are not listed")
            return []

    found = class_histories(survey.applications, list_classes, survey.scope, class_name)
    return Found(found.histories, [*denied, *found.unread])


def _holds_data(cluster: Cluster) -> bool:
    """Of an application with backups, only the kinds that they refer to count. An agent, for example, does not."""
    return not cluster.application.has_backups or cluster.kind.resource.kind in status_module(cluster).BACKUP_KINDS


class _Runs:
    """The snapshot and rehearsal resources of one application that add to the statuses of its clusters."""

    def __init__(self, survey: Survey, application: Application) -> None:
        self._survey = survey
        self._application = application
        self.unread: list[str] = []
        self._snapshots = self._list(application.snapshot) if application.has_backups else {}
        self._rehearsals = self._list(application.rehearsal.resource) if application.rehearsal else {}

    def _list(self, resource: Resource) -> _ByCluster | None:
        try:
            listed = self._survey.by_namespace(resource, self._survey.scope)
        except Unreadable as error:
            self.unread.append(f"{error}, so they are not counted")
            return None
        found: _ByCluster = defaultdict(list)
        for namespace, runs in listed.items():
            for run in runs:
                found[namespace, value(run, str, "spec", self._application.cluster_field)].append(run)
        return found

    def evidence(self, cluster: Cluster) -> Evidence:
        key = (cluster.namespace, cluster.name)
        metadata = cluster.object["metadata"]
        has_separate_schedules = self._application.snapshots_have_schedules
        evidence = read_evidence(
            cluster.status,
            uid=metadata["uid"],
            created=metadata["creationTimestamp"],
            annotations=value(metadata, dict, "annotations"),
            is_copy=bool(copy_data(cluster)),
            restore_from=stated_restore_from(cluster),
            has_pending_edit=observed_generation(cluster) != metadata["generation"],
            snapshot_resources=list(filter(None, map(_snapshot_resource, (self._snapshots or {}).get(key, ())))),
            has_separate_schedules=has_separate_schedules,
            rehearsals=[value(run, dict, "status") for run in (self._rehearsals or {}).get(key, ())],
        )
        evidence = replace(evidence, awaits_choice=not asks_for_data(cluster))
        if not self._application.has_backups:
            return replace(evidence, knows_schedules=True)
        is_hidden = has_separate_schedules and self._snapshots is None
        return replace(evidence, knows_schedules=False) if is_hidden else evidence


def _snapshot_resource(run: Object) -> SnapshotResource | None:
    """The operator ignores an invalid resource, too."""
    try:
        destination = msgspec.convert(value(run, dict, "spec").get("destination"), Destination | None)
    except msgspec.ValidationError:
        return None
    is_scheduled = bool(value(run, str, "spec", "schedule"))
    return SnapshotResource(is_scheduled, value(run, dict, "status"), destination, run["metadata"]["generation"])
