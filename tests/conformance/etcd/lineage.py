"""The fake etcd cluster, with the real lineage code of its Jobs on a directory. The snapshots' contents are fake."""

from contextlib import ExitStack, contextmanager
from types import SimpleNamespace
from unittest.mock import patch

import msgspec
from msgspec.structs import replace

from common.features.backups.programs.catalog import Catalog, write_manifest
from common.features.backups.programs.entrypoint import owner_from, request_from
from common.storage.backends import open_storage
from common.testing.kubernetes.pods import ProcessExit
from etcd_operator.backup.jobs import backup, listing
from etcd_operator.backup.jobs.lineage import ancestry_of
from etcd_operator.restore.jobs import restore
from etcd_operator.restore.result import Replay
from etcd_operator.standby.observation import FollowerReport
from etcd_operator.stream.jobs.format.store import StreamStore
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.etcd.jobs import SELECTION_SECONDS, Jobs, selection
from tests.support.storages import volume

STORAGE_USERS = ("common.features.backups.programs.list_program", "etcd_operator.restore.jobs.restore")
CLOCK_USERS = ("common.features.backups.lineage.store", "etcd_operator.backup.jobs.lineage")


class LineageJobs(Jobs):
    def __init__(self, kubernetes, clusters, folder):
        super().__init__(kubernetes, clusters)
        self.storage = open_storage(volume(folder / "bucket"))
        self._message = folder / "message"

    def run(self, pod):
        _, program, *arguments = pod.container["args"]
        if program != "list-snapshots" and arguments[0] not in ("choose", "notify"):
            return (yield from super().run(pod))
        yield SELECTION_SECONDS
        main = restore.main if program == "restore" else listing.main
        if main([*arguments, f"--termination-log={self._message}"]):
            raise ProcessExit(self._message.read_text())
        return self._message.read_text()

    def store(self, pod, process, values):
        options = backup.parser().parse_args(pod.container["args"][2:])
        owner = replace(owner_from(options), cluster_id=f"{process.data.cluster:x}")
        request = request_from(backup.SnapshotRequest, options, owner=owner)
        backup.claim(self.storage, request, owner)
        manifest = replace(
            super().store(pod, process, values),
            owner=owner,
            size=1,
            volume_bytes=request.volume_bytes or msgspec.UNSET,
        )
        self.storage.write(manifest.key, b"x")
        write_manifest(self.storage, manifest)
        return manifest

    def verify(self, bucket, key, manifest, query):
        return replace(selection(key, self.bucket[key]), time=manifest.time, volume_bytes=manifest.volume_bytes or 0)


class EtcdWithLineage(Etcd):
    def __init__(self, kubernetes, folder):
        super().__init__(kubernetes)
        self.jobs = LineageJobs(kubernetes, self.clusters, folder)
        self.is_writing = True
        self.unstartable = set()
        """The pods whose containers do not start, as while their volumes are being attached."""

    @contextmanager
    def connected(self):
        with super().connected(), ExitStack() as stack:
            for module in STORAGE_USERS:
                stack.enter_context(patch(f"{module}.open_storage", lambda *_, **__: self.jobs.storage))
            for module in CLOCK_USERS:
                stack.enter_context(patch(f"{module}.time", SimpleNamespace(time=self.api.now)))
            stack.enter_context(patch("etcd_operator.restore.jobs.select.verify_snapshot", self.jobs.verify))
            yield

    async def _report(self, address, port, *, fresh):
        """A follower has the primary's newest snapshot."""
        if (pod := self.kubernetes.pod_at(address)) is None:
            return None
        store = StreamStore(self.jobs.storage, pod.option("prefix"))
        manifest = max(Catalog.directly_under(store.bucket, store.prefix).good(), key=lambda one: one.taken)
        replay = Replay(
            prefix=store.prefix,
            timeline="1-a",
            revision=manifest.revision,
            time=manifest.time,
            cluster_id=manifest.owner.cluster_id,
            settings_digest="d",
        )
        data = selection(manifest.key, self.jobs.bucket[manifest.key])
        data = replace(data, replay=replay, ancestry=ancestry_of(store, manifest))
        return FollowerReport(data=data, lag_seconds=0, fresh=fresh)

    def _load_snapshot(self, key):
        """No acknowledged write is given up."""
        return self.jobs.bucket[key]

    def start(self, pod):
        if pod.name in self.unstartable and pod.container["name"] == "etcd":
            raise ProcessExit("the volume is not attached")
        super().start(pod)

    def write(self, value):
        """The client never stops, and whoever answers it must have all the data."""
        stored = self.read()
        assert stored is None or self.acknowledged <= set(stored), "a client was served without the data"
        return self.is_writing and super().write(value)
