"""Roll out shards one at a time, and recreate a StatefulSet when an immutable field changes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import replace

from common.control.outcome import REQUEUE_SOON_SECONDS, proceed, wait
from common.control.plan import Plan, Reason, Refused
from common.control.storage import orphan_stateful_set
from common.kube.compare import covers
from common.workload.manifests import json_digest
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.objects.manifests import Manifest
from prom_operator.server.observation.workload import Shard, Workload


def one_shard_at_a_time(observed: Workload, desired: Sequence[Manifest]) -> tuple[list[Manifest], Reason | None]:
    """The StatefulSets that may be applied now, and why others wait.

    Each StatefulSet restarts one pod after the other, and waits until it is ready; but each by itself. With ten shards,
    a change of the image would restart ten servers at once, and what they scrape is scraped by nobody
    (prometheus-operator #2967). So the next shard is changed when all that have the new template are at rest. A shard
    that is not well has nothing to lose, and goes first: the change may be what mends it.
    """
    changing = [m for m in desired if not has_desired_template(observed, [m])]
    live = {
        shard.name: shard
        for shard in observed.shards
        if shard.number < observed.shard_count or not observed.retains_shards
    }
    rolling = [s.name for s in live.values() if not s.stable and s.name not in _names(changing)]
    first = min(_names(changing), key=lambda name: (live[name].stable, live[name].number), default="")
    waiting = _names(changing) - (set() if rolling else {first})
    if not waiting:
        return list(desired), None
    ahead = rolling[0] if rolling else first
    message = f"{', '.join(sorted(waiting))}: changed when all pods of {ahead} are ready again"
    return [m for m in desired if m["metadata"]["name"] not in waiting], Reason("RollingShards", message)


def has_desired_template(observed: Workload, desired: Iterable[Manifest]) -> bool:
    """Whether each of these StatefulSets that is there has the template that is wanted."""
    templates = {m["metadata"]["name"]: m["metadata"]["annotations"][TEMPLATE_ANNOTATION] for m in desired}
    return all(shard.template_digest == templates.get(shard.name, shard.template_digest) for shard in observed.shards)


def _names(manifests: Iterable[Manifest]) -> set[str]:
    return {m["metadata"]["name"] for m in manifests}


def recreate(observed: Workload) -> Plan | None:
    """Take the StatefulSet away and leave its pods running; it is made anew at the next look, and takes them over.

    prometheus-operator deletes it in the foreground, pods and all: a gap in every time series (its #3875, #4519). Here
    only pods without the volume that is wanted go with it.
    One after the other, since the new one may restart its pods.
    """
    for shard in observed.shards:
        if shard.deleting:
            return wait("Recreating", f"StatefulSet {shard.name} is being deleted", REQUEUE_SOON_SECONDS)
    return recreate_next(observed, immutable_changes(observed))


def recreate_next(observed: Workload, changed: Mapping[str, str]) -> Plan | None:
    """Take away one of the StatefulSets that have to be made anew, and say what of it changes; None while others roll.

    One that is not well has nothing to lose, and goes first: the change may be what mends it.
    """
    desired = [shard for shard in observed.shards if shard.number < observed.shard_count]
    changed = {name: what for name, what in changed.items() if name not in observed.blocked_stateful_sets}
    if (
        not changed
        or len(desired) < observed.shard_count
        or not all(s.stable for s in desired if s.name not in changed)
    ):
        return None
    shard = min((s for s in desired if s.name in changed), key=lambda s: (s.stable, s.number))
    keeps_pods = _has_desired_volume(observed, shard)
    if not keeps_pods and shard.deletes_pvcs and shard.claim_templates:
        raise Refused(
            "WouldDeleteVolumes",
            f"spec.storage: a new volume name replaces StatefulSet {shard.name}, which would delete its PVCs. "
            "First set spec.persistentVolumeClaimRetentionPolicy.whenDeleted to Retain, in an edit of its own",
        )
    pods = "its pods run on" if keeps_pods else "its pods go with it, since none can take up another volume"
    why = f"{changed[shard.name]} of StatefulSet {shard.name} changes, which needs a new one; {pods}"
    delete = orphan_stateful_set(observed.meta.namespace, shard.name, shard.uid)
    return proceed("Recreating", why, delete if keeps_pods else replace(delete, propagation="Foreground"))


def _has_desired_volume(observed: Workload, shard: Shard) -> bool:
    """Whether its pods have a claim of the name that is wanted, or none is.

    A StatefulSet that takes over pods without it tries to change their volumes, which the API server refuses, and never
    comes to restart them (kubernetes/kubernetes #141876).
    """
    desired = observed.pvc_template
    return desired is None or any(c["metadata"]["name"] == desired["metadata"]["name"] for c in shard.claim_templates)


def immutable_changes(observed: Workload) -> dict[str, str]:
    """StatefulSets that the API server would not let be as they are wanted, and the field that it is about."""
    found = {
        shard.name: _changed_field(observed, shard) for shard in observed.shards if shard.number < observed.shard_count
    }
    return {name: what for name, what in found.items() if what}


def _changed_field(observed: Workload, shard: Shard) -> str:
    if shard.service_name != observed.governing_service:
        return "serviceName"
    if shard.pod_management != observed.pod_management:
        return "podManagementPolicy"
    desired = observed.pvc_template
    if shard.pvc_digest:  # what is no longer wanted of a claim does not show in it: the server adds to it, too
        return "volumeClaimTemplates" if shard.pvc_digest != json_digest(desired or {}) else ""
    present = shard.claim_templates[0] if shard.claim_templates else None
    if (desired is None) != (present is None):
        return "volumeClaimTemplates"
    if desired is not None and present is not None and not covers(present, desired):
        return "volumeClaimTemplates"
    return ""
