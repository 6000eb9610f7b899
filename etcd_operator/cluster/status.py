"""Builds the conditions and the status of a cluster."""

from __future__ import annotations

import msgspec

from common.sdk import Condition, Plan, SpecFinding, timestamp
from common.sdk.certificates import HANDSHAKE_FAILED
from common.sdk.control import ServiceState, closed_condition
from common.sdk.recovery import BACKUPS_EXIST, DIVERGED, PROMOTED, SEARCH_FAILED, with_carried_out
from common.sdk.resize import RESIZE_BLOCKED_REASONS
from common.sdk.volumes import VOLUMES_BLOCKED_REASONS, terminating_pvcs_condition
from etcd_operator.api import coreos_v1beta1
from etcd_operator.api.images import schema_1_warning
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdMember
from etcd_operator.api.versions import may_lose_data, parse_version, safe_release
from etcd_operator.auth.opening import awaits_revocation
from etcd_operator.auth.ownership import ownership_risks
from etcd_operator.auth.rules import auth_blocker
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.differences import source_condition
from etcd_operator.live_import.leftovers import leftover_risks
from etcd_operator.live_import.status import ignored_import_fields, import_status
from etcd_operator.maintenance.rules import defragmentation_risks
from etcd_operator.maintenance.volume_space import warn_quota_exceeds_volume, warn_volume_full
from etcd_operator.membership.evidence import deletion_releases_data
from etcd_operator.membership.links import describe_down
from etcd_operator.membership.member_changes import (
    has_lost_voter,
)
from etcd_operator.membership.observation import Member, ObservedStatefulSet, VolumeState
from etcd_operator.restore.first_data import awaits_restore
from etcd_operator.restore.observation import RESTORE_FROM_FIELD, restore_from_id
from etcd_operator.restore.recovery import MAX_HISTORY
from etcd_operator.restore.report import recovery_status
from etcd_operator.tls.rules import handshake_failure
from etcd_operator.tls.switch_rules import ignored_tls_change, plaintext_risks
from etcd_operator.users.rules import account_risks, ignored_disabling, watch_risks
from etcd_operator.volumes.move_observation import unmoved_volume
from etcd_operator.workload.flags import etcd_env, unsupported_settings
from etcd_operator.workload.groups import can_move
from etcd_operator.workload.names import pod_selector

NEWEST_KNOWN_MINOR = (3, 7)
_RISKS_WITHOUT_ALERT = frozenset(
    {"EphemeralStorage", "EvenSize", "OwnershipUnknown", "PlaintextAllowed", "QuotaExceedsVolume", "UnknownVersion"}
)
"""These come last, because alerts see only the first reason of AtRisk."""
_FAILED_REASONS = frozenset({"QuorumLost", "DataLost"})
_BLOCKED_REASONS = frozenset(
    {
        "RestoreFailed",
        "SafetySnapshotBlocked",
        SEARCH_FAILED,
        BACKUPS_EXIST,
        DIVERGED,
        PROMOTED,
        "RebuildFailed",
        "TidyingFailed",
        "UpgradeRefused",
        "UpgradeStalled",
        "RollStalled",
        "NoSpace",
        "VolumeFull",
        "CopyDamaged",
        "FirstStartFailed",
        "CorruptionUnclear",
        "LearnerStuck",
        "ForeignMember",
        "OperatorDenied",
        "ImportBlocked",
        "ImportSnapshotFailed",
        HANDSHAKE_FAILED,
        *RESIZE_BLOCKED_REASONS,
        *VOLUMES_BLOCKED_REASONS,
    }
)
_NOT_PROGRESSING_REASONS = frozenset({"MembersDown", "ImportAborted", *_BLOCKED_REASONS, *_FAILED_REASONS})


def build_conditions(observed: Observation, plan: Plan) -> tuple[Condition, ...]:
    """Return Available, Progressing and Degraded, and any optional conditions that apply."""
    return (
        _available(observed, plan),
        _progressing(plan),
        _degraded(observed, plan),
        *filter(None, [source_condition(observed)]),
        *_warnings(observed, plan),
    )


