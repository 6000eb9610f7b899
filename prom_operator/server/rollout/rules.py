"""Roll out shards one at a time, and recreate a StatefulSet when an immutable field changes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import replace

from common.sdk import Manifest, Plan, Reason, Refused, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS
from common.sdk.kube import covers
from common.sdk.rehearsal import COPY_OF
from common.sdk.volumes import orphan_stateful_set
from common.sdk.workload import APPLICATION_LABEL, json_digest
from prom_operator.server.names import RESTORED_COPY, SERVER, TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.workload.observation import Shard, is_on_delete

RECREATING = "Recreating"
ROLLING_SHARDS = "RollingShards"


def one_shard_at_a_time(observed: Workload, desired: Sequence[Manifest]) -> tuple[list[Manifest], Reason | None]:
    """Return the StatefulSets that may be applied now, and the reason why others wait.

    StatefulSets roll independently, so applying all would restart every shard at once (prometheus-operator #2967). The
    next shard waits until the updated ones are stable. An unhealthy shard goes first: the change may fix it.
    One that is down does not wait at all.
    """
    if is_on_delete(observed.spec.update_strategy):  # an apply restarts no pod
        return list(desired), None
    live = {s.name: s for s in observed.shards if s.number < observed.shard_count or not observed.retains_shards}
    changing = _names(m for m in desired if not has_desired_template(observed, [m]))
    # Leaving OnDelete starts a rollout too, if some pods were never deleted.
    changing |= _names(desired) & {s.name for s in live.values() if is_on_delete(s.update_strategy) and not s.replaced}
    rolling = [s.name for s in live.values() if not _is_settled(s) and s.name not in changing]
    first = min(changing, key=lambda name: rollout_order(live[name]), default="")
    down = {name for name in changing if live[name].is_down}
    waiting = changing - down - (set() if rolling else {first})
    if not waiting:
        return list(desired), None
    ahead = rolling[0] if rolling else first
    message = f"Waiting for all pods of {ahead} to be ready before updating {', '.join(sorted(waiting))}"
    return [m for m in desired if m["metadata"]["name"] not in waiting], Reason(ROLLING_SHARDS, message)


def rollout_order(shard: Shard) -> tuple[bool, int]:
    """The sort key of shards that wait for a change: unhealthy ones first, then by number."""
    return _is_settled(shard), shard.number


def _is_settled(shard: Shard) -> bool:
    """Whether all pods are available, and the StatefulSet controller is not going to replace any."""
    if is_on_delete(shard.update_strategy):
        return shard.generation_observed and not shard.deleting and shard.available >= shard.desired
    return shard.stable


def has_desired_template(observed: Workload, desired: Iterable[Manifest]) -> bool:
    """Whether each of these StatefulSets that exists has the desired pod template."""
    templates = {m["metadata"]["name"]: m["metadata"]["annotations"][TEMPLATE_ANNOTATION] for m in desired}
    return all(shard.template_digest == templates.get(shard.name, shard.template_digest) for shard in observed.shards)


def _names(manifests: Iterable[Manifest]) -> set[str]:
    return {m["metadata"]["name"] for m in manifests}


def recreate(observed: Workload) -> Plan | None:
    """Delete one StatefulSet whose immutable fields changed. The next reconcile recreates it and adopts its pods.

    prometheus-operator deletes the pods too, which leaves a gap in every time series (its #3875, #4519).
    StatefulSets go one at a time because the new one may restart pods.
    """
    for shard in observed.shards:
        if shard.deleting:
            return wait(RECREATING, f"StatefulSet {shard.name} is being deleted", REQUEUE_SOON_SECONDS)
    return recreate_next(observed, immutable_changes(observed))


def recreate_next(observed: Workload, changed: Mapping[str, str]) -> Plan | None:
    """Delete one of the StatefulSets in `changed`, an unhealthy one first. Return None while others are rolling."""
    desired = [shard for shard in observed.shards if shard.number < observed.shard_count]
    changed = {name: what for name, what in changed.items() if name not in observed.blocked_stateful_sets}
    others_stable = all(_is_settled(s) for s in desired if s.name not in changed)
    if not changed or len(desired) < observed.shard_count or not others_stable:
        return None
    shard = min((s for s in desired if s.name in changed), key=rollout_order)
    if _has_other_application(observed, shard):
        return _relabel(observed, shard)
    why = f"Recreating StatefulSet {shard.name} to change {changed[shard.name]}; its pods keep running"
    return proceed(RECREATING, why, orphan_stateful_set(observed.meta.namespace, shard.name, shard.uid))


def _has_other_application(observed: Workload, shard: Shard) -> bool:
    """Whether a copy has become a replacement, or the reverse. The label is part of the immutable selector."""
    deployed = shard.template.get("metadata", {}).get("labels", {}).get(APPLICATION_LABEL)
    return {deployed, observed.names.application} == {SERVER.application, RESTORED_COPY.application}


def _relabel(observed: Workload, shard: Shard) -> Plan:
    """Delete a StatefulSet with its pods, because the new one cannot adopt them."""
    if shard.deletes_pvcs and shard.claim_templates:
        raise Refused.at(
            "WouldDeleteVolumes",
            f"metadata.annotations[{COPY_OF}]",
            f"it recreates StatefulSet {shard.name}, which would delete its PVCs. Remove the annotation, and first "
            "set spec.persistentVolumeClaimRetentionPolicy.whenDeleted to Retain.",
        )
    why = f"Recreating StatefulSet {shard.name} and its pods with other labels; the PVCs stay"
    delete = orphan_stateful_set(observed.meta.namespace, shard.name, shard.uid)
    return proceed(RECREATING, why, replace(delete, propagation="Foreground"))


def restarts_pods_together(observed: Workload, shard: Shard) -> bool:
    """Whether a StatefulSet is recreated with its pods, or cannot recreate a pod until those before it are replaced."""
    return _has_other_application(observed, shard) or not has_desired_volume(observed, shard)


def has_desired_volume(observed: Workload, shard: Shard) -> bool:
    """Whether the pods have a PVC with the desired name, or none is desired. Otherwise new_volumes.py replaces them."""
    desired = observed.pvc_template
    return desired is None or any(c["metadata"]["name"] == desired["metadata"]["name"] for c in shard.claim_templates)


def immutable_changes(observed: Workload) -> dict[str, str]:
    """Map each StatefulSet that must be recreated to the immutable field that changed."""
    found = {s.name: _changed_field(observed, s) for s in observed.shards if s.number < observed.shard_count}
    return {name: what for name, what in found.items() if what}


def _changed_field(observed: Workload, shard: Shard) -> str:
    if _has_other_application(observed, shard):
        return "selector"
    if shard.service_name != observed.governing_service:
        return "serviceName"
    if shard.pod_management != observed.pod_management:
        return "podManagementPolicy"
    if is_on_delete(observed.spec.update_strategy) and "rollingUpdate" in shard.update_strategy:
        return "updateStrategy"  # an apply keeps a partition that it did not set, and OnDelete allows none
    desired = observed.pvc_template
    if shard.pvc_digest:  # only the digest reveals a removed field, because the API server adds defaults
        return "volumeClaimTemplates" if shard.pvc_digest != json_digest(desired or {}) else ""
    present = shard.claim_templates[0] if shard.claim_templates else None
    if (desired is None) != (present is None):
        return "volumeClaimTemplates"
    if desired is not None and present is not None and not covers(present, desired):
        return "volumeClaimTemplates"
    return ""
