"""Conditions and status: how the cluster is, and what it waits for."""

from __future__ import annotations

from typing import Any

from common.control.claim_protection import terminating_claims
from common.control.condition import timestamp
from common.control.plan import Condition, Plan
from common.control.snapshots.drills import drill_condition, drill_status
from common.control.snapshots.rules import snapshot_condition, snapshot_status
from etcd_operator.api import v1beta1
from etcd_operator.evidence import releases_data
from etcd_operator.flags import CLIENT_PORT, unknown_to
from etcd_operator.objects import environment, pod_selector
from etcd_operator.observation import Member, Observation, SetSeen, Volume
from etcd_operator.restore.asked import FIELD, id_of_field
from etcd_operator.restore.progress import MOST_FINISHED
from etcd_operator.rules.auth import why_not
from etcd_operator.tls import terms
from etcd_operator.versions import may_lose_data, parse, safe_release

NEWEST_KNOWN = (3, 7)
_FAILED = frozenset({"QuorumLost", "DataLost"})
_STUCK = frozenset(
    {
        "RestoreFailed",
        "RebuildFailed",
        "TidyingFailed",
        "UpgradeRefused",
        "UpgradeStalled",
        "RollStalled",
        "NoSpace",
        "VolumeFull",
        "VolumesCannotGrow",
        "CorruptionUnclear",
        "LearnerStuck",
        "ForeignMember",
        "OperatorDenied",
    }
)
_AT_REST = frozenset({"Paused", "MembersDown", *_STUCK, *_FAILED})
"""Reasons for which nothing is under way."""


def conditions(seen: Observation, plan: Plan) -> tuple[Condition, ...]:
    """What is said of every cluster, and what only of those that it concerns."""
    snapshots = snapshot_condition(seen.snapshots, seen.spec.snapshots, seen.now)
    drills = drill_condition(seen.restores.drills, seen.spec.snapshots)
    optional = tuple(c for c in (snapshots, drills) if c is not None)
    return (_available(seen, plan), _progressing(plan), _degraded(seen, plan), *optional, *_warnings(seen, plan))


def _available(seen: Observation, plan: Plan) -> Condition:
    if seen.leader is not None:
        return Condition("Available", "True", "QuorumAnswers", "a quorum answers")
    reason = plan.reasons[0].code if plan.reasons else "NoLeader"
    message = plan.reasons[0].message if plan.reasons else "no leader answers"
    return Condition("Available", "Unknown" if seen.denying else "False", reason, message)


def _progressing(plan: Plan) -> Condition:
    busy = next((r for r in plan.reasons if r.code not in _AT_REST), None)
    if busy is not None:
        return Condition("Progressing", "True", busy.code, busy.message)
    if plan.reasons:
        return Condition("Progressing", "False", plan.reasons[0].code, plan.reasons[0].message)
    return Condition("Progressing", "False", "Settled", "all is as wanted")


def _degraded(seen: Observation, plan: Plan) -> Condition:
    """Whether something is wrong. The reason is Healthy only if a quorum answers and no member is down."""
    for reason in plan.reasons:
        if reason.code in {"QuorumAtRisk", "RestartWouldLoseData", *_STUCK, *_FAILED}:
            return Condition("Degraded", "True", reason.code, reason.message)
    if seen.alarms:
        names = ", ".join(_alarm_names(seen))
        return Condition("Degraded", "True", "Alarm", f"etcd raised the alarm {names}; it takes no writes")
    if seen.foreign:
        return Condition(
            "Degraded", "True", "ForeignData", f"{', '.join(seen.foreign)} holds the data of another cluster"
        )
    return _member_health(seen) if seen.known else _outage(seen)


def _member_health(seen: Observation) -> Condition:
    if down := [m.pod for m in seen.members if m.pod and _is_down(m)]:
        return Condition("Degraded", "True", "MembersDown", f"no answer from {', '.join(down)}")
    if seen.was_short_of_members and len(seen.voters) < seen.spec.size:
        return Condition("Degraded", "True", "MembersDown", f"Only {len(seen.voters)} of {seen.spec.size} members vote")
    if starting := [m.pod for m in seen.voters if m.pod and not m.alive]:
        return Condition("Degraded", "Unknown", "MembersStarting", f"No answer yet from {', '.join(starting)}")
    return Condition("Degraded", "False", "Healthy", "no member is down")


