"""Build the web configuration file and the volume with its certificates.

Certificates are mounted from the user's Secrets and read at each handshake, so renewal does not need the operator.
Source: prometheus/exporter-toolkit, docs/web-configuration.md.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from msgspec import Struct

from common.sdk import JsonDict, JsonMapping
from common.sdk.workload import as_mapping
from prom_operator.api.shared import SafeTlsConfig, SecretKey, SecretOrConfigMap
from prom_operator.api.web import Headers, HttpServer, ServerTls
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import is_reference, references_in
from prom_operator.config.yaml_text import dump_yaml
from prom_operator.server.observation import ServerSpec, WebSpec, Workload

WEB_CONFIG_FILE = "web-config.yaml"
_PATH_FIELDS = ("cert_file", "key_file", "client_ca_file")
_CLIENT_AUTH = "(No|Request|Require|RequireAny|RequireAndVerify)ClientCert|VerifyClientCertIfGiven"
_TLS_VERSION = "TLS1[0-3]"
# Which ciphers and curves exist depends on the Go release, so only the form of their names is checked.
_CIPHER_SUITE = "TLS_[A-Z0-9_]+"
_CURVE = "(CurveP|SecP|X)[0-9][A-Za-z0-9]*"
_HEADERS = {
    "content_security_policy": "Content-Security-Policy",
    "strict_transport_security": "Strict-Transport-Security",
    "x_content_type_options": "X-Content-Type-Options",
    "x_frame_options": "X-Frame-Options",
    "x_xss_protection": "X-XSS-Protection",
}


class WebConfig(Struct, frozen=True):
    """A configuration section, and the projected volume sources of the files that it names."""

    content: JsonMapping
    sources: tuple[JsonMapping, ...] = ()

    @property
    def text(self) -> str:
        """The file content. An empty file means plain HTTP."""
        return dump_yaml(self.content) if self.content else ""

    @property
    def scheme(self) -> str:
        """The URL scheme of the server."""
        return "https" if self._tls else "http"

    def for_reloader(self, directory: str) -> tuple[str, list[JsonDict]]:
        """Return the file and its mounts for the reloader, or neither if it names paths in the server's container."""
        if not self.content or any("/" in str(path) for name, path in self._tls.items() if name in _PATH_FIELDS):
            return "", []
        return f"{directory}/{WEB_CONFIG_FILE}", [web_mount(directory)]

    @property
    def _tls(self) -> JsonMapping:
        return as_mapping(self.content.get("tls_server_config"))


def web_mount(directory: str) -> JsonDict:
    """Return the mount of the file and its certificates."""
    return {"name": "web-config", "mountPath": directory, "readOnly": True}


def web_config(observed: Workload) -> WebConfig:
    """Return the web configuration of a resource. Raise ConfigError if a certificate or key is missing."""
    spec = observed.spec.web
    if spec is None:
        return WebConfig({})
    require_references(observed, spec)
    tls = WebConfig({}) if spec.tls_config is None else server_tls(spec.tls_config, "", "web.tlsConfig")
    http = {} if spec.http_config is None else dict(_http(spec.http_config))
    sections = {"tls_server_config": tls.content, "http_server_config": http}
    return WebConfig({name: section for name, section in sections.items() if section}, tls.sources)


def probe_files(spec: ServerSpec, scheme: str) -> dict[str, str]:
    """Return the files that the probes of a server on localhost need next to the web configuration."""
    # The connection stays in the pod, and the certificate is not issued for localhost.
    needed = spec.listen_local and scheme == "https"
    return {"probe-client.yaml": "tls_config: {insecure_skip_verify: true}\n"} if needed else {}


def requires_client_certificate(web: WebSpec | None) -> bool:
    """Whether spec.web rejects clients without a certificate, such as the kubelet and the config reloader."""
    return web is not None and web.tls_config is not None and web.tls_config.client_auth_type.startswith("Require")


def require_references(observed: Workload, part: object, path: str = "") -> None:
    """Raise ConfigError for a missing Secret or ConfigMap key, which would keep the pods from starting."""
    for reference in references_in(part, observed.meta.namespace):
        if observed.values.get(reference) is None:
            raise ConfigError.at("ReferenceMissing", path, f"{reference} not found; create it or remove the reference")


def _http(spec: HttpServer) -> Iterator[tuple[str, object]]:
    if spec.http2 is not None:
        yield "http2", spec.http2
    if spec.headers is not None and (headers := dict(_headers(spec.headers))):
        yield "headers", headers


