"""Three models of data: backed up whole, by index, and by time range.

Each keeps `saved`, which is what a recovery must bring back. It follows from the backups that were completed, without
any code of the lineage.
"""

from common.features.backups.coverage import WHOLE, Coverage, Part, merge_ranges


class KeyValueStore:
    """Like etcd and an SDK application."""

    def __init__(self, data=None):
        self.data = data or {}
        self.saved = dict(self.data)

    def write(self, rng, tick):
        self.data["data"] = [*self.data.get("data", ()), tick]

    def lose_disk(self, rng):
        """The member copies the data from its peers."""

    def snapshot(self, schedule, tick):
        return {"data": self.data.get("data", [])}, WHOLE

    def backed_up(self, contents, coverage):
        self.saved = contents

    def retained(self, data, tick):
        return {name: values for name, values in data.items() if values}


class SearchEngine(KeyValueStore):
    """Its hourly schedule saves only some indices, and its clients also delete indices."""

    def write(self, rng, tick):
        index = rng.choice(["orders-1", "orders-2", "customers", "logs"])
        if rng.random() < 0.15:
            self.data.pop(index, None)
        else:
            self.data[index] = [*self.data.get(index, ()), tick]

    def snapshot(self, schedule, tick):
        stem = "orders" if schedule == "hourly" else ""
        contents = {name: values for name, values in self.data.items() if name.startswith(stem)}
        return contents, Coverage(parts=tuple(map(Part, contents)), scope=(f"{stem}*",))

    def backed_up(self, contents, coverage):
        stem = coverage.scope[0].removesuffix("*")
        self.saved = {name: values for name, values in self.saved.items() if not name.startswith(stem)} | contents


class TimeSeriesStore(KeyValueStore):
    """Its two replicas never copy from each other."""

    RETENTION_TICKS = 40

    def __init__(self, data=None):
        super().__init__(data)
        self.replicas = [list(self.data.get("shard-0", ())) for _ in range(2)]

    def write(self, rng, tick):
        for samples in self.replicas:
            samples.append(tick)

    def lose_disk(self, rng):
        rng.choice(self.replicas).clear()

    def snapshot(self, schedule, tick):
        contents = self.retained({"shard-0": max(self.replicas, key=len)}, tick)
        ranges = merge_ranges((sample, sample + 1) for sample in contents["shard-0"])
        return contents, Coverage(parts=(Part("shard-0", ranges, horizon=tick - self.RETENTION_TICKS),))

    def backed_up(self, contents, coverage):
        self.saved = {"shard-0": sorted({*self.saved.get("shard-0", ()), *contents["shard-0"]})}

    def retained(self, data, tick):
        return {"shard-0": [sample for sample in data.get("shard-0", ()) if sample >= tick - self.RETENTION_TICKS]}
