"""Fakes of the programs of Prometheus's Jobs. A volume holds a frozen set of samples."""

from urllib.parse import urlsplit

import msgspec

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.formats.result import BaseResult
from common.features.backups.lineage.model import Branch, Inventory, decode_ancestry
from common.features.backups.programs.list_program import search_result
from common.sdk import timestamp
from common.sdk.recovery import Lineage
from common.testing.kubernetes.pods import ProcessExit
from common.text import epoch
from prom_operator.backup.job_results import (
    RestoredPart,
    RestoreResult,
    RestoreSource,
    SnapshotResult,
    SnapshotSummary,
)
from prom_operator.backup.jobs.backup import STARTUP_TIMEOUT_SECONDS
from prom_operator.backup.observation import FALLBACK, ROLE_LABEL

RETRY_SECONDS = 5.0
TRANSFER_SECONDS = 30.0


def encoded(result):
    return msgspec.json.encode(result).decode()


def failure(reason, code=1):
    return ProcessExit(encoded(BaseResult(reason=reason, message=reason)), code)


class FakeJobs:
    def __init__(self, kubernetes):
        self.kubernetes = kubernetes
        self.bucket = {}
        self.listed = []
        self.branches = set()
        self.unused_restores = set()
        """The samples that restores have written. A server that has run has more."""
        self.backfill_failure = ""

    def run(self, pod):
        program = getattr(self, pod.container["name"].replace("-", "_"))
        return encoded((yield from program(pod)))

    def snapshot(self, pod):
        if pod.labels.get(ROLE_LABEL) == FALLBACK:  # the histories count as equal, so the chosen replica has its turn
            return SnapshotResult()
        name = urlsplit(pod.option("url")).hostname.partition(".")[0]
        deadline = self.kubernetes.now + STARTUP_TIMEOUT_SECONDS
        while (server := self.kubernetes.pods.get(name)) is None or not server.ready:
            if self.kubernetes.now >= deadline:
                raise failure("PrometheusUnreachable")
            yield RETRY_SECONDS
        samples = pod.volume.data
        yield TRANSFER_SECONDS
        if not server.running:
            raise failure("GaveWay")
        key = f"{pod.option('prefix')}/{pod.name}.tar"
        self.bucket[key] = samples
        self._record(pod, key)
        taken = SnapshotSummary(key, timestamp(self.kubernetes.now), 1, 1000, int(self.kubernetes.now * 1000), "")
        return SnapshotResult(bucket="backups", shard=int(pod.option("shard") or 0), taken=taken, newest=(taken,))

    def backups(self, pod):
        yield RETRY_SECONDS
        return BaseResult()

    def _record(self, pod, key):
        uid = pod.option("owner-uid")
        prefix, _, shard = pod.option("prefix").rpartition("/shard-")
        time = timestamp(self.kubernetes.now)
        self.listed.append(
            StoredSnapshot(name=key, key=key, prefix=prefix, time=time, state=COMPLETE, owner_uid=uid, shard=int(shard))
        )
        if (ancestry := decode_ancestry(pod.option("ancestry"))) is not None:
            self.branches.add(Branch(owner=Owner(uid=uid), ancestry=ancestry))

    def restore(self, pod):
        yield TRANSFER_SECONDS
        replaceable = "--replace" in pod.container["args"] and pod.volume.data in self.unused_restores
        if pod.volume.data is not None and not replaceable:
            raise failure("VolumeNotEmpty", code=2)
        key = pod.option("key") or self._newest_key(pod)
        if key is None:
            return RestoreResult(shard=int(pod.option("shard")))
        pod.volume.data = self.bucket[key]
        self.unused_restores.add(pod.volume.data)
        chosen = next(one for one in self.listed if one.key == key)
        end = int(epoch(chosen.time)) * 1000
        part = RestoredPart(key, chosen.time, end - 1000, end)
        lineage = Lineage(Inventory(backups=tuple(self.listed), branches=tuple(self.branches)))
        ancestry = lineage.ancestry_from(chosen, timestamp(self.kubernetes.now))
        return RestoreResult(key=key, shard=int(pod.option("shard") or 0), parts=(part,), ancestry=ancestry)

    def backfill(self, pod):
        yield TRANSFER_SECONDS
        if self.backfill_failure:
            raise failure(self.backfill_failure, code=2)
        earlier = [one for one in self.listed if one.time < pod.option("before")]
        pod.volumes["target"].data |= self.bucket[earlier[-1].key]
        return RestoreResult(key=earlier[-1].key)

    def _newest_key(self, pod):
        """Unlike the real program, this reads only the first source and fills no gaps."""
        stored = [one for one in self.listed if one.shard == int(pod.option("shard") or 0)]
        if pod.option("source"):
            if self.listed and not stored:
                return None  # an added shard starts empty
            source = msgspec.json.decode(pod.option("source"), type=RestoreSource)
            ids = source.ids or [pod.option("owner-uid")]
            stored = [one for one in stored if one.prefix == source.prefix] or stored
            stored = [one for one in stored if one.owner_uid in ids] or (stored if pod.option("owner-uid") else [])
        if not stored:
            raise failure("SnapshotMissing", code=2)
        return stored[-1].key

    def copy_volume(self, pod):
        samples = pod.volumes["source"].data
        yield RETRY_SECONDS
        if "--check-only" not in pod.container["args"]:
            pod.volumes["target"].data = samples
        return BaseResult()

    def check_room(self, pod):
        yield RETRY_SECONDS
        return BaseResult()

    def list_snapshots(self, pod):
        yield RETRY_SECONDS
        listed = (one for one in self.listed if one.prefix == pod.option("prefix"))
        inventory = Inventory(backups=tuple(listed), branches=tuple(self.branches))
        return search_result(inventory, pod.option("prefix"), pod.option("owner-uid"), pod.option("running-since"))
