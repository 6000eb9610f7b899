"""Reads all clusters with a fixed number of requests, and summarizes each."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any, NamedTuple

from common.cli.applications import applications
from common.cli.clusters import MEMBER_LABEL, list_clusters, member_pods, members_among
from common.cli.features.cluster import Cluster
from common.cli.features.status import status_module
from common.cli.features.values import mappings, seconds, value
from common.cli.status.crashes import Crashes, find_crashes
from common.cli.status.liveness import Leases, OperatorState, with_liveness
from common.cli.status.rehearsals import copy_data
from common.cli.status.state import ReportedCondition, cluster_state, conditions_by_type, warnings
from common.control.verdict import OPERATIONS_IN_PROGRESS
from common.kube.errors import Forbidden
from common.kube.resource import POD, STATEFUL_SET, Resource
from common.resources.class_record import stored_record
from common.workload.names import INSTANCE_LABEL

if TYPE_CHECKING:
    from common.cli.api import Api, Object

Data = dict[str, Any]
_NO_CRASHES = Crashes()


class Workload(NamedTuple):
    """The pods of a cluster."""

    ready: int = 0
    pod: Object | None = None
    """One of them, or their template."""


class Reader:
    """Lists what the user may list, and remembers the rest."""

    def __init__(self, api: Api, namespace: str | None) -> None:
        self._api = api
        self._namespace = namespace
        self.forbidden: list[str] = []

    def list_(self, resource: Resource, labels: str = "") -> list[Object] | None:
        """Return the objects, or None if that is forbidden."""
        try:
            return self._api.list_(resource, self._namespace, labels)
        except Forbidden:
            self.forbidden.append(resource.qualified_name)
            return None

    def members(self, cluster: Cluster) -> list[Object] | None:
        """Return the pods of the cluster's StatefulSets, or None if that is forbidden."""
        try:
            return member_pods(self._api, cluster)
        except Forbidden:
            self.forbidden.append(POD.qualified_name)
            return None


def overview(api: Api, namespace: str | None, reference: str = "") -> Data:
    """Return a summary of each cluster of a namespace or of all, and the types that the user may not list."""
    reader = Reader(api, namespace)
    with ThreadPoolExecutor() as pool:
        # StatefulSets count their ready pods without an operator. Only the pods show a crash loop.
        stateful_sets = pool.submit(reader.list_, STATEFUL_SET)
        pods = pool.submit(reader.list_, POD, f"{INSTANCE_LABEL},{MEMBER_LABEL}")
        snapshots = {a.package: pool.submit(reader.list_, a.snapshot) for a in applications() if a.has_backups}
        listing = list_clusters(api, namespace, reference)
    workloads = _workloads_by_owner(stateful_sets.result() or ())
    by_cluster: dict[tuple[str, str, str], list[Object]] = defaultdict(list)
    for application in (a for a in applications() if a.has_backups):
        field = application.cluster_field
        for run in snapshots[application.package].result() or ():
            by_cluster[application.package, run["metadata"]["namespace"], value(run, str, "spec", field)].append(run)
    by_instance: dict[tuple[str, str], list[Object]] = defaultdict(list)
    for pod in pods.result() or ():
        by_instance[pod["metadata"]["namespace"], pod["metadata"]["labels"][INSTANCE_LABEL]].append(pod)
    leases = Leases(api)
    items = [
        summarize(
            cluster,
            None if stateful_sets.result() is None else workloads[cluster.object["metadata"]["uid"]],
            by_cluster.get((cluster.application.package, cluster.namespace, cluster.name), ()),
            find_crashes(members_among(by_instance[cluster.namespace, cluster.name], cluster), api.now()),
            leases.state(cluster),
        )
        for cluster in listing.clusters
    ]
    forbidden = [*(kind.resource.qualified_name for kind, _ in listing.forbidden), *sorted(reader.forbidden)]
    return {"items": items, "forbidden": [*forbidden, *leases.forbidden]}


def _workloads_by_owner(stateful_sets: Iterable[Object]) -> dict[str, Workload]:
    workloads: dict[str, Workload] = defaultdict(Workload)
    for stateful_set in stateful_sets:
        ready = value(stateful_set, int, "status", "readyReplicas")
        for owner in stateful_set["metadata"].get("ownerReferences", ()):
            workloads[owner["uid"]] = Workload(workloads[owner["uid"]].ready + ready, stateful_set["spec"]["template"])
    return workloads


