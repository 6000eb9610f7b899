"""The rules, client and call of an ElasticsearchConfig, on a fake of OpenSearch."""

import pytest

from common.control.plan import Refused
from es_operator.cli.forecast.config import predict_config
from es_operator.client.cluster import Unreachable
from es_operator.config.observation import MAX_ITEMS
from tests.support.es.config import Config, config_for
from tests.support.es.config_api import ISM, PIPELINES, ROLE_MAPPINGS, OpenSearch
from tests.support.es.config_scenarios import EMPTY, ItemScenarios, TemplateScenarios
from tests.support.es.setting_scenarios import SettingScenarios

MAPPING = {"users": ["ann"]}


def policy(description):
    return {"policy": {"description": description, "default_state": "hot", "states": [{"name": "hot"}]}}


def calling(name):
    return {"processors": [{"pipeline": {"name": name}}]}


@pytest.fixture
def server():
    return OpenSearch()


@pytest.fixture
def config(server, monkeypatch):
    return config_for(server, monkeypatch)


class TestScenarios(ItemScenarios, SettingScenarios, TemplateScenarios):
    pass


async def test_ism_policy_is_written_once_per_change_although_the_server_adds_fields(config, server):
    for description in ("one", "one", "two", "two"):
        assert await config.apply(lifecyclePolicies={"logs": policy(description)}) == {}
    assert server.stored[f"{ISM}logs"]["policy"]["description"] == "two"
    assert await config.apply() == {}
    assert server.writes == ["PUT logs", "PUT logs", "DELETE logs"]


async def test_items_are_written_after_those_that_they_name_and_deleted_before_them(config, server):
    await config.apply(ingestPipelines={"a": calling("b"), "b": calling("c"), "c": EMPTY})
    await config.apply()
    assert server.writes == ["PUT c", "PUT b", "PUT a", "DELETE a", "DELETE b", "DELETE c"]


async def test_rejected_item_blocks_only_those_that_name_it(config, server):
    assert await config.apply(ingestPipelines={"a": calling("bad"), "bad": {}, "c": EMPTY}) == {
        "spec.ingestPipelines[a]": "DependencyFailed",
        "spec.ingestPipelines[bad]": "ItemRejected",
    }
    assert list(server.stored) == [f"{PIPELINES}c"]
    assert await config.apply(ingestPipelines={"a": calling("bad"), "bad": EMPTY, "c": EMPTY}) == {}


async def test_field_with_the_name_of_a_pipeline_does_not_keep_it(config, server):
    tagging = {"processors": [{"set": {"field": "b", "value": "b"}}]}
    await config.apply(ingestPipelines={"a": tagging, "b": EMPTY})
    assert await config.apply(ingestPipelines={"a": tagging}) == {}
    assert f"{PIPELINES}b" not in server.stored


async def test_item_that_another_still_names_is_not_deleted(config, server):
    await config.apply(ingestPipelines={"a": calling("b"), "b": EMPTY})
    assert await config.apply(ingestPipelines={"a": calling("b")}) == {"spec.ingestPipelines[b]": "ItemRejected"}
    assert f"{PIPELINES}b" in server.stored


@pytest.mark.parametrize("name", ["*", "logs-*", "a,b", "../_all", "..", "_all", "a b", "a?b"])
async def test_name_that_could_address_other_items_is_never_sent(config, server, name):
    assert await config.apply(ingestPipelines={name: EMPTY}) == {f"spec.ingestPipelines[{name}]": "ItemInvalid"}
    assert await config.apply() == {}
    assert server.writes == []


@pytest.mark.parametrize(
    "name",
    ["cluster.routing.allocation.enable", "cluster.remote.east.seeds", "cluster.*", "cluster.metadata.triad.items.a"],
)
async def test_reserved_setting_is_never_sent(config, server, name):
    assert await config.apply(clusterSettings={name: "x"}) == {f"spec.clusterSettings[{name}]": "ItemInvalid"}


async def test_item_whose_write_was_interrupted_still_belongs_to_the_resource(config, server):
    server.loses_responses = True
    with pytest.raises(Unreachable):
        await config.apply(ingestPipelines={"a": EMPTY})
    server.loses_responses = False
    assert await config.apply(ingestPipelines={"a": EMPTY}) == {}
    await config.apply()
    assert server.stored == {}


async def test_ledger_of_another_cluster_or_resource_deletes_nothing(config, server):
    await config.apply(ingestPipelines={"a": EMPTY})
    copy = Config(config.world, "copy")
    copy.document["metadata"]["annotations"] = dict(config.document["metadata"]["annotations"])
    await copy.apply()
    server.uuid = "recreated"
    server.settings = {}
    await config.apply()
    assert server.writes == ["PUT a"]


async def test_item_can_move_to_another_resource_without_being_deleted(config, server):
    await config.apply(ingestPipelines={"a": EMPTY})
    other = Config(config.world, "other")
    moved = {"ingestPipelines": {"a": EMPTY}, "adoptExisting": True}
    assert await other.apply(**moved) == {"spec.ingestPipelines[a]": "NameTaken"}
    await config.apply()
    assert await other.apply(**moved) == {}
    assert "DELETE a" not in server.writes


async def test_too_many_items_are_refused_before_any_request(config, server):
    with pytest.raises(Refused, match="Split the resource"):
        await config.apply(ingestPipelines={f"p{number}": EMPTY for number in range(MAX_ITEMS + 1)})
    assert server.writes == []


async def test_role_mapping_waits_only_for_other_role_mappings(config, server):
    await config.apply(roleMappings={"a": MAPPING})
    await config.apply(roleMappings={"a b": MAPPING})
    assert f"{ROLE_MAPPINGS}a" in server.stored
    await config.apply(ingestPipelines={"bad": {}})
    assert server.stored == {}


async def test_role_mapping_that_is_restored_without_the_global_state_is_reported(config, server):
    await config.apply(roleMappings={"a": MAPPING})
    await config.apply()
    server.stored[f"{ROLE_MAPPINGS}a"] = MAPPING
    await config.apply()
    assert "spec.roleMappings[a]" in await config.warning()
    assert f"{ROLE_MAPPINGS}a" in server.stored


async def test_item_that_is_unreadable_after_a_recreation_is_deleted_later(config, server):
    await config.apply(roleMappings={"a": MAPPING})
    config.recreate()
    server.failing = {f"GET {ROLE_MAPPINGS}a"}
    await config.apply(ingestPipelines={"b": EMPTY})
    server.failing = set()
    await config.apply()
    assert server.stored == {}


async def test_item_is_kept_while_one_that_cannot_be_deleted_names_it(config, server):
    await config.apply(ingestPipelines={"a": calling("b"), "b": EMPTY})
    server.failing = {f"DELETE {PIPELINES}a"}
    await config.apply()
    assert f"{PIPELINES}b" in server.stored


async def test_rejected_ownership_record_is_reported_and_retried(config, server):
    server.failing = {"PUT /_cluster/settings"}
    assert await config.apply(ingestPipelines={"a": EMPTY}) == {}
    assert "cluster.metadata.triad.items.app" in await config.warning()
    server.failing = set()
    await config.apply(ingestPipelines={"a": EMPTY})
    assert await config.warning() == ""


async def test_plan_warns_about_a_renamed_ism_policy_with_the_same_template(config, server):
    body = {"policy": policy("one")["policy"] | {"ism_template": {"index_patterns": ["logs-*"], "priority": 7}}}
    await config.apply(lifecyclePolicies={"old": body})
    config.edit(lifecyclePolicies={"new": body})
    assert ["priority above 7" in found.message for found in predict_config(await config.observe()).findings] == [True]