def _available(observed: Observation, plan: Plan) -> Condition:
    responds = observed.leader is not None or bool(observed.denying)
    if responds and observed.client_service is ServiceState.CLOSED and awaits_revocation(observed):
        cause = f". {plan.reasons[0].message}" if plan.reasons else ""
        return closed_condition(f"{observed.key.name}-client", f"its users have no more access than declared{cause}")
    if observed.leader is not None and (not observed.importing or any(m.alive for m in observed.own_voters)):
        if observed.client_service is ServiceState.CLOSED:
            return closed_condition(f"{observed.key.name}-client")
        return Condition("Available", "True", "QuorumAnswers", "The cluster has a quorum")
    if (full := warn_volume_full(observed)) is not None and not any(r.code in _FAILED_REASONS for r in plan.reasons):
        return Condition("Available", "False", full.code, f"No quorum. {full.message}")
    reason = plan.reasons[0].code if plan.reasons else "NoLeader"
    message = plan.reasons[0].message if plan.reasons else "No leader is responding"
    return Condition("Available", "Unknown" if observed.denying else "False", reason, message)


def _progressing(plan: Plan) -> Condition:
    busy = next((r for r in plan.reasons if r.code not in _NOT_PROGRESSING_REASONS), None)
    if busy is not None:
        return Condition("Progressing", "True", busy.code, busy.message)
    if plan.reasons:
        return Condition("Progressing", "False", plan.reasons[0].code, plan.reasons[0].message)
    return Condition("Progressing", "False", "Settled", "The cluster matches its spec")


def _degraded(observed: Observation, plan: Plan) -> Condition:
    """The reason is Healthy only if the cluster has a quorum and every desired member votes and responds."""
    if (full := warn_volume_full(observed)) is not None and not any(r.code in _FAILED_REASONS for r in plan.reasons):
        return Condition("Degraded", "True", full.code, full.message)  # the cause of whatever else is blocked
    for reason in plan.reasons:
        if reason.code in {"QuorumAtRisk", "RestartWouldLoseData", *_BLOCKED_REASONS, *_FAILED_REASONS}:
            return Condition("Degraded", "True", reason.code, reason.message)
    if (failure := handshake_failure(observed)) is not None:
        return Condition("Degraded", "True", failure.code, failure.message)
    if observed.alarms:
        names = ", ".join(_alarm_names(observed))
        return Condition("Degraded", "True", "Alarm", f"etcd raised alarm {names} and rejects writes")
    if observed.foreign:
        return Condition(
            "Degraded", "True", "ForeignData", f"{', '.join(observed.foreign)} holds another cluster's data"
        )
    return _member_health(observed) if observed.has_quorum else _outage(observed)


def _member_health(observed: Observation) -> Condition:
    sources = [m for m in observed.source_members if not m.alive] if observed.importing else []
    if down := [*filter(_is_down, observed.own_members), *sources]:
        return Condition("Degraded", "True", "MembersDown", describe_down(down))
    voters = len(observed.voters if observed.importing else observed.own_voters)
    short = f"Only {voters} of {observed.spec.size} members vote" if voters < observed.spec.size else ""
    if short and not observed.importing and has_lost_voter(observed):
        return Condition("Degraded", "True", "MembersDown", short)
    if starting := [m.pod for m in observed.voters if m.pod and not m.alive]:
        return Condition("Degraded", "Unknown", "MembersStarting", f"No response yet from {', '.join(starting)}")
    if short:
        return Condition("Degraded", "Unknown", "MembersStarting", short)
    return Condition("Degraded", "False", "Healthy", "No member is down")


def _outage(observed: Observation) -> Condition:
    restoring = observed.recovery_state.restoring
    no_members = observed.importing and observed.stateful_set is None
    is_initial = awaits_restore(observed) or (restoring is not None and restoring.asked_by == RESTORE_FROM_FIELD)
    if not observed.bootstrapped or no_members or is_initial:
        return Condition("Degraded", "False", "Creating", "The cluster has not started yet")
    cause = "a restore" if restoring is not None else "a rebuild" if observed.recovery_state.rebuild is not None else ""
    return Condition("Degraded", "True", "MembersDown", f"The members are down for {cause}" if cause else "No quorum")


def _alarm_names(observed: Observation) -> list[str]:
    return sorted({alarm.name for alarm in observed.alarms})


def _is_down(member: Member) -> bool:
    """Whether the member has responded before, or is overdue. A first start does not count as down."""
    first_start = member.volume is VolumeState.UNKNOWN and not member.unresponsive
    return not member.alive and member.started and not first_start