def summarize(
    cluster: Cluster,
    workload: Workload | None,
    snapshots: Sequence[Object],
    crashes: Crashes = _NO_CRASHES,
    operator: OperatorState = "NotChecked",
) -> Data:
    """Return the line of a cluster as data. `snapshots` are the snapshot resources that name it."""
    module = status_module(cluster)
    state = crashes.applied_to(cluster_state(cluster, None if workload is None else workload.ready))
    state = with_liveness(state, operator)
    summary = module.summary(cluster)
    backed_up = cluster.kind.resource.kind in module.BACKUP_KINDS and not copy_data(cluster)
    own = snapshots if backed_up else ()
    found = [*crashes.warnings, *warnings(cluster, state), *schedule_warnings(cluster, own)]
    return {
        "namespace": cluster.namespace,
        "name": cluster.name,
        "kind": cluster.kind.key,
        "reference": str(cluster),
        **copy_data(cluster),
        **_class_data(cluster),
        "state": state.name,
        "settled": state.settled,
        "ready": summary.ready if workload is None else workload.ready,
        "desired": summary.desired,
        "version": summary.version or _deployed_version(workload.pod if workload else None),
        "created": cluster.object["metadata"]["creationTimestamp"],
        **(_backups(cluster, own) if backed_up else {}),
        **_last_drill(cluster, own),
        "operations": _operations(cluster),
        "blockers": [_finding_data(finding) for finding in state.blockers],
        "warnings": [_finding_data(f) | {"advisory": f.reason in module.ADVISORY_REASONS} for f in found],
    }


def _class_data(cluster: Cluster) -> Data:
    record = stored_record(cluster.status)
    return {} if record is None else {"class": record.name, "classRevision": record.revision}


def _operations(cluster: Cluster) -> list[Data]:
    """The condition of a monitoring.coreos.com kind becomes one entry, with only a message."""
    if (condition := conditions_by_type(cluster).get(OPERATIONS_IN_PROGRESS)) is not None:
        return [{"message": condition.message}]
    return list(mappings(cluster.object, "status", "operations"))


def _deployed_version(pod: Object | None) -> str:
    image = next((value(container, str, "image") for container in mappings(pod, "spec", "containers")), "")
    tag = image.partition("@")[0].rpartition("/")[2].partition(":")[2]
    return value(pod, str, "metadata", "labels", "app.kubernetes.io/version") or tag.removeprefix("v")


def _finding_data(finding: ReportedCondition) -> Data:
    return {"reason": finding.reason, "message": finding.message}


def _backups(cluster: Cluster, snapshots: Sequence[Object]) -> Data:
    """Return the newest snapshot, and the end of a continuous backup if more can be recovered from that."""
    last = _last_backup(cluster, snapshots)
    streams = [s for s in mappings(cluster.object, "status", "continuousBackup") if value(s, int, "lastRevision")]
    # A stream's lastTime stands still while nothing is written, so only its lag shows that it is current.
    healthy = cluster.condition("ContinuousBackupHealthy").get("status") == "True"
    lags = [value(stream, int, "lagSeconds") for stream in streams if healthy and "lagSeconds" in stream]
    end = max((value(stream, str, "lastTime") for stream in streams), key=seconds, default="")
    if not lags and seconds(end) <= seconds(last or ""):
        return {"lastBackup": last}
    return {"lastBackup": last, "recoveryPoint": {"time": end, **({"lagSeconds": min(lags)} if lags else {})}}


def _last_backup(cluster: Cluster, snapshots: Sequence[Object]) -> str | None:
    times = [value(resource, str, "status", "lastSnapshotTime") for resource in (cluster.object, *snapshots)]
    succeeded = (run for run in snapshots if value(run, str, "status", "phase") == "Succeeded")
    times += [value(run, str, "status", "completionTime") for run in succeeded]
    return max(filter(seconds, times), key=seconds, default=None)


def _last_drill(cluster: Cluster, snapshots: Sequence[Object]) -> Data:
    """Where each schedule is a resource with a drill of its own, the worst result counts, and then the oldest."""
    drills = filter(None, (value(resource, dict, "status", "drill") for resource in (cluster.object, *snapshots)))

    def assurance(drill: Data) -> tuple[bool, bool, float]:
        return bool(drill.get("succeeded")), not drill.get("unchecked"), seconds(value(drill, str, "time"))

    worst = min(drills, key=assurance, default=None)
    return {} if worst is None else {"lastDrill": worst}


def schedule_warnings(cluster: Cluster, snapshots: Sequence[Object]) -> Iterable[ReportedCondition]:
    """Report the failing schedules that are resources of their own."""
    for run in snapshots:
        if value(run, str, "spec", "schedule"):
            name = f"{cluster.application.snapshot.kind} {run['metadata']['name']}"
            failing = (c for c in mappings(run, "status", "conditions") if c["status"] == "False")
            if first := next(failing, None):
                yield ReportedCondition(first["reason"], f"{name}: {first.get('message', '')}")
