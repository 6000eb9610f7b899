"""TLS settings: certificate verification like that of kubectl, client certificates, and buffer sizes."""

from __future__ import annotations

import ctypes
import os
import platform
import ssl
import tempfile
lazy from asyncio.sslproto import SSLProtocol

READ_BUFFER_BYTES = 32 * 1024  # twice the largest TLS record
_MFD_CLOEXEC = 1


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


def load_certificate(context: ssl.SSLContext, certificate: bytes, key: bytes) -> None:
    """Make the context present a PEM certificate."""
    pem = certificate + b"\n" + key
    if platform.system() != "Linux":  # the command line also runs on macOS
        with tempfile.NamedTemporaryFile(prefix="triad-", buffering=0) as private:
            private.write(pem)
            context.load_cert_chain(private.name)
        return
    memory = _memory_file()  # ssl loads keys only from files; this keeps the key off the disk
    try:
        os.write(memory, pem)
        context.load_cert_chain(f"/proc/self/fd/{memory}")
    finally:
        os.close(memory)


def _memory_file() -> int:
    """Builds of Python for an old glibc, such as conda-forge's, lack `os.memfd_create`."""
    descriptor: int = ctypes.CDLL(None, use_errno=True).memfd_create(b"pair", _MFD_CLOEXEC)
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return descriptor


def shrink_read_buffers() -> None:
    """Reduce the read buffer of every later TLS connection in this process. asyncio has no option for it.

    Its default of 256 KiB adds up to 13 MiB for the connections to the API server.
    """
    SSLProtocol.max_size = READ_BUFFER_BYTES  # type: ignore[misc,unused-ignore]
