"""The ServiceMonitor, PodMonitor and Probe kinds."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Quantity, Resource, doc
from common.sdk.kube import POD_MONITOR, SERVICE_MONITOR
from common.sdk.resources import Duration, IntOrString, port_name
from prom_operator.api.kinds import prometheus_operator_kind
from prom_operator.api.shared import (
    AttachMetadata,
    BasicAuth,
    HttpClientConfig,
    LabelSelector,
    NamespaceSelector,
    OAuth2,
    Proxy,
    RelabelConfig,
    SafeAuthorization,
    SafeTlsConfig,
    SecretKey,
    SpecStruct,
    TlsConfig,
)

PROBE = Resource("monitoring.coreos.com", "v1", "Probe", "probes")


class _KeywordScrapeSpec(SpecStruct, kw_only=True, frozen=True):
    """Fields of every job that are keyword-only, so that the positional fields of the subclasses stay in place."""

    scrape_native_histograms: Annotated[bool | None, doc("Scrape native histograms (Prometheus 3.8+).")] = None
    extra_scrape_metrics: Annotated[
        bool | None, doc("Store the timeout, sample limit and body size of each scrape (Prometheus 3.10+).")
    ] = None


class Histograms(_KeywordScrapeSpec, frozen=True):
    """Histogram settings of a scrape job."""

    scrape_classic_histograms: Annotated[bool | None, doc("Also ingest native histograms in classic form.")] = None
    native_histogram_bucket_limit: int | None = None
    native_histogram_min_bucket_factor: Quantity | None = None
    convert_classic_histograms_to_nhcb: bool | None = field(default=None, name="convertClassicHistogramsToNHCB")


class ScrapeSpec(Histograms, frozen=True):
    """Settings of all kinds that generate scrape jobs. A lower enforced limit of the Prometheus takes precedence."""

    sample_limit: int | None = None
    target_limit: int | None = None
    label_limit: int | None = None
    label_name_length_limit: int | None = None
    label_value_length_limit: int | None = None
    keep_dropped_targets: int | None = None
    scrape_protocols: tuple[str, ...] = ()
    fallback_scrape_protocol: str | None = None
    scrape_class: Annotated[str | None, doc("Name of a scrape class of the Prometheus.")] = None


class Endpoint(HttpClientConfig, frozen=True):
    """Fields shared by ServiceMonitor and PodMonitor endpoints."""

    port: Annotated[
        str | None,
        doc("Name of the port."),
        port_name("Use the name of the Service's port, or targetPort with a containerPort of the pod"),
    ] = None
    target_port: Annotated[
        IntOrString | None, doc("Port of the pod, by name or number."), port_name("Remove the quotes")
    ] = None
    path: Annotated[str, doc("HTTP path of the metrics. Defaults to /metrics.")] = ""
    scheme: Annotated[str | None, doc("URL scheme: http or https.")] = None
    params: Annotated[dict[str, tuple[str, ...]], doc("URL parameters.")] = field(default_factory=dict)
    interval: Duration = ""
    scrape_timeout: Duration = ""
    honor_labels: Annotated[bool, doc("Keep scraped labels that conflict with target labels.")] = False
    honor_timestamps: bool | None = None
    track_timestamps_staleness: bool | None = None
    follow_redirects: Annotated[bool | None, doc("Follow HTTP redirects (Prometheus 2.26+).")] = None
    enable_http2: Annotated[bool | None, doc("Enable HTTP/2 (Prometheus 2.35+).")] = None
    relabelings: tuple[RelabelConfig, ...] = ()
    metric_relabelings: tuple[RelabelConfig, ...] = ()
    filter_running: Annotated[bool | None, doc("Skip pods that have succeeded or failed. Defaults to true.")] = None
    bearer_token_secret: Annotated[SecretKey | None, doc("Deprecated: use authorization.")] = None


class ServiceEndpoint(Endpoint, frozen=True):
    """A Service port to scrape. It may reference files in the Prometheus container unless the Prometheus denies it."""

    tls_config: TlsConfig | None = None
    bearer_token_file: Annotated[str | None, doc("Deprecated: use authorization.")] = None


class PodEndpoint(Endpoint, frozen=True):
    """A pod port to scrape."""

    port: Annotated[
        str | None, doc("Name of the port."), port_name("Use the name of the container's port, or portNumber")
    ] = None
    port_number: Annotated[int | None, doc("Port of the pod, by number.")] = None


class MonitorSpec(ScrapeSpec, kw_only=True, frozen=True):
    """Fields shared by ServiceMonitor and PodMonitor."""

    selector: Annotated[LabelSelector, doc("Labels of the Services or pods to scrape.")]
    selector_mechanism: Annotated[
        str | None, doc("Set to RoleSelector to filter in the API server instead of by relabeling.")
    ] = None
    namespace_selector: NamespaceSelector = NamespaceSelector()
    job_label: Annotated[str, doc("Label whose value is used as the job label.")] = ""
    pod_target_labels: Annotated[tuple[str, ...], doc("Pod labels to copy to the scraped series.")] = ()
    attach_metadata: AttachMetadata | None = None
    body_size_limit: str | None = None


class ServiceMonitorSpec(MonitorSpec, kw_only=True, frozen=True):
    """Scrapes the endpoints behind Services."""

    endpoints: tuple[ServiceEndpoint, ...] = ()
    target_labels: Annotated[tuple[str, ...], doc("Service labels to copy to the scraped series.")] = ()
    service_discovery_role: Annotated[
        str | None, doc("Endpoints or EndpointSlice. Defaults to the setting of the Prometheus.")
    ] = None


class PodMonitorSpec(MonitorSpec, kw_only=True, frozen=True):
    """Scrapes pods."""

    pod_metrics_endpoints: tuple[PodEndpoint, ...] = ()


class Prober(Proxy, kw_only=True, frozen=True):
    """The prober to query, such as a blackbox exporter."""

    url: Annotated[str, doc("Address of the prober, as host or host:port.")]
    scheme: Annotated[str | None, doc("URL scheme: http or https.")] = None
    path: str = "/probe"


class StaticTargets(SpecStruct, frozen=True):
    """A static list of targets."""

    static: Annotated[tuple[str, ...], doc("Hosts or URLs.")] = ()
    labels: Annotated[dict[str, str], doc("Labels to add to the scraped series.")] = field(default_factory=dict)
    relabeling_configs: tuple[RelabelConfig, ...] = ()


class IngressTargets(SpecStruct, frozen=True):
    """Probes the hosts and paths of the selected Ingresses."""

    selector: LabelSelector = LabelSelector()
    namespace_selector: NamespaceSelector = NamespaceSelector()
    relabeling_configs: tuple[RelabelConfig, ...] = ()


class ProbeTargets(SpecStruct, frozen=True):
    """The targets to probe. staticConfig takes precedence over ingress."""

    static_config: StaticTargets | None = None
    ingress: IngressTargets | None = None


class ProbeParameter(SpecStruct, kw_only=True, frozen=True):
    """A URL parameter for the prober."""

    name: str
    values: tuple[str, ...] = ()


class ProbeSpec(ScrapeSpec, kw_only=True, frozen=True):
    """Probes targets through a prober, such as a blackbox exporter."""

    tls_config: SafeTlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: SafeAuthorization | None = None
    oauth2: OAuth2 | None = None

    prober: Prober | None = None
    targets: ProbeTargets = ProbeTargets()
    job_name: str = ""
    module: Annotated[str, doc("Module of the prober.")] = ""
    params: tuple[ProbeParameter, ...] = ()
    interval: Duration = ""
    scrape_timeout: Duration = ""
    bearer_token_secret: Annotated[SecretKey | None, doc("Deprecated: use authorization.")] = None
    metric_relabelings: tuple[RelabelConfig, ...] = ()
    follow_redirects: Annotated[bool | None, doc("Follow HTTP redirects (Prometheus 2.26+).")] = None
    enable_http2: Annotated[bool | None, doc("Enable HTTP/2 (Prometheus 2.35+).")] = None


SERVICE_MONITOR_KIND = prometheus_operator_kind(SERVICE_MONITOR, ServiceMonitorSpec, "smon", revision=2)
POD_MONITOR_KIND = prometheus_operator_kind(POD_MONITOR, PodMonitorSpec, "pmon", revision=2)
PROBE_KIND = prometheus_operator_kind(PROBE, ProbeSpec, "prb", revision=2)
