"""What the declarations of prometheus-operator's kinds have in common."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from msgspec import Struct

from common.sdk import Column, JsonDict, Kind, ObjectMeta, Resource, Scale
from prom_operator.api.classes import CLASS_SUPPORT
from prom_operator.api.descriptions import DESCRIPTIONS
from prom_operator.api.safe_defaults import recorded_fields
from prom_operator.api.shared import CONTAINER_RESOURCES

STATUS_COLUMNS = (
    Column("Ready", ".status.availableReplicas", "integer"),
    Column("Reconciled", ".status.conditions[?(@.type == 'Reconciled')].status", "string"),
    Column("Available", ".status.conditions[?(@.type == 'Available')].status", "string"),
    Column("Age", ".metadata.creationTimestamp", "date"),
    Column("Paused", ".status.paused", "boolean", priority=1),
)
"""The printer columns of all kinds that run pods."""
LIVE_STATUS = ("replicas", "updatedReplicas", "availableReplicas", "unavailableReplicas", "shardStatuses")
"""The status fields that count pods."""
SHARD_SCALE = Scale(".spec.shards", ".status.shards", ".status.selector")


def prometheus_operator_kind[Spec](
    resource: Resource, spec: type[Spec], short_name: str, *, revision: int
) -> Kind[Spec]:
    """Declare a kind without a status, such as one that servers select."""
    return Kind(
        resource=resource,
        spec=spec,
        status=None,
        singular=resource.kind.lower(),
        short_names=(short_name,),
        categories=("prometheus-operator",),
        preserve_unknown=True,
        descriptions=DESCRIPTIONS,
        revision=revision,
    )


def server_kind[Spec](
    resource: Resource,
    spec: type[Spec],
    status: type[Struct],
    short_name: str,
    *,
    revision: int,
    volume_size: str = "10Gi",
    family: str = "cluster",
    scale: Scale | None = None,
    replicas_column: str = "Replicas",
    container_resources: str = CONTAINER_RESOURCES,
    isolate_copy: Callable[[JsonDict, ObjectMeta], None] | None = None,
) -> Kind[Spec]:
    """Declare a kind of prometheus-operator that runs pods."""
    columns = Column("Version", ".spec.version", "string"), Column(replicas_column, ".spec.replicas", "integer")
    return replace(
        prometheus_operator_kind(resource, spec, short_name, revision=revision),
        status=status,
        categories=("prometheus-operator", "triad"),
        columns=(*columns, *STATUS_COLUMNS),
        scale=scale,
        family=family,
        container_resources={"StatefulSet": container_resources},
        operations="annotations",
        accepted_spec="annotation",
        live_status=LIVE_STATUS,
        isolate_copy=isolate_copy,
        recorded_fields=partial(recorded_fields, volume_size),
        classes=CLASS_SUPPORT,
    )
