"""A predecessor and its successor share block files."""

import shutil

import pytest

from common.features.backups.formats.listing import COMPLETE
from common.features.backups.lineage.model import Ancestry, Fork
from common.features.backups.programs import entrypoint
from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from common.text import timestamp
from prom_operator.backup.jobs import listing
from prom_operator.backup.jobs.backups import FORMAT
from tests.support.prom.snapshots import FORMATS, PREFIX, FakeServer, block_keys, ms, recover
from tests.support.pruning import Pruner, root_ca
from tests.support.storages import job_options, volume

__all__ = ["root_ca"]

RESTORED = Ancestry(forks=(Fork(("old",), timestamp(ms(5) / 1000)),), time=timestamp(ms(6) / 1000))


@pytest.fixture
def config(tmp_path, root_ca):
    return volume(tmp_path / "backups")


@pytest.fixture
def pruner(config):
    return Pruner(FORMAT, open_storage(config), PREFIX)


def lose_and_recover(tmp_path, config, format, *, inherited):
    """The first block has expired before the last snapshot. The successor has the `inherited` ones of the other two."""
    old = FakeServer(tmp_path / "old", (-900, -898), (0, 2), (2, 4), uid="old")
    old.back_up(config, 4, format)
    shutil.rmtree(old.blocks[0])
    old.back_up(config, 5, format)
    new = FakeServer(tmp_path / "new", (6, 8), uid="new")
    for number in inherited:
        shutil.copytree(old.blocks[number], new.data / old.blocks[number].name)
    new.back_up(config, 8, format, ancestry=RESTORED)
    return old, new


def restored_blocks(config, data):
    recover(config, data)
    return {path.parent.name for path in data.glob("**/meta.json")}


@pytest.mark.parametrize("format", FORMATS)
def test_the_successor_restores_after_each_step(tmp_path, config, pruner, format):
    old, new = lose_and_recover(tmp_path, config, format, inherited=(1, 2))
    sizes = {stored.key: stored.size for stored in pruner.storage.scan("")}
    plan = pruner.plan("new")
    for _ in pruner.prune_in_steps("new"):
        assert {backup.state for backup in pruner.inventory().backups} == {COMPLETE}
    assert [backup.owner_uid for backup in pruner.inventory().backups] == ["new"]
    assert not block_keys(config, old.blocks[0])
    freed = sum(size for key, size in sizes.items() if key not in pruner.stored_keys())
    assert freed == sum(item.size for item in plan.deleted) + plan.shared_bytes
    assert restored_blocks(config, tmp_path / "third") == {block.name for block in (*old.blocks[1:], *new.blocks)}


@pytest.mark.parametrize("format", FORMATS)
def test_samples_that_the_successor_has_lost_keep_the_predecessors_snapshot(tmp_path, config, pruner, format):
    old, new = lose_and_recover(tmp_path, config, format, inherited=(2,))
    assert len(pruner.prune("new", abandoned=("old",)).deleted) == 1
    assert restored_blocks(config, tmp_path / "third") == {block.name for block in (*old.blocks[1:], *new.blocks)}


def test_a_new_server_of_the_same_name_gets_the_emptied_prefix(tmp_path, config, pruner, monkeypatch):
    monkeypatch.setattr(entrypoint, "configure_logging", lambda *_: None)
    monkeypatch.setattr(entrypoint.faulthandler, "enable", lambda: None)
    FakeServer(tmp_path / "old", (0, 2), uid="old").back_up(config, 5)
    pruner.prune(abandoned=("old",))
    assert (pruner.inventory().backups, block_keys(config)) == ((), [])
    search = {"prefix": PREFIX, "newest": True, "take-over": "m/p", "owner-uid": "new", "termination-log": ""}
    assert listing.main(format_args(job_options(config) | search)) == 0
    FakeServer(tmp_path / "new", (6, 8), uid="new").back_up(config, 8)
    assert [backup.owner_uid for backup in pruner.inventory().backups] == ["new"]
