"""What a restore does with one key. The model in tests/integration/snapshot/test_key_restore.py covers the rest."""

import pytest

from etcd_operator.api.v1_keys import KeyRestore
from etcd_operator.keys.changes import Change, Entry, restore_key, undo_key

LIVE_LEASE, ENDED_LEASE = 1, 2
OLD = Entry(b"old")
NEW = Entry(b"new", revision=9)


def is_alive(lease):
    return lease == LIVE_LEASE


def restored(stored, live, **fields):
    return restore_key(KeyRestore(cluster_name="db", all_keys=True, **fields), b"k", stored, live, is_alive)


def undone(before, after, live):
    return undo_key(KeyRestore(cluster_name="db", undo=True), Change(b"k", before, after), live, is_alive)


def test_default_only_recreates():
    assert restored(OLD, None) == Change(b"k", None, OLD)
    assert restored(OLD, NEW) == "SkipModified"
    assert restored(None, NEW) == "SkipNewer"
    assert restored(Entry(b"lock", ENDED_LEASE), None) == "SkipExpired"


@pytest.mark.parametrize("stored", [OLD, None])
def test_key_written_after_the_preview_is_kept(stored):
    explicit = {"overwrite": True, "delete_newer": True}

    assert restored(stored, NEW, unchanged_since=9, **explicit) == Change(b"k", NEW, stored)
    assert restored(stored, NEW, unchanged_since=8, **explicit) == "SkipConflict"


def test_undo_keeps_a_later_write():
    assert undone(None, OLD, NEW) == "SkipModified"


def test_undo_does_not_bring_back_a_lock_that_would_have_expired():
    lock = Entry(b"lock", ENDED_LEASE)

    assert undone(lock, None, None) == "SkipExpired"
    assert undone(lock, Entry(b"new"), NEW) == Change(b"k", NEW, None)
