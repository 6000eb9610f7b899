"""The notification integrations of an Alertmanager receiver.

The attribute names are Alertmanager's setting names. prom_operator/config/alertmanager/writer.py generates the
configuration from these types, so a new setting only needs a field here, and its version in compat.py.
"""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import field

from common.sdk import doc
from common.sdk.resources import SCHEMALESS, Duration
from prom_operator.api.shared import BasicAuth, OAuth2, SafeAuthorization, SafeTlsConfig, SecretKey, SpecStruct


class SecretUrl(SecretKey, frozen=True):
    """Reference to a Secret key that contains a URL."""


class KeyValue(SpecStruct, frozen=True):
    """A key-value pair."""

    key: str
    value: str


class HttpConfig(SpecStruct, frozen=True):
    """HTTP client settings."""

    authorization: SafeAuthorization | None = None
    basic_auth: BasicAuth | None = None
    oauth2: OAuth2 | None = None
    bearer_token: Annotated[SecretKey | None, doc("Deprecated: use authorization.")] = field(
        default=None, name="bearerTokenSecret"
    )
    tls_config: SafeTlsConfig | None = None
    proxy_url_before: Annotated[str, doc("Older spelling of proxyUrl. Takes precedence.")] = field(
        default="", name="proxyURL"
    )
    proxy_url: str = ""
    no_proxy: Annotated[str, doc("Hosts that bypass the proxy (Alertmanager 0.26+).")] = ""
    proxy_from_environment: Annotated[bool, doc("Use the proxy environment variables (Alertmanager 0.26+).")] = False
    proxy_connect_header: Annotated[
        dict[str, tuple[SecretKey, ...]], doc("Headers for the proxy (Alertmanager 0.26+).")
    ] = field(default_factory=dict)
    follow_redirects: bool | None = None
    enable_http2: bool | None = None


class Notifier(SpecStruct, kw_only=True, frozen=True):
    """Fields shared by all integrations."""

    send_resolved: Annotated[bool | None, doc("Also notify when an alert is resolved.")] = None


class HttpNotifier(Notifier, kw_only=True, frozen=True):
    """Base class of the integrations that use HTTP."""

    http_config: Annotated[
        HttpConfig | None,
        doc("HTTP client settings, such as authorization, basicAuth, oauth2, tlsConfig and proxyUrl."),
        SCHEMALESS,
    ] = None


class PagerDutyImage(SpecStruct, frozen=True):
    """An image to attach to the incident."""

    src: str = ""
    href: str = ""
    alt: str = ""


class PagerDutyLink(SpecStruct, frozen=True):
    """A link to attach to the incident."""

    href: str = ""
    text: str = field(default="", name="alt")


