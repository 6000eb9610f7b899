"""Unusable keys in the Secret."""

import pytest
from pyrage.x25519 import Identity

from common.storage.failure import Failure
from common.storage.streams.encryption import Keyring, encrypt
from tests.support.storages import secret_folder


@pytest.mark.parametrize("damage", [lambda key: key[:-1], lambda key: key.replace("KEY-1", "KEY-PQ-1")])
def test_an_unusable_spare_key_affects_only_its_own_backups(tmp_path, damage):
    spare = Identity.generate()
    keyring = Keyring(secret_folder(tmp_path, key__txt=str(Identity.generate()), old__txt=damage(str(spare))))
    sealed = b"".join(encrypt([b"data"], keyring.recipients()))
    assert keyring.decrypt_bytes("a.age", sealed) == b"".join(keyring.decrypt("a.age", [sealed])) == b"data"
    with pytest.raises(Failure, match=r"^EncryptionKeyMissing: .* old\.txt .* is damaged") as raised:
        keyring.decrypt_bytes("a.age", b"".join(encrypt([b"data"], [str(spare.to_public())])))
    assert str(spare)[20:40] not in raised.value.message


def test_a_secret_without_the_current_key_does_not_turn_encryption_off(tmp_path):
    keyring = Keyring(secret_folder(tmp_path, old__txt=str(Identity.generate())))
    with pytest.raises(Failure, match=r"^EncryptionKeyMissing: .* no age key in key\.txt"):
        keyring.recipients()
