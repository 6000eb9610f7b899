"""Writes users, roles and passwords, and gets them to the nodes without a restart."""

from __future__ import annotations

import hashlib

from common.sdk import Plan, Step, format_names, wait
from common.sdk.workload import schedule_refreshes
from es_operator.auth.observation import SECURITY_INDEX, LoadUsers
from es_operator.auth.security_config import REQUIRED_DOCUMENTS
from es_operator.cluster.calls import RefreshPods, WriteUsers
from es_operator.cluster.observation import Observation
from es_operator.users.observation import PROPAGATION_TIMEOUT_SECONDS

PASSWORD_POLL_SECONDS = 2.0  # no watch reports that a node has reloaded its files
INDEX_CREATION_SECONDS = 60.0  # starting nodes create a missing security index within seconds


def user_steps(observed: Observation) -> tuple[Step, ...]:
    """Write users, roles and passwords if they changed. A deleted password is regenerated, which rotates it."""
    auth = observed.auth
    current = auth.desired_digest == auth.current_digest and auth.resources.desired == auth.resources.ledger.accounts
    if not observed.tls.config.secured or (current and not auth.missing_passwords):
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
    running = ((pod.name, pod.uid, pod.refresh) for pod in observed.pods if pod.ready and not pod.terminating)
    due, later = schedule_refreshes(running, digest, observed.now)
    why = "Refreshing the mounted certificates, users and passwords"
    steps = tuple(Step(RefreshPods(tuple(pods), mark), why, quiet=True) for mark, pods in due.items())
    return Plan(steps=steps, requeue_after=min((s for s in later if s > 0), default=None)) if later else None


def load_users(observed: Observation) -> Plan | None:
    """Keep the users and roles in OpenSearch's security index as the spec defines them, and recreate a lost index.

    Nodes read the index only at startup and on request, so one that was cut off would keep accepting an old password.
    A starting node gets the first chance to create the index, because it adds the predefined roles of its image.
    """
    auth = observed.auth
    index = observed.auth.index
    if index is None or observed.cluster is None or auth.desired_digest != auth.current_digest:
        return None
    complete = index.versions.keys() >= REQUIRED_DOCUMENTS.keys()
    if not complete and any(observed.now - p.ready_since < INDEX_CREATION_SECONDS for p in observed.pods if p.ready):
        return wait("PasswordSpreads", "Waiting for the nodes to start the security index", PASSWORD_POLL_SECONDS)
    if not index.readable:
        return wait(
            "SecurityIndexUnavailable",
            f"Index {SECURITY_INDEX} has no started copy, so starting nodes accept no password. Bring a data node "
            f"back, or delete the index with the certificate in Secret {observed.layout.secrets.admin}; the operator "
            "then recreates the users and roles in the spec.",
            PASSWORD_POLL_SECONDS * 10,
        )
    loaded = index.loaded
    if (
        loaded is not None
        and (loaded.digest, loaded.versions) == (auth.files_digest, index.versions)
        and all(node.node_id in loaded.nodes for node in observed.cluster.nodes)
    ):
        return None
    why = "Loading the users and roles" if complete else "Recreating the lost security index"
    load = Step(LoadUsers(observed.layout.secrets.users), why, alone=True, quiet=complete, healing=True)
    return Plan((load,), requeue_after=PASSWORD_POLL_SECONDS)


def await_password(observed: Observation) -> Plan | None:
    """Wait for the nodes to load the operator's new password."""
    if not observed.rejected:
        return None
    refreshed = max((pod.refresh.at for pod in observed.pods), default=0.0)
    if refreshed and observed.now - refreshed > PROPAGATION_TIMEOUT_SECONDS:
        secrets = observed.layout.secrets
        message = (
            f"The nodes still reject the operator's certificate. Delete Secret {secrets.admin} to issue a new one."
            if secrets.admin
            else "The nodes still reject the operator's password. Check whether spec.config disables the file realm, "
            f"or delete Secret {secrets.operator_user} to generate a new password."
        )
        return wait("PasswordRejected", message, PASSWORD_POLL_SECONDS * 10)
    return wait("PasswordSpreads", "Waiting for the nodes to load the operator's new password", PASSWORD_POLL_SECONDS)


def _mounted_files_digest(observed: Observation) -> str:
    """Return a digest of all mounted files that can change while the nodes run."""
    leaves = sorted((part, leaf.fingerprint, leaf.trust) for part, leaf in observed.tls.leaves.items())
    return hashlib.sha256(repr((leaves, observed.auth.files_digest)).encode()).hexdigest()[:16]
