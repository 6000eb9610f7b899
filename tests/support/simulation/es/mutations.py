"""Mutations that each remove one safeguard from the operator. The simulation must detect every one."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import replace
from typing import Any
from unittest.mock import patch

import msgspec
from elastic_transport import RoundRobinSelector

from common.control.objects import inventory
from common.control.objects.storage import GrowClaim
from common.control.outcome import step
from common.control.plan import Condition, Delete, Plan
from common.control.spec import accepted_spec
from common.kube.resource import POD
from es_operator import analyze
from es_operator.act import rollout as act_rollout
from es_operator.client import transport
from es_operator.objects.config_map import _files_in_use
from es_operator.objects.storage import group_pvcs, volume_bytes
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ClusterState, Health, VotingConfiguration
from es_operator.observation.node_shutdown import ShutdownRecord
from es_operator.observation.workloads import Pvc
from es_operator.operator import OPERATOR
from es_operator.rules import (
    bootstrap,
    cluster_settings,
    drain,
    hibernation,
    maintenance,
    node_shutdown,
    remediation,
    repair,
    rollout,
    rollout_predicates,
    scaling,
    shutdown_readiness,
    status,
    storage,
    upgrade,
    volume_move,
    voting,
)
from es_operator.rules.scaling import delete_empty_workloads
from tests.support.simulation.es import world
from tests.support.simulation.mutations import Mutations, patch_everywhere

Rule = Callable[[Observation], Plan | None]
MUTATIONS = Mutations()
mutation = MUTATIONS.add


def instead_of(stack: ExitStack, rule: Rule, replacement: Rule | None) -> None:
    """Replace a rule, or remove it if `replacement` is None."""
    assert rule in analyze.RULES
    order = [replacement if r is rule else r for r in analyze.RULES]
    stack.enter_context(patch.object(analyze, "RULES", tuple(r for r in order if r is not None)))


def without(stack: ExitStack, *names: str) -> None:
    """Disable these predicates of rollout_predicates.py."""
    assert set(names) <= {
        rule.__name__ for rule in (*rollout_predicates.CLUSTER_PREDICATES, *rollout_predicates.POD_PREDICATES)
    }
    for kind in ("CLUSTER_PREDICATES", "POD_PREDICATES"):
        left = tuple(rule for rule in getattr(rollout_predicates, kind) if rule.__name__ not in names)
        stack.enter_context(patch.object(rollout_predicates, kind, left))


# Restarts.


@mutation
def restart_the_next_before_the_last_is_back(stack: ExitStack) -> None:
    without(stack, "restart_in_progress", "node_missing", "pods_not_ready")


@mutation
def ask_all_nodes_in_turn(stack: ExitStack) -> None:
    stack.enter_context(patch.object(transport, "StickyNodeSelector", RoundRobinSelector))


@mutation
def leave_a_node_that_is_shut_out(stack: ExitStack) -> None:
    instead_of(stack, remediation.replace_rejected_nodes, None)
    instead_of(stack, repair.restart_stuck_nodes, None)


@mutation
def upgrade_without_looking_first(stack: ExitStack) -> None:
    patch_everywhere(stack, upgrade._refusal, lambda *_: None)
    stack.enter_context(patch.object(upgrade, "UPGRADE_CHECKS", ()))


@mutation
def wait_for_green_for_ever(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Health, "busy", property(lambda health: health.status != "green")))


@mutation
def restart_the_only_voter_of_two(stack: ExitStack) -> None:
    patch_everywhere(stack, rollout._transfer_vote, lambda *_: ())


@mutation
def trust_the_late_caches(stack: ExitStack) -> None:
    stack.enter_context(patch.object(act_rollout, "restart_blockers", lambda observed: {}))


@mutation
def leave_a_pod_that_cannot_start(stack: ExitStack) -> None:
    instead_of(stack, remediation.replace_broken_pods, None)
    instead_of(stack, repair.restart_stuck_nodes, None)


@mutation
def leave_allocation_on_primaries(stack: ExitStack) -> None:
    instead_of(stack, cluster_settings.enable_allocation, None)


@mutation
def leave_shutdown_records_behind(stack: ExitStack) -> None:
    stack.enter_context(patch.object(node_shutdown, "_is_needed", lambda *_: True))


@mutation
def stop_nodes_before_their_shutdown_is_complete(stack: ExitStack) -> None:
    patch_everywhere(stack, shutdown_readiness.shutdown_blocker, lambda *_: None)


@mutation
def take_every_shutdown_record_for_our_own(stack: ExitStack) -> None:
    stack.enter_context(patch.object(ShutdownRecord, "pod", property(lambda record: f"{record.reason} x".split()[1])))


# Node removal.


@mutation
def take_nodes_away_that_hold_shards(stack: ExitStack) -> None:
    stack.enter_context(patch.object(ClusterState, "copies_on", lambda *_: ()))


@mutation
def scale_down_by_applying(stack: ExitStack) -> None:
    patch_everywhere(stack, scaling.next_replicas, lambda observed, group: group.count)


@mutation
def take_masters_away_that_vote(stack: ExitStack) -> None:
    stack.enter_context(patch.object(VotingConfiguration, "may_vote", lambda *_: False))


@mutation
def take_an_exclusion_for_the_loss_of_the_vote(stack: ExitStack) -> None:
    stack.enter_context(
        patch.object(VotingConfiguration, "may_vote", lambda votes, name, node_id: name not in votes.names)
    )


@mutation
def leave_exclusions_from_voting_behind(stack: ExitStack) -> None:
    instead_of(stack, cluster_settings.clear_voting_exclusions, None)


@mutation
def leave_exclusions_from_allocation_behind(stack: ExitStack) -> None:
    def only_add(observed: Observation) -> Plan | None:
        return cluster_settings.reconcile_allocation_exclusions(observed) if drain.nodes_to_drain(observed) else None

    instead_of(stack, cluster_settings.reconcile_allocation_exclusions, only_add)


@mutation
def leave_empty_stateful_sets(stack: ExitStack) -> None:
    instead_of(stack, delete_empty_workloads, None)


# Pruning, imports and invalid edits.


@mutation
def restart_pods_whose_pvc_is_terminating(stack: ExitStack) -> None:
    async def delete(kubernetes, key, world, name, uid):
        await kubernetes.delete(POD, key.namespace, name, uid=uid)

    without(stack, "terminating_pvc_blocker")
    stack.enter_context(patch.object(act_rollout, "_delete_pod", delete))


@mutation
def hide_terminating_pvcs(stack: ExitStack) -> None:
    stack.enter_context(patch.object(status, "_at_risk", lambda observed: None))


@mutation
def report_an_outage_as_not_degraded(stack: ExitStack) -> None:
    stack.enter_context(patch.object(status, "_degraded", lambda *_: Condition("Degraded", "False", "AsExpected")))


@mutation
def leave_drained_pvcs_behind(stack: ExitStack) -> None:
    kept = tuple(rule for rule in analyze.INDEPENDENT_RULES if rule is not storage.delete_drained_pvcs)
    stack.enter_context(patch.object(analyze, "INDEPENDENT_RULES", kept))


@mutation
def stop_healing_after_an_invalid_edit(stack: ExitStack) -> None:
    patch_everywhere(stack, accepted_spec.fallback, lambda resource: None)


@mutation
def create_objects_during_an_import(stack: ExitStack) -> None:
    patch_everywhere(stack, inventory.await_import, lambda *_: None)


@mutation
def forget_the_version_with_the_crd(stack: ExitStack) -> None:
    stack.enter_context(patch.object(Observation, "surviving_record", property(lambda observed: observed.record)))


# Windows, hibernation and volume moves.


@mutation
def restart_outside_the_window(stack: ExitStack) -> None:
    without(stack, "window_closed")
    patch_everywhere(stack, maintenance.window_closed, lambda observed: None)


@mutation
def hibernate_while_a_pvc_is_terminating(stack: ExitStack) -> None:
    patch_everywhere(stack, hibernation.pvcs_lost_by_stopping, lambda observed: [])


@mutation
def replace_a_volume_that_has_shards(stack: ExitStack) -> None:
    def only_the_vote(observed: Observation, pvc: Pvc) -> Plan | None:
        return voting.release_vote(observed, pvc.node)

    patch_everywhere(stack, volume_move.await_replacement, only_the_vote)


@mutation
def replace_the_volume_of_a_voter(stack: ExitStack) -> None:
    stack.enter_context(patch.object(volume_move, "release_vote", lambda observed, name: None))


# Bootstrap, storage and reconciliation.


@mutation
def let_a_new_cluster_form_at_any_time(stack: ExitStack) -> None:
    patch_everywhere(stack, bootstrap.initial_masters, lambda observed: observed.layout.masters)


@mutation
def forget_pods_without_a_stateful_set(stack: ExitStack) -> None:
    patch_everywhere(stack, scaling._orphaned_replicas, lambda *_: 0)


@mutation
def renew_the_stateful_set_together_with_its_pods(stack: ExitStack) -> None:
    def renew(observed: Observation) -> Plan | None:
        plan = storage.recreate_stateful_set(observed)
        if plan is None:
            return None
        made: Any = plan.steps[0].action
        return step(Delete("apps/v1", "StatefulSet", observed.key.namespace, made.name, made.uid), why="")

    instead_of(stack, storage.recreate_stateful_set, renew)


@mutation
def leave_the_next_volumes_small(stack: ExitStack) -> None:
    instead_of(stack, storage.recreate_stateful_set, None)


@mutation
def let_all_volumes_grow_at_once(stack: ExitStack) -> None:
    def grow(observed: Observation) -> Plan | None:
        small = [
            GrowClaim(c.name, c.uid, str(g.node_set.storage.size))
            for g in observed.layout.groups for c in group_pvcs(observed, g) if c.may_grow(volume_bytes(g))
        ]  # fmt: skip
        return step(*small, why="") if small else None

    order = [grow if r is storage.expand_volumes else r for r in analyze.INDEPENDENT_RULES]
    stack.enter_context(patch.object(analyze, "INDEPENDENT_RULES", tuple(order)))


@mutation
def forget_the_settings_of_nodes_that_have_yet_to_restart(stack: ExitStack) -> None:
    patch_everywhere(stack, _files_in_use, lambda observed: {})


@mutation
def never_look_again_by_itself(stack: ExitStack) -> None:
    _analyzing(stack, lambda plan, observed: msgspec.structs.replace(plan, requeue_after=None))


@mutation
def write_at_every_look(stack: ExitStack) -> None:
    _analyzing(
        stack,
        lambda plan, observed: msgspec.structs.replace(plan, status={**plan.status, "phase": f"Since {observed.now}"}),
    )


def _analyzing(stack: ExitStack, change: Callable[[Plan, Observation], Plan]) -> None:
    """Apply `change` to every plan that the operator makes."""
    changed = replace(OPERATOR, analyze=lambda observed: change(OPERATOR.analyze(observed), observed))
    stack.enter_context(patch.object(world, "OPERATOR", changed))
