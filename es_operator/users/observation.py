"""The accounts of a cluster's ElasticsearchUser resources: those that it should have, and those that it has."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk.control import ServiceState
from common.sdk.forecast import InertCall
from common.sdk.resources import es_keys
from common.sdk.users import Accounts
from es_operator.api.user_permissions import Permissions
from es_operator.api.v1_user import ElasticsearchUserSpec

LEDGER_KEY = "accounts.json"
"""The key of the Ledger in the realm Secret. Only a cluster that has had an account or a revocation has it."""
ACCOUNTS_ANNOTATION = es_keys.ACCOUNTS
"""On a realm Secret with a ledger, the digest of its accounts."""
INVALIDATED_ANNOTATION = es_keys.INVALIDATED
"""On the realm Secret, the `mark` of the last completed InvalidateCredentials."""
PROPAGATION_TIMEOUT_SECONDS = 180.0  # the slowest kubelet delivers a changed Secret in half this time


class RealmAccount(Struct, rename="camel", frozen=True):
    """The account of one resource."""

    permissions: Permissions
    password_version: str


class Ledger(Struct, rename="camel", frozen=True, kw_only=True):
    """What the realm files were built from, by username. It is written together with them."""

    accounts: dict[str, RealmAccount] = {}
    revoked: dict[str, float] = {}
    """When a user was deleted, or last lost a password or a permission, in seconds since the epoch."""
    loaded: dict[str, float] = {}
    """By when every node had loaded a revocation, if the nodes have confirmed that."""
    hashed: dict[str, str] = {}
    """The password version of each user that is not a resource."""

    @property
    def usernames(self) -> set[str]:
        """The users that exist."""
        return self.accounts.keys() | self.hashed.keys()

    def cutoff(self, name: str) -> float:
        """Return until when a revoked user could create API keys and tokens with its previous access."""
        return self.loaded.get(name, self.revoked[name] + PROPAGATION_TIMEOUT_SECONDS)

    def propagating(self, now: float) -> list[str]:
        """Return the users whose previous access a node may still accept."""
        return sorted(name for name in self.revoked if now <= self.cutoff(name))


class InvalidateCredentials(InertCall, frozen=True):
    """Invalidate the API keys and tokens of these users, which keep the permissions that they were created with."""

    key_owners: tuple[str, ...]
    token_owners: tuple[str, ...] = ()
    mark: str = ""
    """Recorded afterwards, because tokens cannot be listed."""


class RecordLoadedRevocations(InertCall, frozen=True):
    """Record in the ledger that every node has loaded the revocations of these users."""

    users: tuple[str, ...]
    revision: str
    """The role by which the nodes have shown it."""


class IssuedCredentials(Struct, frozen=True, kw_only=True):
    """What Elasticsearch reports about API keys and tokens."""

    indices: tuple[str, ...] = ()
    """The UUIDs of the indices that store them. Restoring the feature state changes these."""
    oldest_keys: Mapping[str, float] = {}
    """When the oldest valid API key of each file realm user was created, in seconds since the epoch."""
    error: str = ""
    """Why the above may be incomplete."""
    complete: bool = False
    """Whether both were read."""
    revocations_loaded: bool = False
    """Whether every node has the realm files with the ledger's revocations. Asked only until that is recorded."""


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
    service: ServiceState = ServiceState.OPEN
    """The state of the Service through which the users connect."""
    restores_keys: bool = False
    """Whether a running restore replaces the index with the API keys."""
