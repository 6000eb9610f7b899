"""What the declarations of snapshot and restore kinds share."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from common.features.backups.api import Destination
from common.features.backups.job_settings import CLUSTER_JOB_RESOURCES, JOB_RESOURCES
from common.kube.resource import Resource
from common.resources.fields import CompletionTime, Conditions, ObservedGeneration, StartTime, doc
from common.resources.kind import AGE_COLUMN, Column, Kind, OneShot, Readiness

SnapshotDestination = Annotated[
    Destination | None, doc("Where to store it. Defaults to the destination of the cluster's first schedule.")
]
CopyOf = Annotated[
    Annotated[str, Meta(max_length=1024)] | None,
    doc(
        "Cluster that the new one is an isolated copy of. Defaults to the one that took the snapshot, unless that has "
        "the new one's name. An empty string creates an ordinary cluster."
    ),
]
PHASE_COLUMN = Column("Phase", ".status.phase")
SIZE_COLUMN = Column("Size", ".status.size", "integer", "Size in bytes.")
KEY_COLUMN = Column("Key", ".status.key", priority=1)
MESSAGE_COLUMN = Column("Message", ".status.message", priority=1)


class BaseRunStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The last fields of a status. They follow those of a subclass as long as that is not `kw_only`."""

    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


def run_kind[SpecT](
    family: Literal["snapshot", "restore"],
    resource: Resource,
    spec: type[SpecT],
    status: type,
    *,
    columns: tuple[Column, ...],
    doc: str,
    revision: int,
    short_names: tuple[str, ...] = (),
    target: str = "cluster",
    target_path: str = "",
    readiness: Readiness | None = None,
) -> Kind[SpecT]:
    """Declare a snapshot or restore kind whose spec names its cluster in the field `<target>Name`.

    `target_path` is the JSONPath of that field, if it is not always directly in the spec.
    """
    return Kind(
        resource,
        spec,
        status,
        resource.kind.lower(),
        short_names,
        categories=("triad",),
        columns=(Column(target.title(), target_path or f".spec.{target}Name"), *columns, AGE_COLUMN),
        family=family,
        doc=doc,
        revision=revision,
        one_shot=OneShot(overwrites=(lambda run: getattr(run.spec, f"{target}_name")) if family == "restore" else None),
        readiness=readiness or Readiness(),
        container_resources=JOB_RESOURCES if hasattr(spec, "jobs") else CLUSTER_JOB_RESOURCES,
    )
