"""Only a failure that is about a backup's contents or its key can fail its check."""

import pytest

from common.snapshot import failure
from common.snapshot.programs.verification import failed_check, shows_damage

REASONS = {value for name, value in vars(failure).items() if name.isupper() and isinstance(value, str)}
DAMAGE = {"ChecksumMismatch", "SnapshotEmpty"}
ABOUT_ONE_BACKUP = {*DAMAGE, "EncryptionKeyMissing", "EncryptionKeyInvalid", "ObjectMissing", "ObjectArchived"}


@pytest.mark.parametrize("reason", sorted(REASONS - ABOUT_ONE_BACKUP))
def test_a_storage_error_gives_no_verdict(reason):
    with pytest.raises(failure.Failure, match=reason):
        failed_check("snapshot", failure.Failure(reason, ""))


def test_only_wrong_bytes_are_damage():
    assert {reason for reason in REASONS if shows_damage(failure.Failure(reason, ""))} == DAMAGE
