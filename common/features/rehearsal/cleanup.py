"""Removes the copy and the check. Pure.

The garbage collector does the work, so deleting a rehearsal has the same effect, even while the operator is down.
"""

from __future__ import annotations

from common.control.plan import Delete, Step
from common.features.rehearsal.observation import RehearsalObservation
from common.features.rehearsal.progress import RehearsalPlan, ended, finish, noting, recording, reporting, stay
from common.kube.objects import ObjectMeta
from common.kube.ownership import may_delete
from common.kube.resource import CONFIG_MAP, JOB, NETWORK_POLICY, POD, PVC, SECRET, STATEFUL_SET, Resource
from common.text import format_names
from common.workload.network.policies import Policy

LEFTOVER_KINDS = (STATEFUL_SET, JOB, POD, PVC, SECRET, CONFIG_MAP)


def with_volumes(observed: RehearsalObservation) -> RehearsalObservation:
    """Record the copy's PVCs, and the volumes that will outlast them, while its objects still name them."""
    observed = recording(observed, claim_prefixes=observed.record.claim_prefixes | observed.claim_prefixes)
    policies = observed.reclaim_policies
    if not all(policies.values()):
        observed = noting(observed, "The copy's PersistentVolumes could not be read; a Retain policy would keep them")
    retained = {name for name, policy in policies.items() if policy == "Retain"}
    return reporting(observed, retained_volumes=sorted(retained.union(observed.status.retained_volumes)))


def remove_copy(observed: RehearsalObservation) -> RehearsalPlan:
    """Delete the copy, then what it has left without an owner, and finish once all is gone."""
    leftovers = [(kind, meta) for kind, meta in observed.leftovers if _is_of_copy(observed, kind, meta)]
    if observed.copy is not None:
        targets = [(observed.copy.kind.resource, observed.copy.metadata)]
    else:
        targets = [(kind, meta) for kind, meta in leftovers if not meta.owner_references]
    if observed.check_job is not None:
        targets.append((JOB, observed.check_job.metadata))
    remaining = list(dict.fromkeys(f"{kind.kind} {meta.name}" for kind, meta in (*targets, *leftovers)))
    if remaining:
        steps = (_delete(kind, meta) for kind, meta in targets if meta.deletion_timestamp is None)
        return stay(observed, f"Waiting for the deletion of {format_names(remaining)}", *steps)
    if policies := observed.own_policies:  # last, because a pod that is terminating still runs
        deletions = (_delete_policy(observed.key.namespace, policy) for policy in policies)
        return stay(observed, "Deleting the NetworkPolicies of the copy", *deletions)
    message = "Removed the copy"
    if volumes := observed.status.retained_volumes:
        message += f". The reclaim policy Retain keeps its data in {format_names(volumes)}; delete those volumes"
    return finish(ended(observed, message))


def _is_of_copy(observed: RehearsalObservation, kind: Resource, meta: ObjectMeta) -> bool:
    """Users and tools copy labels to objects of their own, such as the clone of a PVC."""
    name = observed.status.copy_name
    if name not in meta.name or meta.creation_timestamp < observed.resource.metadata.creation_timestamp:
        return False
    if meta.owner_references:
        return all(name in owner.name for owner in meta.owner_references)
    if kind == PVC:
        prefix, _, ordinal = meta.name.rpartition("-")
        return ordinal.isdecimal() and prefix in observed.record.claim_prefixes
    return may_delete(meta)


def _delete(kind: Resource, meta: ObjectMeta) -> Step:
    delete = Delete(kind.api_version, kind.kind, meta.namespace, meta.name, meta.uid, propagation="Foreground")
    return Step(delete, "The rehearsal has ended")


def _delete_policy(namespace: str, policy: Policy) -> Step:
    delete = Delete(NETWORK_POLICY.api_version, NETWORK_POLICY.kind, namespace, policy.name, policy.uid)
    return Step(delete, "The rehearsal has ended")
