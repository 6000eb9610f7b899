"""Which snapshots expire in a copy."""

from common.features.backups.lineage.graph import Lineage
from common.features.backups.programs.copy_retention import CopyRetention
from common.text import epoch
from tests.support.lineage.records import at, backup, holding


def test_empty_snapshots_do_not_displace_the_last_one_with_data():
    snapshots = [backup("a", hour, key=f"p/{hour}.db", schedule="daily", empty=hour > 2) for hour in (1, 2, 3, 4)]
    expired = CopyRetention(count=1).expired(snapshots, Lineage(holding(*snapshots)), epoch(at(5)))
    assert expired == {"p/1.db", "p/3.db"}
