"""What the `triad` command knows about Prometheus. Each command imports only the module that it needs."""

from common.sdk import SERVICE, Application, ClusterKind, Resource
from common.sdk.cli import RESTARTED_AT


def _server(version: str, kind: str, plural: str, short_name: str) -> ClusterKind:
    resource = Resource("monitoring.coreos.com", version, kind, plural)
    return ClusterKind(resource, (kind.lower(), short_name), ("podMetadata", "annotations", RESTARTED_AT))


def _configuration(version: str, kind: str, short_name: str) -> ClusterKind:
    resource = Resource("monitoring.coreos.com", version, kind, f"{kind.lower()}s")
    return ClusterKind(resource, (kind.lower(), short_name))


APPLICATION = Application(
    title="Prometheus",
    package="prom_operator",
    operator_name="prometheus-operator",
    clusters=(
        _server("v1", "Prometheus", "prometheuses", "prom"),
        _server("v1alpha1", "PrometheusAgent", "prometheusagents", "promagent"),
        _server("v1", "Alertmanager", "alertmanagers", "am"),
        _server("v1", "ThanosRuler", "thanosrulers", "ruler"),
    ),
    snapshot=Resource("data.triad.dev", "v1", "PrometheusSnapshot", "prometheussnapshots"),
    restore=Resource("data.triad.dev", "v1", "PrometheusRestore", "prometheusrestores"),
    rehearsal=ClusterKind(
        Resource("data.triad.dev", "v1", "PrometheusRehearsal", "prometheusrehearsals"),
        ("prometheusrehearsal", "promrehearsal", "rehearsal"),
    ),
    diagnosed=(
        _configuration("v1", "ServiceMonitor", "smon"),
        _configuration("v1", "PodMonitor", "pmon"),
        _configuration("v1", "Probe", "prb"),
        _configuration("v1alpha1", "ScrapeConfig", "scfg"),
        _configuration("v1", "PrometheusRule", "promrule"),
        _configuration("v1alpha1", "AlertmanagerConfig", "amcfg"),
        ClusterKind(SERVICE, ("service", "svc")),
    ),
    cluster_field="prometheusName",
    cluster_class=ClusterKind(
        Resource("data.triad.dev", "v1", "PrometheusClass", "prometheusclasses", namespaced=False),
        ("prometheusclass", "class"),
    ),
    snapshots_have_schedules=True,
    refresh_only_adds=True,
    position=3,
)
