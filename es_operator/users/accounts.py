"""Decides which accounts go into the realm Secret, and keeps the record of revocations."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import partial

from msgspec.structs import replace

from common.sdk.users import Accounts
from es_operator.api.v1_user import ElasticsearchUserSpec
from es_operator.auth.objects import FileRealm
from es_operator.users.objects import account_bytes, realm_bytes
from es_operator.users.observation import Ledger, RealmAccount
from es_operator.users.policy import first_excess

MAX_REALM_BYTES = 900 * 1024  # a Secret holds 1 MiB, which leaves room for the rest of the ledger
MAX_DELETED_ACCOUNTS = 100


def requested_accounts(accounts: Accounts[ElasticsearchUserSpec], ledger: Ledger) -> dict[str, RealmAccount]:
    """Return the accounts that have a password, oldest first. What cannot be read stays as it is."""
    requested = {name: account for name, account in ledger.accounts.items() if accounts.is_unknown(name)}
    for account in accounts.admitted:
        previous = ledger.accounts.get(account.username)
        if version := account.password_version or (previous.password_version if previous else ""):
            requested[account.username] = RealmAccount(account.spec.permissions, version)
    return requested


def fitting_accounts(
    realm: FileRealm, requested: Mapping[str, RealmAccount], ledger: Ledger, *, opensearch: bool
) -> dict[str, RealmAccount]:
    """Return the accounts that fit into the realm Secret. No new or growing one displaces an existing one."""
    size = partial(account_bytes, opensearch=opensearch)
    existing = {}
    for name, account in requested.items():
        if (previous := ledger.accounts.get(name)) is None:
            continue
        if account == previous or size(name, account) <= size(name, previous):
            existing[name] = account
        elif not first_excess(previous.permissions, account.permissions):
            existing[name] = replace(account, permissions=previous.permissions)

    room = MAX_REALM_BYTES - realm_bytes(realm, opensearch=opensearch)
    fitting: dict[str, RealmAccount] = {}
    for name, account in (*existing.items(), *requested.items()):
        if fitting.get(name) == account:
            continue
        growth = size(name, account) - (size(name, fitting[name]) if name in fitting else 0)
        if growth <= room:
            fitting[name] = account
            room -= growth
    return fitting


def losing_access(ledger: Ledger, desired: Mapping[str, RealmAccount]) -> list[str]:
    """Return the existing accounts that are to be deleted, or to lose their password or a permission."""
    changed = ((name, account) for name, account in ledger.accounts.items() if desired.get(name) != account)
    return sorted(
        name
        for name, account in changed
        if name not in desired
        or account.password_version != desired[name].password_version
        or first_excess(account.permissions, desired[name].permissions)
    )


def next_ledger(
    ledger: Ledger, accounts: Mapping[str, RealmAccount], now: float, also_revoked: Collection[str] = ()
) -> Ledger:
    """Return the ledger once the realm has these accounts. `also_revoked` is what the accounts do not show."""
    losing = {*losing_access(ledger, accounts), *also_revoked}
    revoked = ledger.revoked | dict.fromkeys(losing, now)
    written = replace(ledger, accounts=dict(accounts))
    deleted = sorted((revoked[name], name) for name in revoked.keys() - written.usernames)
    for _, name in deleted[:-MAX_DELETED_ACCOUNTS]:
        del revoked[name]
    loaded = {name: time for name, time in ledger.loaded.items() if name in revoked and name not in losing}
    return replace(written, revoked=revoked, loaded=loaded)
