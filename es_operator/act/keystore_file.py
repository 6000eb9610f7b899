"""The file `elasticsearch.keystore`, as bytes.

Elasticsearch's own tool is a JVM that has to run beside every node, each time a key changes. The file is small and its
form has been the same since 6.8: a Lucene header and footer around entries that AES-GCM protects, with a key that is
derived from the password, which is empty here. Whoever may read the Secret that it comes in may read it anyway.
Sources: elasticsearch, common/settings/KeyStoreWrapper.java; lucene, codecs/CodecUtil.java.
"""

from __future__ import annotations

import hashlib
import secrets
import string
import struct
import zlib
from collections.abc import Mapping
from functools import lru_cache

SEED_ENTRY = "keystore.seed"
"""Without this entry a node writes the file anew when it starts."""
_SEED_LENGTH = 20
_MAGIC = 0x3FD76C17
_SALT_BYTES, _IV_BYTES = 64, 12
_LAST_TYPED_FORMAT, _LITTLE_ENDIAN_SINCE = 3, 5
_MORE_ITERATIONS_SINCE, _LONGER_KEY_SINCE = 6, 7


def encode_keystore(entries: Mapping[str, str | bytes], format_version: int, program: str = "elasticsearch") -> bytes:
    """A keystore without a password, as nodes of this format write it themselves. Among the entries is the seed.

    It says its own name, `<program>.keystore`, and is read under no other.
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
    """Derived once in a process: it takes a tenth of a second, and protects nothing without a password."""
    salt = secrets.token_bytes(_SALT_BYTES)
    iterations = 210_000 if format_version >= _MORE_ITERATIONS_SINCE else 10_000
    return salt, hashlib.pbkdf2_hmac("sha512", b"", salt, iterations, 32 if format_version >= _LONGER_KEY_SINCE else 16)


def _encrypt(entries: Mapping[str, str | bytes], key: bytes, salt: bytes, iv: bytes, *, typed: bool) -> bytes:
    # Imported here: 10 MiB that an operator without clusters need not pay.
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    plain = struct.pack(">i", len(entries)) + b"".join(
        _encode_entry(n, v, typed=typed) for n, v in sorted(entries.items())
    )
    return AESGCM(key).encrypt(iv, plain, salt)


def _encode_entry(name: str, value: str | bytes, *, typed: bool) -> bytes:
    data = value.encode() if isinstance(value, str) else value
    kind = struct.pack(">H", 6) + b"STRING" if typed else b""
    return struct.pack(">H", len(name)) + name.encode("ascii") + kind + struct.pack(">i", len(data)) + data


def new_seed() -> str:
    """Elasticsearch takes it for the first password of `elastic` where none is given: nobody may guess it."""
    return "".join(secrets.choice(string.ascii_letters + string.digits) for _ in range(_SEED_LENGTH))
