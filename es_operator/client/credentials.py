"""The CA bundle and user with which the operator and its Jobs connect to a cluster that uses TLS."""

from __future__ import annotations

from msgspec import Struct

from common.certificates.parse import parse_certificate
from common.certificates.secret_keys import CA_BUNDLE, CERTIFICATE
from common.certificates.spec import matches_hostname
from common.kube.objects import Data
from es_operator.observation.auth import OPERATOR_USER

PASSWORD_KEY = "password"  # noqa: S105 - the key of a Secret


class Credentials(Struct, frozen=True, kw_only=True):
    """Whom to trust, and who is asking. Its representation shows no password."""

    authorities: bytes
    """Certificates (PEM) of those who may have certified a node."""
    server_name: str
    """A name that every node's certificate carries."""
    user: str
    password: str

    def __repr__(self) -> str:
        return f"Credentials({self.user} at {self.server_name})"


def parse_credentials(http_secret: Data, user_secret: Data, service_name: str) -> Credentials | None:
    """From the Secrets' values: what nodes show to clients, and the operator's user. `usual` names the Service."""
    if PASSWORD_KEY not in user_secret or not {CERTIFICATE, CA_BUNDLE} <= http_secret.keys():
        return None
    return Credentials(
        authorities=http_secret[CA_BUNDLE],
        server_name=_server_name(http_secret[CERTIFICATE], service_name),
        user=OPERATOR_USER,
        password=user_secret[PASSWORD_KEY].decode(errors="replace"),
    )


def _server_name(certificate: bytes, service_name: str) -> str:
    """The clients' Service, if the certificate is good for it; a user's may be for other names only."""
    names = parse_certificate(certificate).names
    if matches_hostname(service_name, names) or not names:
        return service_name
    return names[0].replace("*", "any", 1)
