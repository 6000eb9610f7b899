"""Reads and writes age files for X25519 keys with OpenSSL's ciphers. pyrage cannot seek, and needs six times the CPU.

Source: the age specification (c2sp.org/age), "Header", "The X25519 recipient type" and "Payload".
"""

from __future__ import annotations

import base64
import hmac
import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import batched, chain

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from common.storage.streams.age_keys import key_bytes

_VERSION_LINE = b"age-encryption.org/v1\n"
_X25519_INFO = b"age-encryption.org/v1/X25519"
_FILE_KEY_BYTES = _NONCE_BYTES = 16
_MAX_HEADER_BYTES = 1 << 20
_CHUNK_BYTES = 64 << 10
_SEALED_BYTES = _CHUNK_BYTES + 16
_CHUNKS_PER_BATCH = 16
_STANZA = re.compile(rb"^-> X25519 ([A-Za-z0-9+/]{43})\n([A-Za-z0-9+/]{43})$", re.MULTILINE)
_HEADER_END = re.compile(rb"\n--- (?P<mac>[A-Za-z0-9+/]{43})\n(?P<nonce>.{16})", re.DOTALL)


class NoMatchingKey(Exception):
    """None of the identities is a recipient of the file."""


class Damaged(Exception):
    """The file is truncated or altered, or is no age file."""


def encrypt(chunks: Iterable[bytes], recipients: Sequence[str]) -> Iterator[bytes]:
    """Yield the file. Its last part follows only the end of the chunks, so their error leaves it unreadable."""
    file_key = os.urandom(_FILE_KEY_BYTES)
    nonce = os.urandom(_NONCE_BYTES)
    header = b"".join((_VERSION_LINE, *(_stanza(file_key, recipient) for recipient in recipients), b"---"))
    start = b"%s %s\n%s" % (header, _header_mac(file_key, header), nonce)
    cipher = _cipher(file_key, nonce, b"payload")
    pieces = enumerate(_pieces(chunks, _CHUNK_BYTES))
    sealed = (cipher.encrypt(_nonce(number, is_last), piece, None) for number, (piece, is_last) in pieces)
    return _joined(chain([start], sealed))


def decrypt(chunks: Iterable[bytes], identities: Sequence[str]) -> Iterator[bytes]:
    """Yield the plaintext, each part after it is authenticated. Raises NoMatchingKey or Damaged."""
    rest = iter(chunks)
    head = b""
    while not _HEADER_END.search(head) and len(head) < _MAX_HEADER_BYTES and (chunk := next(rest, None)) is not None:
        head += chunk
    cipher, start = _open_header(head, identities)
    pieces = enumerate(_pieces(chain([head[start:]], rest), _SEALED_BYTES))
    yield from _joined(_open(cipher, number, piece, is_last) for number, (piece, is_last) in pieces)


def read_ranges(read: Callable[[int, int], bytes], identities: Sequence[str]) -> Callable[[int, int], bytes]:
    """Return a function that reads the plaintext by offset and length. Both raise NoMatchingKey or Damaged."""
    cipher, start = _open_header(read(0, _CHUNK_BYTES), identities)

    def open_either(number: int, sealed: bytes) -> bytes:
        with suppress(Damaged):
            return _open(cipher, number, sealed, False)
        return _open(cipher, number, sealed, True)

    def read_plaintext(first: int, length: int) -> bytes:
        number, skipped = divmod(first, _CHUNK_BYTES)
        count = -(-(skipped + length) // _CHUNK_BYTES)
        sealed = read(start + number * _SEALED_BYTES, count * _SEALED_BYTES)
        starts = enumerate(range(0, len(sealed), _SEALED_BYTES), number)
        return b"".join(open_either(n, sealed[at : at + _SEALED_BYTES]) for n, at in starts)[skipped : skipped + length]

    return read_plaintext


def _stanza(file_key: bytes, recipient: str) -> bytes:
    public = key_bytes(recipient)
    ephemeral = X25519PrivateKey.generate()
    share = ephemeral.public_key().public_bytes_raw()
    shared = ephemeral.exchange(X25519PublicKey.from_public_bytes(public))
    wrapped = _cipher(shared, share + public, _X25519_INFO).encrypt(bytes(12), file_key, None)
    return b"-> X25519 %s\n%s\n" % (_base64(share), _base64(wrapped))


def _open_header(head: bytes, identities: Sequence[str]) -> tuple[ChaCha20Poly1305, int]:
    """Return the cipher of the payload, and where that starts."""
    end = _HEADER_END.search(head)
    if end is None or not head.startswith(_VERSION_LINE):
        raise Damaged
    header = head[: end.start("mac") - 1]
    file_key = _file_key(header, identities)
    if not hmac.compare_digest(end["mac"], _header_mac(file_key, header)):
        raise Damaged
    return _cipher(file_key, end["nonce"], b"payload"), end.end()


def _file_key(header: bytes, identities: Sequence[str]) -> bytes:
    for stanza in _STANZA.findall(header):
        share, wrapped = (base64.b64decode(field + b"=") for field in stanza)
        for identity in identities:
            private = X25519PrivateKey.from_private_bytes(key_bytes(identity))
            with suppress(InvalidTag, ValueError):
                shared = private.exchange(X25519PublicKey.from_public_bytes(share))
                salt = share + private.public_key().public_bytes_raw()
                return _cipher(shared, salt, _X25519_INFO).decrypt(bytes(12), wrapped, None)
    raise NoMatchingKey


def _header_mac(file_key: bytes, header: bytes) -> bytes:
    return _base64(hmac.digest(_derive(file_key, b"", b"header"), header, "sha256"))


def _open(cipher: ChaCha20Poly1305, number: int, sealed: bytes | memoryview, is_last: bool) -> bytes:
    try:
        return cipher.decrypt(_nonce(number, is_last), sealed, None)
    except InvalidTag:
        raise Damaged from None


def _nonce(number: int, is_last: bool) -> bytes:
    return number.to_bytes(11) + bytes([is_last])


def _cipher(secret: bytes, salt: bytes, info: bytes) -> ChaCha20Poly1305:
    return ChaCha20Poly1305(_derive(secret, salt, info))


def _derive(secret: bytes, salt: bytes, info: bytes) -> bytes:
    return HKDF(SHA256(), 32, salt, info).derive(secret)


def _base64(data: bytes) -> bytes:
    return base64.b64encode(data).rstrip(b"=")


def _pieces(chunks: Iterable[bytes], size: int) -> Iterator[tuple[memoryview, bool]]:
    """Cut a stream into pieces of one size, and say which is the last. Only that of an empty stream is empty."""
    piece = bytearray()
    for chunk in chunks:
        missing = size - len(piece)
        piece += memoryview(chunk)[:missing]
        if rest := memoryview(chunk)[missing:]:
            yield memoryview(piece), False
            while len(rest) > size:
                yield rest[:size], False
                rest = rest[size:]
            piece = bytearray(rest)
    yield memoryview(piece), True


def _joined(parts: Iterable[bytes]) -> Iterator[bytes]:
    """Larger chunks cost their reader fewer calls and thread switches."""
    return map(b"".join, batched(parts, _CHUNKS_PER_BATCH, strict=False))
