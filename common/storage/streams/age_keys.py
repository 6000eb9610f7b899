"""Converts age's X25519 keys to and from their bytes, which pyrage cannot, and derives an identity from another.

Source: the age specification (c2sp.org/age), "The X25519 recipient type", and BIP 173 for the checksum.
"""

from __future__ import annotations

from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from common.storage.secret_keys import IDENTITY_PREFIX

_KEY_BYTES = 32
_ALPHABET = "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L"
_CHECKSUM_LENGTH = 6
_GENERATORS = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)


def derive_identity(root: str, purpose: str) -> str:
    """Return an identity that reveals neither `root` nor the one for another purpose.

    Stored backups depend on the result, so it must never change.
    """
    return _encode(HKDF(SHA256(), _KEY_BYTES, salt=None, info=purpose.encode()).derive(key_bytes(root)))


def key_bytes(key: str) -> bytes:
    """Return the bytes of an identity or a recipient whose checksum pyrage has verified."""
    characters = key.upper().rpartition("1")[2][:-_CHECKSUM_LENGTH]
    bits = "".join(f"{_ALPHABET.index(character):05b}" for character in characters)
    return int(bits[: 8 * _KEY_BYTES], 2).to_bytes(_KEY_BYTES)


def _encode(key: bytes) -> str:
    groups = _five_bit_groups(int.from_bytes(key) << 4, 52)  # 256 bits, padded to 260
    prefix = IDENTITY_PREFIX.lower().encode()
    checked = [*(byte >> 5 for byte in prefix), 0, *(byte & 31 for byte in prefix), *groups]
    checksum = _five_bit_groups(_remainder(checked + [0] * _CHECKSUM_LENGTH) ^ 1, _CHECKSUM_LENGTH)
    return f"{IDENTITY_PREFIX}1{''.join(_ALPHABET[group] for group in groups + checksum)}"


def _five_bit_groups(number: int, count: int) -> list[int]:
    return [(number >> 5 * position) & 31 for position in reversed(range(count))]


def _remainder(groups: list[int]) -> int:
    remainder = 1
    for group in groups:
        overflow, remainder = divmod(remainder << 5 | group, 1 << 30)
        for bit, generator in enumerate(_GENERATORS):
            if overflow >> bit & 1:
                remainder ^= generator
    return remainder
