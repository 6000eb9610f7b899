"""Convert the service discovery sections of a ScrapeConfig.

The API structs use Prometheus field names, so most fields are copied and only the exceptions are adjusted.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

from msgspec import Struct

from common.sdk import JsonDict
from common.sdk.workload import NOT_READ
from prom_operator.api import discoveries as sd
from prom_operator.api.shared import SecretKey
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus import compat, relabeling, sd_validation
from prom_operator.config.prometheus.context import JobSource
from prom_operator.config.prometheus.http_client import client_config
from prom_operator.config.prometheus.kubernetes_sd import NODE_METADATA_SINCE
from prom_operator.config.prometheus.remote import UUID

SD_SINCE: Mapping[str, tuple[int, int]] = {
    "http_sd_configs": (2, 28), "digitalocean_sd_configs": (2, 20), "docker_sd_configs": (2, 20),
    "dockerswarm_sd_configs": (2, 20), "linode_sd_configs": (2, 28), "kuma_sd_configs": (2, 30),
    "eureka_sd_configs": (2, 21), "hetzner_sd_configs": (2, 21), "nomad_sd_configs": (2, 37),
    "puppetdb_sd_configs": (2, 31), "lightsail_sd_configs": (2, 27), "ovhcloud_sd_configs": (2, 40),
    "scaleway_sd_configs": (2, 26), "ionos_sd_configs": (2, 36),
}  # fmt: skip
"""The Prometheus version that introduced each discovery mechanism."""
_CLIENT_FIELDS = frozenset(sd.SdClient.__struct_fields__)
_LOWERCASE_FIELDS = frozenset({"role", "scheme", "availability"})
MAX_PORT = 65535  # every integer in a discovery section is a port
_SCALEWAY_KEY = re.compile(r"SCW[A-Z0-9]{17}")
_OVH_SERVICES = {"VPS": "vps", "DedicatedServer": "dedicated_server"}


def sd_config(name: str, spec: Struct, path: str, source: JobSource) -> JsonDict:
    """Validate and return one entry of the section `name`."""
    version = source.context.version
    if version < SD_SINCE.get(name, ()):
        raise ConfigError.at("InvalidDiscovery", path, f"not supported by Prometheus {version}")
    check: Callable[..., None] | None = getattr(sd_validation, name, None)
    if check is not None:
        check(spec, path, version)
    config = client_config(spec, source.context, source.values)
    for field in spec.__struct_fields__:
        if field not in _CLIENT_FIELDS:
            value = _plain(getattr(spec, field), f"{path}.{crd_name(spec, field)}", source)
            if value not in (None, "", [], {}):
                config[field] = value.lower() if field in _LOWERCASE_FIELDS else value
    config = compat.supported(config, compat.DISCOVERY.get(name, {}), version)
    return _ADJUSTMENTS[name](spec, config, source) if name in _ADJUSTMENTS else config


def _plain(value: object, path: str, source: JobSource) -> Any:
    """Convert a value to plain YAML types and resolve its Secret references."""
    if isinstance(value, SecretKey):
        return source.values.secret(value, path)
    if isinstance(value, Struct):
        config = {field: _plain(getattr(value, field), path, source) for field in value.__struct_fields__}
        return {
            field: item.lower() if field in _LOWERCASE_FIELDS else item
            for field, item in config.items()
            if item is not None
        }
    if isinstance(value, tuple):
        return [_plain(item, path, source) for item in value]
    if isinstance(value, int) and not isinstance(value, bool) and not 0 <= value <= MAX_PORT:
        raise ConfigError.at("InvalidDiscovery", path, f"{value} is not a valid port number")
    return dict(sorted(value.items())) if isinstance(value, dict) else value


def _static(spec: sd.StaticConfig, config: JsonDict, source: JobSource) -> JsonDict:
    relabeling.check_labels(spec.labels, "staticConfigs.labels", legacy_names=not source.context.at_least(3, 0))
    return {"targets": list(spec.targets), "labels": dict(sorted(spec.labels.items()))}


def _kubernetes(spec: sd.KubernetesSdConfig, config: JsonDict, source: JobSource) -> JsonDict:
    """Keep `attach_metadata` only for the roles and versions that support it."""
    needed = NODE_METADATA_SINCE.get(config["role"])
    if spec.attach_metadata is not None:
        config.pop("attach_metadata", None)
        if needed is not None and source.context.version >= needed:
            config["attach_metadata"] = {"node": spec.attach_metadata.node}
    return config


def _sort_filters(spec: Struct, config: JsonDict, source: JobSource) -> JsonDict:
    """Sort the filters for stable output; their order has no meaning."""
    if "filters" in config:
        config["filters"] = sorted(config["filters"], key=lambda item: str(item["name"]))
    return config


def _scaleway(spec: sd.ScalewaySdConfig, config: JsonDict, source: JobSource) -> JsonDict:
    """Validate the format of the keys, as the Scaleway SDK does."""
    secret = config["secret_key"]
    if not _SCALEWAY_KEY.fullmatch(spec.access_key) or not all(
        UUID.fullmatch(item) for item in (spec.project_id, secret) if item != NOT_READ
    ):
        problem = "accessKey must be a key such as SCWXXXXXXXXXXXXXXXXX; projectID and secretKey must be UUIDs"
        raise ConfigError("InvalidDiscovery", f"scaleway: {problem}")
    return config


def _ovhcloud(spec: sd.OvhCloudSdConfig, config: JsonDict, source: JobSource) -> JsonDict:
    return {**config, "service": _OVH_SERVICES.get(spec.service, spec.service)}


_ADJUSTMENTS: Mapping[str, Callable[..., JsonDict]] = {
    "static_configs": _static,
    "kubernetes_sd_configs": _kubernetes,
    "ec2_sd_configs": _sort_filters,
    "docker_sd_configs": _sort_filters,
    "dockerswarm_sd_configs": _sort_filters,
    "ovhcloud_sd_configs": _ovhcloud,
    "scaleway_sd_configs": _scaleway,
}