class PagerDuty(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to PagerDuty."""

    routing_key: Annotated[SecretKey | None, doc("Integration key for the Events API v2.")] = None
    service_key: Annotated[SecretKey | None, doc("Integration key for the Prometheus integration type.")] = None
    url: str = ""
    client: str = ""
    client_url: str = field(default="", name="clientURL")
    description: str = ""
    severity: str = ""
    class_: str = field(default="", name="class")
    group: str = ""
    component: str = ""
    details: tuple[KeyValue, ...] = ()
    images: tuple[PagerDutyImage, ...] = field(default=(), name="pagerDutyImageConfigs")
    links: tuple[PagerDutyLink, ...] = field(default=(), name="pagerDutyLinkConfigs")
    source: str = ""
    timeout: Annotated[Duration, doc("Request timeout (Alertmanager 0.30+).")] = ""


class Discord(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Discord (Alertmanager 0.25+)."""

    webhook_url: SecretUrl | None = field(default=None, name="apiURL")
    title: str = ""
    message: str = ""
    content: str = ""
    username: str = ""
    avatar_url: str = field(default="", name="avatarURL")


class SlackConfirmation(SpecStruct, frozen=True):
    """A confirmation dialog for an action."""

    text: str
    title: str = ""
    ok_text: str = ""
    dismiss_text: str = ""


class SlackAction(SpecStruct, frozen=True):
    """A button in the message."""

    type: str
    text: str
    url: str = ""
    style: str = ""
    name: str = ""
    value: str = ""
    confirm: SlackConfirmation | None = None


class SlackField(SpecStruct, frozen=True):
    """A field of a message."""

    title: str
    value: str
    short: bool | None = None


class Slack(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Slack."""

    api_url: SecretUrl | None = field(default=None, name="apiURL")
    channel: str = ""
    username: str = ""
    color: str = ""
    title: str = ""
    title_link: str = ""
    pretext: str = ""
    text: str = ""
    fields: tuple[SlackField, ...] = ()
    short_fields: bool = False
    footer: str = ""
    fallback: str = ""
    callback_id: str = ""
    icon_emoji: str = ""
    icon_url: str = field(default="", name="iconURL")
    image_url: str = field(default="", name="imageURL")
    thumb_url: str = field(default="", name="thumbURL")
    link_names: bool = False
    mrkdwn_in: tuple[str, ...] = ()
    actions: tuple[SlackAction, ...] = ()
    timeout: Annotated[Duration, doc("Request timeout (Alertmanager 0.30+).")] = ""
    message_text: Annotated[str, doc("Text outside the attachment (Alertmanager 0.31+).")] = ""
    update_message: Annotated[bool | None, doc("Edit the previous message (Alertmanager 0.32+).")] = None


class Webhook(HttpNotifier, kw_only=True, frozen=True):
    """Posts notifications to a URL."""

    url: Annotated[str, doc("From Alertmanager 0.31, this can be a template.")] = ""
    url_secret: Annotated[SecretUrl | None, doc("Secret key with the URL. Takes precedence over url.")] = None
    max_alerts: int = 0
    timeout: Annotated[Duration, doc("Request timeout (Alertmanager 0.28+).")] = ""
    payload: Annotated[str, doc("Template of the JSON body (Alertmanager 0.32+).")] = ""


class OpsGenieResponder(SpecStruct, frozen=True):
    """A responder to assign to the alert."""

    type: Annotated[str, doc("One of team, teams, user, escalation or schedule, or a template that yields one.")]
    id: str = ""
    name: str = ""
    username: str = ""


class OpsGenie(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to OpsGenie."""

    api_key: SecretKey | None = None
    api_url: str = field(default="", name="apiURL")
    message: str = ""
    description: str = ""
    source: str = ""
    tags: str = ""
    note: str = ""
    priority: str = ""
    update_alerts: bool | None = None
    details: tuple[KeyValue, ...] = ()
    responders: tuple[OpsGenieResponder, ...] = ()
    entity: str = ""
    actions: str = ""


class Webex(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Webex (Alertmanager 0.25+)."""

    room_id: str = field(name="roomID")
    api_url: str = field(default="", name="apiURL")
    message: str = ""


class WeChat(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to WeChat."""

    api_secret: SecretKey | None = None
    api_url: str = field(default="", name="apiURL")
    corp_id: str = field(default="", name="corpID")
    agent_id: str = field(default="", name="agentID")
    to_user: str = ""
    to_party: str = ""
    to_tag: str = ""
    message: str = ""
    message_type: str = ""


class EmailThreading(SpecStruct, frozen=True):
    """Puts the emails of an alert group in one thread (Alertmanager 0.30+)."""

    thread_by_date: Annotated[Literal["Daily", "None"], doc("Daily starts a new thread each day.")]


class Email(Notifier, kw_only=True, frozen=True):
    """Sends notifications by email."""

    to: str = ""
    from_: str = field(default="", name="from")
    hello: str = ""
    smarthost: Annotated[str, doc("SMTP server, as host:port.")] = ""
    auth_username: str = ""
    auth_password: SecretKey | None = None
    auth_secret: SecretKey | None = None
    auth_identity: str = ""
    headers: tuple[KeyValue, ...] = ()
    html: str | None = None
    text: str | None = None
    require_tls: bool | None = field(default=None, name="requireTLS")
    tls_config: Annotated[SafeTlsConfig | None, doc("TLS settings, such as ca, cert and keySecret."), SCHEMALESS] = None
    force_implicit_tls: Annotated[
        bool | None, doc("Use TLS without STARTTLS. The default is true for port 465 (Alertmanager 0.31+).")
    ] = field(default=None, name="forceImplicitTLS")
    threading: EmailThreading | None = None


class VictorOps(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to VictorOps."""

    routing_key: str = ""
    api_key: SecretKey | None = None
    api_url: str = field(default="", name="apiUrl")
    message_type: str = ""
    entity_display_name: str = ""
    state_message: str = ""
    monitoring_tool: str = ""
    custom_fields: tuple[KeyValue, ...] = ()


class Pushover(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Pushover."""

    user_key: SecretKey | None = None
    user_key_file: Annotated[str, doc("Path of the file in the container (Alertmanager 0.26+).")] = ""
    token: SecretKey | None = None
    token_file: Annotated[str, doc("Path of the file in the container (Alertmanager 0.26+).")] = ""
    title: str = ""
    message: str = ""
    url: str = ""
    url_title: str = ""
    ttl: Duration = ""
    device: str = ""
    sound: str = ""
    priority: str = ""
    retry: str = ""
    expire: str = ""
    html: bool = False
    monospace: Annotated[bool | None, doc("Conflicts with html (Alertmanager 0.29+).")] = None


class Sigv4(SpecStruct, frozen=True):
    """AWS Signature Version 4 settings."""

    region: str = ""
    access_key: SecretKey | None = None
    secret_key: SecretKey | None = None
    profile: str = ""
    role_arn: str = ""
    external_id: Annotated[str, doc("External ID for assuming roleArn (Alertmanager 0.34+).")] = ""


class Sns(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to AWS SNS."""

    api_url: str = field(default="", name="apiURL")
    sigv4: Sigv4 | None = None
    topic_arn: str = field(default="", name="topicARN")
    subject: str = ""
    phone_number: str = ""
    target_arn: str = field(default="", name="targetARN")
    message: str = ""
    attributes: dict[str, str] = field(default_factory=dict)
    use_aws_http_client: Annotated[bool, doc("Use the HTTP client of the AWS SDK (Alertmanager 0.33+).")] = field(
        default=False, name="useAWSHTTPClient"
    )


class Telegram(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Telegram (Alertmanager 0.24+)."""

    api_url: str = field(default="", name="apiURL")
    bot_token: SecretKey | None = None
    bot_token_file: Annotated[str, doc("Path of the file in the container (Alertmanager 0.26+).")] = ""
    chat_id: int = field(default=0, name="chatID")
    message_thread_id: int = field(default=0, name="messageThreadID")
    message: str = ""
    disable_notifications: bool = False
    parse_mode: str = ""


class MsTeams(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Microsoft Teams through legacy connectors (Alertmanager 0.26+)."""

    webhook_url: SecretUrl | None = None
    title: str = ""
    summary: str = ""
    text: str = ""


class MsTeamsV2(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Microsoft Teams through workflows (Alertmanager 0.28+)."""

    webhook_url: SecretUrl | None = field(default=None, name="webhookURL")
    title: str = ""
    text: str = ""


class RocketChatField(SpecStruct, frozen=True):
    """A field of a message."""

    title: str = ""
    value: str = ""
    short: bool | None = None


class RocketChatAction(SpecStruct, frozen=True):
    """A button in the message."""

    text: str = ""
    url: str = ""
    msg: str = ""


class RocketChat(HttpNotifier, kw_only=True, frozen=True):
    """Sends notifications to Rocket.Chat (Alertmanager 0.28+)."""

    api_url: str = field(default="", name="apiURL")
    channel: str = ""
    token: SecretKey | None = None
    token_id: SecretKey | None = field(default=None, name="tokenID")
    color: str = ""
    emoji: str = ""
    icon_url: str = field(default="", name="iconURL")
    text: str = ""
    title: str = ""
    title_link: str = ""
    fields: tuple[RocketChatField, ...] = ()
    short_fields: bool = False
    image_url: str = field(default="", name="imageURL")
    thumb_url: str = field(default="", name="thumbURL")
    link_names: bool = False
    actions: tuple[RocketChatAction, ...] = ()
