"""The plan for one user resource."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.plan import Condition, Delete, Plan, Reason, Step, with_rejection
from common.features.certificates.observation import expiry_metrics
from common.features.users import identity
from common.features.users.api import SYNCED, BindingReference, UserStatus
from common.features.users.observation import UserObservation, WriteBinding
from common.features.users.policy import NAMESPACE_NOT_ALLOWED
from common.kube.resource import SECRET
from common.text import epoch, timestamp
from common.workload.manifests import to_unstructured

PROVISIONING = "Provisioning"
"""The reason while the Secret is written, or the cluster has yet to apply the account."""
CLUSTER_STOPPED = "ClusterStopped"
CHECK_SECONDS = 60.0
MIN_RETRY_SECONDS = 1.0
MAX_RETRY_SECONDS = 15.0
RETRIES_PER_SECOND = 10
"""Of all users of one cluster. Each takes a TLS handshake, which slows the creation of the accounts that they await."""


def analyze(observed: UserObservation) -> Plan:
    """Keep the Secret up to date, and report whether its credentials work."""
    if observed.rejection is not None:
        return _reject(observed, observed.rejection)
    validity = observed.certificate_validity
    is_stopped = observed.problem is not None and observed.problem.code == CLUSTER_STOPPED
    return replace(_plan_admitted(observed), metrics=expiry_metrics([validity] if validity and not is_stopped else []))


def _plan_admitted(observed: UserObservation) -> Plan:
    if observed.lost_certificate:  # the next Secret takes its identity from the status
        return _wait(
            observed, Reason(PROVISIONING, f"Revoking the certificate of deleted Secret {observed.secret_name}")
        )
    if observed.outdated:
        return _write_secret(observed)
    if observed.problem is not None:
        return _wait(observed, observed.problem)
    if observed.awaits_resume:  # otherwise Flux and Helm would time out and roll the hibernation back
        message = f"Secret {observed.secret_name} is up to date. The login is not checked until the cluster resumes"
        return _synced(observed, Reason(CLUSTER_STOPPED, message), _status(observed))
    message = f"The cluster accepts the credentials in Secret {observed.secret_name}"
    status = replace(_status(observed), rotation=identity.rotation_of(observed.resource, observed.secret))
    return _synced(observed, Reason("LoginVerified", message), status)


def _synced(observed: UserObservation, reason: Reason, status: UserStatus) -> Plan:
    return Plan(
        conditions=(Condition(SYNCED, "True", reason.code, reason.message), *_warnings(observed)),
        status=to_unstructured(status),
        requeue_after=CHECK_SECONDS,
    )


def _reject(observed: UserObservation, reason: Reason) -> Plan:
    """A user that asks for too much keeps its Secret, so that its clients work again as soon as it is corrected."""
    plan = replace(_wait(observed, reason), requeue_after=CHECK_SECONDS)
    secret = observed.secret
    if reason.code == NAMESPACE_NOT_ALLOWED and secret is not None:
        deletion = Delete(SECRET.api_version, SECRET.kind, secret.namespace, secret.name, secret.uid)
        plan = replace(plan, steps=(Step(deletion, "Deleting the Secret: the namespace is no longer allowed"),))
    return with_rejection(reason, plan)


def _write_secret(observed: UserObservation) -> Plan:
    step = Step(WriteBinding(observed.secret_name), observed.outdated)
    return replace(_wait(observed, Reason(PROVISIONING, observed.outdated)), steps=(step,))


def _wait(observed: UserObservation, reason: Reason) -> Plan:
    """No watch reports that a login works, so it is retried, and less often the longer it fails."""
    synced = observed.resource.condition(SYNCED)
    since = epoch(synced.get("lastTransitionTime")) if synced.get("status") == "False" else observed.now
    delay = max(MIN_RETRY_SECONDS, (observed.now - since) / 4, observed.waiting_users / RETRIES_PER_SECOND)
    return Plan(
        conditions=(Condition(SYNCED, "False", reason.code, reason.message), *_warnings(observed)),
        status=to_unstructured(_status(observed)),
        reasons=(reason,),
        requeue_after=min(MAX_RETRY_SECONDS, delay),
        provisional=not observed.cluster_found,
    )


def _warnings(observed: UserObservation) -> list[Condition]:
    warning = observed.warning
    return [] if warning is None else [Condition("AtRisk", "True", warning.code, warning.message)]


def _status(observed: UserObservation) -> UserStatus:
    user = observed.resource
    status = UserStatus(identity=identity.identity_of(user, observed.secret), rotation=user.status.get("rotation", ""))
    if observed.lost_certificate:
        return replace(status, identity=identity.next_identity(status.identity))
    if observed.secret is None:
        return status
    validity = observed.certificate_validity
    return replace(
        status,
        binding=BindingReference(observed.secret_name),
        username=identity.username(user.metadata, status.identity),
        certificates_expire="" if validity is None else timestamp(validity[1]),
    )
