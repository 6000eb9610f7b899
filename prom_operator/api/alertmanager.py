"""The `monitoring.coreos.com/v1` Alertmanager."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, field

from common.sdk import Conditions, Embedded, ObservedGeneration, Resource, Scale, doc
from common.sdk.resources import Duration
from prom_operator.api.kinds import server_kind
from prom_operator.api.notifiers import HttpConfig, SecretUrl
from prom_operator.api.pods import PodSettings
from prom_operator.api.shared import (
    Argument,
    LabelSelector,
    PortName,
    SafeTlsConfig,
    SecretKey,
    SecretOrConfigMap,
    SpecStruct,
    check_number,
)
from prom_operator.api.v1 import Storage
from prom_operator.api.web import HttpServer, ServerTls

ALERTMANAGER = Resource("monitoring.coreos.com", "v1", "Alertmanager", "alertmanagers")
DEFAULT_VERSION = "v0.34.2"

Count = Annotated[int, Meta(ge=0, le=2**31 - 1)]


class AlertmanagerWeb(SpecStruct, frozen=True):
    """Settings of the web server."""

    tls_config: ServerTls | None = None
    http_config: HttpServer | None = None
    get_concurrency: Annotated[Count | None, doc("Maximum number of concurrent GET requests.")] = None
    timeout: Annotated[Count | None, doc("Request timeout in seconds.")] = None


class Silences(SpecStruct, frozen=True):
    """Limits on silences (Alertmanager 0.28+)."""

    max_silences: Count | None = None
    max_per_silence_bytes: Annotated[str | None, doc("Maximum size of a silence, such as 1MB.")] = None


class ClusterTls(SpecStruct, frozen=True):
    """Mutual TLS for gossip between the replicas (Alertmanager 0.24+)."""

    server: ServerTls
    client: SafeTlsConfig


class MatcherStrategy(SpecStruct, frozen=True):
    """Whether the routes and inhibition rules of an AlertmanagerConfig only match alerts from its namespace."""

    type: Literal["", "OnNamespace", "OnNamespaceExceptForAlertmanagerNamespace", "None"] = "OnNamespace"


class HostPort(SpecStruct, frozen=True):
    """A host and port."""

    host: str
    port: str


class GlobalSmtp(SpecStruct, frozen=True):
    """Default SMTP settings for receivers.

    The attribute names are Alertmanager's setting names without `smtp_`.
    """

    from_: str = field(default="", name="from")
    smarthost: HostPort | None = field(default=None, name="smartHost")
    hello: str = ""
    auth_username: str = ""
    auth_password: SecretKey | None = None
    auth_identity: str = ""
    auth_secret: SecretKey | None = None
    require_tls: bool | None = field(default=None, name="requireTLS")
    tls_config: SafeTlsConfig | None = None
    force_implicit_tls: Annotated[
        bool | None, doc("Use TLS without STARTTLS. The default is true for port 465 (Alertmanager 0.31+).")
    ] = field(default=None, name="forceImplicitTLS")


class GlobalApi(SpecStruct, frozen=True):
    """Default API URL for receivers of this type."""

    api_url: str = field(default="", name="apiURL")


class GlobalTelegram(GlobalApi, frozen=True):
    """Default Telegram settings for receivers."""

    bot_token: Annotated[SecretKey | None, doc("Secret key with the token (Alertmanager 0.31+).")] = None
    bot_token_file: Annotated[str, doc("Path of the file in the container (Alertmanager 0.31+).")] = ""


class GlobalMattermost(SpecStruct, frozen=True):
    """Default Mattermost settings for receivers (Alertmanager 0.32+)."""

    webhook_url: SecretUrl | None = field(default=None, name="webhookURL")


class GlobalVictorOps(GlobalApi, frozen=True):
    """Default VictorOps settings for receivers."""

    api_key: SecretKey | None = None


class GlobalRocketChat(GlobalApi, frozen=True):
    """Default Rocket.Chat settings for receivers."""

    token: SecretKey | None = None
    token_id: SecretKey | None = field(default=None, name="tokenID")


class GlobalWeChat(GlobalApi, frozen=True):
    """Default WeChat settings for receivers."""

    api_secret: SecretKey | None = None
    api_corp_id: str = field(default="", name="apiCorpID")


class Global(SpecStruct, frozen=True):
    """Defaults for all receivers.

    The attribute names are Alertmanager's setting names, or their prefixes.
    """

    resolve_timeout: Duration = ""
    http_config: HttpConfig | None = None
    slack_api_url: SecretUrl | None = None
    opsgenie_api_url: SecretUrl | None = field(default=None, name="opsGenieApiUrl")
    opsgenie_api_key: SecretKey | None = field(default=None, name="opsGenieApiKey")
    pagerduty_url: str = ""
    smtp: GlobalSmtp | None = None
    telegram: GlobalTelegram | None = None
    jira: GlobalApi | None = None
    webex: GlobalApi | None = None
    victorops: GlobalVictorOps | None = None
    rocketchat: GlobalRocketChat | None = field(default=None, name="rocketChat")
    wechat: GlobalWeChat | None = None
    mattermost: GlobalMattermost | None = None


class GlobalConfiguration(SpecStruct, frozen=True):
    """An AlertmanagerConfig to use as the base configuration instead of configSecret."""

    name: Annotated[str, doc("Name of an AlertmanagerConfig in the same namespace.")] = ""
    global_: Global | None = field(default=None, name="global")
    templates: Annotated[tuple[SecretOrConfigMap, ...], doc("Notification template files.")] = ()


class AlertmanagerSpec(PodSettings, frozen=True):
    """Desired state of the Alertmanager cluster."""

    paused: Annotated[bool, doc("Pause reconciliation of this resource.")] = False
    version: Annotated[str, doc(f"Alertmanager version. Defaults to the running one, or {DEFAULT_VERSION}.")] = ""
    image: Annotated[str | None, doc("Container image. Set version to match it.")] = None
    replicas: Annotated[int, doc("Number of replicas.", defaulted=True), Meta(ge=0)] = 1
    config_secret: Annotated[
        str, doc("Secret with alertmanager.yaml and templates. Defaults to alertmanager-<name>.")
    ] = ""
    alertmanager_config_selector: Annotated[
        LabelSelector | None, doc("AlertmanagerConfigs to merge. Unset matches none, and empty matches all.")
    ] = None
    alertmanager_config_namespace_selector: Annotated[
        LabelSelector | None, doc("Namespaces to search for AlertmanagerConfigs. Defaults to this namespace.")
    ] = None
    alertmanager_config_matcher_strategy: MatcherStrategy = MatcherStrategy()
    alertmanager_configuration: GlobalConfiguration | None = None
    retention: Annotated[str, doc("How long to keep silences and the notification log. Defaults to 120h.")] = ""
    storage: Storage | None = None
    persistent_volume_claim_retention_policy: Embedded | None = None
    external_url: str = ""
    route_prefix: str = ""
    listen_local: bool = False
    port_name: PortName = "web"
    web: AlertmanagerWeb | None = None
    limits: Silences | None = None
    log_level: Literal["", "debug", "info", "warn", "error"] = ""
    log_format: Literal["", "logfmt", "json"] = ""
    enable_features: tuple[str, ...] = ()
    additional_args: tuple[Argument, ...] = ()
    additional_peers: Annotated[tuple[str, ...], doc("External cluster peers, as host:port.")] = ()
    cluster_advertise_address: str = ""
    cluster_gossip_interval: str = ""
    cluster_pushpull_interval: str = ""
    cluster_peer_timeout: str = ""
    cluster_label: Annotated[str | None, doc("Label that peers must share. Defaults to <namespace>/<name>.")] = None
    cluster_tls: ClusterTls | None = field(default=None, name="clusterTLS")
    force_enable_cluster_mode: Annotated[bool, doc("Enable clustering even with a single replica.")] = False
    automount_service_account_token: bool | None = None
    secrets: Annotated[tuple[str, ...], doc("Secrets mounted under /etc/alertmanager/secrets/.")] = ()
    config_maps: Annotated[tuple[str, ...], doc("ConfigMaps mounted under /etc/alertmanager/configmaps/.")] = ()
    base_image: Annotated[str, doc("Deprecated: use image.")] = ""
    tag: Annotated[str, doc("Deprecated: use image.")] = ""
    sha: Annotated[str, doc("Deprecated: use image.")] = ""
    alertmanager_config_file_system_mode: Annotated[
        Literal["AllowAll", "FromAlertmanagerConfigMatcherStrategy", "DenyAll"] | None,
        doc("Which AlertmanagerConfigs may read files. By default, those that are not restricted to their namespace."),
    ] = None
    cluster_peer_name: Annotated[
        str, doc("Unique name of each member. Defaults to $(POD_NAME) (Alertmanager 0.30+).")
    ] = ""
    host_network: Annotated[bool, doc("Use the network namespace of the node.")] = False

    def __post_init__(self) -> None:
        check_number(self.replicas)


class AlertmanagerStatus(SpecStruct, frozen=True):
    """Observed state of the replicas."""

    paused: bool = False
    replicas: Annotated[int, doc("Number of existing pods.")] = 0
    updated_replicas: Annotated[int, doc("Number of pods at the latest revision.")] = 0
    available_replicas: Annotated[int, doc("Number of ready pods.")] = 0
    unavailable_replicas: Annotated[int, doc("Number of desired pods that are not available.")] = 0
    selector: Annotated[str, doc("Label selector of the pods, for the scale subresource.")] = ""
    observed_generation: ObservedGeneration = 0
    conditions: Conditions = field(default_factory=list)


KIND = server_kind(
    ALERTMANAGER,
    AlertmanagerSpec,
    AlertmanagerStatus,
    "am",
    revision=4,
    volume_size="1Gi",
    family="alertmanager",
    scale=Scale(".spec.replicas", ".status.replicas", ".status.selector"),
)
