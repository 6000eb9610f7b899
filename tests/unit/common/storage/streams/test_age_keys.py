"""Identities that are derived from a root key."""

import hmac

import pyrage
import pytest
from pyrage import x25519

from common.storage.streams.age_keys import derive_identity, key_bytes

ROOT = "AGE-SECRET-KEY-10TP4H3NXMGTKFQN7UF55ZXGUEYDNJ8WW9FW5R2YFK579LXJWXWEQTASZHP"


def test_a_derived_identity_decrypts_only_what_was_encrypted_for_it():
    own, other = (x25519.Identity.from_str(derive_identity(ROOT, purpose)) for purpose in ("team-a", "team-ab"))
    sealed = pyrage.encrypt(b"data", [own.to_public()])
    assert pyrage.decrypt(sealed, [own]) == b"data"
    with pytest.raises(pyrage.DecryptError):
        pyrage.decrypt(sealed, [other, x25519.Identity.from_str(ROOT)])


def test_the_derivation_is_hkdf_sha256_without_a_salt():
    extracted = hmac.digest(bytes(32), key_bytes(ROOT), "sha256")
    assert key_bytes(derive_identity(ROOT, "team-a")) == hmac.digest(extracted, b"team-a\1", "sha256")


def test_age_accepts_the_checksum_of_every_identity():
    for number in range(200):
        derived = derive_identity(ROOT, str(number))
        assert str(x25519.Identity.from_str(derived)) == derived
