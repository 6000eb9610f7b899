"""Repositories that real nodes have written are pruned."""

import pytest

from common.storage.backends import open_storage
from es_operator.backup.jobs.backups import FORMAT
from tests.integration.es_releases.jobs import PREFIX, SCHEDULES
from tests.integration.es_releases.test_copies import Server
from tests.support.pruning import Pruner, root_ca

__all__ = ["root_ca"]

pytestmark = [pytest.mark.timeout(1200), pytest.mark.usefixtures("root_ca")]


async def test_a_predecessor_goes_once_its_indices_are_saved_and_the_successor_recovers(cluster):
    async def lose_and_recover():
        await cluster.lose()
        await cluster.recover(global_state=True, schedules=tuple(SCHEDULES.items()))

    pruner = Pruner(FORMAT, open_storage(cluster.place), PREFIX)
    await cluster.write("orders", "customers")
    await cluster.snapshot("nightly")
    await lose_and_recover()
    await cluster.write("orders")
    await cluster.snapshot("hourly")
    assert pruner.prune(cluster.owner.uid).verdicts[0].reason.startswith("A recovery needs it")

    await cluster.snapshot("nightly")
    assert [item.key for item in pruner.prune(cluster.owner.uid).deleted] == [PREFIX]
    (successor,) = {backup.prefix for backup in pruner.inventory().backups}
    assert [key for key in pruner.stored_keys() if not key.startswith((successor, f"{PREFIX}/."))] == []
    await lose_and_recover()
    assert await cluster.counts() == {"orders": 2, "customers": 1}


def test_an_abandoned_repository_leaves_only_its_owner(node, tmp_path):
    server = Server(node, "abandoned", tmp_path)
    server.take(1)
    server.take(2)
    pruner = Pruner(FORMAT, open_storage(server.jobs.config), "first")
    counts = {len(pruner.inventory().backups) for _ in pruner.prune_in_steps(abandoned=("1",))}
    assert counts == {0}
    assert pruner.stored_keys() == {"first/.owner.json"}
