"""Rejects resources that the pods could not run with, before a StatefulSet has them and an evicted pod gets them."""

from __future__ import annotations

from contextlib import suppress

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan, Refused
from common.control.spec import accepted_spec
from common.features.resize import sizes
from common.features.resize.application import ResizeApplication
from common.features.resize.decision import MEMORY_IN_USE, RESIZE_BLOCKED_REASONS
from common.features.resize.observe import MemoryReader, Workloads, observe_resizes
from common.features.resize.rules import BLOCKED_POLL_SECONDS
from common.json_types import JsonDict, JsonMapping
from common.kube.errors import Forbidden, Invalid
from common.kube.quantity import QuantityError
from common.kube.resource import POD, STATEFUL_SET
from common.workload.names import MANAGED_BY_LABEL
from common.workload.payload import decode_spec


async def refuse_unusable_resources(
    app: ResizeApplication, key: Key, plan: Plan, world: World, used_memory: MemoryReader
) -> None:
    """Raise Refused if the plan of an edit sets a memory limit below the use, or sizes that the namespace rejects."""
    edited = await _resized_templates(key, plan, world)
    if not edited:
        return
    answers: list[int] = []

    async def measure(pod: str) -> int:
        answer = await used_memory(pod)
        answers.append(answer)
        return answer

    stateful_sets = [found for found in world.owned(key, STATEFUL_SET) if found.metadata.name in edited]
    workloads = Workloads(stateful_sets, world.owned(key, POD))
    if blocker := (await observe_resizes(app, workloads, world, measure, edited)).blocker:
        raise Refused(blocker.code, blocker.message, BLOCKED_POLL_SECONDS, field=blocker.field)
    # A pod that is being recreated uses neither memory nor quota, which must not get the edit accepted.
    reason = _earlier_rejection(key, world)
    if reason in RESIZE_BLOCKED_REASONS and (_lacks_pods(workloads) or (reason == MEMORY_IN_USE and not all(answers))):
        message = f"The new resources did not fit, and are checked again when all pods run. Change {app.field}"
        raise Refused(reason, message, BLOCKED_POLL_SECONDS, field=app.field)


async def _resized_templates(key: Key, plan: Plan, world: World) -> dict[str, JsonMapping]:
    """Return the templates with other resources by StatefulSet, as they would be stored: a policy may set some."""
    stored = {
        one.metadata.name: decode_spec(one, JsonDict).get("template", {}) for one in world.owned(key, STATEFUL_SET)
    }
    templates: dict[str, JsonMapping] = {}
    for manifest in (step.action.object for step in plan.steps if isinstance(step.action, Apply)):
        name = manifest["metadata"].get("name")
        if world.lookup is None or manifest["kind"] != STATEFUL_SET.kind or name not in stored:
            continue
        with suppress(QuantityError, Invalid, Forbidden):  # the apply reports these
            if sizes.changes_between(stored[name], manifest["spec"]["template"]):
                result = await world.lookup.dry_run(manifest, manifest["metadata"]["labels"][MANAGED_BY_LABEL])
                templates[name] = result["spec"]["template"]
    return {name: template for name, template in templates.items() if sizes.changes_between(stored[name], template)}


def _earlier_rejection(key: Key, world: World) -> str:
    resource = world.custom[key.kind].get(key.namespace, key.name)
    if resource is None or not accepted_spec.is_rejected(resource, None):
        return ""
    return str(resource.condition("Accepted").get("reason"))


def _lacks_pods(workloads: Workloads) -> bool:
    present = {pod.metadata.name for pod in workloads.pods if pod.metadata.deletion_timestamp is None}
    desired = {f"{one.metadata.name}-{ordinal}" for one in workloads.stateful_sets for ordinal in range(one.replicas)}
    return not desired <= present
