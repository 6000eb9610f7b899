"""Validate service discovery sections. One invalid section makes Prometheus reject the whole configuration.

`sd_config` looks up each function by its section name. Source: prometheus/prometheus, discovery/*, UnmarshalYAML.
"""

from __future__ import annotations

import re
from urllib.parse import urlsplit

from msgspec import Struct

from common.sdk import Version
from prom_operator.api import discoveries as sd
from prom_operator.api.shared import SafeTlsConfig
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus.http_client import check_url
from prom_operator.config.prometheus.kubernetes_sd import LABEL_KEY, LABEL_VALUE

FILE_PATTERN = re.compile(r"[^*]*(\*[^/]*)?\.(json|yml|yaml|JSON|YML|YAML)")
_HOST_AND_PORT = re.compile(r"[A-Za-z][-A-Za-z0-9.]*(?::[0-9]+)?")
_TERM = (
    rf"\s*(?:!\s*{LABEL_KEY}|{LABEL_KEY}\s*(?:(?:==|!=|=)\s*{LABEL_VALUE}|[<>]\s*\d+"
    rf"|\s(?:in|notin)\s*\(\s*{LABEL_VALUE}\s*(?:,\s*{LABEL_VALUE}\s*)*\))?)\s*"
)
LABEL_SELECTOR = re.compile(rf"(?:{_TERM}(?:,{_TERM})*)?")
FIELD_SELECTOR = re.compile(r"(?:[^=!,\\]*(?:==|!=|=)(?:[^=,\\]|\\[\\,=])*(?:,|$))*")
ROLES = {
    "kubernetes": ("pod", "service", "endpoints", "endpointslice", "node", "ingress"),
    "hetzner": ("hcloud", "robot"),
    "dockerswarm": ("services", "tasks", "nodes"),
    "openstack": ("instance", "hypervisor", "loadbalancer"),
    "scaleway": ("instance", "baremetal"),
}
_CONSUL_SINCE = {
    "path_prefix": (2, 45), "namespace": (2, 28), "partition": (2, 40), "filter": (3, 0), "health_filter": (3, 11, 2),
}  # fmt: skip
_AZURE_METHODS = {"OAuth": (), "ManagedIdentity": (), "SDK": (2, 52), "WorkloadIdentity": (3, 11)}
_ENDPOINT_ROLES = ("endpoints", "endpointslice")


def _invalid(path: str, what: str) -> ConfigError:
    return ConfigError.at("InvalidDiscovery", path, what)


def _check_role(role: str, path: str, of: str) -> str:
    if role.lower() not in ROLES[of]:
        raise _invalid(f"{path}.role", f"{role!r} must be one of {', '.join(ROLES[of])}")
    return role.lower()


def _require_fields(spec: Struct, path: str, *names: str) -> None:
    for name in names:
        if not str(getattr(spec, name) or "").strip():
            raise _invalid(path, f"{crd_name(spec, name)} is required")


def _require_version(version: Version, release: tuple[int, ...], path: str, what: str) -> None:
    if version < release:
        raise _invalid(path, f"{what} requires Prometheus {'.'.join(map(str, release))} or later")


def _check_http_url(text: str, path: str) -> None:
    if urlsplit(check_url(text, path)).scheme.lower() not in ("http", "https"):
        raise _invalid(path, "must be an http or https URL, such as https://host/path")


def file_sd_configs(spec: sd.FileSdConfig, path: str, version: Version) -> None:
    """Check the extensions and wildcards of the file patterns."""
    if not spec.files or not all(FILE_PATTERN.fullmatch(name) for name in spec.files):
        raise _invalid(f"{path}.files", "paths must end in .json, .yml or .yaml, with * only in the file name")


def http_sd_configs(spec: sd.HttpSdConfig, path: str, version: Version) -> None:
    """Require an HTTP or HTTPS URL."""
    _check_http_url(spec.url, f"{path}.url")


