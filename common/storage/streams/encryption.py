"""Client-side encryption in the age format, with the keys of a mounted Secret.

An object is encrypted if its key ends with `.age`. The libraries are imported lazily, because most destinations have
no keys.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING

from common.storage.failure import CHECKSUM_MISMATCH, KEY_INVALID, KEY_MISSING, Failure
from common.storage.runtime.mounted_secret import MountedSecret
from common.storage.secret_keys import CURRENT_KEY, IDENTITY_PREFIX, MORE_RECIPIENTS
lazy from common.storage.streams import age_format

if TYPE_CHECKING:
    from pyrage import x25519

ENCRYPTED_SUFFIX = ".age"
ReadRange = Callable[[int, int], bytes]
"""Reads a file, given an offset and a length."""


class Keyring:
    """The keys in a Secret. Each call reads the files again, so a rotation needs no restart."""

    def __init__(self, directory: str) -> None:
        self._secret = MountedSecret(directory)

    def recipients(self) -> tuple[str, ...]:
        """Return the public keys for new objects; none if encryption is off. Raises Failure."""
        if not self._secret.directory:
            return ()
        from pyrage import RecipientError, x25519

        identities, invalid = self._identities([CURRENT_KEY])
        if invalid:
            raise Failure(KEY_INVALID, _describe_invalid(invalid))
        current = [str(identity.to_public()) for identity in identities]
        if not current:
            remedy = "create it with age-keygen"
            raise Failure(KEY_MISSING, f"The Secret in clientEncryption has no age key in {CURRENT_KEY}; {remedy}")
        lines = (line for line in self._lines(MORE_RECIPIENTS) if line and not line.startswith("#"))
        try:
            more = [str(x25519.Recipient.from_str(line)) for line in lines]
        except RecipientError:
            problem = f"{MORE_RECIPIENTS} in the Secret in clientEncryption has a line that is not a public key"
            raise Failure(KEY_INVALID, f"{problem}; use the output of age-keygen -y") from None
        return tuple(dict.fromkeys((*current, *more)))

    def decrypt(self, key: str, chunks: Iterable[bytes]) -> Iterable[bytes]:
        """Yield an object's plaintext, each part after it is authenticated. Raises Failure, also if it is truncated."""
        return self._decrypt(key, chunks) if key.endswith(ENCRYPTED_SUFFIX) else chunks

    def decrypt_bytes(self, key: str, body: bytes) -> bytes:
        """Like `decrypt`, for a small object."""
        return b"".join(self.decrypt(key, [body]))

    def decrypt_ranges(self, key: str, read: ReadRange) -> ReadRange:
        """Return a function that reads parts of an object's plaintext. Both raise Failure."""
        if not key.endswith(ENCRYPTED_SUFFIX):
            return read
        with self._decrypting(key) as identities:
            return _reporting_damage(key)(age_format.read_ranges(read, identities))

    def _decrypt(self, key: str, chunks: Iterable[bytes]) -> Iterator[bytes]:
        with self._decrypting(key) as identities:
            yield from age_format.decrypt(chunks, identities)

    @contextmanager
    def _decrypting(self, key: str) -> Iterator[list[str]]:
        if not self._secret.directory:
            remedy = "set the destination's clientEncryption.secretName to the Secret with its key"
            raise Failure(KEY_MISSING, f"{key} is encrypted; {remedy}")
        identities, invalid = self._identities(self._secret.names())
        try:
            with _reporting_damage(key):
                yield list(map(str, identities))
        except age_format.NoMatchingKey:
            tried = ", ".join(str(identity.to_public()) for identity in identities[:5]) or "none"
            problem = f"No key in the Secret in clientEncryption decrypts {key} (it has {tried})"
            message = f"{problem}; add the key that was current when it was written"
            if invalid:
                message += f". {_describe_invalid(invalid)}"
            raise Failure(KEY_INVALID if CURRENT_KEY in invalid else KEY_MISSING, message) from None

    def _identities(self, names: Iterable[str]) -> tuple[list[x25519.Identity], list[str]]:
        """Return the usable keys in these files, and the file of each unusable one."""
        from pyrage import IdentityError, x25519

        identities = []
        invalid = []
        for name in names:
            for line in self._lines(name):
                if not line.startswith(IDENTITY_PREFIX):
                    continue
                try:
                    identities.append(x25519.Identity.from_str(line))
                except IdentityError:
                    invalid.append(name)
        return identities, invalid

    def _lines(self, name: str) -> list[str]:
        return [line.strip() for line in self._secret.text(name).splitlines()]


@contextmanager
def _reporting_damage(key: str) -> Iterator[None]:
    try:
        yield
    except age_format.Damaged:
        raise Failure(CHECKSUM_MISMATCH, f"{key} is truncated or altered, and cannot be decrypted") from None


def _describe_invalid(names: Sequence[str]) -> str:
    problem = f"{names[0]} in the Secret in clientEncryption has a key that is damaged or not of type X25519"
    return f"{problem}; use the output of age-keygen, without -pq"


def key_suffix(recipients: Sequence[str]) -> str:
    """Return the suffix of the key of an object for these recipients."""
    return ENCRYPTED_SUFFIX if recipients else ""


def encrypt(chunks: Iterable[bytes], recipients: Sequence[str]) -> Iterable[bytes]:
    """Encrypt a stream, unless there are no recipients. An error of the stream is raised before the last chunk."""
    return age_format.encrypt(chunks, recipients) if recipients else chunks