def _warnings(observed: Observation, plan: Plan) -> list[Condition]:
    found = [Condition(r.code, "True", r.code, r.message) for r in plan.reasons if r.code in _FAILED_REASONS]
    if (failure := handshake_failure(observed)) is not None:
        found.append(Condition(failure.code, "True", failure.code, failure.message))
    risks = sorted(_risks(observed, plan), key=lambda risk: risk[0] in _RISKS_WITHOUT_ALERT)
    if risks:
        each = tuple(SpecFinding(reason, message, error=False) for reason, message in risks)
        found.append(Condition("AtRisk", "True", risks[0][0], "; ".join(message for _, message in risks), each))
    ignored = (*observed.not_acted_on, *_immutable_field_changes(observed), *_unsupported_settings(observed))
    if ignored:
        found.append(Condition("FieldsNotActedOn", "True", "NotSupportedYet", f"Ignoring {', '.join(ignored)}"))
    return found


def _risks(observed: Observation, plan: Plan) -> list[tuple[str, str]]:
    risks = []
    if (terminating := terminating_pvcs_condition(_endangered_pvcs(observed))) is not None:
        risks.append((terminating.reason, terminating.message))
    risks += leftover_risks(observed)
    risks += account_risks(observed, plan)
    risks += watch_risks(observed)
    risks += plaintext_risks(observed)
    risks += ownership_risks(observed)
    risks += defragmentation_risks(observed)
    if (small := warn_quota_exceeds_volume(observed)) is not None:
        risks.append((small.code, small.message))
    if observed.ephemeral:
        message = "Data in emptyDirs is lost when a majority of the pods is deleted at once; use persistent volumes"
        risks.append(("EphemeralStorage", message))
    if observed.spec.size % 2 == 0:
        risks.append(
            ("EvenSize", f"{observed.spec.size} members tolerate no more failures than {observed.spec.size - 1}")
        )
    deployed = observed.deployed_version
    present = observed.stateful_set is not None and observed.stateful_set.settled
    settled = present and bool(observed.pods) and not any(p.outdated or not p.ready for p in observed.pods)
    running = {m.version for m in observed.own_members if m.version is not None}
    others = sorted(v for v in running if v != deployed) if settled and deployed is not None else []
    if others:
        risks.append(("VersionDiffers", f"The {deployed} image runs etcd {others[0]}; set spec.version to match"))
    version = parse_version(observed.spec.version)
    if version is not None and version.line > NEWEST_KNOWN_MINOR:
        risks.append(("UnknownVersion", f"{version} is newer than any version this operator was tested with"))
    runs = min(observed.versions(), default=version)
    if runs is not None and may_lose_data(runs):
        message = f"{runs} can lose or corrupt data when a member is killed; upgrade to {safe_release(runs.line)}"
        risks.append(("DataAtRisk", message))
    field = "spec.baseImage" if observed.resource == coreos_v1beta1.KIND.resource else "spec.repository"
    if warning := schema_1_warning(observed.spec, field):
        risks.append(("ImageFormatRemoved", warning))
    if problem := observed.tls.issuer_problem:
        risks.append(
            ("CertificateUnusable", f"{problem}. Until then, a new server certificate does not lead to that CA")
        )
    if observed.tls.expires_soon(observed.now):
        risks.append(("CertificateExpires", f"Renew the certificate that expires at {timestamp(observed.tls.expires)}"))
    return risks


def _endangered_pvcs(observed: Observation) -> list[str]:
    """Terminating PVCs, except those of members that were removed."""
    in_use = [pvc for pvc in observed.claims if deletion_releases_data(observed, pvc.pod)]
    return [c.name for c in in_use if not observed.has_quorum or observed.member_of(c.pod) is not None]


def _immutable_field_changes(observed: Observation) -> list[str]:
    """Return the edited fields that cannot take effect in an existing cluster."""
    deployed = observed.stateful_set
    refused = ignored_tls_change(observed)
    unauthenticated = auth_blocker(observed)
    message = [refused, f"spec.auth ({unauthenticated})" if unauthenticated else "", _ignored_restore_from(observed)]
    message.append(ignored_import_fields(observed))
    message.append(ignored_disabling(observed))
    has_own_data = not observed.is_standby and not awaits_restore(observed)
    if observed.spec.standby is not None and not observed.spec.standby.promote and has_own_data:
        message.append("spec.standby (only a new cluster can be a standby, and this one has its own data)")
    return [*filter(None, message), *_immutable_storage_changes(observed, deployed)]


