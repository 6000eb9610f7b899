"""Only a failure that is about a backup's contents or its key can fail its check."""

import hashlib

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.programs.catalog import write_manifest
from common.features.backups.programs.verification import checked_contents, failed_check, shows_damage
from common.storage import failure
from common.storage.backends import open_storage
from tests.support.storages import volume

REASONS = {value for name, value in vars(failure).items() if name.isupper() and isinstance(value, str)}
DAMAGE = {"ChecksumMismatch", "SnapshotEmpty"}
ABOUT_ONE_BACKUP = {*DAMAGE, "EncryptionKeyMissing", "EncryptionKeyInvalid", "ObjectMissing", "ObjectArchived"}


@pytest.mark.parametrize("reason", sorted(REASONS - ABOUT_ONE_BACKUP))
def test_a_storage_error_gives_no_verdict(reason):
    with pytest.raises(failure.Failure, match=reason):
        failed_check("snapshot", failure.Failure(reason, ""))


def test_only_wrong_bytes_are_damage():
    assert {reason for reason in REASONS if shows_damage(failure.Failure(reason, ""))} == DAMAGE


@pytest.mark.parametrize(
    ("taken", "stored", "reason"), [(b"data", b"date", "ChecksumMismatch"), (b"", b"", "SnapshotEmpty")]
)
def test_a_changed_or_empty_snapshot_cannot_be_read(tmp_path, taken, stored, reason):
    storage = open_storage(volume(tmp_path / "backups"))
    storage.write("p/1.db", stored)
    fields = {"size": len(taken), "sha256": hashlib.sha256(taken).hexdigest(), "owner": Owner(uid="1")}
    write_manifest(storage, Manifest(key="p/1.db", time="2026-01-01T00:00:00Z", **fields))
    with pytest.raises(failure.Failure, match=reason):
        list(checked_contents(storage, "p/1.db"))
