"""Validates `spec.tls`, issues and renews certificates, and rotates the CA.

etcd reloads certificates on each handshake but reads its trusted CAs only at startup, so a CA change needs a rolling
restart and a renewal does not. Source: etcd, "Transport security model"; verified with 3.4.23, 3.5.35 and 3.7.3.
"""

from __future__ import annotations

import re
from functools import partial

from common.sdk import Operation, Plan, Reason, Refused, Step, format_names, wait
from common.sdk.certificates import (
    HANDSHAKE_FAILED,
    RENEWAL_CHECK_SECONDS,
    Cause,
    Certificates,
    RotationContext,
    admitted_certificate_steps,
    await_rotation,
    describe_handshake_errors,
    matches_hostname,
    renew_despite_rejection,
    rotation_operation,
)
from common.sdk.control import join_names
from common.sdk.resources import SUBDOMAIN_PATTERN, is_ip_address
from etcd_operator.api.v1_security import TLS
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.calls import RenewCertificates
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.evidence import deletion_releases_data
from etcd_operator.operations.gate import admits
from etcd_operator.tls import objects as tls_objects
from etcd_operator.tls.observation import desired_tls_config
from etcd_operator.tls.switch_observation import BOTH_PROTOCOLS_SINCE
from etcd_operator.workload.flags import env_var_name, etcd_env, milliseconds

MIN_VALIDITY_SECONDS = 3600.0
"""Also cert-manager's minimum. A shorter validity leaves no time to notice a failing renewal."""
MANAGED_MODES = ("Own", "CertManager")
CERT_MANAGER_GROUP = "cert-manager.io"


def validate_peer_names(observed: Observation) -> None:
    """Reject a cluster domain that does not cover the existing peer URLs: the members could no longer connect."""
    if observed.tls.config.target.mode not in MANAGED_MODES or observed.record is None:
        return
    peer_names = tls_objects.peer_names(observed.key, observed.spec)
    for _, url in observed.record.initial_cluster:
        host = url.partition("://")[2].rpartition(":")[0]
        if f".{tls_objects.headless_service_host(observed.key)}" in host and not matches_hostname(host, peer_names):
            domain = host.partition(f".{tls_objects.headless_service_host(observed.key)}")[2].strip(".")
            message = f"set it back to {domain}" if domain else "remove it"
            raise Refused.at("InvalidSpec", "spec.clusterDomain", f"members have peer names such as {host}; {message}")


def validate_tls_spec(observed: Observation) -> None:
    """Reject an inconsistent or incomplete `spec.tls`."""
    tls = observed.spec.tls
    tls_config = observed.tls.config.target
    if tls.mode == "Secrets" and not (tls.peer_secret or tls.server_secret):
        raise Refused.at(
            "InvalidSpec", "spec.tls", "mode Secrets requires peerSecret, or serverSecret and clientSecret"
        )
    if tls.mode == "Secrets" and tls.server_secret and tls.client_authentication and not tls.client_secret:
        raise Refused(
            "InvalidSpec",
            "spec.tls.clientSecret is required when members verify client certificates",
            field="spec.tls.clientSecret",
        )
    if tls.issuer_secret and tls_config.mode != "Own":
        raise Refused(
            "InvalidSpec",
            f"spec.tls.issuerSecret requires mode Own, not {tls_config.mode}; remove it",
            field="spec.tls.issuerSecret",
        )
    if tls.mode == "CertManager":
        _validate_certificate_request(tls)
    for name in tls.names:
        if not is_ip_address(name) and not re.match(SUBDOMAIN_PATTERN, name.removeprefix("*.")):
            raise Refused.at(
                "InvalidSpec", "spec.tls.names", f"{name!r} is not a DNS name (db.example) or an IP address"
            )
    if milliseconds(tls.validity) < MIN_VALIDITY_SECONDS * 1000:
        raise Refused.at("InvalidSpec", "spec.tls.validity", f"{tls.validity} is too short; use at least 1h")
    validate_peer_names(observed)
    _validate_plaintext_clients(observed)
    version = parse_version(observed.spec.version)
    if tls_config.mode in MANAGED_MODES and version is not None and version < tls_objects.ALLOWED_HOSTNAME_SINCE:
        raise Refused.at(
            "InvalidSpec",
            "spec.tls.mode",
            f"{tls_config.mode} requires etcd 3.4 or later, because older versions let a client "
            "impersonate a member; use a newer version, or mode Secrets or Disabled",
        )


