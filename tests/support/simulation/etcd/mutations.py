"""Mutations of the etcd operator. Each removes one safeguard, and the simulation must detect it."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import replace
from typing import Any
from unittest.mock import patch

import msgspec

from common.control.objects import inventory
from common.control.objects.storage import GrowClaim
from common.control.outcome import proceed
from common.control.plan import Apply, Condition, Delete, Plan, Reason, Step
from common.control.spec import accepted_spec
from common.kube.quantity import to_bytes
from common.operations import window
from etcd_operator import analyze
from etcd_operator.act import preconditions
from etcd_operator.objects.names import peer_url
from etcd_operator.observation.calls import AddLearner, Disarm, RestartMember
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import _new_volume_is_empty, holds_last_copy
from etcd_operator.observation.members import NOSPACE, Member, VolumeState
from etcd_operator.observation.recovery import ActiveRebuild
from etcd_operator.observation.state import ClusterRecord
from etcd_operator.observe import live_import
from etcd_operator.operator import OPERATOR
from etcd_operator.rules import health, status
from etcd_operator.rules.health import await_quorum
from etcd_operator.rules.membership import remediation, scaling
from etcd_operator.rules.membership.remediation import is_lost, replace_lost_member
from etcd_operator.rules.restore import quorum_loss
from etcd_operator.rules.rollout import restarts
from etcd_operator.rules.state import move_checks, record
from etcd_operator.rules.storage import maintenance, move, pvcs
from tests.support.simulation.etcd import world
from tests.support.simulation.mutations import Mutations, patch_everywhere

Rule = Callable[[Observation], Plan | None]
MUTATIONS = Mutations()
mutation = MUTATIONS.add


def instead_of(stack: ExitStack, rule: Rule, replacement: Rule | None) -> None:
    """Replace a rule, or remove it."""
    order = [replacement if r is rule else r for r in analyze.RULES]
    stack.enter_context(patch.object(analyze, "RULES", tuple(r for r in order if r is not None)))


@mutation
def remove_without_asking_for_a_quorum(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "has_quorum_without", lambda *_: True))


@mutation
def restart_without_asking_for_a_quorum(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "tolerates_restart_of", lambda *_: True))
    patch_everywhere(stack, preconditions.unmet_precondition, _unless(RestartMember, preconditions.unmet_precondition))
    instead_of(stack, restarts.rolling_restart, lambda observed: _restart_outdated(observed, 1))


@mutation
def restart_two_at_once(stack: ExitStack) -> None:
    patch_everywhere(stack, preconditions.unmet_precondition, _unless(RestartMember, preconditions.unmet_precondition))
    instead_of(stack, restarts.rolling_restart, lambda observed: _restart_outdated(observed, 2))


@mutation
def promote_before_it_has_caught_up(stack: ExitStack) -> None:
    patch_everywhere(stack, scaling.is_caught_up, lambda observed, member: True)


@mutation
def restart_the_leader_as_any_other(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "must_transfer_leadership", lambda *_: False))


@mutation
def add_before_the_lost_one_is_removed(stack: ExitStack) -> None:
    def add(observed: Observation) -> Plan | None:
        lost = next((m for m in observed.members if m.volume is VolumeState.GONE and not m.alive), None)
        return (
            None if lost is None else proceed("Replacing", "", AddLearner(lost.pod, peer_url(observed, lost.ordinal)))
        )

    instead_of(stack, replace_lost_member, add)


@mutation
def take_a_member_that_is_down_for_lost(stack: ExitStack) -> None:
    patch_everywhere(stack, is_lost, lambda member: bool(member.pod) and not member.alive)


@mutation
def delete_claims_of_members_that_are_to_go(stack: ExitStack) -> None:
    def drop(observed: Observation) -> Plan | None:
        left = [c for c in observed.claims if c.ordinal >= observed.spec.size and not c.terminating]
        actions = [Delete("v1", "PersistentVolumeClaim", observed.key.namespace, c.name, c.uid) for c in left]
        return proceed("Resizing", "", *actions) if left and observed.has_quorum else scaling.scale_down(observed)

    instead_of(stack, scaling.scale_down, drop)


@mutation
def scale_the_pods_before_the_members(stack: ExitStack) -> None:
    patch_everywhere(stack, record.desired_replicas, lambda observed: observed.spec.size)


@mutation
def trust_the_late_caches(stack: ExitStack) -> None:
    patch_everywhere(stack, preconditions.unmet_precondition, lambda call, observed: "")
    patch_everywhere(stack, preconditions.is_done, lambda call, observed: False)


@mutation
def never_write_the_members_down_again(stack: ExitStack) -> None:
    original = analyze._apply_steps

    def upkeep(observed: Observation, *rest: Any) -> tuple[Step, ...]:
        return tuple(
            s for s in original(observed, *rest)
            if observed.record is None or not (isinstance(s.action, Apply) and s.action.object["kind"] == "ConfigMap")
        )  # fmt: skip

    stack.enter_context(patch.object(analyze, "_apply_steps", upkeep))


@mutation
def let_any_member_start_without_data(stack: ExitStack) -> None:
    def initial(observed: Observation) -> tuple[tuple[str, str], ...]:
        return tuple((m.pod, m.url) for m in sorted(observed.members, key=lambda m: m.ordinal))

    patch_everywhere(stack, record._initial_cluster, initial)


@mutation
def form_a_new_cluster_where_the_list_was_lost(stack: ExitStack) -> None:
    def fresh(observed: Observation) -> ClusterRecord:
        if observed.record is None and not observed.has_quorum:
            return ClusterRecord(
                tuple((observed.pod_name(i), peer_url(observed, i)) for i in range(observed.spec.size))
            )
        return original(observed)

    original = record.next_record
    patch_everywhere(stack, original, fresh)


@mutation
def delete_pods_that_do_not_answer(stack: ExitStack) -> None:
    def impatient(observed: Observation) -> Plan | None:
        """Recreate the cluster whenever it has no quorum, as earlier operators did."""
        if observed.has_quorum or not observed.bootstrapped or not observed.pods:
            return None
        claims = [Delete("v1", "PersistentVolumeClaim", observed.key.namespace, c.name, c.uid) for c in observed.claims]
        pods = [Delete("v1", "Pod", observed.key.namespace, p.name, p.uid) for p in observed.pods]
        return proceed("Recreating", "", *claims, *pods)

    instead_of(stack, await_quorum, impatient)


@mutation
def add_on_a_volume_with_former_data(stack: ExitStack) -> None:
    patch_everywhere(stack, scaling.may_hold_stale_data, lambda observed, pod: False)


@mutation
def keep_a_learner_that_never_starts(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Member, "unresponsive", property(lambda member: False)))


@mutation
def rebuild_a_quorum_that_is_only_silent(stack: ExitStack) -> None:
    def impatient(observed: Observation) -> Plan | None:
        volumes = observed.record.volumes if observed.record is not None else {}
        if (
            observed.has_quorum
            or observed.recovery_state.rebuild is not None
            or not volumes
            or observed.spec.recovery.quorum_loss != "Rebuild"
        ):
            return quorum_loss.recover_quorum(observed)
        pod, kept = next(iter(volumes.items()))
        one = ActiveRebuild(
            id="x", stage="Stopping", survivor=pod, member=kept.id, volume=kept.volume, before=0, lost=()
        )
        now = msgspec.structs.replace(observed.recovery_state, rebuild=one)
        return record.save_recovery_state(observed, now, Reason("Rebuilding", ""))

    instead_of(stack, quorum_loss.recover_quorum, impatient)


@mutation
def leave_spoiled_data_where_it_is(stack: ExitStack) -> None:
    instead_of(stack, remediation.replace_corrupt_member, None)


@mutation
def clear_the_alarm_without_making_room(stack: ExitStack) -> None:
    def clear(observed: Observation) -> Plan | None:
        full = [a for a in observed.alarms if a.name == NOSPACE]
        return proceed("MakingRoom", "", *(Disarm(a) for a in full)) if full else None

    instead_of(stack, maintenance.reclaim_space, clear)


@mutation
def never_look_again_by_itself(stack: ExitStack) -> None:
    original = analyze.analyze
    stack.enter_context(
        _operator(analyze=lambda observed: msgspec.structs.replace(original(observed), requeue_after=None))
    )


@mutation
def write_at_every_look(stack: ExitStack) -> None:
    def restless(observed: Observation) -> Plan:
        plan = original(observed)
        return msgspec.structs.replace(plan, status={**plan.status, "phase": f"Running since {observed.now}"})

    original = analyze.analyze
    assert health.steady_state in analyze.RULES
    stack.enter_context(_operator(analyze=restless))


@mutation
def let_all_volumes_grow_at_once(stack: ExitStack) -> None:
    def grow(observed: Observation) -> Plan | None:
        size = str(observed.spec.storage.size)
        small = [c for c in observed.claims if c.requested < to_bytes(size) and not c.terminating]
        return proceed("GrowingVolumes", "", *(GrowClaim(c.name, c.uid, size) for c in small)) if small else None

    patch_everywhere(stack, preconditions.unmet_precondition, _unless(GrowClaim, preconditions.unmet_precondition))
    patch_everywhere(stack, pvcs.expand_pvcs, grow)


@mutation
def leave_the_next_volumes_small(stack: ExitStack) -> None:
    instead_of(stack, pvcs.recreate_stateful_set, None)


@mutation
def renew_the_stateful_set_together_with_its_pods(stack: ExitStack) -> None:
    def renew(observed: Observation) -> Plan | None:
        plan = pvcs.recreate_stateful_set(observed)
        made = observed.stateful_set
        if plan is None or not plan.steps or made is None:
            return plan
        return proceed(
            "Renewing", "", Delete("apps/v1", "StatefulSet", observed.key.namespace, observed.key.name, made.uid)
        )

    instead_of(stack, pvcs.recreate_stateful_set, renew)


@mutation
def take_a_new_claim_uid_for_lost_data(stack):
    patch_everywhere(stack, _new_volume_is_empty, lambda observed, pod: True)


@mutation
def restart_pods_on_terminating_claims(stack):
    patch_everywhere(stack, holds_last_copy, lambda observed, pod: False)


@mutation
def say_nothing_about_terminating_claims(stack):
    patch_everywhere(stack, status._endangered_pvcs, lambda observed: [])


@mutation
def report_health_during_an_outage(stack):
    patch_everywhere(stack, status._outage, lambda observed: Condition("Degraded", "False", "Healthy"))


@mutation
def stop_healing_after_an_invalid_edit(stack):
    patch_everywhere(stack, accepted_spec.fallback, lambda resource: None)


@mutation
def create_objects_in_the_middle_of_an_import(stack):
    patch_everywhere(stack, inventory.await_import, lambda resource, world: None)


@mutation
def move_a_volume_without_an_extra_member(stack):
    patch_everywhere(stack, move.replacement_blocker, lambda observed, leaving: "")
    patch_everywhere(stack, move_checks.desired_size, lambda observed: observed.spec.size)


@mutation
def ignore_the_maintenance_window(stack):
    patch_everywhere(stack, window.window_at, lambda *_: window.Window())


@mutation
def count_a_member_that_cannot_send(stack):
    original = live_import.with_status

    def with_status(member, reported):
        return original(member, msgspec.structs.replace(reported, cut_off=False))

    patch_everywhere(stack, original, with_status)


def _unless(kind: type[Any], original: Callable[..., str]) -> Callable[..., str]:
    return lambda call, observed: "" if isinstance(call, kind) else original(call, observed)


def _restart_outdated(observed: Observation, at_once: int) -> Plan | None:
    pairs = [
        (p, m) for p in observed.pods if p.outdated and (m := observed.member_of(p.name)) is not None and not m.leader
    ]
    if not pairs or observed.ephemeral:
        return restarts.rolling_restart(observed)
    return proceed("Rolling", "", *(RestartMember(p.name, p.uid, m.id) for p, m in pairs[:at_once]))


def _operator(**changes: Any) -> Any:
    """Patch fields of the operator definition."""
    return patch.object(world, "OPERATOR", replace(OPERATOR, **changes))
