"""A model of the clusters of a class, on which the pure decision of a rollout runs."""

from uuid import UUID

import msgspec
from msgspec.structs import replace

from common.control.key import Key
from common.features.classes.rollout import Rollout, RolloutStatus
from common.features.classes.waves.census import Census
from common.features.classes.waves.decision import admitted_uids, decide
from common.features.classes.waves.report import rolled_out
from common.features.classes.waves.summary import ClusterSummary, Health

START = 1_800_000_000.0
SOAK = 600
DEADLINE = 1800
REVISIONS = {
    "old": {"version": 1},
    "new": {"version": 2},
    "fixed": {"version": 3},
    "backups": {"version": 1, "snapshots": 1},
    "bucket": {"version": 1, "snapshots": 2, "backups": 2},
    "credentials": {"version": 1, "backups": 1},
    "both": {"version": 2, "snapshots": 1},
}
WAVES = [{"name": name, "selector": {"matchLabels": {"stage": name}}} for name in ("dev", "staging")]


class Fleet:
    """Clusters are named `<namespace>/<name>`, and their namespace is also the value of their label `stage`."""

    def __init__(self, names, **rollout):
        self.now = START
        self.revision = "old"
        self.status = RolloutStatus()
        self.clusters = {}
        self._names = {}
        self.configure(**rollout)
        for name in names.split():
            self.create(name)
        self.reconcile()

    def configure(self, **rollout):
        self.rollout = msgspec.convert({"waves": WAVES, **rollout}, Rollout)

    def create(self, name, **facts):
        uid = str(UUID(int=len(self._names)))
        self._names[uid] = name
        self.clusters[name] = ClusterSummary(
            key=Key("EtcdCluster", *name.split("/")),
            uid=uid,
            created=self.now,
            labels={"stage": name.partition("/")[0]},
            revision=self.status.stable_revision or self.revision,
            **facts,
        )

    def set(self, name, **facts):
        self.clusters[name] = replace(self.clusters[name], **facts)

    def summaries(self):
        for cluster in self.clusters.values():
            before, after = ({**REVISIONS[one], **cluster.own_values} for one in (cluster.revision, self.revision))
            yield replace(cluster, changes=frozenset(f for f in {*before, *after} if before.get(f) != after.get(f)))

    def decide(self):
        """Nothing survives but the stored status, as after a restart of the operator."""
        stored = msgspec.json.decode(msgspec.json.encode(self.status), type=RolloutStatus)
        self.census = Census(self.rollout, self.revision, stored, self.summaries())
        self.decision = decide(self.census, stored, self.now)
        self.status = self.decision.status
        self.condition = rolled_out(self.census, self.status)

    def admitted(self):
        behind = (one for one in self.clusters.values() if one.revision != self.revision)
        return [one.name for one in behind if one.uid in admitted_uids(self.status)]

    def reconcile(self, seconds=0):
        """Return the clusters that take the revision."""
        self.now += seconds
        self.decide()
        admitted = self.admitted()
        for name in admitted:
            self.set(name, revision=self.revision, health=Health.BUSY, reason="")
        return admitted

    def edit(self, revision):
        self.revision = revision
        return self.reconcile(1)

    def report(self, name, health, reason=""):
        self.set(name, health=health, reason=reason)
        return self.reconcile(1)

    def finish(self, *names):
        for name in names:
            self.set(name, health=Health.SETTLED, reason="")
        return self.reconcile(1)

    def finish_and_soak(self, *names):
        return self.finish(*names) + self.reconcile(SOAK)

    @property
    def states(self):
        return {self._names[entry.uid]: entry.state for entry in self.status.clusters}

    @property
    def message(self):
        """The message of the condition, with names in place of UIDs."""
        message = self.condition.message
        for uid, name in self._names.items():
            message = message.replace(uid, name)
        return message
