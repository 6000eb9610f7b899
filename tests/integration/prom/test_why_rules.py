"""`triad why` names the cause of a rule that has no result on a real Prometheus, and passes healthy ones."""

import asyncio
import copy
import re
from types import SimpleNamespace
from typing import NamedTuple
from urllib.parse import urlsplit

import pytest
from msgspec.structs import replace

from common.resources.decode import decode
from prom_operator.api.v1 import KIND
from prom_operator.server.effects.observe_rules import RuleEffects
from prom_operator.server.names import SERVER
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Listener
from tests.integration.prom.ruled import VERSION, prometheus_rule, running, selected

ONE = "1" if VERSION >= (3, 0) else "1.0"
"""Either is stored as 1.0."""
PAGE = f"""
    kubelet_node_name{{job="kubelet",instance="n1",node="a",service="kubelet"}} 1
    kubelet_node_name{{job="kubelet",instance="n1",node="a",service="old-release-kubelet"}} 1
    kubelet_running_pods{{job="kubelet",instance="n1"}} 12
    container_memory_rss{{job="kubelet",pod="web-0",container="web"}} 5
    node_load1{{job="stack-prometheus-node-exporter",instance="n1"}} 9
    node_load5{{job="stack-prometheus-node-exporter",instance="n1"}} 9
    node_cpu_seconds_total{{job="stack-prometheus-node-exporter",instance="n1",cpu="0",mode="idle"}} 9
    kube_pod_status_phase{{namespace="monitoring",exported_namespace="shop",pod="web-0",phase="Failed"}} 1
    queue_length{{job="shop/worker",queue="mail",team="a"}} 7
    queue_length{{job="shop/worker",queue="mail",team="b"}} 7
    queue_capacity{{job="shop/worker",queue="mail"}} 10
    orders_total{{code="200"}} 3
    orders_total{{code="503"}} 3
    # TYPE latency_seconds histogram
    latency_seconds_bucket{{le="{ONE}"}} 1
    latency_seconds_bucket{{le="+Inf"}} 1
    latency_seconds_sum 1
    latency_seconds_count 1
"""
MAX_SAMPLES = "--query.max-samples=1000"


class Case(NamedTuple):
    stored: dict
    result: str
    reason: str
    text: str


def case(name, expression, result, reason, text, *, before=(), labels=None, **options):
    rule = {"record": f"case:{name}", "expr": expression, "labels": labels or {}}
    stored = prometheus_rule(name.replace("_", "-"), *before, rule, **options)
    return Case(stored, result, reason, text)


