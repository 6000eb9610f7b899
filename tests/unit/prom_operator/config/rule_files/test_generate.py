from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from common.workload.version import Version
from prom_operator.api.rules import PrometheusRuleSpec, RuleGroup
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.packing import CHUNK_BYTES, pack_files
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.rule_files.generate import SelectedRule, pending_rules, rule_file, rule_files
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    applied,
    find_applied,
    prometheus,
    resource,
    rules,
    skipped_message,
)

ALERT = {
    "alert": "Down",
    "expr": "up == 0",
    "for": "5m",
    "keep_firing_for": "1m",
    "labels": {"severity": "page"},
    "annotations": {"summary": "{{ $labels.job }} is down"},
}


def files_of(*manifests: Any, **spec: Any) -> dict[str, Any]:
    plan = Cluster(prometheus(**{**EVERYTHING, **spec}), *manifests).plan()
    found: dict[str, Any] = {}
    for manifest in applied(plan):
        if manifest["kind"] == "ConfigMap":
            found |= {name: yaml.safe_load(text) for name, text in manifest["data"].items()}
    return found


def test_rule_file_is_rendered() -> None:
    files = files_of(rules("r", ALERT, {"record": "a:b", "expr": 1}))
    assert files == {
        "default-r-uid-r.yaml": {"groups": [{"name": "g", "rules": [ALERT, {"record": "a:b", "expr": "1"}]}]}
    }


def test_reloader_watches_the_rule_directory() -> None:
    plan = Cluster(prometheus(**EVERYTHING)).plan()
    assert find_applied(plan, "ConfigMap", "prometheus-p-rulefiles-0")["data"] == {}
    pods = find_applied(plan, "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]
    reloader = next(c for c in pods["containers"] if c["name"] == "config-reloader")
    assert "--watched-dir=/etc/prometheus/rules/prometheus-p-rulefiles-0" in reloader["args"]


def test_no_rules_are_mounted_where_none_are_selected() -> None:
    plan = Cluster(prometheus()).plan()
    assert not [m for m in applied(plan) if m["kind"] == "ConfigMap"]


def test_enforced_namespace_label_is_set() -> None:
    files = files_of(
        rules("r", {"record": "a", "expr": "b", "labels": {"tenant": "x"}}), enforcedNamespaceLabel="tenant"
    )
    assert files["default-r-uid-r.yaml"]["groups"][0]["rules"][0]["labels"] == {"tenant": "default"}


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"record": "a", "expr": "foo{"}, "groups[0].rules[0].expr: "),
        ({"expr": "up"}, "exactly one of record and alert"),
        ({"record": "a", "alert": "b", "expr": "up"}, "exactly one of record and alert"),
        ({"record": "a", "expr": "up", "for": "5m"}, "a recording rule cannot have"),
        ({"record": "a{b}", "expr": "up"}, "is not a valid metric name"),
        ({"alert": "a", "expr": "up", "for": "5 minutes"}, "for"),
        ({"alert": "a", "expr": "up", "labels": {"__name__": "x"}}, "'__name__' is not an allowed label name"),
        ({"alert": "a", "expr": "up", "annotations": {"x": "{{ $value "}}, "annotations.x: unclosed action"),
        ({"alert": "a", "expr": "up", "labels": {"x": "{{ nosuch }}"}}, "unknown function nosuch"),
        ({"alert": "a"}, "expr: Required, but missing"),
    ],
)
def test_invalid_rule_is_skipped_and_reported(rule: dict[str, Any], expected: str) -> None:
    message = skipped_message(rules("wrong", rule), rules("right", ALERT))
    assert "PrometheusRule default/wrong: " in message
    assert expected in message
    assert list(files_of(rules("wrong", rule), rules("right", ALERT))) == ["default-right-uid-right.yaml"]


def test_duplicate_group_name_is_rejected() -> None:
    twice = resource("PrometheusRule", "r", {"groups": [{"name": "g", "rules": []}, {"name": "g", "rules": []}]})
    assert "duplicate group name 'g'" in skipped_message(twice)


@pytest.mark.parametrize("zero", ["0", "0s", "0h0m"])
def test_recording_rule_may_have_durations_of_zero(zero: str) -> None:
    assert skipped_message(rules("r", {"record": "a", "expr": "up", "for": zero, "keep_firing_for": zero})) == ""


