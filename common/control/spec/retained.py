"""What a spec retains, and how an object has to change so that it deletes none of that. Pure.

Every change here keeps more data, so it needs no validated spec. Only an accepted plan can make an object keep less.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from common.control.plan import Call
from common.json_types import JsonMapping
from common.keys import core_keys
from common.kube.objects import ObjectMeta, OwnerReference
from common.kube.resource import CRON_JOB, DEPLOYMENT, JOB, POD, STATEFUL_SET
from common.manifests.document import value_at
from common.workload.pod_template import as_mappings

POLICY = "persistentVolumeClaimRetentionPolicy"
WHEN_DELETED = "whenDeleted"
WHEN_SCALED = "whenScaled"
WHEN_SCALED_DOWN_ANNOTATION = core_keys.WHEN_SCALED_DOWN
"""The policy of a StatefulSet whose operator deletes the PVCs of removed pods itself."""
_POLICY_PATHS = {
    WHEN_DELETED: ("spec", POLICY, WHEN_DELETED),
    WHEN_SCALED: ("spec", POLICY, WHEN_SCALED),
    WHEN_SCALED_DOWN_ANNOTATION: ("metadata", "annotations", WHEN_SCALED_DOWN_ANNOTATION),
}
COUNT_FLAG = "--keep"
MAX_AGE_FLAG = "--max-age"
_CONTAINER_PATHS = {
    CRON_JOB.kind: ("spec", "jobTemplate", "spec", "template", "spec", "containers"),
    DEPLOYMENT.kind: ("spec", "template", "spec", "containers"),
    JOB.kind: ("spec", "template", "spec", "containers"),
    POD.kind: ("spec", "containers"),
}
_PRUNING_CONTAINERS = ("snapshot", "stream", "backups")

BackupLimits = Mapping[str, int | None]
"""The value of each retention flag of a backup program. None is no limit."""


@dataclass(frozen=True)
class Retained:
    """What the spec of a resource keeps."""

    volumes: Callable[[str], Collection[str]] = lambda name: ()
    """Given the name of a StatefulSet, the policies that are Retain."""
    secrets: Collection[str] = ()
    """The Secrets that outlive the resource."""
    backups: Callable[[Mapping[str, str]], BackupLimits | None] = lambda labels: None
    """Given the labels of a workload, the limits of its schedule. None if it belongs to no schedule of the spec."""
    owner_calls: tuple[type[Call], ...] = ()
    """The calls that can give a Secret an owner. They are skipped while an edit is rejected."""


def protect_retained(manifest: JsonMapping, retained: Retained) -> JsonMapping:
    """Return a workload with policies and limits that keep at least what is `retained`."""
    kind = manifest["kind"]
    if kind == STATEFUL_SET.kind:
        for policy in retained.volumes(manifest["metadata"]["name"]):
            if value_at(manifest, *_POLICY_PATHS[policy]) == "Delete":
                manifest = _with_value(manifest, _POLICY_PATHS[policy], "Retain")
    elif limits := retained.backups(manifest["metadata"].get("labels") or {}):
        containers = _containers(manifest)
        raised = [_with_limits(container, limits) for container in containers]
        if raised != containers:
            manifest = _with_value(manifest, _CONTAINER_PATHS[kind], raised)
    return manifest


def retained_by(live: JsonMapping) -> Retained:
    """Return what an existing workload keeps."""
    if live["kind"] == STATEFUL_SET.kind:
        policies = [policy for policy, path in _POLICY_PATHS.items() if value_at(live, *path) == "Retain"]
        return Retained(volumes=lambda name: policies)
    limits: dict[str, int | None] = dict.fromkeys((COUNT_FLAG, MAX_AGE_FLAG))
    for container in _containers(live):
        if container.get("name") in _PRUNING_CONTAINERS:
            limits.update(filter(None, map(_parse_limit, container.get("args") or ())))
    return Retained(backups=lambda labels: limits)


def outdated_owners(pvc: ObjectMeta, stateful_set: ObjectMeta, policy: JsonMapping) -> Iterator[OwnerReference]:
    """Yield the owners through which a PVC would be collected although the StatefulSet's `policy` retains it.

    The StatefulSet controller updates a PVC's owners only while it processes the PVC's pod, so never after a
    scale-down. Source: Kubernetes 1.30, stateful_set_control.go.
    """
    for owner in pvc.owner_references:
        of_stateful_set = owner.kind == STATEFUL_SET.kind and owner.uid == stateful_set.uid
        if of_stateful_set and policy.get(WHEN_DELETED) != "Delete":
            yield owner
        of_pod = owner.kind == POD.kind and owner.name.rpartition("-")[0] == stateful_set.name
        # The PVC of an ephemeral volume, which must go with its pod, has the pod's name first.
        if of_pod and pvc.name.endswith(f"-{owner.name}") and policy.get(WHEN_SCALED) != "Delete":
            yield owner


def _containers(manifest: JsonMapping) -> list[JsonMapping]:
    return list(as_mappings(value_at(manifest, *_CONTAINER_PATHS[manifest["kind"]])))


def _with_limits(container: JsonMapping, limits: BackupLimits) -> JsonMapping:
    if container.get("name") not in _PRUNING_CONTAINERS or not isinstance(container.get("args"), list):
        return container
    return {**container, "args": list(_raised_arguments(container["args"], limits))}


def _raised_arguments(arguments: Iterable[str], limits: BackupLimits) -> Iterator[str]:
    for argument in arguments:
        if (current := _parse_limit(argument)) is None:
            yield argument
            continue
        flag, value = current
        if (limit := limits[flag]) is not None:
            yield f"{flag}={max(value, limit)}"


def _parse_limit(argument: object) -> tuple[str, int] | None:
    flag, _, value = str(argument).partition("=")
    return (flag, int(value)) if flag in (COUNT_FLAG, MAX_AGE_FLAG) and value.isdecimal() else None


def _with_value(node: JsonMapping, path: tuple[str, ...], value: object) -> JsonMapping:
    name = path[0]
    return {**node, name: _with_value(node[name], path[1:], value) if path[1:] else value}
