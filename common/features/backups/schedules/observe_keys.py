"""Identifies the encryption keys in a Secret, so that a backup stops counting when its key is removed."""

import hashlib
from collections.abc import Iterable, Iterator

from common.control.operator import World
from common.features.backups.api import StorageLocation
from common.features.backups.schedules.observation import EncryptionKeys
from common.kube.objects import Secret
from common.storage.secret_keys import CURRENT_KEY, IDENTITY_PREFIX


async def observe_encryption_keys(
    namespace: str, destinations: Iterable[StorageLocation], world: World
) -> dict[str, EncryptionKeys]:
    """Return the keys by the name of their Secret, for those that can be read."""
    keys = {}
    for name in {to.client_encryption.secret_name for to in destinations if to.client_encryption is not None}:
        found = world.find_secret(namespace, name)
        if found is None or world.secrets is None or (secret := await world.secrets.read(found.metadata)) is None:
            continue
        keys[name] = encryption_keys(secret)
    return keys


def encryption_keys(secret: Secret) -> EncryptionKeys:
    """Return the digests of the keys in a Secret."""
    return EncryptionKeys(
        current=next(_key_ids(secret.data.get(CURRENT_KEY, b"")), ""),
        decrypting=frozenset(key_id for file in secret.data.values() for key_id in _key_ids(file)),
    )


def _key_ids(file: bytes) -> Iterator[str]:
    """A key has 256 random bits, so its digest reveals nothing."""
    for line in map(bytes.strip, file.splitlines()):
        if line.startswith(IDENTITY_PREFIX.encode()):
            yield hashlib.sha256(line).hexdigest()[:12]