def _ignored_restore_from(observed: Observation) -> str:
    """Report an ignored `restoreFrom`: a recreated cluster uses its old PVCs unless they were deleted too."""
    requested = observed.spec.restore_from
    known = observed.recovery_state
    if requested is None or not observed.has_quorum or known.in_progress or len(known.finished) >= MAX_HISTORY:
        return ""
    if requested.optional or known.is_finished(restore_from_id(observed.meta.uid, requested)):
        return ""
    ancestry = with_carried_out(observed.history.ancestry, observed.meta)
    if requested.empty == "Always" or (ancestry and observed.backup_search.request.has_started(ancestry)):
        return ""
    field = "spec.restore" if observed.key.kind == coreos_v1beta1.KIND.key else "spec.restoreFrom"
    return f"{field} (it applies only to a new cluster, and this one had data; use an EtcdRestore instead)"


def _immutable_storage_changes(observed: Observation, deployed: ObservedStatefulSet | None) -> list[str]:
    if deployed is None:
        return []
    desired = observed.spec.storage
    if desired.ephemeral != (deployed.claim_spec is None):
        return ["spec.storage (cannot switch between emptyDir and persistent volumes)"]
    if (present := unmoved_volume(observed)) is None:
        return []
    if can_move(observed):
        return [f"spec.storage (existing volumes are of {present}; any edit of the spec starts the move)"]
    same_class = desired.storage_class_name in (None, present.storage_class)
    return [] if same_class else ["spec.storage.storageClassName (the existing PVCs use another StorageClass)"]


def _unsupported_settings(observed: Observation) -> list[str]:
    """Return the settings that the desired version does not support."""
    version = parse_version(observed.spec.version)
    if version is None:
        return []
    unknown = unsupported_settings(version, observed.spec.etcd, etcd_env(observed.spec.pod_template))
    return [f"{name} (not supported by etcd {version})" for name in unknown]


def build_status(observed: Observation, plan: Plan) -> dict[str, object]:
    """Return the status in the v1 format."""
    members = sorted(observed.members, key=lambda m: (m.ordinal, m.id))
    oldest = min(observed.versions(), default=None)
    desired = parse_version(observed.spec.version)
    return {
        "phase": _phase(observed, plan),
        "size": len(observed.own_voters if observed.importing else observed.voters),
        "readyMembers": sum(m.alive for m in observed.own_members),
        "alarms": _alarm_names(observed),
        "members": [msgspec.to_builtins(_member_status(member)) for member in members],
        "currentVersion": "" if oldest is None else str(oldest),
        "targetVersion": "" if desired is None or oldest in (None, desired) else str(desired),
        "clusterVersion": "" if observed.protocol.line is None else "{}.{}".format(*observed.protocol.line),
        **recovery_status(observed.recovery_state),
        **import_status(observed, plan),
        "clusterId": f"{observed.cluster_id:x}" if observed.cluster_id else "",
        "certificatesExpire": timestamp(observed.tls.expires) if observed.tls.expires else "",
        "serviceName": f"{observed.key.name}-client",
        "clientPort": CLIENT_PORT,
        "selector": ",".join(f"{k}={v}" for k, v in pod_selector(observed).items()),
    }


def _phase(observed: Observation, plan: Plan) -> str:
    codes = {r.code for r in plan.reasons}
    if observed.spec.paused:
        return "Paused"
    if observed.operations.hibernation.stopped:
        return "Hibernated"
    if observed.is_standby:
        return "Standby"
    if codes & _FAILED_REASONS:
        return "Failed"
    is_starting = not observed.bootstrapped or observed.importing or awaits_restore(observed)
    return "Creating" if is_starting else "Running"


def _member_status(member: Member) -> EtcdMember:
    role = "Unreachable"
    if member.alive:
        role = "Leader" if member.leader else "Learner" if member.learner else "Follower"
    version = "" if member.version is None else str(member.version)
    size = _round_size(member.db_size)
    in_use = _round_size(member.db_size_in_use)
    return EtcdMember(member.pod or member.url, f"{member.id:x}", role, version, db_size=size, db_size_in_use=in_use)


def _round_size(size: int) -> int:
    """Round down to two significant digits, so that not every etcd write causes a status update."""
    coarse: int = 10 ** max(0, len(str(size)) - 2)
    return size // coarse * coarse