def kubernetes_sd_configs(spec: sd.KubernetesSdConfig, path: str, version: Version) -> None:
    """Check the role, API server settings and selectors."""
    role = _check_role(spec.role, path, "kubernetes")
    own = None if spec.namespaces is None else spec.namespaces.own_namespace
    if own is not None:
        _require_version(version, (2, 33), path, "namespaces.ownNamespace")
    if spec.api_server is not None:
        if not _HOST_AND_PORT.fullmatch(spec.api_server):
            check_url(spec.api_server, f"{path}.apiServer")
        if own:
            raise _invalid(path, "apiServer and namespaces.ownNamespace are mutually exclusive")
    elif _has_client_settings(spec):
        raise _invalid(path, "credentials, tlsConfig, proxies and other HTTP client settings require apiServer")
    allowed = {role, "pod", "service"} if role in _ENDPOINT_ROLES else {role}
    requested = [selector.role.lower() for selector in spec.selectors]
    if len(set(requested)) != len(requested) or not allowed.issuperset(requested):
        raise _invalid(f"{path}.selectors", f"roles must be unique and one of {', '.join(sorted(allowed))}")
    for selector in spec.selectors:
        if not LABEL_SELECTOR.fullmatch(selector.label or "") or not FIELD_SELECTOR.fullmatch(selector.field or ""):
            raise _invalid(f"{path}.selectors", "expected a label such as a=b or a field such as spec.nodeName=x")


def _has_client_settings(spec: sd.SdClient) -> bool:
    """Whether any HTTP client setting differs from its default."""
    tls = None if spec.tls_config == SafeTlsConfig() else spec.tls_config
    own = (tls, spec.basic_auth, spec.authorization, spec.oauth2)
    proxied = spec.proxy_url or spec.proxy_from_environment
    return any(item is not None for item in own) or bool(proxied) or False in (spec.follow_redirects, spec.enable_http2)


def consul_sd_configs(spec: sd.ConsulSdConfig, path: str, version: Version) -> None:
    """Check the server, the version-dependent fields and conflicting credentials."""
    _require_fields(spec, path, "server")
    for name, release in _CONSUL_SINCE.items():
        if getattr(spec, name) is not None:
            _require_version(version, release, path, crd_name(spec, name))
    if spec.token is not None and (spec.authorization is not None or spec.oauth2 is not None):
        raise _invalid(path, "tokenRef, authorization and oauth2 are mutually exclusive")


def dns_sd_configs(spec: sd.DnsSdConfig, path: str, version: Version) -> None:
    """Check the record type and names. Only SRV records include a port."""
    kind = (spec.type or "SRV").upper()
    if kind not in ("SRV", "A", "AAAA", "MX", "NS"):
        raise _invalid(f"{path}.type", f"{spec.type!r} must be SRV, A, AAAA, MX or NS")
    if not spec.names:
        raise _invalid(path, "names is required")
    if kind != "SRV" and not spec.port:
        raise _invalid(path, f"records of type {kind} require a port")
    _require_version(version, {"NS": (2, 49), "MX": (2, 38)}.get(kind, (2, 0)), path, f"type {kind}")


def ec2_sd_configs(spec: sd.Ec2SdConfig, path: str, version: Version) -> None:
    """Require a region, and values for every filter."""
    lightsail_sd_configs(spec, path, version)
    if any(not item.values for item in spec.filters):
        raise _invalid(f"{path}.filters", "each filter requires at least one value")


def lightsail_sd_configs(spec: sd.Ec2SdConfig | sd.LightSailSdConfig, path: str, version: Version) -> None:
    """Require a region. Older versions query instance metadata for it, and reject the whole file if that fails."""
    if not spec.region and version < (3, 14):
        raise _invalid(path, "region is required before Prometheus 3.14")


def azure_sd_configs(spec: sd.AzureSdConfig, path: str, version: Version) -> None:
    """Check the authentication method and the fields that it requires."""
    method = spec.authentication_method or "OAuth"
    if method not in _AZURE_METHODS:
        raise _invalid(f"{path}.authenticationMethod", f"{method!r} must be one of {', '.join(_AZURE_METHODS)}")
    _require_version(version, _AZURE_METHODS[method], path, f"authenticationMethod {method}")
    if spec.resource_group is not None:
        _require_version(version, (2, 35), path, "resourceGroup")
    _require_fields(spec, path, "subscription_id")
    if method == "OAuth":
        _require_fields(spec, path, "tenant_id", "client_id", "client_secret")


