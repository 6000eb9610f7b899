"""Reads what is in effect in a cluster, as far as the limits of its class ask for it."""

from collections.abc import Collection

from common.control.operator import World
from common.control.plan import SpecFinding
from common.control.reconcile.bookkeeping import resource_key
from common.control.spec.accepted_spec import is_paused
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.observe import data_pvcs
from common.features.backups.schedules.observe_volumes import reclaim_risks
from common.features.classes.limits import Workload, container_images, spec_violations, workload_violations
from common.features.classes.observe_schedules import effective_schedules
from common.features.classes.schedules import why_unprotected
from common.features.classes.waves.health import read_health
from common.features.classes.waves.summary import Health
from common.json_types import JsonDict
from common.kube.objects import StatefulSet
from common.kube.resource import PVC, STATEFUL_SET
from common.resources.class_record import Limits
from common.resources.class_support import ClassSupport
from common.resources.kind import CustomResource
from common.workload.copies import is_copy
from common.workload.payload import decode_spec

_AT_REST = (Health.SETTLED, Health.AWAITS_WINDOW, Health.STALLED, Health.REJECTED)


async def observe_violations(
    cluster: CustomResource, world: World, containers: Collection[str], *, with_workload: bool = False
) -> list[SpecFinding]:
    """Return a warning for each broken limit. `containers` names those that run the application."""
    record = cluster.class_record
    support = cluster.kind.classes
    if cluster.spec is None or record is None or support is None or cluster.class_name == "":
        return []
    if record.limits == Limits():
        return []
    needs_backups = record.limits.backups_required and not is_copy(cluster.metadata)
    unprotected = await _why_unprotected(support, cluster, world) if needs_backups else ""
    found = spec_violations(support, cluster, record, containers, unprotected)
    if with_workload:
        running = workload_violations(support, cluster, record, _workload(cluster, record.limits, world, containers))
        found += [one for one in running if one.field not in {declared.field for declared in found}]
    return found


async def _why_unprotected(support: ClassSupport, cluster: CustomResource, world: World) -> str:
    schedules = effective_schedules(cluster, world)
    if not schedules:
        return "Add a schedule of snapshots"
    if obstacle := support.backup_obstacle(cluster.spec):
        return obstacle
    key = resource_key(cluster)
    destinations = (schedule.spec.destination for schedule in schedules)
    risks = {} if world.lookup is None else await reclaim_risks(key.namespace, destinations, world.lookup)
    volumes: ObservedSnapshots[SnapshotEntry] = ObservedSnapshots(reclaim_risks=risks, data_pvcs=data_pvcs(key, world))
    problems = [why_unprotected(one, support.omits(one.spec), volumes, world.now) for one in schedules]
    return f"{problems[0].rstrip('.')}. Correct that, or add another schedule" if all(problems) else ""


def _workload(cluster: CustomResource, limits: Limits, world: World, containers: Collection[str]) -> Workload:
    key = resource_key(cluster)
    sizes = {pvc.metadata.name: pvc.spec.resources.requests.get("storage", "0") for pvc in world.owned(key, PVC)}
    stateful_sets: list[StatefulSet] = world.owned(key, STATEFUL_SET)
    if not (is_paused(cluster) or read_health(cluster, stateful_sets)[0] in _AT_REST):
        return Workload(volumes=sizes)
    specs = (decode_spec(found, JsonDict) for found in stateful_sets if limits.versions)
    return Workload(
        replicas=[found.resumed_replicas for found in stateful_sets],
        images=[image for spec in specs for image in container_images(spec, containers).values()],
        volumes=sizes,
    )
