"""Combines the changes for `spec.auth` with those for the accounts of EtcdUser resources."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from common.sdk.users import is_generated
from etcd_operator.api.v1_security import Auth
from etcd_operator.auth.diff import diff_auth
from etcd_operator.auth.mistakes import without_mistakes
from etcd_operator.auth.observation import (
    RESTORED_PASSWORD_VERSION,
    ROOT,
    DesiredAuth,
    EtcdAccounts,
    LiveAuth,
    ManagedAuth,
    desired_auth,
)
from etcd_operator.cluster import calls
from etcd_operator.users.observation import EtcdAccount, desired_accounts, grants_digest

MAX_ACCOUNTS_PER_CALL = 25
"""Limits how many accounts one reconcile creates or changes, so that more urgent rules can run in between."""
_NOTHING_DESIRED = DesiredAuth(users={}, roles={})


class AuthGoal(Struct, frozen=True, kw_only=True):
    """What the users and roles of a cluster should be."""

    cluster: str
    auth: Auth | None
    accounts: EtcdAccounts
    guards_certificates: bool = False
    """True if authentication must stay enabled once the cluster has had accounts."""
    unreadable_passwords: frozenset[str] = frozenset()
    """The users in `spec.auth` whose password Secret or key is missing."""
    closed_to_clients: bool = False
    """True until the client Service opens, while the data may have passwords that were revoked since."""

    @property
    def enabled(self) -> bool:
        """Whether the spec asks for authentication."""
        return self.auth is not None and self.auth.enabled

    @property
    def declared(self) -> DesiredAuth:
        """The users and roles in `spec.auth`."""
        return _NOTHING_DESIRED if self.auth is None else desired_auth(self.cluster, without_mistakes(self.auth))

    @property
    def admitted(self) -> list[EtcdAccount]:
        """The accounts, except any whose name `spec.auth` has taken over."""
        taken = self.declared.names
        return [account for account in self.accounts.admitted if account.username not in taken]

    def existing_accounts(self, managed: ManagedAuth) -> frozenset[str]:
        """Return the names of the accounts that the operator has created."""
        return frozenset(filter(is_generated, managed.users | managed.roles)) - self.declared.names

    def revoked_accounts(self, managed: ManagedAuth) -> list[str]:
        """Return those whose resource is gone or no longer admitted, according to the caches."""
        names = self.existing_accounts(managed) - {account.username for account in self.accounts.admitted}
        return sorted(name for name in names if not self.accounts.is_unknown(name))

    def stays_enabled(self, managed: ManagedAuth) -> bool:
        """Whether authentication is kept on against the spec. Without it, any valid certificate has full access."""
        return not self.enabled and managed.enabled and managed.had_accounts and self.guards_certificates

    def disables(self, live: LiveAuth, managed: ManagedAuth) -> bool:
        """Whether authentication is to be turned off now."""
        return not self.enabled and live.enabled and managed.enabled and not self.stays_enabled(managed)


class AuthUpdate(Struct, frozen=True, kw_only=True):
    """The changes of one call."""

    changes: tuple[calls.AuthChange, ...]
    account_grants: Mapping[str, str]
    """The digest of each account's permissions after the changes."""
    complete: bool


def plan_update(
    goal: AuthGoal, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str], revoked: Collection[str]
) -> AuthUpdate:
    """Revoke accounts, apply `spec.auth`, and then apply the other accounts, which thus cannot hold up the rest."""
    changes = [*_revocations(live, managed, revoked), *_declared_changes(goal, live, managed, secrets)]
    grants = {name: live.roles.get(name, frozenset()) for name in goal.existing_accounts(managed).difference(revoked)}
    applied = (account for account in goal.admitted if goal.enabled or account.username in grants)
    outdated = [(account, found) for account in applied if (found := _account_changes(goal, account, live, managed))]
    for account, found in outdated[:MAX_ACCOUNTS_PER_CALL]:
        changes += found
        grants |= desired_accounts([account]).roles
    return AuthUpdate(
        changes=tuple(changes),
        account_grants={name: grants_digest(found) for name, found in grants.items()},
        complete=len(outdated) <= MAX_ACCOUNTS_PER_CALL,
    )


def _revocations(live: LiveAuth, managed: ManagedAuth, names: Collection[str]) -> tuple[calls.AuthChange, ...]:
    return diff_auth(_NOTHING_DESIRED, live, _limited_to(managed, names), {}, enabled=live.enabled)


def _declared_changes(
    goal: AuthGoal, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str]
) -> Iterator[calls.AuthChange]:
    if goal.auth is not None:
        others = _limited_to(managed, (managed.users | managed.roles) - goal.existing_accounts(managed))
        desired = _without_unreadable_passwords(goal, live, managed)
        yield from diff_auth(desired, live, others, secrets, enabled=goal.enabled or live.enabled)
    if goal.disables(live, managed):
        yield calls.DisableAuth()


def _without_unreadable_passwords(goal: AuthGoal, live: LiveAuth, managed: ManagedAuth) -> DesiredAuth:
    """A user whose password cannot be read is not created. One that exists keeps its login, and gets its roles.

    If its password came with recovered data, it may be a revoked one, so the user is deleted until its Secret is back.
    """
    declared = goal.declared
    users = dict(declared.users)
    for name in goal.unreadable_passwords:
        is_recovered = goal.closed_to_clients and managed.passwords.get(name) == RESTORED_PASSWORD_VERSION
        if name not in live.users or (is_recovered and name != ROOT):
            del users[name]
        elif name not in managed.passwords:
            users[name] = replace(users[name], password=None)
    return replace(declared, users=users)


def _account_changes(
    goal: AuthGoal, account: EtcdAccount, live: LiveAuth, managed: ManagedAuth
) -> tuple[calls.AuthChange, ...]:
    """An account whose password cannot be read keeps its login only in a running cluster.

    Before the cluster opens, the user is deleted until its Secret is back, so that the other users need not wait.
    """
    name = account.username
    desired = desired_accounts([account])
    if account.spec.has_password and not account.password_version:
        deletable = _limited_to(managed, [name] if goal.closed_to_clients else [])
        return diff_auth(replace(desired, users={}), live, deletable, {}, enabled=live.enabled)
    return diff_auth(
        desired, live, _limited_to(managed, [name]), {name: account.password_version}, enabled=live.enabled
    )


def _limited_to(managed: ManagedAuth, names: Collection[str]) -> ManagedAuth:
    return replace(managed, users=managed.users.intersection(names), roles=managed.roles.intersection(names))
