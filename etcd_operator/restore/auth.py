"""Keeps a restore or rebuild from bringing back access that was revoked."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Apply, Step
from common.sdk.users import is_generated
from etcd_operator.auth.login import certificate_is_root
from etcd_operator.auth.observation import ROOT, managed_auth_after_restore
from etcd_operator.auth.rules import auth_blocker, sync_auth
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.auth_reset import AuthReset
from etcd_operator.users.rules import auth_goal
from etcd_operator.workload.objects import auth_config_map


def auth_reset(observed: Observation) -> AuthReset | None:
    """Return what the members change in the restored data, or None if the operator does not manage its access.

    If the password with which the operator logs in is missing, it needs the one in the data, and may not know it.
    """
    goal = auth_goal(observed)
    managed = observed.auth.managed
    if auth_blocker(observed) or not (goal.enabled or goal.stays_enabled(managed)):
        return None
    created = sorted(name for name in managed.users | managed.former if name != ROOT and not is_generated(name))
    reset = AuthReset(enable=certificate_is_root(observed.tls), unrecorded=tuple(created))
    if goal.auth is None:
        return replace(reset, keep=tuple(sorted(managed.users.intersection(created) | {ROOT})))
    if lacks_root_password(observed):
        return replace(reset, keep=tuple(sorted(goal.declared.users)))
    return reset if reset.enable else replace(reset, enable=True, root_password=observed.auth.login)


def lacks_root_password(observed: Observation) -> bool:
    """Whether the operator has to log in, but the Secret with root's password, or its key, is missing."""
    auth = observed.auth
    is_missing = auth.login is None or ROOT in auth.unreadable_passwords
    return auth_goal(observed).enabled and is_missing and not certificate_is_root(observed.tls)


def is_recreating_users(observed: Observation) -> bool:
    """Whether the operator is still applying users and roles to the restored data."""
    plan = sync_auth(observed)
    return plan is not None and bool(plan.steps or observed.auth.deferred or observed.auth.error)


def invalidate_passwords(observed: Observation, message: str) -> tuple[Step, ...]:
    """Mark all passwords as outdated, because the data may predate the current values in the Secrets."""
    if not observed.auth.managed.passwords:
        return ()
    written = auth_config_map(observed.key, observed.owner, managed_auth_after_restore(observed.auth.managed), "")
    return (Step(Apply(written), message, alone=True, quiet=True),)
