"""Derives the encryption keys of a namespace from the root keys of a class, so that none has to be stored."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import NamedTuple

from pyrage import IdentityError, RecipientError, x25519

from common.features.classes.backups.platform_secrets import unusable
from common.kube.objects import Secret
from common.storage.secret_keys import CURRENT_KEY, MORE_RECIPIENTS
from common.storage.streams.age_keys import derive_identity

_PURPOSE = "triad backups of namespace {}"
"""Stored backups depend on this text."""


class NamespaceKeys(NamedTuple):
    """The Secret of a destination's `clientEncryption`."""

    data: dict[str, bytes]
    underivable: list[str]
    """The entries whose root key is gone. They would be lost with the namespace."""


def namespace_keys(root: Secret, namespace: str, existing: Mapping[str, bytes]) -> NamespaceKeys:
    """Return the keys, with every key that the Secret already has. `namespace` is `Grant.folder_name`. Raises Failure.

    The root keys are recipients too, so `age` alone decrypts any backup with one of them.
    """

    def derived(values: Iterable[bytes]) -> dict[str, str]:
        roots = _identities(values).values()
        return _identities(derive_identity(one, _PURPOSE.format(namespace)).encode() for one in roots)

    current = [root.data.get(CURRENT_KEY, b"")]
    if not _identities(current):
        raise unusable(root, f"needs the output of age-keygen as {CURRENT_KEY}")
    derivable = derived(root.data.values())
    kept = _identities(existing.values()) | derivable
    data = {_entry(public): _file([identity]) for public, identity in kept.items()}
    data[CURRENT_KEY] = _file(derived(current).values())
    data[MORE_RECIPIENTS] = _file([*_identities(current), *_recipients(root)])
    return NamespaceKeys(data, sorted(_entry(public) for public in kept.keys() - derivable.keys()))


def _identities(values: Iterable[bytes]) -> dict[str, str]:
    """Return the private keys in these files, by their public keys."""
    found = {}
    for line in (line for value in values for line in _lines(value)):
        with suppress(IdentityError):
            identity = x25519.Identity.from_str(line)
            found[str(identity.to_public())] = str(identity)
    return found


def _recipients(root: Secret) -> list[str]:
    """Each line is checked, because a private key here would be copied to the namespace."""
    try:
        return [str(x25519.Recipient.from_str(line)) for line in _lines(root.data.get(MORE_RECIPIENTS, b""))]
    except RecipientError:
        raise unusable(root, f"has a line in {MORE_RECIPIENTS} that is not a public key") from None


def _lines(value: bytes) -> list[str]:
    lines = map(str.strip, value.decode("utf-8-sig", errors="replace").splitlines())
    return [line for line in lines if line and not line.startswith("#")]


def _entry(public_key: str) -> str:
    return f"{public_key}.txt"


def _file(lines: Iterable[str]) -> bytes:
    return "".join(f"{line}\n" for line in lines).encode()
