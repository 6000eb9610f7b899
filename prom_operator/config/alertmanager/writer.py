"""Convert API structs to sections of the Alertmanager configuration.

The structs' attributes have Alertmanager's field names. Fields that the version lacks are omitted.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec import Struct

from common.sdk import JsonDict, Version
from prom_operator.api import notifiers
from prom_operator.api.notifiers import EmailThreading, HttpConfig, KeyValue, SecretUrl
from prom_operator.api.shared import BasicAuth, OAuth2, SafeAuthorization, SafeTlsConfig, SecretKey
from prom_operator.config.alertmanager.compat import set_fields, supported
from prom_operator.config.certificates import check_certificates
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import Resolver, is_reference
from prom_operator.config.strict.connections import check_url
from prom_operator.config.syntax import duration_ms

CERTS_DIR = "/etc/alertmanager/certs"
_GO_DURATIONS = {
    *((kind, "timeout") for kind in (notifiers.PagerDuty, notifiers.Slack, notifiers.Webhook)),
    *((notifiers.Pushover, name) for name in ("ttl", "retry", "expire")),
}
"""Fields parsed as Go durations, which have no unit larger than hours."""

_FIELD_ALIASES = {"url_secret": "url"}
"""Attributes that map to the same field as another attribute; the later one takes precedence."""


class SectionWriter:
    """Converts the settings of one resource for one Alertmanager version."""

    def __init__(self, version: Version, values: Resolver) -> None:
        self._version = version
        self._values = values

    def section(self, part: Struct, path: str) -> JsonDict:
        """Convert a struct, or raise ConfigError if a reference cannot be resolved."""
        config: JsonDict = {}
        for item, value in set_fields(supported(part, self._version)):
            location = f"{path}.{item.encode_name}"
            if (type(part), item.name) in _GO_DURATIONS:
                value = _go_duration(value, location)
            config[_FIELD_ALIASES.get(item.name, item.name.removesuffix("_"))] = self._value(value, location)
        return config

    def _value(self, value: Any, path: str) -> object:
        match value:
            case SecretUrl():
                return self._values.secret(value, path).strip()
            case SecretKey():
                return self._values.secret(value, path)
            case HttpConfig():
                return self.http(value, path)
            case SafeTlsConfig():
                return self.tls(value, path)
            case EmailThreading():
                return {"enabled": True, "thread_by_date": value.thread_by_date.lower()}
            case Struct():
                return self.section(value, path)
            case (KeyValue(), *_):
                return {item.key: item.value for item in value}
            case tuple():
                return [self._value(item, f"{path}[{i}]") for i, item in enumerate(value)]
            case _:
                return value

    def http(self, spec: HttpConfig, path: str) -> dict[str, object]:
        """Return an `http_config` section."""
        spec = supported(spec, self._version)
        config: dict[str, object] = {}
        if spec.authorization is not None:
            config |= self._authorization(spec.authorization, f"{path}.authorization")
        if spec.basic_auth is not None:
            config |= self._basic_auth(spec.basic_auth, f"{path}.basicAuth")
        if spec.oauth2 is not None:
            config["oauth2"] = self._oauth2(spec.oauth2, f"{path}.oauth2")
        if spec.bearer_token is not None:
            config["bearer_token"] = self._values.secret(spec.bearer_token, f"{path}.bearerTokenSecret")
        if spec.tls_config is not None:
            config["tls_config"] = self.tls(spec.tls_config, f"{path}.tlsConfig")
        if spec.follow_redirects is not None:
            config["follow_redirects"] = spec.follow_redirects
        if spec.enable_http2 is not None:
            config["enable_http2"] = spec.enable_http2
        return config | dict(self._proxy(spec, path))

    def _proxy(self, spec: HttpConfig | OAuth2, path: str) -> Iterator[tuple[str, object]]:
        if url := getattr(spec, "proxy_url_before", "") or spec.proxy_url:
            yield "proxy_url", url
        if spec.no_proxy:
            yield "no_proxy", spec.no_proxy
        if spec.proxy_from_environment:
            yield "proxy_from_environment", True
        if spec.proxy_connect_header:
            headers = sorted(spec.proxy_connect_header.items())
            secret = self._values.secret
            values = {
                name: [secret(key, f"{path}.proxyConnectHeader.{name}") for key in keys] for name, keys in headers
            }
            yield "proxy_connect_header", values

    def _authorization(self, spec: SafeAuthorization, path: str) -> dict[str, object]:
        if spec.credentials is None:
            raise ConfigError.at("InvalidAuthorization", f"{path}.credentials", "Required, but missing")
        token = self._values.secret(spec.credentials, f"{path}.credentials")
        return {"authorization": {"type": spec.type.strip() or "Bearer", "credentials": token}} if token else {}

    def _basic_auth(self, spec: BasicAuth, path: str) -> dict[str, object]:
        config = {
            "username": self._values.secret(spec.username, f"{path}.username") if spec.username else "",
            "password": self._values.secret(spec.password, f"{path}.password") if spec.password else "",
        }
        return {"basic_auth": {k: v for k, v in config.items() if v or k == "username"}} if any(config.values()) else {}

    def _oauth2(self, spec: OAuth2, path: str) -> dict[str, object]:
        if spec.token_url:
            check_url(spec.token_url, f"{path}.token_url")
        spec = supported(spec, self._version)
        config: dict[str, object] = {
            "client_id": self._values.either(spec.client_id, f"{path}.clientId"),
            "client_secret": self._values.secret(spec.client_secret, f"{path}.clientSecret"),
            "token_url": spec.token_url,
        }
        if spec.scopes:
            config["scopes"] = list(spec.scopes)
        if spec.endpoint_params:
            config["endpoint_params"] = dict(sorted(spec.endpoint_params.items()))
        if spec.tls_config is not None:
            config["tls_config"] = self.tls(spec.tls_config, f"{path}.tlsConfig")
        return config | dict(self._proxy(spec, path))

    def tls(self, spec: SafeTlsConfig, path: str) -> dict[str, object]:
        """Return a `tls_config` section. Values from Secrets and ConfigMaps become files."""
        spec = supported(spec, self._version)
        config: dict[str, object] = {}
        for name, key in (("ca", spec.ca), ("cert", spec.cert), ("key", spec.key_secret)):
            if key is not None and is_reference(key):
                config[f"{name}_file"] = f"{CERTS_DIR}/{self._values.file(key, f'{path}.{name}')}"
        check_certificates(spec, self._values, path)
        if spec.server_name:
            config["server_name"] = spec.server_name
        config["insecure_skip_verify"] = bool(spec.insecure_skip_verify)
        return config | {n: v for n, v in (("min_version", spec.min_version), ("max_version", spec.max_version)) if v}


def _go_duration(text: str, path: str) -> str:
    length = duration_ms(text)
    if length is None:
        raise ConfigError.at("InvalidDuration", path, f"{text!r} is not a duration such as 30s")
    return text if not set(text) & set("dwy") else f"{length // 1000}s"
