"""Times the start of a new cluster, which a recovery would have to repeat, and records what it applies to. Pure."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Iterator, Sequence

from common.control.key import Key
from common.control.objects.inventory import recorded_inventory
from common.control.operator import Operator, World
from common.control.plan import Plan
from common.control.spec.accepted_spec import is_paused
from common.keys.core_keys import LAYOUT, START_DETAILS, START_SECONDS
from common.kube.objects import ContainerStatus, Object, Pod
from common.kube.resource import POD, PVC
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload.start import Start, StartDetails, recorded_start

ANNOTATIONS = (LAYOUT, START_DETAILS, START_SECONDS)


def layout_of(operator: Operator, cluster: CustomResource) -> str:
    """Return the layout of the spec in effect, such as `size=3`. It is empty if it is not known."""
    fields = {} if cluster.spec is None else operator.layout(cluster)
    return ", ".join(f"{name}={value}" for name, value in sorted(fields.items()) if value is not None)


def start_annotations(operator: Operator, key: Key, plan: Plan, world: World) -> dict[str, str | None]:
    """Return the annotations to set or remove. Call it before the plan's inventory and status are written."""
    cluster = world.resource(key)
    if cluster is None:
        return {}
    if not _has_condition(plan, "Available"):
        is_recorded = LAYOUT in cluster.metadata.annotations
        return {LAYOUT: layout_of(operator, cluster) or None} if is_recorded else {}
    layout = layout_of(operator, cluster)
    current: dict[str, str | None] = {LAYOUT: layout or None}
    if _is_first_start(cluster):
        return current | _timed_start(operator, key, cluster, layout, world)
    start = recorded_start(cluster.metadata.annotations)
    if layout and start is not None and not start.layout and _is_as_started(key, cluster, start, plan, world):
        return current | {START_DETAILS: StartDetails(layout=layout, restore_seconds=start.restore_seconds).encode()}
    return current


def _has_condition(plan: Plan, type_: str) -> bool:
    return any((condition.type, condition.status) == (type_, "True") for condition in plan.conditions)


def _is_first_start(cluster: CustomResource) -> bool:
    if cluster.condition("Available").get("status") == "True":
        return False
    inventory = recorded_inventory(cluster.metadata.annotations)
    return inventory is None or inventory.uid != cluster.metadata.uid


def _timed_start(
    operator: Operator, key: Key, cluster: CustomResource, layout: str, world: World
) -> dict[str, str | None]:
    """A cluster that has adopted pods or PVCs has skipped a part of the start. An imported timing is not its own."""
    created = cluster.metadata.creation_timestamp
    pods = world.owned(key, POD)
    if not pods or any(found.metadata.creation_timestamp < created for found in (*pods, *world.owned(key, PVC))):
        return {START_SECONDS: None, START_DETAILS: None}
    seconds = max(math.ceil(world.now - epoch(created)), 0)
    durations = (
        *(_run_seconds(_named(pod, operator.restore_containers)) for pod in pods),
        *(_run_seconds(pod.status.container_statuses) for pod in _restore_pods(operator, key, created, world)),
    )
    is_edited = cluster.metadata.generation > 1  # the members that made it available may be those of an earlier spec
    details = StartDetails(layout="" if is_edited else layout, restore_seconds=min(max(durations), seconds))
    return {START_SECONDS: str(seconds), START_DETAILS: details.encode()}


def _named(pod: Pod, names: Collection[str]) -> Iterator[ContainerStatus]:
    return (container for container in pod.status.init_container_statuses if container.name in names)


def _restore_pods(operator: Operator, key: Key, since: str, world: World) -> Iterator[Pod]:
    for kind in (kind for kind in operator.kinds if kind.family == "restore"):
        for run in world.runs(kind, key.namespace, key.name):
            pods = world.owned(Key(kind.key, key.namespace, run.metadata.name), POD)
            yield from (pod for pod in pods if pod.metadata.creation_timestamp >= since)


def _run_seconds(containers: Iterable[ContainerStatus]) -> int:
    """Waiting for a node, a volume or an image belongs to the start, so only the time that containers ran counts."""
    ends = filter(None, (container.state.terminated for container in containers))
    timed = (end for end in ends if end.exit_code == 0 and end.started_at and end.finished_at)
    return int(sum(max(epoch(end.finished_at) - epoch(end.started_at), 0) for end in timed))


def _is_as_started(key: Key, cluster: CustomResource, start: Start, plan: Plan, world: World) -> bool:
    """Whether a start that was recorded without its layout has created every member that the spec asks for."""
    if is_paused(cluster) or _has_condition(plan, "Progressing"):
        return False
    members: Sequence[Object] = world.owned(key, PVC) or world.owned(key, POD)
    created = epoch(cluster.metadata.creation_timestamp)
    ages = [epoch(member.metadata.creation_timestamp) - created for member in members]
    return bool(ages) and all(0 <= age <= start.seconds for age in ages)
