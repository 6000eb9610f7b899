"""Applies changes to etcd users and roles, based on a live read."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from common.sdk import CONFIG_MAP, SECRET, Client, Conflict, CustomResource, Key, Manifest, RawObject, Secret, World
from common.sdk.control import write_object
from common.sdk.kube import read_secret, require_owned, secret_version
from common.sdk.resources import etcd_keys
from common.sdk.users import is_generated
from common.sdk.workload import encode_data, owner_reference
from etcd_operator.api.hub import hub_of
from etcd_operator.auth import observation as auth_state
from etcd_operator.auth.login import decode_password_history, encode_password_history, password_text
from etcd_operator.auth.observe import accounts_digest, auth_digest, read_auth_config_map
from etcd_operator.auth.observe_watches import find_watched_pods
from etcd_operator.auth.ownership import resolve_ownership, with_record_updates
from etcd_operator.auth.revocation import revokes_reading
from etcd_operator.auth.update import AuthGoal, plan_update
from etcd_operator.client.auth import apply_auth_change, read_auth_state, read_auth_status
from etcd_operator.client.cluster import Session, session
from etcd_operator.cluster import calls
from etcd_operator.tls.observation import Credentials, ca_secret_name
from etcd_operator.users.act import confirm_revocations, delete_certificate, read_passwords
from etcd_operator.users.observation import desired_accounts
from etcd_operator.workload.names import OPERATOR
from etcd_operator.workload.objects import auth_config_map
from etcd_operator.workload.secrets import generated_secret

PASSWORD_KEY = "password"  # noqa: S105 - a Secret key, not a password
PASSWORD_BYTES = 24


class AuthExecutor:
    """Executes an authentication call for one cluster."""

    def __init__(
        self, key: Key, resource: CustomResource, world: World, client: Client, goal: AuthGoal | None = None
    ) -> None:
        """The default goal is `spec.auth` without any accounts."""
        self._spec = hub_of(resource).spec
        self._goal = goal or AuthGoal(cluster=key.name, auth=self._spec.auth, accounts=auth_state.NO_AUTH.accounts)
        self._key = key
        self._resource = resource
        self._world = world
        self._client = client
        self._owner = owner_reference(resource.kind.resource, resource.metadata)

    async def execute(
        self,
        call: calls.AuthCall,
        leader: str,
        credentials: Credentials | None,
        *,
        logs_in: bool = False,
        voters: Mapping[str, str] | None = None,
    ) -> None:
        """Execute the call. Raises Conflict or EtcdError if that is not possible now.

        `logs_in` means that the operator depends on the root password. `voters` has their pods' addresses by UID.
        """
        match call:
            case calls.CreateRootPassword(secret=name):
                await self._make_root_password(name)
            case calls.ChangeAuth():
                async with session(leader, credentials=credentials) as member:
                    await self._change(member, voters or {}, credentials, logs_in=logs_in)
            case _:
                raise TypeError(f"Unknown authentication call {type(call).__name__}")

    async def _make_root_password(self, name: str) -> None:
        if await read_secret(self._client, self._key.namespace, name) is not None:
            return
        manifest = self._secret(name, {PASSWORD_KEY: secrets.token_urlsafe(PASSWORD_BYTES)})
        self._world.remember(SECRET, await self._client.create(manifest))

    def _secret(self, name: str, data: Mapping[str, str | bytes]) -> Manifest:
        return generated_secret(self._key, self._resource, "Opaque", name, None, encode_data(data))

    async def _change(
        self, member: Session, voters: Mapping[str, str], credentials: Credentials | None, *, logs_in: bool
    ) -> None:
        """Record new users before creating them, and password versions afterwards, so that a retry is safe.

        Likewise, every voter is recorded before a revocation, and those without a watch are dropped after it.
        """
        accounts, texts = await read_passwords(self._goal.accounts, self._world)
        passwords, unreadable = await self._passwords(self._goal.declared)
        goal = replace(self._goal, accounts=accounts, unreadable_passwords=unreadable)
        texts |= {user: text for user, (_, text) in passwords.items()}
        states = {user: secret_version(secret.metadata) for user, (secret, _) in passwords.items()}
        live = await read_auth_state(member)
        if unreadable and not live.enabled:
            raise Conflict(409, "Unmet", f"the password of {min(unreadable)} is no longer in its Secret")
        managed = await self._read_managed(live)
        if logs_in and auth_state.ROOT in passwords:
            await self._remember_root_password(texts[auth_state.ROOT])
            if goal.enabled and live.enabled and auth_state.ROOT not in managed.passwords:
                managed = await _adopted(member, managed, texts[auth_state.ROOT], states[auth_state.ROOT])
        candidates = goal.revoked_accounts(managed)
        revoked, unconfirmed = await confirm_revocations(self._resource, candidates, self._world, self._client)
        update = plan_update(goal, live, managed, states, revoked)

        desired = goal.declared | desired_accounts(goal.admitted)
        requests = tuple(with_record_updates(update.changes, desired, live, managed))
        managed = _managed_before_changes(managed, update.changes)
        if revokes_reading(live, await _without_unchanged_passwords(member, live, update.changes, texts)):
            managed = replace(managed, watched_pods=managed.watched_pods.union(voters))
        await self._write(managed, "")
        for change in requests:
            await apply_auth_change(member, change, texts.get)

        versions = {account.username: account.password_version for account in goal.admitted if account.password_version}
        managed = managed_after_changes(managed, update.changes, versions | states)
        recorded = {uid: address for uid, address in voters.items() if uid in managed.watched_pods}
        managed = replace(managed, watched_pods=await find_watched_pods(recorded, credentials))
        digest = auth_digest(goal.declared, states, goal.enabled, logs_in=logs_in) + accounts_digest(accounts, managed)
        revision = (await read_auth_status(member)).revision
        settled = f"{digest} {revision}" if update.complete and unconfirmed is None else ""
        await self._write(replace(managed, account_grants=update.account_grants), settled)
        if self._spec.tls.issuer_ref is not None:
            for username in revoked:
                await delete_certificate(self._resource, username, self._client)
        if unconfirmed is not None:
            raise unconfirmed

    async def _read_managed(self, live: auth_state.LiveAuth) -> auth_state.ManagedAuth:
        name = auth_state.auth_config_map_name(self._key.name)
        cached, _ = read_auth_config_map(await self._client.get_as(CONFIG_MAP, self._key.namespace, name, RawObject))
        if self._goal.enabled and self._goal.admitted:
            cached = replace(cached, had_accounts=True)
        cached = await self._share_history_with_ca(cached)
        return resolve_ownership(cached, live, self._goal.declared, imported=self._spec.import_from is not None)

    async def _share_history_with_ca(self, managed: auth_state.ManagedAuth) -> auth_state.ManagedAuth:
        """Record on the CA that there were accounts, or learn it there: their certificates outlast the data."""
        name = ca_secret_name(self._key.name)
        owned = (secret.metadata for secret in self._world.owned(self._key, SECRET))
        ca = next((meta for meta in owned if meta.name == name), None)
        if ca is not None and etcd_keys.HAD_USERS in ca.annotations:
            return replace(managed, had_accounts=True)
        if ca is not None and managed.had_accounts:
            patch = {"metadata": {"uid": ca.uid, "annotations": {etcd_keys.HAD_USERS: "true"}}}
            self._world.remember(SECRET, await self._client.merge_patch(SECRET, self._key.namespace, name, patch))
        return managed

    async def _remember_root_password(self, password: str) -> None:
        """Store a password before etcd gets it. Only the previous password can set the next one."""
        name = auth_state.password_history_name(self._key.name)
        found = await read_secret(self._client, self._key.namespace, name)
        if found is not None:
            require_owned(self._secret(name, {}), found.metadata)
        earlier = decode_password_history(found.data) if found is not None else []
        if earlier[:1] == [password]:
            return
        manifest = self._secret(name, encode_password_history([password, *earlier]))
        await write_object(manifest, OPERATOR, self._world, self._client)

    async def _passwords(self, desired: auth_state.DesiredAuth) -> tuple[dict[str, tuple[Secret, str]], frozenset[str]]:
        """Return the Secret and password of each user, and the users for which there is none."""
        found = {}
        unreadable = set()
        for name, user in desired.users.items():
            if user.password is None:
                continue
            secret = await read_secret(self._client, self._key.namespace, user.password.name)
            value = secret.data.get(user.password.key) if secret is not None else None
            if secret is None or not value:
                unreadable.add(name)
            else:
                found[name] = (secret, password_text(value))
        return found, frozenset(unreadable)

    async def _write(self, managed: auth_state.ManagedAuth, settled: str) -> None:
        manifest = auth_config_map(self._key, self._owner, managed, settled)
        await write_object(manifest, OPERATOR, self._world, self._client)


async def _adopted(
    member: Session, managed: auth_state.ManagedAuth, root_password: str, version: str
) -> auth_state.ManagedAuth:
    """Take over the authentication that an imported cluster arrives with.

    A root password that already works is not set again, because any change invalidates the JWTs of all clients.
    """
    known = {auth_state.ROOT: version} if await member.accepts(auth_state.ROOT, root_password) else {}
    return replace(managed, enabled=True, passwords={**managed.passwords, **known})


async def _without_unchanged_passwords(
    member: Session, live: auth_state.LiveAuth, changes: Sequence[calls.AuthChange], passwords: Mapping[str, str]
) -> list[calls.AuthChange]:
    """A password is also set after a recreation, or if only the metadata of its Secret has changed."""

    async def is_unchanged(change: calls.AuthChange) -> bool:
        if not live.enabled or not isinstance(change, calls.SetPassword):
            return False
        return await member.accepts(change.user, passwords.get(change.user, ""))

    return [change for change in changes if not await is_unchanged(change)]


def _managed_before_changes(
    managed: auth_state.ManagedAuth, changes: Sequence[calls.AuthChange]
) -> auth_state.ManagedAuth:
    users = {change.user for change in changes if isinstance(change, calls.AddUser)}
    roles = {change.role for change in changes if isinstance(change, calls.AddRole)}
    enabled = managed.enabled or any(isinstance(change, calls.EnableAuth) for change in changes)
    return replace(managed, users=managed.users | users, roles=managed.roles | roles, enabled=enabled)


def managed_after_changes(
    managed: auth_state.ManagedAuth, changes: Sequence[calls.AuthChange], states: Mapping[str, str]
) -> auth_state.ManagedAuth:
    """Return the state to persist once all changes have been applied.

    Accounts are not kept as former users, because all data that has one also has the ownership record.
    """
    gone = {change.user for change in changes if isinstance(change, calls.DeleteUser)}
    back = {change.user for change in changes if isinstance(change, calls.AddUser)}
    set_ = {change.user for change in changes if isinstance(change, calls.AddUser | calls.SetPassword)}
    roles = {change.role for change in changes if isinstance(change, calls.DeleteRole)}
    passwords = {user: state for user, state in managed.passwords.items() if user not in gone}
    passwords |= {user: states[user] for user in set_ if user in states}
    disabled = any(isinstance(change, calls.DisableAuth) for change in changes)
    return replace(
        managed,
        users=managed.users - (gone - back),
        roles=managed.roles - roles,
        passwords=passwords,
        enabled=managed.enabled and not disabled,
        former=frozenset(name for name in (managed.former | gone) - back if not is_generated(name)),
        was_enabled=managed.was_enabled or disabled,
    )
