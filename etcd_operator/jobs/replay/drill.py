"""The drill of a continuous backup: replays it as a restore would, and compares the restored etcd with it."""

from __future__ import annotations

from pathlib import Path

import msgspec

from common.sdk import Failure
from common.snapshot.runtime.volume_errors import translate_volume_errors
from common.snapshot.transfer.storage import Storage
from etcd_operator.jobs.replay.choose import ContinuousBackup
from etcd_operator.jobs.replay.database import KeyspaceDigest, replay_stream
from etcd_operator.jobs.replay.target import Target
from etcd_operator.jobs.restore_select import DRILL_SNAPSHOT_FILE, SnapshotQuery, download_selected
from etcd_operator.jobs.restore_verify import NO_CREDENTIALS_MESSAGE, LocalEtcd, verify_revision
from etcd_operator.observation.restore_result import DRILL_DIFFERS, RestoreResult, SelectedSnapshot

DIGEST_FILE = "keyspace.json"


def replay_for_drill(bucket: Storage, query: SnapshotQuery, target: Target, folder: Path) -> SelectedSnapshot:
    """Write the snapshot of the target. Raises Failure, also for a corrupt base that a restore would skip."""
    selected = ContinuousBackup(bucket, query.prefix).select(target, query.version, newest_base_only=True)
    assert selected.replay is not None  # noqa: S101
    download_selected(bucket, query, selected, folder)
    with translate_volume_errors(folder):
        digest = replay_stream(bucket, selected.key, selected.replay, folder / DRILL_SNAPSHOT_FILE)
        (folder / DIGEST_FILE).write_bytes(msgspec.json.encode(digest))
    return selected


def verify_replayed_data(local_etcd: LocalEtcd, selected: SelectedSnapshot, folder: Path) -> RestoreResult:
    """Raise Failure unless etcd serves the keys, values and metadata that the base and the segments describe."""
    revision = verify_revision(local_etcd, selected)
    found = KeyspaceDigest()
    if not local_etcd.read_keys(revision, found.add):
        return RestoreResult(chosen=selected, revision=revision, message=NO_CREDENTIALS_MESSAGE)
    expected = msgspec.json.decode((folder / DIGEST_FILE).read_bytes(), type=KeyspaceDigest)
    if found != expected:
        problem = (
            f"At revision {revision}, the {found.keys} restored keys differ from the {expected.keys} replayed ones"
        )
        raise Failure(DRILL_DIFFERS, f"{selected.key}: {problem}")
    return RestoreResult(chosen=selected, revision=revision)
