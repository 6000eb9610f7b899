"""What the `triad` command knows about Prometheus. Each command imports only the module that it needs."""

from common.cli.applications import Application, ClusterKind
from common.sdk import Resource

APPLICATION = Application(
    title="Prometheus",
    package="prom_operator",
    operator_name="prometheus-operator",
    clusters=(
        ClusterKind(Resource("monitoring.coreos.com", "v1", "Prometheus", "prometheuses"), ("prometheus", "prom")),
        ClusterKind(
            Resource("monitoring.coreos.com", "v1alpha1", "PrometheusAgent", "prometheusagents"),
            ("prometheusagent", "promagent"),
        ),
        ClusterKind(Resource("monitoring.coreos.com", "v1", "Alertmanager", "alertmanagers"), ("alertmanager", "am")),
        ClusterKind(Resource("monitoring.coreos.com", "v1", "ThanosRuler", "thanosrulers"), ("thanosruler", "ruler")),
    ),
    snapshot=Resource("data.triad.dev", "v1", "PrometheusSnapshot", "prometheussnapshots"),
    restore=Resource("data.triad.dev", "v1", "PrometheusRestore", "prometheusrestores"),
)
