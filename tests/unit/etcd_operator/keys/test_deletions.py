"""Which deletions are reported as large."""

from etcd_operator.keys.deletions import MAX_REPORTED, DeletionFinder
from etcd_operator.keys.history_format import Deletion


def found(*deletions):
    """Each deletion is its time in seconds, its prefix and its number of keys."""
    finder = DeletionFinder()
    for revision, (second, prefix, count) in enumerate(deletions, 1):
        one = Deletion(timeline="1-a", revision=revision, last_revision=revision, time="", prefix=prefix, count=count)
        finder.add(one, second * 1000)
    return [(one.revision, one.last_revision, one.prefix, one.count) for one in finder.largest()]


def test_occasional_deletions_are_not_large():
    assert found(*((6 * n, b"/locks/%d" % n, 1) for n in range(50))) == []


def test_quick_deletions_in_one_folder_are_joined_despite_others_in_between():
    deletions = [one for n in range(12) for one in ((n, b"/shop/%d" % n, 1), (n, b"/other-%d/key" % n, 1))]
    assert found(*deletions) == [(1, 23, b"/shop/", 12)]


def test_range_deletion_keeps_its_own_revision_beside_routine_ones():
    assert found((0, b"/shop/1", 1), (1, b"/shop/", 500), (2, b"/shop/2", 1)) == [(2, 2, b"/shop/", 500)]


def test_only_the_largest_are_kept():
    counts = [count for *_, count in found(*((n, b"/", 10 + n) for n in range(30)))]
    assert counts == list(range(40 - MAX_REPORTED, 40))
