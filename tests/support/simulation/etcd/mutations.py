"""Each lesson forgotten, one at a time: what the operator would be without it."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import replace
from typing import Any
from unittest.mock import patch

import msgspec

from common.control import accepted_spec, inventory
from common.control.plan import Apply, Condition, Delete, Plan, Reason, Step
from common.workload.quantity import to_bytes
from etcd_operator import analyze, evidence, membership, preconditions, record, report
from etcd_operator.calls import AddLearner, RestartMember
from etcd_operator.care.alarm import NOSPACE
from etcd_operator.care.calls import Disarm, GrowClaim
from etcd_operator.objects import peer_url
from etcd_operator.observation import Member, Observation, Volume
from etcd_operator.operator import OPERATOR
from etcd_operator.restore.progress import Rebuild
from etcd_operator.rules import bootstrap, healing, maintenance, recovery, roll, settle, volumes
from etcd_operator.rules import membership as rules
from etcd_operator.rules.outcome import steps
from tests.support.simulation.etcd import world
from tests.support.simulation.mutations import Mutations, everywhere

Rule = Callable[[Observation], Plan | None]
MUTATIONS = Mutations()
mutation = MUTATIONS.add


def instead_of(stack: ExitStack, rule: Rule, replacement: Rule | None) -> None:
    """Put another rule in the place of one, or none."""
    order = [replacement if r is rule else r for r in analyze.RULES]
    stack.enter_context(patch.object(analyze, "RULES", tuple(r for r in order if r is not None)))


@mutation
def remove_without_asking_for_a_quorum(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "quorum_without", lambda *_: True))


@mutation
def restart_without_asking_for_a_quorum(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "serves_without", lambda *_: True))
    everywhere(stack, preconditions.unmet, _unless(RestartMember, preconditions.unmet))
    instead_of(stack, roll.roll, lambda seen: _restart_outdated(seen, 1))


@mutation
def restart_two_at_once(stack: ExitStack) -> None:
    everywhere(stack, preconditions.unmet, _unless(RestartMember, preconditions.unmet))
    instead_of(stack, roll.roll, lambda seen: _restart_outdated(seen, 2))


@mutation
def promote_before_it_has_caught_up(stack: ExitStack) -> None:
    everywhere(stack, rules.caught_up, lambda seen, member: True)


@mutation
def restart_the_leader_as_any_other(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "must_hand_over", lambda *_: False))


@mutation
def add_before_the_lost_one_is_removed(stack: ExitStack) -> None:
    def add(seen: Observation) -> Plan | None:
        lost = next((m for m in seen.members if m.volume is Volume.GONE and not m.alive), None)
        return None if lost is None else steps("Replacing", "", AddLearner(lost.pod, peer_url(seen, lost.ordinal)))

    instead_of(stack, rules.replace_lost_member, add)


@mutation
def take_a_member_that_is_down_for_lost(stack: ExitStack) -> None:
    everywhere(stack, rules.is_lost, lambda member: bool(member.pod) and not member.alive)


@mutation
def delete_claims_of_members_that_are_to_go(stack: ExitStack) -> None:
    def drop(seen: Observation) -> Plan | None:
        left = [c for c in seen.claims if c.ordinal >= seen.spec.size and not c.terminating]
        actions = [Delete("v1", "PersistentVolumeClaim", seen.key.namespace, c.name, c.uid) for c in left]
        return steps("Resizing", "", *actions) if left and seen.known else rules.shrink(seen)

    instead_of(stack, rules.shrink, drop)


@mutation
def scale_the_pods_before_the_members(stack: ExitStack) -> None:
    everywhere(stack, membership.replicas, lambda seen: seen.spec.size)


@mutation
def trust_the_late_caches(stack: ExitStack) -> None:
    everywhere(stack, preconditions.unmet, lambda call, seen: "")
    everywhere(stack, preconditions.done, lambda call, seen: False)


@mutation
def never_write_the_members_down_again(stack: ExitStack) -> None:
    original = analyze._upkeep

    def upkeep(seen: Observation, *rest: Any) -> tuple[Step, ...]:
        return tuple(
            s for s in original(seen, *rest)
            if seen.record is None or not (isinstance(s.action, Apply) and s.action.object["kind"] == "ConfigMap")
        )  # fmt: skip

    stack.enter_context(patch.object(analyze, "_upkeep", upkeep))


@mutation
def let_any_member_start_without_data(stack: ExitStack) -> None:
    def initial(seen: Observation) -> tuple[tuple[str, str], ...]:
        return tuple((m.pod, m.url) for m in sorted(seen.members, key=lambda m: m.ordinal))

    everywhere(stack, membership._initial, initial)


@mutation
def form_a_new_cluster_where_the_list_was_lost(stack: ExitStack) -> None:
    def fresh(seen: Observation) -> record.Record:
        if seen.record is None and not seen.known:
            return record.Record(tuple((seen.pod_name(i), peer_url(seen, i)) for i in range(seen.spec.size)))
        return original(seen)

    original = membership.next_record
    everywhere(stack, original, fresh)


@mutation
def delete_pods_that_do_not_answer(stack: ExitStack) -> None:
    def impatient(seen: Observation) -> Plan | None:
        """As earlier operators did: all members down is a disaster, begin anew."""
        if seen.known or not seen.bootstrapped or not seen.pods:
            return None
        claims = [Delete("v1", "PersistentVolumeClaim", seen.key.namespace, c.name, c.uid) for c in seen.claims]
        pods = [Delete("v1", "Pod", seen.key.namespace, p.name, p.uid) for p in seen.pods]
        return steps("Recreating", "", *claims, *pods)

    instead_of(stack, bootstrap.await_quorum, impatient)


@mutation
def add_on_a_volume_with_former_data(stack: ExitStack) -> None:
    everywhere(stack, rules.unclean, lambda seen, pod: False)


@mutation
def keep_a_learner_that_never_starts(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Member, "silent_long", property(lambda member: False)))


@mutation
def rebuild_a_quorum_that_is_only_silent(stack: ExitStack) -> None:
    def impatient(seen: Observation) -> Plan | None:
        held = seen.record.held if seen.record is not None else {}
        if seen.known or seen.progress.rebuild is not None or not held or seen.spec.recovery.quorum_loss != "Rebuild":
            return recovery.rebuild(seen)
        pod, kept = next(iter(held.items()))
        one = Rebuild(id="x", stage="Stopping", survivor=pod, member=kept.id, volume=kept.volume, before=0, lost=())
        now = msgspec.structs.replace(seen.progress, rebuild=one)
        return recovery._write(seen, now, Reason("Rebuilding", ""))

    instead_of(stack, recovery.rebuild, impatient)


@mutation
def leave_spoiled_data_where_it_is(stack: ExitStack) -> None:
    instead_of(stack, healing.replace_spoiled_member, None)


@mutation
def clear_the_alarm_without_making_room(stack: ExitStack) -> None:
    def clear(seen: Observation) -> Plan | None:
        full = [a for a in seen.alarms if a.name == NOSPACE]
        return steps("MakingRoom", "", *(Disarm(a) for a in full)) if full else None

    instead_of(stack, maintenance.heal_no_space, clear)


@mutation
def never_look_again_by_itself(stack: ExitStack) -> None:
    original = analyze.analyze
    stack.enter_context(_operator(analyze=lambda seen: msgspec.structs.replace(original(seen), look_again=None)))


@mutation
def write_at_every_look(stack: ExitStack) -> None:
    def restless(seen: Observation) -> Plan:
        plan = original(seen)
        return msgspec.structs.replace(plan, status={**plan.status, "phase": f"Running since {seen.now}"})

    original = analyze.analyze
    assert settle.settle in analyze.RULES
    stack.enter_context(_operator(analyze=restless))


@mutation
def let_all_volumes_grow_at_once(stack: ExitStack) -> None:
    def grow(seen: Observation) -> Plan | None:
        size = str(seen.spec.storage.size)
        small = [c for c in seen.claims if c.requested < to_bytes(size) and not c.terminating]
        return steps("GrowingVolumes", "", *(GrowClaim(c.name, c.uid, size) for c in small)) if small else None

    everywhere(stack, preconditions.unmet, _unless(GrowClaim, preconditions.unmet))
    order = [grow if r is volumes.grow_volumes else r for r in analyze.BESIDE]
    stack.enter_context(patch.object(analyze, "BESIDE", tuple(order)))


@mutation
def leave_the_next_volumes_small(stack: ExitStack) -> None:
    instead_of(stack, volumes.renew_stateful_set, None)


@mutation
def renew_the_stateful_set_together_with_its_pods(stack: ExitStack) -> None:
    def renew(seen: Observation) -> Plan | None:
        plan = volumes.renew_stateful_set(seen)
        made = seen.stateful_set
        if plan is None or not plan.steps or made is None:
            return plan
        return steps("Renewing", "", Delete("apps/v1", "StatefulSet", seen.key.namespace, seen.key.name, made.uid))

    instead_of(stack, volumes.renew_stateful_set, renew)


@mutation
def take_a_new_claim_uid_for_lost_data(stack):
    everywhere(stack, evidence._new_volume_is_empty, lambda seen, pod: True)


@mutation
def restart_pods_on_terminating_claims(stack):
    everywhere(stack, evidence.holds_last_copy, lambda seen, pod: False)


@mutation
def say_nothing_about_terminating_claims(stack):
    everywhere(stack, report._endangered_claims, lambda seen: [])


@mutation
def report_health_during_an_outage(stack):
    everywhere(stack, report._outage, lambda seen: Condition("Degraded", "False", "Healthy"))


@mutation
def stop_healing_after_an_invalid_edit(stack):
    everywhere(stack, accepted_spec.fallback, lambda resource: None)


@mutation
def create_objects_in_the_middle_of_an_import(stack):
    everywhere(stack, inventory.await_import, lambda resource, world: None)


def _unless(kind: type[Any], original: Callable[..., str]) -> Callable[..., str]:
    return lambda call, seen: "" if isinstance(call, kind) else original(call, seen)


def _restart_outdated(seen: Observation, at_once: int) -> Plan | None:
    pairs = [(p, m) for p in seen.pods if p.outdated and (m := seen.member_of(p.name)) is not None and not m.leader]
    if not pairs or seen.ephemeral:
        return roll.roll(seen)
    return steps("Rolling", "", *(RestartMember(p.name, p.uid, m.id) for p, m in pairs[:at_once]))


def _operator(**changes: Any) -> Any:
    """The operator's wiring with another part."""
    return patch.object(world, "OPERATOR", replace(OPERATOR, **changes))
