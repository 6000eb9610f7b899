"""The steps of a drill: download the data, get access to the restored database, and compare what etcd serves."""

from __future__ import annotations

import argparse
import secrets
from pathlib import Path

import msgspec

from common.sdk import Failure
from common.sdk.jobs import Catalog
from common.sdk.storage import CHECKSUM_MISMATCH, Storage, remove_path, translate_volume_errors
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.auth.observation import ROOT
from etcd_operator.backup.jobs.login import Login
from etcd_operator.restore.jobs.auth import set_root_password
from etcd_operator.restore.jobs.choose import choose_for_drill
from etcd_operator.restore.jobs.replay.database import KeyspaceDigest, digest_snapshot, replay_stream
from etcd_operator.restore.jobs.verify import LocalEtcd, verify_revision
from etcd_operator.restore.jobs.volume import DATA_FOLDER
from etcd_operator.restore.result import DRILL_DIFFERS, RestoreResult, SelectedSnapshot

SNAPSHOT_FILE = "snapshot.db"
_SELECTION_FILE = "chosen.json"
_DIGEST_FILE = "keyspace.json"
_PASSWORD_FILE = "root-password"  # noqa: S105 - the name of a file


def download(bucket: Storage, options: argparse.Namespace) -> SelectedSnapshot:
    """Write the snapshot that a restore would load, and what to compare the restored etcd with. Raises Failure."""
    folder: Path = options.folder
    file = folder / SNAPSHOT_FILE
    remove_path(folder / DATA_FOLDER)  # left by an earlier attempt if the pod restarted
    remove_path(file)
    with translate_volume_errors(folder), bucket.listing_once():
        selected = choose_for_drill(bucket, options, file)
        _reject_newer_corrupt(bucket, options.prefix, selected)
        if not _has_kv_hash(selected):
            replay = selected.replay
            digest = digest_snapshot(file) if replay is None else replay_stream(bucket, selected.key, replay, file)
            (folder / _DIGEST_FILE).write_bytes(msgspec.json.encode(digest))
        (folder / _SELECTION_FILE).write_bytes(msgspec.json.encode(selected))
    return selected


def _has_kv_hash(selected: SelectedSnapshot) -> bool:
    """Whether the original cluster has reported a hash of exactly this data."""
    return bool(selected.hash_kv) and selected.replay is None


def _reject_newer_corrupt(bucket: Storage, prefix: str, selected: SelectedSnapshot) -> None:
    """Raise Failure if a newer snapshot is truncated. A restore skips it, but a drill has to report it."""
    for manifest in Catalog.directly_under(bucket, prefix).corrupt():
        if manifest.time > selected.time:
            message = f"{bucket.name}/{manifest.key} does not have the recorded size of {manifest.size} bytes"
            raise Failure(CHECKSUM_MISMATCH, f"{message}; the newest restorable snapshot is {selected.key}")


def grant_access(folder: Path) -> None:
    """Give root a password that only this pod knows, so that a drill needs none of the cluster's credentials.

    Authentication stays enabled, because whoever may forward a port to the pod could otherwise read the data.
    """
    password = secrets.token_hex(24)
    with translate_volume_errors(folder):
        (folder / _PASSWORD_FILE).write_text(password)
        set_root_password(folder / DATA_FOLDER / "member/snap/db", password)


def compare(folder: Path, port: int = CLIENT_PORT) -> RestoreResult:
    """Raise Failure unless the pod's etcd serves the keys, values and metadata of the backup."""
    selected = msgspec.json.decode((folder / _SELECTION_FILE).read_bytes(), type=SelectedSnapshot)
    etcd = LocalEtcd(port, login=Login(ROOT, folder / _PASSWORD_FILE))
    revision = verify_revision(etcd, selected)
    if _has_kv_hash(selected):
        _compare_hash(etcd, selected)
    else:
        _compare_keys(etcd, selected, msgspec.json.decode((folder / _DIGEST_FILE).read_bytes(), type=KeyspaceDigest))
    return RestoreResult(chosen=selected, revision=revision)


def _compare_hash(etcd: LocalEtcd, selected: SelectedSnapshot) -> None:
    kv_hash, compacted = etcd.hash_at(selected.revision)
    if (kv_hash, compacted) != (selected.hash_kv, selected.compact_revision):
        actual = f"{kv_hash} (compact revision {compacted})"
        expected = f"{selected.hash_kv} (compact revision {selected.compact_revision})"
        raise Failure(DRILL_DIFFERS, f"{selected.key}: the restored data has KV hash {actual}, expected {expected}")


def _compare_keys(etcd: LocalEtcd, selected: SelectedSnapshot, expected: KeyspaceDigest) -> None:
    revision = selected.restored_revision
    found = KeyspaceDigest()
    etcd.read_keys(revision, found.add)
    if found != expected:
        problem = f"At revision {revision}, the {found.keys} restored keys differ from the backup's {expected.keys}"
        raise Failure(DRILL_DIFFERS, f"{selected.key}: {problem}")
