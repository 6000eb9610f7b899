"""A malformed resource is skipped and never makes the reconcile of its Prometheus fail."""

from typing import Any, cast

import msgspec
import pytest

from common.kube.resource import SERVICE_MONITOR
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.rule_files.generate import SelectedRule
from tests.support.prom.alertmanager import SELECTING
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    Manifest,
    alertmanager,
    alertmanager_config,
    job_of,
    parsed_config,
    prometheus,
    refusal,
    resource,
    rules,
    service_monitor,
    skipped_message,
)


def scrape_config(**spec: Any) -> Manifest:
    return {**resource("ScrapeConfig", "m", spec), "apiVersion": "monitoring.coreos.com/v1alpha1"}


@pytest.mark.parametrize(
    ("discovery", "before", "since"),
    [
        ({"consulSDConfigs": [{"server": "a", "partition": "p"}]}, "v2.39.0", "v2.40.0"),
        ({"linodeSDConfigs": [{"region": "r"}]}, "v2.51.0", "v2.52.0"),
    ],
)
def test_unsupported_discovery_filter_is_reported(discovery: Manifest, before: str, since: str) -> None:
    """With the filter, Prometheus would reject the file; without it, Prometheus would scrape unintended targets."""
    assert "requires Prometheus" in skipped_message(scrape_config(**discovery), version=before)
    assert not skipped_message(scrape_config(**discovery), version=since)


def test_empty_authorization_does_not_conflict_with_other_credentials() -> None:
    key = {"name": "s", "key": "k"}
    discovery = {"url": "http://a/", "authorization": {}, "basicAuth": {"username": key, "password": key}}
    cluster = Cluster(prometheus(**EVERYTHING), scrape_config(httpSDConfigs=[discovery]))
    cluster.secret("s", k="v")
    (job,) = parsed_config(cluster.plan())["scrape_configs"]
    assert job["http_sd_configs"] == [{"url": "http://a/", "basic_auth": {"username": "v", "password": "v"}}]


def test_legacy_name_validation_escapes_with_underscores() -> None:
    """The default escaping scheme would make Prometheus reject the whole file."""
    old = {"nameValidationScheme": "Legacy"}
    assert job_of(scrape_config(**old), version="v3.5.0")["metric_name_escaping_scheme"] == "underscores"
    assert "metric_name_escaping_scheme" not in job_of(scrape_config(**old), version="v3.3.0")
    assert "metric_name_escaping_scheme" not in job_of(
        scrape_config(**old), version="v3.5.0", nameEscapingScheme="Dots"
    )
    contrary = {**old, "nameEscapingScheme": "AllowUTF8"}
    assert "AllowUTF8 requires nameValidationScheme UTF8" in skipped_message(scrape_config(**contrary))
    assert "AllowUTF8 requires nameValidationScheme UTF8" in refusal(**contrary)
    assert "must be UTF8 or Legacy" in skipped_message(scrape_config(nameValidationScheme="utf-8"))


def test_deeply_nested_expression_is_skipped() -> None:
    expression = "(" * 1001 + "x" + ")" * 1001
    valid = " or ".join(['sum(rate(x{a="b"}[5m]))'] * 100)
    result = skipped_message(
        rules("deep", {"alert": "A", "expr": expression}), rules("valid", {"alert": "A", "expr": valid})
    )
    assert "PrometheusRule default/deep: groups[0].rules[0].expr: " in result
    assert "more than 1000 nested parentheses" in result
    assert "default/valid" not in result


@pytest.mark.parametrize("expression", ["x[1e30]", "x[1e19]", "x offset 99999999999999999999999"])
def test_expression_that_panics_the_parser_is_skipped(expression: str) -> None:
    """The panic does not derive from Exception, so it would terminate the operator."""
    assert "rules[0].expr: " in skipped_message(rules("r", {"alert": "A", "expr": expression}))


def test_template_of_only_braces_is_rejected_quickly() -> None:
    rule = {"alert": "A", "expr": "x", "annotations": {"a": "{{" * 100_000}}
    assert "unclosed action" in skipped_message(rules("r", rule))


@pytest.mark.parametrize(
    ("monitor", "wrong"),
    [
        (scrape_config(dockerSDConfigs=[{"host": "tcp://[::1"}]), "dockerSDConfigs[0].host: must be an address"),
        (scrape_config(kubernetesSDConfigs=[{"role": "Pod", "followRedirects": False}]), "require apiServer"),
        (scrape_config(kubernetesSDConfigs=[{"role": "Pod", "proxyUrl": "http://p"}]), "require apiServer"),
        (service_monitor(endpoints=[{"port": "web", "proxyUrl": "http://{{ proxy }}:80"}]), "proxyUrl: must be a URL"),
        (service_monitor(endpoints=[{"port": "web", "proxyUrl": "http://me:50%off@proxy"}]), "proxyUrl: must be a URL"),
        (service_monitor(spec={"bodySizeLimit": "9" * 400 + "MB"}), "is not a size such as 10MB"),
        (service_monitor(spec={"nativeHistogramMinBucketFactor": "1e999"}), "1e999 is out of range"),
        (service_monitor(endpoints=[{"port": "web", "params": {"a" * 1025: ["b"]}}]), "a name of 1025 characters"),
    ],
)
def test_malformed_monitor_is_skipped(monitor: Manifest, wrong: str) -> None:
    assert wrong in skipped_message(monitor, service_monitor("right"))


def test_unexpected_exception_skips_only_that_resource() -> None:
    """Otherwise an operator bug triggered by one resource would block changes to all the others."""
    right = [service_monitor("right"), rules("right", {"alert": "A", "expr": "x"}), alertmanager_config("right")]
    cluster = Cluster(prometheus(**EVERYTHING), alertmanager(**SELECTING), *right)
    for resource_, odd in (
        (SERVICE_MONITOR, Monitor("ServiceMonitor", "default", "odd", None)),
        (PROMETHEUS_RULE, SelectedRule("default", "odd", "uid", cast(Any, None))),
        (V1ALPHA1.resource, SelectedConfig("default", "odd", cast(Any, None))),
    ):
        (valid,) = cluster.world.store(resource_).of("default")
        another = msgspec.structs.replace(valid, metadata=msgspec.structs.replace(valid.metadata, name="odd"))
        vars(another)["decoded"] = odd
        cluster.world.store(resource_).put(another)
    for name, kind in (("p", "Prometheus"), ("a", "Alertmanager")):
        plan = cluster.plan(name, kind=kind)
        (result,) = (c.message for c in plan.conditions if c.type == "ConfigurationComplete")
        assert "default/odd: internal operator error (AttributeError in " in result
        assert "default/right" not in result


def test_own_namespace_requires_2_33() -> None:
    own = scrape_config(kubernetesSDConfigs=[{"role": "Pod", "namespaces": {"ownNamespace": True}}])
    assert skipped_message(own) == ""
    assert "namespaces.ownNamespace requires Prometheus 2.33" in skipped_message(own, version="v2.32.1")
