"""What must hold before a live import changes anything, and before it changes who votes."""

from __future__ import annotations

from common.sdk import Refused
from common.sdk.control import join_names
from etcd_operator.api.versions import LEARNERS_SINCE, parse_version, safe_release
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.validation import requested_bytes
from etcd_operator.live_import.objects import snapshot_destination
from etcd_operator.maintenance.quota import ETCD_QUOTA_BYTES, MAX_QUOTA_USE
from etcd_operator.maintenance.volume_space import quota_in_effect
from etcd_operator.membership.links import describe_down
from etcd_operator.membership.observation import Member
from etcd_operator.restore.progress import WAL_RESERVE_BYTES
from etcd_operator.workload.environment import TOKEN_VARIABLE, token_type
from etcd_operator.workload.flags import etcd_env

_AUTO_TLS_VARIABLE = "ETCD_PEER_AUTO_TLS"


def validate_import(observed: Observation) -> None:
    """Reject a spec with which an import cannot start or go on."""
    state = observed.import_state
    requested = observed.spec.import_from
    if state is None or not state.active:
        return
    if requested is None:
        remedy = "set abort to call it off, and then delete this resource"
        raise Refused(
            "InvalidSpec",
            f"spec.importFrom cannot be removed before the import has completed; {remedy}",
            field="spec.importFrom",
        )
    if observed.spec.restore_from is not None:
        raise Refused(
            "InvalidSpec",
            "spec.importFrom and spec.restoreFrom both provide the data; remove one of them",
            field="spec.importFrom",
        )
    if problem := _token_problem(observed, state.tokens):
        raise Refused("InvalidSpec", problem)
    if state.stage == "Joining" and observed.stateful_set is None and not requested.abort:
        _validate_tls_mode(observed)  # only the StatefulSet fixes the mode
    if state.stage != "Checking" or requested.abort:
        return
    if observed.source.conflicts:
        raise Refused("NameTaken", observed.source.conflicts[0], requeue_after=30.0)
    if not requested.skip_snapshot and snapshot_destination(observed.spec, requested) is None:
        raise Refused.at(
            "InvalidSpec",
            "spec.importFrom.destination",
            "an import begins with a snapshot; set this field, add a schedule to "
            "spec.snapshots, or set spec.importFrom.skipSnapshot",
        )
    _validate_tls_mode(observed)
    if missing := observed.source.missing_secrets:
        message = f"spec.importFrom needs Secret {missing[0]}, which does not exist; create it"
        raise Refused("SecretMissing", message, requeue_after=10.0, field="spec.importFrom")


def _validate_tls_mode(observed: Observation) -> None:
    if observed.tls.config.mode == "Own":
        raise Refused.at(
            "InvalidSpec",
            "spec.tls.mode",
            "the source would not trust the CA of mode Own, which is the default. For a source without "
            "TLS use Disabled, and turn TLS on after the import; otherwise use Secrets with certificates from its CA",
        )


def source_problem(observed: Observation) -> str:
    """Return why the source cannot be imported now, or "" if it can."""
    checks = (_ownership_problem, health_problem, _version_problem, _size_problem, _peer_tls_problem, _auth_problem)
    return next((problem for check in checks if (problem := check(observed))), "")


def _ownership_problem(observed: Observation) -> str:
    """An unstarted learner with one of our URLs is left from an earlier attempt, and has no data."""
    for member in observed.members:
        if member.pod and (member.started or not member.learner):
            return (
                f"The source has a member with the peer URL {member.url}, which this cluster needs. If it is left from "
                f"an earlier import, run etcdctl member remove {member.id:x}; otherwise choose another name"
            )
    return ""


def health_problem(observed: Observation) -> str:
    """Return what is wrong with the source's members. The operator repairs none of it."""
    if observed.source.managed_by:
        return f"The source is managed or being imported by EtcdCluster {observed.source.managed_by}"
    if observed.alarms:
        return f"The cluster has the alarm {observed.alarms[0].name}. Fix its cause, then run etcdctl alarm disarm"
    for member in observed.source_members:
        remove = f"etcdctl member remove {member.id:x}"
        if member.learner:
            return f"Source member {member.label} is a learner, and etcd allows only one. Promote it, or run {remove}"
        if member.cut_off:
            return f"Source member {describe_down([member])}"
        if not member.alive:
            return (
                f"No response from source member {member.label}. Start it, or run {remove} if it is gone. If it is "
                "running, add its client URL to spec.importFrom.endpoints"
            )
    return "" if observed.leader is not None else "Waiting for the source to elect a leader"


def _version_problem(observed: Observation) -> str:
    """A newer minor could join, but the cutover would then upgrade the cluster without the checks of an upgrade."""
    versions = sorted(observed.versions())
    desired = parse_version(observed.spec.version)
    if not versions or desired is None:
        return "The source's members report no version such as 3.6.16"
    oldest = versions[0]
    newest = versions[-1]
    if oldest.line != newest.line:
        return f"The source's members run {oldest} and {newest}. Finish its upgrade first"
    if oldest < LEARNERS_SINCE:
        return f"The source runs {oldest}, which has no learners. Upgrade it to 3.4, or restore a snapshot of it"
    if desired.line != oldest.line:
        return (
            f"spec.version: the source runs {oldest}. Import with the same minor version, such as "
            f"{safe_release(oldest.line)}, and change it afterwards"
        )
    return ""


