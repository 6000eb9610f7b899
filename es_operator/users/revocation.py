"""Invalidates the API keys and tokens of revoked users, and reports on the cluster what is not revoked yet."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.sdk import Condition, Plan, Reason, SpecFinding, Step, format_names, wait
from common.sdk.control import SERVICE_CLOSED, condition_findings, failing_condition
from common.sdk.engine import Outcome, State, combine
from es_operator.auth.observation import LoadUsers
from es_operator.auth.rules import PASSWORD_POLL_SECONDS
from es_operator.cluster.calls import WriteUsers
from es_operator.cluster.observation import Observation
from es_operator.users.accounts import losing_access
from es_operator.users.objects import revocations_role
from es_operator.users.observation import InvalidateCredentials, RecordLoadedRevocations
from es_operator.users.revocation_observation import (
    awaits_revocation,
    due_invalidation,
    may_have_revoked_keys,
    recent_revocations,
    stale_key_owners,
)

CLOSED_POLL_SECONDS = 5.0  # no watch reports that the security index has started
_CONDITION = "UsersAsAsked"


def invalidate_credentials(observed: Observation) -> Plan | None:
    """Invalidate what revoked users have created for themselves, until no node lets them create more."""
    plans = [plan for rule in (_invalidate, _await_nodes, _poll_while_closed) if (plan := rule(observed)) is not None]
    return combine(*plans) if plans else None


def _invalidate(observed: Observation) -> Plan | None:
    call = due_invalidation(observed)
    if call is None:
        return None
    why = f"Invalidating the API keys and tokens of {format_names(_owners(call))}"
    return Plan((Step(call, why, alone=True, quiet=not stale_key_owners(observed), healing=True),))


def _await_nodes(observed: Observation) -> Plan | None:
    """A key from a new password looks like one from the previous password, so the time with both is kept short."""
    users = observed.auth.resources
    propagating = users.ledger.propagating(observed.now)
    if not propagating or not users.issued.complete:
        return None
    if users.issued.revocations_loaded:
        call = RecordLoadedRevocations(tuple(propagating), revocations_role(users.ledger))
        return Plan((Step(call, "Recording that every node has loaded the changed users", quiet=True, healing=True),))
    message = f"Waiting for every node to stop accepting the previous access of {format_names(propagating)}"
    return wait("PasswordSpreads", message, PASSWORD_POLL_SECONDS)


def _poll_while_closed(observed: Observation) -> Plan | None:
    is_waiting = observed.cluster is not None and awaits_revocation(observed)
    return Plan(requeue_after=CLOSED_POLL_SECONDS) if is_waiting else None


def closed_for_revocation(observed: Observation) -> Condition | None:
    """Return Available for a cluster whose clients wait for a revocation."""
    if not awaits_revocation(observed):
        return None
    users = observed.auth.resources
    message = f"Service {observed.layout.http_service} is closed to clients until revoked credentials are gone"
    if users.restores_keys:
        message += ", because the running restore brings earlier API keys back"
    elif users.issued.error:
        message += f". The API keys cannot be listed: {users.issued.error}"
    return Condition("Available", "False", SERVICE_CLOSED, message)


def _owners(call: InvalidateCredentials) -> list[str]:
    return sorted({*call.key_owners, *call.token_owners})


def report_user_problems(observed: Observation, outcome: Outcome, conditions: Sequence[Condition]) -> Plan | None:
    """Report what a reconcile leaves undone for the user resources, together with what `conditions` say about users."""
    found = [SpecFinding(reason.code, reason.message, error=False) for reason in _problems(observed, outcome)]
    if not found:
        return None
    found += condition_findings([condition for condition in conditions if condition.type == _CONDITION])
    return Plan(conditions=(failing_condition(_CONDITION, found),))


def _problems(observed: Observation, outcome: Outcome) -> Iterator[Reason]:
    users = observed.auth.resources
    if pending := sorted(set(_pending_revocations(observed, outcome.work))):
        message = (
            f"The previous access of {format_names(pending)} is not revoked yet. {_remedy(observed, outcome.state)}"
        )
        yield Reason("RevocationPending", message)
    if users.issued.error and may_have_revoked_keys(observed) and not observed.is_restoring:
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
    if InvalidateCredentials not in planned and (call := due_invalidation(observed)) is not None:
        yield from _owners(call)
    loaded = observed.auth.index is None or observed.auth.is_in_security_index
    if not loaded and planned.isdisjoint((LoadUsers, WriteUsers)):
        yield from users.ledger.revoked if observed.hub.paused else recent_revocations(observed)


def _remedy(observed: Observation, state: State) -> str:
    if state is State.PAUSED:
        return "Unset spec.paused"
    if state is State.REJECTED or observed.auth.resources.denied_by_edit:
        return "Correct the rejected spec"
    return "The Progressing condition says what the operator waits for"
