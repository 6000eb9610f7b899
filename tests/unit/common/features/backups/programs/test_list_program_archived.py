"""The search of a cluster that has already started empty, beside archived backups."""

import pytest

from common.features.backups.formats.listing import ARCHIVED
from common.features.backups.programs.list_program import search_result
from common.storage.failure import Failure
from tests.support.lineage.records import at, backup, holding


def search(*backups):
    return search_result(holding(*backups), "ns/db", "new", at(5))


def test_prefix_with_only_archived_backups_does_not_count_as_empty():
    with pytest.raises(Failure, match="ObjectArchived"):
        search(backup("", 1, state=ARCHIVED), backup("new", 6))


def test_readable_backup_is_reported_beside_an_archived_one():
    assert search(backup("a", 1), backup("", 2, state=ARCHIVED)).name == "a-1"
