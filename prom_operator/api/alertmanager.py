"""Alertmanager: a cluster of equal servers that tell people about alerts."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, field

from common.kube.resource import Resource
from common.resources.fields import Conditions, Duration, Embedded, doc
from common.resources.kind import Column, Kind, Scale
from prom_operator.api.notifiers import HttpConfig, SecretUrl
from prom_operator.api.pods import PodSettings
from prom_operator.api.shared import (
    Argument,
    LabelSelector,
    SafeTlsConfig,
    SecretKey,
    SecretOrConfigMap,
    SpecStruct,
    check_number,
)
from prom_operator.api.v1 import LIVE_STATUS, STATUS_COLUMNS, Storage
from prom_operator.api.web import HttpServer, ServerTls

ALERTMANAGER = Resource("monitoring.coreos.com", "v1", "Alertmanager", "alertmanagers")
DEFAULT_VERSION = "v0.28.1"

Count = Annotated[int, Meta(ge=0, le=2**31 - 1)]


class AlertmanagerWeb(SpecStruct, frozen=True):
    """The web server."""

    tls_config: ServerTls | None = None
    http_config: HttpServer | None = None
    get_concurrency: Annotated[Count | None, doc("Requests that are answered at once.")] = None
    timeout: Annotated[Count | None, doc("Seconds for one request.")] = None


class Silences(SpecStruct, frozen=True):
    """Limits (Alertmanager 0.28)."""

    max_silences: Count | None = None
    max_per_silence_bytes: Annotated[str | None, doc("Such as 1MB.")] = None


class ClusterTls(SpecStruct, frozen=True):
    """TLS between the members (Alertmanager 0.24)."""

    server: ServerTls
    client: SafeTlsConfig


class MatcherStrategy(SpecStruct, frozen=True):
    """Whether routes and inhibition rules of AlertmanagerConfigs see other namespaces' alerts."""

    type: Literal["", "OnNamespace", "OnNamespaceExceptForAlertmanagerNamespace", "None"] = "OnNamespace"


class HostPort(SpecStruct, frozen=True):
    """An address."""

    host: str
    port: str


class GlobalSmtp(SpecStruct, frozen=True):
    """Mail, where a receiver says nothing else. Attributes are Alertmanager's settings without `smtp_`."""

    from_: str = field(default="", name="from")
    smarthost: HostPort | None = field(default=None, name="smartHost")
    hello: str = ""
    auth_username: str = ""
    auth_password: SecretKey | None = None
    auth_identity: str = ""
    auth_secret: SecretKey | None = None
    require_tls: bool | None = field(default=None, name="requireTLS")
    tls_config: SafeTlsConfig | None = None


class GlobalApi(SpecStruct, frozen=True):
    """The address of a service."""

    api_url: str = field(default="", name="apiURL")


class GlobalVictorOps(GlobalApi, frozen=True):
    """VictorOps, where a receiver says nothing else."""

    api_key: SecretKey | None = None


class GlobalRocketChat(GlobalApi, frozen=True):
    """Rocket.Chat, where a receiver says nothing else."""

    token: SecretKey | None = None
    token_id: SecretKey | None = field(default=None, name="tokenID")


class GlobalWeChat(GlobalApi, frozen=True):
    """WeChat, where a receiver says nothing else."""

    api_secret: SecretKey | None = None
    api_corp_id: str = field(default="", name="apiCorpID")


class Global(SpecStruct, frozen=True):
    """Settings for receivers that say nothing else. Attributes are Alertmanager's names, or what those begin with."""

    resolve_timeout: Duration = ""
    http_config: HttpConfig | None = None
    slack_api_url: SecretUrl | None = None
    opsgenie_api_url: SecretUrl | None = field(default=None, name="opsGenieApiUrl")
    opsgenie_api_key: SecretKey | None = field(default=None, name="opsGenieApiKey")
    pagerduty_url: str = ""
    smtp: GlobalSmtp | None = None
    telegram: GlobalApi | None = None
    jira: GlobalApi | None = None
    webex: GlobalApi | None = None
    victorops: GlobalVictorOps | None = None
    rocketchat: GlobalRocketChat | None = field(default=None, name="rocketChat")
    wechat: GlobalWeChat | None = None


