"""Two sites with the same manifests in Git, and everything that can happen to their clusters.

The clusters are models. Claims, uploads, retention, the search and the decision are the code that the Jobs run.
"""

import json
import random
import uuid
from collections import Counter
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass

from msgspec.structs import replace

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.decision import Action, Intent, decide, pieces
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Ancestry, Branch
from common.features.backups.lineage.store import claim_prefix, hand_over_prefix, read_inventory, record_branch
from common.features.backups.programs.catalog import add_snapshot, index_objects, upload_object
from common.features.backups.programs.entrypoint import UploadRequest
from common.features.backups.programs.list_program import described_snapshots, search_result
from common.storage.failure import PREFIX_TAKEN, Failure
from common.storage.transfer.storage import BucketConfig
from common.text import timestamp
from tests.support.lineage.bucket import Killed, MemoryBucket
from tests.support.lineage.databases import KeyValueStore

OTHER = {"db": "dr", "dr": "db"}


@dataclass
class Cluster:
    owner: Owner
    database: KeyValueStore
    ancestry: Ancestry | None = None
    former_owners: tuple = ()
    has_backup: bool = False


class Sites:
    def __init__(self, seed, model):
        self.rng = random.Random(seed)
        self.model = model
        self.tick = 100
        self.done = Counter()
        first, second = (MemoryBucket(name, self.now) for name in ("first", "second"))
        self.buckets = {"nightly": first, "hourly": self.rng.choice([first, second])}
        self.standbys = set()
        """The sites whose manifest follows the other site."""
        self.primary = Cluster(self.new_owner("db"), model())

    def now(self):
        return 1_800_000_000 + 60 * self.tick

    def new_id(self):
        return str(uuid.UUID(int=self.rng.getrandbits(128)))

    def new_owner(self, site):
        return Owner(uid=self.new_id(), namespace="ns", name=site, cluster_id=self.new_id()[:16])

    def run(self, steps):
        actions = [self.back_up] * 5 + [self.lose] * 2 + [self.recreate, self.lose_disk, self.make_copy]
        if self.model is KeyValueStore:
            actions += [self.restore_in_place, self.fail_over, self.fail_over]
        for _ in range(steps):
            self.tick += 1
            self.primary.database.write(self.rng, self.tick)
            self.rng.choice(actions)()
        self.tick += 1
        self.lose()

    @contextmanager
    def interruptible(self, bucket):
        bucket.steps_left = self.rng.randrange(9) if self.rng.random() < 0.3 else None
        try:
            yield
        except Killed:
            self.done["interruption"] += 1
        bucket.steps_left = None

    def back_up(self, schedule=None):
        """A named schedule is not interrupted. PrefixTaken fails the test."""
        cluster = self.primary
        name = schedule or self.rng.choice(list(self.buckets))
        bucket = self.buckets[name]
        contents, coverage = cluster.database.snapshot(name, self.tick)
        request = UploadRequest(
            place=BucketConfig(bucket=bucket.name),
            owner=cluster.owner,
            prefix=str(cluster.owner),
            schedule=name,
            count=1,
            ancestry=cluster.ancestry,
        )
        uploaded = []

        def upload():
            uploaded.append(upload_object(bucket, request, f"{name}.db", [json.dumps(contents).encode()], self.now()))
            return replace(uploaded[0], coverage=coverage)

        with nullcontext() if schedule else self.interruptible(bucket):
            claim_prefix(bucket, request.prefix, cluster.owner, cluster.former_owners, cluster.ancestry, self.now())
            _, _, kept, warning = add_snapshot(bucket, request, upload, self.now)
            assert len(kept) == 1 or warning.startswith("CoverageShrank"), "retention missed the cluster's own snapshot"
            self.done["kept for its coverage"] += len(kept) > 1
        if uploaded and bucket.size(f"{uploaded[0].key}.json"):
            cluster.database.backed_up(contents, coverage)
            cluster.has_backup = True

    def lose_disk(self):
        self.primary.database.lose_disk(self.rng)

    def change_ids(self, **ids):
        cluster = self.primary
        cluster.former_owners += (f"{cluster.owner.uid}/{cluster.owner.cluster_id}",)
        cluster.owner = replace(cluster.owner, **ids)

    def recreate(self):
        self.change_ids(uid=self.new_id())
        self.done["recreation"] += 1

    def restore_in_place(self):
        cluster = self.primary
        bucket = self.rng.choice(list(self.buckets.values()))
        inventory = self.inventory(bucket, cluster.owner.name)
        if inventory.backups:
            backup = self.rng.choice(inventory.backups)
            cluster.database.data = json.loads(bucket.read(backup.key))
            cluster.ancestry = Lineage(inventory).ancestry_from(backup, timestamp(self.now())).after(cluster.ancestry)
            self.change_ids(cluster_id=self.new_id()[:16])
            self.done["restore in place"] += 1

    def make_copy(self):
        """A restored cluster of another name has the primary's prefix in its spec."""
        bucket = self.buckets["nightly"]
        inventory = self.inventory(bucket, self.primary.owner.name)
        if inventory.backups:
            before = dict(bucket.objects)
            ancestry = Lineage(inventory).ancestry_from(inventory.backups[0], timestamp(self.now()))
            try:
                claim_prefix(bucket, str(self.primary.owner), self.new_owner("copy"), ancestry=ancestry)
            except Failure as refused:
                self.done["refused copy"] += refused.reason == PREFIX_TAKEN
            assert bucket.objects == before

    def inventory(self, bucket, site):
        prefix = f"ns/{site}"
        return read_inventory(bucket, prefix, described_snapshots(bucket, index_objects(bucket.list_(prefix)), prefix))

    def search(self, owner, *, promote=False):
        """Apply a site's manifest. Return the decision and the data that it leads to."""
        site = owner.name
        places = {bucket.name: (bucket, site) for bucket in self.buckets.values()}
        if site in self.standbys:
            places["followed"] = (self.buckets["hourly"], OTHER[site])
        intent = Intent(follows="followed" if site in self.standbys else "", promote=promote)
        full = {name: self.inventory(*place) for name, place in places.items()}
        reported = {name: search_result(inventory, "").inventory for name, inventory in full.items()}
        assert decide(intent, reported | {self.rng.choice(list(places)): None}).action is Action.WAIT
        for bucket in self.buckets.values():
            hand_over_prefix(bucket, str(owner), replace(owner, cluster_id=""))
        decision = decide(intent, reported, timestamp(self.now()))
        stored = {backup: places[name][0] for name, inventory in full.items() for backup in inventory.backups}
        found = pieces(decision.sources, list(stored))
        self.done["recovery from several backups"] += len(found) > 1
        data = {}
        for piece in found:
            contents = json.loads(stored[piece.backup].read(piece.backup.key))
            for part in piece.parts:
                values = [v for v in contents[part.name] if not part.ranges or any(a <= v < b for a, b in part.ranges)]
                data[part.name] = sorted([*data.get(part.name, ()), *values])
        return decision, data

    def start(self, owner, *, promote=False):
        """Start the next primary, which must have all that the previous one has backed up."""
        decision, data = self.search(owner, promote=promote)
        lost = self.primary.database
        assert decision.action is not Action.WAIT, decision
        assert not decision.left_out, decision
        assert lost.retained(data, self.tick) == lost.retained(lost.saved, self.tick)
        self.primary = Cluster(owner, self.model(data), decision.ancestry)
        if decision.action is Action.FOLLOW:
            self.primary.ancestry = replace(decision.ancestry, promoted=True)
            if self.rng.random() < 0.8:  # or else the notification never arrives
                self.notify()
        return decision.action

    def notify(self):
        cluster = self.primary
        old_site = OTHER[cluster.owner.name]
        record_branch(self.buckets["hourly"], f"ns/{old_site}", Branch(owner=cluster.owner, ancestry=cluster.ancestry))
        if self.rng.random() < 0.5:
            returned, _ = self.search(self.new_owner(old_site))
            assert returned.action is Action.WAIT, returned
            assert returned.promotion.owner.uid == cluster.owner.uid
            self.done["old primary returns"] += 1

    def lose(self):
        site = self.primary.owner.name
        while self.rng.random() < 0.3:
            with self.interruptible(self.buckets["hourly"]):
                self.search(self.new_owner(site))
            self.done["loss during a recovery"] += 1
        had_backup = self.primary.has_backup
        action = self.start(self.new_owner(site), promote=self.rng.random() < 0.5)
        assert action is Action.RESTORE or not had_backup
        self.done["promoted, then lost" if site in self.standbys else "loss"] += 1

    def fail_over(self):
        self.back_up("hourly")  # stands for the continuous backup
        self.tick += 1
        site = OTHER[self.primary.owner.name]
        self.standbys.add(site)
        assert self.start(self.new_owner(site), promote=True) is Action.FOLLOW
        self.done["failback" if site == "db" else "promotion"] += 1
