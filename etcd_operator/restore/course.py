"""What follows from the record of a restore or rebuild: how many pods there are to be, and what has come true of it."""

from __future__ import annotations

import msgspec

from etcd_operator.observation import Observation
from etcd_operator.restore.progress import Progress, Restoration
from etcd_operator.versions import Version


def awaits_restore(seen: Observation) -> bool:
    """A new cluster that is to start from a snapshot, and may not start without it.

    It has no pods yet, so a PVC that appears meanwhile was imported or created manually, and may hold newer data.
    """
    return seen.spec.restore_from is not None and not seen.claims and (seen.untouched or seen.progress.awaits)


def quorum_is_back(seen: Observation) -> bool:
    """A quorum answers after all, while members stop so that one can be rebuilt: their data was not touched yet."""
    one = seen.progress.rebuild
    return one is not None and one.stage == "Stopping" and seen.known


def rebuild_at_work(seen: Observation) -> bool:
    """A Job has the survivor's volume, or is about to; one that failed may do so for ever."""
    one = seen.progress.rebuild
    if one is None or one.stage != "Forcing" or seen.volume_uid(one.survivor) != one.volume:
        return False
    run = seen.restores.run(one.id, "rebuild")
    return run is None or not run.ended or run.succeeded


def pods_for(seen: Observation) -> int | None:
    """How many pods a restore or rebuild asks for; None where none is under way."""
    now = seen.progress
    if now.restoring is not None:
        return 0 if now.restoring.stage == "Stopping" else len(now.restoring.members)
    if now.rebuild is not None:
        if quorum_is_back(seen):
            return None
        if now.rebuild.stage != "Starting":
            return 0
        return max([int(now.rebuild.survivor.rpartition("-")[2]), *(m.ordinal for m in seen.members)]) + 1
    return 0 if awaits_restore(seen) else None


def progressed(seen: Observation, *, doubtful: bool) -> Progress:
    """The record of it, as it should stand after this look; only a rule begins or ends something."""
    now = seen.progress
    if seen.untouched:
        return Progress(awaits=seen.spec.restore_from is not None)
    return msgspec.structs.replace(
        now,
        awaits=awaits_restore(seen),
        restoring=_answered(seen, now.restoring),
        lasting=now.lasting if now.lasting is not None and seen.spec.size <= len(now.lasting.members) else None,
        doubted_since=now.doubted_since if doubtful and not seen.known else 0.0,
        leftovers=tuple(pod for pod in now.leftovers if not _is_tidy(seen, now, pod)),
    )


def template_of(now: Progress) -> Restoration | None:
    """The restore that the pods' template carries out.

    It leaves with the end of the restore, which is a rolling restart; but where a restart would take a member's data
    with it, only when the template changes for another reason: pods that are not to be restored pass it by.
    """
    if now.restoring is not None:
        return now.restoring if now.restoring.stage == "Restoring" else None
    return now.lasting


def tidies_at_start(seen: Observation, now: Progress) -> bool:
    """Whether members delete the data from before a restore themselves: no Job can share a ReadWriteOncePod volume.

    Not after a restore by release 0.1.0, because upgrading the operator must restart no pod.
    """
    live = seen.stateful_set
    exclusive = live is not None and "ReadWriteOncePod" in (live.claim_spec or {}).get("accessModes", ())
    return exclusive and bool(now.leftovers and now.finished and now.finished[-1].asked_by) and not now.busy


def without_lasting(seen: Observation, now: Progress, version: Version) -> Progress:
    """Another version restarts all members anyway, and what lasted leaves for good."""
    made = seen.stateful_set
    changes = made is not None and made.version != version
    return msgspec.structs.replace(now, lasting=None) if changes else now


def _answered(seen: Observation, one: Restoration | None) -> Restoration | None:
    if one is None or one.stage != "Restoring" or not seen.known:
        return one
    silent = {m.pod for m in seen.members if not m.alive}
    return msgspec.structs.replace(
        one, pending=tuple(p for p in one.pending if p in silent), served_since=one.served_since or seen.now
    )


def _is_tidy(seen: Observation, now: Progress, pod: str) -> bool:
    """Its volume was cleared, or is not there any more."""
    run = seen.restores.run(now.last_id, "tidy", pod)
    running = seen.pod(pod)
    return (
        (run is not None and run.succeeded)
        or (running is not None and running.tidied and running.ready)
        or seen.claim_of(pod) is None
    )
