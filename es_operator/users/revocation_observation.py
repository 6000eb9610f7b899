"""Which API keys and tokens have yet to be invalidated, and whether clients must wait for that."""

from __future__ import annotations

from collections.abc import Iterable

from common.sdk.control import ServiceState
from common.sdk.users import is_generated
from common.sdk.workload import json_digest
from es_operator.api.snapshots import ALL_FEATURE_STATES
from es_operator.cluster.observation import Observation
from es_operator.users.observation import InvalidateCredentials

TOKEN_LIFETIME_SECONDS = 24 * 3600.0  # of a refresh token; a later restore brings back only expired ones


def due_invalidation(observed: Observation) -> InvalidateCredentials | None:
    """Tokens are invalidated at once, again when no node accepts the password any more, and after each restore."""
    users = observed.auth.resources
    ledger = users.ledger
    stale = stale_key_owners(observed)
    recent = recent_revocations(observed)
    propagated = sorted(recent.keys() - ledger.propagating(observed.now))
    mark = json_digest((recent, propagated, users.issued.indices))
    if recent and users.issued.indices and mark != users.invalidated:
        deleted = recent.keys() - ledger.usernames  # by name, in case there are too many keys to list
        return InvalidateCredentials(tuple(sorted({*stale, *deleted})), tuple(sorted(recent)), mark)
    return InvalidateCredentials(stale) if stale else None


def recent_revocations(observed: Observation) -> dict[str, float]:
    """Return the revocations whose tokens may not have expired."""
    ledger = observed.auth.resources.ledger
    since = observed.now - TOKEN_LIFETIME_SECONDS
    return {name: time for name, time in ledger.revoked.items() if ledger.cutoff(name) > since}


def stale_key_owners(observed: Observation) -> tuple[str, ...]:
    """A restore can bring keys that no ledger knows. Only triad writes the file realm, so their owner's name tells."""
    users = observed.auth.resources
    known = {*users.ledger.accounts, *(account.username for account in users.accounts.admitted)}
    known.update(user.name for user in (observed.hub.auth.users if observed.hub.auth else ()))
    stale = []
    for name, created in sorted(users.issued.oldest_keys.items()):
        outdated = name in users.ledger.revoked and created < users.ledger.cutoff(name)
        deleted = is_generated(name) and name not in known and not users.accounts.is_unknown(name)
        if outdated or deleted:
            stale.append(name)
    return tuple(stale)


def may_have_revoked_keys(observed: Observation) -> bool:
    """Whether the cluster has revoked a user, or has the data of a cluster that may have."""
    has_earlier_data = observed.was_restored or observed.environment.has_retained_volumes
    return bool(observed.auth.resources.ledger.revoked) or has_earlier_data


def replaces_api_keys(feature_states: Iterable[str]) -> bool:
    """Whether a restore of these feature states replaces the security index of a running cluster."""
    return any(name.lower() in ("security", ALL_FEATURE_STATES) for name in feature_states)


def awaits_revocation(observed: Observation) -> bool:
    """Whether clients must stay away, because the indices may hold credentials that have been revoked.

    A cluster that serves clients is closed only for a hibernation, or while a restore replaces its API keys.
    """
    users = observed.auth.resources
    if not observed.tls.config.secured or observed.environment.offline or observed.taking_over:
        return False
    if observed.operations.hibernation.stopped or (users.restores_keys and users.ledger.revoked):
        return True
    is_starting = users.service is ServiceState.CLOSED or (users.service is ServiceState.MISSING and not observed.ready)
    return is_starting and not _is_revocation_complete(observed)


def _is_revocation_complete(observed: Observation) -> bool:
    auth = observed.auth
    users = auth.resources
    changed = any(users.desired.get(name) != account for name, account in users.ledger.accounts.items())
    if changed or auth.missing_passwords or auth.desired_digest != auth.current_digest:
        return False
    if observed.hub.distribution == "opensearch":
        return auth.is_in_security_index
    if observed.is_restoring and users.ledger.revoked:  # its Job can outlive the resource that says what it restores
        return False
    return not may_have_revoked_keys(observed) or (users.issued.complete and due_invalidation(observed) is None)
