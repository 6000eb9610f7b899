"""Prometheus configuration types: scrape classes, alerting, remote read and write, OTLP and tracing."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Quantity, doc
from common.sdk.resources import Duration, IntOrString, port_name
from prom_operator.api.shared import (
    AttachMetadata,
    Authorization,
    BasicAuth,
    OAuth2,
    Proxy,
    RelabelConfig,
    SafeAuthorization,
    SecretKey,
    SpecStruct,
    TlsConfig,
)


class ScrapeClass(SpecStruct, frozen=True):
    """Shared scrape settings. Monitors select a class by name, or get the default class."""

    name: str
    default: bool | None = None
    tls_config: TlsConfig | None = None
    authorization: Authorization | None = None
    relabelings: tuple[RelabelConfig, ...] = ()
    metric_relabelings: tuple[RelabelConfig, ...] = ()
    attach_metadata: AttachMetadata | None = None
    fallback_scrape_protocol: str | None = None


class ApiServer(Proxy, kw_only=True, frozen=True):
    """The Kubernetes API server to discover targets from. Defaults to that of the pod's cluster."""

    host: str
    basic_auth: BasicAuth | None = None
    authorization: Authorization | None = None
    tls_config: TlsConfig | None = None
    bearer_token: Annotated[str | None, doc("Deprecated: stored in plain text. Use authorization.")] = None
    bearer_token_file: Annotated[str | None, doc("Deprecated: use authorization.")] = None


class Sigv4(SpecStruct, frozen=True):
    """AWS Signature Version 4 settings. Without keys, credentials come from the environment."""

    region: str | None = None
    access_key: SecretKey | None = None
    secret_key: SecretKey | None = None
    profile: str | None = None
    role_arn: str | None = None
    external_id: Annotated[str | None, doc("External ID for assuming roleArn (Prometheus 3.11+).")] = None
    use_fips_sts_endpoint: bool | None = field(default=None, name="useFIPSSTSEndpoint")


class Alertmanager(Proxy, kw_only=True, frozen=True):
    """Alertmanagers behind a Service."""

    name: Annotated[str, doc("Name of the Service.")]
    port: Annotated[IntOrString, port_name("Use the name of the Service's port, or a containerPort without quotes")]
    namespace: Annotated[str | None, doc("Namespace of the Service. Defaults to that of the Prometheus.")] = None
    scheme: Annotated[str, doc("URL scheme: http, the default, or https.")] = ""
    path_prefix: str = ""
    api_version: str | None = None
    timeout: Duration | None = None
    enable_http2: bool | None = None
    relabelings: tuple[RelabelConfig, ...] = ()
    alert_relabelings: tuple[RelabelConfig, ...] = ()
    tls_config: TlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: SafeAuthorization | None = None
    bearer_token_file: Annotated[str | None, doc("Deprecated: use authorization.")] = None
    sigv4: Sigv4 | None = None


class AlertingSpec(SpecStruct, frozen=True):
    """The Alertmanagers to send alerts to."""

    alertmanagers: tuple[Alertmanager, ...] = ()


class QueueConfig(SpecStruct, frozen=True):
    """Settings of the remote write queue."""

    capacity: int | None = None
    min_shards: int | None = None
    max_shards: int | None = None
    max_samples_per_send: int | None = None
    batch_send_deadline: Duration | None = None
    max_retries: Annotated[int | None, doc("Maximum retries per batch. Only used before Prometheus 2.11.")] = None
    min_backoff: Duration | None = None
    max_backoff: Duration | None = None
    retry_on_rate_limit: bool = False
    sample_age_limit: Duration | None = None


class MetadataConfig(SpecStruct, frozen=True):
    """Settings for sending metric metadata."""

    send: bool = False
    send_interval: Duration = ""
    max_samples_per_send: int | None = None


class ManagedIdentity(SpecStruct, frozen=True):
    """An Azure managed identity."""

    client_id: str | None = None


class AzureOAuth(SpecStruct, kw_only=True, frozen=True):
    """OAuth credentials of an Azure application."""

    client_id: str
    client_secret: SecretKey
    tenant_id: str


class AzureSdk(SpecStruct, frozen=True):
    """Authentication with the default credentials of the Azure SDK."""

    tenant_id: str | None = None


