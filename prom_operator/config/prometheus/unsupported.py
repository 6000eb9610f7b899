"""Name the fields that are omitted from the configuration because the Prometheus version lacks them."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from msgspec import Struct

from common.sdk import Version
from prom_operator.api import discoveries, monitors, scraping, shared, v1
from prom_operator.config.prometheus import compat

_NAMES = {"name_validation_scheme": (3, 0), "name_escaping_scheme": (3, 4)}
_SINCE: dict[type, compat.MinVersions] = {
    v1.ScrapingSpec: {
        **compat.GLOBAL,
        **_NAMES,
        **{f"enforced_{name}": since for name, since in compat.LIMITS.items()},
        "scrape_classic_histograms": compat.GLOBAL["always_scrape_classic_histograms"],
        "extra_scrape_metrics": (2, 32),  # a feature flag until the file has the setting
        "tracing_config": compat.SECTIONS["tracing"],
    },
    v1.CommonSpec: {"enable_otlp_receiver": (2, 47), "remote_write_receiver_message_versions": (2, 54)},
    v1.PrometheusSpec: {"retention_percentage": (3, 11)},
    v1.Tsdb: compat.TSDB,
    monitors.ScrapeSpec: {**compat.JOB, **compat.CLIENT, **_NAMES},
    monitors.Endpoint: compat.JOB,
    shared.Proxy: compat.CLIENT,
    shared.OAuth2: compat.OAUTH2,
    shared.SafeTlsConfig: compat.TLS,
    scraping.ScrapeClass: compat.JOB,
    scraping.Alertmanager: {**compat.ALERTMANAGER, "alert_relabelings": compat.ALERTMANAGER["alert_relabel_configs"]},
    scraping.RemoteWrite: {
        **compat.REMOTE_WRITE,
        "azure_ad": compat.REMOTE_WRITE["azuread"],
        "message_version": compat.REMOTE_WRITE["protobuf_message"],
    },
    scraping.RemoteRead: compat.REMOTE_READ,
    scraping.QueueConfig: compat.QUEUE,
    scraping.Sigv4: compat.SIGV4,
    scraping.AzureAd: compat.AZURE,
    scraping.Otlp: compat.OTLP,
    discoveries.DockerSdConfig: compat.DISCOVERY["docker_sd_configs"],
    discoveries.HetznerSdConfig: compat.DISCOVERY["hetzner_sd_configs"],
    discoveries.KumaSdConfig: compat.DISCOVERY["kuma_sd_configs"],
    discoveries.Ec2SdConfig: compat.DISCOVERY["ec2_sd_configs"],
}
"""By base class. Most attributes have the name of their setting in the file."""
ALL_SUPPORTED_SINCE = max(since for releases in _SINCE.values() for since in releases.values())


def unsupported_fields(spec: Struct, version: Version, product: str = "Prometheus") -> tuple[str, ...]:
    """Return the path and the minimum version of each field, at any depth, that is set but omitted."""
    found = () if version >= ALL_SUPPORTED_SINCE else _unsupported(spec, version, "spec")
    return tuple(f"{path} (requires {product} {'.'.join(map(str, since))})" for path, since in found)


def _unsupported(part: object, version: Version, path: str) -> Iterator[tuple[str, tuple[int, ...]]]:
    if isinstance(part, tuple):
        for i, item in enumerate(part):
            yield from _unsupported(item, version, f"{path}[{i}]")
    elif isinstance(part, Struct):
        releases = _releases(type(part))
        for attribute, name in zip(part.__struct_fields__, part.__struct_encode_fields__, strict=True):
            value = getattr(part, attribute)
            if not value and value is not False:
                continue
            if version < releases.get(attribute, ()):
                yield f"{path}.{name}", releases[attribute]
            else:
                yield from _unsupported(value, version, f"{path}.{name}")


@cache
def _releases(type_: type) -> compat.MinVersions:
    return {name: since for base in reversed(type_.__mro__) for name, since in _SINCE.get(base, {}).items()}
