"""Reports when certificates expire, and by when clients must have loaded a cluster's new CA. Pure."""

from __future__ import annotations

from common.control.plan import Condition, Plan, Reason
from common.features.certificates import overlap
from common.features.certificates.lifecycle import Certificates
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA
from common.features.certificates.spec import BACKDATE_SECONDS
from common.text import timestamp

CLIENT_RESTART_REQUIRED = "ClientRestartRequired"
DEADLINE_METRIC = "client_restart_deadline_timestamp_seconds"
_FINISH = f"set the annotation {REMOVE_PREVIOUS_CA} to a new value"


def report_certificates(certificates: Certificates) -> Plan:
    """Report the expiry gauges, and the earliest deadline for as long as a client may depend on a previous CA."""
    observed = certificates.observed
    own = filter(None, (_deadline(certificates, part) for part in certificates.desired.client_facing))
    deadlines = [*own, *certificates.client_deadlines]
    if not deadlines:
        return Plan(metrics=observed.metrics)
    deadline, reason = min(deadlines, key=lambda found: found[0])
    condition = Condition(CLIENT_RESTART_REQUIRED, "True", reason.code, reason.message)
    return Plan(conditions=(condition,), metrics={**observed.metrics, DEADLINE_METRIC: deadline})


def _deadline(certificates: Certificates, part: str) -> tuple[float, Reason] | None:
    observed = certificates.observed
    annotations = certificates.context.annotations
    now = certificates.context.now
    ca = observed.authority
    if ca is None:
        return None
    oldest = next((previous for previous in ca.previous if previous.serves_until), None)
    if overlap.replacement_requested(ca, annotations) or (oldest and overlap.removal_requested(ca, annotations)):
        message = (
            f"The annotation {REMOVE_PREVIOUS_CA} cuts off every client that has not loaded the new CA, or whose "
            "certificate is from a previous one. Restart those clients as soon as their Secrets have the new CA"
        )
        return now, Reason("ClientsCutOff", message)
    if oldest is None:
        return None
    clients = f"the clients that loaded ca.crt before {timestamp(ca.not_before + BACKDATE_SECONDS)}"
    if overlap.serving_ca(observed, part, annotations, now) != oldest:
        message = f"A previous CA no longer signs the server certificate. Restart {clients} now, then {_FINISH}"
        return min(now, oldest.serves_until), Reason("ClientsCutOff", message)
    date = timestamp(oldest.serves_until)
    if observed.rotating:
        message = f"The pods are loading a new CA. After that, and by {date}, restart {clients}"
        return oldest.serves_until, Reason("RotatingAuthority", message)
    remedy = f"By {date}, restart {clients}. Then {_FINISH}, so that the previous CA is no longer trusted"
    if oldest.has_key:
        return oldest.serves_until, Reason("AuthorityRotated", f"The CA was rotated. {remedy}")
    message = f"The CA's Secret was deleted, so the next server certificate comes from a new CA. {remedy}"
    return oldest.serves_until, Reason("AuthorityLost", message)
