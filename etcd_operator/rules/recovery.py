"""A quorum that is truly lost: rebuilt from the best survivor, or from the last snapshot, where the resource allows it.

Any way on from there forgets writes that were acknowledged, so nothing is done unasked (`spec.recovery`), never for
members that are merely down, and what was lost is told.
Source: etcd, "Disaster recovery", and --force-new-cluster: it keeps the cluster's and the member's ID, takes all others
out, and drops what was not yet known to be committed.
"""

from __future__ import annotations

import msgspec

from common.control.condition import timestamp
from common.control.plan import Action, Apply, Delete, Plan, Reason, Step
from etcd_operator.api.restore import RestoreFrom
from etcd_operator.evidence import lost_voters, releases_data, unexamined_claims
from etcd_operator.membership import (
    left_voters,
    loss_is_certain,
    lost_for_good,
    next_record,
    quorum_is_lost,
    silent_voters,
)  # fmt: skip
from etcd_operator.objects import members
from etcd_operator.observation import Observation
from etcd_operator.restore.asked import id_of, source_of, wish_of
from etcd_operator.restore.calls import ConfirmLoss, ConfirmStopped, ConfirmVolume
from etcd_operator.restore.course import quorum_is_back
from etcd_operator.restore.jobs import begin, rebuilding_job
from etcd_operator.restore.progress import Finished, Progress, Rebuild
from etcd_operator.restore.seen import Survivor
from etcd_operator.restore.stopping import members_stopped
from etcd_operator.rules.outcome import SOON, UNWELL, named, steps, wait
from etcd_operator.rules.restore import account, choose_for, with_loss_event

CONFIRM_SECONDS = 10.0
"""Between the first sight of a loss and the live look that it is acted on."""
ELECTION_SECONDS = 30.0
"""The same where members that answer may yet find that they are a quorum."""
PATIENCE_SECONDS = 120.0
"""For survivors that do not answer yet: one of them may know more than those that do."""


def rebuild(seen: Observation) -> Plan | None:
    """What is under way goes on; a loss that is proven, and seen twice, is mended where that is allowed."""
    one = seen.progress.rebuild
    if one is not None:
        if quorum_is_back(seen):
            now = msgspec.structs.replace(seen.progress, rebuild=None, doubted_since=0.0)
            return _write(seen, now, Reason("QuorumBack", "a quorum answers again: nothing is rebuilt"))
        match one.stage:
            case "Stopping":
                return _stop(seen, one)
            case "Forcing":
                return _force(seen, one)
            case "Starting":
                return _start(seen, one)
    if seen.known or seen.spec.recovery.quorum_loss != "Rebuild":
        return None
    if not quorum_is_lost(seen):
        return None
    lost, voters = lost_for_good(seen)
    return _mend(seen, lost == voters)


def _mend(seen: Observation, all_lost: bool) -> Plan | None:
    gone = lost_voters(seen)
    since = seen.progress.doubted_since
    said = f"the data of {named(gone)} is gone"
    if not since:
        doubted = msgspec.structs.replace(seen.progress, doubted_since=seen.now)
        return _write(seen, doubted, Reason("QuorumLost", f"{said}; looked at once more before the cluster is rebuilt"))
    if seen.now - since < (CONFIRM_SECONDS if loss_is_certain(seen) else ELECTION_SECONDS):
        return wait("QuorumLost", f"{said}; looked at once more before the cluster is rebuilt", SOON)
    if pinned := [pod.name for pod in seen.pods if releases_data(seen, pod.name)]:
        return wait(
            "QuorumLost",
            f"{said}. Not rebuilding: the PVC of {named(pinned)} is being deleted and would go with the pod. "
            "The AtRisk condition says how to keep the data",
        )
    if all_lost and (unexamined := unexamined_claims(seen)):
        return wait(
            "QuorumLost",
            f"{said}. Not restoring a snapshot: PVC {named(unexamined)} may hold newer data. Delete ConfigMap "
            f"{seen.key.name}-members if it is outdated, or create an EtcdRestore",
        )
    if all_lost:
        return _from_snapshot(seen, gone)
    if seen.ephemeral:
        return wait(
            "QuorumLost",
            f"{said}, and what is left lives in emptyDirs, which go with their pods: none can be rebuilt from it; "
            "take a snapshot of a member that answers, and restore that",
        )
    return _from_survivor(seen, gone, said)


def _from_survivor(seen: Observation, gone: tuple[str, ...], said: str) -> Plan:
    left = left_voters(seen)
    answering = [s for s in seen.restores.survivors if left.get(s.pod) == s.id]
    silent = silent_voters(seen)
    if not answering:
        return wait("QuorumLost", f"{said}, and {named(silent) or 'another'} has to answer first{seen.complaints}")
    if silent and seen.now - seen.progress.doubted_since < PATIENCE_SECONDS:
        return wait("QuorumLost", f"{said}; {named(silent)} may know more than those that answer{seen.complaints}")
    best = max(answering, key=_knowledge)
    known = [s.revision for s in answering] + [s.revision for s in seen.snapshots.catalogue]
    one = Rebuild(
        id=id_of(seen.meta.uid, "rebuild", str(seen.progress.doubted_since)),
        stage="Stopping",
        survivor=best.pod,
        member=best.id,
        volume=seen.volume_uid(best.pod),
        before=max(known),
        lost=gone,
    )
    why = f"{said}: the cluster is rebuilt from {best.pod}, which is at revision {best.revision}; all members stop"
    now = msgspec.structs.replace(seen.progress, rebuild=one, doubted_since=0.0)
    return _write(seen, now, Reason("Rebuilding", why), ConfirmLoss(gone))