class GlobalConfiguration(SpecStruct, frozen=True):
    """An AlertmanagerConfig that takes the place of the configuration Secret."""

    name: Annotated[str, doc("The AlertmanagerConfig, in the Alertmanager's namespace.")] = ""
    global_: Global | None = field(default=None, name="global")
    templates: Annotated[tuple[SecretOrConfigMap, ...], doc("Files with templates for notifications.")] = ()


class AlertmanagerSpec(PodSettings, frozen=True):
    """What is wanted of an Alertmanager."""

    paused: Annotated[bool, doc("Leave everything as it is until this is false again.")] = False
    version: Annotated[str, doc("Alertmanager version, such as v0.28.1.")] = ""
    image: Annotated[str | None, doc("Image; version still says what it is able to do.")] = None
    replicas: Annotated[int, doc("Members; they share silences and who was told.", defaulted=True), Meta(ge=0)] = 1
    config_secret: Annotated[
        str, doc("Secret with alertmanager.yaml, and templates beside it; alertmanager-<name> unless said.")
    ] = ""
    alertmanager_config_selector: Annotated[
        LabelSelector | None, doc("AlertmanagerConfigs that are merged in; absent takes none, empty all.")
    ] = None
    alertmanager_config_namespace_selector: Annotated[
        LabelSelector | None, doc("Namespaces by label; absent means the Alertmanager's own.")
    ] = None
    alertmanager_config_matcher_strategy: MatcherStrategy = MatcherStrategy()
    alertmanager_configuration: GlobalConfiguration | None = None
    retention: Annotated[str, doc("How long silences and who was told are kept; 120h unless said.")] = ""
    storage: Storage | None = None
    persistent_volume_claim_retention_policy: Embedded | None = None
    external_url: str = ""
    route_prefix: str = ""
    listen_local: bool = False
    port_name: str = "web"
    web: AlertmanagerWeb | None = None
    limits: Silences | None = None
    log_level: Literal["", "debug", "info", "warn", "error"] = ""
    log_format: Literal["", "logfmt", "json"] = ""
    enable_features: tuple[str, ...] = ()
    additional_args: tuple[Argument, ...] = ()
    additional_peers: Annotated[tuple[str, ...], doc("Members elsewhere, as host:port.")] = ()
    cluster_advertise_address: str = ""
    cluster_gossip_interval: str = ""
    cluster_pushpull_interval: str = ""
    cluster_peer_timeout: str = ""
    cluster_label: Annotated[str | None, doc("Keeps others out of the cluster; <namespace>/<name> unless said.")] = None
    cluster_tls: ClusterTls | None = field(default=None, name="clusterTLS")
    force_enable_cluster_mode: Annotated[bool, doc("Gossip with one replica too.")] = False
    automount_service_account_token: bool | None = None
    secrets: Annotated[tuple[str, ...], doc("Secrets mounted under /etc/alertmanager/secrets/.")] = ()
    config_maps: Annotated[tuple[str, ...], doc("ConfigMaps mounted under /etc/alertmanager/configmaps/.")] = ()
    base_image: Annotated[str, doc("Deprecated: use image.")] = ""
    tag: Annotated[str, doc("Deprecated: use image.")] = ""
    sha: Annotated[str, doc("Deprecated: use image.")] = ""

    def __post_init__(self) -> None:
        check_number(self.replicas)


class AlertmanagerStatus(SpecStruct, frozen=True):
    """How the members are."""

    paused: bool = False
    replicas: Annotated[int, doc("Pods that are there.")] = 0
    updated_replicas: Annotated[int, doc("Pods of the newest template.")] = 0
    available_replicas: Annotated[int, doc("Pods that are ready.")] = 0
    unavailable_replicas: Annotated[int, doc("Pods that are wanted and not available.")] = 0
    selector: Annotated[str, doc("Selects the pods, for kubectl scale and autoscalers.")] = ""
    observed_generation: int = 0
    conditions: Conditions = field(default_factory=list)


KIND = Kind(
    resource=ALERTMANAGER,
    spec=AlertmanagerSpec,
    status=AlertmanagerStatus,
    singular="alertmanager",
    short_names=("am",),
    categories=("prometheus-operator",),
    columns=(
        Column("Version", ".spec.version", "string"),
        Column("Replicas", ".spec.replicas", "integer"),
        *STATUS_COLUMNS,
    ),
    preserve_unknown=True,
    scale=Scale(".spec.replicas", ".status.replicas", ".status.selector"),
    family="alertmanager",
    accepted_spec="annotation",
    live_status=LIVE_STATUS,
)
