"""A shard that cannot be opened is told apart from one whose node is restarting."""

import pytest

from es_operator.client.rehearsal import shard_failure
from tests.support.es.rehearsal import CannedClient


@pytest.mark.parametrize(
    ("node", "cause"),
    [
        ({"store": {"found": False}}, ""),
        ({"store": {"store_exception": {"reason": "format too old"}}}, "format too old"),
        ({"deciders": [{"decider": "max_retry", "decision": "NO"}]}, "failed shard Caused by: no codec"),
    ],
)
async def test_shard_failure(node, cause):
    explanation = {
        "can_allocate": "no_valid_shard_copy",
        "unassigned_info": {"details": "failed shard\n\tat a.b\nCaused by: no codec"},
        "node_allocation_decisions": [node],
    }
    shards = [{"index": "orders", "shard": "0", "prirep": "p", "state": "UNASSIGNED"}]
    found = await shard_failure(CannedClient({"/_cat/shards": shards, "/_cluster/allocation/explain": explanation}))
    assert found == (cause and f"Shard orders[0] cannot be opened: {cause}")
