"""Predicts which pods of a server restart, come and go, and which volumes go with them. Pure.

The operator updates one shard at a time, and the StatefulSet controller replaces its pods from the highest ordinal
down. Source: Kubernetes, "StatefulSets".
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

import msgspec
from msgspec.structs import replace

from common.sdk import POD, PVC, JsonDict, Manifest, PersistentVolumeClaim, Pod, Reason, StatefulSet
from common.sdk.cli import format_duration
from common.sdk.forecast import DataLoss, Forecast, Restart, wording
from common.sdk.operations import CLOSED_WINDOW, OPERATION_WAITS
from common.sdk.volumes import planned_moves
from common.sdk.workload import as_mapping
from prom_operator.cli.forecast.desired import Desired, keeps_adopted_pods
from prom_operator.server import names
from prom_operator.server.comparison.rules import accepts_stop
from prom_operator.server.full_disks.rollouts import full_stateful_sets, must_keep_pods, rollout_blocker
from prom_operator.server.observation import Workload, data_volume_name
from prom_operator.server.operations.admission import scale_down
from prom_operator.server.rollout.last_replica import last_replica_obstacle, lost_node_obstacle
from prom_operator.server.rollout.rebalancing import requested_rebalancing
from prom_operator.server.rollout.rules import has_desired_volume, immutable_changes, rollout_order
from prom_operator.server.volumes.move_objects import MAX_SHARE
from prom_operator.server.volumes.moves import move_operation, replicas_to_move
from prom_operator.server.volumes.rules import PVC_TERMINATING
from prom_operator.server.workload.groups import groups
from prom_operator.server.workload.observation import Shard, is_on_delete
from prom_operator.server.workload.shard_retention import retention_seconds

_CONTENTS = {
    names.SERVER.kind.key: "its samples",
    names.AGENT.kind.key: "the samples that it has not sent yet",
    names.ALERTMANAGER.kind.key: "its silences and notification log",
    names.RULER.kind.key: "the results of its rules",
}


@dataclass(frozen=True)
class Running:
    """The live objects of a server."""

    stateful_sets: Sequence[StatefulSet]
    pods: Sequence[Pod]
    pvcs: Sequence[PersistentVolumeClaim]

    def pods_of(self, stateful_set: str) -> dict[int, Pod]:
        """Return the pods of a StatefulSet by ordinal, highest first."""
        parts = ((pod.metadata.name.rpartition("-"), pod) for pod in self.pods)
        own = {int(ordinal): pod for (owner, _, ordinal), pod in parts if owner == stateful_set and ordinal.isdecimal()}
        return dict(sorted(own.items(), reverse=True))

    def stateful_set(self, name: str) -> StatefulSet:
        """Return a StatefulSet that exists."""
        return next(item for item in self.stateful_sets if item.metadata.name == name)


def predict_pods(running: Running, before: Desired | None, after: Desired) -> Forecast:
    """Predict the effects on pods and volumes. Without `before`, the live StatefulSets are the baseline."""
    observed = after.observed
    prediction = _Prediction(running, before, after)
    for shard in sorted(observed.shards, key=rollout_order):
        if shard.name in after.stateful_sets:
            prediction.update(shard, after.stateful_sets[shard.name])
        else:
            prediction.retire(shard)
    sizes = {shard.name: shard.desired for shard in observed.shards}
    added = (
        f"{name}-{ordinal}"
        for name in after.stateful_sets
        for ordinal in range(sizes.get(name, 0), observed.spec.replicas)
        if ordinal not in running.pods_of(name)
    )
    blocked = ", ".join(sorted(observed.blocked_stateful_sets))
    message = f"StatefulSet {blocked} is not changed while one of its PVCs is being deleted"
    full = full_stateful_sets(observed) & {restart.pod.rpartition("-")[0] for restart in prediction.restarts}
    waiting = rollout_blocker(full) if full else next(iter(prediction.blockers), None)
    return Forecast(
        restarts=tuple(prediction.restarts),
        added=tuple(added),
        removed=tuple(prediction.removed),
        data_loss=tuple(prediction.losses),
        messages=tuple(prediction.messages),
        blocked=Reason(PVC_TERMINATING, message) if blocked else waiting,
    )


def predict_hibernation(running: Running, after: Desired) -> Forecast:
    """Predict the effects on a server that is to be stopped. Only a surplus shard can lose its PVCs."""
    prediction = _Prediction(running, None, after)
    for shard in after.observed.shards:
        if shard.name not in after.stateful_sets and not after.observed.retains_shards:
            prediction.retire(shard)
    pods = tuple(pod.metadata.name for pod in running.pods)
    return Forecast(
        removed=pods, data_loss=tuple(prediction.losses), messages=(wording.HIBERNATION_NOTE, *prediction.messages)
    )


def with_moves(forecast: Forecast, observed: Workload) -> Forecast:
    """Add the volume moves that may start. They follow any rollout."""
    pods = [pod for pod, pvc in replicas_to_move(observed) if not pvc.waits]
    # The successor of a Terminating PVC still comes from the old template.
    moving = planned_moves(groups(observed))
    replicas = (f"{name}-{ordinal}" for name in moving for ordinal in range(observed.spec.replicas))
    pods += (pod for pod in replicas if observed.pvc_name(pod) in observed.terminating_claims)
    moved = [pod for pod in pods if observed.gate.blocker(move_operation(observed, pod)) != CLOSED_WINDOW]
    if not moved:
        return forecast
    first = max((restart.wave for restart in forecast.restarts), default=0) + 1
    restarts = (Restart(pod, wording.NEW_VOLUME, first + n) for n, pod in enumerate(moved))
    losses = (DataLoss(PVC.kind, observed.pvc_name(pod), "Replaced after its copy is verified", True) for pod in moved)
    message = f"A replica is moved only if a Job finds that its data takes at most {MAX_SHARE:.0%} of the new volume."
    return replace(
        forecast,
        restarts=(*forecast.restarts, *restarts),
        data_loss=(*forecast.data_loss, *losses),
        messages=(*forecast.messages, message),
    )


def with_restarts_of_added_pods(forecast: Forecast) -> Forecast:
    """Scaling does not wait with the rest of an edit, so the new pods start with the previous template."""
    if not forecast.restarts:
        return forecast
    added = enumerate(forecast.added, start=forecast.restarts[-1].wave + 1)
    restarts = (Restart(pod, "It starts with the previous template", wave) for wave, pod in added)
    return replace(forecast, restarts=(*forecast.restarts, *restarts))


def with_rebalancing_restart(forecast: Forecast, observed: Workload) -> Forecast:
    """Add the restart that spreads the replicas. It follows all other work."""
    request = requested_rebalancing(observed)
    if request is None or observed.gate.blocker(request.operation) == CLOSED_WINDOW:
        return forecast
    if request.pod in (*forecast.removed, *(restart.pod for restart in forecast.restarts)):
        return forecast
    wave = max((restart.wave for restart in forecast.restarts), default=0) + 1
    restart = Restart(request.pod, wording.leaves_node(request.imbalance.node), wave)
    return replace(forecast, restarts=(*forecast.restarts, restart))


@dataclass
class _Prediction:
    running: Running
    before: Desired | None
    after: Desired
    restarts: list[Restart] = field(default_factory=list)
    removed: list[str] = field(default_factory=list)
    losses: list[DataLoss] = field(default_factory=list)
    messages: list[str] = field(default_factory=list)
    blockers: list[Reason] = field(default_factory=list)

    def update(self, shard: Shard, desired: Manifest) -> None:
        """Add the effects of applying, and perhaps first recreating, the StatefulSet of a shard."""
        observed = self.after.observed
        pods = self.running.pods_of(shard.name)
        kept = {ordinal: pod for ordinal, pod in pods.items() if ordinal < observed.spec.replicas}
        why = self._template_change(shard, desired)
        immutable = immutable_changes(observed).get(shard.name)
        new_volume = immutable is not None and not has_desired_volume(observed, shard)
        if new_volume:
            waves = [[pod] for pod in reversed(kept.values())]
            why = wording.NEW_VOLUME
            self._wait(f"The rollout of {shard.name}", lost_node_obstacle(shard))
        else:
            waves = self._rolling_update(shard, desired, kept, changed=bool(why))
            if immutable:
                self.messages.append(wording.stateful_set_is_recreated(shard.name))
        for together in waves:
            wave = self.restarts[-1].wave + 1 if self.restarts else 1
            self.restarts += (Restart(pod.metadata.name, why or wording.ROLLOUT_CONTINUES, wave) for pod in together)
        surplus = [pod for ordinal, pod in pods.items() if ordinal not in kept]
        self.removed += (pod.metadata.name for pod in surplus)
        if surplus:
            self._wait("The removal of replicas", scale_down(observed).obstacle)
        # Alertmanagers copy their state from each other, as long as one keeps running or keeps its PVC.
        persistent = bool(kept) and observed.pvc_template is not None and not new_volume
        survives = persistent or len(kept) > max(map(len, waves), default=0)
        replicated = observed.names is names.ALERTMANAGER and survives
        for pod in (*surplus, *(pod for together in waves for pod in together)):
            self.losses += self._temporary_volume(shard, pod, replicated)
        live_policy = self._spec(shard) if shard.adoption is not None and not why else desired["spec"]
        policy = live_policy.get("persistentVolumeClaimRetentionPolicy") or {}
        deleted = policy.get("whenScaled") == "Delete" and not new_volume
        self._release_pvcs(shard, surplus, "whenScaled", deleted=deleted, replicated=replicated)

    def retire(self, shard: Shard) -> None:
        """Add the effects on a shard beyond spec.shards."""
        observed = self.after.observed
        pods = list(self.running.pods_of(shard.name).values())
        period = retention_seconds(observed)
        when = ""
        if observed.retains_shards:
            old = None if self.before is None else self.before.observed
            if old is not None and shard.number >= old.shard_count and retention_seconds(old) == period:
                return
            when = f" after {format_duration(period)}" if period else ""
            self.messages.append(
                f"Shard {shard.name} keeps running without targets{when and ', and is deleted'}{when}."
            )
            if not period:
                return
        else:
            self.removed += (pod.metadata.name for pod in pods)
        for pod in pods:
            self.losses += self._temporary_volume(shard, pod, False, when)
        self._release_pvcs(shard, pods, "whenDeleted", deleted=shard.deletes_pvcs, when=when)

    def _wait(self, what: str, obstacle: str) -> None:
        if obstacle:
            self.blockers.append(Reason(OPERATION_WAITS, f"{what} waits for {obstacle}"))

    def _template_change(self, shard: Shard, desired: Manifest) -> str:
        """Say why the StatefulSet gets another pod template, or return an empty string."""
        if shard.adoption is not None:
            kept = keeps_adopted_pods(shard.name, self.before, self.after)
            return "" if kept else "The pod template from prometheus-operator is replaced"
        digest = desired["metadata"]["annotations"][names.TEMPLATE_ANNOTATION]
        previous = None if self.before is None else self.before.stateful_sets.get(shard.name)
        if digest == shard.template_digest or (
            previous and previous["spec"]["template"] == desired["spec"]["template"]
        ):
            return ""
        if previous is None:
            return wording.TEMPLATE_CHANGES
        why = wording.template_changes(previous["spec"]["template"], desired["spec"]["template"])
        if why == f"{wording.TEMPLATE_CHANGES} (resources)":
            return f"{why}; {self.after.observed.names.resource.kind} pods are not resized in place"
        return why

    def _rolling_update(
        self, shard: Shard, desired: Manifest, pods: Mapping[int, Pod], *, changed: bool
    ) -> list[list[Pod]]:
        """Return the pods that the StatefulSet controller replaces, in waves."""
        strategy = desired["spec"]["updateStrategy"]
        rolling = as_mapping(strategy.get("rollingUpdate"))
        partition = self.after.observed.partition
        latest = self.running.stateful_set(shard.name).status.update_revision
        is_held = must_keep_pods(self.after.observed, shard) or accepts_stop(self.after.observed, shard)
        held_below = shard.own_partition if is_held else shard.partition
        pinned = [n for n in pods if is_on_delete(shard.update_strategy) or n < held_below]
        due = [n for n, pod in pods.items() if changed or (n in pinned and pod.revision != latest)]
        replaced = [] if is_on_delete(strategy) else [n for n in due if n >= partition]
        if changed and (waiting := [pods[n].metadata.name for n in due if n not in replaced]):
            self.messages.append(
                f"Because of spec.updateStrategy, {', '.join(waiting)} keep the old template until deleted."
            )
        if replaced and (obstacle := self._last_replica_obstacle(shard, pods)):
            self._wait(f"The rollout of {shard.name}", obstacle)
            replaced.sort(key=lambda ordinal: pods[ordinal].ready)
        elif replaced and (unready := [pod.metadata.name for pod in pods.values() if not pod.ready]):
            self.messages.append(f"The rollout can stall while {', '.join(unready)} is not ready.")
        if len(replaced) > 1 and rolling.get("maxUnavailable", 1) != 1:
            self.messages.append("Several pods restart at once if Kubernetes honors maxUnavailable.")
            return [[pods[n] for n in replaced]]
        return [[pods[n]] for n in replaced]

    def _last_replica_obstacle(self, shard: Shard, pods: Mapping[int, Pod]) -> str:
        """A replica that is ready, but not yet available, delays the rollout only briefly."""
        observed = self.after.observed
        if sum(pod.ready for pod in pods.values()) > 1:
            return ""
        replicas = observed.spec.replicas
        return last_replica_obstacle(observed, shard.name, replicas) or lost_node_obstacle(shard)

    def _spec(self, shard: Shard) -> JsonDict:
        raw = self.running.stateful_set(shard.name).spec
        return msgspec.json.decode(raw) if isinstance(raw, msgspec.Raw) else {}

    def _temporary_volume(self, shard: Shard, pod: Pod, replicated: bool, when: str = "") -> Iterator[DataLoss]:
        """Yield the data volume of a pod if it is deleted with the pod."""
        observed = (self.before or self.after).observed
        default = observed.names.database_volume(observed.name)
        data_volumes = (default, data_volume_name(observed.spec.storage, default))
        name = pod.metadata.name
        contents = _CONTENTS[observed.key.kind]
        pod_spec = as_mapping(as_mapping(self._spec(shard).get("template")).get("spec"))
        for volume in () if shard.claim_templates else pod_spec.get("volumes", ()):
            if volume["name"] in data_volumes and "emptyDir" in volume:
                yield DataLoss(POD.kind, name, f"The emptyDir with {contents} is deleted{when}", replicated)
            elif volume["name"] in data_volumes and "ephemeral" in volume:
                why = f"The ephemeral volume with {contents} is deleted{when}"
                yield DataLoss(PVC.kind, f"{name}-{volume['name']}", why, replicated)

    def _release_pvcs(
        self, shard: Shard, pods: Sequence[Pod], policy: str, *, deleted: bool, replicated: bool = False, when: str = ""
    ) -> None:
        """Report the PVCs of removed pods as deleted or as kept. A deleted StatefulSet takes all that it owns."""
        used = {f"{claim['metadata']['name']}-{pod.metadata.name}" for claim in shard.claim_templates for pod in pods}
        owned = {
            p.metadata.name for p in self.running.pvcs if shard.uid in (o.uid for o in p.metadata.owner_references)
        }
        pvcs = sorted(used | owned if policy == "whenDeleted" else used)
        if deleted:
            why = f"Deleted{when}, because persistentVolumeClaimRetentionPolicy.{policy} is Delete"
            self.losses += (DataLoss(PVC.kind, name, why, replicated) for name in pvcs)
        elif pvcs:
            self.messages.append(wording.pvcs_are_kept(pvcs))
