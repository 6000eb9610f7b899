"""Fakes of the Job programs. Each fails where the real one does: without a master, or if a shard's node stops."""

import msgspec

from common.features.backups.formats import listing
from common.features.backups.lineage.model import Ancestry, Fork, encode_ancestry
from common.testing.conformance.bucket import FakeCatalog
from common.testing.kubernetes.pods import ProcessExit
from common.text import timestamp
from common.workload.names import INSTANCE_LABEL
from es_operator.backup.observation import SnapshotEntry, SnapshotResult
from es_operator.repositories.jobs.repository import CONNECT_TIMEOUT_SECONDS
from es_operator.repositories.observation import ACCESS_ANNOTATION
from es_operator.restore.observation import RestoreResult

NAME = "db"
TRANSFER_SECONDS = 30.0
RETRY_SECONDS = 10.0
ARCHIVED = Ancestry(forks=(Fork(("archived",), "2019-01-01T00:00:00Z"),))
PRIVATE = "private"
"""The name of a bucket with its own CA, and of its Secret."""


class Jobs:
    def __init__(self, clusters):
        self.bucket = {}
        """The documents in each snapshot, by its repository's path and its name."""
        self._catalog = FakeCatalog()
        self._clusters = clusters

    def run(self, pod):
        program = pod.container["name"]
        if program == listing.PROGRAM and pod.labels[INSTANCE_LABEL] != NAME:
            return self._catalog.search(pod, list(self.bucket))
        if program not in ("snapshot", "restore"):
            return "{}"  # the search for the backups of an earlier cluster finds none
        nodes = self._clusters[pod.labels[INSTANCE_LABEL]]
        yield from _connect(nodes, pod)
        if program == "restore":
            return (yield from self._restore(nodes, pod))
        if "--only-repository" in pod.container["args"]:
            return _encoded(SnapshotResult(bucket=pod.option("bucket")))
        return (yield from self._snapshot(nodes, pod))

    def _snapshot(self, nodes, pod):
        documents = frozenset(nodes.documents)
        nodes.snapshots.add(pod.name)
        try:
            yield from _transfer(nodes, list(nodes.es.shards))
        finally:
            nodes.snapshots.discard(pod.name)
        key = f"{pod.option('base-path')}/{pod.name}"
        self.bucket[key] = documents
        self._catalog.add(key, pod, nodes.kubernetes.now)
        taken = SnapshotEntry(pod.name, timestamp(nodes.kubernetes.now), len(nodes.es.shards), 1, "")
        return _encoded(SnapshotResult(bucket=pod.option("bucket"), taken=taken, newest=(taken,)))

    def _restore(self, nodes, pod):
        """The user's cluster gets an archived index, and any other the documents of a snapshot."""
        shard = nodes.create_index(pod.name)
        yield RETRY_SECONDS
        yield from _transfer(nodes, [shard])
        name = "archived"
        if pod.labels[INSTANCE_LABEL] != NAME:
            keys = [key for key in self.bucket if key.endswith(pod.option("key"))]
            if not keys:
                raise _failure("SnapshotMissing", "There is no snapshot")
            nodes.documents |= self.bucket[keys[-1]]
            name = keys[-1].rpartition("/")[2]
        return _encoded(
            RestoreResult(key=name, indices=1, ancestry=pod.option("ancestry") or encode_ancestry(ARCHIVED))
        )


def _connect(nodes, pod):
    deadline = nodes.kubernetes.now + CONNECT_TIMEOUT_SECONDS
    while not nodes.responds(pod.option("host").partition(".")[0]):
        if nodes.kubernetes.now >= deadline:
            raise _failure("Unreachable", "No master responds", code=1)
        yield RETRY_SECONDS
    for node in nodes.es.running.values() if pod.option("bucket") == PRIVATE else ():
        annotations = nodes.kubernetes.pods[node.name].manifest["metadata"].get("annotations", {})
        if PRIVATE not in annotations.get(ACCESS_ANNOTATION, ""):
            raise _failure("CertificateUntrusted", f"{node.name} does not trust the bucket")


def _transfer(nodes, shards):
    primaries = [nodes.es.members.get(shard.primary) for shard in shards]
    with nodes.copying(shards):
        yield TRANSFER_SECONDS
    if any(node is None or node.ended for node in primaries):
        raise _failure("ShardsFailed", "The node of a primary shard was down")


def _failure(reason, message, code=2):
    return ProcessExit(_encoded({"reason": reason, "message": message}), code)


def _encoded(result):
    return msgspec.json.encode(result).decode()
