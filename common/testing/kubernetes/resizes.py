"""The pods' `resize` subresource, and the fake kubelet's answer to it, as in Kubernetes 1.34.

Source: Kubernetes, "Resize CPU and Memory Resources assigned to Containers".
"""

from __future__ import annotations

from collections.abc import Iterator

from common.features.resize import sizes
from common.json_types import JsonDict
from common.testing.kubernetes.admission import invalid
from common.testing.kubernetes.documents import at, merged

RESIZE_SECONDS = 3.0
PENDING = "PodResizePending"
IN_PROGRESS = "PodResizeInProgress"


def resized(pod: JsonDict, patch: JsonDict) -> JsonDict:
    """Return a pod after a strategic merge patch, of which only resources count. Raises Invalid."""
    spec = dict(pod["spec"])
    for field in sizes.CONTAINER_LISTS:
        changes = {one["name"]: {"resources": one.get("resources", {})} for one in at(patch, "spec", field) or ()}
        if list(changes) != [one["name"] for one in spec.get(field, ()) if one["name"] in changes]:
            raise invalid(pod, f"spec.{field}: a resize cannot add or reorder containers")
        if changes:
            spec[field] = [merged(one, changes.get(one["name"], {})) for one in spec[field]]
    new = {**pod, "spec": spec}
    for problem in _problems(pod, new):
        raise invalid(pod, problem)
    return new


def _problems(old: JsonDict, new: JsonDict) -> Iterator[str]:
    desired = sizes.sizes_of(new)
    if any("running" in one["state"] and "resources" not in one for one in sizes.statuses_of(old)):
        yield "the node does not support resizing"
    if sizes.qos_class(old, sizes.sizes_of(old)) != sizes.qos_class(new, desired):
        yield "a resize cannot change the QoS class"
    for setting, quantity in sizes.changes_between(old, new).items():
        if setting.resource not in (sizes.CPU, sizes.MEMORY) or setting.container in sizes.run_once(old):
            yield f"{setting} is immutable"
        if not quantity:
            yield f"{setting} cannot be removed"
    for setting in desired:
        if 0 < sizes.amount(desired, setting._replace(section=sizes.LIMITS)) < sizes.amount(desired, setting):
            yield f"{setting} is above its limit"


def resources_of(pod: JsonDict) -> dict[str, JsonDict]:
    """Return what a pod's spec requests for each container, with the defaults."""
    return {one["name"]: one["resources"] for one in sizes.containers_of(sizes.with_sizes(pod, sizes.sizes_of(pod)))}


def resize_condition(refusal: str) -> JsonDict:
    """Return the condition of a request that is not applied yet."""
    condition = {"type": PENDING if refusal in ("Infeasible", "Deferred") else IN_PROGRESS, "status": "True"}
    return condition | {"reason": refusal, "message": "the node refuses the new size"} if refusal else condition
