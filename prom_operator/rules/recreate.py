"""StatefulSets whose unchangeable fields are to change."""

from __future__ import annotations

from collections.abc import Mapping

from common.control.plan import Delete, Plan, Reason, Refused, Step
from common.kube.compare import covers
from common.kube.resource import STATEFUL_SET
from prom_operator.servers.digest import template_digest
from prom_operator.servers.seen import ServersSeen, ShardSeen


def recreate(seen: ServersSeen) -> Plan | None:
    """Take the StatefulSet away and leave its pods running; it is made anew at the next look, and takes them over.

    prometheus-operator deletes it in the foreground, pods and all: a gap in every time series (its #3875, #4519). Here
    only pods without the volume that is wanted go with it.
    One after the other, since the new one may restart its pods.
    """
    for shard in seen.shards:
        if shard.deleting:
            return _waiting(f"StatefulSet {shard.name} is being deleted")
    return next_made_anew(seen, unchangeable(seen))


def next_made_anew(seen: ServersSeen, changed: Mapping[str, str]) -> Plan | None:
    """Take away one of the StatefulSets that have to be made anew, and say what of it changes; None while others roll.

    One that is not well has nothing to lose, and goes first: the change may be what mends it.
    """
    wanted = [shard for shard in seen.shards if shard.number < seen.shard_count]
    changed = {name: what for name, what in changed.items() if name not in seen.blocked_stateful_sets}
    if not changed or len(wanted) < seen.shard_count or not all(s.at_rest for s in wanted if s.name not in changed):
        return None
    shard = min((s for s in wanted if s.name in changed), key=lambda s: (s.at_rest, s.number))
    keeps = _have_the_volume(seen, shard)
    if not keeps and shard.deletes_claims and shard.claim_templates:
        raise Refused(
            "WouldDeleteVolumes",
            f"spec.storage: a new volume name replaces StatefulSet {shard.name}, which would delete its PVCs. "
            "First set spec.persistentVolumeClaimRetentionPolicy.whenDeleted to Retain, in an edit of its own",
        )
    pods = "its pods run on" if keeps else "its pods go with it, since none can take up another volume"
    why = f"{changed[shard.name]} of StatefulSet {shard.name} changes, which needs a new one; {pods}"
    delete = Delete(
        STATEFUL_SET.api_version, STATEFUL_SET.kind, seen.meta.namespace, shard.name, shard.uid,
        propagation="Orphan" if keeps else "Foreground",
    )  # fmt: skip
    return _waiting(why, Step(delete, why))


def _have_the_volume(seen: ServersSeen, shard: ShardSeen) -> bool:
    """Whether its pods have a claim of the name that is wanted, or none is.

    A StatefulSet that takes over pods without it tries to change their volumes, which the API server refuses, and never
    comes to restart them (kubernetes/kubernetes #141876).
    """
    wanted = seen.claim
    return wanted is None or any(c["metadata"]["name"] == wanted["metadata"]["name"] for c in shard.claim_templates)


def unchangeable(seen: ServersSeen) -> dict[str, str]:
    """StatefulSets that the API server would not let be as they are wanted, and the field that it is about."""
    found = {shard.name: _changed(seen, shard) for shard in seen.shards if shard.number < seen.shard_count}
    return {name: what for name, what in found.items() if what}


def _waiting(why: str, *steps: Step) -> Plan:
    return Plan(steps=steps, reasons=(Reason("Recreating", why),), look_again=1.0)


def _changed(seen: ServersSeen, shard: ShardSeen) -> str:
    if shard.service_name != seen.governing_service:
        return "serviceName"
    if shard.management != seen.pod_management:
        return "podManagementPolicy"
    wanted = seen.claim
    if shard.claim:  # what is no longer wanted of a claim does not show in it: the server adds to it, too
        return "volumeClaimTemplates" if shard.claim != template_digest(wanted or {}) else ""
    present = shard.claim_templates[0] if shard.claim_templates else None
    if (wanted is None) != (present is None):
        return "volumeClaimTemplates"
    if wanted is not None and present is not None and not covers(present, wanted):
        return "volumeClaimTemplates"
    return ""
