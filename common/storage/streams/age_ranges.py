"""Reads parts of an age file, which pyrage cannot. It serves only to find the revision in an etcd snapshot.

Source: the age specification (c2sp.org/age), "The X25519 recipient type" and "Payload".
"""

from __future__ import annotations

import base64
import re
from collections.abc import Callable, Sequence
from contextlib import suppress

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from common.storage.failure import CHECKSUM_MISMATCH, Failure
from common.storage.streams.age_keys import identity_bytes

_CHUNK_BYTES = 64 << 10
_SEALED_BYTES = _CHUNK_BYTES + 16
_STANZA = re.compile(rb"^-> X25519 ([A-Za-z0-9+/]{43})\n([A-Za-z0-9+/]{43})$", re.MULTILINE)
_HEADER_END = re.compile(rb"\n--- [A-Za-z0-9+/]{43}\n(.{16})", re.DOTALL)


class RangeReader:
    """One age file. Raises LookupError if none of the identities decrypts it."""

    def __init__(self, name: str, read: Callable[[int, int], bytes], identities: Sequence[str]) -> None:
        self._read = read
        self._damaged = Failure(CHECKSUM_MISMATCH, f"{name} is truncated or altered")
        head = read(0, _CHUNK_BYTES)
        if (end := _HEADER_END.search(head)) is None:
            raise self._damaged
        self._start = end.end()
        self._cipher = _cipher(_file_key(head[: end.start()], identities), end[1], b"payload")

    def read(self, first: int, length: int) -> bytes:
        """Return up to `length` bytes of the plaintext from offset `first`. Raises Failure."""
        number, skipped = divmod(first, _CHUNK_BYTES)
        count = -(-(skipped + length) // _CHUNK_BYTES)
        sealed = self._read(self._start + number * _SEALED_BYTES, count * _SEALED_BYTES)
        starts = enumerate(range(0, len(sealed), _SEALED_BYTES), number)
        return b"".join(self._open(n, sealed[at : at + _SEALED_BYTES]) for n, at in starts)[skipped : skipped + length]

    def _open(self, number: int, sealed: bytes) -> bytes:
        for is_last in (b"\0", b"\1"):
            with suppress(InvalidTag):
                return self._cipher.decrypt(number.to_bytes(11, "big") + is_last, sealed, None)
        raise self._damaged


def _file_key(header: bytes, identities: Sequence[str]) -> bytes:
    for stanza in _STANZA.findall(header):
        share, wrapped = (base64.b64decode(field + b"=") for field in stanza)
        for identity in identities:
            private = X25519PrivateKey.from_private_bytes(identity_bytes(identity))
            with suppress(InvalidTag, ValueError):
                shared = private.exchange(X25519PublicKey.from_public_bytes(share))
                salt = share + private.public_key().public_bytes_raw()
                return _cipher(shared, salt, b"age-encryption.org/v1/X25519").decrypt(bytes(12), wrapped, None)
    raise LookupError


def _cipher(secret: bytes, salt: bytes, info: bytes) -> ChaCha20Poly1305:
    return ChaCha20Poly1305(HKDF(SHA256(), 32, salt, info).derive(secret))
