"""`data.triad.dev/v1` PrometheusRestore: a new Prometheus that starts with the data of a snapshot."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.kube.resource import Resource
from common.resources.fields import Conditions, Embedded, Label, ObjectName, doc, matching
from common.resources.kind import AGE, Column, Kind, OneShot
from common.snapshot.api import Destination

TIME_PATTERN = r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})"


class RestoreSource(Struct, rename="camel", frozen=True, kw_only=True):
    """A snapshot: that of a resource, or the newest in a place."""

    snapshot_name: Annotated[
        ObjectName | None, doc("A PrometheusSnapshot of this namespace; the newest of one with a schedule.")
    ] = None
    destination: Annotated[
        Destination | None,
        doc("Where to look instead, with the prefix of the Prometheus that was snapshotted: also one that is gone."),
    ] = None
    before: Annotated[
        Annotated[str, matching(TIME_PATTERN)] | None,
        doc("The last one that was taken before this time (RFC 3339); before this resource was made if not set."),
    ] = None


class PrometheusRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot, and the Prometheus to make. It is done once; a later change of the spec does nothing."""

    prometheus_name: Annotated[Label, doc("Name of the new Prometheus. There must be none of that name.")]
    source: Annotated[RestoreSource, doc("Which snapshot.")]
    template: Annotated[
        Embedded, doc("The spec of the new Prometheus (monitoring.coreos.com/v1). Its data must be kept in a claim.")
    ]


class PrometheusRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """How far it is."""

    phase: Annotated[str, doc("In one word: Pending, Restoring, Succeeded, Failed.")] = ""
    message: Annotated[str, doc("What it waits for, or why it failed.")] = ""
    keys: Annotated[list[str], doc("The snapshots that were put back, one for each shard.")] = []
    start_time: str = ""
    completion_time: str = ""
    conditions: Conditions = []
    observed_generation: int = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "PrometheusRestore", "prometheusrestores"),
    spec=PrometheusRestoreSpec,
    status=PrometheusRestoreStatus,
    singular="prometheusrestore",
    short_names=("promrestore",),
    categories=("triad",),
    columns=(
        Column("Prometheus", ".spec.prometheusName"),
        Column("Phase", ".status.phase"),
        Column("Message", ".status.message", priority=1),
        AGE,
    ),
    family="restore",
    one_shot=OneShot(overwrites=lambda restore: str(restore.spec.prometheus_name)),
    doc="A Prometheus made from a snapshot in S3.",
)
