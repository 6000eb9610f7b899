"""Gives a Prometheus a PrometheusSnapshot for each schedule of its class."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec
from msgspec import Struct

from common.sdk import Apply, CustomResource, Delete, JsonDict, ObjectMeta, Step, World, owned_object
from common.sdk.classes import generated_schedules
from common.sdk.rehearsal import is_copy
from common.sdk.resources import core_keys
from common.sdk.workload import standard_labels
from prom_operator.api import v1_snapshot
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec
from prom_operator.server.names import OPERATOR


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


def class_schedules(server: CustomResource, world: World) -> ClassSchedules:
    """Compare the schedules that a Prometheus has recorded with the PrometheusSnapshots of its namespace."""
    snapshots = world.custom[v1_snapshot.KIND.key].of(server.metadata.namespace)
    own = {one.metadata.name: one for one in snapshots if _is_of_server(one.metadata, server)}
    desired = generated_schedules(server, world, taken={one.metadata.name for one in snapshots} - own.keys())
    suspended = (name for name, one in own.items() if one.spec is not None and one.spec.suspend)
    return ClassSchedules(
        desired=tuple(_manifest(server, name, schedule) for name, schedule in desired.items()),
        missing=frozenset(desired.keys() - own.keys()),
        suspended=frozenset(name for name in suspended if desired.get(name, {}).get("suspend") is False),
        obsolete=tuple(one.metadata for name, one in own.items() if name not in desired),
        is_scheduled=bool(server.class_record and server.class_record.schedules) and not is_copy(server.metadata),
    )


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


def _manifest(server: CustomResource, name: str, schedule: JsonDict) -> JsonDict:
    spec = {**schedule, "prometheusName": server.metadata.name}
    del spec["name"]
    return owned_object(OPERATOR, server, v1_snapshot.KIND.resource, name, {"spec": spec})


def _is_of_server(snapshot: ObjectMeta, server: CustomResource) -> bool:
    """Labels decide, as for other generated objects, because an import or an orphaning deletion removes the owner."""
    generated = standard_labels(OPERATOR, server.kind.singular, server.kind.key, server.metadata.name)
    return core_keys.APPLIED_HASH in snapshot.annotations and generated.items() <= snapshot.labels.items()