def _outage(seen: Observation) -> Condition:
    restoring = seen.progress.restoring
    if not seen.bootstrapped or (restoring is not None and restoring.asked_by == FIELD):
        return Condition("Degraded", "False", "Creating", "The cluster has not started yet")
    cause = "a restore" if restoring is not None else "a rebuild" if seen.progress.rebuild is not None else ""
    return Condition("Degraded", "True", "MembersDown", f"The members are down for {cause}" if cause else "No quorum")


def _alarm_names(seen: Observation) -> list[str]:
    return sorted({alarm.name for alarm in seen.alarms})


def _is_down(member: Member) -> bool:
    """It answered once, or should have long since. One that starts for the first time is no news for the night."""
    first_start = member.volume is Volume.UNKNOWN and not member.silent_long
    return not member.alive and member.started and not first_start


def _warnings(seen: Observation, plan: Plan) -> list[Condition]:
    found = [Condition(r.code, "True", r.code, r.message) for r in plan.reasons if r.code in _FAILED]
    risks = _risks(seen)
    if risks:
        found.append(Condition("AtRisk", "True", risks[0][0], "; ".join(message for _, message in risks)))
    ignored = (*seen.not_acted_on, *_fixed_fields(seen), *_unknown_settings(seen))
    if ignored:
        found.append(
            Condition("FieldsNotActedOn", "True", "NotSupportedYet", f"nothing is done about {', '.join(ignored)}")
        )
    return found


def _risks(seen: Observation) -> list[tuple[str, str]]:
    risks = []
    if (terminating := terminating_claims(_endangered_claims(seen))) is not None:
        risks.append((terminating.reason, terminating.message))
    if seen.ephemeral:
        risks.append(
            ("EphemeralStorage", "the data is in emptyDirs: a member loses its data with its pod, and all data is lost "
             "when a majority of the pods goes at once; ask for volumes to keep it")
        )  # fmt: skip
    if seen.spec.size % 2 == 0:
        risks.append(("EvenSize", f"{seen.spec.size} members tolerate no more failures than {seen.spec.size - 1}"))
    made = seen.stateful_set.version if seen.stateful_set is not None else None
    present = seen.stateful_set is not None and seen.stateful_set.settled
    settled = present and bool(seen.pods) and not any(p.outdated or not p.ready for p in seen.pods)
    others = sorted({v for v in seen.versions() if v != made}) if settled and made is not None else []
    if others:
        risks.append(("VersionDiffers", f"the image of {made} runs {others[0]}; let spec.version say what it is"))
    version = parse(seen.spec.version)
    if version is not None and version.line > NEWEST_KNOWN:
        risks.append(("UnknownVersion", f"{version} is newer than any version this operator was tested with"))
    runs = min(seen.versions(), default=version)
    if runs is not None and may_lose_data(runs):
        said = f"{runs} can lose or garble data when a member is killed; ask for {safe_release(runs.line)}"
        risks.append(("DataAtRisk", said))
    if seen.tls.expires_soon(seen.now):
        risks.append(
            ("CertificateExpires", f"the first of the certificates expires at {timestamp(seen.tls.expires)}; renew it")
        )
    return risks


def _endangered_claims(seen: Observation) -> list[str]:
    """Terminating PVCs, except those of members that were removed."""
    in_use = [claim for claim in seen.claims if releases_data(seen, claim.pod)]
    return [c.name for c in in_use if not seen.known or seen.member_of(c.pod) is not None]


def _fixed_fields(seen: Observation) -> list[str]:
    """Fields that were changed after the volumes were made, and take no effect any more."""
    made = seen.stateful_set
    refused = terms.objection(seen.spec.tls, terms.wished(seen.key.name, seen.spec.tls), seen.tls.terms)
    unauthenticated = why_not(seen)
    said = [refused, f"spec.auth ({unauthenticated})" if unauthenticated else "", _never_restored(seen)]
    return [*filter(None, said), *_fixed_storage(seen, made)]


