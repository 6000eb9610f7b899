"""PrometheusRule: recording and alerting rules."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Resource, doc
from common.sdk.resources import Duration, IntOrText
from prom_operator.api.kinds import prometheus_operator_kind
from prom_operator.api.shared import SpecStruct

PROMETHEUS_RULE = Resource("monitoring.coreos.com", "v1", "PrometheusRule", "prometheusrules")


class Rule(SpecStruct, kw_only=True, frozen=True):
    """A recording rule (record) or an alerting rule (alert)."""

    expr: Annotated[IntOrText, doc("PromQL expression.")]
    record: Annotated[str, doc("Name of the series to record.")] = ""
    alert: Annotated[str, doc("Name of the alert.")] = ""
    for_: Duration | None = field(default=None, name="for")
    keep_firing_for: Annotated[Duration | None, doc("How long the alert keeps firing after its condition clears.")] = (
        field(default=None, name="keep_firing_for")
    )
    labels: dict[str, str] = field(default_factory=dict)
    annotations: dict[str, str] = field(default_factory=dict)


class RuleGroup(SpecStruct, frozen=True):
    """A group of rules that are evaluated in order."""

    name: Annotated[str, doc("Name of the group, unique within the PrometheusRule.")]
    interval: Duration | None = None
    query_offset: Duration | None = field(default=None, name="query_offset")
    labels: Annotated[dict[str, str], doc("Labels for every rule (Prometheus 3.0+).")] = field(default_factory=dict)
    limit: int | None = None
    rules: tuple[Rule, ...] = ()
    partial_response_strategy: Annotated[str | None, doc("Thanos Ruler only: warn or abort.")] = field(
        default=None, name="partial_response_strategy"
    )


class PrometheusRuleSpec(SpecStruct, frozen=True):
    """Groups of recording and alerting rules."""

    groups: tuple[RuleGroup, ...] = ()


PROMETHEUS_RULE_KIND = prometheus_operator_kind(PROMETHEUS_RULE, PrometheusRuleSpec, "promrule", revision=1)