class WorkloadIdentity(SpecStruct, kw_only=True, frozen=True):
    """An Azure workload identity (Prometheus 3.7+)."""

    client_id: str
    tenant_id: str


class AzureAd(SpecStruct, frozen=True):
    """Azure AD authentication."""

    cloud: str | None = None
    managed_identity: ManagedIdentity | None = None
    oauth: AzureOAuth | None = None
    sdk: AzureSdk | None = None
    workload_identity: WorkloadIdentity | None = None
    scope: Annotated[str | None, doc("OAuth 2.0 scope of the tokens (Prometheus 3.9+).")] = None


class RemoteEndpoint(Proxy, kw_only=True, frozen=True):
    """Fields shared by remote write and remote read."""

    url: str
    name: str | None = None
    remote_timeout: Duration | None = None
    headers: dict[str, str] = field(default_factory=dict)
    tls_config: TlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: Authorization | None = None
    oauth2: OAuth2 | None = None
    bearer_token: Annotated[str | None, doc("Deprecated: stored in plain text. Use authorization.")] = None
    bearer_token_file: Annotated[str | None, doc("Deprecated: use authorization.")] = None
    follow_redirects: bool | None = None


class RemoteWrite(RemoteEndpoint, kw_only=True, frozen=True):
    """A remote write endpoint."""

    message_version: str | None = None
    send_exemplars: bool | None = None
    send_native_histograms: bool | None = None
    write_relabel_configs: tuple[RelabelConfig, ...] = ()
    queue_config: QueueConfig | None = None
    metadata_config: MetadataConfig | None = None
    sigv4: Sigv4 | None = None
    azure_ad: AzureAd | None = None
    enable_http2: bool | None = field(default=None, name="enableHTTP2")
    round_robin_dns: bool | None = field(default=None, name="roundRobinDNS")


class RemoteRead(RemoteEndpoint, kw_only=True, frozen=True):
    """A remote read endpoint."""

    required_matchers: dict[str, str] = field(default_factory=dict)
    read_recent: bool = False
    filter_external_labels: bool | None = None


class Otlp(SpecStruct, frozen=True):
    """Settings for ingesting OTLP metrics (Prometheus 2.55+)."""

    promote_resource_attributes: tuple[str, ...] = ()
    promote_all_resource_attributes: bool | None = None
    ignore_resource_attributes: tuple[str, ...] = ()
    translation_strategy: str | None = None
    keep_identifying_resource_attributes: bool | None = None
    convert_histograms_to_nhcb: bool | None = field(default=None, name="convertHistogramsToNHCB")
    promote_scope_metadata: bool | None = None
    label_name_underscore_sanitization: bool | None = None
    label_name_preserve_multiple_underscores: bool | None = None


class Tracing(SpecStruct, frozen=True):
    """Export of Prometheus's own traces."""

    endpoint: Annotated[str, doc("Address of the collector, as host:port. Required.")] = ""
    client_type: str | None = None
    sampling_fraction: Quantity | None = None
    insecure: bool | None = None
    headers: dict[str, str] = field(default_factory=dict)
    compression: str | None = None
    timeout: Duration | None = None
    tls_config: TlsConfig | None = None


class Runtime(SpecStruct, frozen=True):
    """Go runtime settings (Prometheus 2.53+)."""

    go_gc: int | None = field(default=None, name="goGC")


class ChunkEncoding(SpecStruct, frozen=True):
    """Encoding of the chunks in the time series database (Prometheus 3.13+)."""

    floats: Annotated[str | None, doc("Encoding of float samples: Xor or Xor2.")] = None


class Topology(SpecStruct, frozen=True):
    """The zones that the shards are assigned to."""

    external_label_name: Annotated[
        str | None, doc("External label with the zone of the shard. Defaults to zone. An empty name omits it.")
    ] = None
    values: Annotated[tuple[str, ...], doc("Names of the zones. There must be at least as many shards.")] = ()


class ShardingStrategy(SpecStruct, frozen=True):
    """How targets are distributed across the shards."""

    mode: Annotated[str | None, doc("Address, the default, or Topology, in which a shard scrapes one zone.")] = None
    topology: Topology | None = None

    @property
    def zones(self) -> tuple[str, ...]:
        """The zones, or nothing if targets are sharded by address. Shard `n` is in zone `n % len(zones)`."""
        return self.topology.values if self.mode == "Topology" and self.topology is not None else ()
