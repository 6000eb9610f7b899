"""Every field that can affect a pod is set in a variant, whose pod the integration tests start."""

import msgspec
import pytest

from prom_operator.api.agent import PrometheusAgentSpec
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec, ScrapingSpec
from tests.support.prom.pod_checks import unset_fields
from tests.support.prom.pod_variants import variants

IN_PODS = {"scrapeFailureLogFile", "extraScrapeMetrics", "shardingStrategy", "runtime", "tsdb"}
CONFIGURATION_ONLY = (
    *({field.encode_name for field in msgspec.structs.fields(ScrapingSpec)} - IN_PODS),
    *("paused", "ruleSelector", "ruleNamespaceSelector", "prometheusRulesExcludedFromEnforce", "evaluationInterval"),
    *("additionalAlertRelabelConfigs", "additionalAlertManagerConfigs", "alerting", "remoteRead", "ruleQueryOffset"),
)
IMAGES = ("version", "image", "baseImage", "tag", "sha")
"""The tests set the version themselves."""
WITHOUT_EFFECT = ("ca", "cert", "keySecret", "serverName", "insecureSkipVerify", "maxVersion")
SKIPPED = (
    *CONFIGURATION_ONLY,
    *(f"{at}{name}" for at in ("", "thanos.") for name in IMAGES),
    *(f"{at}grpcServerTlsConfig.{name}" for at in ("", "thanos.") for name in WITHOUT_EFFECT),
)


@pytest.mark.parametrize(
    ("type_", "kinds"),
    [
        (PrometheusSpec, ("Prometheus",)),
        (PrometheusAgentSpec, ("PrometheusAgent", "Prometheus")),
        (ThanosRulerSpec, ("ThanosRuler",)),
    ],
)
def test_every_pod_field_has_a_variant(type_, kinds):
    specs = [variant.spec for variant in variants() if variant.kind in kinds]
    assert unset_fields(type_, specs, SKIPPED) == []
