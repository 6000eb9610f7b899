"""Example and property tests: from any state, the computed changes produce the desired users and roles."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from common.resources.fields import PasswordSource
from etcd_operator.api.v1_security import Auth, EtcdRole, EtcdUser, Permission
from etcd_operator.auth.act import managed_after_changes
from etcd_operator.auth.diff import diff_auth
from etcd_operator.auth.observation import (
    Grant,
    LiveAuth,
    ManagedAuth,
    decode_managed_auth,
    desired_auth,
    encode_managed_auth,
    managed_auth_after_restore,
    to_grant,
)
from etcd_operator.auth.ownership import refresh_managed_users
from etcd_operator.auth.rules import describe_change
from etcd_operator.cluster.calls import (
    AddRole,
    AddUser,
    AuthChange,
    DeleteRole,
    DeleteUser,
    DisableAuth,
    EnableAuth,
    GrantPermission,
    GrantRole,
    RevokePermission,
    RevokeRole,
    SetPassword,
)

ROOT_ONLY = LiveAuth(enabled=True, users={"root": frozenset({"root"})}, roles={"root": frozenset()})


def apply_changes(live: LiveAuth, todo: tuple[AuthChange, ...]) -> LiveAuth:  # noqa: C901 - one case per change
    """Apply the changes to a model of etcd's users and roles."""
    users = dict(live.users)
    roles = dict(live.roles)
    enabled = live.enabled
    for change in todo:
        match change:
            case AddRole(role=role):
                assert role not in roles
                roles[role] = frozenset()
            case GrantPermission(role=role, grant=one):
                kept = {g for g in roles[role] if (g.key, g.end) != (one.key, one.end)}
                roles[role] = frozenset(kept | {one})
            case RevokePermission(role=role, grant=one):
                assert one in roles[role]
                roles[role] -= {one}
            case AddUser(user=user):
                assert user not in users
                users[user] = frozenset()
            case SetPassword(user=user):
                assert user in users
            case GrantRole(user=user, role=role):
                assert role in roles, "etcd knows no such role"
                users[user] |= {role}
            case RevokeRole(user=user, role=role):
                users[user] -= {role}
            case DeleteUser(user=user):
                del users[user]
            case DeleteRole(role=role):
                del roles[role]
                users = {user: has - {role} for user, has in users.items()}
            case EnableAuth():
                assert "root" in users.get("root", ()), "etcd refuses without root"
                enabled = True
            case DisableAuth():
                enabled = False
    return LiveAuth(enabled=enabled, users=users, roles=roles)


@pytest.mark.parametrize(
    ("permissions", "access"),
    [(["Read", "Write"], "READWRITE"), (["Write", "ReadWrite"], "READWRITE"), (["Read", "Read"], "READ")],
)
def test_permissions_for_the_same_range_are_merged(permissions: list[Any], access: str) -> None:
    """etcd keeps only the last grant for a range, so read followed by write would be write only."""
    role = EtcdRole(name="ops", permissions=[Permission(access=one, key="/a", prefix=True) for one in permissions])
    assert [one.access for one in desired_auth("db", Auth(roles=[role])).roles["ops"]] == [access]


NAMES = st.sampled_from(["app", "ops", "web"])
GRANTS = st.builds(
    Permission,
    access=st.sampled_from(["Read", "Write", "ReadWrite"]),
    key=st.sampled_from(["/a", "/b"]),
    prefix=st.booleans(),
)


@st.composite
def auth_specs(draw: st.DrawFn) -> Auth:
    roles = draw(st.dictionaries(NAMES, st.lists(GRANTS, max_size=3, unique_by=lambda p: (p.key, p.prefix))))
    users = draw(st.dictionaries(NAMES, st.sets(st.sampled_from(sorted(roles))) if roles else st.just(set())))
    password = PasswordSource(name="s")
    return Auth(
        enabled=draw(st.booleans()),
        roles=[EtcdRole(name=name, permissions=permissions) for name, permissions in roles.items()],
        users=[
            EtcdUser(name=name, roles=sorted(has), password_secret=password if draw(st.booleans()) else None)
            for name, has in users.items()
        ],
    )


@given(auth_specs(), auth_specs())
def test_changes_converge_from_any_spec_to_any_other(before: Auth, after: Auth) -> None:
    live = LiveAuth()
    managed = ManagedAuth()
    for auth in (before, after):
        desired = desired_auth("db", auth)
        secrets = {name: "uid/1" for name, user in desired.users.items() if user.password is not None}
        todo = diff_auth(desired, live, managed, secrets, enabled=auth.enabled)
        live = apply_changes(live, todo)
        managed = ManagedAuth(
            users=frozenset(live.users), roles=frozenset(live.roles), passwords=secrets, enabled=live.enabled
        )
        assert live.enabled == auth.enabled
        assert live.users == {name: user.roles for name, user in desired.users.items()}
        assert live.roles == dict(desired.roles)
        assert diff_auth(desired, live, managed, secrets, enabled=auth.enabled) == ()


@given(auth_specs(), st.integers(0, 40))
def test_interrupted_changes_converge(auth: Auth, at: int) -> None:
    desired = desired_auth("db", auth)
    secrets = {name: "uid/1" for name, user in desired.users.items() if user.password is not None}
    todo = diff_auth(desired, LiveAuth(), ManagedAuth(), secrets, enabled=auth.enabled)
    managed = ManagedAuth(users=frozenset(desired.users), roles=frozenset(desired.roles))
    half = apply_changes(LiveAuth(), todo[:at])
    whole = apply_changes(half, diff_auth(desired, half, managed, secrets, enabled=auth.enabled))
    assert whole.users == {name: user.roles for name, user in desired.users.items()}


