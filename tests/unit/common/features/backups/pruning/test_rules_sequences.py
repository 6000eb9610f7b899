"""Whatever is pruned in a random lineage, and wherever that is killed, the living cluster recovers in the same way."""

from collections import Counter

import pytest

from common.features.backups.lineage.decision import Intent, decide, pieces
from common.features.backups.programs.backups_program import BackupFormat
from common.features.backups.programs.catalog import index_objects
from common.features.backups.programs.list_program import described_snapshots
from common.features.backups.programs.pruning import PruneFormat, removable_snapshots
from tests.support.lineage.databases import KeyValueStore, SearchEngine, TimeSeriesStore
from tests.support.lineage.sites import OTHER, Sites
from tests.support.pruning import Pruner, root_ca
from tests.support.sampling import sampled

__all__ = ["root_ca"]

SEEDS_PER_RUN = 6
FORMAT = BackupFormat(
    lambda bucket, at: list(described_snapshots(bucket, index_objects(bucket.list_(at.prefix)), at.prefix)),
    pruning=PruneFormat(lambda bucket, prefix: removable_snapshots(bucket, prefix, lambda _: True)),
)


class PrunedSites(Sites):
    """Each loss also checks the recovered data against a model that knows nothing of the lineage."""

    def __init__(self, seed, model, ca):
        super().__init__(seed, model)
        self._ca = ca

    def back_up(self, schedule=None):
        super().back_up(schedule)
        if self.rng.random() < 0.4:
            self.prune()

    def lose(self):
        if self.rng.random() < 0.1:
            self._ca.write_text(self.new_id())
        super().lose()
        if self.rng.random() < 0.3:
            self.prune()

    def search(self, owner, *, promote=False):
        """The first recovery after a move to another Kubernetes cluster asks for a branch."""
        decision, data = super().search(owner, promote=promote)
        if decision.promotion is None and any(source.tested for source in decision.left_out):
            raise AwaitsChoice
        return decision, data

    def prune(self):
        owner = self.primary.owner
        buckets = {bucket.name: bucket for bucket in self.buckets.values()}
        bucket = buckets.pop(self.rng.choice(sorted(buckets)))
        others = {name: self.inventory(other, owner.name) for name, other in buckets.items()}
        writers = sorted({backup.owner_uid for backup in self.inventory(bucket, owner.name).backups})
        fields = {"other_destinations": others, "abandoned": tuple(uid for uid in writers if self.rng.random() < 0.2)}
        pruner = Pruner(FORMAT, bucket, str(owner), self.now)
        before = self.recoveries(bucket, settled=not fields["abandoned"])
        records = {key for key in bucket.objects if "/." in key}
        plan = pruner.plan(owner.uid, **fields)
        for _ in pruner.prune_in_steps(owner.uid, **fields):
            assert self.recoveries(bucket, settled=not fields["abandoned"]) == before
            self.done["killed"] += 1
        assert self.recoveries(bucket, settled=not fields["abandoned"]) == before
        assert records <= bucket.objects.keys()
        assert not any(key.startswith(item.key) for key in bucket.objects for item in plan.deleted)
        self.done.update(verdict.reason.split(",")[0].split(".")[0] for verdict in plan.verdicts)

    def recoveries(self, pruned, *, settled):
        """Return what the manifest would get from all destinations, and from the pruned one alone."""
        site = self.primary.owner.name
        everywhere = {bucket.name: self.inventory(bucket, site) for bucket in self.buckets.values()}
        scopes = [(Intent(), {pruned.name: everywhere[pruned.name]}), (Intent(), everywhere)]
        if site in self.standbys:
            followed = {"followed": self.inventory(self.buckets["hourly"], OTHER[site])}
            scopes.append((Intent(follows="followed", promote=True), everywhere | followed))
        results = []
        for intent, destinations in scopes:
            decision = decide(intent, destinations)
            backups = [backup for inventory in destinations.values() for backup in inventory.backups]
            choice = (decision.action, [source.newest for source in decision.left_out]) if settled else None
            results.append((pieces(decision.sources, backups), decision.promotion, choice))
        return results


class AwaitsChoice(Exception):
    """The history ends, because the model's user chooses no branch."""


@pytest.mark.parametrize("model", [KeyValueStore, SearchEngine, TimeSeriesStore])
@pytest.mark.parametrize("first_seed", sampled(range(0, 4 * SEEDS_PER_RUN, SEEDS_PER_RUN), every=4))
def test_pruning_changes_no_recovery(model, first_seed, root_ca):
    done = Counter()
    for seed in range(first_seed, first_seed + SEEDS_PER_RUN):
        sites = PrunedSites(seed, model, root_ca)
        try:
            sites.run(40)
        except AwaitsChoice:
            pass
        except Exception as error:
            error.add_note(f"Seed {seed}, tick {sites.tick}")
            raise
        done += sites.done
    assert done.keys() >= {"killed", "A later cluster has replaced it", "You have abandoned it"}
