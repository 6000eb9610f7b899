"""Observes the PrometheusSnapshots that a server gets from its class."""

from common.sdk import CustomResource, JsonDict, ObjectMeta, World, owned_object
from common.sdk.classes import generated_schedules
from common.sdk.rehearsal import is_copy
from common.sdk.resources import core_keys
from common.sdk.workload import standard_labels
from prom_operator.api import v1_snapshot
from prom_operator.backup.class_schedules import ClassSchedules
from prom_operator.server.names import OPERATOR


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


def _manifest(server: CustomResource, name: str, schedule: JsonDict) -> JsonDict:
    spec = {**schedule, "prometheusName": server.metadata.name}
    del spec["name"]
    return owned_object(OPERATOR, server, v1_snapshot.KIND.resource, name, {"spec": spec})


def _is_of_server(snapshot: ObjectMeta, server: CustomResource) -> bool:
    """Labels decide, as for other generated objects, because an import or an orphaning deletion removes the owner."""
    generated = standard_labels(OPERATOR, server.kind.singular, server.kind.key, server.metadata.name)
    return core_keys.APPLIED_HASH in snapshot.annotations and generated.items() <= snapshot.labels.items()
