"""Gives a Prometheus a PrometheusSnapshot for each schedule of its class. Pure."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec
from msgspec import Struct

from common.sdk import Apply, Delete, JsonDict, ObjectMeta, Step
from prom_operator.api import v1_snapshot
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec


class ClassSchedules(Struct, frozen=True):
    """The PrometheusSnapshots that a server gets from its class."""

    desired: tuple[JsonDict, ...] = ()
    """Their manifests."""
    missing: frozenset[str] = frozenset()
    suspended: frozenset[str] = frozenset()
    """Those that someone has suspended, although their manifest forbids it."""
    obsolete: tuple[ObjectMeta, ...] = ()
    is_scheduled: bool = False
    """Whether the class has any schedule."""

    def pending(self) -> Iterator[tuple[str, PrometheusSnapshotSpec]]:
        """Yield those that do not exist yet. The search for earlier backups must not decide without them."""
        for manifest in self.desired:
            if (name := manifest["metadata"]["name"]) in self.missing:
                yield name, msgspec.convert(manifest["spec"], PrometheusSnapshotSpec)


def class_schedule_steps(schedules: ClassSchedules) -> Iterator[Step]:
    """Yield the steps that create, update and delete the resources. Deleting one deletes no backup."""
    for manifest in schedules.desired:
        name = manifest["metadata"]["name"]
        recheck = name in schedules.missing | schedules.suspended
        yield Step(Apply(manifest, recheck=recheck), f"Applying schedule {name} of the class")
    resource = v1_snapshot.KIND.resource
    for meta in schedules.obsolete:
        delete = Delete(resource.api_version, resource.kind, meta.namespace, meta.name, meta.uid)
        yield Step(delete, f"The class no longer has schedule {meta.name}")
