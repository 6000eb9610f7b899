"""Issues and renews certificates, and rotates the CA without a restart or a failed request.

What is done when stands in common/certificates. Elasticsearch reads all of them anew within seconds of a change, those
whom it trusts too: so nothing about them restarts a node.
Source: Elasticsearch, "Update certificates with the same CA", "… with a different CA"; seen with 6.8 to 9.2.
"""

from __future__ import annotations

from common.certificates import rules, secret_annotations
from common.certificates.observation import RotationContext
from common.certificates.spec import BACKDATE_SECONDS
from common.control.outcome import format_names, wait
from common.control.plan import Plan, Refused, Step
from es_operator.objects.tls import desired_certificates
from es_operator.observation.calls import CopyCertificate
from es_operator.observation.cluster import Observation
from es_operator.observation.tls import HTTP, TRANSPORT
from es_operator.rules.validation import check_name_lengths, check_name_syntax, check_unique_node_sets
from es_operator.rules.validation_security import SECURITY_CHECKS

ROTATION_POLL_SECONDS = 5.0  # what a node has read changes no object
CLIENT_TRUST_DELAY_SECONDS = rules.CA_OVERLAP_SECONDS
"""Seconds for which a new authority is trusted before clients are shown a certificate of it. Nodes follow within
seconds, while many clients read whom they trust only when they start."""


def certificate_steps(observed: Observation) -> tuple[Step, ...]:
    """What has to be done about them now."""
    if not observed.tls.config.secured:
        return ()
    needed = desired_certificates(observed.key, observed.layout, observed.hub.tls, observed.tls.config)
    return (*rules.certificate_steps(needed, observed.tls, _rotation_state(observed)), *_copy_steps(observed))


def renew_despite_invalid_spec(observed: Observation) -> Plan | None:
    """The same for a resource with a mistake in it; None where that is what they are made of, or there are none.

    After some weeks nodes would no longer let each other in.
    """
    if not observed.workloads or not observed.tls.config.secured:
        return None
    try:
        for check in (check_name_syntax, check_name_lengths, check_unique_node_sets, *SECURITY_CHECKS):
            check(observed)
    except Refused:
        return None
    return Plan(steps=certificate_steps(observed), requeue_after=rules.RENEWAL_CHECK_SECONDS)


def can_remove_previous_ca(observed: Observation) -> bool:
    """Nobody needs the former authority any more, as far as the nodes themselves say."""
    needed = desired_certificates(observed.key, observed.layout, observed.hub.tls, observed.tls.config)
    return rules.may_remove_previous_ca(needed, observed.tls, _rotation_state(observed))


def await_ca_rotation(observed: Observation) -> Plan | None:
    """One authority takes over from another, and nodes have yet to follow."""
    if not observed.tls.rotating:
        return None
    if observed.tls.untrusting_pods:
        message = f"{format_names(observed.tls.untrusting_pods)} has yet to trust the new authority"
        return wait("RotatingAuthority", message, ROTATION_POLL_SECONDS)
    if observed.tls.stale:
        message = f"{format_names(observed.tls.stale)} has yet to show its new certificate"
        return wait("RotatingAuthority", message, ROTATION_POLL_SECONDS)
    return None


def _copy_steps(observed: Observation) -> tuple[Step, ...]:
    sources = {HTTP: (observed.tls.config.http, observed.layout.secrets.http),
               TRANSPORT: (observed.tls.config.transport, observed.layout.secrets.transport)}  # fmt: skip
    return tuple(
        Step(CopyCertificate(part, *sources[part], state), f"the Secret {sources[part][0]} holds another certificate")
        for part, state in observed.tls.user_secrets.items()
        if part not in observed.tls.leaves or observed.tls.leaves[part].subject != state
    )


def _rotation_state(observed: Observation) -> RotationContext:
    authority = observed.tls.authority
    told = (
        authority is not None
        and observed.meta.annotations.get(secret_annotations.REMOVE_PREVIOUS_CA) == authority.rotation != ""
    )
    began = authority.not_before + BACKDATE_SECONDS if authority is not None else 0.0
    formed = observed.cluster is not None and observed.cluster.formed
    trusts = [leaf.trust for leaf in observed.tls.leaves.values() if leaf.trust.isdecimal()]
    return RotationContext(
        now=observed.now,
        notes=observed.meta.annotations,
        all_trust=formed
        and not observed.tls.untrusting_pods
        and (told or observed.now >= began + CLIENT_TRUST_DELAY_SECONDS),
        at_rest=formed and not observed.outdated and not observed.leaving and not observed.missing,
        trust_before=max(trusts, key=int, default=""),
    )
