"""Types shared by the monitoring.coreos.com kinds.

Field names follow the prometheus-operator API. The schemas preserve fields that are not declared here.
"""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Struct, field

from common.sdk import doc
from common.sdk.resources import SCHEMALESS, port_name

CONTAINER_RESOURCES = (
    "spec.resources, in spec.containers for config-reloader, in spec.initContainers for init-config-reloader"
)

PortName = Annotated[str, port_name("Use a name such as web")]


class SpecStruct(Struct, rename="camel", frozen=True, kw_only=True):
    """Base class of the immutable, camelCase spec types."""


MAX_REPLICAS = 10_000


def check_number(replicas: int, shards: int = 1) -> None:
    """Raise ValueError if a resource requests more than MAX_REPLICAS pods.

    The schema has no limit, and the operator tracks every pod, so one mistyped number could exhaust its memory.
    """
    if replicas * max(1, shards) > MAX_REPLICAS or shards > MAX_REPLICAS:
        raise ValueError(f"{replicas} replicas in {shards} shards exceed the limit of {MAX_REPLICAS} pods")


class Argument(SpecStruct, frozen=True):
    """An additional command-line argument."""

    name: str
    value: str | None = None


class SelectorRequirement(SpecStruct, frozen=True):
    """One expression of a label selector."""

    key: Annotated[str, doc("Label key.")]
    operator: Annotated[Literal["In", "NotIn", "Exists", "DoesNotExist"], doc("How to compare the label.")]
    values: Annotated[tuple[str, ...], doc("Values for the operators In and NotIn.")] = ()


class LabelSelector(SpecStruct, frozen=True):
    """Selects objects by label. An empty selector matches everything."""

    match_labels: Annotated[dict[str, str], doc("Labels that must all match.")] = {}
    match_expressions: Annotated[tuple[SelectorRequirement, ...], doc("Expressions that must all match.")] = ()


class NamespaceSelector(SpecStruct, frozen=True):
    """Namespaces to discover targets in. Defaults to the monitor's namespace."""

    any: Annotated[bool, doc("Select all namespaces.")] = False
    match_names: Annotated[tuple[str, ...], doc("Names of the namespaces to select.")] = ()


class SecretKey(SpecStruct, frozen=True):
    """Reference to a key of a Secret or ConfigMap in the same namespace."""

    key: Annotated[str, doc("Key to read.")]
    name: Annotated[str, doc("Name of the Secret or ConfigMap.")] = ""
    optional: Annotated[bool | None, doc("Whether the object or key may be missing.")] = None


class SecretOrConfigMap(SpecStruct, frozen=True):
    """A key of a Secret or of a ConfigMap."""

    secret: Annotated[SecretKey | None, doc("A key of a Secret.")] = None
    config_map: Annotated[SecretKey | None, doc("A key of a ConfigMap.")] = None


TlsVersion = Literal["TLS10", "TLS11", "TLS12", "TLS13"]


class SafeTlsConfig(SpecStruct, frozen=True):
    """TLS client settings."""

    ca: Annotated[SecretOrConfigMap | None, doc("CA certificate for verifying the server.")] = None
    cert: Annotated[SecretOrConfigMap | None, doc("Client certificate.")] = None
    key_secret: Annotated[SecretKey | None, doc("Private key of the client certificate.")] = None
    server_name: Annotated[str | None, doc("Host name to verify in the server certificate.")] = None
    insecure_skip_verify: Annotated[bool | None, doc("Do not verify the server certificate.")] = None
    min_version: Annotated[TlsVersion | None, doc("Lowest TLS version (Prometheus 2.35+).")] = None
    max_version: Annotated[TlsVersion | None, doc("Highest TLS version (Prometheus 2.41+).")] = None


class TlsConfig(SafeTlsConfig, frozen=True):
    """TLS client settings, which may reference files in the container."""

    ca_file: Annotated[str | None, doc("Path of the CA certificate in the container.")] = None
    cert_file: Annotated[str | None, doc("Path of the client certificate in the container.")] = None
    key_file: Annotated[str | None, doc("Path of the client key in the container.")] = None


class BasicAuth(SpecStruct, frozen=True):
    """User name and password, from Secrets."""

    username: SecretKey | None = None
    password: SecretKey | None = None


class SafeAuthorization(SpecStruct, frozen=True):
    """The Authorization header."""

    type: Annotated[str, doc("Authorization scheme. Defaults to Bearer. Basic is not allowed.")] = ""
    credentials: Annotated[SecretKey | None, doc("Secret key that contains the credentials.")] = None


class Authorization(SafeAuthorization, frozen=True):
    """The Authorization header, with credentials from a Secret or a file."""

    credentials_file: Annotated[str | None, doc("Path of the credentials file in the container.")] = None


class Proxy(SpecStruct, frozen=True):
    """HTTP proxy settings."""

    proxy_url: Annotated[str | None, doc("URL of the HTTP proxy.")] = None
    no_proxy: Annotated[str | None, doc("Hosts that bypass the proxy (Prometheus 2.43+).")] = None
    proxy_from_environment: Annotated[bool | None, doc("Use the proxy environment variables.")] = None
    proxy_connect_header: Annotated[
        dict[str, tuple[SecretKey, ...]], doc("Headers for proxy CONNECT requests, from Secrets (Prometheus 2.43+).")
    ] = {}


class OAuth2(Proxy, kw_only=True, frozen=True):
    """OAuth 2.0 client credentials."""

    client_id: SecretOrConfigMap
    client_secret: SecretKey
    token_url: str
    scopes: tuple[str, ...] = ()
    endpoint_params: dict[str, str] = field(default_factory=dict)
    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None


class HttpClientConfig(Proxy, frozen=True):
    """HTTP client settings that cannot reference files in the container."""

    tls_config: SafeTlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: SafeAuthorization | None = None
    oauth2: OAuth2 | None = None


class RelabelConfig(SpecStruct, frozen=True):
    """A Prometheus relabeling rule."""

    source_labels: tuple[str, ...] = ()
    separator: str | None = None
    target_label: str = ""
    regex: Annotated[str, doc("RE2 regular expression that must match the whole value.")] = ""
    modulus: Annotated[int, doc("Modulus for the hashmod action.")] = 0
    replacement: str | None = None
    action: Annotated[str, doc("Relabeling action, in any letter case. Defaults to replace.")] = "replace"


class AttachMetadata(SpecStruct, frozen=True):
    """Additional metadata to attach to discovered targets."""

    node: Annotated[bool | None, doc("Attach node labels (Prometheus 2.35+ for pods, 2.37+ for endpoints).")] = None
