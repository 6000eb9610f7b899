"""Validates `spec.auth` and computes the changes that bring users and roles in line with it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.control.outcome import REQUEUE_SOON_SECONDS, join_names
from common.sdk import Plan, Reason, Refused, proceed, wait
from etcd_operator.api.v1_security import Auth
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.observation import calls
from etcd_operator.observation.auth import (
    ALL_KEYS,
    ROOT,
    DesiredAuth,
    LiveAuth,
    ManagedAuth,
    desired_auth,
    root_secret_name,
    to_grant,
)
from etcd_operator.observation.auth_record import RECORD_ROLE
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.login import (
    PasswordCredentials,
    certificate_is_root,
    requests_password_login,
    verifies_client_certificate,
)
from etcd_operator.rules.security.auth_ownership import resolve_ownership

AUTH_STATUS_SINCE = Version(3, 5, 0)
"""The first release that reports whether authentication is on. Older ones also mishandle passwordless users."""


def validate_auth(observed: Observation) -> None:
    """Reject a spec that is inconsistent, would lock the operator out, or cannot work in a new cluster."""
    auth = observed.spec.auth
    if auth is None:
        return
    roles = {role.name for role in auth.roles}
    for role in auth.roles:
        if role.name == ROOT:
            raise Refused("InvalidSpec", "spec.auth.roles: root is built in and has full access; remove it")
        for permission in role.permissions:
            if permission.prefix and permission.range_end:
                raise Refused("InvalidSpec", f"spec.auth.roles {role.name}: set rangeEnd or prefix, not both")
    for user in auth.users:
        if user.name == ROOT:
            raise Refused("InvalidSpec", "spec.auth.users: root is built in; use spec.auth.rootPasswordSecret")
        unknown = [role for role in user.roles if role not in roles | {ROOT}]
        if unknown:
            raise Refused("InvalidSpec", f"spec.auth.users {user.name}: role {unknown[0]} is not in spec.auth.roles")
    generated = None if auth.root_password_secret else root_secret_name(observed.key.name)
    if missing := [name for name in observed.auth.missing if name != generated]:
        raise Refused("SecretMissing", f"spec.auth refers to Secret {missing[0]}, which does not exist; create it")
    needs_password = isinstance(observed.credentials, PasswordCredentials)
    locks_out = observed.auth.managed.enabled and (needs_password or not observed.tls.config.client_authentication)
    if (observed.stateful_set is None or locks_out) and (message := auth_blocker(observed)):
        raise Refused("AuthNotPossible", f"spec.auth: {message}")


def auth_blocker(observed: Observation) -> str:
    """Return why this cluster cannot use authentication, or "" if it can.

    The operator is root through its client certificate, or else logs in. It logs in only if the spec asks for it,
    because that sends the password over connections that may not be encrypted.
    """
    if observed.spec.auth is None:
        return ""
    logs_in = observed.auth.login is not None or requests_password_login(observed.spec)
    if not (logs_in and observed.spec.auth.root_password_secret) and not certificate_is_root(observed.tls):
        config, otherwise = observed.tls.config, "unless spec.auth has rootPasswordSecret and passwordLogin: true"
        if verifies_client_certificate(config):
            return f"the operator's certificate in Secret {config.client} must have the common name root, {otherwise}"
        return f"requires TLS with client certificates (spec.tls) to make the operator root, {otherwise}"
    version = parse_version(observed.spec.version) if observed.stateful_set is None else observed.deployed_version
    if version is not None and version < AUTH_STATUS_SINCE:
        return "requires etcd 3.5 or later"
    return ""


def sync_auth(observed: Observation) -> Plan | None:
    """Reconcile users and roles. This runs alongside other rules, because it restarts nothing."""
    auth, current = observed.spec.auth, observed.auth
    if auth is not None and not auth.root_password_secret and root_secret_name(observed.key.name) in current.missing:
        if auth_blocker(observed):
            return None
        call = calls.MakeRootPassword(root_secret_name(observed.key.name))
        return proceed("Authenticating", "Generating the root password", call)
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
    if current.unusable:
        return Plan(reasons=(Reason("PasswordMissing", f"spec.auth: {current.unusable[0]}; add it"),))
    if auth is not None and (message := _role_problem(auth)):
        return Plan(reasons=(Reason("InvalidPermission", message),))
    changes: tuple[str, ...]
    if auth is None:
        changes = ("Disable",) if current.managed.enabled and current.live.enabled else ()
    elif current.settled:
        return None
    else:
        desired = desired_auth(observed.key.name, auth)
        adopting = current.login is not None and current.live.enabled and ROOT not in current.managed.passwords
        secrets = {**current.secrets, ROOT: ""} if adopting else current.secrets  # a working password is kept
        imported = observed.spec.import_from is not None
        managed = resolve_ownership(current.managed, current.live, desired, imported=imported)
        found = diff_auth(desired, current.live, managed, secrets, enabled=auth.enabled)
        changes = tuple(describe_change(change) for change in found) or ("only the recorded state",)
    message = f"Updating users and roles: {', '.join(changes)}"[:500]
    return proceed("Authenticating", message, calls.ChangeAuth(changes)) if changes else None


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


def _role_problem(auth: Auth) -> str:
    """Return why a role cannot be applied. etcd rejects an empty key range, which would block later changes."""
    for role in auth.roles:
        if role.name == RECORD_ROLE:
            return f"spec.auth.roles {role.name}: its permissions are the operator's ownership record; rename the role"
        for entry in map(to_grant, role.permissions):
            if not entry.key or (entry.end not in (b"", ALL_KEYS) and entry.end <= entry.key):
                return f"spec.auth.roles {role.name}: each permission needs a key, and rangeEnd must sort after it"
    return ""


def diff_auth(
    desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str], *, enabled: bool
) -> tuple[calls.AuthChange, ...]:
    """Return the changes to apply, in an order that is safe to interrupt.

    Roles precede their users, authentication is enabled once all exist, and deletions come last. `secrets` maps each
    user to the version of its password Secret.
    """
    return (
        *_role_changes(desired, live),
        *_user_changes(desired, live, managed, secrets),
        *([calls.Enable()] if enabled and not live.enabled else []),
        *_deletions(desired, live, managed),
        *([calls.Disable()] if not enabled and live.enabled and managed.enabled else []),
    )


def _role_changes(desired: DesiredAuth, live: LiveAuth) -> Iterator[calls.AuthChange]:
    for role, grants in sorted(desired.roles.items()):
        # The role root works without being defined, and any change invalidates the JWTs of all clients.
        if role not in live.roles and not (role == ROOT and ROOT in live.users.get(ROOT, ())):
            yield calls.AddRole(role)
        if role == ROOT:
            continue
        has = live.roles.get(role, frozenset())
        yield from (calls.Allow(role, grant) for grant in sorted(grants - has))
        ranges = {(g.key, g.end) for g in grants}  # a new grant for the same range replaces the old one
        yield from (calls.Forbid(role, grant) for grant in sorted(has - grants) if (grant.key, grant.end) not in ranges)


def _user_changes(
    desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str]
) -> Iterator[calls.AuthChange]:
    for name, user in sorted(desired.users.items()):
        if name not in live.users:
            yield calls.AddUser(name)
        elif (user.password is None) != (name not in managed.passwords) and name in managed.users and name != ROOT:
            # etcd can neither add a password to a passwordless user nor remove one.
            yield calls.DeleteUser(name)
            yield calls.AddUser(name)
            yield from (calls.GiveRole(name, role) for role in sorted(user.roles))
            continue
        elif user.password is not None and secrets.get(name, "") not in ("", managed.passwords.get(name)):
            yield calls.SetPassword(name)
        has = live.users.get(name, frozenset())
        yield from (calls.GiveRole(name, role) for role in sorted(user.roles - has))
        yield from (calls.TakeRole(name, role) for role in sorted(has - user.roles))


def _deletions(desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth) -> Iterator[calls.AuthChange]:
    for name in sorted((managed.users & live.users.keys()) - desired.users.keys()):
        yield calls.DeleteUser(name)
    for name in sorted((managed.roles & live.roles.keys()) - desired.roles.keys()):
        yield calls.DeleteRole(name)


def describe_change(change: calls.AuthChange) -> str:
    """Describe a change for a message, such as `GiveRole app reader`."""
    named = [getattr(change, field_) for field_ in ("user", "role") if hasattr(change, field_)]
    return " ".join((type(change).__name__, *named))