FAILS = "RuleEvaluationFailed"
CASES = [
    case(
        "kubelet_scraped_twice",
        "kubelet_running_pods * on (instance) group_left (node) kubelet_node_name",
        "failed",
        FAILS,
        'service is "kubelet" and "old-release-kubelet"). The same target is scraped twice',
    ),
    case("duplicates", "queue_capacity / on (queue) queue_length", "failed", FAILS, "max without (team)"),
    case("implicit_many_to_one", "queue_length / on (queue) queue_capacity", "failed", FAILS, "Add group_left"),
    case("too_many_samples", "sum_over_time((orders_total or vector(0))[1h:1s])", "failed", FAILS, "more samples than"),
    case("overwritten_label", "queue_length", "failed", FAILS, "Do not overwrite a label", labels={"team": "ops"}),
    case("name_dropped", 'abs({__name__=~"node_load.*"})', "failed", FAILS, "dropped the metric name"),
    case("group_limit", "orders_total", "failed", FAILS, "Raise the group's limit", limit=1),
    case(
        "release_in_job",
        'node_load1{job="node-exporter"}',
        "warning",
        "LabelValueNotFound",
        'Replace "node-exporter" with "stack-prometheus-node-exporter"',
    ),
    case("pod_monitor_job", 'queue_capacity{job="worker"}', "warning", "LabelValueNotFound", '"shop/worker"'),
    case("wrong_case", 'kube_pod_status_phase{phase="failed"}', "warning", "LabelValueNotFound", 'with "Failed"'),
    case("normalized_bucket", 'latency_seconds_bucket{le="1"}', "warning", "LabelValueNotFound", 'le=~"1|1.0"'),
    case("bucket_with_default", 'latency_seconds_bucket{le="1"} or nothing', "warning", "LabelValueNotFound", '"1.0"'),
    case("no_such_bucket", 'latency_seconds_bucket{le="0.3"}', "warning", "LabelValueNotFound", "bucket that exists"),
    case(
        "labels_not_honored",
        'kube_pod_status_phase{namespace="shop"}',
        "warning",
        "LabelNotFound",
        'exported_namespace="shop", or set honorLabels',
    ),
    case("former_label", 'container_memory_rss{container_name!=""}', "warning", "LabelNotFound", 'with container!=""'),
    case("external_label", 'node_load1{cluster="prod"}', "warning", "LabelNotFound", "is an external label"),
    case(
        "missing_relabeling",
        'container_memory_rss{job="kubelet",metrics_path="/metrics/cadvisor"}',
        "note",
        "LabelNotFound",
        "have no label metrics_path",
    ),
    case("omitted_suffix", "orders", "warning", "MetricNotFound", "Replace orders with orders_total"),
    case("misspelled_metric", "queue_lenght", "warning", "MetricNotFound", "with queue_length"),
    case("renamed_metric", "kubelet_running_pod_count", "note", "MetricNotFound", "nearest is kubelet_running_pods"),
    case(
        "renamed_recording",
        "node:cpu:sum_rate",
        "warning",
        "MetricNotFound",
        "with node:cpu:sum_irate",
        before=[{"record": "node:cpu:sum_irate", "expr": "sum(irate(node_cpu_seconds_total[1m]))"}],
    ),
    case(
        "label_on_one_side",
        "node_load1 / instance:cpus:sum",
        "note",
        "NoResult",
        "both sides of each operator have the same labels",
        before=[
            {
                "record": "instance:cpus:sum",
                "expr": "count without (cpu, mode) (node_cpu_seconds_total)",
                "labels": {"team": "ops"},
            }
        ],
    ),
    case(
        "series_of_no_namespace",
        "node_load1",
        "warning",
        "NamespaceEnforced",
        "add {resource: prometheusrules, namespace: shop, name: series-of-no-namespace}",
        namespace="shop",
    ),
    case(
        "series_of_another_namespace",
        "kube_pod_status_phase",
        "note",
        "NamespaceEnforced",
        'adds namespace="shop", and the series have namespace "monitoring"',
        namespace="shop",
    ),
    case(
        "replaced_namespace",
        'kube_pod_status_phase{namespace="monitoring"}',
        "warning",
        "NamespaceEnforced",
        'replaces namespace="monitoring" with namespace="shop"',
        namespace="shop",
    ),
]
QUIET = [
    'orders_total{code=~"4.."}',
    'orders_total{code="500"}',
    'kube_pod_status_phase{phase="Unknown"}',
    "node_load15",
    "queue_length_total",
    'queue_capacity{job="api"}',
    'queue_length{queue="post",team="c"}',
    "queue_lengths or queue_length",
    'latency_seconds_bucket{le="1"} or latency_seconds_bucket{le="1.0"}',
    'queue_capacity unless queue_length{label_ignored="true"}',
    "absent(queue_capacity)",
    'ALERTS{alertname="Fulls"}',
    "quiet:1 > 0",
    '{"job"="nothing"}' if VERSION >= (2, 51) else '{job="nothing"}',
]
HEALTHY = prometheus_rule("healthy", *({"record": f"quiet:{n}", "expr": text} for n, text in enumerate(QUIET)))
ALERTS = prometheus_rule(
    "alerts",
    {"alert": "Full", "expr": "queue_capacity > 0"},
    {"alert": "Slow", "expr": "queue_capacity > 0", "for": "1h"},
    {"alert": "Restless", "expr": "vector(time())", "for": "2s", "labels": {"seen": "{{ $value }}"}},
)
SPEC = {
    "externalLabels": {"cluster": "prod"},
    "enforcedNamespaceLabel": "namespace",
    "excludedFromEnforcement": [{"resource": "prometheusrules", "namespace": "monitoring"}],
}
ALL = [*(found.stored for found in CASES), HEALTHY, ALERTS]


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("server"), [PAGE], ALL, SPEC, [MAX_SAMPLES]) as started:
        yield started


def problems(diagnoses):
    return [diagnosis for diagnosis in diagnoses if diagnosis.is_problem]


@pytest.mark.parametrize("found", CASES, ids=lambda found: found.stored["metadata"]["name"])
def test_the_first_finding_is_the_cause(server, found):
    assert server.results_of(found.stored) == []
    first = next(diagnosis for diagnosis in server.why(found.stored) if diagnosis.result != "ok")
    assert (first.result, first.reason) == (found.result, found.reason), first
    assert found.text in first.text
    assert first.field == f"spec.groups[0].rules[{len(found.stored['spec']['groups'][0]['rules']) - 1}].expr"


def test_selectors_that_may_be_empty_raise_nothing(server):
    diagnoses = server.why(HEALTHY)
    assert {diagnosis.result for diagnosis in diagnoses} == {"ok", "note"}, problems(diagnoses)
    assert len([diagnosis for diagnosis in diagnoses if diagnosis.result == "note"]) == len(QUIET)


