"""Parts of a Prometheus that reach its configuration file: scrape classes, alertmanagers, remote ends, tracing."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.resources.fields import Duration, IntOrString, Quantity, doc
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
    """Settings that monitors take by naming the class, or by saying nothing where it is the default."""

    name: str
    default: bool | None = None
    tls_config: TlsConfig | None = None
    authorization: Authorization | None = None
    relabelings: tuple[RelabelConfig, ...] = ()
    metric_relabelings: tuple[RelabelConfig, ...] = ()
    attach_metadata: AttachMetadata | None = None
    fallback_scrape_protocol: str | None = None


class ApiServer(Proxy, kw_only=True, frozen=True):
    """Another API server than the pod's own to discover targets from."""

    host: str
    basic_auth: BasicAuth | None = None
    authorization: Authorization | None = None
    tls_config: TlsConfig | None = None
    bearer_token: Annotated[str | None, doc("Deprecated: a secret in plain sight; use authorization.")] = None
    bearer_token_file: Annotated[str | None, doc("Deprecated: use authorization.")] = None


class Sigv4(SpecStruct, frozen=True):
    """Amazon's signatures; without keys, those of the environment."""

    region: str | None = None
    access_key: SecretKey | None = None
    secret_key: SecretKey | None = None
    profile: str | None = None
    role_arn: str | None = None


class Alertmanager(Proxy, kw_only=True, frozen=True):
    """Alertmanagers behind a Service."""

    name: Annotated[str, doc("The Service.")]
    port: IntOrString
    namespace: Annotated[str | None, doc("The Service's; the Prometheus's own unless said.")] = None
    scheme: str = "http"
    path_prefix: str = "/"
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
    """Where alerts go."""

    alertmanagers: tuple[Alertmanager, ...] = ()


class QueueConfig(SpecStruct, frozen=True):
    """The queue in front of a remote end."""

    capacity: int | None = None
    min_shards: int | None = None
    max_shards: int | None = None
    max_samples_per_send: int | None = None
    batch_send_deadline: Duration | None = None
    max_retries: Annotated[int | None, doc("For Prometheus before 2.11.")] = None
    min_backoff: Duration | None = None
    max_backoff: Duration | None = None
    retry_on_rate_limit: bool = False
    sample_age_limit: Duration | None = None


class MetadataConfig(SpecStruct, frozen=True):
    """Metadata sent along."""

    send: bool = False
    send_interval: Duration = ""
    max_samples_per_send: int | None = None


class ManagedIdentity(SpecStruct, frozen=True):
    """An identity that Azure gave the pod."""

    client_id: str | None = None


class AzureOAuth(SpecStruct, kw_only=True, frozen=True):
    """An application of Azure."""

    client_id: str
    client_secret: SecretKey
    tenant_id: str


class AzureSdk(SpecStruct, frozen=True):
    """What Azure's own library finds."""

    tenant_id: str | None = None


class AzureAd(SpecStruct, frozen=True):
    """Azure's identities."""

    cloud: str | None = None
    managed_identity: ManagedIdentity | None = None
    oauth: AzureOAuth | None = None
    sdk: AzureSdk | None = None


class RemoteEndpoint(Proxy, kw_only=True, frozen=True):
    """What remote write and remote read have in common."""

    url: str
    name: str | None = None
    remote_timeout: Duration | None = None
    headers: dict[str, str] = field(default_factory=dict)
    tls_config: TlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: Authorization | None = None
    oauth2: OAuth2 | None = None
    bearer_token: Annotated[str | None, doc("Deprecated: a secret in plain sight; use authorization.")] = None
    bearer_token_file: Annotated[str | None, doc("Deprecated: use authorization.")] = None
    follow_redirects: bool | None = None


class RemoteWrite(RemoteEndpoint, kw_only=True, frozen=True):
    """A place that samples are sent to."""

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
    """A place that samples are read from."""

    required_matchers: dict[str, str] = field(default_factory=dict)
    read_recent: bool = False
    filter_external_labels: bool | None = None


class Otlp(SpecStruct, frozen=True):
    """What becomes of OpenTelemetry's metrics (Prometheus 2.55)."""

    promote_resource_attributes: tuple[str, ...] = ()
    promote_all_resource_attributes: bool | None = None
    ignore_resource_attributes: tuple[str, ...] = ()
    translation_strategy: str | None = None
    keep_identifying_resource_attributes: bool | None = None
    convert_histograms_to_nhcb: bool | None = field(default=None, name="convertHistogramsToNHCB")


class Tracing(SpecStruct, frozen=True):
    """Where traces of the Prometheus itself go."""

    endpoint: Annotated[str, doc("host:port of the collector; it must be there.")] = ""
    client_type: str | None = None
    sampling_fraction: Quantity | None = None
    insecure: bool | None = None
    headers: dict[str, str] = field(default_factory=dict)
    compression: str | None = None
    timeout: Duration | None = None
    tls_config: TlsConfig | None = None


class Runtime(SpecStruct, frozen=True):
    """Go's runtime (Prometheus 2.53)."""

    go_gc: int | None = field(default=None, name="goGC")
