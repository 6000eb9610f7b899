"""Invalidates the API keys and tokens of revoked users, and reports on the cluster what is not revoked yet."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.control.verdict import failing, findings
from common.sdk import Plan, Reason, SpecFinding, Step, format_names
from common.users.identity import is_generated
from common.workload.manifests import json_digest
from es_operator.observation.auth import LoadUsers
from es_operator.observation.calls import WriteUsers
from es_operator.observation.cluster import Observation
from es_operator.observation.users import InvalidateCredentials
from es_operator.rules.auth import PROPAGATION_TIMEOUT_SECONDS
from es_operator.rules.user_accounts import losing_access

TOKEN_LIFETIME_SECONDS = 24 * 3600.0  # of a refresh token; a later restore brings back only expired ones
_CONDITION = "UsersAsAsked"


def invalidate_credentials(observed: Observation) -> Plan | None:
    """Invalidate what revoked users have created for themselves."""
    call = _due_invalidation(observed)
    if call is None:
        return None
    why = f"Invalidating the API keys and tokens of {format_names(_owners(call))}"
    return Plan((Step(call, why, alone=True, quiet=not _stale_key_owners(observed), healing=True),))


def _due_invalidation(observed: Observation) -> InvalidateCredentials | None:
    """Tokens are invalidated at once, again when no node accepts the password any more, and after each restore."""
    users = observed.auth.resources
    stale = _stale_key_owners(observed)
    recent = _recent_revocations(observed)
    propagated = sorted(name for name, time in recent.items() if observed.now > time + PROPAGATION_TIMEOUT_SECONDS)
    mark = json_digest((recent, propagated, users.issued.indices))
    if recent and users.issued.indices and mark != users.invalidated:
        deleted = recent.keys() - users.ledger.accounts.keys()  # by name, in case there are too many keys to list
        return InvalidateCredentials(tuple(sorted({*stale, *deleted})), tuple(sorted(recent)), mark)
    return InvalidateCredentials(stale) if stale else None


def _recent_revocations(observed: Observation) -> dict[str, float]:
    since = observed.now - TOKEN_LIFETIME_SECONDS - PROPAGATION_TIMEOUT_SECONDS
    return {name: time for name, time in observed.auth.resources.ledger.revoked.items() if time > since}


def _stale_key_owners(observed: Observation) -> tuple[str, ...]:
    """A restore can bring keys that no ledger knows. Only triad writes the file realm, so their owner's name tells."""
    users = observed.auth.resources
    known = {*users.ledger.accounts, *(account.username for account in users.accounts.admitted)}
    known.update(user.name for user in (observed.hub.auth.users if observed.hub.auth else ()))
    stale = []
    for name, created in sorted(users.issued.oldest_keys.items()):
        revoked = users.ledger.revoked.get(name)
        outdated = revoked is not None and created < revoked + PROPAGATION_TIMEOUT_SECONDS
        deleted = is_generated(name) and name not in known and not users.accounts.is_unknown(name)
        if outdated or deleted:
            stale.append(name)
    return tuple(stale)


def _owners(call: InvalidateCredentials) -> list[str]:
    return sorted({*call.key_owners, *call.token_owners})


def with_user_problems(observed: Observation, plan: Plan) -> Plan:
    """Report what the plan leaves undone for the user resources, in whatever state the cluster is."""
    found = [SpecFinding(reason.code, reason.message, error=False) for reason in _problems(observed, plan)]
    if not found or not plan.conditions:
        return plan
    found += findings([condition for condition in plan.conditions if condition.type == _CONDITION])
    others = (condition for condition in plan.conditions if condition.type != _CONDITION)
    return replace(plan, conditions=(*others, failing(_CONDITION, found)))


def _problems(observed: Observation, plan: Plan) -> Iterator[Reason]:
    users = observed.auth.resources
    if pending := sorted(set(_pending_revocations(observed, plan))):
        message = f"The previous access of {format_names(pending)} is not revoked yet. {_remedy(observed, plan)}"
        yield Reason("RevocationPending", message)
    if (
        users.issued.error
        and (users.ledger.revoked or (users.digest and observed.was_restored))
        and not observed.is_restoring
    ):
        message = f"Cannot check whether revoked users still have API keys: {users.issued.error}"
        yield Reason("ApiKeysUnchecked", f"{message}. Check the health of the .security index")
    if (unreadable := users.accounts.warning(users.ledger.accounts)) is not None:
        yield unreadable
    if users.overflow:
        message = f"Secret {observed.layout.secrets.users} has no room for {format_names(users.overflow)}"
        yield Reason("RealmFull", f"{message}. Delete users, or let them share roles of spec.auth.roles")


def _pending_revocations(observed: Observation, plan: Plan) -> Iterator[str]:
    users = observed.auth.resources
    planned = {type(one.action) for one in plan.steps}
    yield from users.denied_by_edit
    if WriteUsers not in planned:
        yield from losing_access(users.ledger, users.desired)
    if InvalidateCredentials not in planned and (call := _due_invalidation(observed)) is not None:
        yield from _owners(call)
    index = observed.auth.index
    loaded = index is None or (index.loaded is not None and index.loaded.digest == observed.auth.files_digest)
    if not loaded and planned.isdisjoint((LoadUsers, WriteUsers)):
        yield from users.ledger.revoked if observed.hub.paused else _recent_revocations(observed)


def _remedy(observed: Observation, plan: Plan) -> str:
    if observed.hub.paused:
        return "Unset spec.paused"
    if plan.rejects_spec or observed.auth.resources.denied_by_edit:
        return "Correct the rejected spec"
    return "The Progressing condition says what the operator waits for"
