"""The accounts of a cluster's ElasticsearchUser resources: those that it should have, and those that it has."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.keys import es_keys
from common.sdk import Call
from common.users.observation import Accounts
from es_operator.api.user_permissions import Permissions
from es_operator.api.v1_user import ElasticsearchUserSpec

LEDGER_KEY = "accounts.json"
"""The key of the Ledger in the realm Secret. Only a cluster that has had an account has it."""
ACCOUNTS_ANNOTATION = es_keys.ACCOUNTS
"""On a realm Secret with a ledger, the digest of its accounts."""
INVALIDATED_ANNOTATION = es_keys.INVALIDATED
"""On the realm Secret, the `mark` of the last completed InvalidateCredentials."""


class RealmAccount(Struct, rename="camel", frozen=True):
    """The account of one resource."""

    permissions: Permissions
    password_version: str


class Ledger(Struct, rename="camel", frozen=True, kw_only=True):
    """What the realm files were built from, by username. It is written together with them."""

    accounts: dict[str, RealmAccount] = {}
    revoked: dict[str, float] = {}
    """When an account was deleted or last lost a permission, in seconds since the epoch."""
    hashed: dict[str, str] = {}
    """The password version of each user that is not a resource."""


class InvalidateCredentials(Call, frozen=True):
    """Invalidate the API keys and tokens of these users, which keep the permissions that they were created with."""

    key_owners: tuple[str, ...]
    token_owners: tuple[str, ...] = ()
    mark: str = ""
    """Recorded afterwards, because tokens cannot be listed."""


class IssuedCredentials(Struct, frozen=True, kw_only=True):
    """What Elasticsearch reports about API keys and tokens."""

    indices: tuple[str, ...] = ()
    """The UUIDs of the indices that store them. Restoring the feature state changes these."""
    oldest_keys: Mapping[str, float] = {}
    """When the oldest valid API key of each file realm user was created, in seconds since the epoch."""
    error: str = ""
    """Why the above may be incomplete."""


class UserResources(Struct, frozen=True, kw_only=True):
    """The user resources of one cluster."""

    accounts: Accounts[ElasticsearchUserSpec] = Accounts()
    desired: Mapping[str, RealmAccount] = {}
    overflow: tuple[str, ...] = ()
    """The usernames whose permissions do not fit into the realm Secret."""
    ledger: Ledger = Ledger()
    digest: str = ""
    """That of the accounts in the realm Secret; empty if it never had any."""
    invalidated: str = ""
    issued: IssuedCredentials = IssuedCredentials()
    denied_by_edit: tuple[str, ...] = ()
    """The usernames that a rejected edit of the cluster no longer allows."""
