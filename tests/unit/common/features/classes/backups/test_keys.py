"""The encryption keys of a namespace, as a Job's keyring uses them."""

import pytest
from pyrage import x25519

from common.features.classes.backups.keys import namespace_keys
from common.kube.objects import ObjectMeta, Secret
from common.storage.failure import Failure
from common.storage.streams.encryption import Keyring, encrypt

FIRST, SECOND = (f"# a comment\n{x25519.Identity.generate()}\n".encode() for _ in range(2))


def keys(root, namespace="team-a", existing=None):
    return namespace_keys(Secret(ObjectMeta(name="root", namespace="triad"), root), namespace, existing or {})


@pytest.fixture
def keyring(tmp_path_factory):
    def mount(data):
        folder = tmp_path_factory.mktemp("secret")
        for name, value in data.items():
            (folder / name).write_bytes(value)
        return Keyring(str(folder))

    return mount


@pytest.fixture
def backup(keyring):
    return b"".join(encrypt([b"data"], keyring(keys({"key.txt": FIRST}).data).recipients()))


def test_only_its_namespace_and_the_root_key_decrypt_a_backup(keyring, backup):
    assert keyring(keys({"key.txt": FIRST}).data).decrypt_bytes("a.age", backup) == b"data"
    assert keyring({"key.txt": FIRST}).decrypt_bytes("a.age", backup) == b"data"
    with pytest.raises(Failure, match="EncryptionKeyMissing"):
        keyring(keys({"key.txt": FIRST}, "team-ab").data).decrypt_bytes("a.age", backup)


def test_a_namespace_that_is_lost_after_a_rotation_gets_its_earlier_key(keyring, backup):
    rotated = keys({"key.txt": SECOND, "2026.txt": FIRST})
    assert keyring(rotated.data).decrypt_bytes("a.age", backup) == b"data"
    assert rotated.data["key.txt"] != keys({"key.txt": FIRST}).data["key.txt"]
    assert rotated.underivable == []


def test_a_key_whose_root_was_replaced_is_kept_and_reported(keyring, backup):
    replaced = keys({"key.txt": SECOND}, existing=keys({"key.txt": FIRST}).data)
    assert keyring(replaced.data).decrypt_bytes("a.age", backup) == b"data"
    (entry,) = replaced.underivable
    assert keys({"key.txt": SECOND}, existing=replaced.data) == replaced
    del replaced.data[entry]
    assert keys({"key.txt": SECOND}, existing=replaced.data).underivable == []


def test_no_root_key_reaches_the_namespace():
    delivered = b"".join(keys({"key.txt": SECOND, "2026.txt": FIRST}).data.values())
    assert not any(root.split()[-1] in delivered for root in (FIRST, SECOND))
    with pytest.raises(Failure, match="not a public key"):
        keys({"key.txt": SECOND, "recipients.txt": FIRST})


def test_a_secret_without_a_current_key_is_refused():
    with pytest.raises(Failure, match="needs the output of age-keygen"):
        keys({"key.txt": b"AGE-SECRET-KEY-1DAMAGED", "2026.txt": FIRST})


def test_the_key_of_a_namespace_never_changes():
    root = b"AGE-SECRET-KEY-15ZDQZXYN6ACE7Q3G2YL3U6FRYR8GMATEV9E269J43K6HQZLPJERSDSYTM9"
    assert "age1z4m6k509ycjzxl9pg9tjsm2mrtzc8d7d9mfh6ft0znyf8ejaxppqa9p6f7.txt" in keys({"key.txt": root}).data
