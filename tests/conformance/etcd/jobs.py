"""Fakes of the programs in etcd's Jobs, and of their bucket."""

import msgspec

from common.features.backups.formats import listing
from common.features.backups.formats.manifest import Manifest, Owner
from common.testing.conformance.bucket import FakeCatalog
from common.testing.kubernetes.pods import ProcessExit
from common.text import timestamp
from common.workload.names import INSTANCE_LABEL
from etcd_operator.backup.result import SnapshotResult, encode_snapshot_result, summarize_manifest
from etcd_operator.keys.jobs.restore import OUTAGE_SECONDS
from etcd_operator.keys.result import KeysResult
from etcd_operator.restore.objects import RESTORE_PART_LABEL
from etcd_operator.restore.result import RestoreResult, SelectedSnapshot
from tests.conformance.etcd.listeners import read_file, secret_file
from tests.conformance.etcd.members import NAME, SOURCES, options_of, values_of
from tests.support.simulation.etcd.raft import Entry

BUCKET = "backups"
EARLIER_KEY = "earlier/snapshot.db"
EARLIER_VALUES = (-3, -2, -1)
"""The data that a restore or a promotion brings."""
CONNECT_SECONDS = 10.0
SNAPSHOT_SECONDS = 20.0
SELECTION_SECONDS = 4.0
STAGING_SECONDS = 6.0
KEY_RESTORE_SECONDS = 20.0


def selection(key, values):
    return SelectedSnapshot(bucket=BUCKET, key=key, size=1 << 20, sha256="f" * 64, revision=len(values))


class Jobs:
    def __init__(self, kubernetes, clusters):
        self.bucket = {EARLIER_KEY: EARLIER_VALUES}
        self._kubernetes = kubernetes
        self._clusters = clusters
        self._catalog = FakeCatalog()

    def run(self, pod):
        part = pod.labels.get(RESTORE_PART_LABEL)
        if pod.container["name"] == "snapshot":
            return (yield from self._snapshot(pod))
        if part == "choose":
            yield SELECTION_SECONDS
            return _encode(RestoreResult(chosen=self._choose(pod)))
        if pod.container["name"] == listing.PROGRAM and pod.labels[INSTANCE_LABEL] != NAME:
            return self._catalog.search(pod, list(self.bucket))
        if part in ("stage", "unstage"):
            yield from self._change_staged_data(pod, part)
        if part == "keys":
            return (yield from self._restore_keys(pod))
        if part == "rebuild":
            return _encode(RestoreResult(revision=_force_new_cluster(pod.volume.data)))
        return "{}"  # the search for earlier backups, the cleanup and the notification of a primary

    def _choose(self, pod):
        if key := pod.option("key"):
            keys = [key]
        else:
            keys = [key for key in self.bucket if key.startswith(f"{pod.option('prefix')}/")]
        if not keys:
            raise ProcessExit(_encode(RestoreResult(reason="SnapshotMissing", message="There is no snapshot")), code=2)
        chosen = selection(keys[-1], self.bucket[keys[-1]])
        return msgspec.structs.replace(chosen, time=self._catalog.describe(chosen.key).time)

    def _change_staged_data(self, pod, part):
        yield STAGING_SECONDS
        members = self._clusters[pod.labels[INSTANCE_LABEL]]
        key = members.staging_key(pod.option("id"), pod)
        if part == "stage":
            members.staged[key] = tuple(map(options_of, pod.manifest["spec"]["initContainers"]))
        else:
            members.staged.pop(key, None)

    def _restore_keys(self, pod):
        """Work through any member, and wait while none serves. No key is missing in this model."""
        worked = waited = 0
        while worked < KEY_RESTORE_SECONDS:
            worked, waited = (worked, waited + 2) if self._connect(pod) is None else (worked + 2, 0)
            if waited > OUTAGE_SECONDS:
                raise ProcessExit(
                    _encode(RestoreResult(reason="EtcdUnreachable", message="No member responds")), code=2
                )
            yield 2
        return _encode(RestoreResult(keys=KeysResult(key=pod.option("key"))))

    def _snapshot(self, pod):
        """Read from one member, and fail if it stops meanwhile."""
        if self._connect(pod) is None:
            yield CONNECT_SECONDS
        if (process := self._connect(pod)) is None:
            raise ProcessExit(_encode(SnapshotResult(reason="EtcdUnreachable", message="No member responds")))
        values = values_of(process.data)
        yield SNAPSHOT_SECONDS
        if process not in self._clusters[pod.labels[INSTANCE_LABEL]].ensemble:
            raise ProcessExit(_encode(SnapshotResult(reason="EtcdUnreachable", message=f"{process.pod} stopped")))
        manifest = self.store(pod, process, values)
        result = SnapshotResult(bucket=BUCKET, taken=summarize_manifest(manifest))
        return encode_snapshot_result(result, [manifest]).decode()

    def store(self, pod, process, values):
        manifest = Manifest(
            key=f"{pod.option('prefix')}/{pod.name}.db",
            time=timestamp(self._kubernetes.now),
            size=1 << 20,
            sha256="f" * 64,
            owner=Owner(uid=pod.option("owner-uid")),
            revision=len(values),
            version=str(process.version),
        )
        self.bucket[manifest.key] = values
        self._catalog.add(manifest.key, pod, self._kubernetes.now)
        return manifest

    def _connect(self, pod):
        host = pod.option("endpoint").partition("://")[2].partition(".")[0]
        names = [host] if host in SOURCES else [member.name for member in self._kubernetes.endpoints(host)]
        folder = pod.option("tls")
        paths = [folder and f"{folder}/{file}" for file in ("ca.crt", "tls.crt")]
        files = [read_file(self._kubernetes.api, secret_file(pod, path)) for path in paths]
        members = self._clusters[pod.labels[INSTANCE_LABEL]]
        usable = (name for name in names if members.serves(name) and members.ports[name].client.accepts(*files))
        return members.ensemble.by_pod.get(max(usable, default=""))


def _force_new_cluster(data):
    """Drop the uncommitted entries and all other members, and return the revision."""
    del data.log[data.commit :]
    data.term += 1
    data.log.append(Entry(data.term, config={data.member: data.config[data.member]}))
    data.commit_to(len(data.log))
    return data.writes


def _encode(result):
    return msgspec.json.encode(result).decode()
