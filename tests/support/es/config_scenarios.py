"""Scenarios of an ElasticsearchConfig that must end alike on the fake and on real nodes."""

import pytest

from es_operator.cli.forecast.config import predict_config
from tests.support.es.config import Config
from tests.support.es.config_api import COMPONENTS, PIPELINES, TEMPLATES

EMPTY = {"processors": []}
BUCKETS = {"search.max_buckets": "500"}


def mapped(type_="keyword"):
    return {"template": {"mappings": {"properties": {"id": {"type": type_}}}}}


def template(type_="keyword", **fields):
    return {"index_patterns": ["orders-*"], **mapped(type_), **fields}


async def existing(server, path, *names):
    return [name for name in names if (await server.send("GET", path + name))[0] == 200]


async def settings(server):
    return (await server.request("GET", "/_cluster/settings?flat_settings=true"))["persistent"]


class ItemScenarios:
    @pytest.mark.parametrize("replacement", [{"new": {}}, {"new*": EMPTY}, {"theirs": EMPTY}])
    async def test_pipeline_is_kept_until_its_replacement_is_applied(self, config, server, replacement):
        await server.request("PUT", f"{PIPELINES}theirs", EMPTY)
        await config.apply(ingestPipelines={"old": EMPTY})
        reasons = await config.apply(ingestPipelines=replacement)
        assert await existing(server, PIPELINES, "old"), "the working pipeline was deleted"
        assert reasons["spec.ingestPipelines[old]"] == "DeletionBlocked", reasons
        assert await config.apply(ingestPipelines={"new": EMPTY}) == {}
        assert await existing(server, PIPELINES, "old", "new", "theirs") == ["new", "theirs"]

    @pytest.mark.parametrize("misspelled", ["search.max_bucket", "search.max buckets"])
    async def test_setting_is_kept_while_its_replacement_fails(self, config, server, misspelled):
        await config.apply(clusterSettings=BUCKETS)
        await config.apply(clusterSettings={misspelled: "500", "cluster.metadata.team": "shop"})
        assert BUCKETS.items() <= (await settings(server)).items(), "the working setting was reset"

    async def test_remote_cluster_is_kept_while_its_replacement_fails(self, config, server):
        seeds = [server.transport_address]
        await config.apply(remoteClusters={"old": {"seeds": seeds}})
        await config.apply(remoteClusters={"new": {"seed": seeds}})
        assert "cluster.remote.old.seeds" in await settings(server), "the working remote cluster was deleted"

    async def test_adopted_items_stay_when_they_leave_the_spec(self, config, server):
        await server.request("PUT", f"{PIPELINES}adopted", EMPTY)
        await server.request("PUT", "/_cluster/settings", {"persistent": BUCKETS})
        await config.apply(
            ingestPipelines={"adopted": EMPTY, "own": EMPTY}, clusterSettings=BUCKETS, adoptExisting=True
        )
        await config.apply()
        assert await existing(server, PIPELINES, "adopted", "own") == ["adopted"]
        assert await settings(server) == BUCKETS

    async def test_recreated_resource_still_owns_its_items(self, config, server):
        await server.request("PUT", f"{PIPELINES}adopted", EMPTY)
        pipelines = {"kept": EMPTY, "removed": EMPTY, "adopted": EMPTY}
        await config.apply(ingestPipelines=pipelines, clusterSettings=BUCKETS, adoptExisting=True)
        config.recreate()
        reasons = await config.apply(ingestPipelines={"kept": EMPTY})
        assert reasons == {}, reasons
        assert await existing(server, PIPELINES, *pipelines) == ["kept", "adopted"]
        assert (await config.plan()).steps == ()
        await config.apply()
        assert await existing(server, PIPELINES, *pipelines) == ["adopted"]
        assert await settings(server) == {}

    @pytest.mark.parametrize("uuid", ["one", "recovered"])
    async def test_item_that_a_restore_brings_back_is_deleted_again(self, config, server, uuid):
        await config.apply(ingestPipelines={"kept": EMPTY, "removed": EMPTY})
        await server.snapshot()
        await config.apply(ingestPipelines={"kept": EMPTY})
        await server.restore()
        server.uuid = uuid
        assert await existing(server, PIPELINES, "removed")
        reasons = await config.apply(ingestPipelines={"kept": EMPTY})
        assert not await existing(server, PIPELINES, "removed"), "the restored pipeline stayed"
        assert reasons == {}, reasons

    async def test_item_replaced_while_the_resource_did_not_exist_is_kept_and_reported(self, config, server):
        await config.apply(ingestPipelines={"a": EMPTY})
        config.recreate()
        await server.request("PUT", f"{PIPELINES}a", EMPTY | {"description": "theirs"})
        assert await config.apply(ingestPipelines={"a": EMPTY}) == {"spec.ingestPipelines[a]": "NameTaken"}
        await config.apply()
        assert "spec.ingestPipelines[a]" in await config.warning(), "the status does not name it"
        await config.apply(ingestPipelines={"a": EMPTY}, adoptExisting=True)
        await config.apply()
        assert await config.warning() == ""
        assert await existing(server, PIPELINES, "a")

    async def test_item_that_another_resource_adopted_meanwhile_stays_with_it(self, config, server):
        await config.apply(ingestPipelines={"a": EMPTY})
        config.recreate()
        config.edit()
        other = Config(config.world, "app.other")
        assert await other.apply(ingestPipelines={"a": EMPTY}, adoptExisting=True) == {}
        assert await config.apply(ingestPipelines={"a": EMPTY}) == {"spec.ingestPipelines[a]": "NameTaken"}
        await config.apply()
        await other.apply()
        await config.apply()
        assert await existing(server, PIPELINES, "a")


