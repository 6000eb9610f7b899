import msgspec

from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.diagnosis.rules.alerts import AlertmanagersResponse, diagnose_delivery, diagnose_ruler_delivery


def test_a_prometheus_without_alerting_sends_nothing():
    response = msgspec.json.decode('{"data": {"activeAlertmanagers": []}}', type=AlertmanagersResponse)
    diagnosis = diagnose_delivery(ResourceRef("Prometheus", "a", "b"), PrometheusSpec(), [response])
    assert (diagnosis.result, diagnosis.message) == ("warning", "Prometheus a/b sends alerts to no Alertmanager")


def test_a_ruler_needs_the_address_of_an_alertmanager():
    ruler = ResourceRef("ThanosRuler", "a", "b")
    assert "spec.alertmanagersUrl" in diagnose_ruler_delivery(ruler, ThanosRulerSpec()).remedy
    assert diagnose_ruler_delivery(ruler, ThanosRulerSpec(alertmanagers_url=("http://alerts:9093",))).result == "ok"
