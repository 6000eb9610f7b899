"""Turns TLS on for a running cluster; see `tls.switch_observation` for the stages. `rollout` does the restarts."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Apply, Operation, OperationType, Plan, Step, proceed, wait
from etcd_operator.api import v1
from etcd_operator.cluster.calls import RecordPeerTls, UpdatePeerUrls
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import next_record_with_release
from etcd_operator.membership.observation import Member
from etcd_operator.membership.scaling import is_caught_up
from etcd_operator.operations.gate import admits
from etcd_operator.tls.observation import (
    TLS_ANNOTATION,
    SwitchStage,
    TlsConfig,
    desired_tls_config,
    tls_change_blocker,
)
from etcd_operator.tls.switch_observation import next_stage
from etcd_operator.workload.names import peer_url
from etcd_operator.workload.objects import members_config_map

ENABLING_TLS = "EnablingTLS"
_STAGES: dict[SwitchStage | None, str] = {
    "Issuing": "the certificates are issued",
    "Preparing": "the members restart with their certificates",
    "Advertising": "the members are checked and prepared for peer TLS",
    "Encrypting": "the members restart with peer TLS",
}


def enable_tls(observed: Observation) -> Plan | None:
    """Once every member is healthy and runs the current template, update the peer URLs and begin the next stage.

    Source: etcd, "Runtime reconfiguration: update advertise peer URLs".
    """
    config = observed.tls.config
    if (operation := switch_operation(observed)) is not None and not admits(observed, operation):
        return None
    if (update := next_url_update(observed)) is not None:
        return proceed(ENABLING_TLS, f"Setting the peer URLs of {update.pod} to {', '.join(update.urls)}", update)
    if operation is None or observed.record is None:
        return None
    if not _is_at_rest(observed):
        return wait(ENABLING_TLS, f"{describe_stage(config)}; waiting for healthy members{observed.pod_problems}")
    following = next_stage(config)
    record = next_record_with_release(observed)
    saved = members_config_map(replace(observed, tls=replace(observed.tls, config=following)), record)
    return proceed(ENABLING_TLS, describe_stage(following) or "TLS is enabled", Apply(saved))


def switch_operation(observed: Observation) -> Operation | None:
    """Return the switch to TLS. The members can stay in any of its stages, so it delays nothing."""
    if observed.tls.config.switch is None:
        return None
    obstacle = ""
    if observed.tls.pending:
        obstacle = "cert-manager to issue the certificates"
    elif observed.source_members:
        obstacle = "the removal of the unmanaged members"
    return Operation(OperationType.TLS_SWITCH, "enabling TLS", obstacle=obstacle)


def next_url_update(observed: Observation) -> UpdatePeerUrls | None:
    """Return the next change of peer URLs that is due and safe.

    Outside a switch, a member has two URLs only if the resource was deleted during one, and recreated on its volumes.
    """
    config = observed.tls.config
    members = observed.members
    schemes = [config.peer_scheme]
    if config.stage == "Advertising" and config.target.peer and not config.peer:
        schemes.append("https")
    elif config.stage != "Encrypting":
        members = tuple(m for m in members if m.other_urls)
    if not members or not _is_at_rest(observed):
        return None
    updates = ((m, tuple(url for scheme in schemes for url in _urls(observed, m, scheme))) for m in members)
    return next((UpdatePeerUrls(m.pod, m.id, urls) for m, urls in updates if set(urls) != set(m.urls)), None)


def _urls(observed: Observation, member: Member, scheme: str) -> list[str]:
    return [url for url in member.urls if url.startswith(f"{scheme}:")] or [peer_url(observed, member.ordinal, scheme)]


def _is_at_rest(observed: Observation) -> bool:
    """Whether all members are healthy voters of this operator, and run with the current TLS configuration."""
    stateful_set = observed.stateful_set
    if stateful_set is None or not stateful_set.settled or stateful_set.tls_config != observed.tls.config:
        return False
    if observed.leader is None or any(p.outdated or p.terminating or not p.ready for p in observed.pods):
        return False
    return all(m.pod and m.alive and not m.learner and is_caught_up(observed, m) for m in observed.members)


def record_peer_tls(observed: Observation) -> Plan | None:
    """Annotate the PVCs of a cluster that gained peer TLS, because its PVC template is immutable and cannot do it.

    A resource that is recreated on these volumes would otherwise serve plaintext at https peer URLs.
    """
    stateful_set = observed.stateful_set
    if stateful_set is None or not stateful_set.tls_config.peer:
        return None
    if observed.tls.config.switch is None and TLS_ANNOTATION in stateful_set.pvc_annotations:
        return None
    steps = tuple(
        Step(RecordPeerTls(pvc.name, pvc.uid), f"Recording peer TLS on PVC {pvc.name}", quiet=True)
        for pvc in observed.claims
        if not pvc.peers_by_tls and not pvc.terminating
    )
    return Plan(steps=steps) if steps else None


def _blocker(observed: Observation) -> str:
    """Return why a requested switch cannot proceed. The operator cannot restart members that it does not manage."""
    if observed.tls.config.switch is None:
        return ""
    if observed.importing:
        return "TLS is enabled once the import has completed"
    if any(not member.pod for member in observed.members):
        return "TLS is enabled once the unmanaged members are removed"
    return ""


def ignored_tls_change(observed: Observation) -> str:
    """Describe the part of `spec.tls` that is not acted on, if any."""
    if blocker := _blocker(observed):
        return f"spec.tls ({blocker})"
    tls = observed.spec.tls
    desired = desired_tls_config(observed.key.name, tls)
    return tls_change_blocker(tls, desired, observed.tls.config, can_switch=observed.key.kind == v1.KIND.key)


def describe_stage(config: TlsConfig) -> str:
    """Describe the stage of the switch; empty if none is in progress."""
    return "" if config.switch is None else f"Enabling TLS, stage {config.stage}: {_STAGES[config.stage]}"


def plaintext_risks(observed: Observation) -> list[tuple[str, str]]:
    """Return the reason and message for AtRisk while a cluster that should have TLS still accepts plaintext."""
    config = observed.tls.config
    parts = [describe_stage(config)] if config.switch is not None else []
    if config.target.server and not config.server:
        parts.append("Clients must not use https yet")
    elif config.plaintext_clients and config.target.plaintext_clients:
        parts.append("Clients may connect without TLS; once all use https, set spec.tls.plaintextClients to Deny")
    return [("PlaintextAllowed", ". ".join(parts))] if parts else []
