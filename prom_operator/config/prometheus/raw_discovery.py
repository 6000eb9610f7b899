"""The rules for service discovery sections in Prometheus's own format."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from common.sdk import JsonMapping, Version
from common.sdk.workload import NOT_READ
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.sd_validation import FIELD_SELECTOR, FILE_PATTERN, LABEL_SELECTOR, ROLES
from prom_operator.config.strict.connections import has_client_settings, has_credentials, is_url
from prom_operator.config.strict.decode import Rule
from prom_operator.config.syntax import parse_url

_REQUIRED = {
    "aws": "role", "azure": "subscription_id", "dns": "names", "docker": "host", "dockerswarm": "host role",
    "eureka": "server", "file": "files", "gce": "project zone", "hetzner": "role", "http": "url",
    "ionos": "datacenter_id", "kubernetes": "role", "kuma": "server", "marathon": "servers",
    "nerve": "servers paths", "oci": "region", "openstack": "role region", "outscale": "region access_key",
    "ovhcloud": "application_key application_secret consumer_key service",
    "puppetdb": "url query", "scaleway": "role access_key project_id", "serverset": "servers paths",
    "triton": "account dns_suffix endpoint", "uyuni": "server username password",
}  # fmt: skip
_CHOICES: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    **{name: {"role": roles} for name, roles in ROLES.items()},
    "aws": {"role": ("ec2", "ecs", "elasticache", "lightsail", "msk", "rds")},
    "azure": {"authentication_method": ("OAuth", "ManagedIdentity", "SDK", "WorkloadIdentity")},
    "digitalocean": {"role": ("droplets", "databases")},
    "openstack": {"role": ROLES["openstack"], "availability": ("public", "internal", "admin")},
    "ovhcloud": {"service": ("dedicated_server", "vps")},
    "triton": {"role": ("container", "cn")},
}
_URLS = {"docker": "host", "dockerswarm": "host", "uyuni": "server"}
_ABSOLUTE_URLS = {"eureka": "server", "kuma": "server", "http": "url", "puppetdb": "url"}
_OTHERS = ("consul", "nomad", "ec2")


def rules(version: Version) -> Mapping[str, Rule]:
    """Return the rules by field."""
    return {f"{name}_sd_configs": partial(_check, name, version) for name in (*_REQUIRED, *_CHOICES, *_OTHERS)}


def _check(mechanism: str, version: Version, spec: JsonMapping, path: str) -> None:
    if problem := _common_error(mechanism, spec) or (
        NOT_READ not in spec.values() and _error(mechanism, version, spec)
    ):
        raise ConfigError("InvalidDiscovery", f"{path}{problem}")


def _common_error(mechanism: str, spec: JsonMapping) -> str:
    for name in _REQUIRED.get(mechanism, "").split():
        if not spec.get(name):
            return f".{name}: Required, but missing"
    for name, choices in _CHOICES.get(mechanism, {}).items():
        if spec.get(name, NOT_READ) not in (*choices, NOT_READ):
            return f".{name}: must be one of {', '.join(choices)}"
    if (name := _URLS.get(mechanism) or _ABSOLUTE_URLS.get(mechanism, "")) and spec[name] != NOT_READ:
        parts = parse_url(spec[name])
        absolute = is_url(spec[name]) if name == "url" else bool(parts and parts.scheme and parts.netloc)
        if parts is None or (mechanism in _ABSOLUTE_URLS and not absolute):
            return f".{name}: must be a URL such as http://host/path"
    return ""


def _error(mechanism: str, version: Version, spec: JsonMapping) -> str:
    match mechanism:
        case "kubernetes":
            return _kubernetes_error(spec)
        case "consul" | "nomad" if not spec.get("server", "default").strip():
            return ".server: must not be empty"
        case "consul" if spec.get("token") and spec.keys() & {"authorization", "oauth2"}:
            return ".token: cannot be combined with authorization or oauth2"
        case "consul" if (spec.get("username") or spec.get("password")) and has_credentials(spec):
            return ".username: cannot be combined with other credentials"
        case "dns":
            return _dns_error(spec, version)
        case "file" if not all(FILE_PATTERN.fullmatch(name or "") for name in spec["files"]):
            return ".files: paths must end in .json, .yml or .yaml, with * only in the file name"
        case "ec2" if not all(item and item.get("values") for item in spec.get("filters", ())):
            return ".filters: each filter requires at least one value"
        case "azure" if spec.get("authentication_method", "OAuth") == "OAuth":
            missing = next((name for name in ("tenant_id", "client_id", "client_secret") if not spec.get(name)), "")
            return missing and f".{missing}: Required, but missing"
        case "marathon" if (
            sum(map(bool, (spec.get("auth_token"), spec.get("auth_token_file"), has_credentials(spec)))) > 1
        ):
            return ": set only one of auth_token, auth_token_file and other credentials"
        case "serverset" | "nerve" if not all((name or "").startswith("/") for name in spec["paths"]):
            return ".paths: each path must start with /"
        case "scaleway" if bool(spec.get("secret_key")) == bool(spec.get("secret_key_file")):
            return ": set exactly one of secret_key and secret_key_file"
    return ""


def _dns_error(spec: JsonMapping, version: Version) -> str:
    kinds = ("SRV", "A", "AAAA", "MX", *(("NS",) if version >= (2, 49) else ()))
    kind = spec.get("type", "SRV").upper()
    if kind not in kinds:
        return f".type: must be one of {', '.join(kinds)}"
    return "" if kind == "SRV" or spec.get("port") else f".port: records of type {kind} require a port"


def _kubernetes_error(spec: JsonMapping) -> str:
    external = [
        name for name in ("api_server", "kubeconfig_file") if name in spec and (spec[name] or name == "api_server")
    ]
    if len(external) > 1:
        return ": set only one of api_server and kubeconfig_file"
    if "api_server" not in spec and has_client_settings(spec):
        return ": credentials, tls_config, proxies and other HTTP client settings require api_server"
    if external and spec.get("namespaces", {}).get("own_namespace"):
        return f".namespaces.own_namespace: cannot be combined with {external[0]}"
    role = spec["role"]
    selectors = [item or {} for item in spec.get("selectors", ())]
    allowed = {role, "pod", "service"} if role.startswith("endpoint") else {role}
    requested = [selector.get("role") for selector in selectors]
    if len(set(requested)) != len(requested) or not allowed.issuperset(requested):
        return f".selectors: roles must be unique and one of {', '.join(sorted(allowed))}"
    for selector in selectors:
        label, field = (text if (text := selector.get(name, "")) != NOT_READ else "" for name in ("label", "field"))
        if not LABEL_SELECTOR.fullmatch(label) or not FIELD_SELECTOR.fullmatch(field):
            return ".selectors: expected a label such as a=b or a field such as spec.nodeName=x"
    return ""
