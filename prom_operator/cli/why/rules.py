"""Reads what a Prometheus or ThanosRuler knows about a PrometheusRule."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, lru_cache

from common.sdk import CustomResource
from common.sdk.control import Diagnosis
from common.sdk.doctor import Unreadable
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.cli.why.inspection import Inspection, Server
from prom_operator.config.promql.selectors import Selector
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.diagnosis.rules import alerts, queries, series
from prom_operator.diagnosis.rules.empty_selectors import NAMES_LOOKBACK_HOURS, Evidence, follow_up_queries
from prom_operator.diagnosis.rules.enforcement import diagnose_enforcement, enforced_label_of
from prom_operator.diagnosis.rules.evaluation import EVALUATION, diagnose_evaluation
from prom_operator.diagnosis.rules.loading import (
    WITHOUT_ALERTS,
    Located,
    PodRules,
    RulesResponse,
    diagnose_loading,
    located_rules,
)

QUERY_TIMEOUT = "10s"
MAX_METRIC_NAMES = 100_000


class _Reader:
    """What has been read from one server, for all PrometheusRules. Its methods raise Unreadable."""

    def __init__(self, server: Server) -> None:
        self._server = server
        self.results = queries.Results()

    @cached_property
    def shards(self) -> list[PodRules]:
        return [shard.data for shard in self._server.ask_json(RulesResponse, "/api/v1/rules", WITHOUT_ALERTS)]

    @cached_property
    def metric_names(self) -> frozenset[str]:
        parameters = {"start": int(time.time()) - NAMES_LOOKBACK_HOURS * 3600, "limit": MAX_METRIC_NAMES}
        shards = self._server.ask_json(queries.NamesResponse, "/api/v1/label/__name__/values", parameters)
        return frozenset(name for shard in shards for name in shard.data)

    def run(self, wanted: Iterable[str]) -> None:
        for batch in queries.batches(self.results.missing(wanted)):
            parameters = {"query": queries.joined(batch), "timeout": QUERY_TIMEOUT}
            self.results.add(batch, self._server.ask_json(queries.QueryResponse, "/api/v1/query", parameters))


_reader = lru_cache(_Reader)


def diagnose(_inspection: Inspection, found: CustomResource, server: Server) -> Iterator[Diagnosis]:
    """Follow the chain of a PrometheusRule on a server that selects it. Raises Unreadable."""
    meta = found.metadata
    source = SelectedRule(meta.namespace, meta.name, meta.uid, found.spec)
    label = enforced_label_of(source, server.spec)
    yield from diagnose_enforcement(source, server.ref, label)
    shards = _reader(server).shards
    loading = diagnose_loading(source, server.ref, shards, label)
    yield loading
    if loading.result != "ok":
        return
    on_all_shards = [located for shard in shards for located in located_rules(source, shard, label)]
    yield from _evaluation(on_all_shards, server)
    try:
        yield from _series(source, list(dict(on_all_shards).items()), server, label)
    except Unreadable as error:
        yield series.SERIES.not_checked(str(error))
    if alerting := [rule for _, rule in on_all_shards if rule.is_alert]:
        yield from alerts.diagnose_states(alerting, server.ref)
        yield _delivery(server)


def _evaluation(rules: Sequence[Located], server: Server) -> list[Diagnosis]:
    if failures := list(diagnose_evaluation(rules, server.ref)):
        return failures
    if any(rule.health != "ok" for _, rule in rules):
        return [EVALUATION.not_checked(f"{server.ref} has not evaluated every rule yet")]
    return [EVALUATION.ok(f"{server.ref} evaluates it without errors")]


def _series(source: SelectedRule, rules: Sequence[Located], server: Server, label: str) -> Iterator[Diagnosis]:
    if isinstance(server.spec, ThanosRulerSpec):
        message = f"{server.ref} reads its series from query endpoints, which triad does not ask"
        yield series.SERIES.not_checked(message, "Run each selector as a query there.")
        return
    reader = _reader(server)
    results = reader.results
    reader.run(series.first_queries(rules))
    empty = [selector for selector in series.empty_selectors(rules, results) if selector.metric]
    reader.run(queries.any_series(Selector(selector.metric)) for selector in empty)
    too_narrow = [selector for selector in empty if results.matches(Selector(selector.metric))]
    reader.run(query for selector in too_narrow for query in follow_up_queries(selector))
    evidence = Evidence(
        source=source,
        enforced_label=label,
        external_labels=server.spec.external_labels,
        recorded=reader.shards[0].recorded,
        results=results,
        metric_names=reader.metric_names if len(too_narrow) < len(empty) else (),
    )
    yield from series.diagnose_series(rules, server.ref, evidence)
    if len(reader.shards) > 1:
        yield from series.diagnose_shards(rules, server.ref, results)


def _delivery(server: Server) -> Diagnosis:
    if isinstance(server.spec, ThanosRulerSpec):
        return alerts.diagnose_ruler_delivery(server.ref, server.spec)
    shards = server.ask_json(alerts.AlertmanagersResponse, "/api/v1/alertmanagers")
    return alerts.diagnose_delivery(server.ref, server.spec, shards)