def _never_restored(seen: Observation) -> str:
    """Who makes a broken cluster anew to have a snapshot back gets its old volumes, unless those were deleted too."""
    asked, known = seen.spec.restore_from, seen.progress
    if asked is None or not seen.known or known.busy or len(known.finished) >= MOST_FINISHED:
        return ""
    if known.is_finished(id_of_field(seen.meta.uid, asked)):
        return ""
    field = "spec.restore" if seen.key.kind == v1beta1.KIND.key else "spec.restoreFrom"
    return f"{field} (it counts for a new cluster only, and this one had data; an EtcdRestore puts a snapshot into it)"


def _fixed_storage(seen: Observation, made: SetSeen | None) -> list[str]:
    if made is None:
        return []
    wished = seen.spec.storage
    if wished.ephemeral != (made.claim_spec is None):
        return ["spec.storage (it cannot change between emptyDirs and volumes)"]
    if made.claim_spec is None:
        return []
    changed = []
    if wished.storage_class_name not in (None, made.claim_spec.get("storageClassName")):
        changed.append("spec.storage.storageClassName (the volumes were made with another class)")
    return changed


def _unknown_settings(seen: Observation) -> list[str]:
    """What the version that members run or get does not have."""
    version = parse(seen.spec.version)
    if version is None:
        return []
    unknown = unknown_to(version, seen.spec.etcd, environment(seen.spec.pod_template))
    return [f"{name} ({version} does not know it)" for name in unknown]


def status(seen: Observation, plan: Plan) -> dict[str, Any]:
    """The status in v1's words."""
    slowest = min(seen.versions(), default=None)
    wanted = parse(seen.spec.version)
    return {
        "phase": _phase(seen, plan),
        "size": len(seen.voters),
        "readyMembers": sum(m.alive for m in seen.members),
        "alarms": _alarm_names(seen),
        "members": [_member(m) for m in sorted(seen.members, key=lambda m: (m.ordinal, m.id))],
        "currentVersion": "" if slowest is None else str(slowest),
        "targetVersion": "" if wanted is None or slowest in (None, wanted) else str(wanted),
        "clusterVersion": "" if seen.protocol.line is None else "{}.{}".format(*seen.protocol.line),
        **_recovery(seen),
        **drill_status(seen.restores.drills),
        "clusterId": f"{seen.cluster_id:x}" if seen.cluster_id else "",
        **snapshot_status(seen.snapshots),
        "certificatesExpire": timestamp(seen.tls.expires) if seen.tls.expires else "",
        "serviceName": f"{seen.key.name}-client",
        "clientPort": CLIENT_PORT,
        "selector": ",".join(f"{k}={v}" for k, v in pod_selector(seen).items()),
    }


def _recovery(seen: Observation) -> dict[str, Any]:
    """The last restore or rebuild."""
    done = next(reversed(seen.progress.finished), None)
    if done is None:
        return {}
    figures = {"revisionBefore": done.before, "revisionAfter": done.after}
    return {"recovery": {"time": done.time, "source": done.source, **figures}}


def _phase(seen: Observation, plan: Plan) -> str:
    codes = {r.code for r in plan.reasons}
    if seen.spec.paused:
        return "Paused"
    if codes & _FAILED:
        return "Failed"
    return "Running" if seen.bootstrapped else "Creating"


def _member(member: Member) -> dict[str, Any]:
    role = "Unreachable"
    if member.alive:
        role = "Leader" if member.leader else "Learner" if member.learner else "Follower"
    version = "" if member.version is None else str(member.version)
    return {
        "name": member.pod or member.url,
        "id": f"{member.id:x}",
        "role": role,
        "version": version,
        "dbSize": _roughly(member.db_size),
        "dbSizeInUse": _roughly(member.db_size_in_use),
    }


def _roughly(size: int) -> int:
    """Two digits of it. The exact one changes with every write, and each change would be a write of the status."""
    coarse: int = 10 ** max(0, len(str(size)) - 2)
    return size // coarse * coarse