class TemplateScenarios:
    async def test_renamed_template_is_kept_until_the_remedy_is_applied(self, config, server):
        await config.apply(indexTemplates={"orders": template()})
        for _ in range(2):
            await config.apply(indexTemplates={"orders-v2": template()})
            assert await existing(server, TEMPLATES, "orders"), "the working template was deleted"
        assert "priority above 0" in str((await config.plan()).status)
        await config.apply(indexTemplates={"orders-v2": template("keywrd", priority=1)})
        assert await existing(server, TEMPLATES, "orders", "orders-v2") == ["orders"]
        assert await config.apply(indexTemplates={"orders-v2": template(priority=1)}) == {}
        assert await existing(server, TEMPLATES, "orders", "orders-v2") == ["orders-v2"]

    async def test_rename_can_be_reverted(self, config, server):
        await config.apply(indexTemplates={"orders": template()})
        await config.apply(indexTemplates={"orders-v2": template()})
        assert await config.apply(indexTemplates={"orders": template()}) == {}

    @pytest.mark.parametrize("pattern", ["orders-*", "orders-eu-*", "orders-1", "ord*", "orders", "other-*"])
    @pytest.mark.parametrize("priority", [0, 1])
    async def test_plan_warns_if_the_server_rejects_the_overlap(self, config, server, pattern, priority):
        await config.apply(indexTemplates={"orders": template()})
        renamed = {"orders-v2": template(index_patterns=[pattern], priority=priority)}
        config.edit(indexTemplates=renamed)
        forecast = predict_config(await config.observe())
        assert bool(forecast.findings) == bool(await config.apply(indexTemplates=renamed)), forecast

    async def test_pipeline_is_kept_while_the_template_that_stops_using_it_is_rejected(self, config, server):
        using = template(template={"settings": {"default_pipeline": "old"}})
        await config.apply(ingestPipelines={"old": EMPTY}, indexTemplates={"orders": using})
        await config.apply(indexTemplates={"orders": template("keywrd")})
        assert await existing(server, PIPELINES, "old"), "the pipeline of the working template was deleted"

    async def test_component_is_kept_while_its_replacement_fails(self, config, server):
        await config.apply(componentTemplates={"old": mapped()})
        await config.apply(componentTemplates={"new": mapped("keywrd")})
        assert await existing(server, COMPONENTS, "old", "new") == ["old"], "the working component was deleted"

    async def test_recovered_templates_still_belong_to_the_resource(self, config, server):
        items = {"componentTemplates": {"ids": mapped()}, "indexTemplates": {"orders": template(composed_of=["ids"])}}
        await config.apply(**items)
        await server.snapshot()
        await config.apply()
        await server.restore()
        config.recreate()
        reasons = await config.apply(**items)
        assert reasons == {}, reasons
