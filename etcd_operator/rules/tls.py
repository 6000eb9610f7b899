"""Validates `spec.tls`, issues and renews certificates, and rotates the CA.

The certificates of a cluster in mode Own: made, renewed in time, their authority changed without a failed request. What
is done when stands in common/certificates. etcd reads certificates anew at each handshake, but those whom it trusts
only when it starts: so a change of trust restarts the members, one by one, and a renewed certificate nobody. Source:
etcd, "Transport security model"; seen with 3.4.23, 3.5.35 and 3.7.3.
"""

from __future__ import annotations

import re

from common.certificates import rules
from common.certificates.observation import RotationContext
from common.certificates.spec import is_ip_address, matches_hostname
from common.control.outcome import join_names, wait
from common.control.plan import Plan, Refused, Step
from common.resources.fields import SUBDOMAIN_PATTERN
from etcd_operator.api.versions import parse_version
from etcd_operator.objects import tls as tls_objects
from etcd_operator.objects.flags import env_var_name, etcd_env, milliseconds
from etcd_operator.observation.cluster import Observation

MIN_VALIDITY_SECONDS = 3600.0
"""Seconds; what cert-manager asks for as well. A shorter life leaves no time to notice that renewing fails."""
MANAGED_MODES = ("Own", "CertManager")


def validate_peer_names(observed: Observation) -> None:
    """Members are known for good by the names they were added with; a certificate for others would part them."""
    if observed.tls.config.mode not in MANAGED_MODES or not observed.tls.config.peer or observed.record is None:
        return
    certified = tls_objects.peer_names(observed.key, observed.spec)
    for _, url in observed.record.initial_cluster:
        host = url.partition("://")[2].rpartition(":")[0]
        if f".{tls_objects.headless_service_host(observed.key)}" in host and not matches_hostname(host, certified):
            domain = host.partition(f".{tls_objects.headless_service_host(observed.key)}")[2].strip(".")
            message = f"set it back to {domain}" if domain else "take it out"
            raise Refused(
                "InvalidSpec", f"spec.clusterDomain: members know each other by names such as {host}; {message}"
            )


def validate_tls_spec(observed: Observation) -> None:
    """A wish that contradicts itself, or that lacks something."""
    tls, tls_config = observed.spec.tls, observed.tls.config
    if tls.mode == "Secrets" and not (tls.peer_secret or tls.server_secret):
        raise Refused("InvalidSpec", "spec.tls: mode Secrets needs peerSecret, or serverSecret and clientSecret")
    if tls.mode == "Secrets" and tls.server_secret and tls.client_authentication and not tls.client_secret:
        raise Refused(
            "InvalidSpec", "spec.tls.clientSecret: members ask for a certificate, and the operator has none to show"
        )
    if tls.mode == "CertManager" and tls.issuer_ref is None:
        raise Refused("InvalidSpec", "spec.tls.issuerRef: mode CertManager needs the issuer's name")
    for name in tls.names:
        if not is_ip_address(name) and not re.match(SUBDOMAIN_PATTERN, name.removeprefix("*.")):
            raise Refused("InvalidSpec", f"spec.tls.names: {name!r} is no name or address that a client connects by")
    if milliseconds(tls.validity) < MIN_VALIDITY_SECONDS * 1000:
        raise Refused("InvalidSpec", f"spec.tls.validity: {tls.validity} is less than 1h; ask for more")
    validate_peer_names(observed)
    version = parse_version(observed.spec.version)
    if tls_config.mode in MANAGED_MODES and version is not None and version < tls_objects.ALLOWED_HOSTNAME_SINCE:
        raise Refused(
            "InvalidSpec",
            f"spec.tls.mode: {tls_config.mode} needs etcd 3.4 or later, since before that a client could pass "
            "for a member; ask for another version, or for mode Secrets or Off",
        )


def validate_tls_variables(observed: Observation) -> None:
    """etcd ends at once where a setting is given both as a flag and as a variable."""
    version = parse_version(observed.spec.version)
    assert version is not None  # noqa: S101 - refuse_version came first
    flags = tls_objects.tls_flags(observed.tls.config, version, observed.key, observed.spec)
    ours = {env_var_name(flag.removeprefix("--").partition("=")[0]) for flag in flags}
    taken = [name for name in etcd_env(observed.spec.pod_template) if name in ours]
    if taken:
        raise Refused("ReservedVariable", f"the environment variable {taken[0]} is set by the operator; take it out")


