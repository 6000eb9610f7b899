"""Reports certificates that are unusable, about to expire or not renewed."""

from __future__ import annotations

from common.sdk import Condition, timestamp
from es_operator.cluster.observation import Observation
from es_operator.tls.observation import HTTP
from es_operator.tls.rules import handshake_failure

_CONDITION = "CertificatesAsAsked"


def certificate_problems(observed: Observation) -> Condition | None:
    """Report a failed handshake, or a certificate that is unusable, about to expire or no longer renewed."""
    tls = observed.tls
    if (failure := handshake_failure(observed)) is not None:
        return Condition(_CONDITION, "False", failure.code, ". ".join((failure.message, *tls.problems[:1])))
    unrenewed = _unrenewed_message(observed)
    if tls.problems:
        effect = "Keeping the previous certificate" if tls.has_copies else "No pod can start"
        message = ". ".join(filter(None, (f"{effect}: {tls.problems[0]}", unrenewed)))
        return Condition(_CONDITION, "False", "CertificateUnusable", message)
    if tls.expires_soon(observed.now):
        return Condition(_CONDITION, "False", "CertificateExpires", _expiry_message(observed))
    if unrenewed and observed.takeover_record is not None:
        return Condition(_CONDITION, "True", "NotRenewed", unrenewed)
    return None


def manual_renewal_advice(ca_secret: str, *, provides_transport: bool) -> str:
    """Say what to do about an HTTP certificate whose CA's key is not available."""
    mode = "" if provides_transport else " and set spec.tls.mode to Own"
    return (
        f"Before then, replace it. Or make the clients also trust tls.crt of Secret {ca_secret}, list their host names "
        f"in spec.tls.names, and then remove spec.tls.httpSecret{mode}."
    )


def _unrenewed_message(observed: Observation) -> str:
    tls = observed.tls
    if not tls.unrenewed or HTTP not in tls.leaves or observed.layout.secrets.legacy_certificates:
        return ""
    advice = manual_renewal_advice(observed.layout.secrets.ca, provides_transport=bool(tls.config.transport))
    return (
        f"The HTTP certificate is valid until {timestamp(tls.leaves[HTTP].not_after)}, and the operator cannot renew "
        f"it without its CA's key in spec.tls.issuerSecret. {advice}"
    )


def _expiry_message(observed: Observation) -> str:
    tls = observed.tls
    first = f"The first certificate to expire is valid until {timestamp(tls.expires)}."
    if HTTP in tls.leaves and tls.leaves[HTTP].not_after == tls.expires:
        if tls.issuer:
            return f"{first} It cannot outlast its CA: check the one in Secret {tls.issuer}."
        if observed.taking_over and observed.hub.tls.issuer_secret:
            return f"{first} Set spec.takeover.commit, so that the operator renews it."
        if unrenewed := _unrenewed_message(observed):
            return unrenewed
    return f"{first} Renew it."