def _validate_plaintext_clients(observed: Observation) -> None:
    tls = observed.spec.tls
    if tls.plaintext_clients is None:
        return
    if tls.plaintext_clients == "Deny" and not desired_tls_config(observed.key.name, tls).server:
        remedy = "set spec.tls.serverSecret" if tls.mode == "Secrets" else "set spec.tls.mode to Own"
        raise Refused.at(
            "InvalidSpec", "spec.tls.plaintextClients", f"Deny requires client TLS; {remedy}, or use Allow"
        )
    deployed = observed.deployed_version
    if any(v is not None and v < BOTH_PROTOCOLS_SINCE for v in (parse_version(observed.spec.version), deployed)):
        raise Refused(
            "InvalidSpec",
            f"spec.tls.plaintextClients requires etcd {BOTH_PROTOCOLS_SINCE} or later; remove the field, and set it "
            "again after upgrading",
            field="spec.tls.plaintextClients",
        )


def _validate_certificate_request(tls: TLS) -> None:
    """Reject what cert-manager's webhook would, but under the field's name in this spec."""
    issuer = tls.issuer_ref
    if issuer is None:
        raise Refused("InvalidSpec", "spec.tls.issuerRef is required in mode CertManager", field="spec.tls.issuerRef")
    if issuer.group == CERT_MANAGER_GROUP and issuer.kind not in ("Issuer", "ClusterIssuer"):
        raise Refused.at(
            "InvalidSpec",
            "spec.tls.issuerRef.kind",
            f"{issuer.kind[:80]!r} is not a kind of {CERT_MANAGER_GROUP}; use Issuer or "
            "ClusterIssuer, or set spec.tls.issuerRef.group for an external issuer",
        )
    for name in tls.names:
        if is_ip_address(name) and "%" in name:
            raise Refused.at("InvalidSpec", "spec.tls.names", f"{name!r} has a zone; use {name.partition('%')[0]}")


def validate_tls_variables(observed: Observation) -> None:
    """Reject variables that duplicate the TLS flags: etcd exits if a setting is given both ways."""
    version = parse_version(observed.spec.version)
    assert version is not None  # noqa: S101 - checked by validate_version
    flags = tls_objects.tls_flags(observed.tls.config.target, version, observed.key, observed.spec)
    ours = {env_var_name(flag.removeprefix("--").partition("=")[0]) for flag in flags}
    taken = [name for name in etcd_env(observed.spec.pod_template) if name in ours]
    if taken:
        raise Refused("ReservedVariable", f"Environment variable {taken[0]} is reserved by the operator; remove it")


def validate_certificates(observed: Observation) -> None:
    """Reject certificate Secrets that are missing, unusable or not owned by the operator."""
    if observed.tls.taken:
        raise Refused(
            "SecretTaken",
            f"Secret {observed.tls.taken[0]} is needed for certificates but is not managed by the operator; "
            "delete or rename it, or use spec.tls.mode Secrets",
            field="spec.tls.mode",
        )
    if observed.tls.problems:
        raise Refused.at("CertificateUnusable", "spec.tls", observed.tls.problems[0])
    if observed.tls.issuer_problem and observed.is_new:
        raise Refused("CertificateUnusable", observed.tls.issuer_problem)
    if (
        not observed.tls.cert_manager_installed
        and observed.tls.config.target.mode == "CertManager"
        and (observed.stateful_set is None or observed.tls.config.stage == "Issuing")
    ):
        raise Refused.at(
            "CertManagerMissing", "spec.tls.mode", "no Certificate CRD; install cert-manager or use mode Own"
        )


def validate_retained_pvc_tls(observed: Observation) -> None:
    """Reject plaintext peers on PVCs of an earlier TLS cluster, whose members could never reach each other."""
    if observed.stateful_set is None and not observed.tls.config.peer and any(c.peers_by_tls for c in observed.claims):
        raise Refused(
            "VolumesWithTLS",
            "Found PVCs of an earlier cluster with this name that used peer TLS. Set spec.tls.mode to its "
            "previous value, or delete the PVCs to start empty",
            field="spec.tls.mode",
        )


def await_certificates(observed: Observation) -> Plan | None:
    """Wait for cert-manager to issue the Secrets, without which the pods cannot start or the operator connect."""
    reason = warn_certificates_pending(observed)
    can_connect = not observed.tls.config.server or observed.credentials is not None
    if reason is None or (observed.stateful_set is not None and can_connect):
        return None
    return wait(reason.code, reason.message)


