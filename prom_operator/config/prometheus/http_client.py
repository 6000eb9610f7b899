"""HTTP client settings of Prometheus: proxy, TLS, credentials and AWS SigV4.

Conflicting credentials make Prometheus reject the whole configuration, so they are checked here. Source:
prometheus/common, config/http_config.go, HTTPClientConfig.Validate.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from common.sdk import JsonDict
from prom_operator.api.monitors import ServiceEndpoint
from prom_operator.api.scrape_configs import ScrapeConfigSpec
from prom_operator.api.scraping import Sigv4
from prom_operator.api.shared import (
    Authorization,
    BasicAuth,
    OAuth2,
    Proxy,
    SafeAuthorization,
    SafeTlsConfig,
    SecretKey,
    TlsConfig,
)
from prom_operator.config.certificates import check_certificates
from prom_operator.config.errors import ConfigError, crd_name
from prom_operator.config.prometheus import compat
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.references import Resolver, is_reference
from prom_operator.config.syntax import parse_url

CERTS_DIR = "/etc/prometheus/certs"
_TLS_ORDER = ("TLS10", "TLS11", "TLS12", "TLS13")
CREDENTIAL_FIELDS = (
    "basic_auth", "authorization", "oauth2", "bearer_token", "bearer_token_file", "bearer_token_secret", "sigv4",
    "azure_ad",
)  # fmt: skip
"""These fields are mutually exclusive."""


def client_config(spec: Struct, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    """Return the HTTP client settings of `spec`, which may define only some of the fields."""
    tls_ = getattr(spec, "tls_config", None)
    authorization_ = getattr(spec, "authorization", None)
    if not _is_set(authorization_) and credential_fields(spec):
        authorization_ = None  # an empty section would conflict with the other credentials
    return compat.supported(
        {
            **request_config(spec, context, values),
            "tls_config": None if tls_ is None else tls(tls_, context, values),
            "authorization": None if authorization_ is None else authorization(authorization_, values),
        },
        compat.CLIENT,
        context.version,
    )


def request_config(spec: Struct, context: PrometheusContext, values: Resolver) -> JsonDict:
    """Return the HTTP client settings except TLS and authorization, which a scrape class can also supply."""
    check_credentials(spec)

    def config(name: str) -> Any:
        return getattr(spec, name, None)

    basic = config("basic_auth")
    oauth2_ = config("oauth2")
    token = config("bearer_token_secret")
    fields: JsonDict = {
        "basic_auth": basic and basic_auth(basic, values),
        "oauth2": oauth2_ and _oauth2(oauth2_, context, values),
        "bearer_token": values.secret(token, "bearerTokenSecret") if _is_set(token) else config("bearer_token") or None,
        "bearer_token_file": config("bearer_token_file") or None,
        "follow_redirects": config("follow_redirects"),
        "enable_http2": config("enable_http2"),
    }
    if isinstance(spec, Proxy | ScrapeConfigSpec):
        fields |= proxy(spec, context, values)
    return compat.supported(fields, compat.CLIENT, context.version)


def proxy(
    spec: Proxy | ScrapeConfigSpec, context: PrometheusContext, values: Resolver, path: str = ""
) -> dict[str, object]:
    """Validate and return the proxy settings."""
    from_environment = spec.proxy_from_environment
    proxy_url = spec.proxy_url
    if from_environment and (proxy_url or spec.no_proxy):
        raise ConfigError.at("InvalidProxy", f"{path}proxyFromEnvironment", "conflicts with proxyUrl and noProxy")
    if not proxy_url and spec.no_proxy:
        raise ConfigError.at("InvalidProxy", f"{path}noProxy", "requires proxyUrl")
    if spec.proxy_connect_header and not (from_environment or proxy_url):
        raise ConfigError.at("InvalidProxy", f"{path}proxyConnectHeader", "requires proxyUrl or proxyFromEnvironment")
    headers = {
        name: [values.secret(key, f"{path}proxyConnectHeader") for key in keys]
        for name, keys in sorted(spec.proxy_connect_header.items())
    }
    fields = {
        "proxy_url": check_url(proxy_url, f"{path}proxyUrl") if proxy_url else None,
        "no_proxy": spec.no_proxy,
        "proxy_from_environment": from_environment,
        "proxy_connect_header": headers or None,
    }
    return compat.supported(fields, compat.CLIENT, context.version)


def check_credentials(spec: Struct) -> None:
    """Raise ConfigError if more than one kind of credentials is set."""
    named = [crd_name(spec, name) for name in credential_fields(spec)]
    if len(named) > 1:
        raise ConfigError("ConflictingCredentials", f"{' and '.join(named)} are mutually exclusive")


def credential_fields(spec: Struct) -> list[str]:
    """Return the names of the credential fields that are set."""
    return [name for name in CREDENTIAL_FIELDS if _is_set(getattr(spec, name, None))]


def deny_files(spec: ServiceEndpoint, path: str) -> None:
    """Raise ConfigError if an endpoint references files, which could expose the Prometheus service account token."""
    tls_ = spec.tls_config
    if spec.bearer_token_file or (tls_ is not None and (tls_.ca_file or tls_.cert_file or tls_.key_file)):
        raise ConfigError.at("FileAccessDenied", path, "arbitraryFSAccessThroughSMs.deny forbids files; use a Secret")


def _is_set(credentials: object) -> bool:
    """Treat references without a name and empty sections as unset, because Helm charts often render them."""
    if isinstance(credentials, SecretKey):
        return bool(credentials.name)
    return credentials not in (None, "", SafeAuthorization())


def basic_auth(spec: BasicAuth, values: Resolver) -> dict[str, str]:
    """Return a `basic_auth` section. The values are inline because the configuration is stored in a Secret."""
    if spec.username is None or spec.password is None:
        raise ConfigError.at("InvalidReference", "basicAuth", "username and password must both reference a Secret key")
    return {
        "username": values.secret(spec.username, "basicAuth.username"),
        "password": values.secret(spec.password, "basicAuth.password"),
    }


def authorization(spec: SafeAuthorization, values: Resolver) -> dict[str, str]:
    """Return an `authorization` section."""
    kind = spec.type.strip() or "Bearer"
    if kind.lower() == "basic":
        raise ConfigError.at("InvalidAuthorization", "authorization.type", "cannot be Basic; use basicAuth")
    path = spec.credentials_file if isinstance(spec, Authorization) else None
    if spec.credentials is not None and path:
        raise ConfigError.at(
            "ConflictingCredentials", "authorization", "set only one of credentials and credentialsFile"
        )
    config = {"type": kind}
    if spec.credentials is not None:
        config["credentials"] = values.secret(spec.credentials, "authorization.credentials")
    if path:
        config["credentials_file"] = path
    return config


def tls(
    spec: SafeTlsConfig, context: PrometheusContext, values: Resolver, field_path: str = "tlsConfig"
) -> dict[str, object]:
    """Return a `tls_config` section. Values from Secrets and ConfigMaps become files."""
    files = spec if isinstance(spec, TlsConfig) else TlsConfig()
    config: dict[str, object] = {}
    for name, key, path in (
        ("ca", spec.ca, files.ca_file),
        ("cert", spec.cert, files.cert_file),
        ("key", spec.key_secret, files.key_file),
    ):
        if key is not None and is_reference(key):
            if path:
                raise ConfigError.at("InvalidTLS", field_path, f"{name} must be a file or a reference, not both")
            config[f"{name}_file"] = f"{CERTS_DIR}/{values.file(key, f'{field_path}.{name}')}"
        elif path:
            config[f"{name}_file"] = path
    if ("cert_file" in config) != ("key_file" in config):
        raise ConfigError.at("InvalidTLS", field_path, "the client certificate and key must be set together")
    check_certificates(spec, values, field_path)
    low = spec.min_version
    high = spec.max_version
    if low and high and _TLS_ORDER.index(low) > _TLS_ORDER.index(high):
        raise ConfigError.at("InvalidTLS", field_path, f"minVersion {low} is higher than maxVersion {high}")
    config |= {
        "insecure_skip_verify": spec.insecure_skip_verify,
        "server_name": spec.server_name or None,
        "min_version": low,
        "max_version": high,
    }
    return compat.supported(config, compat.TLS, context.version)


def _oauth2(spec: OAuth2, context: PrometheusContext, values: Resolver) -> dict[str, object]:
    config: dict[str, object] = {
        "client_id": values.either(spec.client_id, "oauth2.clientId"),
        "client_secret": values.secret(spec.client_secret, "oauth2.clientSecret"),
        "token_url": check_url(spec.token_url, "oauth2.tokenUrl"),
        "scopes": list(spec.scopes) or None,
        "endpoint_params": dict(sorted(spec.endpoint_params.items())) or None,
        "tls_config": None if spec.tls_config is None else tls(spec.tls_config, context, values, "oauth2.tlsConfig"),
        **proxy(spec, context, values, "oauth2."),
    }
    return compat.supported(config, compat.OAUTH2, context.version)


def check_url(text: str, path: str) -> str:
    """Return `text` if Prometheus accepts it as a URL. The error omits it because it may contain a password."""
    parts = parse_url(text)
    if parts is None or not (parts.scheme and parts.netloc):
        raise ConfigError.at("InvalidURL", path, "must be a URL such as http://host/path")
    return text


def sigv4(spec: Sigv4, context: PrometheusContext, values: Resolver, path: str) -> dict[str, object]:
    """Return a `sigv4` section. Without keys, Prometheus uses the credentials from its environment."""
    if (spec.access_key is None) != (spec.secret_key is None):
        raise ConfigError.at("ConflictingCredentials", path, "accessKey and secretKey must be set together")
    if spec.external_id and not spec.role_arn:
        raise ConfigError.at("ConflictingCredentials", f"{path}.externalId", "requires roleArn")
    config = {
        "region": spec.region,
        "profile": spec.profile,
        "role_arn": spec.role_arn,
        "external_id": spec.external_id,
    }
    if spec.access_key is not None and spec.secret_key is not None:
        config["access_key"] = values.secret(spec.access_key, f"{path}.accessKey")
        config["secret_key"] = values.secret(spec.secret_key, f"{path}.secretKey")
    given = {name: value or None for name, value in config.items()}
    return compat.supported(
        given | {"use_fips_sts_endpoint": spec.use_fips_sts_endpoint}, compat.SIGV4, context.version
    )