def _headers(spec: Headers) -> Iterator[tuple[str, str]]:
    for name, header in _HEADERS.items():
        if value := getattr(spec, name):
            yield header, value.lower() if name in ("x_frame_options", "x_content_type_options") else value


def server_tls(spec: ServerTls, prefix: str, path: str) -> WebConfig:
    """Build a tls_server_config. File names start with `prefix` and are relative to the configuration file."""
    files, sources = _files(
        (("cert", spec.cert, spec.cert_file), ("key", spec.key_secret, spec.key_file)), prefix, path
    )
    if len(files) < 2:
        raise ConfigError.at("InvalidTLS", path, "both a certificate and a private key are required")
    ca, more = _files((("client_ca", spec.client_ca, spec.client_ca_file),), prefix, path)
    _check_options(spec, bool(ca), path)
    settings = {
        "client_auth_type": spec.client_auth_type,
        "min_version": spec.min_version,
        "max_version": spec.max_version,
        "cipher_suites": list(spec.cipher_suites),
        "prefer_server_cipher_suites": spec.prefer_server_cipher_suites,
        "curve_preferences": list(spec.curve_preferences),
    }
    content = {name: value for name, value in settings.items() if value not in ("", [], None)}
    return WebConfig({**files, **ca, **content}, (*sources, *more))


def _check_options(spec: ServerTls, has_client_ca: bool, path: str) -> None:
    """Raise ConfigError for an option with which the server would not start."""
    for field, values, valid, example in (
        ("clientAuthType", [spec.client_auth_type], _CLIENT_AUTH, "VerifyClientCertIfGiven"),
        ("minVersion", [spec.min_version], _TLS_VERSION, "TLS12"),
        ("maxVersion", [spec.max_version], _TLS_VERSION, "TLS13"),
        ("cipherSuites", spec.cipher_suites, _CIPHER_SUITE, "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"),
        ("curvePreferences", spec.curve_preferences, _CURVE, "X25519"),
    ):
        if unknown := next((value for value in values if value and not re.fullmatch(valid, value)), None):
            raise ConfigError.at(
                "InvalidTLS", f"{path}.{field}", f"{unknown!r} is unknown; use a name such as {example}"
            )
    if has_client_ca and spec.client_auth_type in ("", "NoClientCert"):
        raise ConfigError.at("InvalidTLS", path, "a client CA needs a clientAuthType, such as VerifyClientCertIfGiven")


def client_tls(spec: SafeTlsConfig, prefix: str, path: str) -> WebConfig:
    """Build a tls_client_config, with file names as in `server_tls`."""
    files, sources = _files((("cert", spec.cert, ""), ("key", spec.key_secret, ""), ("ca", spec.ca, "")), prefix, path)
    if "cert_file" not in files or "key_file" not in files:
        raise ConfigError.at("InvalidTLS", path, "both a certificate and a private key are required")
    content: dict[str, object] = dict(files)
    if spec.server_name:
        content["server_name"] = spec.server_name
    if spec.insecure_skip_verify is not None:
        content["insecure_skip_verify"] = spec.insecure_skip_verify
    return WebConfig(content, tuple(sources))


def _files(
    desired: tuple[tuple[str, SecretKey | SecretOrConfigMap | None, str], ...], prefix: str, field_path: str
) -> tuple[dict[str, str], list[JsonMapping]]:
    files: dict[str, str] = {}
    sources: list[JsonMapping] = []
    for name, key, path in desired:
        if key is not None and is_reference(key):
            if path:
                raise ConfigError.at("InvalidTLS", field_path, f"set {name} as a file or as a reference, not both")
            files[f"{name}_file"] = f"{prefix}{name}.pem"
            sources.append(_projection(key, f"{prefix}{name}.pem"))
        elif path:
            files[f"{name}_file"] = path
    return files, sources


def _projection(key: SecretKey | SecretOrConfigMap, path: str) -> JsonMapping:
    kind = "secret"
    if isinstance(key, SecretOrConfigMap):
        kind = "secret" if key.secret is not None else "configMap"
        named = key.secret or key.config_map
        assert named is not None  # noqa: S101 - checked by is_reference
        key = named
    return {kind: {"name": key.name, "items": [{"key": key.key, "path": path}]}}


def web_volume(name: str, secret: str, tls_config: WebConfig) -> JsonMapping:
    """Return the volume with the configuration file and its certificates."""
    return {"name": name, "projected": {"sources": [{"secret": {"name": secret}}, *tls_config.sources]}}
