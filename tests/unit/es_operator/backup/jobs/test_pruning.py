"""Whole repositories are deleted. es_releases does the same with real ones."""

import json
import uuid

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.decision import decide_latest
from common.features.backups.lineage.model import Ancestry, Branch, Fork
from common.features.backups.lineage.store import claim_prefix, record_branch
from common.storage.backends import open_storage
from common.text import timestamp
from es_operator.backup.jobs.backups import FORMAT
from es_operator.repositories.jobs.files import RepositoryFiles
from tests.support.es.repository import FakeRepository
from tests.support.pruning import Pruner, root_ca
from tests.support.storages import volume

__all__ = ["root_ca"]

FIRST, OLD, NEW = (str(uuid.UUID(int=number)) for number in (1, 2, 3))
DAY = 86400


@pytest.fixture
def pruner(tmp_path, root_ca):
    return Pruner(FORMAT, open_storage(volume(tmp_path / "backups")), "ns/db")


def repository(pruner, uid, days, parent="", path=""):
    path = path or f"ns/db/{uid}"
    fake = FakeRepository(pruner.storage, path)
    pruner.storage.delete(f"{path}/.owner.json")
    owner = Owner(uid=uid, namespace="ns", name="db")
    claim_prefix(pruner.storage, path, owner)
    if parent:
        forks = (Fork((parent,), timestamp((days[0] - 1) * DAY)),)
        record_branch(
            pruner.storage, path, Branch(owner=owner, ancestry=Ancestry(forks=forks, time=timestamp(days[0] * DAY)))
        )
    for day in days:
        fake.take(day, ["a", str(day)])
    return path


def edit_index(pruner, path, **fields):
    (key,) = (stored.key for stored in pruner.storage.scan(f"{path}/index-"))
    index = json.loads(pruner.storage.read(key))
    index["snapshots"][-1] |= fields
    pruner.storage.write(key, json.dumps(index).encode())


@pytest.mark.parametrize("path", ["", "ns/db"], ids=["own folder", "explicit prefix"])
def test_a_repository_is_whole_or_lists_nothing(pruner, path):
    path = repository(pruner, OLD, [1, 2], path=path)
    pruner.storage.write(f"{path}/index-0", b'{"snapshots": [{"name": "stale", "uuid": "gone"}]}')
    successor = repository(pruner, NEW, [3], OLD)
    foreign = {f"{path}/notes.txt", f"{path}/indices/i/notes.txt"}
    for key in foreign:
        pruner.storage.write(key, b"mine")
    staying = {
        key for key in pruner.stored_keys() if key.startswith(successor) or "/.lineage/" in key or ".owner" in key
    }
    counts = set()
    for _ in pruner.prune_in_steps(NEW):
        counts.add(sum(backup.prefix == path for backup in pruner.inventory().backups))
        assert {check.result for check in RepositoryFiles(pruner.storage, path).check()} == {"OK"}
    assert counts == {0, 2}
    assert pruner.stored_keys() == staying | foreign


def test_the_records_of_a_deleted_repository_still_link_its_ancestors(pruner):
    first = repository(pruner, FIRST, [1])
    edit_index(pruner, first, name="nightly-by-slm")
    repository(pruner, OLD, [2], FIRST)
    repository(pruner, NEW, [3], OLD)
    plan = pruner.prune(NEW)
    assert plan.verdicts[0].reason == "It has snapshots that triad did not take: nightly-by-slm"
    assert {backup.owner_uid for backup in pruner.inventory().backups} == {FIRST, NEW}
    decision = decide_latest(pruner.inventory())
    assert ([source.newest.owner_uid for source in decision.sources], decision.left_out) == ([NEW, FIRST], ())


def test_a_partial_snapshot_counts_with_every_index_that_it_names(pruner):
    edit_index(pruner, repository(pruner, OLD, [1]), state=3)
    assert [backup.covers.uncertain for backup in pruner.inventory().backups] == [("logs",)]


def test_hashed_shards_are_deleted_unless_they_are_another_repositorys(pruner):
    path = repository(pruner, OLD, [1])
    own = [f"Ab3/{path}/indices/i/0/", f"{path}/Cd4/indices/i/1/"]
    others = [f"Ab3/original/{path}/indices/i/0/", "Ab3/original/indices/i/0/"]
    pruner.storage.write(f"{path}/snapshot_shard_paths/snapshot_path_i.1", json.dumps([*own, *others]).encode())
    for shard in (*own, *others):
        pruner.storage.write(f"{shard}__data", b"data")
    pruner.prune(abandoned=(OLD,))
    assert {key for key in pruner.stored_keys() if "/." not in key} == {f"{shard}__data" for shard in others}
