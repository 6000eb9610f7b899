"""Logging in with a password, for clusters in which the operator's certificate does not make it root."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

import msgspec

from etcd_operator.auth.observation import ROOT
from etcd_operator.tls.observation import Credentials, TlsConfig, TlsObservation

if TYPE_CHECKING:  # the streamer imports this module, and the API costs memory
    from etcd_operator.api.v1 import EtcdClusterSpec

MAX_REMEMBERED_PASSWORDS = 5
"""Each one that etcd rejects costs it a bcrypt comparison."""


class PasswordCredentials(Credentials, frozen=True, kw_only=True):
    """Credentials with which the client logs in when etcd asks for it. Without `ca_bundle`, TLS is not used."""

    scope: str
    """Identifies the cluster. Connections with the same scope share a token."""
    user: str = ROOT
    passwords: tuple[str, ...] = ()
    """Tried in this order."""


def with_passwords(
    tls: Credentials | None, scope: str, passwords: Iterable[str], user: str = ROOT
) -> PasswordCredentials:
    """Add passwords to TLS credentials, or to a connection without TLS."""
    fields = msgspec.structs.asdict(tls or Credentials(ca_bundle=b"", server_name=""))
    fields.update(scope=scope, user=user, passwords=tuple(dict.fromkeys(passwords)))
    return PasswordCredentials(**fields)


def verifies_client_certificate(config: TlsConfig) -> bool:
    """Whether the members take the user name from the operator's certificate."""
    return bool(config.server and config.client and config.client_authentication)


def certificate_is_root(tls: TlsObservation) -> bool:
    """Whether the operator is root without a password. A certificate that does not exist yet is assumed to be."""
    leaf = tls.leaves.get("client")
    named_root = tls.config.mode == "Own" or leaf is None or leaf.common_name == ROOT
    return verifies_client_certificate(tls.config) and named_root


def requests_password_login(spec: EtcdClusterSpec) -> bool:
    """Whether the spec asks for it. Release 0.1.0 ignored a password alone, so an upgrade must not act on one."""
    return spec.auth is not None and (spec.auth.password_login or spec.import_from is not None)


def password_text(value: bytes) -> str:
    """Return the password in a Secret value. Whitespace is part of it."""
    return value.decode(errors="replace")


def decode_password_history(data: Mapping[str, bytes]) -> list[str]:
    """Return the passwords in the history Secret, newest first."""
    return [password_text(data[key]) for key in map(str, range(MAX_REMEMBERED_PASSWORDS)) if data.get(key)]


def encode_password_history(passwords: Iterable[str]) -> dict[str, bytes]:
    """Return the data of the history Secret for passwords that are ordered newest first."""
    kept = list(dict.fromkeys(passwords))[:MAX_REMEMBERED_PASSWORDS]
    return {str(age): password.encode() for age, password in enumerate(kept)}