def validate_certificates(observed: Observation) -> None:
    """Secrets that are not there, not usable, or somebody else's. Members would wait for them, or for each other."""
    if observed.tls.taken:
        raise Refused(
            "SecretTaken",
            f"the Secret {observed.tls.taken[0]} is needed for certificates and not the operator's; delete or "
            "rename it, or use spec.tls.mode Secrets",
        )
    if observed.tls.problems:
        raise Refused("CertificateUnusable", f"spec.tls: {observed.tls.problems[0]}")
    if (
        not observed.tls.cert_manager_installed
        and observed.tls.config.mode == "CertManager"
        and observed.stateful_set is None
    ):
        raise Refused(
            "CertManagerMissing",
            "spec.tls.mode: cert-manager.io's type Certificate is not served; install cert-manager, or use mode Own",
        )


def validate_retained_pvc_tls(observed: Observation) -> None:
    """Members on the volumes of an earlier cluster would look for each other by another scheme, for ever."""
    if observed.stateful_set is None and not observed.tls.config.peer and any(c.peers_by_tls for c in observed.claims):
        raise Refused(
            "VolumesWithTLS",
            "volumes of an earlier cluster of this name were found, whose members speak TLS with each other; "
            "set spec.tls.mode as it was, or delete them to start anew",
        )


def await_certificates(observed: Observation) -> Plan | None:
    """cert-manager makes Secrets in its own time, and pods without them would wait without a word."""
    if not observed.tls.pending or observed.stateful_set is not None:
        return None
    return wait("WaitingForCertificates", f"cert-manager has yet to make the Secret {join_names(observed.tls.pending)}")


TLS_VALIDATIONS = (validate_tls_spec, validate_tls_variables, validate_certificates, validate_retained_pvc_tls)


def certificate_steps(observed: Observation) -> tuple[Step, ...]:
    """What has to be done about the authority and the three certificates now."""
    if observed.tls.config.mode != "Own":
        return ()
    return rules.certificate_steps(
        tls_objects.desired_certificates(observed.key, observed.spec), observed.tls, _rotation_state(observed)
    )


def renew_despite_invalid_spec(observed: Observation) -> Plan | None:
    """The same for a resource with a mistake in it; None where that is what they are made of, or there are none.

    After some weeks members would no longer let each other in.
    """
    if observed.stateful_set is None or observed.tls.config.mode != "Own":
        return None
    try:
        for check in (validate_tls_spec, validate_certificates):
            check(observed)
    except Refused:
        return None
    return Plan(steps=certificate_steps(observed), requeue_after=rules.RENEWAL_CHECK_SECONDS)


def await_ca_rotation(observed: Observation) -> Plan | None:
    """One authority takes over from another, and members have yet to follow."""
    if not observed.tls.rotating:
        return None
    if not all_members_trust_ca(observed):
        return wait("RotatingAuthority", "every member must have restarted to trust the new authority")
    if observed.tls.stale:
        return wait("RotatingAuthority", f"{join_names(observed.tls.stale)} has yet to show its new certificate")
    return None


def all_members_trust_ca(observed: Observation) -> bool:
    """Every member was started with all the authorities that are trusted now; who does not answer may not be."""
    stateful_set = observed.stateful_set
    if stateful_set is None or not observed.has_quorum:
        return False
    pods = [p for p in observed.pods if p.trust == observed.tls.trust and not p.terminating]
    return (
        len(pods) >= stateful_set.replicas
        and len(pods) == len(observed.pods)
        and all(m.alive for m in observed.members)
    )


def can_drop_previous_ca(observed: Observation) -> bool:
    """Nobody needs the former authority any more, as far as the members themselves say."""
    return rules.may_remove_previous_ca(
        tls_objects.desired_certificates(observed.key, observed.spec), observed.tls, _rotation_state(observed)
    )


def _rotation_state(observed: Observation) -> RotationContext:
    trusted = all_members_trust_ca(observed)
    return RotationContext(
        now=observed.now,
        notes=observed.meta.annotations,
        all_trust=trusted,
        # a rotation restarts every member, twice
        at_rest=observed.leader is not None and trusted and not any(p.outdated for p in observed.pods),
        trust_before=observed.tls.deployed_trust,
    )
