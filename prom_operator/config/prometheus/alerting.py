"""Generate the `alerting` section of the Prometheus configuration."""

from __future__ import annotations

import re
from collections.abc import Sequence

from prom_operator.api.scraping import AlertingSpec, Alertmanager
from prom_operator.config.prometheus import compat, kubernetes_sd, relabeling
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.http_client import client_config, sigv4
from prom_operator.config.prometheus.job import scheme
from prom_operator.config.references import Resolver

REPLICA_LABEL = "prometheus_replica"
_METACHARACTER = re.compile(r"[\\.+*?()|\[\]{}^$]")


def alerting(
    spec: AlertingSpec | None,
    context: PrometheusContext,
    values: Resolver,
    more_relabelings: Sequence[object] | None,
    more_alertmanagers: Sequence[object] | None,
) -> dict[str, object] | None:
    """Return the `alerting` section, or None if nothing is configured."""
    if spec is None and more_relabelings is None and more_alertmanagers is None:
        return None
    endpoints = [_alertmanager(item, i, context, values) for i, item in enumerate(spec.alertmanagers if spec else ())]
    replica = context.spec.replica_external_label_name
    replica = REPLICA_LABEL if replica is None else replica
    # Alertmanager can deduplicate the alerts of replicas only if the replica label is dropped.
    dropped = [{"action": "labeldrop", "regex": _METACHARACTER.sub(r"\\\g<0>", replica)}] if replica else []
    return {
        "alert_relabel_configs": [*dropped, *(more_relabelings or ())],
        "alertmanagers": [*endpoints, *(more_alertmanagers or ())],
    }


def _alertmanager(spec: Alertmanager, i: int, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    path = f"alerting.alertmanagers[{i}]"
    role = context.discovery_role(None)
    version = (spec.api_version or "").lower()
    found = [
        relabeling.keep(["__meta_kubernetes_service_name"], spec.name),
        _port(spec, "endpointslice" if role == "endpointslice" else "endpoint"),
    ]
    relabeling.check_generated(found, context.version)
    config = {
        "path_prefix": spec.path_prefix or None,
        "scheme": scheme(spec.scheme, f"{path}.scheme"),
        "timeout": spec.timeout or None,
        **client_config(spec, context, values),
        "sigv4": None if spec.sigv4 is None else sigv4(spec.sigv4, context, values, f"{path}.sigv4"),
        "kubernetes_sd_configs": kubernetes_sd.kubernetes_sd_configs(
            role, [spec.namespace or context.namespace], context, values
        ),
        "api_version": version if version == "v2" or (version == "v1" and not context.at_least(3, 0)) else None,
        "relabel_configs": [*found, *context.relabelings(spec.relabelings, f"{path}.relabelings")],
        "alert_relabel_configs": context.relabelings(spec.alert_relabelings, f"{path}.alertRelabelings") or None,
    }
    return compat.supported(config, compat.ALERTMANAGER, context.version)


def _port(spec: Alertmanager, meta: str) -> relabeling.Step:
    if isinstance(spec.port, int):
        return relabeling.keep(["__meta_kubernetes_pod_container_port_number"], str(spec.port))
    return relabeling.keep([f"__meta_kubernetes_{meta}_port_name"], spec.port)