def gce_sd_configs(spec: sd.GceSdConfig, path: str, version: Version) -> None:
    """Require a project and a zone."""
    _require_fields(spec, path, "project", "zone")


def openstack_sd_configs(spec: sd.OpenStackSdConfig, path: str, version: Version) -> None:
    """Check the role, region and availability."""
    if _check_role(spec.role, path, "openstack") == "loadbalancer":
        _require_version(version, (3, 2), path, "role LoadBalancer")
    _require_fields(spec, path, "region")
    if spec.availability is not None and spec.availability.lower() not in ("public", "internal", "admin"):
        raise _invalid(f"{path}.availability", f"{spec.availability!r} must be public, internal or admin")


def eureka_sd_configs(spec: sd.EurekaSdConfig, path: str, version: Version) -> None:
    """Require a valid server URL."""
    check_url(spec.server, f"{path}.server")


kuma_sd_configs = eureka_sd_configs


def nomad_sd_configs(spec: sd.NomadSdConfig, path: str, version: Version) -> None:
    """Require a server."""
    _require_fields(spec, path, "server")


def docker_sd_configs(spec: sd.DockerSdConfig | sd.DockerSwarmSdConfig, path: str, version: Version) -> None:
    """Check the address of the Docker daemon, which can be a Unix socket."""
    try:
        parts = urlsplit(spec.host)
        valid = bool(parts.scheme and (parts.netloc or parts.path))
    except ValueError:
        valid = False
    if not valid or re.search(r"[\s\x00-\x1f\x7f]", spec.host):
        raise _invalid(f"{path}.host", "must be an address such as unix:///var/run/docker.sock")


def dockerswarm_sd_configs(spec: sd.DockerSwarmSdConfig, path: str, version: Version) -> None:
    """Check the address of the Docker daemon and the role."""
    docker_sd_configs(spec, path, version)
    _check_role(spec.role, path, "dockerswarm")


def linode_sd_configs(spec: sd.LinodeSdConfig, path: str, version: Version) -> None:
    """Reject `region` if it is unsupported, because omitting it would discover the instances of all regions."""
    if spec.region is not None:
        _require_version(version, (2, 52), path, "region")


def hetzner_sd_configs(spec: sd.HetznerSdConfig, path: str, version: Version) -> None:
    """Check the role."""
    _check_role(spec.role, path, "hetzner")


def puppetdb_sd_configs(spec: sd.PuppetDbSdConfig, path: str, version: Version) -> None:
    """Require an HTTP or HTTPS URL and a query."""
    _check_http_url(spec.url, f"{path}.url")
    _require_fields(spec, path, "query")


def ovhcloud_sd_configs(spec: sd.OvhCloudSdConfig, path: str, version: Version) -> None:
    """Check the application key and the service type."""
    _require_fields(spec, path, "application_key")
    if spec.service not in ("VPS", "DedicatedServer"):
        raise _invalid(f"{path}.service", f"{spec.service!r} must be VPS or DedicatedServer")


def scaleway_sd_configs(spec: sd.ScalewaySdConfig, path: str, version: Version) -> None:
    """Check the role, credentials, zone and API URL."""
    _check_role(spec.role, path, "scaleway")
    _require_fields(spec, path, "access_key", "project_id")
    if spec.zone and not re.fullmatch(r"[a-z]{2}-[a-z]{3}-[1-9]", spec.zone):
        raise _invalid(f"{path}.zone", f"{spec.zone!r} is not a zone such as fr-par-1")
    if spec.api_url:
        _check_http_url(spec.api_url, f"{path}.apiURL")


def ionos_sd_configs(spec: sd.IonosSdConfig, path: str, version: Version) -> None:
    """Require a datacenter ID."""
    _require_fields(spec, path, "datacenter_id")
