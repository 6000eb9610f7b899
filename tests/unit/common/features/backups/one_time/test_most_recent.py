import pytest

from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.one_time.most_recent import most_recent
from common.text import timestamp


def backup(second, revision=None, **fields):
    fields = {"owner_uid": "own", "cluster_id": "c1"} | fields
    return StoredSnapshot(name="", prefix="", state=COMPLETE, time=timestamp(second), revision=revision, **fields)


@pytest.mark.parametrize(
    ("older", "newer"),
    [
        pytest.param(backup(100), backup(101), id="later"),
        pytest.param(backup(130, 5), backup(100, 6), id="clocks differ"),
        pytest.param(backup(900, 5, timeline="1-a"), backup(100, 6), id="stream that catches up"),
        pytest.param(backup(100, 6), backup(900, 5), id="rebuilt"),
        pytest.param(backup(100, 6), backup(110, 5, cluster_id="c2"), id="restored"),
        pytest.param(backup(900, owner_uid="other"), backup(100), id="another cluster"),
        pytest.param(backup(900, empty=True), backup(100, owner_uid="earlier"), id="no indices"),
        pytest.param(backup(900, 1), backup(100, 9, owner_uid="earlier"), id="no keys"),
    ],
)
def test_the_order_of_the_destinations_does_not_matter(older, newer):
    assert (most_recent([older, newer], "own"), most_recent([newer, older], "own")) == (1, 0)


def test_an_original_beats_its_copy():
    assert most_recent([backup(100, 5), backup(100, 5, size=1)], "own") == 0
