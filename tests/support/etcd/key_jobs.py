"""A real etcd with a continuous backup, and the Job programs that read its keys."""

import itertools
import json
import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import msgspec
from aetcd import rpc

from common.features.backups.one_time.target import RecoveryTarget
from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from etcd_operator.keys.history_format import HistoryQuery
from etcd_operator.keys.jobs import restore
from etcd_operator.keys.jobs.history import History
from etcd_operator.keys.selection import KeySelection
from tests.support.etcd.history import FAST_ELECTION, TIMEOUT_SECONDS, Client, restore_snapshot
from tests.support.servers import Etcd
from tests.support.storages import job_options
from tests.support.streamer import PREFIX, QUICK, Streamer
from tests.support.versions import ETCD

BUMP = 1_000_000_000


def counts(result):
    return {group.outcome: group.count for group in result.groups}


class BackedUpEtcd(ExitStack):
    """Keys are written with `client`, and `recorded()` waits until the backup has them."""

    def __init__(self, folder, destination, module=ETCD, flags=()):
        super().__init__()
        self.folder = folder
        self.destination = destination
        self.bucket = open_storage(destination)
        self._module = module
        self._flags = flags
        self._numbers = itertools.count()
        self.journal = ""
        """That of the last restore."""

    def start(self, snapshot=None, **streamer_options):
        folder = self.folder / f"member-{next(self._numbers)}"
        folder.mkdir()
        self.etcd = Etcd(folder, self._module)
        if snapshot is not None:
            restore_snapshot(snapshot, self.etcd, BUMP)
        self.callback(self.etcd.stop)
        self.restart()
        self.client = Client(self.etcd)
        self.callback(self.client.close)
        self.streamer = Streamer(folder, self.etcd.url, self.destination, **QUICK | streamer_options)
        self.callback(self.streamer.stop)
        self.streamer.start()
        self.recorded()
        return self

    def restart(self):
        self.etcd.stop()
        self.etcd.start(*FAST_ELECTION, *self._flags)

    def save(self):
        file = self.folder / f"snapshot-{next(self._numbers)}.db"
        self.etcd.ctl("snapshot", "save", str(file))
        return file

    def roll_back(self, snapshot):
        """Replace the cluster as a full restore does."""
        former_owner = f"uid-1/{self.cluster_id()}"
        self.close()
        self.start(snapshot, former_owner=former_owner)

    def cluster_id(self):
        return f"{self.client.kv.Range(rpc.RangeRequest(key=b'-'), timeout=TIMEOUT_SECONDS).header.cluster_id:x}"

    def recorded(self):
        revision = self.client.revision()
        self.streamer.wait_until_recoverable(revision)
        return revision

    def values(self, revision=0):
        """Return the value and the lease of each key."""
        request = rpc.RangeRequest(key=b"\0", range_end=b"\0", revision=revision)
        found = self.client.kv.Range(request, timeout=TIMEOUT_SECONDS, wait_for_ready=True)
        return {kv.key: (kv.value, kv.lease) for kv in found.kvs}

    def put_all(self, values):
        for batch in itertools.batched(values.items(), 16, strict=False):
            puts = [rpc.RequestOp(request_put=rpc.PutRequest(key=key, value=value)) for key, value in batch]
            self.client.kv.Txn(rpc.TxnRequest(success=puts), timeout=TIMEOUT_SECONDS)

    def delete(self, key, end=b""):
        request = rpc.DeleteRangeRequest(key=key, range_end=end)
        return self.client.kv.DeleteRange(request, timeout=TIMEOUT_SECONDS)

    def delete_prefix(self, prefix):
        return self.delete(prefix, prefix + b"\xff").header.revision

    def grant(self, ttl=600):
        return self.client.leases.LeaseGrant(rpc.LeaseGrantRequest(TTL=ttl), timeout=TIMEOUT_SECONDS).ID

    def revoke(self, lease):
        self.client.leases.LeaseRevoke(rpc.LeaseRevokeRequest(ID=lease), timeout=TIMEOUT_SECONDS)

    def arguments(self, source, **keys):
        """Return the arguments of a new restore."""
        self.journal = f"{PREFIX}/before-restore-{next(self._numbers)}/keys.jsonl.zst"
        self.journal += ".age" if self.destination.encryption_keys else ""
        options = {
            "keys": json.dumps({"clusterName": "db", **keys}),
            "journal": None if keys.get("preview") else self.journal,
            "endpoint": self.etcd.url,
            "prefix": PREFIX,
            "termination-log": self.folder / "message",
        }
        return format_args(job_options(self.destination) | options | source)

    def restore(self, source, **keys):
        return self.run(self.arguments(source, **keys))

    def run(self, arguments):
        return restore.restore_keys(restore.parser().parse_args(arguments))

    def undo(self, result, journal=""):
        return self.restore({"key": journal or self.journal}, undo=True, unchangedSince=result.revision_after)

    def spawn(self, arguments, program="restore-keys"):
        """Start the Job's process, with its log in `folder`."""
        command = [sys.executable, "-m", "etcd_operator", program, *arguments]
        environment = os.environ | {"AWS_EC2_METADATA_DISABLED": "true", "TMPDIR": str(self.folder)}
        with (self.folder / "job.log").open("a") as log:
            process = subprocess.Popen(command, cwd=Path(__file__).parents[3], env=environment, stdout=log, stderr=log)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def history(self, view="changes", prefixes=(), since=None, until=None, **more):
        query = HistoryQuery(
            view=view,
            keys=KeySelection.parse(prefixes, ()),
            since=msgspec.convert(since or {}, RecoveryTarget),
            until=msgspec.convert(until or {}, RecoveryTarget),
            **more,
        )
        return list(History(self.bucket, PREFIX, "uid-1", query).records(self.folder))
