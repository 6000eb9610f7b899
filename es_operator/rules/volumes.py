"""Volumes that are to be larger, and StatefulSets that can no longer say what is wanted."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.control.plan import Plan, Step
from common.workload.quantity import to_bytes
from es_operator.calls import GrowClaim, KeepVolumes, LowerReplicas, RenewStatefulSet
from es_operator.layout import Group
from es_operator.objects import workloads
from es_operator.observation import Claim, Observation, Pod, Workload
from es_operator.rules.outcome import listed, step, wait
from es_operator.rules.upgrade import release

GROWTH_LOOK = 15.0  # seconds; a claim that has grown brings a look at once
_FAILED = "ResizeError"
"""Ends the type of a claim's condition where its driver, or the machine, failed. Others come with each growth."""


def grow_volumes(seen: Observation) -> Plan | None:
    """Ask for more for one claim, and for all others when it has what it asked for.

    So a class that promises to grow volumes and does not is found out with one of them. It waits for nothing else: a
    full disk may be what keeps the cluster red. Nor is one waited for that hangs, once its size was set back.
    Source: Kubernetes, "Expanding Persistent Volumes Claims".
    """
    claims = ((c, size_of(group)) for group in seen.layout.groups for c in claims_of(seen, group))
    growing = [c for c, wanted in claims if c.growing and c.capacity < wanted]
    if growing:
        said = "; ".join(f"{c.name}: {c.complaint}" for c in growing if c.complaint)
        message = f"{listed([c.name for c in growing])} grows{'; ' * bool(said)}{said}"
        return wait("VolumesDoNotGrow" if _FAILED in said else "GrowingVolumes", message, GROWTH_LOOK)
    steps: list[Step] = []
    for group in seen.layout.groups:
        wanted = size_of(group)
        small = [c for c in claims_of(seen, group) if c.may_grow(wanted)]
        if not small or small[0].storage_class in seen.around.rigid_classes:
            continue
        proven = any(c.capacity >= wanted for c in claims_of(seen, group))
        size = str(group.node_set.storage.size)
        for claim in small if proven else small[:1]:
            steps.append(Step(GrowClaim(claim.name, claim.uid, size), f"{claim.name} is to have {size}", alone=True))
    return Plan(tuple(steps), look_again=GROWTH_LOOK) if steps else None


def keep_volumes(seen: Observation, after: Plan) -> tuple[Step, ...]:
    """Reset the `whenScaled: Delete` that 0.1.0 set during a scale-down, once the drained nodes have gone.

    Whether they have gone is asked of the API server: after a start the cache may not know of the pod that is going,
    and Kubernetes leaves its volume where the policy changes under it. `after`: a plan that removes the next node
    resets the policy itself.
    """
    goes_on = {s.action.workload for s in after.steps if isinstance(s.action, LowerReplicas)}
    return tuple(
        Step(
            KeepVolumes(w.name, w.uid, w.resource_version, w.replicas), "the drained nodes have gone",
            quiet=True, healing=True,
        )
        for w in seen.workloads
        if w.parting and w.replicas and not w.leaving and w.name not in goes_on
        and not parts(w.name, w.replicas, seen.pods, seen.claims)
    )  # fmt: skip


def parts(workload: str, replicas: int, pods: Iterable[Pod], claims: Iterable[Claim]) -> bool:
    """Whether a node of a StatefulSet is still going, or its volume is."""
    return any(p.group == workload and p.ordinal >= replicas for p in pods) or any(
        c.group == workload and c.of_pod for c in claims
    )


def renew_stateful_set(seen: Observation) -> Plan | None:
    """The claim template of a StatefulSet can never be changed: it is deleted without its pods, and made anew.

    Or the next node would start on a small volume. Only when every claim that is there asks for the new size, and when
    nothing else is under way: meanwhile nobody would make a pod anew.
    Source: Kubernetes, "Delete a StatefulSet": --cascade=orphan.
    """
    if seen.leaving or seen.outdated or seen.missing or any(not p.ready for p in seen.pods):
        return None
    if any(claim.drained for claim in seen.claims):
        return None  # the next StatefulSet would start a node for each PVC that it finds
    for group in seen.layout.groups:
        live, wanted = seen.live(group), size_of(group)
        if (
            live is None
            or live.leaving
            or not live.storage_size
            or to_bytes(live.storage_size) >= wanted
            or not live.update_revision
        ):
            continue
        if live.replicas == group.count and all(c.requested >= wanted for c in claims_of(seen, group)):
            renew = RenewStatefulSet(live.name, live.uid, live.resource_version, _next(seen, live))
            return step(renew, why=f"{live.name} is made anew, without its pods, for the new size of volumes")
    return None


def _next(seen: Observation, live: Workload) -> str:
    """What will be applied when it has gone."""
    after = msgspec.structs.replace(seen, workloads=tuple(w for w in seen.workloads if w is not live))
    made = next(m for m in workloads(after, release(seen)) if m["metadata"]["name"] == live.name)
    return msgspec.json.encode(seen.around.registry.manifest(made), order="sorted").decode()


def cannot_grow(seen: Observation) -> Claim | None:
    """The first claim that is too small and whose class does not let it grow."""
    return next(
        (
            claim
            for group in seen.layout.groups
            for claim in claims_of(seen, group)
            if claim.may_grow(size_of(group)) and claim.storage_class in seen.around.rigid_classes
        ),
        None,
    )


def size_of(group: Group) -> int:
    """Bytes that each volume of a group is to have."""
    return to_bytes(group.node_set.storage.size)


def claims_of(seen: Observation, group: Group) -> list[Claim]:
    """The claims of the nodes that a group has; those that were kept of nodes long gone are left alone."""
    return [c for c in seen.claims if c.group == group.name and c.node in group.nodes]
