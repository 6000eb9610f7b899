"""Scenarios with read-only blocks and transient settings that must end alike on the fake and on real nodes."""

import pytest

from tests.support.es.config_api import BLOCKS
from tests.support.es.config_scenarios import BUCKETS, EMPTY, settings

READ_ONLY = BLOCKS[0]


async def put(server, **update):
    status, response = await server.send("PUT", "/_cluster/settings", update, 60)
    assert status == 200, response


class SettingScenarios:
    @pytest.mark.parametrize("blocks", [BLOCKS[:1], BLOCKS])
    async def test_block_is_set_after_the_other_items_and_the_record(self, config, server, blocks):
        spec = {"clusterSettings": dict.fromkeys(blocks, True) | BUCKETS, "ingestPipelines": {"shop": EMPTY}}
        assert await config.apply(**spec) == {}
        assert (await settings(server)).keys() >= set(blocks)
        assert (await config.plan()).steps == ()
        config.recreate()
        assert await config.apply() == {}
        assert await settings(server) == {}

    @pytest.mark.parametrize("lifted", [{}, {READ_ONLY: False}])
    async def test_block_is_lifted_by_an_edit_that_also_changes_other_items(self, config, server, lifted):
        await config.apply(clusterSettings={READ_ONLY: True})
        assert await config.apply(clusterSettings=BUCKETS | lifted, ingestPipelines={"shop": EMPTY}) == {}
        assert (await settings(server)).get(READ_ONLY) != "true"
        assert (await config.plan()).steps == ()

    async def test_block_of_someone_else_stays(self, config, server):
        await put(server, persistent={READ_ONLY: True})
        reasons = await config.apply(clusterSettings=BUCKETS | {READ_ONLY: False})
        assert sorted(reasons.values()) == ["ItemRejected", "NameTaken"]
        await config.apply()
        assert await settings(server) == {READ_ONLY: "true"}

    async def test_overridden_setting_is_not_in_sync_and_the_transient_one_stays(self, config, server):
        await put(server, transient={"search.max_buckets": 5})
        reasons = await config.apply(clusterSettings={"search.max_buckets": 500})
        assert reasons == {"spec.clusterSettings[search.max_buckets]": "SettingOverridden"}
        plan = await config.plan()
        assert [c.status for c in plan.conditions if c.type == "Synced"] == ["False"]
        assert plan.steps == ()
        assert BUCKETS.items() <= (await settings(server)).items()
        await put(server, transient=BUCKETS)
        assert (await config.plan()).status["synced"] == "1/1"

    async def test_overridden_remote_cluster_is_not_in_sync(self, config, server):
        seeds = [server.transport_address]
        await put(server, transient={"cluster.remote.east.seeds": seeds * 2})
        reasons = await config.apply(remoteClusters={"east": {"seeds": seeds}})
        assert reasons == {"spec.remoteClusters[east]": "SettingOverridden"}
