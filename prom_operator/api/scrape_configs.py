"""The ScrapeConfig kind: a scrape job with any kind of service discovery."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import Resource, doc
from common.sdk.resources import Duration
from prom_operator.api import discoveries as sd
from prom_operator.api.kinds import prometheus_operator_kind
from prom_operator.api.monitors import ScrapeSpec
from prom_operator.api.shared import BasicAuth, OAuth2, RelabelConfig, SafeAuthorization, SafeTlsConfig, SecretKey

SCRAPE_CONFIG = Resource("monitoring.coreos.com", "v1alpha1", "ScrapeConfig", "scrapeconfigs")


class Discoveries(ScrapeSpec, frozen=True):
    """The service discovery lists. The attribute names are those of the Prometheus configuration file."""

    static_configs: tuple[sd.StaticConfig, ...] = ()
    file_sd_configs: tuple[sd.FileSdConfig, ...] = field(default=(), name="fileSDConfigs")
    http_sd_configs: tuple[sd.HttpSdConfig, ...] = field(default=(), name="httpSDConfigs")
    kubernetes_sd_configs: tuple[sd.KubernetesSdConfig, ...] = field(default=(), name="kubernetesSDConfigs")
    consul_sd_configs: tuple[sd.ConsulSdConfig, ...] = field(default=(), name="consulSDConfigs")
    dns_sd_configs: tuple[sd.DnsSdConfig, ...] = field(default=(), name="dnsSDConfigs")
    ec2_sd_configs: tuple[sd.Ec2SdConfig, ...] = field(default=(), name="ec2SDConfigs")
    azure_sd_configs: tuple[sd.AzureSdConfig, ...] = field(default=(), name="azureSDConfigs")
    gce_sd_configs: tuple[sd.GceSdConfig, ...] = field(default=(), name="gceSDConfigs")
    openstack_sd_configs: tuple[sd.OpenStackSdConfig, ...] = field(default=(), name="openstackSDConfigs")
    digitalocean_sd_configs: tuple[sd.DigitalOceanSdConfig, ...] = field(default=(), name="digitalOceanSDConfigs")
    kuma_sd_configs: tuple[sd.KumaSdConfig, ...] = field(default=(), name="kumaSDConfigs")
    eureka_sd_configs: tuple[sd.EurekaSdConfig, ...] = field(default=(), name="eurekaSDConfigs")
    docker_sd_configs: tuple[sd.DockerSdConfig, ...] = field(default=(), name="dockerSDConfigs")
    dockerswarm_sd_configs: tuple[sd.DockerSwarmSdConfig, ...] = field(default=(), name="dockerSwarmSDConfigs")
    linode_sd_configs: tuple[sd.LinodeSdConfig, ...] = field(default=(), name="linodeSDConfigs")
    hetzner_sd_configs: tuple[sd.HetznerSdConfig, ...] = field(default=(), name="hetznerSDConfigs")
    nomad_sd_configs: tuple[sd.NomadSdConfig, ...] = field(default=(), name="nomadSDConfigs")
    puppetdb_sd_configs: tuple[sd.PuppetDbSdConfig, ...] = field(default=(), name="puppetDBSDConfigs")
    lightsail_sd_configs: tuple[sd.LightSailSdConfig, ...] = field(default=(), name="lightSailSDConfigs")
    ovhcloud_sd_configs: tuple[sd.OvhCloudSdConfig, ...] = field(default=(), name="ovhcloudSDConfigs")
    scaleway_sd_configs: tuple[sd.ScalewaySdConfig, ...] = field(default=(), name="scalewaySDConfigs")
    ionos_sd_configs: tuple[sd.IonosSdConfig, ...] = field(default=(), name="ionosSDConfigs")


class ScrapeConfigSpec(Discoveries, frozen=True):
    """A scrape job."""

    job_name: Annotated[str | None, doc("Value of the job label.")] = None
    metrics_path: str | None = None
    scrape_interval: Duration | None = None
    scrape_timeout: Duration | None = None
    scheme: Annotated[str | None, doc("URL scheme: HTTP or HTTPS.")] = None
    params: Annotated[dict[str, tuple[str, ...]], doc("URL parameters.")] = field(default_factory=dict)
    honor_labels: bool | None = None
    honor_timestamps: bool | None = None
    track_timestamps_staleness: bool | None = None
    enable_compression: bool | None = None
    enable_http2: bool | None = field(default=None, name="enableHTTP2")
    name_validation_scheme: str | None = None
    name_escaping_scheme: str | None = None
    relabelings: tuple[RelabelConfig, ...] = ()
    metric_relabelings: tuple[RelabelConfig, ...] = ()
    tls_config: SafeTlsConfig | None = None
    basic_auth: BasicAuth | None = None
    authorization: SafeAuthorization | None = None
    oauth2: OAuth2 | None = None
    proxy_url: str | None = None
    no_proxy: str | None = None
    proxy_from_environment: bool | None = None
    proxy_connect_header: dict[str, tuple[SecretKey, ...]] = field(default_factory=dict)
    body_size_limit: str | None = None


SCRAPE_CONFIG_KIND = prometheus_operator_kind(SCRAPE_CONFIG, ScrapeConfigSpec, "scfg", revision=2)
