"""After any sequence of backups, losses, restores and promotions, the same manifest brings back all saved data."""

from collections import Counter

import pytest

from tests.support.lineage.databases import KeyValueStore, SearchEngine, TimeSeriesStore
from tests.support.lineage.sites import Sites
from tests.support.sampling import sampled

SEEDS_PER_RUN = 20
STEPS = 40
EVERYWHERE = {"loss", "loss during a recovery", "interruption", "recreation", "refused copy"}
REACHED = {
    KeyValueStore: {"promotion", "failback", "promoted, then lost", "old primary returns", "restore in place"},
    SearchEngine: {"recovery from several backups"},
    TimeSeriesStore: {"recovery from several backups", "kept for its coverage"},
}


@pytest.mark.parametrize("model", REACHED)
@pytest.mark.parametrize("first_seed", sampled(range(0, 3 * SEEDS_PER_RUN, SEEDS_PER_RUN), every=3))
def test_recovery_has_all_that_was_backed_up(model, first_seed):
    done = Counter()
    for seed in range(first_seed, first_seed + SEEDS_PER_RUN):
        sites = Sites(seed, model)
        try:
            sites.run(STEPS)
        except Exception as error:
            error.add_note(f"Seed {seed}, tick {sites.tick}")
            raise
        done += sites.done
    assert done.keys() >= EVERYWHERE | REACHED[model]