@pytest.mark.parametrize("limit", [-1, 0, 2**31, 2**63 - 1])
def test_limit_is_any_64_bit_integer(limit: int) -> None:
    groups = [{"name": "g", "limit": limit}]
    assert list(files_of(resource("PrometheusRule", "r", {"groups": groups})).values()) == [{"groups": groups}]


@pytest.mark.parametrize(
    "group",
    [
        {"rules": [{"record": "a.b", "expr": "up"}]},
        {"rules": [{"alert": "A", "expr": "up", "labels": {"a.b": "c"}}]},
        {"rules": [{"alert": "A", "expr": "up", "annotations": {"a.b": "c"}}]},
        {"labels": {"a.b": "c"}},
    ],
)
def test_names_follow_the_validation_scheme(group: dict[str, Any]) -> None:
    rule = resource("PrometheusRule", "r", {"groups": [{"name": "g", **group}]})
    assert skipped_message(rule, version="v3.16.0") == ""
    assert skipped_message(rule, version="v3.5.0", nameValidationScheme="Legacy") == ""
    assert "'a.b' is not" in skipped_message(rule, version="v3.16.0", nameValidationScheme="Legacy")


def test_utf8_names_need_a_feature_flag_before_prometheus_3() -> None:
    rule = rules("r", {"record": "a.b", "expr": "up"})
    assert skipped_message(rule, version="v2.55.1", enableFeatures=["utf8-names"]) == ""
    assert "not a valid metric name" in skipped_message(rule, version="v2.55.1")


def test_yaml_merge_key_is_not_a_label_name_for_thanos() -> None:
    rule = SelectedRule("default", "r", "u", PrometheusRuleSpec((RuleGroup("g", labels={"<<": "a"}),)))
    assert '"<<": a' in str(rule_file(rule, Version(3, 9, 1), ""))
    assert "'<<' is not an allowed label name" in str(rule_file(rule, Version(3, 9, 1), "", thanos=True))


def test_template_that_the_enforced_label_replaces_is_not_checked() -> None:
    rule = rules("r", {"alert": "A", "expr": "up", "labels": {"tenant": "{{ .Release.Namespace"}})
    assert skipped_message(rule, enforcedNamespaceLabel="tenant") == ""


def test_longest_name_fits_in_a_config_map_key() -> None:
    """With a longer key, the API server would reject the ConfigMap of all rules."""
    first, second = (SelectedRule("n" * 63, "r" * 253, uid * 36, PrometheusRuleSpec()).file for uid in "12")
    assert len(first) == 253
    assert first.endswith(".yaml")
    assert first != second


def test_rules_that_exceed_a_config_map_are_skipped() -> None:
    rule = rules("r", {"alert": "A", "expr": "up", "annotations": {"x": "é" * CHUNK_BYTES}})
    assert "exceed the ConfigMap size limit" in skipped_message(rule)


@given(st.lists(st.integers(1, CHUNK_BYTES // 3), max_size=12))
def test_every_file_is_packed_once_and_no_chunk_overflows(lengths: list[int]) -> None:
    files = [(f"f{i:02}", "x" * length) for i, length in enumerate(lengths)]
    chunks = pack_files(files)
    assert [f for p in chunks for f in p.items()] == files
    assert all(sum(map(len, p.values())) <= CHUNK_BYTES for p in chunks)
    assert chunks


def test_large_rules_use_several_config_maps() -> None:
    long = "a" * (CHUNK_BYTES // 2)
    sets = [rules(f"r{i}", {"alert": "a", "expr": "up", "annotations": {"x": long}}) for i in range(3)]
    plan = Cluster(prometheus(**EVERYTHING), *sets).plan()
    names = [m["metadata"]["name"] for m in applied(plan) if m["kind"] == "ConfigMap"]
    assert names == ["prometheus-p-rulefiles-0", "prometheus-p-rulefiles-1", "prometheus-p-rulefiles-2"]


def test_rules_are_pending_until_they_are_rendered_for_the_same_settings() -> None:
    first, second = (SelectedRule("default", name, name, PrometheusRuleSpec()) for name in "ab")
    context = PrometheusContext("default", Version(3, 5, 0), 1, PrometheusSpec())
    rule_files([first], context, [])
    assert pending_rules([first, second], context) == [second]
    assert pending_rules([first], context, thanos=True) == [first]
