"""Users and passwords: made as the resource says, and brought to the nodes without a restart."""

from __future__ import annotations

import hashlib

from common.control.outcome import format_names, wait
from common.control.plan import Plan, Step
from common.workload.volume_refresh import schedule_refreshes
from es_operator.observation.calls import TellPods, WriteUsers
from es_operator.observation.cluster import Observation

PASSWORD_POLL_SECONDS = 2.0  # a node that has read its files changes no object
PROPAGATION_TIMEOUT_SECONDS = 180.0  # the slowest kubelet brings a changed Secret within half of that


def user_steps(observed: Observation) -> tuple[Step, ...]:
    """Users, roles and passwords as they are wanted. A deleted password is made anew: that is how it is changed."""
    auth = observed.auth
    if not observed.tls.config.secured or (not auth.missing_passwords and auth.desired_digest == auth.current_digest):
        return ()
    why = (
        f"a password for {format_names(auth.missing_passwords)}"
        if auth.missing_passwords
        else "users, roles or passwords changed"
    )
    return (Step(WriteUsers(observed.layout.secrets.users, auth.missing_passwords), why),)


def sync_mounted_secrets(observed: Observation) -> Plan | None:
    """Have kubelets fetch changed certificates and users at once; by themselves they take a minute or more.

    Nodes that differ in whom they trust, or whom they let in, would fail some requests and not others meanwhile.
    """
    if not observed.tls.config.secured or observed.auth.desired_digest != observed.auth.current_digest:
        return None
    digest = _mounted_files_digest(observed)
    running = ((pod.name, pod.uid, pod.told) for pod in observed.pods if pod.ready and not pod.leaving)
    due, later = schedule_refreshes(running, digest, observed.now)
    why = "certificates, users or passwords changed"
    steps = tuple(Step(TellPods(tuple(pods), told), why, quiet=True) for told, pods in due.items())
    return Plan(steps=steps, requeue_after=min((s for s in later if s > 0), default=None)) if later else None


def await_password(observed: Observation) -> Plan | None:
    """The operator's own password was changed, and nodes have yet to read the new one."""
    if not observed.rejected:
        return None
    told = max((pod.told.at for pod in observed.pods), default=0.0)
    if told and observed.now - told > PROPAGATION_TIMEOUT_SECONDS:
        return wait(
            "PasswordRejected",
            "nodes refuse the operator's own user though they had time to read his password: look whether spec.config "
            f"turns the file realm off, or delete the Secret {observed.layout.secrets.operator_user} to make a new one",
            PASSWORD_POLL_SECONDS * 10,
        )
    return wait("PasswordSpreads", "nodes have yet to read the operator's new password", PASSWORD_POLL_SECONDS)


def _mounted_files_digest(observed: Observation) -> str:
    """Stands for all files of the nodes that can change while they run."""
    leaves = sorted((part, leaf.fingerprint, leaf.trust) for part, leaf in observed.tls.leaves.items())
    return hashlib.sha256(repr((leaves, observed.auth.current_digest)).encode()).hexdigest()[:16]
