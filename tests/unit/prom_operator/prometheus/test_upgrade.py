"""What holds an upgrade to Prometheus 3. tests/integration/prom_releases checks each entry with the real releases."""

import json
from pathlib import Path

import pytest
import yaml

from tests.support.prom.deployed import Deployed
from tests.support.prom.observations import EVERYTHING, parsed_config, pod_monitor, resource, rules, service_monitor
from tests.support.prom.operations import disrupted

OLD = "v2.53.3"
NEW = "v3.14.0"
KEEP = "triad.dev/keep-v2-defaults"
KUBE_PROMETHEUS = Path(__file__).parents[3] / "e2e/prom/kube_prometheus"
SILENT = rules(
    "slo", {"record": "fast", "expr": 'sum(x_bucket{le="1"})'}, {"alert": "Slow", "expr": 'x_bucket{le="1"}'}
)
KEEP_ONE = [{"sourceLabels": ["__name__", "le"], "regex": "x_bucket;(0.5|1)", "action": "keep"}]


def server(*manifests, version=OLD, **spec):
    world = Deployed(version=version, **EVERYTHING, **spec)
    world.accept()
    for manifest in manifests:
        world.put(manifest)
    return world


def hold(plan):
    return plan.reasons[0].message if plan.rejects_spec else ""


def scrape_config(target, **spec):
    manifest = resource("ScrapeConfig", "s", {"staticConfigs": [{"targets": [target]}], **spec})
    return manifest | {"apiVersion": "monitoring.coreos.com/v1alpha1"}


def rule(expression, **more):
    return rules("r", {"record": "r", "expr": expression, **more})


def test_a_held_upgrade_keeps_the_last_accepted_spec_in_effect():
    world = server(SILENT, service_monitor())
    plan = world.edit(version=NEW)
    assert 'PrometheusRule default/slo: in rule fast, Slow, le="1" misses "1.0"' in hold(plan)
    assert r'Write le=~"1(\\.0)?". To accept the risk, add BreakingChanges' in hold(plan)
    assert not disrupted(world, plan)
    assert parsed_config(plan, "x")["scrape_configs"]
    assert KEEP not in plan.annotations
    assert disrupted(world, world.annotate({"triad.dev/accept-risks": "BreakingChanges"}))


@pytest.mark.parametrize(
    ("manifest", "named"),
    [
        (rule('x{le!="5"}'), r'le!~"5(\\.0)?"'),
        (rule('x{le=~"\\\\d+"}'), "Match both forms"),
        (rule("max_over_time(rate(x[30s:])[1h:1m])"), "Write [60s:]"),
        (rule("holt_winters(x[5m], 0.5, 0.5)"), "would be skipped"),
        (service_monitor(endpoints=[{"port": "a", "metricRelabelings": KEEP_ONE}]), "spec.endpoints[0].metricRel"),
        (pod_monitor(endpoints=[{"port": "a", "metricRelabelings": KEEP_ONE}]), "spec.podMetricsEndpoints[0]"),
        (scrape_config("[::1]", scheme="HTTPS"), "Add :443"),
    ],
)
def test_a_selected_object_holds_the_upgrade(manifest, named):
    message = hold(server(manifest).edit(version=NEW))
    assert f"{manifest['kind']} default/" in message and named in message


@pytest.mark.parametrize(
    "manifest",
    [
        rule('x{le="0.5"} + x{le="+Inf"} + x{le=""} + x{file="1"}'),
        rule('r{quantile="0.50"}', labels={"quantile": "0.50"}),
        rule("max_over_time(x[1m:1m]) + rate(x[5m:1m])"),
        rule("invalid in both ("),
        service_monitor(endpoints=[{"port": "a", "metricRelabelings": [KEEP_ONE[0] | {"action": "drop"}]}]),
        service_monitor(endpoints=[{"port": "a", "metricRelabelings": [KEEP_ONE[0] | {"regex": "(a;1|b)"}]}]),
        scrape_config("[::1]:9100"),
        scrape_config("host", relabelings=[{"targetLabel": "instance", "replacement": "a"}]),
    ],
)
def test_an_object_that_loses_nothing_holds_nothing(manifest):
    assert not hold(server(manifest).edit(version=NEW))


