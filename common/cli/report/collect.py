"""Reads the clusters with a fixed number of requests, and assesses each. It creates nothing."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from msgspec.structs import replace

from common.cli.doctor.survey import Survey, Unreadable
from common.cli.features.application import Application
from common.cli.features.cluster import Cluster
from common.cli.features.status import status_module
from common.cli.features.values import value
from common.cli.report.entries import Report, build_entry, class_of, worst_first
from common.cli.report.freshness import Operators
from common.cli.status.rehearsals import copy_data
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
    return Report(
        time=timestamp(now),
        namespace=survey.scope,
        selector=survey.selector,
        class_name=class_name,
        clusters=worst_first(entries),
        unlisted_kinds=survey.unlisted,
        not_checked=[*unread, *operators.not_checked],
    )


def _holds_data(cluster: Cluster) -> bool:
    """Of an application with backups, only the kinds that they refer to count. An agent, for example, does not."""
    return not cluster.application.has_backups or cluster.kind.resource.kind in status_module(cluster).BACKUP_KINDS


class _Runs:
    """The snapshot and rehearsal resources of one application that add to the statuses of its clusters."""

    def __init__(self, survey: Survey, application: Application) -> None:
        self._survey = survey
        self._application = application
        self.unread: list[str] = []
        self._snapshots = self._list(application.snapshot) if application.snapshots_have_schedules else {}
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
        snapshots = [
            SnapshotResource(bool(value(run, str, "spec", "schedule")), value(run, dict, "status"))
            for run in (self._snapshots or {}).get(key, ())
        ]
        evidence = read_evidence(
            cluster.status,
            uid=metadata["uid"],
            created=metadata["creationTimestamp"],
            annotations=value(metadata, dict, "annotations"),
            is_copy=bool(copy_data(cluster)),
            snapshot_resources=snapshots if self._application.snapshots_have_schedules else None,
            rehearsals=[value(run, dict, "status") for run in (self._rehearsals or {}).get(key, ())],
        )
        if not self._application.has_backups:
            return replace(evidence, knows_schedules=True)
        return replace(evidence, knows_schedules=False) if self._snapshots is None else evidence
