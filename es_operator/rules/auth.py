"""Writes users, roles and passwords, and gets them to the nodes without a restart."""

from __future__ import annotations

import hashlib

from common.control.outcome import format_names, wait
from common.control.plan import Plan, Step
from common.workload.volume_refresh import schedule_refreshes
from es_operator.observation.calls import TellPods, WriteUsers
from es_operator.observation.cluster import Observation

PASSWORD_POLL_SECONDS = 2.0  # no watch reports that a node has reloaded its files
PROPAGATION_TIMEOUT_SECONDS = 180.0  # the slowest kubelet delivers a changed Secret in half this time


def user_steps(observed: Observation) -> tuple[Step, ...]:
    """Write users, roles and passwords if they changed. A deleted password is regenerated, which rotates it."""
    auth = observed.auth
    if not observed.tls.config.secured or (not auth.missing_passwords and auth.desired_digest == auth.current_digest):
        return ()
    missing = format_names(auth.missing_passwords)
    why = f"Generating a password for {missing}" if auth.missing_passwords else "Updating users, roles or passwords"
    return (Step(WriteUsers(observed.layout.secrets.users, auth.missing_passwords), why),)


def sync_mounted_secrets(observed: Observation) -> Plan | None:
    """Make the kubelets refresh changed certificates and users now, instead of after a minute or more.

    Some requests fail for as long as the nodes disagree about trusted CAs or passwords.
    """
    if not observed.tls.config.secured or observed.auth.desired_digest != observed.auth.current_digest:
        return None
    digest = _mounted_files_digest(observed)
    running = ((pod.name, pod.uid, pod.told) for pod in observed.pods if pod.ready and not pod.leaving)
    due, later = schedule_refreshes(running, digest, observed.now)
    why = "Refreshing the mounted certificates, users and passwords"
    steps = tuple(Step(TellPods(tuple(pods), mark), why, quiet=True) for mark, pods in due.items())
    return Plan(steps=steps, requeue_after=min((s for s in later if s > 0), default=None)) if later else None


def await_password(observed: Observation) -> Plan | None:
    """Wait for the nodes to load the operator's new password."""
    if not observed.rejected:
        return None
    refreshed = max((pod.told.at for pod in observed.pods), default=0.0)
    if refreshed and observed.now - refreshed > PROPAGATION_TIMEOUT_SECONDS:
        return wait(
            "PasswordRejected",
            "The nodes still reject the operator's password. Check whether spec.config disables the file realm, "
            f"or delete Secret {observed.layout.secrets.operator_user} to generate a new password.",
            PASSWORD_POLL_SECONDS * 10,
        )
    return wait("PasswordSpreads", "Waiting for the nodes to load the operator's new password", PASSWORD_POLL_SECONDS)


def _mounted_files_digest(observed: Observation) -> str:
    """Return a digest of all mounted files that can change while the nodes run."""
    leaves = sorted((part, leaf.fingerprint, leaf.trust) for part, leaf in observed.tls.leaves.items())
    return hashlib.sha256(repr((leaves, observed.auth.current_digest)).encode()).hexdigest()[:16]
