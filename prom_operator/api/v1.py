"""The `monitoring.coreos.com/v1` Prometheus."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, field

from common.sdk import Conditions, Embedded, ObservedGeneration, Quantity, Resource, doc
from common.sdk.resources import Duration, EmbeddedList, IntOrText, check_pvc
from prom_operator.api.copy_spec import isolate_copy
from prom_operator.api.kinds import SHARD_SCALE, server_kind
from prom_operator.api.scraping import (
    AlertingSpec,
    ApiServer,
    ChunkEncoding,
    Otlp,
    RemoteRead,
    RemoteWrite,
    Runtime,
    ScrapeClass,
    ShardingStrategy,
    Tracing,
)
from prom_operator.api.shared import (
    CONTAINER_RESOURCES,
    Argument,
    LabelSelector,
    PortName,
    SecretKey,
    SpecStruct,
    check_number,
)
from prom_operator.api.thanos import ThanosSidecar
from prom_operator.api.web import HttpServer, ServerTls

PROMETHEUS = Resource("monitoring.coreos.com", "v1", "Prometheus", "prometheuses")
DEFAULT_VERSION = "v3.14.0"

Count = Annotated[int, Meta(ge=0, le=2**63 - 1)]


class Storage(SpecStruct, frozen=True):
    """Storage for the data. A new server without it gets PVCs of the default StorageClass."""

    volume_claim_template: Annotated[Embedded | None, doc("Template for the PVC of each replica.")] = None
    empty_dir: Embedded | None = None
    ephemeral: Embedded | None = None
    disable_mount_sub_path: Annotated[bool, doc("Deprecated: mount the volume root, not a subpath.")] = False

    def __post_init__(self) -> None:
        check_pvc(self.volume_claim_template, "volumeClaimTemplate")


class Query(SpecStruct, frozen=True):
    """Query limits."""

    lookback_delta: str | None = None
    max_concurrency: int | None = None
    max_samples: int | None = None
    timeout: Duration | None = None


class Tsdb(SpecStruct, frozen=True):
    """Settings of the time series database."""

    out_of_order_time_window: Duration | None = None
    stale_series_compaction_threshold: Annotated[
        Quantity | None, doc("Share of stale series, from 0 to 1, that triggers a compaction (Prometheus 3.10+).")
    ] = None
    chunk_encoding: ChunkEncoding | None = None


class Exemplars(SpecStruct, frozen=True):
    """Storage of exemplars."""

    max_size: int | None = None


class AlertRules(SpecStruct, frozen=True):
    """Timing for resending alerts and restoring their state after a restart."""

    for_outage_tolerance: str | None = None
    for_grace_period: str | None = None
    resend_delay: str | None = None


class RulesSpec(SpecStruct, frozen=True):
    """Evaluation of rules."""

    alert: AlertRules = AlertRules()


class Web(SpecStruct, frozen=True):
    """Settings of the web server."""

    page_title: str | None = None
    max_connections: int | None = None
    tls_config: Annotated[ServerTls | None, doc("Serve HTTPS (Prometheus 2.24+).")] = None
    http_config: HttpServer | None = None


class ObjectReference(SpecStruct, kw_only=True, frozen=True):
    """A resource, or all of one kind in a namespace, to exempt from enforcedNamespaceLabel."""

    group: str = "monitoring.coreos.com"
    resource: str
    namespace: str
    name: str = ""


class FileAccess(SpecStruct, frozen=True):
    """Whether monitors may reference files in the Prometheus container."""

    deny: bool = False


class PodMeta(SpecStruct, frozen=True):
    """Labels and annotations of the pods."""

    name: Annotated[str | None, doc("Ignored. The StatefulSet names the pods.")] = None
    labels: dict[str, str] = field(default_factory=dict)
    annotations: dict[str, str] = field(default_factory=dict)


class SelectorSpec(SpecStruct, frozen=True):
    """The monitor selectors. An unset selector matches nothing, and an empty one matches everything."""

    service_monitor_selector: LabelSelector | None = None
    service_monitor_namespace_selector: Annotated[
        LabelSelector | None, doc("Namespaces to search for ServiceMonitors. Defaults to this namespace.")
    ] = None
    pod_monitor_selector: LabelSelector | None = None
    pod_monitor_namespace_selector: LabelSelector | None = None
    probe_selector: LabelSelector | None = None
    probe_namespace_selector: LabelSelector | None = None
    scrape_config_selector: LabelSelector | None = None
    scrape_config_namespace_selector: LabelSelector | None = None


class _KeywordScrapingSpec(SelectorSpec, kw_only=True, frozen=True):
    """Fields of ScrapingSpec that are keyword-only, so that the positional fields of its subclasses stay in place."""

    scrape_native_histograms: Annotated[bool | None, doc("Scrape native histograms (Prometheus 3.8+).")] = None
    extra_scrape_metrics: Annotated[
        bool | None, doc("Store the timeout, sample limit and body size of each scrape (Prometheus 2.32+).")
    ] = None
    sharding_strategy: ShardingStrategy | None = None


class ScrapingSpec(_KeywordScrapingSpec, frozen=True):
    """Configuration file settings shared by Prometheus and PrometheusAgent."""

    scrape_interval: Duration = "30s"
    scrape_timeout: Duration = ""
    scrape_protocols: tuple[str, ...] = ()
    scrape_classes: tuple[ScrapeClass, ...] = ()
    name_validation_scheme: str | None = None
    name_escaping_scheme: str | None = None
    scrape_failure_log_file: str | None = None
    scrape_classic_histograms: bool | None = None
    convert_classic_histograms_to_nhcb: bool | None = field(default=None, name="convertClassicHistogramsToNHCB")
    external_labels: dict[str, str] = field(default_factory=dict)
    prometheus_external_label_name: str | None = None
    replica_external_label_name: str | None = None
    pod_target_labels: tuple[str, ...] = ()
    service_discovery_role: str | None = None
    api_server_config: ApiServer | None = field(default=None, name="apiserverConfig")
    override_honor_labels: bool = False
    override_honor_timestamps: bool = False
    ignore_namespace_selectors: bool = False
    enforced_namespace_label: str = ""
    excluded_from_enforcement: tuple[ObjectReference, ...] = ()
    arbitrary_fs_access_through_sms: FileAccess = field(default_factory=FileAccess, name="arbitraryFSAccessThroughSMs")
    sample_limit: Count | None = None
    target_limit: Count | None = None
    label_limit: Count | None = None
    label_name_length_limit: Count | None = None
    label_value_length_limit: Count | None = None
    keep_dropped_targets: Count | None = None
    body_size_limit: str | None = None
    enforced_sample_limit: Count | None = None
    enforced_target_limit: Count | None = None
    enforced_label_limit: Count | None = None
    enforced_label_name_length_limit: Count | None = None
    enforced_label_value_length_limit: Count | None = None
    enforced_keep_dropped_targets: Count | None = None
    enforced_body_size_limit: str | None = None
    additional_scrape_configs: SecretKey | None = None
    remote_write: tuple[RemoteWrite, ...] = ()
    tsdb: Tsdb | None = None
    otlp: Otlp | None = None
    tracing_config: Tracing | None = None
    runtime: Runtime | None = None


class _KeywordCommonSpec(ScrapingSpec, kw_only=True, frozen=True):
    """Fields of CommonSpec that are keyword-only, for the same reason."""

    scheduler_name: str = ""


class CommonSpec(_KeywordCommonSpec, frozen=True):
    """Workload settings shared by Prometheus and PrometheusAgent."""

    paused: Annotated[bool, doc("Pause reconciliation of this resource.")] = False
    version: Annotated[str, doc(f"Prometheus version. Defaults to the running one, or {DEFAULT_VERSION}.")] = ""
    image: Annotated[str | None, doc("Container image. Set version to match it.")] = None
    image_pull_policy: str | None = None
    image_pull_secrets: EmbeddedList = field(default_factory=list)
    replicas: Annotated[int, doc("Number of replicas per shard.", defaulted=True), Meta(ge=0)] = 1
    shards: Annotated[int, doc("Number of shards to split the targets across.", defaulted=True), Meta(ge=0)] = 1
    wal_compression: bool | None = None
    enable_remote_write_receiver: bool = False
    enable_otlp_receiver: bool | None = field(default=None, name="enableOTLPReceiver")
    remote_write_receiver_message_versions: tuple[str, ...] = ()
    enable_features: tuple[str, ...] = ()
    additional_args: tuple[Argument, ...] = ()
    external_url: str = ""
    route_prefix: str = ""
    listen_local: bool = False
    port_name: PortName = "web"
    log_level: Literal["", "debug", "info", "warn", "error"] = ""
    log_format: Literal["", "logfmt", "json"] = ""
    web: Web | None = None
    storage: Storage | None = None
    reload_strategy: str | None = None
    service_account_name: str = ""
    service_name: str | None = None
    pod_metadata: PodMeta = PodMeta()
    pod_management_policy: str | None = None
    update_strategy: Embedded | None = None
    persistent_volume_claim_retention_policy: Embedded | None = None
    node_selector: dict[str, str] = field(default_factory=dict)
    affinity: Embedded | None = None
    tolerations: EmbeddedList = field(default_factory=list)
    topology_spread_constraints: EmbeddedList = field(default_factory=list)
    priority_class_name: str = ""
    security_context: Embedded | None = None
    automount_service_account_token: bool | None = None
    host_network: bool = False
    host_users: bool | None = None
    host_aliases: EmbeddedList = field(default_factory=list)
    dns_policy: str | None = None
    dns_config: Embedded | None = None
    enable_service_links: bool | None = None
    termination_grace_period_seconds: int | None = None
    min_ready_seconds: int | None = None
    maximum_startup_duration_seconds: Annotated[
        int | None, doc("Seconds allowed for startup, including WAL replay. At least 60.")
    ] = None
    resources: Embedded | None = None
    volumes: EmbeddedList = field(default_factory=list)
    volume_mounts: EmbeddedList = field(default_factory=list)
    secrets: Annotated[tuple[str, ...], doc("Secrets mounted under /etc/prometheus/secrets/.")] = ()
    config_maps: Annotated[tuple[str, ...], doc("ConfigMaps mounted under /etc/prometheus/configmaps/.")] = ()
    containers: Annotated[EmbeddedList, doc("Containers to add, or patch by name.")] = field(default_factory=list)
    init_containers: EmbeddedList = field(default_factory=list)

    def __post_init__(self) -> None:
        check_number(self.replicas, self.shards)


class RuleExclusion(SpecStruct, kw_only=True, frozen=True):
    """A PrometheusRule to exempt from enforcedNamespaceLabel."""

    rule_namespace: str
    rule_name: str


class PrometheusSpec(CommonSpec, frozen=True):
    """Desired state of the Prometheus servers."""

    rule_selector: LabelSelector | None = None
    rule_namespace_selector: LabelSelector | None = None
    evaluation_interval: Duration = "30s"
    additional_alert_relabel_configs: SecretKey | None = None
    additional_alert_manager_configs: SecretKey | None = None
    alerting: AlertingSpec | None = None
    remote_read: tuple[RemoteRead, ...] = ()
    rule_query_offset: Duration | None = None
    query_log_file: str = ""
    exemplars: Exemplars | None = None
    prometheus_rules_excluded_from_enforce: Annotated[
        tuple[RuleExclusion, ...], doc("Deprecated: use excludedFromEnforcement.")
    ] = ()
    retention: Duration = ""
    retention_size: str = ""
    disable_compaction: bool = False
    allow_overlapping_blocks: bool = False
    enable_admin_api: bool = field(default=False, name="enableAdminAPI")
    query: Query | None = None
    rules: RulesSpec = RulesSpec()
    shard_retention_policy: Embedded | None = None
    thanos: Annotated[ThanosSidecar | None, doc("Adds a Thanos sidecar to each pod.")] = None
    base_image: Annotated[str, doc("Deprecated: use image.")] = ""
    tag: Annotated[str, doc("Deprecated: use image.")] = ""
    sha: Annotated[str, doc("Deprecated: use image.")] = ""
    retention_percentage: Annotated[
        IntOrText | None, doc("Maximum share of the volume that the data may use, from 0 to 100 (Prometheus 3.11+).")
    ] = None


class ShardStatus(SpecStruct, kw_only=True, frozen=True):
    """Pod counts of one shard."""

    shard_id: str = field(name="shardID")
    replicas: int = 0
    updated_replicas: int = 0
    available_replicas: int = 0
    unavailable_replicas: int = 0


class PrometheusStatus(SpecStruct, frozen=True):
    """Observed state of the Prometheus servers."""

    paused: bool = False
    replicas: Annotated[int, doc("Number of existing pods.")] = 0
    updated_replicas: Annotated[int, doc("Number of pods at the latest revision.")] = 0
    available_replicas: Annotated[int, doc("Number of ready pods.")] = 0
    unavailable_replicas: Annotated[int, doc("Number of desired pods that are not available.")] = 0
    shards: int = 1
    selector: Annotated[str, doc("Label selector of the pods, for the scale subresource.")] = ""
    shard_statuses: tuple[ShardStatus, ...] = ()
    observed_generation: ObservedGeneration = 0
    conditions: Conditions = field(default_factory=list)


KIND = server_kind(
    PROMETHEUS,
    PrometheusSpec,
    PrometheusStatus,
    "prom",
    revision=7,
    scale=SHARD_SCALE,
    replicas_column="Desired",
    container_resources=f"{CONTAINER_RESOURCES}, and spec.thanos.resources for a sidecar",
    isolate_copy=isolate_copy,
)
