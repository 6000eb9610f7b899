"""Seeds of random faults that break no invariant. `python -m tests.world` runs many more."""

import pytest

from tests.support.simulation.scenario import run_seed
from tests.world.__main__ import SCENARIOS, replay_command

FIRST_SEEDS = [(name, "", 100, [0, 1]) for name in SCENARIOS]
"""The scenario, its only faults (all if none is named), the number of steps, and the seeds."""
DETECTING_SEEDS = [
    ("etcd", "", 60, [0, 1, 3, 4, 7]),
    ("etcd", "back_up_and_restore resize write_burst", 60, [0]),
    ("etcd", "delete_all_but_pvcs fill_space", 60, [1]),
    ("etcd", "delete_all_but_pvcs lose_volume resize", 60, [10]),
    ("etcd", "edit_template write_burst heal_network node_back", 60, [0]),
    ("etcd", "expand_storage move_volumes", 60, [0]),
    ("etcd", "expand_storage write_burst", 60, [9]),
    ("etcd", "lose_volume corrupt_data resize", 60, [2, 3]),
    ("etcd", "partition_network heal_network edit_template", 60, [3]),
    ("etcd", "prune_pvcs edit_template", 60, [0]),
    ("etcd", "resize delete_all_but_pvcs", 60, [22]),
    ("etcd", "resize slow_member write_burst", 60, [0, 2, 5]),
    ("etcd", "toggle_window edit_template", 60, [2]),
    ("es", "", 60, [0, 1]),
    ("es", "change_version crash_node node_back resume", 60, [17]),
    ("es", "change_version create_index", 60, [7]),
    ("es", "change_version delete_crd add_set", 60, [5]),
    ("es", "change_version kill_pod rename_set node_down", 60, [123]),
    ("es", "edit_template create_index kill_operator", 60, [0, 1, 7]),
    ("es", "edit_template node_back", 60, [3]),
    ("es", "edit_template node_back create_index resume", 250, [10]),
    ("es", "edit_template prune_pvcs", 60, [0, 2]),
    ("es", "edit_template use_shutdown_api", 60, [3]),
    ("es", "expand_storage", 60, [0]),
    ("es", "export_and_import resize create_index", 60, [3]),
    ("es", "invalid_edit resize", 60, [10]),
    ("es", "move_volumes", 60, [0]),
    ("es", "move_volumes create_index", 60, [0]),
    ("es", "rename_set kill_pod node_back", 60, [2]),
    ("es", "resize create_index rename_set", 60, [0, 4]),
    ("es", "resize kill_pod node_back", 60, [8]),
    ("es", "resize orphan_set create_index", 60, [2]),
    ("es", "toggle_hibernation prune_pvcs", 60, [0]),
    ("es", "toggle_unknown_setting kill_pod", 60, [0]),
    ("es", "toggle_window edit_template node_back delete_index resume", 100, [10]),
    ("es", "use_shutdown_api", 60, [1]),
]
"""Each of these broke an invariant when a safeguard was removed from the operator.

A change to the rules or to the simulation changes what a seed does. If a mutation of tests/mutations then survives,
apply it, and search with `python -m tests.world <scenario> --faults <names> --steps 60`.
"""
RUNS = [(name, faults, steps, seed) for name, faults, steps, seeds in FIRST_SEEDS + DETECTING_SEEDS for seed in seeds]


@pytest.mark.parametrize(("name", "faults", "steps", "seed"), RUNS)
async def test_seed_breaks_no_invariant(name, faults, steps, seed):
    print(f"For the trace, run: {replay_command(name, seed, steps, faults.split())}")
    await run_seed(SCENARIOS[name].focused(*faults.split()), seed, steps)
