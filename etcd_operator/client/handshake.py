"""Finds the TLS handshake error behind a failed gRPC call, for the operator and its Jobs."""

from __future__ import annotations

from common.sdk.certificates import HandshakeError, KeyPair, parse_handshake_error, probe_client_certificate

_CONNECTING = "failed to connect to all addresses"
_NO_CONNECTION = "Failed to connect to remote host"


def needs_probe(details: str) -> bool:
    """Whether gRPC's error says only that the member ended a new connection.

    gRPC reports a TLS 1.3 alert about the client certificate as "Unwrap failed", or as a reset.
    """
    return _CONNECTING in details and _NO_CONNECTION not in details and parse_handshake_error(details) is None


def diagnose(details: str, address: str, port: int, certificate: bytes, key: bytes) -> HandshakeError | None:
    """Return the handshake error that made a call fail, if any. This blocks if `needs_probe` is true."""
    if needs_probe(details):
        return probe_client_certificate(address, port, KeyPair(certificate, key) if certificate else None)
    return parse_handshake_error(details)
