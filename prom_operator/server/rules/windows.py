"""Decide which restarts wait for a maintenance window.

An edit that restarts pods waits as a whole, because its configuration may need the new version or the new mounts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from msgspec.structs import replace

from common.control.verdict import MAINTENANCE_PENDING
from common.sdk import STATEFUL_SET, Apply, Delete, Manifest, Plan, Reason, Refused
from prom_operator.server.names import CORRECTED_ANNOTATION, TEMPLATE_ANNOTATION
from prom_operator.server.observation.pod_inputs import mounted_objects
from prom_operator.server.observation.shards import Shard
from prom_operator.server.observation.workload import Workload


def pending(work: str) -> Reason:
    """Return the reason for work that waits for the window. `work` is a noun phrase."""
    return Reason(MAINTENANCE_PENDING, work)


def edit_must_wait(observed: Workload, apply: Callable[[Any], Plan]) -> bool:
    """Whether the last accepted spec stays in effect, because the submitted one would restart pods."""
    previous = observed.previous
    if (
        previous is None
        or not (observed.shards or observed.pods or observed.move)
        or any(map(_needs_repair, observed.shards))
    ):
        return False
    try:
        return _restart_inputs(observed, apply) != _restart_inputs(previous, apply)
    except Refused:
        return True


def _restart_inputs(observed: Workload, apply: Callable[[Any], Plan]) -> list[object]:
    """Return the parts of the desired StatefulSets whose change would restart a pod."""
    adopted = any(shard.adoption is not None for shard in observed.shards)
    inputs: list[object] = []
    for manifest in _stateful_sets(apply(replace(observed, shards=()))):
        spec = manifest["spec"]
        inputs += (
            manifest["metadata"]["annotations"][CORRECTED_ANNOTATION],
            [claim["metadata"]["name"] for claim in spec.get("volumeClaimTemplates", ())],
            None if observed.replaced else spec["updateStrategy"],
            spec if adopted else None,
        )
    return inputs


def deferred_rollouts(observed: Workload, *plans: Plan) -> set[str]:
    """Return the StatefulSets whose rollout these plans would start while the window is closed.

    Scaling does not wait. Neither does a change of the mounted files: until then, the pods would miss rules or jobs.
    """
    shards = {s.name: s for s in observed.shards if s.adoption is None and s.desired and not _needs_repair(s)}
    return {
        shard.name
        for plan in (plans if observed.operations.window.is_closed else ())
        for manifest in _stateful_sets(plan)
        if (shard := shards.get(manifest["metadata"]["name"])) is not None
        and manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION] != shard.template_digest
        and manifest["spec"]["replicas"] == shard.desired
        and mounted_objects(manifest["spec"]["template"]) == shard.mounts
    }


def _needs_repair(shard: Shard) -> bool:
    """Whether a rollout is stuck, or no pod can start. While a healthy pod runs, another's outage starts nothing."""
    failing = [pod for pod in shard.pods if pod.failing]
    stuck = any(pod.outdated for pod in shard.pods) and any(not pod.outdated for pod in failing)
    return stuck or (bool(failing) and not any(pod.ready for pod in shard.pods))


def _stateful_sets(plan: Plan) -> Iterator[Manifest]:
    for step in plan.steps:
        match step.action:
            case Apply(object={"kind": STATEFUL_SET.kind} as manifest) | Delete(successor={} as manifest):
                yield dict(manifest)
