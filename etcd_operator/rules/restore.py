"""Putting a snapshot back: first it is read through, then all members stop, then all start from it.

A snapshot that cannot be read changes nothing. What is under way stands in the record, with the object that was chosen:
so every member restores the same one, and whoever comes after a crash goes on from there.
Source: etcd, "Disaster recovery": all members restore from the same snapshot, as a new cluster.
"""

from __future__ import annotations

import msgspec

from common.control.condition import timestamp
from common.control.plan import Action, Apply, News, Plan, Reason, Step
from common.snapshot.spec import Where
from common.workload.owner import owner_reference
from etcd_operator.auth import notes
from etcd_operator.evidence import releases_data
from etcd_operator.membership import next_record
from etcd_operator.objects import auth_notes, members, peer_url
from etcd_operator.observation import Observation
from etcd_operator.record import Record
from etcd_operator.restore.asked import FIELD, id_of_field, source_of, wish_of
from etcd_operator.restore.calls import ConfirmRestore, ConfirmStopped
from etcd_operator.restore.course import awaits_restore, rebuild_at_work, tidies_at_start
from etcd_operator.restore.jobs import begin, choosing_job, tidying_job
from etcd_operator.restore.outcome import Chosen
from etcd_operator.restore.progress import Finished, Progress, Restoration, Safety
from etcd_operator.restore.room import lacking
from etcd_operator.restore.safety import safety_snapshot, undo_advice
from etcd_operator.restore.seen import Source, Wish
from etcd_operator.restore.stopping import can_restore_without, members_stopped, stuck_pods
from etcd_operator.rules.outcome import SOON, UNWELL, named, wait

LATE = 300.0
"""Seconds that members which do not come up are waited for once a quorum of the restored cluster serves."""


def restore(seen: Observation) -> Plan | None:
    """What is under way goes on; else what is asked for begins."""
    now = seen.progress
    if now.restoring is not None:
        one = now.restoring
        return _stop(seen, one) if one.stage == "Stopping" else _start(seen, one)
    if rebuild_at_work(seen):
        return None
    if awaits_restore(seen):
        return _first_start(seen)
    return _begin(seen)


def _first_start(seen: Observation) -> Plan:
    """A new cluster: no member starts before the snapshot is chosen."""
    asked = seen.spec.restore_from
    assert asked is not None  # noqa: S101 - awaits_restore
    prefix = f"{seen.key.namespace}/{seen.key.name}"
    source = source_of(asked, prefix, seen.spec.snapshots, seen.restores.taken)
    wish = wish_of(id_of_field(seen.meta.uid, asked), FIELD, source)
    return _choose(seen, wish)


def _begin(seen: Observation) -> Plan | None:
    """An EtcdRestore whose snapshot was chosen and read through. Its own looks say how it went until then.

    All members stop before any starts from it. If too many are stuck on dead nodes for that, the others keep serving.
    """
    wish = next((one for one in seen.restores.wishes if not seen.progress.is_finished(one.id)), None)
    if wish is None or seen.record is None or not can_restore_without(stuck_pods(seen), seen.record, seen.spec.size):
        return None
    if any(releases_data(seen, pod.name) for pod in seen.pods):
        return None
    run = seen.restores.run(wish.id, "choose")
    if run is None or not run.succeeded or run.outcome.chosen is None:
        return None
    if not seen.ephemeral and lacking(run.outcome.chosen.size, [c.requested for c in seen.claims]):
        return None
    if wish.source is None:
        return wait("RestoreFailed", f"{wish.asked_by}: {wish.complaint}")
    safety = safety_snapshot(seen, wish.id, wish.source.destination)
    if isinstance(safety, Plan):
        return safety
    return _write(seen, _began(seen, wish, wish.source, run.outcome.chosen, safety), ConfirmRestore(wish.id))


def choose_for(seen: Observation, wish: Wish, look: Action) -> Plan:
    """Choose a snapshot for what the operator itself decided to restore, and rest that on a live look."""
    return _choose(seen, wish, look)


def _choose(seen: Observation, wish: Wish, *looks: Action) -> Plan:
    if wish.source is None:
        return wait("RestoreFailed", f"{wish.asked_by}: {wish.complaint}")
    run = seen.restores.run(wish.id, "choose")
    if run is not None and run.ended and not run.succeeded:
        return wait("RestoreFailed", f"{wish.asked_by}: {run.why}")
    if run is None or run.outcome.chosen is None:
        steps = begin(choosing_job(seen, wish, wish.source), run, f"{wish.asked_by} asks for a snapshot")
        note = f"; {run.complaint}" if run is not None and run.complaint else ""
        said = Reason("Verifying", f"the snapshot is chosen and read through{note}")
        return Plan(steps=steps, reasons=(said,), look_again=UNWELL)
    return _write(seen, _began(seen, wish, wish.source, run.outcome.chosen), ConfirmRestore(wish.id), *looks)


def _began(
    seen: Observation, wish: Wish, source: Source, chosen: Chosen, safety: Safety | None = None
) -> tuple[Progress, str]:
    now = seen.progress
    running = seen.stateful_set is not None and (seen.stateful_set.replicas > 0 or bool(seen.pods))
    one = Restoration(
        id=wish.id,
        asked_by=wish.asked_by,
        stage="Stopping",
        chosen=chosen,
        destination=Where(**msgspec.structs.asdict(source.destination)),
        members=tuple(seen.pod_name(i) for i in range(seen.spec.size)),
        bump=source.bump,
        safety=safety,
        before=max((m.revision for m in seen.members), default=0),
        old_cluster=seen.cluster_id or (seen.record.cluster_id if seen.record else 0),
    )
    why = f"{wish.asked_by}: {chosen.key} of revision {chosen.revision} is put back"
    why += "; all members stop" if running else ""
    return msgspec.structs.replace(now, awaits=False, restoring=one, rebuild=None, lasting=None, doubted_since=0.0), why


