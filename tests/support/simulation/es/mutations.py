"""Each lesson forgotten, one at a time: what the operator would be without it."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import replace
from typing import Any
from unittest.mock import patch

import msgspec
from elastic_transport import RoundRobinSelector

from common.control import accepted_spec, inventory
from common.control.plan import Condition, Delete, Plan
from common.kube.resource import POD
from es_operator import act, analyze, objects, report, steady, versions
from es_operator.calls import GrowClaim
from es_operator.health import Health
from es_operator.observation import Cluster, Observation
from es_operator.operator import OPERATOR
from es_operator.rules import bootstrap, claims, drain, heal, restart, roll, size, upgrade, upkeep, volumes
from es_operator.rules.outcome import step
from es_operator.votes import Votes
from tests.support.simulation.es import world
from tests.support.simulation.mutations import Mutations, everywhere

Rule = Callable[[Observation], Plan | None]
MUTATIONS = Mutations()
mutation = MUTATIONS.add


def instead_of(stack: ExitStack, rule: Rule, replacement: Rule | None) -> None:
    """Put another rule in the place of one, or none."""
    assert rule in analyze.RULES
    order = [replacement if r is rule else r for r in analyze.RULES]
    stack.enter_context(patch.object(analyze, "RULES", tuple(r for r in order if r is not None)))


def without(stack: ExitStack, *names: str) -> None:
    """Restart nodes without these rules of restart.py."""
    for kind in ("FOR_ALL", "FOR_ONE"):
        left = tuple(rule for rule in getattr(restart, kind) if rule.__name__ not in names)
        stack.enter_context(patch.object(restart, kind, left))


# Restarts.


@mutation
def restart_the_next_before_the_last_is_back(stack: ExitStack) -> None:
    without(stack, "another_restarts", "somebody_is_missing", "clients_are_not_served")


@mutation
def ask_all_nodes_in_turn(stack: ExitStack) -> None:
    stack.enter_context(patch.object(steady, "Steady", RoundRobinSelector))


@mutation
def leave_a_node_that_is_shut_out(stack: ExitStack) -> None:
    instead_of(stack, heal.replace_shut_out, None)


@mutation
def upgrade_without_looking_first(stack: ExitStack) -> None:
    everywhere(stack, versions.objection, lambda *_: "")
    stack.enter_context(patch.object(upgrade, "CHECKS", ()))


@mutation
def wait_for_green_for_ever(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Health, "settled", property(lambda health: health.status == "green")))


@mutation
def restart_the_only_voter_of_two(stack: ExitStack) -> None:
    everywhere(stack, roll._hand_over, lambda *_: ())


@mutation
def trust_the_late_caches(stack: ExitStack) -> None:
    stack.enter_context(patch.object(act, "holds", lambda seen: {}))


@mutation
def leave_a_pod_that_cannot_start(stack: ExitStack) -> None:
    instead_of(stack, heal.replace_broken, None)


@mutation
def leave_allocation_on_primaries(stack: ExitStack) -> None:
    instead_of(stack, upkeep.allow_allocation, None)


# Taking nodes away.


@mutation
def take_nodes_away_that_hold_shards(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Cluster, "copies_on", lambda *_: ()))


@mutation
def scale_down_by_applying(stack: ExitStack) -> None:
    everywhere(stack, size.replicas_now, lambda seen, group: group.count)


@mutation
def take_masters_away_that_vote(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Votes, "held_by", lambda *_: False))


@mutation
def take_an_exclusion_for_the_loss_of_the_vote(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Votes, "held_by", lambda votes, name, node_id: name not in votes.names))


@mutation
def leave_exclusions_from_voting_behind(stack: ExitStack) -> None:
    instead_of(stack, upkeep.let_vote_again, None)


@mutation
def leave_exclusions_from_allocation_behind(stack: ExitStack) -> None:
    def only_add(seen: Observation) -> Plan | None:
        return upkeep.exclude_what_leaves(seen) if drain.to_drain(seen) else None

    instead_of(stack, upkeep.exclude_what_leaves, only_add)


@mutation
def leave_empty_stateful_sets(stack: ExitStack) -> None:
    instead_of(stack, drain.remove_empty, None)


# Pruning, imports and invalid edits.


@mutation
def restart_pods_whose_pvc_is_terminating(stack: ExitStack) -> None:
    async def delete(kubernetes, key, world, name, uid):
        await kubernetes.delete(POD, key.namespace, name, uid=uid)

    without(stack, "claims_in_deletion")
    stack.enter_context(patch.object(act, "_delete", delete))


@mutation
def hide_terminating_pvcs(stack: ExitStack) -> None:
    stack.enter_context(patch.object(report, "_at_risk", lambda seen: None))


@mutation
def report_an_outage_as_not_degraded(stack: ExitStack) -> None:
    stack.enter_context(patch.object(report, "_degraded", lambda *_: Condition("Degraded", "False", "AsExpected")))


@mutation
def leave_drained_pvcs_behind(stack: ExitStack) -> None:
    kept = tuple(rule for rule in analyze.BESIDE if rule is not claims.delete_drained_claims)
    stack.enter_context(patch.object(analyze, "BESIDE", kept))


@mutation
def stop_healing_after_an_invalid_edit(stack: ExitStack) -> None:
    everywhere(stack, accepted_spec.fallback, lambda resource: None)


@mutation
def create_objects_during_an_import(stack: ExitStack) -> None:
    everywhere(stack, inventory.await_import, lambda *_: None)


@mutation
def forget_the_version_with_the_crd(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "surviving_record", property(lambda seen: seen.record)))


# The rest.


@mutation
def let_a_new_cluster_form_at_any_time(stack: ExitStack) -> None:
    everywhere(stack, bootstrap.initial_masters, lambda seen: seen.layout.masters)


@mutation
def forget_pods_without_a_stateful_set(stack: ExitStack) -> None:
    everywhere(stack, size._orphans, lambda *_: 0)


@mutation
def renew_the_stateful_set_together_with_its_pods(stack: ExitStack) -> None:
    def renew(seen: Observation) -> Plan | None:
        plan = volumes.renew_stateful_set(seen)
        if plan is None:
            return None
        made: Any = plan.steps[0].action
        return step(Delete("apps/v1", "StatefulSet", seen.key.namespace, made.name, made.uid), why="")

    instead_of(stack, volumes.renew_stateful_set, renew)


@mutation
def leave_the_next_volumes_small(stack: ExitStack) -> None:
    instead_of(stack, volumes.renew_stateful_set, None)


@mutation
def let_all_volumes_grow_at_once(stack: ExitStack) -> None:
    def grow(seen: Observation) -> Plan | None:
        small = [
            GrowClaim(c.name, c.uid, str(g.node_set.storage.size))
            for g in seen.layout.groups for c in volumes.claims_of(seen, g) if c.may_grow(volumes.size_of(g))
        ]  # fmt: skip
        return step(*small, why="") if small else None

    order = [grow if r is volumes.grow_volumes else r for r in analyze.BESIDE]
    stack.enter_context(patch.object(analyze, "BESIDE", tuple(order)))


@mutation
def forget_the_settings_of_nodes_that_have_yet_to_restart(stack: ExitStack) -> None:
    everywhere(stack, objects._files_in_use, lambda seen: {})


@mutation
def never_look_again_by_itself(stack: ExitStack) -> None:
    _analyzing(stack, lambda plan, seen: msgspec.structs.replace(plan, look_again=None))


@mutation
def write_at_every_look(stack: ExitStack) -> None:
    _analyzing(
        stack, lambda plan, seen: msgspec.structs.replace(plan, status={**plan.status, "phase": f"Since {seen.now}"})
    )


def _analyzing(stack: ExitStack, change: Callable[[Plan, Observation], Plan]) -> None:
    """The operator's wiring, with something changed in each plan."""
    changed = replace(OPERATOR, analyze=lambda seen: change(OPERATOR.analyze(seen), seen))
    stack.enter_context(patch.object(world, "OPERATOR", changed))