def test_active_alerts_are_shown(server):
    assert server.query('ALERTS{alertname="Restless",alertstate="firing"}') == []
    diagnoses = server.why(ALERTS)
    firing, slow, restless = (diagnosis for diagnosis in diagnoses if diagnosis.check == "Alerts")
    assert firing.message.startswith("Full is firing")
    assert slow.text.endswith("has held for 3600s")
    assert "Move the label seen to the annotations" in restless.remedy
    assert (diagnoses[-1].check, diagnoses[-1].result) == ("Delivery", "ok")


def test_a_rule_without_the_label_of_the_release_is_not_loaded(server):
    stored = prometheus_rule("unlabeled", {"record": "unlabeled", "expr": "node_load1"})
    assert [diagnosis.reason for diagnosis in problems(server.why(stored))] == ["RuleNotLoaded"]
    stored["metadata"]["labels"] = {}
    (diagnosis,) = server.why(stored)
    assert "label prometheusrules unlabeled release=stack" in diagnosis.remedy


@pytest.mark.parametrize("edit", [{"alert": "Renamed"}, {"expr": 'queue_capacity{queue="mail"} > 0'}])
def test_an_edit_that_the_server_has_not_loaded_is_found(server, edit):
    stored = copy.deepcopy(ALERTS)
    stored["spec"]["groups"][0]["rules"][0] |= edit
    assert [diagnosis.reason for diagnosis in problems(server.why(stored))] == ["RuleOutdated"]


def test_rules_share_their_requests(server):
    server.why(HEALTHY)
    assert len(server.requests) <= 5  # the rules, three rounds of queries, and the metric names
    server.why(*ALL)
    once = list(server.requests)
    server.why(*ALL, *ALL)
    assert len(server.requests) == len(once)
    assert len([target for target in once if not target.startswith("/api/v1/query?")]) == 3


def test_the_operator_reports_the_cause_without_label_values_from_the_second_failing_poll(server):
    resource = decode(KIND, server.stored)
    not_loaded = prometheus_rule("new", {"record": "new", "expr": "up"})
    sources = [selected(stored) for stored in (*ALL, not_loaded)]
    observed = SimpleNamespace(names=SERVER, meta=resource.metadata, spec=resource.spec, selected=sources)
    pods = [PodApi("127.0.0.1", Listener(urlsplit(url).port, tls=False)) for url in server.urls]
    effects = RuleEffects()
    first, second = (asyncio.run(effects.poll(observed, pods, None)) for _ in range(2))
    failing = {selected(found.stored).ref: found.stored for found in CASES if found.reason == FAILS}
    assert first == {selected(stored).ref: None for stored in ALL if stored not in failing.values()}
    assert second.keys() == first.keys() | failing.keys()
    for ref, stored in failing.items():
        shown = problems(server.why(stored))[0]
        assert second[ref] == replace(shown, message=re.sub(r' \(\w+ is ".*"\)$', "", shown.message))
    assert [cause.message for cause in second.values() if cause and '"' in cause.message] == []


JOINED = prometheus_rule("joined", {"record": "pod:memory", "expr": "container_memory_rss * on (pod) kube_pod_info"})
ABSENT = prometheus_rule("absent", {"alert": "StateMetricsDown", "expr": "absent(kube_pod_info)"})
LOCAL = prometheus_rule("local", {"record": "pods:count", "expr": "count(kube_pod_info)"})


@pytest.fixture(scope="module")
def sharded(tmp_path_factory):
    pages = ['container_memory_rss{pod="web-0"} 5', 'kube_pod_info{pod="web-0"} 1']
    spec = {"shards": 2, "alerting": {"alertmanagers": [{"name": "alertmanager", "port": "http"}]}}
    with running(tmp_path_factory.mktemp("sharded"), pages, [JOINED, ABSENT, LOCAL], spec, (), False) as started:
        yield started


def test_a_join_across_shards_has_no_result(sharded):
    assert sharded.results_of(JOINED) == []
    (problem,) = problems(sharded.why(JOINED))
    assert problem.reason == "SplitByShards"
    assert problem.message.endswith("combines: container_memory_rss, kube_pod_info")


def test_absent_fires_on_the_shard_without_the_target(sharded):
    assert len(sharded.results_of(ABSENT)) == len(sharded.query("kube_pod_info")) == 1
    assert "finds it absent on the others" in problems(sharded.why(ABSENT))[0].message


def test_a_rule_that_one_shard_can_evaluate_raises_nothing(sharded):
    assert sharded.results_of(LOCAL)
    assert problems(sharded.why(LOCAL)) == []


def test_alerts_go_nowhere_without_a_discovered_alertmanager(sharded):
    assert [shard["activeAlertmanagers"] for shard in sharded.get("/api/v1/alertmanagers")] == [[], []]
    last = sharded.why(ABSENT)[-1]
    assert (last.result, last.reason) == ("failed", "NoAlertmanager")
    assert "port http of Service monitoring/alertmanager" in last.message
