"""Pieces that several types of monitoring.coreos.com/v1 are made of.

Names and meaning are the ecosystem's (prometheus-operator's API reference); what is not typed here is kept by the
schema all the same, so a manifest written for prometheus-operator loses nothing.
"""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Struct, field

from common.resources.fields import SCHEMALESS, doc


class SpecStruct(Struct, rename="camel", frozen=True, kw_only=True):
    """What every typed piece shares: camelCase names, immutable, unknown fields kept by the schema."""


MAX_REPLICAS = 10_000


def check_number(replicas: int, shards: int = 1) -> None:
    """Raises ValueError where a resource asks for more pods than a cluster can have.

    There was never a limit in the schema. Each pod is looked at, so a number mistyped in one resource would take the
    operator's memory, and with it everybody's.
    """
    if replicas * max(1, shards) > MAX_REPLICAS or shards > MAX_REPLICAS:
        raise ValueError(f"{replicas} replicas in {shards} shards are more than {MAX_REPLICAS} pods")


class Argument(SpecStruct, frozen=True):
    """A command line argument that is added as it is."""

    name: str
    value: str | None = None


class SelectorRequirement(SpecStruct, frozen=True):
    """One expression of a label selector."""

    key: Annotated[str, doc("The label.")]
    operator: Annotated[Literal["In", "NotIn", "Exists", "DoesNotExist"], doc("How it relates to the values.")]
    values: Annotated[tuple[str, ...], doc("For In and NotIn only.")] = ()


class LabelSelector(SpecStruct, frozen=True):
    """Selects objects by their labels; empty selects everything."""

    match_labels: Annotated[dict[str, str], doc("Labels that must be so.")] = field(default_factory=dict)
    match_expressions: Annotated[tuple[SelectorRequirement, ...], doc("Expressions that must all hold.")] = ()


class NamespaceSelector(SpecStruct, frozen=True):
    """Namespaces in which the targets live; empty means the monitor's own."""

    any: Annotated[bool, doc("All namespaces.")] = False
    match_names: Annotated[tuple[str, ...], doc("These namespaces.")] = ()


class SecretKey(SpecStruct, frozen=True):
    """One key of a Secret or ConfigMap in the same namespace."""

    key: Annotated[str, doc("The key inside its data.")]
    name: Annotated[str, doc("Name of the Secret or ConfigMap.")] = ""
    optional: Annotated[bool | None, doc("Go on without it where it is missing.")] = None


class SecretOrConfigMap(SpecStruct, frozen=True):
    """A key of a Secret or of a ConfigMap."""

    secret: Annotated[SecretKey | None, doc("A key of a Secret.")] = None
    config_map: Annotated[SecretKey | None, doc("A key of a ConfigMap.")] = None


TlsVersion = Literal["TLS10", "TLS11", "TLS12", "TLS13"]


class SafeTlsConfig(SpecStruct, frozen=True):
    """TLS towards a target or a remote end."""

    ca: Annotated[SecretOrConfigMap | None, doc("Certificate authority that vouches for the server.")] = None
    cert: Annotated[SecretOrConfigMap | None, doc("Client certificate.")] = None
    key_secret: Annotated[SecretKey | None, doc("The client certificate's key.")] = None
    server_name: Annotated[str | None, doc("Name that the server's certificate must carry.")] = None
    insecure_skip_verify: Annotated[bool | None, doc("Accept any certificate.")] = None
    min_version: Annotated[TlsVersion | None, doc("Lowest TLS version (Prometheus 2.35).")] = None
    max_version: Annotated[TlsVersion | None, doc("Highest TLS version (Prometheus 2.41).")] = None


class TlsConfig(SafeTlsConfig, frozen=True):
    """TLS towards a target or a remote end; may name files."""

    ca_file: Annotated[str | None, doc("Path in the Prometheus container.")] = None
    cert_file: Annotated[str | None, doc("Path in the Prometheus container.")] = None
    key_file: Annotated[str | None, doc("Path in the Prometheus container.")] = None


class BasicAuth(SpecStruct, frozen=True):
    """User name and password, from Secrets."""

    username: SecretKey | None = None
    password: SecretKey | None = None


class SafeAuthorization(SpecStruct, frozen=True):
    """The Authorization header."""

    type: Annotated[str, doc("Anything but Basic; Bearer unless said.")] = ""
    credentials: Annotated[SecretKey | None, doc("The token, from a Secret.")] = None


class Authorization(SafeAuthorization, frozen=True):
    """The Authorization header; may name a file."""

    credentials_file: Annotated[str | None, doc("Path in the Prometheus container.")] = None


class Proxy(SpecStruct, frozen=True):
    """The way to a server."""

    proxy_url: Annotated[str | None, doc("HTTP proxy.")] = None
    no_proxy: Annotated[str | None, doc("Hosts that bypass the proxy (Prometheus 2.43).")] = None
    proxy_from_environment: Annotated[bool | None, doc("Proxy of the container's environment.")] = None
    proxy_connect_header: Annotated[
        dict[str, tuple[SecretKey, ...]], doc("Headers for the proxy, from Secrets (Prometheus 2.43).")
    ] = field(default_factory=dict)


class OAuth2(Proxy, kw_only=True, frozen=True):
    """OAuth 2.0 client credentials."""

    client_id: SecretOrConfigMap
    client_secret: SecretKey
    token_url: str
    scopes: tuple[str, ...] = ()
    endpoint_params: dict[str, str] = field(default_factory=dict)
    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None


class HttpClientConfig(Proxy, frozen=True):
    """How an HTTP request is made, without files of the container."""

    tls_config: SafeTlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: SafeAuthorization | None = None
    oauth2: OAuth2 | None = None


class RelabelConfig(SpecStruct, frozen=True):
    """One relabeling step, as in Prometheus' own configuration."""

    source_labels: tuple[str, ...] = ()
    separator: str | None = None
    target_label: str = ""
    regex: Annotated[str, doc("RE2, fully anchored.")] = ""
    modulus: Annotated[int, doc("For hashmod.")] = 0
    replacement: str | None = None
    action: Annotated[str, doc("replace unless said; upper and lower case are the same.")] = "replace"


class AttachMetadata(SpecStruct, frozen=True):
    """Metadata of other objects that discovery adds to a target."""

    node: Annotated[bool | None, doc("Labels of the node (Prometheus 2.35 for pods, 2.37 for endpoints).")] = None
