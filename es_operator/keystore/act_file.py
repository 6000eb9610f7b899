"""Encodes and decodes the `elasticsearch.keystore` file.

Elasticsearch's own tool would need a JVM next to every node for each change. The layout has been stable since 6.8: a
Lucene header and footer around entries encrypted with AES-GCM. The key is derived from the password, which is empty
here, so access to the Secret is what protects the file. Sources: elasticsearch, common/settings/KeyStoreWrapper.java;
lucene, codecs/CodecUtil.java.
"""

from __future__ import annotations

import hashlib
import io
import secrets
import string
import struct
import zlib
from collections.abc import Mapping
from functools import lru_cache

SEED_ENTRY = "keystore.seed"
"""Without this entry, a node rewrites the keystore at startup."""
_SEED_LENGTH = 20
_MAGIC = 0x3FD76C17
_SALT_BYTES = 64
_IV_BYTES = 12
_LAST_TYPED_FORMAT = 3
_LITTLE_ENDIAN_SINCE = 5
_MORE_ITERATIONS_SINCE = 6
_LONGER_KEY_SINCE = 7


def encode_keystore(entries: Mapping[str, str | bytes], format_version: int, program: str = "elasticsearch") -> bytes:
    """Encode a keystore without a password. The entries must include the seed.

    The header contains the file name, `<program>.keystore`, and a node rejects a file with any other name in it.
    """
    salt, key = _salt_and_key(format_version)
    iv = secrets.token_bytes(_IV_BYTES)
    sealed = _encrypt(entries, key, salt, iv, typed=format_version <= _LAST_TYPED_FORMAT)
    order = "<" if format_version >= _LITTLE_ENDIAN_SINCE else ">"
    data = b"".join(struct.pack(f"{order}i", len(part)) + part for part in (salt, iv, sealed))
    name = f"{program}.keystore".encode()
    header = struct.pack(">IB", _MAGIC, len(name)) + name + struct.pack(">i", format_version)
    body = header + b"\0" + struct.pack(f"{order}i", len(data)) + data
    body += struct.pack(">Ii", ~_MAGIC & 0xFFFFFFFF, 0)
    return body + struct.pack(">Q", zlib.crc32(body))


@lru_cache
def _salt_and_key(format_version: int) -> tuple[bytes, bytes]:
    """Derive the key once per process. It takes 0.1 s, and without a password a fresh salt adds no protection."""
    salt = secrets.token_bytes(_SALT_BYTES)
    return salt, _derive_key(salt, format_version)


@lru_cache
def _derive_key(salt: bytes, format_version: int) -> bytes:
    iterations = 210_000 if format_version >= _MORE_ITERATIONS_SINCE else 10_000
    return hashlib.pbkdf2_hmac("sha512", b"", salt, iterations, 32 if format_version >= _LONGER_KEY_SINCE else 16)


def _encrypt(entries: Mapping[str, str | bytes], key: bytes, salt: bytes, iv: bytes, *, typed: bool) -> bytes:
    # Imported lazily to save 10 MiB in an operator without clusters.
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    encoded = b"".join(_encode_entry(name, value, typed=typed) for name, value in sorted(entries.items()))
    return AESGCM(key).encrypt(iv, struct.pack(">i", len(entries)) + encoded, salt)


def _encode_entry(name: str, value: str | bytes, *, typed: bool) -> bytes:
    data = value.encode() if isinstance(value, str) else value
    kind = struct.pack(">H", 6) + b"STRING" if typed else b""
    return struct.pack(">H", len(name)) + name.encode("ascii") + kind + struct.pack(">i", len(data)) + data


def decode_keystore(file: bytes) -> dict[str, bytes] | None:
    """Return the entries of a keystore without a password, or None if the file is not one."""
    from cryptography.exceptions import InvalidTag
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    stream = io.BytesIO(file)
    try:
        _read_number(stream, ">I")  # the magic number
        _read_bytes(stream, ">B")  # the file name
        format_version = _read_number(stream, ">i")
        _read_number(stream, ">B")  # whether it has a password
        length = "<I" if format_version >= _LITTLE_ENDIAN_SINCE else ">I"
        data = io.BytesIO(_read_bytes(stream, length))
        salt, iv, sealed = (_read_bytes(data, length) for _ in range(3))
        encoded = AESGCM(_derive_key(salt, format_version)).decrypt(iv, sealed, salt)
        return _decode_entries(io.BytesIO(encoded), typed=format_version <= _LAST_TYPED_FORMAT)
    except struct.error, ValueError, InvalidTag:
        return None


def _decode_entries(stream: io.BytesIO, *, typed: bool) -> dict[str, bytes]:
    entries = {}
    for _ in range(_read_number(stream, ">i")):
        name = _read_bytes(stream, ">H").decode("ascii")
        if typed:
            _read_bytes(stream, ">H")
        entries[name] = _read_bytes(stream, ">I")
    return entries


def _read_number(stream: io.BytesIO, layout: str) -> int:
    return int(struct.unpack(layout, stream.read(struct.calcsize(layout)))[0])


def _read_bytes(stream: io.BytesIO, length_layout: str) -> bytes:
    return stream.read(_read_number(stream, length_layout))


def new_seed() -> str:
    """Generate an unguessable seed. Elasticsearch uses it as the default bootstrap password of `elastic`."""
    return "".join(secrets.choice(string.ascii_letters + string.digits) for _ in range(_SEED_LENGTH))
