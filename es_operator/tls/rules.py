"""Issues and renews certificates, and rotates the CA without a restart or a failed request.

The schedule is in common/features/certificates. Elasticsearch (verified from 6.8 to 9.2) reloads certificates and
trusted CAs within seconds.
Source: Elasticsearch, "Update certificates with the same CA" and "… with a different CA".
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan, Reason, Refused, Step, timestamp, wait
from common.sdk.certificates import (
    HANDSHAKE_FAILED,
    Certificates,
    CompleteRotation,
    RemovePreviousCas,
    RotationContext,
    await_rotation,
    describe_handshake_errors,
    due_certificate_steps,
    renew_despite_rejection,
)
from common.sdk.resources import user_keys
from es_operator.cluster.calls import CopyCertificate
from es_operator.cluster.observation import Observation
from es_operator.cluster.validation import check_name_lengths, check_name_syntax, check_unique_node_sets
from es_operator.cluster.validation_security import SECURITY_CHECKS
from es_operator.operations.maintenance import is_rolling
from es_operator.tls.objects import desired_certificates, publication
from es_operator.tls.observation import HTTP, TRANSPORT, PublishCertificate

HANDSHAKE_POLL_SECONDS = 10.0
START_MARGIN_SECONDS = 24 * 3600.0
"""How long certificates must remain valid for a hibernated cluster to start with them."""


def certificate_steps(observed: Observation) -> tuple[Step, ...]:
    """Return the certificate steps that are due."""
    if not observed.tls.config.secured:
        return ()
    declared = certificates(observed)
    needed = declared.desired
    tls = observed.tls
    source = observed.hub.takeover.transport_secret if observed.hub.takeover else None
    if observed.taking_over and source and TRANSPORT in needed.secrets:
        # A new CA also trusts those of the existing certificates, and replacing them is then an ordinary rotation.
        if (leaf := tls.leaves.get(TRANSPORT)) is None:
            call = CopyCertificate(TRANSPORT, source, needed.secrets[TRANSPORT], "")
            return (Step(call, f"Copying the source's transport certificate from Secret {source}"),)
        issuer = tls.authority.key_id if tls.authority else ""
        subject = needed.subjects[TRANSPORT].digest
        # Until the commit, the source's certificate has to appear current.
        current = replace(
            leaf,
            issuer=issuer,
            subject=subject,
            not_before=observed.now,
            not_after=observed.now + needed.lifetime_seconds,
        )
        tls = replace(tls, leaves={**tls.leaves, TRANSPORT: current})
    steps = due_certificate_steps(needed, tls, declared.context)
    if observed.taking_over and not declared.may_remove_previous_ca:  # the nodes still need the source's CA
        steps = tuple(step for step in steps if not isinstance(step.action, CompleteRotation | RemovePreviousCas))
    return (*steps, *_copy_steps(observed), *_public_secret_steps(observed))


def renew_despite_invalid_spec(observed: Observation) -> Plan | None:
    """Renew certificates despite an invalid spec, or the nodes would reject each other after some weeks.

    Return None if there are no certificates, or if the invalid field is one that they depend on.
    """
    if not observed.workloads or not observed.tls.config.secured:
        return None
    try:
        for check in (check_name_syntax, check_name_lengths, check_unique_node_sets, *SECURITY_CHECKS):
            check(observed)
    except Refused:
        return None
    return renew_despite_rejection(certificates(observed), certificate_steps(observed))


def expires_before_start(observed: Observation) -> bool:
    """Whether a hibernated cluster has a certificate that could expire while its nodes start."""
    return observed.is_hibernated and 0 < observed.tls.expires <= observed.now + START_MARGIN_SECONDS


def await_ca_rotation(observed: Observation) -> Plan | None:
    """Wait for the nodes to pick up the new CA and their new certificates."""
    return await_rotation(certificates(observed))


def _renewed_ca_reason(observed: Observation) -> Reason:
    date = timestamp(observed.tls.client_deadline)
    remedy = (
        f"Replace each copy or fingerprint of it with ca.crt of ConfigMap {publication(observed.layout).config_map}, "
        f"and restart the clients. Then set the annotation {user_keys.RENEWED_CA_LOADED}=true"
    )
    if observed.now >= observed.tls.client_deadline:
        return Reason("ClientsCutOff", f"The original certificate of ECK's CA was in use until {date}. {remedy}")
    return Reason(
        "AuthorityRenewed", f"ECK's CA was renewed, and its original certificate works until {date}. {remedy}"
    )


def await_handshake(observed: Observation) -> Plan | None:
    """Wait while failed handshakes keep the operator from every node that it tried."""
    failure = handshake_failure(observed) if observed.cluster is None else None
    return None if failure is None else wait(failure.code, failure.message, HANDSHAKE_POLL_SECONDS)


def handshake_failure(observed: Observation) -> Reason | None:
    """Report the nodes with which the TLS handshake fails. They would otherwise appear to be down."""
    if not observed.tls.handshake_errors:
        return None
    provided = "" if observed.tls.issuer else observed.tls.config.http
    secret = provided or observed.layout.secrets.http
    return Reason(
        HANDSHAKE_FAILED,
        f"{describe_handshake_errors(observed.tls.handshake_errors)}. The certificate is in Secret {secret}, and a "
        "change takes about a minute to reach the nodes",
    )


def _copy_steps(observed: Observation) -> tuple[Step, ...]:
    sources = {
        HTTP: (observed.tls.issuer or observed.tls.config.http, observed.layout.secrets.http),
        TRANSPORT: (observed.tls.config.transport, observed.layout.secrets.transport),
    }
    return tuple(
        Step(CopyCertificate(part, *sources[part], state), f"Updating the certificate from Secret {sources[part][0]}")
        for part, state in observed.tls.user_secrets.items()
        if part not in observed.tls.leaves or observed.tls.leaves[part].subject != state
    )


def _public_secret_steps(observed: Observation) -> tuple[Step, ...]:
    name = observed.tls.outdated_public_secret
    return (Step(PublishCertificate(name), f"Publishing the HTTP certificate in Secret {name}"),) if name else ()


def certificates(observed: Observation) -> Certificates:
    """Return the certificates, and whether the nodes have followed the CA."""
    formed = observed.cluster is not None and observed.cluster.formed
    trusts = [leaf.trust for leaf in observed.tls.leaves.values() if leaf.trust.isdecimal()]
    nodes_trust = observed.is_hibernated or (formed and not observed.tls.untrusting_pods)
    idle = formed and not is_rolling(observed) and not observed.leaving and not observed.missing
    context = RotationContext(
        now=observed.now,
        annotations=observed.meta.annotations,
        all_trust=nodes_trust,
        at_rest=idle or observed.is_hibernated,
        trust_before=max(trusts, key=int, default=""),
    )
    deadline = observed.tls.client_deadline
    return Certificates(
        desired=desired_certificates(observed.key, observed.layout, observed.hub.tls, observed.tls.config),
        observed=observed.tls,
        context=context,
        publication=publication(observed.layout),
        restarts_pods=False,
        untrusting_pods=observed.tls.untrusting_pods,
        client_deadlines=[(deadline, _renewed_ca_reason(observed))] if deadline else (),
    )
