"""Warns about blocks and allocation filters in a spec, before they are applied and for as long as they are in it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from common.sdk import Condition, SpecFinding
from common.sdk.control import failing_condition
from common.sdk.workload import as_mapping
from es_operator.cluster.observation import Observation
from es_operator.config.observation import COMPONENT, SETTING, TEMPLATE, Item
from es_operator.settings.observation import ALLOCATION_SETTING, flatten_settings
from es_operator.settings.restrictions import BLOCK_SETTINGS, CREATE_INDEX, allocation_filters, setting_text


def restrictive_items(desired: Mapping[Item, object]) -> Condition | None:
    """Report the settings and templates of an ElasticsearchConfig that can stop writes."""
    return _condition(found for item, body in desired.items() if not item.problem for found in _of_item(item, body))


def restrictive_node_settings(observed: Observation) -> Condition | None:
    """Report the same settings in the `config` of a cluster or its node sets."""
    configs = {"spec.config": observed.hub.config}
    for index, node_set in enumerate(observed.hub.node_sets):
        configs[f"spec.nodeSets[{index}].config"] = node_set.config
    return _condition(found for field, config in configs.items() for found in _of_config(field, config))


def _of_item(item: Item, body: object) -> Iterator[SpecFinding]:
    if item.type == SETTING and _is_block(item.name, body):
        blocked = "new indices" if item.name == CREATE_INDEX else "all writes, restores, restarts and drains"
        yield _warning("BlockConfigured", str(item), f"blocks {blocked} in the cluster. Set it to false to allow them")
    elif item.type == SETTING:
        yield from _of_filter(str(item), item.name, body)
    elif item.type in (COMPONENT, TEMPLATE):
        template = as_mapping(as_mapping(body).get("template"))
        for name, value in flatten_settings(as_mapping(template.get("settings"))).items():
            if name.removeprefix("index.").startswith("blocks.") and setting_text(value) == "true":
                problem = f"creates each index with the block {name}. Remove it, or set it in a lifecycle policy"
                yield _warning("BlockConfigured", str(item), problem)


def _of_config(parent: str, config: Mapping[str, object]) -> Iterator[SpecFinding]:
    for name, value in flatten_settings(config).items():
        field = f"{parent}[{name}]"
        if _is_block(name, value):
            problem = "blocks nothing as a node setting. Remove it, or set it in an ElasticsearchConfig"
            yield _warning("BlockConfigured", field, problem)
        elif name == ALLOCATION_SETTING and setting_text(value).lower() not in ("", "all"):
            yield _warning("AllocationRestricted", field, "keeps replicas from returning after a restart. Remove it")
        else:
            yield from _of_filter(field, name, value)


def _of_filter(field: str, name: str, value: object) -> Iterator[SpecFinding]:
    if allocation_filters({name: value}):
        problem = (
            "keeps all shards off the nodes that it filters out. Check that enough data nodes remain for new "
            "indices, replicas and drains"
        )
        yield _warning("AllocationRestricted", field, problem)


def _is_block(name: str, value: object) -> bool:
    return name in BLOCK_SETTINGS.values() and setting_text(value) == "true"


def _warning(reason: str, field: str, problem: str) -> SpecFinding:
    return SpecFinding(reason, f"{field}: it {problem}", field, error=False)


def _condition(findings: Iterable[SpecFinding]) -> Condition | None:
    found = list(findings)
    return failing_condition("Unrestricted", found) if found else None