def test_the_rules_and_monitors_of_kube_prometheus_hold_nothing():
    documents = [item for path in KUBE_PROMETHEUS.glob("*.yaml") for item in yaml.safe_load_all(path.read_text())]
    selected = (item for item in documents if item["kind"] in ("PrometheusRule", "ServiceMonitor"))
    plan = server(*(resource(item["kind"], item["metadata"]["name"], item["spec"]) for item in selected)).edit(
        version=NEW
    )
    assert not hold(plan)
    assert plan.metrics["PrometheusRule/selected"] > 2


@pytest.mark.parametrize(
    ("spec", "fix"),
    [
        ({"enableFeatures": ["remote-write-receiver"]}, {"enableRemoteWriteReceiver": True}),
        ({"enableFeatures": ["otlp-write-receiver"]}, {"enableOTLPReceiver": True}),
        ({"enableFeatures": ["native-histograms"]}, {"scrapeNativeHistograms": True}),
        ({"enableFeatures": ["native-histograms"], "version": "v3.5.0"}, {"scrapeNativeHistograms": True}),
        ({"externalLabels": {"a": "$b"}}, {"enableFeatures": ["expand-external-labels"]}),
        ({"remoteWrite": [{"url": "http://a", "writeRelabelConfigs": KEEP_ONE}]}, {"remoteWrite": []}),
        ({"scrapeClasses": [{"name": "a", "metricRelabelings": KEEP_ONE}]}, {"scrapeClasses": []}),
    ],
)
def test_a_setting_holds_the_upgrade_until_it_is_fixed(spec, fix):
    world = server(**spec)
    assert f"spec.{next(iter(fix))}" in hold(world.edit(version=NEW))
    assert not hold(world.edit(**fix))


@pytest.mark.parametrize(
    ("job", "named"),
    [
        ({"scrape_classic_histograms": True}, "scrape_classic_histograms"),
        ({"static_configs": [{"targets": ["private.example"]}]}, "Add :80"),
        ({"metric_relabel_configs": [{"source_labels": ["le"], "regex": 10, "action": "keep"}]}, r"10(\.0)?"),
    ],
)
def test_an_additional_job_holds_the_upgrade(job, named):
    world = server()
    world.secret("jobs", yaml=json.dumps([{"job_name": "j", **job}]))
    world.edit(additionalScrapeConfigs={"name": "jobs", "key": "yaml"})
    world.accept()
    message = hold(world.edit(version=NEW))
    assert "job 'j'" in message and named in message
    assert "private" not in message


def test_an_upgrade_that_was_accepted_or_is_not_one_from_2_is_not_held():
    world = server()
    world.edit(version=NEW)
    world.accept()
    world.put(SILENT)
    assert not hold(world.next_plan())
    assert not hold(server(SILENT, version="v3.5.0").edit(version=NEW))
    assert not hold(server(SILENT).edit(version="v2.55.1"))


def test_only_an_upgraded_server_keeps_the_defaults_of_2():
    writes = {"remoteWrite": [{"url": "http://a"}, {"url": "http://b", "enableHTTP2": False}]}

    def settings(plan):
        config = parsed_config(plan, "x")
        fallback = config["scrape_configs"][0].get("fallback_scrape_protocol")
        http2 = [endpoint.get("enable_http2") for endpoint in config["remote_write"]]
        return fallback, config["global"].get("metric_name_escaping_scheme"), http2

    upgrade = server(service_monitor(), **writes).edit(version=NEW)
    assert (settings(upgrade), upgrade.annotations[KEEP]) == ((None, None, [True, False]), "true")
    world = server(service_monitor(), version=NEW, **writes)
    assert settings(world.next_plan()) == (None, None, [None, False])
    assert KEEP not in world.next_plan().annotations
    kept = world.annotate({KEEP: "true"})
    assert settings(kept) == ("PrometheusText0.0.4", "underscores", [True, False])
    assert not disrupted(world, kept)
    assert KEEP not in server(annotations={KEEP: "false"}).edit(version=NEW).annotations
