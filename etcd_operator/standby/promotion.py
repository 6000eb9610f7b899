"""A standby cluster: validates it, keeps its followers current, and promotes it.

A promotion is a restore whose members start from their own copies. The operator only chooses the revision.
"""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import Plan, Refused, Step, proceed, timestamp, wait
from common.sdk.backups import StoredLocation, key_prefix
from common.sdk.control import REQUEUE_SOON_SECONDS, join_names
from common.sdk.jobs import Owner
from common.sdk.recovery import Ancestry, Branch, Fork
from common.sdk.resources import user_keys
from common.sdk.storage import KEY_INVALID, KEY_MISSING
from etcd_operator.api.v1_standby import Standby
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.calls import ConfirmRestore
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.bootstrap import delete_pod
from etcd_operator.restore.first_data import awaits_restore, lineage_decides
from etcd_operator.restore.history import DataHistory, PromotionNotice
from etcd_operator.restore.objects import ensure_job, notification_job
from etcd_operator.restore.observation import make_restore_id
from etcd_operator.restore.recovery import ActiveRestore, RecoveryState
from etcd_operator.restore.result import Replay, SelectedSnapshot
from etcd_operator.restore.stages import start_members
from etcd_operator.standby.objects import source_prefix
from etcd_operator.standby.observation import STANDBY_FIELD, FollowerReport
from etcd_operator.stream.report import Promotion
from etcd_operator.stream.rules import STREAMING_SINCE

PROMOTING = "Promoting"
PROMOTE_AT_REVISION = user_keys.PROMOTE_AT_REVISION
UNREACHABLE_SECONDS = 30.0
"""How long the members must have been unable to read the backup before they are promoted with what they have."""
POLL_SECONDS = 10.0


def validate_standby(observed: Observation) -> None:
    """Reject a spec that would start an empty or outdated cluster, or write into the primary's backup."""
    spec = observed.spec
    standby = observed.spec.standby
    if standby is None:
        if observed.is_standby:
            raise Refused.at(
                "InvalidSpec", STANDBY_FIELD, "this cluster is a standby; put it back, and set promote in it"
            )
        return
    if observed.is_new and standby.promote and spec.restore_from is None:
        remedy = "Remove it to follow the backup first, or set spec.restoreFrom.optional to start from the newest data"
        raise Refused.at("InvalidSpec", f"{STANDBY_FIELD}.promote", f"a new cluster has no data to promote. {remedy}")
    if not observed.is_standby and not (awaits_restore(observed) and lineage_decides(observed)):
        return
    version = parse_version(spec.version)
    conflicts = {
        "spec.restoreFrom": observed.is_new and spec.restore_from is not None and not spec.restore_from.optional,
        "spec.importFrom": spec.import_from is not None,
        "spec.storage.ephemeral": spec.storage.ephemeral,
        f"a spec.version before {STREAMING_SINCE}": version is not None and version < STREAMING_SINCE,
    }
    for name, applies in conflicts.items():
        if applies:
            raise Refused(
                "InvalidSpec",
                f"{STANDBY_FIELD} cannot be combined with {name}; change one of them",
                field=STANDBY_FIELD,
            )
    source = standby.destination.address(source_prefix(observed, standby))
    for index, to in enumerate(schedule.destination for schedule in spec.snapshots):
        if to.address(key_prefix(to, observed.key.namespace, observed.key.name)) == source:
            remedy = "Choose another prefix, because the primary may still write there after a promotion"
            raise Refused(
                "InvalidSpec",
                f"spec.snapshots[{index}].destination is the primary's backup. {remedy}",
                field=f"spec.snapshots[{index}].destination",
            )


