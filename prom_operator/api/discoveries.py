"""The service discovery types of a ScrapeConfig.

The attribute names are those of the Prometheus configuration file. The JSON names follow the prometheus-operator API.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import doc
from common.sdk.resources import SCHEMALESS, Duration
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
    """A static list of targets."""

    targets: tuple[str, ...] = ()
    labels: dict[str, str] = field(default_factory=dict)


class FileSdConfig(SpecStruct, frozen=True):
    """Discovers targets from files in the Prometheus container."""

    files: tuple[str, ...] = ()
    refresh_interval: Duration | None = None


class SdClient(HttpClientConfig, frozen=True):
    """Base class of the discoveries that use an HTTP client."""

    tls_config: Annotated[SafeTlsConfig | None, SCHEMALESS] = None
    basic_auth: Annotated[BasicAuth | None, SCHEMALESS] = None
    authorization: Annotated[SafeAuthorization | None, SCHEMALESS] = None
    oauth2: Annotated[OAuth2 | None, SCHEMALESS] = None
    proxy_connect_header: Annotated[dict[str, tuple[SecretKey, ...]], SCHEMALESS] = field(default_factory=dict)
    follow_redirects: bool | None = None
    enable_http2: bool | None = field(default=None, name="enableHTTP2")


class PolledSdConfig(SdClient, frozen=True):
    """Base class of the discoveries that poll."""

    refresh_interval: Duration | None = None


class InstanceSdConfig(PolledSdConfig, frozen=True):
    """Base class of the discoveries that find hosts without ports."""

    port: Annotated[int | None, doc("Port to scrape.")] = None


class HttpSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Discovers targets from an HTTP endpoint."""

    url: str


class SdNamespaces(SpecStruct, frozen=True):
    """Namespaces to discover targets in."""

    own_namespace: Annotated[bool | None, doc("Include the namespace of the Prometheus.")] = None
    names: tuple[str, ...] = ()


class SdSelector(SpecStruct, kw_only=True, frozen=True):
    """Label and field selectors for one role."""

    role: str
    label: str | None = None
    field: str | None = None


class KubernetesSdConfig(SdClient, kw_only=True, frozen=True):
    """Discovers targets from the Kubernetes API."""

    role: str
    api_server: str | None = None
    namespaces: SdNamespaces | None = None
    selectors: tuple[SdSelector, ...] = ()
    attach_metadata: AttachMetadata | None = None


class ConsulSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Discovers services in the Consul catalog."""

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
    health_filter: Annotated[str | None, doc("Filter expression for the health API (Prometheus 3.11.2+).")] = None


class DnsSdConfig(SpecStruct, frozen=True):
    """Discovers targets from DNS records."""

    names: tuple[str, ...] = ()
    refresh_interval: Duration | None = None
    type: Annotated[str | None, doc("Record type. Defaults to SRV. Other types require port.")] = None
    port: int | None = None


class Filter(SpecStruct, frozen=True):
    """A filter for the discovery API."""

    name: str = ""
    values: tuple[str, ...] = ()


class Ec2SdConfig(Proxy, frozen=True):
    """Discovers Amazon EC2 instances."""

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
    """Discovers Azure instances."""

    subscription_id: str = field(name="subscriptionID")
    environment: str | None = None
    authentication_method: str | None = None
    tenant_id: str | None = field(default=None, name="tenantID")
    client_id: str | None = field(default=None, name="clientID")
    client_secret: SecretKey | None = None
    resource_group: str | None = None


class GceSdConfig(SpecStruct, kw_only=True, frozen=True):
    """Discovers Google Cloud instances."""

    project: str
    zone: str
    filter: str | None = None
    refresh_interval: Duration | None = None
    port: int | None = None
    tag_separator: str | None = None


class OpenStackSdConfig(SpecStruct, kw_only=True, frozen=True):
    """Discovers OpenStack instances."""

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
    """Discovers DigitalOcean Droplets."""


class KumaSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Discovers targets from a Kuma control plane."""

    server: str
    fetch_timeout: Duration | None = None
    client_id: str | None = field(default=None, name="clientID")


class EurekaSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Discovers targets from a Eureka registry."""

    server: str


class DockerSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Discovers the containers of a Docker daemon."""

    host: str
    host_networking_host: str | None = None
    match_first_network: bool | None = None
    filters: tuple[Filter, ...] = ()


class DockerSwarmSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Discovers Docker Swarm services, tasks or nodes."""

    host: str
    role: str
    filters: tuple[Filter, ...] = ()


class LinodeSdConfig(InstanceSdConfig, frozen=True):
    """Discovers Linode instances."""

    region: str | None = None
    tag_separator: str | None = None


class HetznerSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Discovers Hetzner instances."""

    role: str
    label_selector: str | None = None


class NomadSdConfig(PolledSdConfig, kw_only=True, frozen=True):
    """Discovers Nomad services."""

    server: str
    allow_stale: bool | None = None
    namespace: str | None = None
    region: str | None = None
    tag_separator: str | None = None


class PuppetDbSdConfig(InstanceSdConfig, kw_only=True, frozen=True):
    """Discovers targets from PuppetDB resources."""

    url: str
    query: str
    include_parameters: bool | None = None


class LightSailSdConfig(InstanceSdConfig, frozen=True):
    """Discovers Amazon Lightsail instances."""

    region: str | None = None
    access_key: SecretKey | None = None
    secret_key: SecretKey | None = None
    role_arn: str | None = field(default=None, name="roleARN")
    endpoint: str | None = None


class OvhCloudSdConfig(SpecStruct, kw_only=True, frozen=True):
    """Discovers OVHcloud instances."""

    application_key: str
    application_secret: SecretKey
    consumer_key: SecretKey
    service: str
    endpoint: str | None = None
    refresh_interval: Duration | None = None


class ScalewaySdConfig(Proxy, kw_only=True, frozen=True):
    """Discovers Scaleway instances."""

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
    """Discovers IONOS Cloud instances."""

    datacenter_id: str = field(name="datacenterID")
