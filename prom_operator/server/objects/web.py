"""How servers answer: the web configuration file, and the certificates that it names.

Certificates are mounted from the user's own Secrets, so that a renewed one reaches the servers without an operator:
they read it anew at each handshake. Source: prometheus/exporter-toolkit, docs/web-configuration.md.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from msgspec import Struct

from prom_operator.api.shared import SafeTlsConfig, SecretKey, SecretOrConfigMap
from prom_operator.api.web import Headers, HttpServer, ServerTls
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import is_reference, references_in
from prom_operator.config.yaml_text import dump_yaml
from prom_operator.server.observation.workload import Workload

Section = dict[str, Any]

WEB_CONFIG_FILE = "web-config.yaml"
_PATH_FIELDS = ("cert_file", "key_file", "client_ca_file")
_HEADERS = {
    "content_security_policy": "Content-Security-Policy",
    "strict_transport_security": "Strict-Transport-Security",
    "x_content_type_options": "X-Content-Type-Options",
    "x_frame_options": "X-Frame-Options",
    "x_xss_protection": "X-XSS-Protection",
}


class WebConfig(Struct, frozen=True):
    """A section of a configuration file, and what has to be mounted beside that file."""

    content: Section
    sources: tuple[Mapping[str, Any], ...] = ()
    """Of a projected volume."""

    @property
    def text(self) -> str:
        """The file. An empty one means plain HTTP."""
        return dump_yaml(self.content) if self.content else ""

    @property
    def scheme(self) -> str:
        """Of the URLs of a server that answers so."""
        return "https" if self._tls else "http"

    def for_reloader(self, directory: str) -> tuple[str, list[dict[str, Any]]]:
        """The file by which the config reloader answers so too, and its mount.

        It ends for a path that only the server's container has: there it has neither.
        """
        if not self.content or any("/" in str(path) for name, path in self._tls.items() if name in _PATH_FIELDS):
            return "", []
        return f"{directory}/{WEB_CONFIG_FILE}", [web_mount(directory)]

    @property
    def _tls(self) -> Section:
        content: Section = self.content.get("tls_server_config", {})
        return content


def web_mount(directory: str) -> dict[str, Any]:
    """Of the file and its certificates, into a container."""
    return {"name": "web-config", "mountPath": directory, "readOnly": True}


def web_config(observed: Workload) -> WebConfig:
    """How the servers of a resource answer. Raises LeftOut for a certificate that is not there, or without its key."""
    spec = observed.spec.web
    if spec is None:
        return WebConfig({})
    require_references(observed, spec)
    return build_web_config(spec.tls_config, spec.http_config)


def require_references(observed: Workload, part: Any, path: str = "") -> None:
    """Raises LeftOut for a file that is not there: pods would wait for it for ever."""
    for reference in references_in(part, observed.meta.namespace):
        if observed.values.get(reference) is None:
            raise ConfigError(
                "ReferenceMissing", f"{path}{reference}: it is not there; create it or remove the reference"
            )


def build_web_config(tls: ServerTls | None, http: HttpServer | None) -> WebConfig:
    """The web configuration. Raises LeftOut for a certificate without its key."""
    tls_config = WebConfig({}) if tls is None else server_tls(tls, "", "web.tlsConfig")
    content: Section = {"tls_server_config": tls_config.content} if tls_config.content else {}
    if http is not None and (settings := dict(_http(http))):
        content["http_server_config"] = settings
    return WebConfig(content, tls_config.sources)


def _http(spec: HttpServer) -> Iterator[tuple[str, Any]]:
    if spec.http2 is not None:
        yield "http2", spec.http2
    if spec.headers is not None and (headers := dict(_headers(spec.headers))):
        yield "headers", headers


def _headers(spec: Headers) -> Iterator[tuple[str, str]]:
    for name, header in _HEADERS.items():
        if value := getattr(spec, name):
            yield header, value.lower() if name in ("x_frame_options", "x_content_type_options") else value


def server_tls(spec: ServerTls, prefix: str, path: str) -> WebConfig:
    """A tls_server_config; its files are named relative to the configuration file, and begin with `prefix`."""
    files, sources = _files(
        (("cert", spec.cert, spec.cert_file), ("key", spec.key_secret, spec.key_file)), prefix, path
    )
    if len(files) < 2:
        raise ConfigError("InvalidTLS", f"{path}: needs a certificate and its key")
    ca, more = _files((("client_ca", spec.client_ca, spec.client_ca_file),), prefix, path)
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


def client_tls(spec: SafeTlsConfig, prefix: str, path: str) -> WebConfig:
    """A tls_client_config, likewise."""
    files, sources = _files((("cert", spec.cert, ""), ("key", spec.key_secret, ""), ("ca", spec.ca, "")), prefix, path)
    if "cert_file" not in files or "key_file" not in files:
        raise ConfigError("InvalidTLS", f"{path}: needs a certificate and its key")
    content: Section = dict(files)
    if spec.server_name:
        content["server_name"] = spec.server_name
    if spec.insecure_skip_verify is not None:
        content["insecure_skip_verify"] = spec.insecure_skip_verify
    return WebConfig(content, tuple(sources))


def _files(
    desired: tuple[tuple[str, SecretKey | SecretOrConfigMap | None, str], ...], prefix: str, field_path: str
) -> tuple[dict[str, str], list[Mapping[str, Any]]]:
    files: dict[str, str] = {}
    sources: list[Mapping[str, Any]] = []
    for name, key, path in desired:
        if key is not None and is_reference(key):
            if path:
                raise ConfigError(
                    "InvalidTLS", f"{field_path}: {name} comes from a file and from a reference: keep one"
                )
            files[f"{name}_file"] = f"{prefix}{name}.pem"
            sources.append(_projection(key, f"{prefix}{name}.pem"))
        elif path:
            files[f"{name}_file"] = path
    return files, sources


def _projection(key: SecretKey | SecretOrConfigMap, path: str) -> Mapping[str, Any]:
    kind = "secret"
    if isinstance(key, SecretOrConfigMap):
        kind = "secret" if key.secret is not None else "configMap"
        named = key.secret or key.config_map
        assert named is not None  # noqa: S101 - it refers to something
        key = named
    return {kind: {"name": key.name, "items": [{"key": key.key, "path": path}]}}


def web_volume(name: str, secret: str, tls_config: WebConfig) -> Mapping[str, Any]:
    """The folder with the file and what it names."""
    return {"name": name, "projected": {"sources": [{"secret": {"name": secret}}, *tls_config.sources]}}
