"""TLS and HTTP settings of the web servers."""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.sdk import doc
from prom_operator.api.shared import SecretKey, SecretOrConfigMap, SpecStruct


class ServerTls(SpecStruct, frozen=True):
    """TLS settings of the server.

    The attribute names are those of the web configuration file.
    """

    cert: SecretOrConfigMap | None = None
    key_secret: SecretKey | None = None
    client_ca: Annotated[SecretOrConfigMap | None, doc("CA for verifying client certificates.")] = field(
        default=None, name="client_ca"
    )
    cert_file: Annotated[str, doc("Path of the certificate in the container.")] = ""
    key_file: Annotated[str, doc("Path of the private key in the container.")] = ""
    client_ca_file: Annotated[str, doc("Path of the client CA file.")] = field(default="", name="clientCAFile")
    client_auth_type: Annotated[str, doc("Client certificate policy, such as RequireAndVerifyClientCert.")] = ""
    min_version: str = ""
    max_version: str = ""
    cipher_suites: tuple[str, ...] = ()
    prefer_server_cipher_suites: bool | None = None
    curve_preferences: tuple[str, ...] = ()


class Headers(SpecStruct, frozen=True):
    """Headers to add to every response."""

    content_security_policy: str = ""
    x_frame_options: str = ""
    x_content_type_options: str = ""
    x_xss_protection: str = field(default="", name="xXSSProtection")
    strict_transport_security: str = ""


class HttpServer(SpecStruct, frozen=True):
    """HTTP settings."""

    http2: bool | None = None
    headers: Headers | None = None
