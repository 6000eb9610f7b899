"""Carries out what is decided about users and roles: reads everything anew, writes down whom it makes, calls etcd.

Whom it is about to make is written down first: cut off in between, a user is at worst noted that was not made. Which
state of a Secret a password is of is written down after: at worst the same password is set twice.
"""

from __future__ import annotations

import base64
import secrets
from collections.abc import Mapping, Sequence

import msgspec

from common.control.operator import Key, World
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.objects import Body
from common.kube.resource import CONFIG_MAP, SECRET
from common.kube.secrets import Secret, read_secret, state_of
from common.resources.kind import CustomResource
from common.workload.owner import owner_reference
from etcd_operator.api.hub import hub_of
from etcd_operator.auth import api, notes
from etcd_operator.auth.calls import AuthCall, ChangeAuth, MakeRootPassword
from etcd_operator.auth.changes import (
    AddRole,
    AddUser,
    Change,
    DeleteRole,
    DeleteUser,
    Disable,
    Enable,
    Live,
    Made,
    SetPassword,
    changes,
)  # fmt: skip
from etcd_operator.auth.look import digest, made_of
from etcd_operator.auth.wish import Wanted, wanted
from etcd_operator.client import session
from etcd_operator.credentials import Credentials
from etcd_operator.objects import OPERATOR, auth_notes, password_secret
from etcd_operator.ownership import secret_owner

PASSWORD = "password"  # noqa: S105 - the key of a Secret
PASSWORD_BYTES = 24


class Registrar:
    """Does one call for one cluster."""

    def __init__(self, key: Key, resource: CustomResource, world: World, client: Client) -> None:
        self._key = key
        self._resource = resource
        self._world = world
        self._client = client
        self._owner = owner_reference(resource.kind.resource, resource.metadata)

    async def do(self, call: AuthCall, leader: str, credentials: Credentials | None) -> None:
        """Carry it out. Raises Conflict or client.Unanswered where it cannot be done now."""
        match call:
            case MakeRootPassword(secret=name):
                await self._make_root_password(name)
            case ChangeAuth():
                await self._change(leader, credentials)
            case _:
                raise TypeError(f"there is no call {type(call).__name__} about users")

    async def _make_root_password(self, name: str) -> None:
        if await read_secret(self._client, self._key.namespace, name) is not None:
            return
        value = base64.b64encode(secrets.token_urlsafe(PASSWORD_BYTES).encode()).decode()
        owner = secret_owner(self._resource, name)
        answer = await self._client.create(password_secret(self._key, owner, name, {PASSWORD: value}))
        store = self._world.store(SECRET)
        if store.decode is not None:
            store.put(store.decode(answer))

    async def _change(self, leader: str, credentials: Credentials | None) -> None:
        auth = hub_of(self._resource).spec.auth
        found = await self._client.get_as(CONFIG_MAP, self._key.namespace, notes.name_of(self._key.name), Body)
        made, _ = made_of(found)
        async with session(leader, credentials=credentials) as member:
            live = await api.read(member)
            made = known_again(made, live)
            if auth is None:
                todo: tuple[Change, ...] = (Disable(),) if made.enabled and live.enabled else ()
                wish, passwords, states, enabled = Wanted(users={}, roles={}), {}, {}, False
            else:
                wish, enabled = wanted(self._key.name, auth), auth.enabled
                passwords = await self._passwords(wish)
                states = {user: state_of(secret.metadata) for user, (secret, _) in passwords.items()}
                todo = changes(wish, live, made, states, enabled=enabled)
            made = _ahead(made, todo)
            await self._write(made, "")
            for change in todo:
                await api.make(member, change, lambda user: _text(passwords.get(user)))
            made = after(made, todo, states)
            revision = (await api.status(member)).revision
            await self._write(made, f"{digest(wish, states, enabled)} {revision}")

    async def _passwords(self, wish: Wanted) -> dict[str, tuple[Secret, bytes]]:
        found = {}
        for name, user in wish.users.items():
            if user.password is None:
                continue
            secret = await read_secret(self._client, self._key.namespace, user.password.name)
            value = secret.data.get(user.password.key) if secret is not None else None
            if secret is None or not value:
                raise Conflict(409, "Unmet", f"the Secret {user.password.name} has no {user.password.key}")
            found[name] = (secret, value)
        return found

    async def _write(self, made: Made, settled: str) -> None:
        manifest = auth_notes(self._key, self._owner, notes.name_of(self._key.name), notes.written(made, settled))
        answer = await self._client.apply(manifest, OPERATOR)
        store = self._world.store(CONFIG_MAP)
        if store.decode is not None:
            store.put(store.decode(answer))


def _text(password: tuple[Secret, bytes] | None) -> str | None:
    return None if password is None else password[1].decode(errors="replace")


def known_again(made: Made, live: Live) -> Made:
    """Who has the name of a former user now was made by somebody else."""
    there = live.users.keys()
    return msgspec.structs.replace(made, users=made.users & there, former=(made.former | made.users) - there)


def _ahead(made: Made, todo: Sequence[Change]) -> Made:
    users = {change.user for change in todo if isinstance(change, AddUser)}
    roles = {change.role for change in todo if isinstance(change, AddRole)}
    enabled = made.enabled or any(isinstance(change, Enable) for change in todo)
    return msgspec.structs.replace(made, users=made.users | users, roles=made.roles | roles, enabled=enabled)


def after(made: Made, todo: Sequence[Change], states: Mapping[str, str]) -> Made:
    """What is written down once all of it was done."""
    gone = {change.user for change in todo if isinstance(change, DeleteUser)}
    back = {change.user for change in todo if isinstance(change, AddUser)}
    set_ = {change.user for change in todo if isinstance(change, AddUser | SetPassword)}
    roles = {change.role for change in todo if isinstance(change, DeleteRole)}
    passwords = {user: state for user, state in made.passwords.items() if user not in gone}
    passwords |= {user: states[user] for user in set_ if user in states}
    disabled = any(isinstance(change, Disable) for change in todo)
    return Made(
        users=made.users - (gone - back),
        roles=made.roles - roles,
        passwords=passwords,
        enabled=made.enabled and not disabled,
        former=(made.former | gone) - back,
        was_enabled=made.was_enabled or disabled,
    )