def plan_standby(observed: Observation) -> Plan:
    """Return the next step of a cluster that is a standby."""
    standby = observed.spec.standby
    live = observed.stateful_set
    if standby is None or live is None or not live.settled:
        return Plan(requeue_after=REQUEUE_SOON_SECONDS)
    if outdated := [pod for pod in observed.pods if pod.outdated and not pod.terminating]:
        message = f"Restarting {join_names(pod.name for pod in outdated)} with the new pod template"
        return proceed("Rolling", message, *(delete_pod(observed, pod) for pod in outdated))
    if not standby.promote:
        return Plan(requeue_after=POLL_SECONDS if len(observed.followers) >= observed.spec.size else POLL_SECONDS / 5)
    if (selected := promotion_point(observed)) is None:
        problems = "".join(f"; {pod}: {r.message}" for pod, r in sorted(observed.followers.items()) if r.message)
        message = f"Waiting for a majority of the members to reach the end of the backup{problems}"
        return wait(PROMOTING, message[:1000] + observed.pod_problems, REQUEUE_SOON_SECONDS)
    if blocker := _missing_key_blocker(observed, selected):
        return wait(PROMOTING, blocker, REQUEUE_SOON_SECONDS)
    return _promote(observed, standby, selected)


def _promote(observed: Observation, standby: Standby, selected: SelectedSnapshot) -> Plan:
    end = selected.replay
    assert end is not None  # noqa: S101 - checked by common_point
    ancestry = _promoted_ancestry(observed, selected, end)
    selected = replace(selected, ancestry=ancestry if standby.notify_primary else _as_test(observed, ancestry))
    members = tuple(map(observed.pod_name, range(observed.spec.size)))
    active = ActiveRestore(
        id=make_restore_id(observed.meta.uid),
        asked_by=STANDBY_FIELD,
        stage="Restoring",
        chosen=selected,
        destination=StoredLocation.of(standby.destination),
        members=members,
        pending=members,
    )
    promotion = _promotion(observed, end.timeline, end.revision, ancestry.time)
    owner = Owner(uid=observed.meta.uid, namespace=observed.key.namespace, name=observed.key.name)
    branch = Branch(owner=owner, ancestry=ancestry)
    notice = PromotionNotice(id=active.id, branch=branch, primary=end.cluster_id, promotion=promotion)
    state = RecoveryState(
        restoring=active,
        last_id=active.id,
        unnotified=end.cluster_id,
        empty_volumes=observed.recovery_state.empty_volumes,
        history=DataHistory(notice=notice),
    )
    message = f"Promoting the standby at revision {selected.restored_revision}"
    return start_members(observed, state, message, ConfirmRestore(active.id))


def _promoted_ancestry(observed: Observation, selected: SelectedSnapshot, end: Replay) -> Ancestry:
    """The followers of earlier releases report only the primary's cluster ID."""
    reported = selected.ancestry or Ancestry(forks=(Fork((end.cluster_id,)),))
    parent, *earlier = reported.forks
    forks = (Fork(parent.ids, end.time, end.revision), *earlier)
    ancestry = Ancestry(forks=forks, time=timestamp(observed.now), promoted=True)
    searched = observed.recovery_state.primary_ancestry
    known = {id_ for fork in forks for id_ in fork.ids}
    is_same_primary = searched is not None and not known.isdisjoint(searched.forks[0].ids)
    return ancestry.after(searched) if is_same_primary else ancestry


def _as_test(observed: Observation, ancestry: Ancestry) -> Ancestry:
    """A test leaves the primary in use, so it is a copy in the lineage, which may run in another Kubernetes cluster."""
    searched = observed.recovery_state.primary_ancestry
    return replace(ancestry, promoted=False, remote_parent=searched is not None and searched.remote_parent)


def promotion_point(observed: Observation) -> SelectedSnapshot | None:
    """Return the newest revision that a majority has, once it can get no newer one.

    That is when it has just read the backup to its end, or when no member can read the backup any more.
    """
    reports = list(observed.followers.values())
    if fresh := [report for report in reports if report.fresh]:
        return common_point(fresh, observed.spec.size)
    if any(report.stalled_seconds < UNREACHABLE_SECONDS for report in reports):
        return None
    cause = next((report.message for report in reports if report.message), "it does not respond")
    warning = f"The backup could not be read to its end, so it may have later revisions: {cause}"
    selected = common_point(reports, observed.spec.size)
    return None if selected is None else replace(selected, warning=warning)


