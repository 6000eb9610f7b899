"""Changes the users of a restored database that etcd has not opened yet.

Only the three small buckets of the auth store are written, after the last page, so the time does not depend on the
size of the data. Sources: etcd server/storage/schema (auth.go, auth_users.go, auth_roles.go) and server/auth/store.go.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from aetcd import rpc
lazy import bcrypt

from etcd_operator.auth.login import password_text
from etcd_operator.auth.observation import ROOT, Grant
from etcd_operator.auth.record import COMPLETE, ENABLED, RECORD_ROLE, USER, names_in
from etcd_operator.backup.jobs.snapshot_file import BoltReader, translate_format_errors
from etcd_operator.restore.auth_reset import AuthReset
from etcd_operator.restore.jobs.replay.bolt_writer import TreeWriter

_STATUS = b"auth"
_USERS = b"authUsers"
_ROLES = b"authRoles"
_ENABLED_KEY = b"authEnabled"
_REVISION_KEY = b"authRevision"
_TRUE = b"\x01"
_ROOT = ROOT.encode()
_RECORD_ROLE = RECORD_ROLE.encode()
_BCRYPT_COST = 4  # the minimum; a random password needs no slow hash
_ETCD_BCRYPT_COST = 10
_BCRYPT_MAX_BYTES = 72
_AuthStore = dict[bytes, dict[bytes, bytes]]


def reset_auth(database: Path, reset: AuthReset, root_hash: bytes = b"") -> None:
    """Change the database in place. This is safe to interrupt, and repeating it changes nothing."""
    with _edit_auth_store(database) as store:
        _revoke(store, reset)
        if reset.enable and store[_STATUS].get(_ENABLED_KEY) != _TRUE:
            _enable(store)
        if root_hash:
            _set_root_hash(store, root_hash)


def hash_root_password(password: bytes, restore_id: str) -> bytes:
    """Return the same hash for every member of one restore."""
    salt = f"$2b${_ETCD_BCRYPT_COST}${hashlib.sha256(restore_id.encode()).hexdigest()[:21]}."
    return bcrypt.hashpw(password_text(password).encode()[:_BCRYPT_MAX_BYTES], salt.encode())


def set_root_password(database: Path, password: str) -> None:
    """Let root log in with a random password, if the database has authentication enabled."""
    with _edit_auth_store(database) as store:
        if store[_STATUS].get(_ENABLED_KEY) == _TRUE:
            _set_root_hash(store, bcrypt.hashpw(password.encode(), bcrypt.gensalt(_BCRYPT_COST)))


def _set_root_hash(store: _AuthStore, hashed: bytes) -> None:
    root = rpc.User.FromString(store[_USERS].get(_ROOT, b""))
    root.password = hashed
    root.options.no_password = False
    store[_USERS][_ROOT] = root.SerializeToString()


@contextmanager
def _edit_auth_store(database: Path) -> Iterator[_AuthStore]:
    with database.open("r+b") as file, translate_format_errors():
        reader = BoltReader(lambda first, length: os.pread(file.fileno(), length, first))
        buckets = reader.bucket_headers()
        before = {name: dict(reader.items(name)) if name in buckets else {} for name in (_STATUS, _USERS, _ROLES)}
        store = {name: dict(items) for name, items in before.items()}
        yield store
        if store == before:
            return
        revision = int.from_bytes(store[_STATUS].get(_REVISION_KEY, b""))
        store[_STATUS][_REVISION_KEY] = (revision + 1).to_bytes(8)
        writer = TreeWriter(file, reader.page_bytes, reader.pages)
        writer.replace_buckets(buckets, {name: sorted(items.items()) for name, items in store.items()})


def _revoke(store: _AuthStore, reset: AuthReset) -> None:
    role = rpc.Role.FromString(store[_ROLES].get(_RECORD_ROLE, b""))
    record = frozenset(Grant(entry.key, entry.range_end, "READ") for entry in role.keyPermission)
    created = names_in(record, USER) if COMPLETE in record else reset.unrecorded
    for name in set(created) - {ROOT, *reset.keep}:
        store[_USERS].pop(name.encode(), None)
    if ROOT not in reset.keep and _ROOT in store[_USERS]:
        root = rpc.User.FromString(store[_USERS][_ROOT])
        root.password = b""  # no password matches an empty hash
        store[_USERS][_ROOT] = root.SerializeToString()


def _enable(store: _AuthStore) -> None:
    """Also record that the operator enabled it. etcd expects the roles and the permissions to be sorted."""
    store[_STATUS][_ENABLED_KEY] = _TRUE
    root = rpc.User.FromString(store[_USERS].get(_ROOT, b""))
    root.name = _ROOT
    root.roles[:] = sorted({*root.roles, ROOT})
    root.options.SetInParent()
    store[_USERS][_ROOT] = root.SerializeToString()
    role = rpc.Role.FromString(store[_ROLES].get(_RECORD_ROLE, b""))
    role.name = _RECORD_ROLE
    if all(entry.key != ENABLED.key for entry in role.keyPermission):
        role.keyPermission.add(key=ENABLED.key)
        role.keyPermission.sort(key=lambda entry: entry.key)
    store[_ROLES][_RECORD_ROLE] = role.SerializeToString()
