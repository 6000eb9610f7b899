"""The PrometheusAgent kind: Prometheus in agent mode, which scrapes and remote-writes but cannot be queried."""

from __future__ import annotations

from typing import Annotated

from msgspec.structs import fields

from common.sdk import Column, Kind, Resource, Scale, doc
from prom_operator.api.descriptions import DESCRIPTIONS
from prom_operator.api.shared import CONTAINER_RESOURCES
from prom_operator.api.v1 import LIVE_STATUS, STATUS_COLUMNS, CommonSpec, PrometheusSpec, PrometheusStatus

PROMETHEUS_AGENT = Resource("monitoring.coreos.com", "v1alpha1", "PrometheusAgent", "prometheusagents")


class PrometheusAgentSpec(CommonSpec, frozen=True):
    """Desired state of the Prometheus agents."""

    mode: Annotated[str | None, doc("Workload type. Only StatefulSet, the default, is supported.")] = None


def as_server(spec: PrometheusAgentSpec) -> PrometheusSpec:
    """Convert an agent spec to a Prometheus spec, leaving the server-only fields at their defaults."""
    return PrometheusSpec(**{field.name: getattr(spec, field.name) for field in fields(CommonSpec)})


KIND = Kind(
    resource=PROMETHEUS_AGENT,
    spec=PrometheusAgentSpec,
    status=PrometheusStatus,
    singular="prometheusagent",
    short_names=("promagent",),
    categories=("prometheus-operator", "triad"),
    columns=(
        Column("Version", ".spec.version", "string"),
        Column("Desired", ".spec.replicas", "integer"),
        *STATUS_COLUMNS,
    ),
    preserve_unknown=True,
    descriptions=DESCRIPTIONS,
    scale=Scale(".spec.shards", ".status.shards", ".status.selector"),
    revision=5,
    family="agent",
    container_resources={"StatefulSet": CONTAINER_RESOURCES},
    operations="annotations",
    accepted_spec="annotation",
    live_status=LIVE_STATUS,
)