def _missing_key_blocker(observed: Observation, selected: SelectedSnapshot) -> str:
    """A promotion cannot be undone, so it does not give up writes that the members can fetch but not yet decrypt."""
    reports = observed.followers.values()
    cause = next((report.message for report in reports if report.reason in (KEY_MISSING, KEY_INVALID)), "")
    revision = str(selected.restored_revision)
    if not cause or any(report.fresh for report in reports):
        return ""
    if observed.meta.annotations.get(PROMOTE_AT_REVISION) == revision:
        return ""
    return (
        f"The members cannot decrypt the backup after revision {revision}: {cause}. "
        f"To promote without the later writes, annotate the cluster with {PROMOTE_AT_REVISION}={revision}"
    )


def common_point(reports: Sequence[FollowerReport], size: int) -> SelectedSnapshot | None:
    """Return the data of the most advanced member that a majority can start from without the backup."""

    def provides(report: FollowerReport, point: SelectedSnapshot) -> bool:
        own = report.data and report.data.replay
        other = point.replay
        if not own or other is None or (own.timeline, own.settings_digest) != (other.timeline, other.settings_digest):
            return False
        return report.floor <= other.revision <= own.revision

    candidates = (report.data for report in reports if report.data is not None)
    shared = [data for data in candidates if sum(provides(report, data) for report in reports) > size // 2]
    return max(shared, key=lambda data: data.restored_revision, default=None)


def replace_followers(observed: Observation) -> Plan | None:
    """Delete the pods that still follow after a promotion. Their successors start etcd."""
    pods = [pod for pod in observed.pods if pod.follows and pod.outdated and not pod.terminating]
    message = f"Stopping the followers in {join_names(pod.name for pod in pods)}"
    return proceed(PROMOTING, message, *(delete_pod(observed, pod) for pod in pods)) if pods else None


def pending_notice(observed: Observation) -> PromotionNotice | None:
    """Return the promotion to record in the primary's backup, as soon as the members have had a quorum."""
    standby = observed.spec.standby
    if standby is None or not standby.notify_primary or observed.is_standby:
        return None
    history = observed.history
    if history.notice is not None:
        return history.notice if _has_taken_over(history.ancestry, history.notice) else None
    # An earlier release has carried out the promotion.
    state = observed.recovery_state
    done = next((entry for entry in state.finished if entry.asked_by == STANDBY_FIELD), None)
    if done is None or not state.unnotified:
        return None
    promotion = _promotion(observed, done.timeline, done.snapshot, done.time)
    return PromotionNotice(id=done.id, primary=state.unnotified, promotion=promotion)


def _has_taken_over(ancestry: Ancestry | None, notice: PromotionNotice) -> bool:
    """A test stays one when the edit that declared it is reverted."""
    if ancestry is None:
        return False
    return notice.branch is None or ancestry.last_promotion >= notice.branch.ancestry.time


def _promotion(observed: Observation, timeline: str, revision: int, time: str) -> Promotion:
    cluster = f"{observed.key.namespace}/{observed.key.name}"
    return Promotion(cluster=cluster, timeline=timeline, revision=revision, time=time)


def notification_steps(observed: Observation) -> tuple[Step, ...]:
    """Run the Job that records a promotion in the primary's backup, until one has succeeded."""
    standby = observed.spec.standby
    notice = pending_notice(observed)
    if standby is None or notice is None:
        return ()
    job = notification_job(observed, standby.destination, source_prefix(observed, standby), notice)
    run = observed.restores.run(notice.id, "notify")
    return ensure_job(job, run, "Recording the promotion in the primary's backup")
