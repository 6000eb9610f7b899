"""A copy gets the harmless part of the global state, and the rest is reported."""

import pytest

from common.sdk import Refused
from es_operator.rehearsal.act import carry_over
from tests.support.es.rehearsal import CannedClient


def cluster(*indices, settings=(), **responses):
    state = {"metadata": {"indices": {name: {} for name in indices}}}
    items = {f"/_{api}": response for api, response in responses.items()}
    return CannedClient({"/_cluster/state": state, "/_cluster/settings": {"persistent": dict(settings)}, **items})


async def test_only_harmless_settings_are_written_and_only_to_the_copy():
    omitted = {
        "cluster.remote.a.seeds": ["x"],
        "xpack.monitoring.exporters.a.host": "x",
        "data_streams.lifecycle.poll_interval": "1s",
        "plugins.index_state_management.enabled": "true",
        "cluster.blocks.read_only": "true",
        "cluster.routing.allocation.require._name": "c-es-all-0",
        "archived.old": "invalid",
    }
    original = cluster("orders", "newer", settings=omitted | {"search.max_buckets": "5"})
    copy = cluster("orders")
    unchecked = str(await carry_over(original, copy))
    assert (original.writes, copy.writes) == ([], [("/_cluster/settings", {"persistent": {"search.max_buckets": "5"}})])
    assert all(name in unchecked for name in (*omitted, "newer"))


async def test_items_that_the_copy_lacks_are_written_without_their_dates():
    original = cluster(ingest={"built-in": {}, "a/b": {"version": 1, "created_date_millis": 1}, "bad": {"invalid": 1}})
    copy = cluster(ingest={"built-in": {}})
    (unchecked,) = await carry_over(original, copy)
    assert copy.writes == [("/_ingest/pipeline/a%2Fb", {"version": 1})]
    assert unchecked == "The copy lacks the ingest pipeline bad, which it rejected: 400 not recognized"


async def test_empty_copy_of_a_cluster_with_data_is_refused():
    with pytest.raises(Refused, match="such as orders"):
        await carry_over(cluster("orders"), cluster(".security-7"))