def _stop(seen: Observation, one: Restoration) -> Plan:
    """No member may take writes that the restore would then forget, and none may start on old data beside new."""
    if not members_stopped(seen) or not seen.restores.stopped:
        return wait("Stopping", f"{named([p.name for p in seen.pods]) or 'every member'} stops{seen.complaints}", SOON)
    going = msgspec.structs.replace(one, stage="Restoring", pending=one.members)
    now = msgspec.structs.replace(seen.progress, restoring=going, last_id=one.id)
    why = f"all members have stopped; they start from {one.chosen.key}"
    return _write(seen, (now, why), ConfirmStopped(one.id), restarted=one)


def _start(seen: Observation, one: Restoration) -> Plan:
    """The members come up on the restored data. The old is kept until all of them have."""
    if not seen.known:
        who = named(one.pending) or "every member"
        return wait("Restoring", f"{who} starts from {one.chosen.key}{seen.complaints}")
    silent = [m.pod for m in seen.members if not m.alive]
    if silent and seen.now - (one.served_since or seen.now) < LATE:
        return wait("Restoring", f"{named(silent)} starts from {one.chosen.key}{seen.complaints}", SOON)
    after = max((m.revision for m in seen.members), default=0)
    done = Finished(
        id=one.id,
        asked_by=one.asked_by,
        time=timestamp(seen.now),
        source=one.chosen.key,
        before=one.before,
        after=after,
        snapshot=one.chosen.revision,
        safety=one.safety,
    )
    now = seen.progress
    ended = msgspec.structs.replace(
        now,
        restoring=None,
        lasting=one if seen.ephemeral else None,
        leftovers=() if seen.ephemeral else one.members,
        finished=now.with_finished(done),
    )
    return with_loss_event(_write(seen, (ended, account(done))), done, overwritten=one.asked_by != FIELD)


def with_loss_event(plan: Plan, done: Finished, *, overwritten: bool = True) -> Plan:
    """The plan that records the end of a restore or rebuild, with one Warning about the writes that it dropped."""
    news = (News("Warning", "DataRolledBack", account(done)),) if overwritten else ()
    return msgspec.structs.replace(plan, news=news)


def account(done: Finished) -> str:
    """What came of it, and what was lost."""
    said = f"rebuilt from {done.source}"
    if done.snapshot:
        said = f"restored from {done.source} of revision {done.snapshot}"
    if done.after != done.snapshot:
        said += f"; the cluster goes on from revision {done.after}"
    if done.before:
        lost = max(0, done.before - (done.snapshot or done.after))
        said += f"; it was at revision {done.before} before, so {lost or 'no'} revisions are lost"
    return said + undo_advice(done.safety)


def _write(
    seen: Observation, change: tuple[Progress, str], *looks: Action, restarted: Restoration | None = None
) -> Plan:
    """Write a new state down, after the live looks that it rests on."""
    progress, why = change
    record = msgspec.structs.replace(next_record(seen), recovery=progress)
    steps = tuple(Step(look, why, quiet=True) for look in looks)
    if restarted is not None:
        steps += _forget_passwords(seen, why)
        # Nobody stands under a pod's name: one that finds no restored data must not start without any.
        initial = tuple((f"restored-{i}", peer_url(seen, i)) for i in range(len(restarted.members)))
        record = Record(initial, True, recovery=progress)
    return Plan(
        steps=(*steps, Step(Apply(members(seen, record)), why)),
        reasons=(Reason(progress.doing or "Restored", why),),
        look_again=SOON,
    )


def _forget_passwords(seen: Observation, why: str) -> tuple[Step, ...]:
    """The snapshot may be from before one was changed; its users could not come in by what their Secrets say now."""
    if not seen.auth.made.passwords:
        return ()
    data = notes.written(notes.after_a_restore(seen.auth.made), "")
    owner = owner_reference(seen.resource, seen.meta)
    written = auth_notes(seen.key, owner, notes.name_of(seen.key.name), data)
    return (Step(Apply(written), why, alone=True, quiet=True),)


def tidy(seen: Observation) -> Plan | None:
    """The data from before goes when every member of the restored cluster is well, and runs without the restore.

    A Job beside each member, since only a pod that mounts the volume can do it.
    """
    left = seen.progress.leftovers
    if not left or tidies_at_start(seen, seen.progress) or any(p.outdated or not p.ready for p in seen.pods):
        return None
    runs = {pod: seen.restores.run(seen.progress.last_id, "tidy", pod) for pod in left}
    failed = [f"{pod}: {run.why}" for pod, run in runs.items() if run is not None and run.ended and not run.succeeded]
    said = f"the data from before the restore is taken away from the volumes of {named(left)}"
    if failed:
        return wait("TidyingFailed", f"{said}; {'; '.join(failed)}", 60.0)
    steps = tuple(step for pod, run in runs.items() for step in begin(tidying_job(seen, pod), run, said))
    held = "".join(f"; {pod}: {run.complaint}" for pod, run in runs.items() if run is not None and run.complaint)
    return Plan(steps=steps, reasons=(Reason("TidyingUp", said + held),), look_again=UNWELL)
