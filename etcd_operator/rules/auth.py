"""Validates `spec.auth` and computes the changes that bring users and roles in line with it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.control.outcome import join_names, proceed
from common.control.plan import Plan, Reason, Refused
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
from etcd_operator.observation.cluster import Observation

AUTH_STATUS_SINCE = Version(3, 5, 0)
"""The first release that says whether it asks who is there. Before it, users made without a password and the way up to
3.5 have problems of their own."""


def validate_auth(observed: Observation) -> None:
    """A wish that contradicts itself, that would lock the operator out, or that a new cluster could not grant."""
    auth = observed.spec.auth
    if auth is None:
        return
    roles = {role.name for role in auth.roles}
    for role in auth.roles:
        if role.name == ROOT:
            raise Refused("InvalidSpec", "spec.auth.roles: root is there by itself, and may do everything; take it out")
        for permission in role.permissions:
            if permission.prefix and permission.range_end:
                raise Refused("InvalidSpec", f"spec.auth.roles {role.name}: give rangeEnd or prefix, not both")
    for user in auth.users:
        if user.name == ROOT:
            raise Refused("InvalidSpec", "spec.auth.users: root is there by itself; see spec.auth.rootPasswordSecret")
        unknown = [role for role in user.roles if role not in roles | {ROOT}]
        if unknown:
            raise Refused(
                "InvalidSpec", f"spec.auth.users {user.name}: there is no role {unknown[0]} in spec.auth.roles"
            )
    missing = [
        name
        for name in observed.auth.missing
        if name != root_secret_name(observed.key.name) or auth.root_password_secret
    ]
    if missing:
        raise Refused("SecretMissing", f"the Secret {missing[0]} is named by spec.auth and not there; create it")
    locks_out = observed.auth.managed.enabled and not observed.tls.config.client_authentication
    if (observed.stateful_set is None or locks_out) and (message := auth_blocker(observed)):
        raise Refused("AuthNotPossible", f"spec.auth: {message}")


def auth_blocker(observed: Observation) -> str:
    """Why users and roles cannot be in force in this cluster; empty where they can.

    The operator connects as root by its certificate. Where members ask for none it would have to send a password with
    each question, and a token would be lost with each restart.
    """
    if observed.spec.auth is None:
        return ""
    tls_config = observed.tls.config
    if not tls_config.server or not tls_config.client or not tls_config.client_authentication:
        return "it needs TLS with certificates of clients (spec.tls), since the operator connects as root by its own"
    mine = observed.tls.leaves.get("client")
    if tls_config.mode != "Own" and mine is not None and mine.common_name != ROOT:
        return f"the operator's certificate in the Secret {tls_config.client} must have the common name root"
    managed = (
        observed.stateful_set.version if observed.stateful_set is not None else parse_version(observed.spec.version)
    )
    if managed is not None and managed < AUTH_STATUS_SINCE:
        return "it needs etcd 3.5 or later"
    return ""


def sync_auth(observed: Observation) -> Plan | None:
    """Make users and roles as they are wanted. Beside all else: it restarts nobody, and waits for no member."""
    auth, current = observed.spec.auth, observed.auth
    if auth is not None and not auth.root_password_secret and root_secret_name(observed.key.name) in current.missing:
        if auth_blocker(observed):
            return None
        return proceed(
            "Authenticating", "root needs a password", calls.MakeRootPassword(root_secret_name(observed.key.name))
        )
    if observed.leader is None or current.live is None or auth_blocker(observed):
        return None
    if current.unusable:
        return Plan(reasons=(Reason("PasswordMissing", f"spec.auth: {current.unusable[0]}; add it"),))
    if auth is not None and (role := _role_with_empty_range(auth)):
        message = f"spec.auth.roles {role}: key has to be given, and rangeEnd to come after it; correct it"
        return Plan(reasons=(Reason("InvalidPermission", message),))
    changes: tuple[str, ...]
    if auth is None:
        changes = ("Disable",) if current.managed.enabled and current.live.enabled else ()
    elif current.settled:
        return None
    else:
        desired = desired_auth(observed.key.name, auth)
        found = diff_auth(desired, current.live, current.managed, current.secrets, enabled=auth.enabled)
        changes = tuple(describe_change(change) for change in found) or ("nothing, but what was written down",)
    return (
        proceed("Authenticating", f"users and roles: {', '.join(changes)}"[:500], calls.ChangeAuth(changes))
        if changes
        else None
    )


def warn_operator_denied(observed: Observation) -> Reason | None:
    """Somebody turned authentication on beside the resource: such a cluster serves, and can only not be looked after.

    Until a patch release (3.5.28, 3.6.9) members told everybody how they are. Source: etcd-io/etcd #21663.
    """
    if not observed.denying:
        return None
    client = observed.tls.config.client
    way = f", or give the certificate in the Secret {client} the common name root" if client else ""
    return Reason(
        "OperatorDenied",
        f"authentication was turned on by hand, and {join_names(observed.denying)} tells only root how it is: "
        f"it may serve, and is not looked after; turn it off (etcdctl --user root auth disable){way}",
    )


def _role_with_empty_range(auth: Auth) -> str:
    """A role with a permission that etcd refuses ("invalid auth management"), and everything else with it."""
    for role in auth.roles:
        for entry in map(to_grant, role.permissions):
            if not entry.key or (entry.end not in (b"", ALL_KEYS) and entry.end <= entry.key):
                return role.name
    return ""


def diff_auth(
    desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str], *, enabled: bool
) -> tuple[calls.AuthChange, ...]:
    """What to call, in an order in which it can be cut off anywhere.

    Roles come before the users who have them, and who is asking is checked only when all are there; what is taken away
    comes last. `secrets` says in which state the Secret of each user's password is.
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
        if role not in live.roles:
            yield calls.AddRole(role)
        if role == ROOT:
            continue
        has = live.roles.get(role, frozenset())
        yield from (calls.Allow(role, grant) for grant in sorted(grants - has))
        ranges = {(g.key, g.end) for g in grants}  # another access to the same range takes the place of the old
        yield from (calls.Forbid(role, grant) for grant in sorted(has - grants) if (grant.key, grant.end) not in ranges)


def _user_changes(
    desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str]
) -> Iterator[calls.AuthChange]:
    for name, user in sorted(desired.users.items()):
        if name not in live.users:
            yield calls.AddUser(name)
        elif (user.password is None) != (name not in managed.passwords) and name in managed.users and name != ROOT:
            # etcd gives no password to a user who was made without one, and takes none away.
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
    """For people."""
    named = [getattr(change, field_) for field_ in ("user", "role") if hasattr(change, field_)]
    return " ".join((type(change).__name__, *named))
