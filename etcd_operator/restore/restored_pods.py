"""Spares the restored members a restart: their pods get the newest revision, although they have init containers."""

from __future__ import annotations

from common.sdk import JsonDict, JsonMapping, Plan, Step
from common.sdk.workload import as_mappings
from etcd_operator.cluster.calls import SetRevision
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.containers import CHECK_AT_START, CHECK_AT_START_VARIABLE, RESTORE_CONTAINERS
from etcd_operator.workload.names import CONTAINER


def differs_only_in_restore(old: JsonMapping, new: JsonMapping) -> bool:
    """Whether a pod of the old template runs like one of the new. Both are as the API server stores them.

    It does not if it has the ServiceAccount of the Jobs or mounts a backup volume, which a member must not keep.
    """
    restores = any(one["name"] in RESTORE_CONTAINERS for one in as_mappings(old["spec"].get("initContainers")))
    return restores and old["metadata"] == new["metadata"] and _without_restore(old["spec"]) == new["spec"]


def _without_restore(spec: JsonMapping) -> JsonDict:
    before = as_mappings(spec["initContainers"])
    kept = [one for one in before if one["name"] not in RESTORE_CONTAINERS]
    containers = [_with_fixed_check(one) if one["name"] == CONTAINER else one for one in spec["containers"]]
    unused = _mounted(*before) - _mounted(*kept, *containers)
    volumes = [one for one in as_mappings(spec.get("volumes")) if one["name"] not in unused or not _holds_keys(one)]
    changed = {**spec, "initContainers": kept, "containers": containers, "volumes": volumes}
    return {field: value for field, value in changed.items() if value != []}


def _with_fixed_check(container: JsonMapping) -> JsonDict:
    arguments = [argument.replace(CHECK_AT_START, "true") for argument in container["args"]]
    variables = [one for one in container["env"] if one["name"] != CHECK_AT_START_VARIABLE]
    return {**container, "args": arguments, "env": variables}


def _mounted(*containers: JsonMapping) -> set[str]:
    return {mount["name"] for one in containers for mount in as_mappings(one.get("volumeMounts"))}


def _holds_keys(volume: JsonMapping) -> bool:
    """Such a volume ties the pod to no storage, and etcd's container cannot read it."""
    return not {"secret", "projected", "configMap"}.isdisjoint(volume)


def label_restored_pods(observed: Observation) -> Plan | None:
    """Tell the StatefulSet's controller, and whoever reads its status, that these pods are up to date."""
    if observed.stateful_set is None:
        return None
    revision = observed.stateful_set.revision
    steps = tuple(
        Step(SetRevision(pod.name, pod.uid, revision), f"{pod.name} needs no restart after the restore", quiet=True)
        for pod in observed.pods
        if pod.lacks_only_revision
    )
    return Plan(steps) if steps else None
