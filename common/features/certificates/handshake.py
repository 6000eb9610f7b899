"""Checks by TLS handshake which certificates pods serve and accept, because a pod may not have loaded new files yet."""

from __future__ import annotations

import asyncio
import hashlib
import socket
import ssl
from collections.abc import Mapping

from common.features.certificates.handshake_error import Cause, HandshakeError, find_handshake_error
from common.features.certificates.observation import ObservedCertificate
from common.features.certificates.spec import KeyPair
from common.kube.address import host_and_port, timeout_for
from common.kube.tls import load_certificate, unverified_context

HANDSHAKE_TIMEOUT_SECONDS = 2.0
ALERT_TIMEOUT_SECONDS = 1.0


async def pods_with_stale_certificates(
    addresses: Mapping[str, str], leaves: Mapping[str, ObservedCertificate], ports: Mapping[str, int]
) -> tuple[str, ...]:
    """Return the pods that are unreachable or serve an outdated certificate. `ports` is keyed like `leaves`."""
    desired = {port: leaves[part].fingerprint for part, port in ports.items() if part in leaves}
    targets = [(pod, address, port) for pod, address in addresses.items() for port in desired]
    found = await asyncio.gather(*(served_fingerprint(address, port) for _, address, port in targets))
    differing = {
        pod for (pod, _, port), fingerprint in zip(targets, found, strict=True) if fingerprint != desired[port]
    }
    return tuple(sorted(differing))


async def served_fingerprint(address: str, port: int, client_pair: KeyPair | None = None) -> str | None:
    """Return the fingerprint of the certificate served on a port, or None if the handshake fails.

    With `client_pair`, a successful handshake also proves that the server has loaded and trusts that pair's CA.
    """
    try:
        context = _context(client_pair)
        if client_pair is not None:
            context.maximum_version = ssl.TLSVersion.TLSv1_2  # 1.3 ends before the server verifies the client
        async with asyncio.timeout(timeout_for(address, HANDSHAKE_TIMEOUT_SECONDS)):
            _, writer = await asyncio.open_connection(*host_and_port(address, port), ssl=context)
    except OSError, TimeoutError:
        return None
    try:
        certificate = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
        return hashlib.sha256(certificate).hexdigest()
    finally:
        writer.transport.abort()


async def rejects_certificate(address: str, port: int, client_pair: KeyPair) -> bool:
    """Whether a server answers this client certificate with an alert. One that does not respond does not count."""
    error = await asyncio.to_thread(probe_client_certificate, address, port, client_pair)
    return error is not None and error.cause is Cause.REJECTED


def probe_client_certificate(address: str, port: int, client_pair: KeyPair | None) -> HandshakeError | None:
    """Return the alert with which a server rejects a client certificate, or the lack of one. This call blocks.

    In TLS 1.3 the alert arrives after the handshake, so it is read like data. Nothing is sent to the server.
    """
    try:
        with (
            socket.create_connection(
                host_and_port(address, port), timeout_for(address, ALERT_TIMEOUT_SECONDS)
            ) as plain,
            _context(client_pair).wrap_socket(plain) as secured,
        ):
            secured.recv(1)
    except OSError as error:
        return find_handshake_error(error)
    return None


def _context(client_pair: KeyPair | None) -> ssl.SSLContext:
    """Return a context that verifies nothing. A TLS 1.3 handshake completes even without a client certificate."""
    context = unverified_context()
    if client_pair is not None:
        load_key_pair(context, client_pair)
    return context


def load_key_pair(context: ssl.SSLContext, pair: KeyPair) -> None:
    """Make a TLS context present a certificate."""
    load_certificate(context, pair.certificate, pair.key)
