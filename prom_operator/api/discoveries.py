"""Where a ScrapeConfig finds its targets.

A field's name in Python is its name in Prometheus' own configuration; the name in the resource is told where the
camelCase of it is another. Source: Prometheus, "Configuration", and prometheus-operator's API reference.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.resources.fields import SCHEMALESS, Duration, doc
from prom_operator.api.shared import (
    AttachMetadata,
    BasicAuth,
    HttpClientConfig,
    OAuth2,
    Proxy,
    SafeAuthorization,
    SafeTlsConfig,
    SecretKey,
    SpecStruct,
)


class StaticConfig(SpecStruct, frozen=True):
    """Targets by name."""

    targets: tuple[str, ...] = ()
    labels: dict[str, str] = field(default_factory=dict)


class FileSdConfig(SpecStruct, frozen=True):
    """Files of the Prometheus container."""

    files: tuple[str, ...] = ()
    refresh_interval: Duration | None = None


class SdClient(HttpClientConfig, frozen=True):
    """Discovery by HTTP."""

    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None
    basic_auth: Annotated[BasicAuth | None, SCHEMALESS] = None
    authorization: Annotated[SafeAuthorization | None, SCHEMALESS] = None
    oauth2: Annotated[OAuth2 | None, SCHEMALESS] = None
    proxy_connect_header: Annotated[dict[str, tuple[SecretKey, ...]], SCHEMALESS] = field(default_factory=dict)
    follow_redirects: bool | None = None
    enable_http2: bool | None = field(default=None, name="enableHTTP2")


class PolledSdConfig(SdClient, frozen=True):
    """Discovery that asks from time to time."""

    refresh_interval: Duration | None = None


class InstanceSdConfig(PolledSdConfig, frozen=True):
    """Discovery of machines, which says nothing of ports."""

    port: Annotated[int | None, doc("Port that the metrics are at.")] = None


class HttpSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Targets that an HTTP server lists."""

    url: str


class SdNamespaces(SpecStruct, frozen=True):
    """Namespaces to look into."""

    own_namespace: Annotated[bool | None, doc("The Prometheus's own.")] = None
    names: tuple[str, ...] = ()


class SdSelector(SpecStruct, kw_only=True, frozen=True):
    """What the API server is asked for."""

    role: str
    label: str | None = None
    field: str | None = None


class KubernetesSdConfig(SdClient, kw_only=True, frozen=True):
    """Objects of Kubernetes."""

    role: str
    api_server: str | None = None
    namespaces: SdNamespaces | None = None
    selectors: tuple[SdSelector, ...] = ()
    attach_metadata: AttachMetadata | None = None


class ConsulSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Consul's catalogue."""

    server: str
    path_prefix: str | None = None
    token: SecretKey | None = field(default=None, name="tokenRef")
    datacenter: str | None = None
    namespace: str | None = None
    partition: str | None = None
    scheme: str | None = None
    services: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    tag_separator: str | None = None
    node_meta: dict[str, str] = field(default_factory=dict)
    filter: str | None = None
    allow_stale: bool | None = None


class DnsSdConfig(SpecStruct, frozen=True):
    """DNS names."""

    names: tuple[str, ...] = ()
    refresh_interval: Duration | None = None
    type: Annotated[str | None, doc("SRV unless said; all others need a port.")] = None
    port: int | None = None


class Filter(SpecStruct, frozen=True):
    """What to ask for."""

    name: str = ""
    values: tuple[str, ...] = ()


class Ec2SdConfig(Proxy, frozen=True):
    """Machines of Amazon EC2."""

    region: str | None = None
    access_key: SecretKey | None = None
    secret_key: SecretKey | None = None
    role_arn: str | None = field(default=None, name="roleARN")
    refresh_interval: Duration | None = None
    port: int | None = None
    filters: tuple[Filter, ...] = ()
    follow_redirects: bool | None = None
    enable_http2: bool | None = field(default=None, name="enableHTTP2")
    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None


class AzureSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Machines of Azure."""

    subscription_id: str = field(name="subscriptionID")
    environment: str | None = None
    authentication_method: str | None = None
    tenant_id: str | None = field(default=None, name="tenantID")
    client_id: str | None = field(default=None, name="clientID")
    client_secret: SecretKey | None = None
    resource_group: str | None = None


class GceSdConfig(SpecStruct, kw_only=True, frozen=True):
    """Machines of Google Cloud."""

    project: str
    zone: str
    filter: str | None = None
    refresh_interval: Duration | None = None
    port: int | None = None
    tag_separator: str | None = None


class OpenStackSdConfig(SpecStruct, kw_only=True, frozen=True):
    """Machines of OpenStack."""

    role: str
    region: str
    identity_endpoint: str | None = None
    username: str | None = None
    userid: str | None = None
    password: SecretKey | None = None
    domain_name: str | None = None
    domain_id: str | None = field(default=None, name="domainID")
    project_name: str | None = None
    project_id: str | None = field(default=None, name="projectID")
    application_credential_name: str | None = None
    application_credential_id: str | None = None
    application_credential_secret: SecretKey | None = None
    all_tenants: bool | None = None
    refresh_interval: Duration | None = None
    port: int | None = None
    availability: str | None = None
    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None


class DigitalOceanSdConfig(InstanceSdConfig, frozen=True):
    """Droplets of DigitalOcean."""


class KumaSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """A Kuma control plane."""

    server: str
    fetch_timeout: Duration | None = None
    client_id: str | None = field(default=None, name="clientID")


class EurekaSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """A Eureka registry."""

    server: str


class DockerSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Containers of a Docker daemon."""

    host: str
    host_networking_host: str | None = None
    match_first_network: bool | None = None
    filters: tuple[Filter, ...] = ()


class DockerSwarmSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Docker Swarm."""

    host: str
    role: str
    filters: tuple[Filter, ...] = ()


class LinodeSdConfig(InstanceSdConfig, frozen=True):
    """Machines of Linode."""

    region: str | None = None
    tag_separator: str | None = None


class HetznerSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Machines of Hetzner."""

    role: str
    label_selector: str | None = None


class NomadSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Services of Nomad."""

    server: str
    allow_stale: bool | None = None
    namespace: str | None = None
    region: str | None = None
    tag_separator: str | None = None


class PuppetDbSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Resources of PuppetDB."""

    url: str
    query: str
    include_parameters: bool | None = None


class LightSailSdConfig(InstanceSdConfig, frozen=True):
    """Machines of Amazon Lightsail."""

    region: str | None = None
    access_key: SecretKey | None = None
    secret_key: SecretKey | None = None
    role_arn: str | None = field(default=None, name="roleARN")
    endpoint: str | None = None


class OvhCloudSdConfig(SpecStruct, kw_only=True, frozen=True):
    """Machines of OVHcloud."""

    application_key: str
    application_secret: SecretKey
    consumer_key: SecretKey
    service: str
    endpoint: str | None = None
    refresh_interval: Duration | None = None


class ScalewaySdConfig(Proxy, kw_only=True, frozen=True):
    """Machines of Scaleway."""

    access_key: str
    secret_key: SecretKey
    project_id: str = field(name="projectID")
    role: str
    port: int | None = None
    api_url: str | None = field(default=None, name="apiURL")
    zone: str | None = None
    name_filter: str | None = None
    tags_filter: tuple[str, ...] = ()
    refresh_interval: Duration | None = None
    follow_redirects: bool | None = None
    enable_http2: bool | None = field(default=None, name="enableHTTP2")
    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None


class IonosSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Machines of IONOS Cloud."""

    datacenter_id: str = field(name="datacenterID")
