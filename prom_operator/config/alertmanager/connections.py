"""Validate addresses, and the HTTP and TLS settings of a client. Source: prometheus/common, config/http_config.go."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from common.workload.version import Version
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import NOT_READ
from prom_operator.config.syntax import parse_url

Section = Mapping[str, Any]

_OPTIONAL_SECRET_SINCE = (0, 27)
_TOKENS = ("authorization", "bearer_token", "bearer_token_file")
_HOST_PORT = re.compile(r"(?:\[([^\[\]]*)\]|([^:\[\]]*)):([^:\[\]]+)")


def has_authorization(spec: Section | None) -> bool:
    """Whether an `http_config` sets the Authorization header to a token."""
    return any((spec or {}).get(name) for name in _TOKENS)


def check_http(spec: Section, version: Version, path: str) -> None:
    """Validate the credentials, proxy and TLS settings of an `http_config`."""
    config = [n for n in ("basic_auth", "oauth2", *_TOKENS) if spec.get(n)]
    if len(config) > 1:
        raise ConfigError("ConflictingCredentials", f"{path}: set only one of {' and '.join(config)}")
    if str((spec.get("authorization") or {}).get("type", "")).strip().lower() == "basic":
        raise ConfigError("InvalidAuthorization", f"{path}.authorization.type: cannot be Basic; use basicAuth")
    if oauth2 := spec.get("oauth2"):
        if not oauth2.get("client_id") or not oauth2.get("token_url"):
            raise ConfigError("InvalidAuthorization", f"{path}.oauth2: client_id and token_url are required")
        if version < _OPTIONAL_SECRET_SINCE and not (oauth2.get("client_secret") or oauth2.get("client_secret_file")):
            raise ConfigError("InvalidAuthorization", f"{path}.oauth2.client_secret: must not be empty")
        check_url(oauth2["token_url"], f"{path}.oauth2.token_url")
        _check_proxy(oauth2, f"{path}.oauth2")
        check_tls(oauth2.get("tls_config") or {}, f"{path}.oauth2.tls_config")
    _check_proxy(spec, path)
    check_tls(spec.get("tls_config") or {}, f"{path}.tls_config")


def _check_proxy(spec: Section, path: str) -> None:
    url, environment = spec.get("proxy_url"), spec.get("proxy_from_environment")
    if url:
        check_url(url, f"{path}.proxy_url", absolute=False)
    if environment and (url or spec.get("no_proxy")):
        raise ConfigError("InvalidProxy", f"{path}: proxy_from_environment conflicts with proxy_url and no_proxy")
    if not url and spec.get("no_proxy"):
        raise ConfigError("InvalidProxy", f"{path}: no_proxy requires proxy_url")
    if not url and not environment and spec.get("proxy_connect_header"):
        raise ConfigError("InvalidProxy", f"{path}: proxy_connect_header requires a proxy")


def check_tls(spec: Section, path: str) -> None:
    """Validate the client certificate and the version range of a `tls_config`."""
    if bool(spec.get("cert_file") or spec.get("cert")) != bool(spec.get("key_file") or spec.get("key")):
        raise ConfigError("InvalidTLS", f"{path}: the client certificate and key must be set together")
    low, high = spec.get("min_version"), spec.get("max_version")
    if low and high and low > high:
        raise ConfigError("InvalidTLS", f"{path}: minVersion {low} is higher than maxVersion {high}")


def check_url(text: str, path: str, *, absolute: bool = True) -> None:
    """Validate a URL; an `absolute` one needs a scheme and a host. The message omits it because it may be secret."""
    if text != NOT_READ and not is_url(text, absolute=absolute):
        raise ConfigError("InvalidURL", f"{path}: must be a URL such as https://host/path")


def is_url(text: str, *, absolute: bool = True) -> bool:
    """Whether Alertmanager accepts a URL."""
    parts = parse_url(text)
    if parts is None or not absolute:
        return parts is not None
    return parts.scheme in ("http", "https") and bool(parts.netloc.rpartition("@")[2])


def split_host_port(address: str) -> tuple[str, str] | None:
    """Return the host and the port of an address, or None if it is invalid or has no port."""
    found = _HOST_PORT.fullmatch(address)
    return found and (found[1] or found[2] or "", found[3])
