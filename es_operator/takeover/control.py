"""Checks that nothing else still controls the source's StatefulSets, or would delete its PVCs."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterable, Iterator

from common.sdk import STATEFUL_SET, ObjectMeta, OwnerReference, Plan, format_names, step
from es_operator.cluster.observation import Observation
from es_operator.takeover.observation import ECK_MANAGED_ANNOTATION, ECK_RESOURCE, Autoscaler, ReleaseClaims

_ECK_KIND = f"{ECK_RESOURCE.plural}.{ECK_RESOURCE.group}"
AUTOSCALERS_NOT_CHECKED = (
    "Autoscalers were not checked, because listing horizontalpodautoscalers is forbidden. "
    "Delete any that targets the cluster's StatefulSets."
)


def unmanage_command(namespace: str, name: str) -> str:
    """Return the command that stops ECK. With pause-orchestration, it would still write its Services and Secrets."""
    return f"kubectl annotate -n {namespace} {_ECK_KIND} {name} {ECK_MANAGED_ANNOTATION}=false --overwrite"


def manage_command(namespace: str, name: str) -> str:
    """Return the command that gives the cluster back to ECK."""
    return f"kubectl annotate -n {namespace} {_ECK_KIND} {name} {ECK_MANAGED_ANNOTATION}-"


def retain_command(namespace: str, stateful_set: str) -> str:
    """Return the command that makes a StatefulSet give up its PVCs. It would restore a reference that is removed."""
    patch = '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain"}}}'
    return f"kubectl patch -n {namespace} statefulset {stateful_set} -p '{patch}'"


def autoscaler_problems(
    autoscalers: Iterable[Autoscaler], stateful_sets: Collection[str], namespace: str
) -> Iterator[str]:
    """Yield a message for each autoscaler of these StatefulSets, whose successors have the same names."""
    for autoscaler in autoscalers:
        if autoscaler.stateful_set in stateful_sets:
            target = shlex.quote(autoscaler.controller or f"horizontalpodautoscaler/{autoscaler.name}")
            yield (
                f"HorizontalPodAutoscaler {autoscaler.name} scales StatefulSet {autoscaler.stateful_set}, and would "
                f"remove nodes without draining them. Run `kubectl delete -n {namespace} {target}`, and remove it "
                "from your chart's values or your manifests."
            )


def release_problems(observed: Observation) -> Iterator[str]:
    """Yield what the user has to do for the source to let go."""
    source = observed.source
    namespace = observed.key.namespace
    if source.eck_manages and source.record is not None:
        yield f"ECK still manages the cluster. Run `{unmanage_command(namespace, source.record.eck)}`."
    yield from autoscaler_problems(source.autoscalers or (), [g.name for g in observed.layout.groups], namespace)
    for pvc in source.pvcs:
        if pvc.deletion_timestamp and source.stateful_sets:
            yield f"PVC {pvc.name} is being deleted. Move the shards off its node, and delete the pod to get a new PVC."
        for owner in pvc.owner_references:
            if not _is_eck(observed, owner) and not _is_own(observed, owner):
                command = _disown_command(namespace, pvc, owner)
                yield f"PVC {pvc.name} would be deleted with {owner.kind} {owner.name}. Run `{command}`."


def _disown_command(namespace: str, pvc: ObjectMeta, owner: OwnerReference) -> str:
    if owner.kind == STATEFUL_SET.kind:
        return retain_command(namespace, shlex.quote(owner.name))
    patch = '{"metadata":{"ownerReferences":null}}'
    return f"kubectl patch -n {namespace} pvc {pvc.name} --type merge -p '{patch}'"


def _is_eck(observed: Observation, owner: OwnerReference) -> bool:
    record = observed.takeover_record
    return record is not None and owner.name == record.eck and owner.api_version.startswith(f"{ECK_RESOURCE.group}/")


def _is_own(observed: Observation, owner: OwnerReference) -> bool:
    """Whether the reference follows from the retention policy of one of the operator's StatefulSets."""
    return owner.uid in {workload.uid for workload in observed.workloads} | {pod.uid for pod in observed.pods}


def release_pvcs(observed: Observation) -> Plan | None:
    """Remove ECK's owner reference from the PVCs, which ECK no longer does once it is stopped.

    This runs until the commit, because a reconcile that ECK had already begun can add the reference again.
    """
    pvcs = observed.source.pvcs
    owners = {pvc.name: owner.uid for pvc in pvcs for owner in pvc.owner_references if _is_eck(observed, owner)}
    if not owners or observed.source.eck_manages:
        return None
    why = f"Removing ECK's owner reference from PVC {format_names(list(owners))}"
    return step(ReleaseClaims(tuple(owners.items())), why=why)