def test_auth_is_enabled_only_after_root_exists() -> None:
    auth = Auth(users=[EtcdUser(name="app", roles=["app"])], roles=[EtcdRole(name="app")])
    words = [
        describe_change(c) for c in diff_auth(desired_auth("db", auth), LiveAuth(), ManagedAuth(), {}, enabled=True)
    ]
    assert words[-1] == "Enable"
    assert words.index("AddRole app") < words.index("GiveRole app app")
    assert "GiveRole root root" in words


def test_only_managed_users_and_roles_are_deleted() -> None:
    live = msgspec.structs.replace(
        ROOT_ONLY, users={**ROOT_ONLY.users, "mine": frozenset(), "theirs": frozenset()},
        roles={**ROOT_ONLY.roles, "mine": frozenset(), "theirs": frozenset()},
    )  # fmt: skip
    managed = ManagedAuth(users=frozenset({"mine", "root"}), roles=frozenset({"mine", "root"}), enabled=True)
    assert diff_auth(desired_auth("db", Auth()), live, managed, {}, enabled=True) == (
        DeleteUser("mine"),
        DeleteRole("mine"),
    )


def test_user_deleted_after_a_snapshot_is_deleted_again_after_a_restore() -> None:
    """Otherwise a revoked user could log in again with the old password."""
    desired = desired_auth("db", Auth())
    then = msgspec.structs.replace(ROOT_ONLY, users={**ROOT_ONLY.users, "gone": frozenset()})
    managed = ManagedAuth(users=frozenset({"gone", "root"}), roles=frozenset({"root"}), enabled=True)
    managed = managed_after_changes(managed, diff_auth(desired, then, managed, {}, enabled=True), {})
    restored = managed_auth_after_restore(decode_managed_auth(encode_managed_auth(managed, "")))
    assert diff_auth(desired, then, refresh_managed_users(restored, then), {}, enabled=True) == (DeleteUser("gone"),)
    anothers = refresh_managed_users(refresh_managed_users(restored, ROOT_ONLY), then)
    assert diff_auth(desired, then, anothers, {}, enabled=True) == (), (
        "created manually after its deletion was observed"
    )


def test_auth_disabled_after_a_snapshot_is_disabled_again_after_a_restore() -> None:
    desired = desired_auth("db", Auth(enabled=False))
    managed = ManagedAuth(users=frozenset({"root"}), enabled=True)
    todo = diff_auth(desired, ROOT_ONLY, managed, {}, enabled=False)
    restored = managed_auth_after_restore(
        decode_managed_auth(encode_managed_auth(managed_after_changes(managed, todo, {}), ""))
    )
    assert diff_auth(desired, ROOT_ONLY, restored, {}, enabled=False) == (DisableAuth(),)


def test_password_is_updated_when_its_secret_changes() -> None:
    auth = Auth(users=[EtcdUser(name="app", password_secret=PasswordSource(name="s"))])
    live = msgspec.structs.replace(ROOT_ONLY, users={**ROOT_ONLY.users, "app": frozenset()})
    managed = ManagedAuth(users=frozenset({"app"}), passwords={"app": "uid/1"}, enabled=True)
    assert diff_auth(desired_auth("db", auth), live, managed, {"app": "uid/1"}, enabled=True) == ()
    assert diff_auth(desired_auth("db", auth), live, managed, {"app": "uid/2"}, enabled=True) == (SetPassword("app"),)


def test_passwordless_user_is_recreated_to_add_a_password() -> None:
    auth = Auth(users=[EtcdUser(name="app", password_secret=PasswordSource(name="s"))])
    live = msgspec.structs.replace(ROOT_ONLY, users={**ROOT_ONLY.users, "app": frozenset()})
    managed = ManagedAuth(users=frozenset({"app"}), enabled=True)
    todo = diff_auth(desired_auth("db", auth), live, managed, {"app": "uid/1"}, enabled=True)
    assert todo == (DeleteUser("app"), AddUser("app"))


def test_auth_is_disabled_only_if_the_operator_enabled_it() -> None:
    desired = desired_auth("db", Auth(enabled=False))
    assert DisableAuth() in diff_auth(desired, ROOT_ONLY, ManagedAuth(enabled=True), {}, enabled=False)
    assert DisableAuth() not in diff_auth(desired, ROOT_ONLY, ManagedAuth(), {}, enabled=False)


def test_key_ranges_are_encoded_as_in_etcd() -> None:
    assert to_grant(Permission(key="/app/", prefix=True, access="Read")) == Grant(b"/app/", b"/app0", "READ")
    assert to_grant(Permission(key="", prefix=True)) == Grant(b"\0", b"\0", "READWRITE")
    assert to_grant(Permission(key="a", range_end="c", access="Write")) == Grant(b"a", b"c", "WRITE")
    assert to_grant(Permission(key="ä", prefix=True)).end == "å".encode()


def test_managed_auth_state_round_trips() -> None:
    managed = ManagedAuth(
        users=frozenset({"a b", "c"}), roles=frozenset({"r"}), passwords={"a b": "uid/7"}, enabled=True
    )
    assert decode_managed_auth(encode_managed_auth(managed, "x 1")) == managed
    assert decode_managed_auth({}) == ManagedAuth()
