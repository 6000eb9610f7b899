"""Which certificates nodes really present: read off the wire, since a file that was renewed is not yet one in use."""

from __future__ import annotations

import asyncio
import hashlib
import os
import ssl
from collections.abc import Mapping

from common.certificates.observation import ObservedCertificate
from common.certificates.spec import KeyPair

HANDSHAKE_TIMEOUT_SECONDS = 2.0


async def pods_with_stale_certificates(
    addresses: Mapping[str, str], leaves: Mapping[str, ObservedCertificate], ports: Mapping[str, int]
) -> tuple[str, ...]:
    """Pods that present another certificate than the Secrets hold, at any of the `ports` by what a certificate is for,
    or that cannot be asked.
    """
    desired = {port: leaves[part].fingerprint for part, port in ports.items() if part in leaves}
    targets = [(pod, address, port) for pod, address in addresses.items() for port in desired]
    found = await asyncio.gather(*(served_fingerprint(address, port) for _, address, port in targets))
    differing = {
        pod for (pod, _, port), fingerprint in zip(targets, found, strict=True) if fingerprint != desired[port]
    }
    return tuple(sorted(differing))


async def served_fingerprint(address: str, port: int, client_pair: KeyPair | None = None) -> str | None:
    """Fingerprint of the certificate that is presented at a port; None where there is no answer.

    With `shown`, None also where the server does not admit who shows that certificate: the one proof that it trusts an
    authority, since a file that was changed is not yet one that was read.
    """
    try:
        async with asyncio.timeout(HANDSHAKE_TIMEOUT_SECONDS):
            _, writer = await asyncio.open_connection(address, port, ssl=_context(client_pair))
    except (OSError, TimeoutError):
        return None
    try:
        certificate = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
        return hashlib.sha256(certificate).hexdigest()
    finally:
        writer.transport.abort()


def _context(client_pair: KeyPair | None) -> ssl.SSLContext:
    """Nothing is trusted and nothing is sent. With TLS 1.3 a server shows its certificate before it asks for one."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if client_pair is None:
        return context
    context.maximum_version = ssl.TLSVersion.TLSv1_2  # with 1.3 the handshake ends before the server has looked
    memory = os.memfd_create("pair")  # the standard library reads keys from files only; this one is on no disk
    try:
        os.write(memory, client_pair.certificate + client_pair.key)
        context.load_cert_chain(f"/proc/self/fd/{memory}")
    finally:
        os.close(memory)
    return context
