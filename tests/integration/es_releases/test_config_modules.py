"""ElasticsearchConfig items that need the ingest, Painless and analysis modules, on conda-forge's OpenSearch."""

import pytest
import yaml

from es_operator.cli.forecast.config import predict_config
from tests.integration.es_releases.conftest import TIMEOUT_SECONDS, WITH_MODULES
from tests.integration.es_releases.test_config import config as config
from tests.integration.es_releases.test_config import server as server
from tests.support.es.config_api import PIPELINES
from tests.support.es.config_scenarios import existing

pytestmark = [pytest.mark.timeout(1200), pytest.mark.parametrize("node", [WITH_MODULES], indirect=True)]

SPEC = r"""
ingestPipelines:
  access:
    processors:
      - grok:
          field: message
          patterns: ['\[%{HTTPDATE:time}\] %{ORDER:order} %{NUMBER:bytes:int} %{GREEDYDATA:title}']
          pattern_definitions: {ORDER: '[A-Z]{2}-\d+'}
      - date: {field: time, formats: ["dd/MMM/yyyy:HH:mm:ss Z"]}
      - pipeline: {name: size, if: "ctx.bytes != null"}
      - remove: {field: [time, message]}
    on_failure:
      - set: {field: failed, value: "{{ _ingest.on_failure_processor_type }}"}
  size:
    processors:
      - script:
          params: {factor: 0.5}
          source: |
            // Größe
            ctx.size = ctx.bytes * params.factor;
componentTemplates:
  analysis:
    template:
      settings:
        number_of_replicas: 0
        analysis:
          char_filter:
            ampersand: {type: mapping, mappings: ["& => and"]}
          filter:
            similar: {type: synonym, synonyms: ["cafe, bistro"]}
            prefixes: {type: edge_ngram, min_gram: 2, max_gram: 10}
          analyzer:
            titles:
              tokenizer: standard
              char_filter: [ampersand]
              filter: [lowercase, asciifolding, similar, prefixes]
indexTemplates:
  access:
    index_patterns: [new]
    composed_of: [analysis]
    template:
      settings: {default_pipeline: access}
      mappings:
        properties:
          title: {type: text, analyzer: titles, search_analyzer: standard}
"""
LINE = "[02/Jan/2025:10:00:00 +0100] DE-17 2048 Café & Bar"


@pytest.fixture
def spec():
    return yaml.safe_load(SPEC)


def pipeline(**processor):
    return {"processors": [processor]}


async def indexed(server, message=LINE):
    await server.request("PUT", "/new/_doc/1?refresh=true", {"message": message}, TIMEOUT_SECONDS)
    return await server.request("GET", "/new/_source/1")


async def only_message(config):
    (item,) = (await config.plan()).status["items"]
    return item["message"]


async def test_items_work_on_a_document(config, server, spec):
    assert await config.apply(**spec) == {}
    parsed = {"@timestamp": "2025-01-02T09:00:00.000Z", "order": "DE-17", "bytes": 2048, "title": "Café & Bar"}
    assert await indexed(server) == parsed | {"size": 1024}
    for word in ("bist", "and"):
        found = await server.request("GET", f"/new/_count?q=title:{word}", timeout=TIMEOUT_SECONDS)
        assert found["count"] == 1
    assert (await indexed(server, "something else"))["failed"] == "grok"


async def test_items_are_not_written_again_after_use_or_a_restart(config, server, node, spec):
    await config.apply(**spec)
    await indexed(server)
    assert (await config.plan()).steps == ()
    node.kill()
    node.start()
    assert (await config.plan()).steps == ()


async def test_changed_script_is_reverted(config, server, spec):
    await config.apply(**spec)
    await server.request("PUT", f"{PIPELINES}size", pipeline(script={"source": "ctx.size = 0"}), TIMEOUT_SECONDS)
    assert await config.apply(**spec) == {}
    assert (await indexed(server))["size"] == 1024


async def test_plan_names_only_the_edited_field_of_an_analyzer(config, spec):
    await config.apply(**spec)
    config.edit(**yaml.safe_load(SPEC.replace("max_gram: 10", "max_gram: 12")))
    message = predict_config(await config.observe()).messages[0]
    assert message.endswith("is replaced. template.settings.analysis.filter.prefixes.max_gram: 10 -> 12.")


@pytest.mark.parametrize(
    ("processor", "expected"),
    [
        ({"script": {"source": "ctx.a = 1;\nctx.size = byts * 2;"}}, ["processor script", "[byts]", "byts * 2"]),
        ({"script": {"source": "ctx.a = 1;\nctx.size = (2 + ;\nctx.b = 2"}}, ["compile error", "(2 + ;"]),
        ({"set": {"field": "a", "value": 1, "if": "ctx.a ==", "tag": "flag"}}, ["processor set", "flag", "ctx.a =="]),
        ({"grok": {"field": "a", "patterns": ["%{NUMBR:b}"]}}, ["processor grok", "Unable to find pattern [NUMBR]"]),
        ({"grok": {"field": "a", "patterns": ["%{WORD:a} " * 30 + "%{NUMBR:b}"]}}, ["Unable to find pattern [NUMBR]"]),
        ({"date": {"formats": ["ISO8601"]}}, ["processor date", "[field] required property is missing"]),
        ({"grock": {}}, ["No processor type exists with name [grock]"]),
    ],
)
async def test_invalid_processor_is_located_and_the_last_pipeline_stays(config, server, spec, processor, expected):
    await config.apply(**spec)
    spec["ingestPipelines"]["size"] = pipeline(**processor)
    assert await config.apply(**spec) == {"spec.ingestPipelines[size]": "ItemRejected"}
    message = await only_message(config)
    assert "None" not in message
    assert all(part in message for part in expected), message
    assert (await indexed(server))["size"] == 1024


@pytest.mark.parametrize(
    ("valid", "invalid", "expected"),
    [
        ("analyzer: titles", "analyzer: titel", "[titel]"),
        ("asciifolding", "asciifold", "[asciifold]"),
        ('synonyms: ["cafe, bistro"]', "synonyms_path: missing.txt", "synonyms_path"),
    ],
)
async def test_invalid_analyzer_is_named(config, spec, valid, invalid, expected):
    await config.apply(**spec)
    await config.apply(**yaml.safe_load(SPEC.replace(valid, invalid)))
    assert expected in await only_message(config)


async def test_pipeline_waits_for_its_stored_script(config, server, spec):
    spec["ingestPipelines"]["size"] = pipeline(script={"id": "double"})
    assert (await config.apply(**spec))["spec.ingestPipelines[size]"] == "ItemRejected"
    script = {"lang": "painless", "source": "ctx.size = ctx.bytes * 2"}
    await server.request("PUT", "/_scripts/double", {"script": script}, TIMEOUT_SECONDS)
    assert await config.apply(**spec) == {}
    assert (await indexed(server))["size"] == 4096


@pytest.mark.parametrize("name", ["time", "lowercase"])
async def test_pipeline_with_the_name_of_a_field_or_filter_can_be_removed(config, server, spec, name):
    await config.apply(**spec | {"ingestPipelines": spec["ingestPipelines"] | {name: {"processors": []}}})
    assert await config.apply(**spec) == {}
    assert await existing(server, PIPELINES, name) == []


async def test_policy_without_the_ism_plugin_is_reported_and_stops_no_other_item(config, spec):
    reasons = await config.apply(**spec, lifecyclePolicies={"access": {"policy": {"states": []}}})
    assert reasons == {"spec.lifecyclePolicies[access]": "ItemRejected"}
    assert "may lack this API" in await only_message(config)
