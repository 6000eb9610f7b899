"""Adds the source cluster of a live import to an observation."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping

from msgspec.structs import replace

from common.sdk import ObjectMeta, World
from common.sdk.kube import Lookup
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.v1_import import ImportFrom
from etcd_operator.api.versions import parse_version
from etcd_operator.client.cluster import READ_TIMEOUT_SECONDS
from etcd_operator.client.http import fails_health_check
from etcd_operator.client.members import ClusterReport
from etcd_operator.client.responses import MemberStatus
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import ClusterRecord
from etcd_operator.live_import.observation import ImportState, SourceObservation, annotated_import_state
from etcd_operator.live_import.observe_setup import find_conflicts, find_manager, source_access
from etcd_operator.live_import.observe_source import Answer, SourceClient, SourceReport
from etcd_operator.membership.observation import Member
from etcd_operator.membership.observe_metrics import MemberMetrics, read_metrics

ToMembers = Callable[[ClusterReport], tuple[Member, ...]]
_NOT_QUERIED = "The source is queried only by the running operator"


def current_import_state(
    spec: EtcdClusterSpec, meta: ObjectMeta, record: ClusterRecord | None, *, is_new: bool
) -> ImportState | None:
    """Return the progress of the import, or None if the cluster did not begin with one."""
    requested = spec.import_from
    state = record.importing if record is not None else None
    if state is None:
        copy = annotated_import_state(meta)
        if copy is not None and copy.stage == "Completed":
            return copy
        if record is None and requested is not None:
            state = ImportState(stage="Checking") if is_new else copy or ImportState(stage="Unknown")
    if state is not None and state.stage == "Aborted" and requested is not None and not requested.abort:
        return ImportState(stage="Checking")
    return state


async def with_source(
    observed: Observation,
    report: ClusterReport,
    running: Mapping[str, str],
    to_members: ToMembers,
    world: World,
    lookup: Lookup | None,
) -> Observation:
    """Return the observation with the source's members. `report` has the answers of the `running` pods."""
    state = observed.import_state
    requested = observed.spec.import_from
    if state is None or requested is None or state.stage in ("Completed", "Aborted"):
        return observed
    credentials, source = await source_access(observed, requested, world)
    if state.stage == "Checking":
        source = replace(source, conflicts=await find_conflicts(observed, requested, lookup))
    if world.offline or world.route is not None:
        source = replace(source, problem=_NOT_QUERIED)
    if source.problem:
        return _with_known_stage(replace(observed, source=source))
    client = SourceClient(requested.endpoints, observed.key.namespace, credentials)
    if not report.listed:
        found = await client.query(
            check_auth=state.stage == "Checking", peer_urls=state.sources, cluster_id=state.cluster_id
        )
        problem = found.problem or _identity_problem(state, found, requested)
        if state.stage != "Removing":  # from then on, the source is expected to go away
            source = replace(source, problem=problem, tokens=found.tokens)
        listing = replace(report, listed=found.listed, alarms=found.alarms, cluster_id=found.cluster_id)
        # Removed members may have formed a new cluster with the same ID, but it would not list a member of ours.
        if not problem and (state.stage not in ("Unknown", "Removing") or any(m.pod for m in to_members(listing))):
            report = listing
    ours = {m.id for m in to_members(report) if m.pod}
    theirs = [m for m in report.listed if m.id not in ours]
    answers = await client.find(theirs, report.cluster_id)
    learner = next((m for m in to_members(report) if m.pod in running and m.learner), None)
    metrics = None if learner is None else await read_metrics(running[learner.pod], METRICS_PORT)
    if learner is not None and metrics is not None and metrics.id == learner.id:
        report = await _with_learner_status(report, learner.pod, running[learner.pod], metrics)
        source = await _with_links(source, metrics, answers)
    elif learner is not None:
        source = replace(source, unreached=tuple(answers))
    members = tuple(with_status(m, answers[m.id].status) if m.id in answers else m for m in to_members(report))
    observed = replace(
        observed, members=members, alarms=report.alarms, cluster_id=report.cluster_id, denying=report.denying
    )
    # Two imports that start together both pass the first check, because neither has a record yet.
    manager = find_manager(observed, world) if state.stage in ("Checking", "Joining") else ""
    source = replace(source, addresses={id_: a.address for id_, a in answers.items()}, managed_by=manager)
    return _with_known_stage(replace(observed, source=source))


def _identity_problem(state: ImportState, found: SourceReport, requested: ImportFrom) -> str:
    """Notice a source that was recreated. The new members' volumes may then hold the only copy of its data.

    The cluster ID is not enough, because it follows from the initial members and the token.
    """
    if state.cluster_id in (0, found.cluster_id) and found.revision >= state.revision:
        return ""
    return (
        f"{requested.endpoints[0]} is now cluster {found.cluster_id:x} at revision {found.revision}, but the import "
        f"began with cluster {state.cluster_id:x} at revision {state.revision}. Correct spec.importFrom.endpoints, or "
        "delete this resource if the source was recreated"
    )


def _with_known_stage(observed: Observation) -> Observation:
    """Resume an import of which no record is left, if the member list shows one."""
    if observed.import_state != ImportState(stage="Unknown") or not observed.has_quorum:
        return observed
    resumed = ImportState(stage="Joining", cluster_id=observed.cluster_id)
    return replace(observed, import_state=resumed if observed.source_members else None)


async def _with_learner_status(report: ClusterReport, pod: str, address: str, metrics: MemberMetrics) -> ClusterReport:
    """Take the learner's status from its metrics, which were read after the leader's.

    With authentication, a learner may not report it otherwise: it accepts no login, and may reject the source's tokens.
    """
    status = report.answers.get(pod) or MemberStatus(
        address="",
        member_id=metrics.id,
        cluster_id=report.cluster_id,
        leader_id=int(metrics.has_leader),
        version=metrics.version,
        raft_index=0,
        learner=True,
    )
    status = replace(status, raft_index=max(status.raft_index, metrics.applied_index))
    if pod not in report.answers and metrics.has_leader and not report.alarms:
        status = replace(status, cut_off=await fails_health_check(address, METRICS_PORT, READ_TIMEOUT_SECONDS))
    denying = tuple(other for other in report.denying if other != pod)
    return replace(report, answers={**report.answers, pod: status}, denying=denying)


async def _with_links(
    source: SourceObservation, learner: MemberMetrics, answers: Mapping[int, Answer]
) -> SourceObservation:
    """Check both directions. A member that serves no metrics on its client port is judged by the learner's."""
    addresses = [answer.address for answer in answers.values()]
    theirs = await asyncio.gather(*(read_metrics(a.host, a.port, a.credentials) for a in addresses))
    reaching = {
        id_
        for id_, metrics in zip(answers, theirs, strict=True)
        if (learner.id in metrics.reached if metrics is not None and metrics.id == id_ else id_ in learner.sent_to)
    }
    return replace(
        source,
        unreached=tuple(id_ for id_ in answers if id_ not in learner.reached),
        not_reached_by=tuple(id_ for id_ in answers if id_ not in reaching),
    )


def with_status(member: Member, status: MemberStatus) -> Member:
    """Return the member with the status that it has reported."""
    return replace(
        member,
        alive=status.leader_id != 0 and (member.learner or not status.cut_off),
        cut_off=status.cut_off,
        leader=status.leader_id == member.id,
        raft_index=status.raft_index,
        revision=status.revision,
        db_size=status.db_size,
        db_size_in_use=status.db_size_in_use,
        version=parse_version(status.version),
    )
