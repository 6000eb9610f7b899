"""The ThanosRuler kind, which evaluates rules against Thanos Query or Prometheus endpoints."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, field

from common.sdk import Resource, doc
from common.sdk.resources import Duration
from prom_operator.api.alertmanager import AlertmanagerStatus
from prom_operator.api.kinds import server_kind
from prom_operator.api.pods import PodSettings
from prom_operator.api.scraping import RemoteWrite
from prom_operator.api.shared import Argument, LabelSelector, PortName, SecretKey, SpecStruct, check_number
from prom_operator.api.thanos import DEFAULT_VERSION, GrpcServerTls
from prom_operator.api.v1 import ObjectReference, RuleExclusion, Storage
from prom_operator.api.web import HttpServer, ServerTls

THANOS_RULER = Resource("monitoring.coreos.com", "v1", "ThanosRuler", "thanosrulers")


class RulerWeb(SpecStruct, frozen=True):
    """Settings of the web server."""

    tls_config: ServerTls | None = None
    http_config: HttpServer | None = None


class ThanosRulerSpec(PodSettings, frozen=True):
    """Desired state of the Thanos Ruler."""

    paused: Annotated[bool, doc("Pause reconciliation of this resource.")] = False
    version: Annotated[str, doc(f"Thanos version. Defaults to the running one, or {DEFAULT_VERSION}.")] = ""
    image: Annotated[str, doc("Container image. Set version to match it.")] = ""
    replicas: Annotated[int, doc("Number of replicas. Each evaluates all rules.", defaulted=True), Meta(ge=0)] = 1
    rule_selector: Annotated[LabelSelector | None, doc("Rules to load. Unset matches none, empty matches all.")] = None
    rule_namespace_selector: Annotated[
        LabelSelector | None, doc("Namespaces to search for PrometheusRules. Defaults to this namespace.")
    ] = None
    enforced_namespace_label: str = ""
    excluded_from_enforcement: tuple[ObjectReference, ...] = ()
    prometheus_rules_excluded_from_enforce: Annotated[
        tuple[RuleExclusion, ...], doc("Deprecated: use excludedFromEnforcement.")
    ] = ()
    evaluation_interval: Duration = "15s"
    retention: Duration = "24h"
    resend_delay: Duration = ""
    rule_outage_tolerance: Duration = ""
    rule_query_offset: Duration = ""
    rule_grace_period: Duration = ""
    rule_concurrent_eval: Annotated[int, Meta(ge=1)] | None = None
    query_config: Annotated[SecretKey | None, doc("Secret key with the Thanos query configuration.")] = None
    query_endpoints: Annotated[tuple[str, ...], doc("Query endpoints as host:port, if queryConfig is unset.")] = ()
    alertmanagers_config: Annotated[SecretKey | None, doc("Secret key with the Thanos alerting configuration.")] = None
    alertmanagers_url: tuple[str, ...] = ()
    object_storage_config: Annotated[SecretKey | None, doc("Secret key with the object storage configuration.")] = None
    object_storage_config_file: str = ""
    tracing_config: SecretKey | None = None
    tracing_config_file: str = ""
    alert_relabel_configs: SecretKey | None = None
    alert_relabel_config_file: str = ""
    remote_write: Annotated[tuple[RemoteWrite, ...], doc("Run stateless and send samples to these endpoints.")] = ()
    labels: Annotated[dict[str, str], doc("External labels for series and alerts.")] = field(default_factory=dict)
    alert_drop_labels: tuple[str, ...] = ()
    alert_query_url: str = ""
    external_prefix: str = ""
    route_prefix: str = ""
    listen_local: bool = False
    port_name: PortName = "web"
    web: RulerWeb | None = None
    grpc_server_tls_config: GrpcServerTls | None = None
    log_level: Literal["", "debug", "info", "warn", "error"] = ""
    log_format: Literal["", "logfmt", "json"] = ""
    enable_features: tuple[str, ...] = ()
    additional_args: tuple[Argument, ...] = ()
    storage: Storage | None = None

    def __post_init__(self) -> None:
        check_number(self.replicas)


KIND = server_kind(
    THANOS_RULER,
    ThanosRulerSpec,
    AlertmanagerStatus,
    "ruler",
    revision=4,
    family="ruler",
    container_resources="spec.resources, and in spec.containers for config-reloader",
)
