"""TLS settings: certificate verification like that of kubectl, and buffer sizes."""

from __future__ import annotations

import ssl
from asyncio.sslproto import SSLProtocol

READ_BUFFER_BYTES = 32 * 1024  # twice the largest TLS record


def verify_like_kubectl(context: ssl.SSLContext) -> ssl.SSLContext:
    """Make the context accept the CAs that Go programs accept, and return it.

    Python's strict mode rejects certificates without key identifiers, as in older EKS clusters. An intermediate CA
    can be the trust anchor.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    return context


def unverified_context() -> ssl.SSLContext:
    """Return a client context that accepts any certificate. Send no secret over it."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def shrink_read_buffers() -> None:
    """Reduce the read buffer of every later TLS connection in this process. asyncio has no option for it.

    Its default of 256 KiB adds up to 13 MiB for the connections to the API server.
    """
    SSLProtocol.max_size = READ_BUFFER_BYTES  # type: ignore[misc,unused-ignore]
