"""The PrometheusAgent kind: Prometheus in agent mode, which scrapes and remote-writes but cannot be queried."""

from __future__ import annotations

from typing import Annotated

from msgspec.structs import fields

from common.sdk import Resource, doc
from prom_operator.api.kinds import SHARD_SCALE, server_kind
from prom_operator.api.v1 import CommonSpec, PrometheusSpec, PrometheusStatus

PROMETHEUS_AGENT = Resource("monitoring.coreos.com", "v1alpha1", "PrometheusAgent", "prometheusagents")


class PrometheusAgentSpec(CommonSpec, frozen=True):
    """Desired state of the Prometheus agents."""

    mode: Annotated[str | None, doc("Workload type. Only StatefulSet, the default, is supported.")] = None


def as_server(spec: PrometheusAgentSpec) -> PrometheusSpec:
    """Convert an agent spec to a Prometheus spec, leaving the server-only fields at their defaults."""
    return PrometheusSpec(**{field.name: getattr(spec, field.name) for field in fields(CommonSpec)})


KIND = server_kind(
    PROMETHEUS_AGENT,
    PrometheusAgentSpec,
    PrometheusStatus,
    "promagent",
    revision=6,
    family="agent",
    scale=SHARD_SCALE,
    replicas_column="Desired",
)
