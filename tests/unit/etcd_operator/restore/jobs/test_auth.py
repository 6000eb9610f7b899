"""Members must end up with the same auth store, however often their init containers ran."""

import os
from contextlib import suppress

import pytest

from etcd_operator.backup.jobs.snapshot_file import DIGEST_BYTES, BoltReader
from etcd_operator.restore.auth_reset import AuthReset
from etcd_operator.restore.jobs.auth import hash_root_password, reset_auth
from etcd_operator.restore.jobs.fetch import empty_snapshot

RESET = AuthReset(enable=True)


def database(file):
    file.write_bytes(empty_snapshot()[:-DIGEST_BYTES])
    return file


def contents(file):
    reader = BoltReader(lambda first, length: file.read_bytes()[first : first + length])
    return {name: dict(reader.items(name)) for name in reader.bucket_names()}


def test_only_the_auth_store_changes(tmp_path):
    file = database(tmp_path / "db")
    before = contents(file)
    reset_auth(file, RESET)
    assert [name for name in before if contents(file)[name] != before[name]] == [b"auth", b"authRoles", b"authUsers"]


@pytest.mark.parametrize("syncs", [0, 1, 2])
def test_repeated_reset_equals_a_single_one(tmp_path, monkeypatch, syncs):
    once = database(tmp_path / "once")
    reset_auth(once, RESET)
    repeated = database(tmp_path / "repeated")
    remaining = set(range(syncs))
    with monkeypatch.context() as patched, suppress(KeyError):
        patched.setattr(os, "fsync", lambda _: remaining.pop())
        reset_auth(repeated, RESET)
    reset_auth(repeated, RESET)
    assert contents(repeated) == contents(once)


def test_all_members_of_a_restore_get_the_same_root_password(tmp_path):
    first, second = database(tmp_path / "first"), database(tmp_path / "second")
    for file in (first, second, second):
        reset_auth(file, RESET, hash_root_password(b"secret", "restore"))
    assert contents(first) == contents(second)
    assert hash_root_password(b"secret", "restore") in contents(first)[b"authUsers"][b"root"]
