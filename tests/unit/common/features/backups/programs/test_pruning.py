"""The Job's own checks, with the programs of an SDK application on a volume."""

import time
from functools import partial

import pytest
from msgspec.structs import replace

from common.features.backups.formats.listing import COMPLETE
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.model import Ancestry, Fork
from common.features.backups.programs.catalog import add_snapshot, upload_object
from common.features.backups.programs.entrypoint import UploadRequest
from common.features.backups.programs.holds import HOLD_SECONDS, hold_snapshot
from common.replicated.jobs import backup_format
from common.storage.backends import open_storage
from common.storage.failure import OBJECT_LOCKED, Failure
from common.text import timestamp
from tests.support.pruning import Pruner, root_ca
from tests.support.sample_application import CACHE
from tests.support.storages import volume

__all__ = ["root_ca"]

START = 1_767_225_600


@pytest.fixture
def pruner(tmp_path, root_ca):
    return Pruner(backup_format(CACHE.backups), open_storage(volume(tmp_path / "backups")), "ns/db")


def store(pruner, uid, second, extension=CACHE.backups.extension, **fields):
    ancestry = Ancestry(forks=(Fork(("old",), timestamp(START + 2)),), time=timestamp(START + 3))
    owner = Owner(uid=uid, namespace="ns", name="db")
    request = UploadRequest(place=None, owner=owner, prefix="ns/db", ancestry=ancestry if uid == "new" else None)
    upload = partial(upload_object, pruner.storage, request, f"abcde.{extension}", [b"data"], START + second)
    return add_snapshot(pruner.storage, request, lambda: replace(upload(), **fields))[0].key


@pytest.fixture
def keys(pruner):
    return [store(pruner, "old", 1), store(pruner, "old", 2), store(pruner, "new", 4)]


def listed(pruner):
    return sorted(backup.key for backup in pruner.inventory().backups)


def test_only_the_applications_own_snapshots_are_deleted(pruner):
    other_applications = [store(pruner, "old", 0, "other"), store(pruner, "old", 1, revision=5)]
    old = store(pruner, "old", 2)
    store(pruner, "new", 4)
    for key in ("ns/db/notes.txt", "ns/db/notes.json", "ns/db2/x", old.replace("db/", "db/below/"), old + ".bak"):
        pruner.storage.write(key, b"{}")
    before = pruner.stored_keys()
    plan = pruner.prune("new")
    assert before - pruner.stored_keys() == {old, f"{old}.json"}
    assert [one.item.key for one in plan.verdicts if "No snapshot Job" in one.reason] == sorted(other_applications)


def test_a_killed_run_lists_only_whole_snapshots_and_the_next_one_finishes(pruner, keys):
    kills = 0
    for _ in pruner.prune_in_steps(abandoned=("new",)):
        assert all(backup.state == COMPLETE for backup in pruner.inventory().backups)
        assert listed(pruner) == keys[len(keys) - len(listed(pruner)) :]
        kills += 1
    assert kills == 5
    assert {key.split("/")[2] for key in pruner.stored_keys()} == {".owner.json", ".lineage"}


@pytest.mark.parametrize("change", ["write", "hold", "lose the successor's"])
def test_nothing_is_deleted_after_a_change_since_the_survey(pruner, keys, change):
    plan = pruner.plan("new")
    if change == "write":
        store(pruner, "old", 9)
    elif change == "hold":
        hold_snapshot(pruner.storage, keys[1])
    else:
        pruner.storage.write(keys[2], b"cut")
    before = pruner.stored_keys()
    with pytest.raises(Failure, match="BackupsChanged"):
        pruner.delete(plan)
    assert pruner.stored_keys() == before


def test_a_hold_protects_a_snapshot_until_it_expires(pruner, keys):
    hold_snapshot(pruner.storage, keys[1])
    assert pruner.prune("new").verdicts[1].reason.startswith("A restore has selected it")
    assert listed(pruner) == keys[1:]
    later = Pruner(backup_format(CACHE.backups), pruner.storage, "ns/db", lambda: time.time() + HOLD_SECONDS)
    later.prune("new")
    assert not [key for key in pruner.stored_keys() if key.startswith(keys[1])]


def test_a_snapshot_that_the_server_refuses_to_delete_stays_whole(pruner, keys, monkeypatch):
    delete = pruner.storage.delete

    def refuse(key):
        """Stands in for Azure and Google, which reveal a lock only now."""
        if key == keys[0]:
            raise Failure(OBJECT_LOCKED, key)
        delete(key)

    monkeypatch.setattr(pruner.storage, "delete", refuse)
    plan = pruner.plan("new")
    assert list(pruner.delete(plan).refused) == [plan.deleted[0].digest]
    assert listed(pruner) == [keys[0], keys[2]]


def test_backups_that_another_kubernetes_cluster_wrote_stay(pruner, root_ca):
    store(pruner, "old", 2)
    root_ca.write_text("second site")
    store(pruner, "new", 4)
    assert pruner.plan("new").deleted == []
    assert len(pruner.plan("new", abandoned=("old",)).deleted) == 1
