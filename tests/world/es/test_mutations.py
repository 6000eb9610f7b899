"""Every mutation of the Elasticsearch operator makes some seed violate an invariant."""

from __future__ import annotations

from dataclasses import replace

import pytest

from tests.support.simulation.es import faults, routine
from tests.support.simulation.es.mutations import MUTATIONS
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.invariants import InvariantViolation

pytestmark = pytest.mark.timeout(600)
FOCUS = {
    "ask_all_nodes_in_turn": (faults.change_version, faults.kill_pod, faults.rename_set, faults.node_down),
    "create_objects_during_an_import": (faults.export_and_import, faults.resize, faults.create_index),
    "forget_pods_without_a_stateful_set": (faults.resize, faults.orphan_set, faults.create_index),
    "forget_the_version_with_the_crd": (faults.change_version, faults.delete_crd, faults.add_set),
    "hibernate_while_a_pvc_is_terminating": (routine.toggle_hibernation, faults.prune_pvcs),
    "replace_a_volume_that_has_shards": (routine.move_volumes, faults.create_index),
    "replace_the_volume_of_a_voter": (routine.move_volumes,),
    "restart_outside_the_window": (routine.toggle_window, faults.edit_template),
    "leave_a_node_that_is_shut_out": (faults.change_version, faults.kill_pod, faults.crash_node),
    "restart_pods_whose_pvc_is_terminating": (faults.edit_template, faults.prune_pvcs),
    "stop_nodes_before_their_shutdown_is_complete": (faults.edit_template, faults.use_shutdown_api),
    "take_an_exclusion_for_the_loss_of_the_vote": (faults.resize, faults.kill_pod, faults.lose_volume),
    "take_every_shutdown_record_for_our_own": (faults.use_shutdown_api,),
    "trust_the_late_caches": (faults.edit_template, faults.create_index, faults.kill_operator),
    "upgrade_without_looking_first": (faults.change_version, faults.create_index),
}
"""The only faults to inject for mutations that the full mix of faults rarely exposes."""
KNOWN_SEEDS = {
    "ask_all_nodes_in_turn": 19,
    "forget_the_settings_of_nodes_that_have_yet_to_restart": 31,
    "leave_a_node_that_is_shut_out": 61,
    "restart_outside_the_window": 33,
    "restart_the_next_before_the_last_is_back": 20,
    "restart_the_only_voter_of_two": 63,
    "trust_the_late_caches": 11,
    "upgrade_without_looking_first": 27,
}
"""A seed that detects a mutation that few seeds do. It runs first; the others run if it no longer does."""


@pytest.mark.parametrize("name", MUTATIONS)
def test_mutation_is_detected(name: str) -> None:
    scenario = replace(ES, faults=dict.fromkeys(FOCUS[name], 1)) if name in FOCUS else ES
    error = MUTATIONS.first_failure(name, scenario, [KNOWN_SEEDS[name]] if name in KNOWN_SEEDS else [])
    assert isinstance(error, InvariantViolation), f"the mutation caused a crash, not an invariant violation: {error!r}"