def warn_certificates_pending(observed: Observation) -> Reason | None:
    """Report Secrets that cert-manager has to issue. It reports a missing or failing issuer on its requests."""
    if not observed.tls.pending:
        return None
    return Reason(
        "WaitingForCertificates",
        f"Waiting for cert-manager to issue {join_names(observed.tls.pending)}. If this takes long, check "
        f"spec.tls.issuerRef and see kubectl describe certificaterequests -n {observed.key.namespace}",
    )


def handshake_failure(observed: Observation) -> Reason | None:
    """Report the members with which the TLS handshake fails. They would otherwise appear to be down."""
    errors = observed.handshake_errors
    if not errors:
        return None
    rejecting = [p for p in observed.pods if p.name in errors and errors[p.name].cause is Cause.REJECTED]
    remedy = ""
    if not observed.tls.problems and (stale := [p.name for p in rejecting if p.trust != observed.tls.trust]):
        remedy = "The CA has changed, and etcd loads CAs only at startup. " + (
            "Put the previous certificates back and trust both CAs first: deleting these pods would lose their data"
            if observed.ephemeral or any(deletion_releases_data(observed, pod) for pod in stale)
            else f"The operator restarts {join_names(stale)} unless the cluster is paused"
        )
    config = observed.tls.config
    secrets = join_names({config.server, config.client} - {""})
    return Reason(HANDSHAKE_FAILED, f"{describe_handshake_errors(errors, remedy)}. The certificates are in {secrets}")


TLS_VALIDATIONS = (validate_tls_spec, validate_tls_variables, validate_certificates, validate_retained_pvc_tls)


def certificate_steps(observed: Observation) -> tuple[Step, ...]:
    """Return the steps that are due for the CA and the peer, server and client certificates."""
    if observed.tls.config.target.mode != "Own":
        return early_renewal_steps(observed.tls.outdated)
    return admitted_certificate_steps(certificates(observed), partial(admits, observed))


def early_renewal_steps(names: tuple[str, ...]) -> tuple[Step, ...]:
    """Return the step that has cert-manager replace these certificates of a previous CA, if there are any."""
    why = f"Asking cert-manager to issue {format_names(names)} with the issuer's current CA"
    return (Step(RenewCertificates(names), why),) if names else ()


def ca_operation(observed: Observation) -> Operation | None:
    """Return the change of the CA that is due or under way."""
    return rotation_operation(certificates(observed))


def renew_despite_invalid_spec(observed: Observation) -> Plan | None:
    """Keep renewing certificates while the spec is rejected, unless the TLS settings themselves are invalid."""
    if observed.stateful_set is not None and observed.tls.outdated:
        return Plan(steps=certificate_steps(observed), requeue_after=RENEWAL_CHECK_SECONDS)
    if observed.stateful_set is None or observed.tls.config.target.mode != "Own":
        return None
    try:
        for check in (validate_tls_spec, validate_certificates):
            check(observed)
    except Refused:
        return None
    return renew_despite_rejection(certificates(observed), certificate_steps(observed))


def await_ca_rotation(observed: Observation) -> Plan | None:
    """Wait for the members to follow a CA rotation."""
    return await_rotation(certificates(observed))


def all_members_trust_ca(observed: Observation) -> bool:
    """Whether every member responds and was started with the current CA bundle."""
    stateful_set = observed.stateful_set
    if stateful_set is None or not observed.has_quorum:
        return False
    pods = [p for p in observed.pods if p.trust == observed.tls.trust and not p.terminating]
    return (
        len(pods) >= stateful_set.replicas
        and len(pods) == len(observed.pods)
        and all(m.alive for m in observed.members)
    )


def certificates(observed: Observation) -> Certificates:
    """Return the certificates, and whether the members have followed the CA."""
    stopped = observed.is_standby or (observed.operations.hibernation.stopped and not observed.pods)
    trusted = stopped or all_members_trust_ca(observed)
    restarting = observed.tls.config.switch is not None or any(p.outdated for p in observed.pods)
    context = RotationContext(
        now=observed.now,
        annotations=observed.meta.annotations,
        all_trust=trusted,
        # a rotation restarts every member, twice
        at_rest=stopped or (observed.leader is not None and trusted and not restarting),
        trust_before=observed.tls.deployed_trust,
    )
    return Certificates(
        desired=tls_objects.desired_certificates(observed.key, observed.spec),
        observed=observed.tls,
        context=context,
        publication=tls_objects.publication(observed.key, observed.tls),
        restarts_pods=not stopped,
        window=observed.operations.window,
    )
