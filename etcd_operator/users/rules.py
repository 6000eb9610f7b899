"""What a cluster requests and reports for its EtcdUser resources."""

from __future__ import annotations

from common.sdk import Apply, Plan, Step, format_names
from common.sdk.control import ServiceState
from etcd_operator.auth.observation import merged_grants
from etcd_operator.auth.update import AuthGoal
from etcd_operator.auth.watches import restarts_keep_quorum
from etcd_operator.cluster.calls import ChangeAuth
from etcd_operator.cluster.observation import Observation
from etcd_operator.tls.rules import early_renewal_steps
from etcd_operator.users.objects import user_certificate
from etcd_operator.users.observation import (
    ALLOW_FULL_ACCESS,
    enforcement_problem,
    grants_digest,
    issues_user_certificates,
)

UPDATE_TIMEOUT_SECONDS = 60.0
"""After that, a planned update no longer counts as imminent: it, or a step before it, may keep failing."""


def auth_goal(observed: Observation) -> AuthGoal:
    """Return what the cluster's users and roles should be."""
    allows_full_access = observed.meta.annotations.get(ALLOW_FULL_ACCESS) == "true"
    return AuthGoal(
        cluster=observed.key.name,
        auth=observed.spec.auth,
        accounts=observed.auth.accounts,
        guards_certificates=issues_user_certificates(observed.tls.config) and not allows_full_access,
        unreadable_passwords=observed.auth.unreadable_passwords,
        closed_to_clients=observed.client_service is ServiceState.CLOSED,
    )


def user_certificate_steps(observed: Observation) -> list[Step]:
    """Request a certificate from cert-manager for each account that exists. It is deleted with the account."""
    config = observed.tls.config
    issuer = observed.spec.tls.issuer_ref
    requests = config.mode == "CertManager" and observed.tls.cert_manager_installed and issues_user_certificates(config)
    if issuer is None or not requests:
        return []
    steps = [
        Step(Apply(user_certificate(observed, account, issuer)), f"Requesting the certificate of {account.username}")
        for account in observed.auth.accounts.admitted
        if account.username in observed.auth.managed.roles
    ]
    return [*steps, *early_renewal_steps(observed.tls.outdated_for_users)]


def ignored_disabling(observed: Observation) -> str:
    """Return why authentication stays enabled against the spec, or an empty string."""
    live = observed.auth.live
    if not auth_goal(observed).stays_enabled(observed.auth.managed) or (live is not None and not live.enabled):
        return ""
    return (
        "spec.auth (authentication stays enabled, because the certificates of current and deleted EtcdUsers would get "
        f"full access; to accept that, annotate the cluster with {ALLOW_FULL_ACCESS}=true)"
    )


def account_risks(observed: Observation, plan: Plan) -> list[tuple[str, str]]:
    """Return the reason and message for each way in which an account has more access than its resource says."""
    goal = auth_goal(observed)
    existing = goal.existing_accounts(observed.auth.managed)
    if not existing:
        return []
    risks = []
    is_overdue = 0 < observed.unsettled_since < observed.now - UPDATE_TIMEOUT_SECONDS
    is_updating = not is_overdue and any(isinstance(step.action, ChangeAuth) for step in plan.steps)
    if not is_updating and (names := outdated_accounts(observed)):
        message = (
            f"The previous access of {format_names(names)} is not revoked, although the EtcdUser was deleted or "
            f"changed. That waits until {_awaited(observed)}"
        )
        risks.append(("RevocationPending", message))
    if not is_updating and observed.auth.live is not None and not observed.auth.live.enabled:
        message = "Authentication is disabled, so every EtcdUser has full access. Enable it in spec.auth"
        risks.append(("AuthenticationDisabled", message))
    if (unreadable := goal.accounts.warning(existing)) is not None:
        risks.append((unreadable.code, unreadable.message))
    if message := enforcement_problem(min(observed.versions(), default=observed.deployed_version)):
        risks.append(("PermissionsNotEnforced", message))
    return risks


def watch_risks(observed: Observation) -> list[tuple[str, str]]:
    """Return the reason and message if a client may still receive events although its access was revoked."""
    pods = [pod.name for pod in observed.pods if pod.uid in observed.auth.managed.watched_pods]
    if not pods:
        return []
    message = f"A watch that was opened before access was revoked may still receive events from {format_names(pods)}"
    if observed.spec.paused:
        remedy = "Unset spec.paused to let the operator continue"
    elif restarts_keep_quorum(observed):
        remedy = "The operator ends it by restarting these members one at a time"
    else:
        remedy = "Only a restart ends it, which interrupts a cluster of fewer than three members. Run `triad restart`"
    return [("RevocationPending", f"{message}. {remedy}")]


def outdated_accounts(observed: Observation) -> list[str]:
    """Return the accounts that are to be deleted, or to get another password or other permissions."""
    goal = auth_goal(observed)
    managed = observed.auth.managed
    names = goal.revoked_accounts(managed)
    for account in goal.admitted:
        if (applied := managed.account_grants.get(account.username)) is None:
            continue
        password = managed.passwords.get(account.username)
        rotated = password is not None and account.password_version not in ("", password)
        if rotated or applied != grants_digest(merged_grants(account.spec.permissions)):
            names.append(account.username)
    return names


def _awaited(observed: Observation) -> str:
    if observed.spec.paused:
        return "spec.paused is unset"
    if observed.leader is None:
        return "the members run and have a quorum"
    return "spec.auth can be applied; see the other conditions"
