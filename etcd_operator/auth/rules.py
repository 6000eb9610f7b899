"""Validates `spec.auth` and decides when to bring users and roles in line with it."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan, Reason, Refused, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, as_remediation, join_names
from etcd_operator.api.v1_security import Auth
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.auth.login import (
    PasswordCredentials,
    certificate_is_root,
    requests_password_login,
    verifies_client_certificate,
)
from etcd_operator.auth.mistakes import auth_mistakes
from etcd_operator.auth.observation import (
    ROOT,
    LiveAuth,
    ManagedAuth,
    root_secret_name,
)
from etcd_operator.auth.ownership import resolve_ownership
from etcd_operator.auth.revocation import revokes_reading
from etcd_operator.auth.update import AuthUpdate, plan_update
from etcd_operator.cluster import calls
from etcd_operator.cluster.observation import Observation
from etcd_operator.users.rules import auth_goal, outdated_accounts

AUTH_STATUS_SINCE = Version(3, 5, 0)
"""The first release that reports whether authentication is on. Older ones also mishandle passwordless users."""


def validate_auth(observed: Observation) -> None:
    """Reject a spec that would lock the operator out, or with which authentication cannot be enabled.

    An edit with a mistake is rejected, because applying the rest could lock clients out. Once authentication is on,
    a missing Secret or a mistake that was accepted earlier is only reported, so that neither delays a revocation.
    """
    auth = observed.spec.auth
    if auth is None:
        return
    is_new_or_edited = observed.stateful_set is None or observed.spec_before_edit is not None
    if is_new_or_edited:
        _validate_declaration(observed, auth)
    needs_password = isinstance(observed.credentials, PasswordCredentials)
    locks_out = observed.auth.managed.enabled and (needs_password or not observed.tls.config.client_authentication)
    if (observed.stateful_set is None or locks_out) and (message := auth_blocker(observed)):
        raise Refused.at("AuthNotPossible", "spec.auth", message)


def _validate_declaration(observed: Observation, auth: Auth) -> None:
    if (mistake := next(auth_mistakes(auth), None)) is not None:
        raise Refused("InvalidSpec", mistake.message, field=mistake.field)
    if not observed.auth.managed.enabled and (missing := _missing_secrets(observed, auth)):
        message = f"spec.auth refers to Secret {missing[0]}, which does not exist; create it"
        raise Refused("SecretMissing", message, field="spec.auth")
    if observed.is_new and observed.auth.unusable:  # it would start without authentication
        raise Refused("PasswordMissing", f"spec.auth: {observed.auth.unusable[0]}; add it", field="spec.auth")


def _missing_secrets(observed: Observation, auth: Auth) -> list[str]:
    generated = None if auth.root_password_secret else root_secret_name(observed.key.name)
    return [name for name in observed.auth.missing if name != generated]


def auth_blocker(observed: Observation) -> str:
    """Return why this cluster cannot use authentication, or "" if it can.

    The operator is root through its client certificate, or else logs in. It logs in only if the spec asks for it,
    because that sends the password over connections that may not be encrypted.
    """
    if observed.spec.auth is None:
        return ""
    logs_in = observed.auth.login is not None or requests_password_login(observed.spec)
    if not (logs_in and observed.spec.auth.root_password_secret) and not certificate_is_root(observed.tls):
        config = observed.tls.config
        otherwise = "unless spec.auth has rootPasswordSecret and passwordLogin: true"
        if verifies_client_certificate(config):
            return f"the operator's certificate in Secret {config.client} must have the common name root, {otherwise}"
        return f"requires TLS with client certificates (spec.tls) to make the operator root, {otherwise}"
    version = parse_version(observed.spec.version) if observed.stateful_set is None else observed.deployed_version
    if version is not None and version < AUTH_STATUS_SINCE:
        return "requires etcd 3.5 or later"
    return ""


def sync_auth(observed: Observation) -> Plan | None:
    """Reconcile users and roles. This runs alongside other rules, because it restarts nothing."""
    auth = observed.spec.auth
    current = observed.auth
    if auth is not None and not auth.root_password_secret and root_secret_name(observed.key.name) in current.missing:
        if auth_blocker(observed):
            return None
        generate = calls.CreateRootPassword(root_secret_name(observed.key.name))
        return proceed("Authenticating", "Generating the root password", generate)
    if auth is not None and current.deferred and not auth_blocker(observed):
        message = "Waiting to apply spec.auth until every member has started with etcd 3.5 or later"
        return wait("Authenticating", message, REQUEUE_SOON_SECONDS)
    if auth is not None and current.error and not auth_blocker(observed):
        return wait("Authenticating", f"Cannot read the users and roles to apply spec.auth: {current.error}")
    if observed.leader is None or current.live is None or auth_blocker(observed):
        return None
    if stale := [pod.name for pod in observed.pods if pod.ignores_client_certificates]:
        message = f"Waiting to apply spec.auth until {join_names(stale)} has restarted to verify client certificates"
        return wait("Authenticating", message)
    problem = _declaration_problem(observed)
    report = None if problem is None else Plan(reasons=(problem,))
    if report is not None and not current.live.enabled:
        return report  # enabling it now would lock out the clients that the problem concerns
    changes = _differences(observed, current.live)
    if not changes:
        return report
    message = f"Updating users and roles: {', '.join(changes)}"[:500]
    call = calls.ChangeAuth(changes, _revokes_reading(observed, current.live))
    plan = proceed("Authenticating", message, call)
    if report is not None:
        plan = replace(plan, reasons=(*report.reasons, *plan.reasons))
    revokes = current.live.enabled and outdated_accounts(observed)
    return as_remediation(plan) if revokes else plan


def _declaration_problem(observed: Observation) -> Reason | None:
    """Return why a part of `spec.auth` cannot be applied."""
    auth = observed.spec.auth
    if auth is None:
        return None
    if missing := _missing_secrets(observed, auth):
        message = f"spec.auth: Secret {missing[0]} does not exist; create it. Until then, no password is set from it"
        return Reason("PasswordMissing", message)
    if observed.auth.unusable:
        return Reason("PasswordMissing", f"spec.auth: {observed.auth.unusable[0]}; add it")
    return next(auth_mistakes(auth), None)


def _differences(observed: Observation, live: LiveAuth) -> tuple[str, ...]:
    current = observed.auth
    goal = auth_goal(observed)
    if current.settled or (goal.auth is None and not goal.existing_accounts(current.managed)):
        return ("Disable",) if goal.disables(live, current.managed) else ()
    changes = tuple(map(describe_change, pending_update(observed, live).changes))
    if goal.auth is None and goal.existing_accounts(_owned(observed, live)) == goal.existing_accounts(current.managed):
        return changes
    return changes or ("only the recorded state",)


def pending_update(observed: Observation, live: LiveAuth) -> AuthUpdate:
    """Return the changes that the next call is expected to make. `live` must have all users and roles."""
    current = observed.auth
    goal = auth_goal(observed)
    adopting = current.login is not None and live.enabled and ROOT not in current.managed.passwords
    secrets = {**current.secrets, ROOT: ""} if adopting else current.secrets  # a working password is kept
    managed = _owned(observed, live)
    return plan_update(goal, live, managed, secrets, goal.revoked_accounts(managed))


def _revokes_reading(observed: Observation, live: LiveAuth) -> bool:
    return not observed.auth.settled and revokes_reading(live, pending_update(observed, live).changes)


def _owned(observed: Observation, live: LiveAuth) -> ManagedAuth:
    imported = observed.spec.import_from is not None
    return resolve_ownership(observed.auth.managed, live, auth_goal(observed).declared, imported=imported)


def warn_operator_denied(observed: Observation) -> Reason | None:
    """Report that the operator is not root: the cluster may be serving, but the operator cannot manage it.

    Before 3.5.28 and 3.6.9, members reported their status to any client. Source: etcd-io/etcd #21663.
    """
    if not observed.denying and not observed.auth.denied:
        return None
    if (login := observed.auth.login) is not None:
        return Reason(
            "OperatorDenied",
            f"etcd rejects the root password in key {login.key} of Secret {login.name}. The cluster may be serving but "
            "is not managed. Put the password that root has now, or had in the restored snapshot, in that Secret",
        )
    client = observed.tls.config.client
    advice = f", or give the certificate in Secret {client} the common name root" if client else ""
    return Reason(
        "OperatorDenied",
        f"Authentication was enabled manually, and {join_names(observed.denying) or 'etcd'} denies the operator "
        "access. The cluster may be serving but is not managed. Disable authentication (etcdctl --user root auth "
        f"disable), or set spec.auth.passwordLogin and name root's password in rootPasswordSecret{advice}",
    )


def describe_change(change: calls.AuthChange) -> str:
    """Describe a change for a message, such as `GiveRole app reader`."""
    named = [getattr(change, field_) for field_ in ("user", "role") if hasattr(change, field_)]
    return " ".join((str(change.__struct_config__.tag), *named))