def _from_snapshot(seen: Observation, gone: tuple[str, ...]) -> Plan | None:
    """None where no schedule says where snapshots are: then a person is told."""
    prefix = f"{seen.key.namespace}/{seen.key.name}"
    source = source_of(RestoreFrom(), prefix, seen.spec.snapshots, {})
    if isinstance(source, str):
        return None
    id_ = id_of(seen.meta.uid, "snapshot", str(seen.progress.doubted_since))
    return choose_for(seen, wish_of(id_, f"the data of {named(gone)} is gone", source), ConfirmLoss(gone))


def _stop(seen: Observation, one: Rebuild) -> Plan:
    """Its volume can be mounted once, and no other survivor may meet the new cluster with the old one's members."""
    if not members_stopped(seen) or not seen.restores.stopped:
        who = named([p.name for p in seen.pods]) or "every member"
        return wait("Rebuilding", f"{who} stops{seen.complaints}", SOON)
    return _next(seen, one, "Forcing", f"a cluster of one is made of {one.survivor}", ConfirmStopped(one.id))


def _force(seen: Observation, one: Rebuild) -> Plan:
    """A Job starts etcd on the survivor's volume with --force-new-cluster; again is harmless before anybody joins."""
    if seen.volume_uid(one.survivor) != one.volume:
        return _cancel(seen, one)
    run = seen.restores.run(one.id, "rebuild")
    if run is not None and run.succeeded:
        after = msgspec.structs.replace(one, after=run.outcome.revision)
        return _next(
            seen, after, "Starting", f"{one.survivor} is a cluster of one", ConfirmVolume(one.survivor, one.volume)
        )
    if run is not None and run.ended:
        kept = f"what its data was before is in before-{one.id} on its volume, where there was room for it"
        return wait("RebuildFailed", f"{one.survivor}: {run.why}; {kept}")
    why = f"a cluster of one is made of {one.survivor}"
    note = f"; {run.complaint}" if run is not None and run.complaint else ""
    return Plan(
        steps=begin(rebuilding_job(seen, one), run, why), reasons=(Reason("Rebuilding", why + note),), look_again=UNWELL
    )


def _cancel(seen: Observation, one: Rebuild) -> Plan:
    """Start the members again, because only a pod can report what the survivor's new PVC holds."""
    why = f"Cancelling the rebuild: the PVC of {one.survivor} was deleted or recreated"
    run = seen.restores.run(one.id, "rebuild")
    if run is None:
        return _write(seen, msgspec.structs.replace(seen.progress, rebuild=None), Reason("Rebuilding", why))
    if run.ending:
        return wait("Rebuilding", why, SOON)
    job = Delete("batch/v1", "Job", seen.key.namespace, run.name, run.uid, propagation="Foreground")
    return steps("Rebuilding", why, job)


def _start(seen: Observation, one: Rebuild) -> Plan:
    """From here on it is a small healthy cluster, and the usual rules add members, on cleared volumes."""
    alive = any(m.pod == one.survivor and m.alive for m in seen.members)
    if not alive:
        return wait("Rebuilding", f"{one.survivor} starts{seen.complaints}", SOON)
    after = max(one.after, max(m.revision for m in seen.members))
    done = Finished(
        id=one.id,
        asked_by="spec.recovery",
        time=timestamp(seen.now),
        source=one.survivor,
        before=one.before,
        after=after,
    )
    now = msgspec.structs.replace(
        seen.progress,
        rebuild=None,
        leftovers=(one.survivor,),
        last_id=one.id,
        finished=seen.progress.with_finished(done),
    )
    return with_loss_event(_write(seen, now, Reason("Rebuilding", account(done))), done)


def _next(seen: Observation, one: Rebuild, stage: str, why: str, *looks: Action) -> Plan:
    moved = msgspec.structs.replace(one, stage=stage)
    return _write(seen, msgspec.structs.replace(seen.progress, rebuild=moved), Reason("Rebuilding", why), *looks)


def _write(seen: Observation, now: Progress, reason: Reason, *looks: Action) -> Plan:
    record = msgspec.structs.replace(next_record(seen), recovery=now)
    written = (
        *(Step(look, reason.message, quiet=True) for look in looks),
        Step(Apply(members(seen, record)), reason.message),
    )
    return Plan(steps=written, reasons=(reason,), look_again=SOON)


def _knowledge(survivor: Survivor) -> tuple[int, int]:
    """What is known to be committed is one history, so the longer is the whole of it."""
    return survivor.raft_index, survivor.revision