def _size_problem(observed: Observation) -> str:
    """A new member that exceeds its quota raises NOSPACE for the source too, which stops all writes."""
    size = max(member.db_size for member in observed.members)
    has = f"the source's database has {_mebibytes(size)}"
    if size > MAX_QUOTA_USE * (quota_in_effect(observed) or ETCD_QUOTA_BYTES):
        return f"spec.etcd.quotaBackend: {has}; set at least {_mebibytes(size / MAX_QUOTA_USE)}, or defragment it"
    needed = 2 * size + WAL_RESERVE_BYTES  # a member keeps its database while it receives or defragments another copy
    volume = None if observed.ephemeral else requested_bytes(observed)
    if volume is not None and volume < needed:
        return f"spec.storage.size: {has}; set at least {_mebibytes(needed)}"
    return ""


def _mebibytes(size: float) -> str:
    return f"{int(size) // (1 << 20) + 1}Mi"


def _peer_tls_problem(observed: Observation) -> str:
    """A member dials an https peer with its own peer TLS settings, so both sides need them or neither has."""
    plain = next((m.url for m in observed.source_members if not m.url.startswith("https:")), "")
    secured = next((m.url for m in observed.source_members if m.url.startswith("https:")), "")
    if plain and observed.tls.config.peer:
        return (
            f"spec.tls: the source's peers do not use TLS ({plain}). Use mode Disabled, or mode Secrets without "
            "peerSecret, and turn TLS on after the import"
        )
    unverified = etcd_env(observed.spec.pod_template).get(_AUTO_TLS_VARIABLE) == "true"
    if secured and not (observed.tls.config.peer or unverified):
        return (
            f"spec.tls: the source's peers use TLS ({secured}). Use mode Secrets with a peerSecret from the source's "
            f"CA. If they use --peer-auto-tls, set {_AUTO_TLS_VARIABLE} to true in spec.podTemplate instead"
        )
    return ""


def _auth_problem(observed: Observation) -> str:
    """The password was verified by logging in, so the operator keeps it when it takes over the users."""
    auth = observed.spec.auth
    if observed.source.tokens and auth is not None and not auth.enabled:
        return "spec.auth.enabled: the source has authentication enabled; set it to true"
    return _token_problem(observed, observed.source.tokens)


def _token_problem(observed: Observation, theirs: str) -> str:
    """After a login at a member with JWT tokens, those with simple ones accept the token ".<Raft index>" as that user.

    Each kind of member also rejects the other's tokens. Verified with 3.5.21, 3.6.16 and 3.7.3.
    """
    if theirs in ("", token_type(observed.spec.pod_template)):
        return ""
    remedy = f"Remove {TOKEN_VARIABLE} from the etcd container"
    if theirs == "jwt":
        remedy = f"Give the etcd container the source's {TOKEN_VARIABLE}, and mount the same key"
    return f"spec.podTemplate: the source issues {theirs} auth tokens, and a mix admits guessable tokens. {remedy}"


def has_spare_vote(observed: Observation) -> bool:
    """Whether the source's own voters are still a majority with one more of ours.

    The resource can be deleted at any time before the cutover, and its members then vanish without leaving.
    """
    return len(observed.own_voters) + 1 < sum(not m.learner and m.started for m in observed.source_members)


def outvotes_source(observed: Observation) -> bool:
    """Whether the source's own voters are no majority, as after it was scaled down."""
    return len(observed.own_voters) >= sum(not m.learner for m in observed.source_members)


def link_problem(observed: Observation, learner: Member) -> str:
    """Return which connections between the learner and the source are unproven, or "" if all work.

    Catching up proves only the link to the leader. A voter that cannot reach the others can prevent an election.
    """
    source = observed.source
    if unreached := [m.url for m in observed.source_members if m.id in source.unreached]:
        return f"{learner.pod} has not reached {join_names(unreached)}"
    if not_reached_by := [m.label for m in observed.source_members if m.id in source.not_reached_by]:
        return f"{join_names(not_reached_by)} of the source has not reached {learner.url}"
    return ""


def promotion_blocker(observed: Observation, learner: Member) -> str:
    """Return why the learner must not vote yet, or "" if it may."""
    stage = observed.import_state.stage if observed.import_state is not None else ""
    if stage not in ("Promoting", "Removing") and not (stage == "Joining" and has_spare_vote(observed)):
        return "the source's members must keep their majority until the cutover"
    return (health_problem(observed) if stage != "Removing" else "") or link_problem(observed, learner)


def removal_blocker(observed: Observation, member: Member) -> str:
    """Return why a member of the source must not be removed now, or "" if it may.

    One that is down adds nothing but a larger quorum, and would keep a replacement for one of ours from joining.
    """
    state = observed.import_state
    if state is None or state.stage != "Removing" or member.url not in state.sources:
        return f"{member.label} is not part of the cutover"
    if member.alive and not is_complete(observed):
        return f"not all {observed.spec.size} new members are healthy voters"
    if not member.learner and not observed.has_quorum_without(member):
        return f"the other members have no quorum without {member.label}"
    return ""


def unready_voters(observed: Observation) -> list[str]:
    """Return the pods of the new voters to which no Service sends clients, as when a sidecar crashes."""
    ready = {pod.name for pod in observed.pods if pod.ready}
    return [member.pod for member in observed.own_voters if member.pod not in ready]


def is_complete(observed: Observation) -> bool:
    """Whether every member that the spec asks for votes and serves clients."""
    unready = unready_voters(observed)
    healthy = {m.ordinal for m in observed.own_voters if m.alive and m.pod not in unready}
    return healthy.issuperset(range(observed.spec.size))
