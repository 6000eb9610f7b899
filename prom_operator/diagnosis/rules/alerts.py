"""The last links of an alert: whether it fires, and whether the server has an Alertmanager to send it to."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec import Raw, Struct

from common.sdk.control import Diagnosis, Link
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.config.errors import ResourceRef
from prom_operator.diagnosis.rules.loading import LoadedRule

ALERTS = Link("Alerts")
DELIVERY = Link("Delivery")
NO_ALERTMANAGER = "NoAlertmanager"
_ROUTES = "To see its receivers, run `triad why alertmanager/NAME --alert` with its labels."


class _Discovered(Struct, frozen=True, rename="camel"):
    active_alertmanagers: list[Raw] = []


class AlertmanagersResponse(Struct, frozen=True):
    """The Alertmanagers that one Prometheus pod has discovered."""

    data: _Discovered


def diagnose_states(alerts: Sequence[LoadedRule], server: ResourceRef) -> Iterator[Diagnosis]:
    """Say which alerts are active on any shard."""
    firing = sorted({alert.name for alert in alerts if alert.state == "firing"})
    for name in firing:
        yield ALERTS.note("AlertFiring", f"{name} is firing on {server}", _ROUTES)
    pending = {alert.name: alert for alert in alerts if alert.state == "pending" and alert.name not in firing}
    for name, alert in pending.items():
        message = f"{name} is pending on {server}: it fires once its condition has held for {alert.duration:.0f}s"
        changing = " and ".join(label for label, text in alert.labels.items() if "$value" in text)
        remedy = f"Move the label {changing} to the annotations: each change of $value restarts the wait."
        yield ALERTS.note("AlertPending", message, remedy if changing else "")
    if not firing and not pending and all(alert.health == "ok" for alert in alerts):
        yield ALERTS.ok(f"No alert's condition holds on {server}")


def diagnose_delivery(server: ResourceRef, spec: PrometheusSpec, shards: Sequence[AlertmanagersResponse]) -> Diagnosis:
    """Say whether each shard of a Prometheus has discovered an Alertmanager."""
    if all(shard.data.active_alertmanagers for shard in shards):
        return DELIVERY.ok(f"{server} has discovered an Alertmanager")
    targets = spec.alerting.alertmanagers if spec.alerting else ()
    if targets:
        target = targets[0]
        return DELIVERY.failed(
            NO_ALERTMANAGER,
            f"{server} discovers no Alertmanager at port {target.port} of Service "
            f"{target.namespace or server.namespace}/{target.name}",
            "Make sure that the Service has that port and a ready pod, and that the server's ServiceAccount may list "
            "and watch services, endpoints and pods in its namespace.",
        )
    if spec.additional_alert_manager_configs is not None:
        message = f"{server} discovers no Alertmanager"
        return DELIVERY.failed(NO_ALERTMANAGER, message, "Correct its spec.additionalAlertManagerConfigs.")
    return _not_configured(server, "spec.alerting.alertmanagers, such as {name: alertmanager-operated, port: web}")


def diagnose_ruler_delivery(server: ResourceRef, spec: ThanosRulerSpec) -> Diagnosis:
    """Say whether a ThanosRuler is given an Alertmanager. It has no API that lists those it has found."""
    by_argument = any(argument.name.startswith("alertmanagers.") for argument in spec.additional_args)
    if spec.alertmanagers_url or spec.alertmanagers_config is not None or by_argument:
        return DELIVERY.ok(f"{server} is configured with an Alertmanager")
    return _not_configured(server, "spec.alertmanagersUrl, such as http://alertmanager-operated:9093")


def _not_configured(server: ResourceRef, field: str) -> Diagnosis:
    return DELIVERY.warning(NO_ALERTMANAGER, f"{server} sends alerts to no Alertmanager", f"Add one to its {field}.")
