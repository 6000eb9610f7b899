"""Recognizes TLS handshake errors in the messages of OpenSSL and of gRPC's BoringSSL, and says how to fix them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from enum import Enum

from msgspec import Struct

from common.text import format_names

HANDSHAKE_FAILED = "HandshakeFailed"


class Cause(Enum):
    """Why a handshake failed. The values are the remedies."""

    UNTRUSTED = "Add the CA that signed the server certificate to ca.crt, or replace that certificate"
    EXPIRED = "Renew the server certificate or its CA, and check the clocks of the nodes"
    WRONG_NAME = "Add the DNS name of the Service to the server certificate"
    REJECTED = "Use a valid client certificate from a CA that the server trusts"
    NOT_TLS = "The port does not serve TLS; remove the setting or proxy that turns it off"
    OTHER = "The server needs an RSA or ECDSA certificate for server authentication, and must allow TLS 1.2 or later"


class HandshakeError(Struct, frozen=True):
    """A failed TLS handshake."""

    cause: Cause
    detail: str
    """The TLS library's error without addresses or codes, so that a repeated failure does not rewrite the status."""

    def describe(self, peer: str, remedy: str = "") -> str:
        """Return a message with the peer, the error and the remedy, which defaults to that of the cause."""
        return f"TLS handshake with {peer} failed: {self.detail}. {remedy or self.cause.value}"


_WRONG_NAME = re.compile(r"Hostname Verification Check failed|is not in peer certificate|Hostname mismatch")
_NOT_VERIFIED = re.compile(r"CERTIFICATE_VERIFY_FAILED(?:\] certificate verify failed)?: ([A-Za-z -]*[A-Za-z])")
_REASON_CODE = re.compile(r"(?:\[SSL: |OPENSSL_internal:)([A-Z0-9_]+)")
_CLIENT_REJECTED = re.compile(r"ALERT_(UNKNOWN_CA|\w*CERTIFICATE\w*|DECRYPT_ERROR)")
_NOT_TLS = frozenset({"WRONG_VERSION_NUMBER", "RECORD_LAYER_FAILURE", "PACKET_LENGTH_TOO_LONG"})
_CLOSED = frozenset({"UNEXPECTED_EOF_WHILE_READING", "APPLICATION_DATA_AFTER_CLOSE_NOTIFY", "SHUTDOWN_WHILE_IN_INIT"})


def parse_handshake_error(text: str) -> HandshakeError | None:
    """Return the handshake error in an error message, or None for any other failure, such as a closed connection."""
    if _WRONG_NAME.search(text):
        return HandshakeError(Cause.WRONG_NAME, "its certificate is valid only for other names")
    if found := _NOT_VERIFIED.search(text):
        return HandshakeError(_verification_cause(found[1]), f"its certificate was not accepted ({found[1]})")
    if not (found := _REASON_CODE.search(text)) or found[1] in _CLOSED:
        return None
    if alert := _CLIENT_REJECTED.search(found[1]):
        return HandshakeError(Cause.REJECTED, f"it rejected the client certificate ({_words(alert[1])})")
    return HandshakeError(Cause.NOT_TLS if found[1] in _NOT_TLS else Cause.OTHER, _words(found[1]))


def find_handshake_error(error: BaseException) -> HandshakeError | None:
    """Return the handshake error that an exception, or one that caused it, reports."""
    found = parse_handshake_error(str(error))
    return found if found is not None or error.__cause__ is None else find_handshake_error(error.__cause__)


def describe_handshake_errors(errors: Mapping[str, HandshakeError], remedy: str = "") -> str:
    """Return one message for the errors of several peers; empty if there are none."""
    peers: dict[HandshakeError, list[str]] = {}
    for peer in sorted(errors):
        peers.setdefault(errors[peer], []).append(peer)
    return ". ".join(error.describe(format_names(names), remedy) for error, names in peers.items())


def _verification_cause(detail: str) -> Cause:
    if "expired" in detail or "not yet valid" in detail:
        return Cause.EXPIRED
    return Cause.OTHER if "purpose" in detail else Cause.UNTRUSTED


def _words(code: str) -> str:
    return code.lower().replace("_", " ")
