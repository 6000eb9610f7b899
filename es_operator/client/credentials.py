"""The CA bundle and user with which the operator and its Jobs connect to a cluster that uses TLS."""

from __future__ import annotations

import ssl

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Data
from common.sdk.certificates import (
    CA_BUNDLE,
    CERTIFICATE,
    PRIVATE_KEY,
    KeyPair,
    load_key_pair,
    matches_hostname,
    parse_certificate,
)
from es_operator.auth.observation import OPERATOR_USER

PASSWORD_KEY = "password"  # noqa: S105 - the key of a Secret


class Credentials(Struct, frozen=True, kw_only=True):
    """The trusted CAs and the user for a connection. The repr omits the password."""

    ca_bundle: bytes
    """The CA bundle in PEM format; empty for plain HTTP."""
    server_name: str
    """A name that every node's certificate contains."""
    user: str
    password: str
    certificate: KeyPair | None = None
    """OpenSearch's admin certificate. It takes precedence over the password, and works without the security index."""

    def __repr__(self) -> str:
        return f"Credentials({self.user} at {self.server_name})"

    def load_certificate(self, context: ssl.SSLContext) -> None:
        """Make a TLS context present the client certificate, if there is one."""
        if self.certificate is not None:
            load_key_pair(context, self.certificate)


def parse_credentials(
    http_secret: Data | None, user_secret: Data, service_name: str, user: str = OPERATOR_USER
) -> Credentials | None:
    """Build credentials from the data of the HTTP certificate, if any, and of the user; None if incomplete."""
    if PASSWORD_KEY not in user_secret or not (http_secret is None or {CERTIFICATE, CA_BUNDLE} <= http_secret.keys()):
        return None
    return Credentials(
        ca_bundle=b"" if http_secret is None else http_secret[CA_BUNDLE],
        server_name=service_name if http_secret is None else _server_name(http_secret[CERTIFICATE], service_name),
        user=user,
        password=user_secret[PASSWORD_KEY].decode(errors="replace"),
    )


def parse_admin_credentials(http_secret: Data, admin_secret: Data, service_name: str) -> Credentials | None:
    """Build credentials from the data of the HTTP and admin certificate Secrets; None if incomplete."""
    if not {CERTIFICATE, PRIVATE_KEY} <= admin_secret.keys():
        return None
    found = parse_credentials(http_secret, {PASSWORD_KEY: b""}, service_name)
    return found and replace(found, certificate=KeyPair(admin_secret[CERTIFICATE], admin_secret[PRIVATE_KEY]))


def _server_name(certificate: bytes, service_name: str) -> str:
    """Return the Service name if the certificate covers it. A user's certificate may cover only other names."""
    names = parse_certificate(certificate).names
    if matches_hostname(service_name, names) or not names:
        return service_name
    return names[0].replace("*", "any", 1)
