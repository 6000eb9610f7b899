"""Validate addresses, and the HTTP and TLS settings of a client. Source: prometheus/common, config/http_config.go."""

from __future__ import annotations

import re

from common.sdk import JsonMapping
from common.sdk.workload import NOT_READ
from prom_operator.config.errors import ConfigError
from prom_operator.config.syntax import parse_url

_SECTIONS = ("basic_auth", "oauth2", "authorization")
RESERVED_HEADERS = frozenset({
    "authorization", "host", "content-encoding", "content-length", "content-type", "user-agent", "connection",
    "keep-alive", "proxy-authenticate", "proxy-authorization", "www-authenticate", "accept-encoding",
    "x-prometheus-remote-write-version", "x-prometheus-remote-read-version", "x-amz-date", "x-amz-security-token",
    "x-amz-content-sha256",
})  # fmt: skip
"""Source: prometheus/prometheus, config/config.go, reservedHeaders."""
_RESERVED_IN_CLIENTS = RESERVED_HEADERS | {"x-prometheus-scrape-timeout-seconds"}
_TOKENS = ("authorization", "bearer_token", "bearer_token_file")
_HOST_PORT = re.compile(r"(?:\[([^\[\]]*)\]|([^:\[\]]*)):([^:\[\]]+)")


def has_authorization(spec: JsonMapping | None) -> bool:
    """Whether an `http_config` sets the Authorization header to a token."""
    return any((spec or {}).get(name) not in (None, "") for name in _TOKENS)


def has_credentials(spec: JsonMapping) -> bool:
    """Whether inlined HTTP client settings have credentials of any kind."""
    return has_authorization(spec) or any(name in spec for name in _SECTIONS)


def has_client_settings(spec: JsonMapping) -> bool:
    """Whether any inlined HTTP client setting differs from its default."""
    switched_off = False in (spec.get("follow_redirects"), spec.get("enable_http2"))
    sections = any(name in spec for name in ("proxy_url", "proxy_connect_header", "http_headers"))
    texts = (spec.get(name) for name in ("no_proxy", "proxy_from_environment"))
    return has_credentials(spec) or switched_off or sections or any(texts) or any(spec.get("tls_config", {}).values())


def check_http(spec: JsonMapping, path: str, *, needs_secret: bool) -> None:
    """Validate the credentials, proxy and TLS settings of a client. Older releases need a client secret for OAuth 2."""
    config = [n for n in (*_SECTIONS, *_TOKENS[1:]) if spec.get(n) or (n in _SECTIONS and spec.get(n) is not None)]
    if len(config) > 1:
        raise ConfigError.at("ConflictingCredentials", path, f"set only one of {' and '.join(config)}")
    if str((spec.get("authorization") or {}).get("type", "")).strip().lower() == "basic":
        raise ConfigError.at("InvalidAuthorization", f"{path}.authorization.type", "cannot be Basic; use basicAuth")
    _one_source(spec.get("basic_auth") or {}, f"{path}.basic_auth", "username", "password")
    _one_source(spec.get("authorization") or {}, f"{path}.authorization", "credentials")
    if (oauth2 := spec.get("oauth2")) is not None:
        _check_oauth2(oauth2, f"{path}.oauth2", needs_secret=needs_secret)
    if taken := next((name for name in spec.get("http_headers") or () if name.lower() in _RESERVED_IN_CLIENTS), None):
        raise ConfigError.at("InvalidHeader", f"{path}.http_headers", f"{taken} is reserved; remove it")
    _check_proxy(spec, path)
    check_tls(spec.get("tls_config") or {}, f"{path}.tls_config")


def _check_oauth2(spec: JsonMapping, path: str, *, needs_secret: bool) -> None:
    if not spec.get("client_id") or not spec.get("token_url"):
        raise ConfigError.at("InvalidAuthorization", path, "client_id and token_url are required")
    if needs_secret and not _sources(spec, "client_secret"):
        raise ConfigError.at("InvalidAuthorization", f"{path}.client_secret", "must not be empty")
    signs = spec.get("grant_type") == "urn:ietf:params:oauth:grant-type:jwt-bearer"
    _one_source(spec, path, "client_certificate_key" if signs else "client_secret")
    if signs and spec.get("signature_algorithm", "") not in ("", "RS256", "RS384", "RS512"):
        raise ConfigError.at("InvalidAuthorization", f"{path}.signature_algorithm", "must be RS256, RS384 or RS512")
    _check_proxy(spec, path)
    check_tls(spec.get("tls_config") or {}, f"{path}.tls_config")


def check_sigv4(spec: JsonMapping, path: str) -> None:
    """Validate the settings for signing requests to AWS."""
    if bool(spec.get("access_key")) != bool(spec.get("secret_key")):
        raise ConfigError.at("ConflictingCredentials", path, "access_key and secret_key must be set together")
    for name in ("external_id", "session_name", "tags"):
        if spec.get(name) and not spec.get("role_arn"):
            raise ConfigError.at("ConflictingCredentials", f"{path}.{name}", "requires role_arn")


def _sources(spec: JsonMapping, name: str) -> list[str]:
    return [source for source in (name, f"{name}_file", f"{name}_ref") if spec.get(source)]


def _one_source(spec: JsonMapping, path: str, *names: str) -> None:
    for sources in (_sources(spec, name) for name in names):
        if len(sources) > 1:
            raise ConfigError.at("ConflictingCredentials", path, f"set only one of {' and '.join(sources)}")


def _check_proxy(spec: JsonMapping, path: str) -> None:
    url = spec.get("proxy_url")
    environment = spec.get("proxy_from_environment")
    if url:
        check_url(url, f"{path}.proxy_url", absolute=False)
    if environment and (url or spec.get("no_proxy")):
        raise ConfigError.at("InvalidProxy", path, "proxy_from_environment conflicts with proxy_url and no_proxy")
    if not url and spec.get("no_proxy"):
        raise ConfigError.at("InvalidProxy", path, "no_proxy requires proxy_url")
    if not url and not environment and spec.get("proxy_connect_header"):
        raise ConfigError.at("InvalidProxy", path, "proxy_connect_header requires a proxy")


def check_tls(spec: JsonMapping, path: str) -> None:
    """Validate the client certificate and the version range of a `tls_config`."""
    _one_source(spec, path, "ca", "cert", "key")
    if bool(_sources(spec, "cert")) != bool(_sources(spec, "key")):
        raise ConfigError.at("InvalidTLS", path, "the client certificate and key must be set together")
    low = spec.get("min_version")
    high = spec.get("max_version")
    if low and high and NOT_READ not in (low, high) and low > high:
        raise ConfigError.at("InvalidTLS", path, f"minVersion {low} is higher than maxVersion {high}")


def check_url(text: str, path: str, *, absolute: bool = True) -> None:
    """Validate a URL; an `absolute` one needs a scheme and a host. The message omits it because it may be secret."""
    if text != NOT_READ and not is_url(text, absolute=absolute):
        raise ConfigError.at("InvalidURL", path, "must be a URL such as https://host/path")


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
