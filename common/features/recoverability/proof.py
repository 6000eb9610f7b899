"""When a restore of the cluster was last proven, and how long a recovery takes. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.features.recoverability.evidence import Evidence, Proof
from common.text import epoch
from common.workload.start import Start


def last_proof(evidence: Evidence) -> Proof | None:
    """Return the last proof, with the recovery time of the last one that applies to the cluster's layout."""
    proof = _of_all_shards(evidence)
    if proof is None:
        return None
    timing = last_timing(evidence)
    if timing is None or timing.recovery_seconds is None:
        return replace(proof, recovery_seconds=None)
    # A rehearsal with another layout cannot shorten the estimate, but a slow one may show that the data has grown.
    return replace(proof, recovery_seconds=max(timing.recovery_seconds, proof.duration_seconds or 0))


def last_timing(evidence: Evidence) -> Proof | None:
    """Return the last proof apart from the rehearsals whose copy had another layout than the cluster has now."""
    rehearsals = tuple(rehearsal for rehearsal in evidence.rehearsals if _applies(evidence, rehearsal.start))
    return _of_all_shards(replace(evidence, rehearsals=rehearsals))


def _applies(evidence: Evidence, start: Start | None) -> bool:
    return start is not None and start.layout == evidence.layout != ""


def _of_all_shards(evidence: Evidence) -> Proof | None:
    """Return the oldest of the shards' last proofs, with the longest duration. It is None if a shard has none."""
    proofs = [proof for shard in range(evidence.shards) if (proof := _of_shard(evidence, shard))]
    if len(proofs) < evidence.shards:
        return None
    return replace(
        min(proofs, key=lambda proof: proof.time),
        duration_seconds=_longest([proof.duration_seconds for proof in proofs]),
        recovery_seconds=_longest([proof.recovery_seconds for proof in proofs]),
        unchecked="; ".join(dict.fromkeys(proof.unchecked for proof in proofs if proof.unchecked)),
    )


def _longest(durations: Sequence[int | None]) -> int | None:
    return None if None in durations else max(filter(None, durations), default=0)


def failed_drill(evidence: Evidence) -> str:
    """Describe a drill that has failed since its shard was last restored completely, if there is one.

    A drill does not name its schedule, so a failure stands as long as any schedule has the location that it had then.
    """
    for drill in evidence.drills:
        if drill.succeeded or drill.shard >= evidence.shards or drill.time < min(evidence.location_times(drill.shard)):
            continue
        proof = _of_shard(evidence, drill.shard)
        if proof is None or proof.unchecked or proof.time <= drill.time:
            return f"The drill of {drill.time} failed: {drill.message}"
    return _hidden_failure(evidence)


def _hidden_failure(evidence: Evidence) -> str:
    """Only the condition has a failure whose Job has expired, or that the drill of another schedule has followed."""
    if not all(drill.succeeded for drill in evidence.drills):
        return ""
    rehearsed = (one.proof.time for one in evidence.rehearsals if not one.proof.unchecked)
    since = max((min(evidence.location_times(0)), *rehearsed))
    for found in evidence.conditions:
        if (found.type, found.status) == ("DrillFailed", "True") and found.last_transition_time >= since:
            return f"A drill failed: {found.message}"
    return ""


def _of_shard(evidence: Evidence, shard: int) -> Proof | None:
    """A rehearsal may skip data on purpose. It then counts only if there is nothing else.

    A restore that started before the last edit of a destination proves nothing about what a recovery would read now.
    """
    since = epoch(max(evidence.location_times(shard)))
    restores = (*_drills(evidence, shard), *(rehearsal.proof for rehearsal in evidence.rehearsals))
    proofs = (proof for proof in restores if epoch(proof.time) - (proof.duration_seconds or 0) >= since)
    return max(proofs, key=lambda proof: (proof.method == "Drill" or not proof.unchecked, proof.time), default=None)


def _drills(evidence: Evidence, shard: int) -> Iterator[Proof]:
    for drill in evidence.drills:
        passed = drill if drill.succeeded else drill.last_success
        if passed is not None and drill.shard == shard:
            yield Proof(
                method="Drill",
                time=passed.time,
                backup=passed.key,
                duration_seconds=passed.duration_seconds,
                recovery_seconds=_with_start(evidence, passed.duration_seconds),
                unchecked=passed.unchecked,
            )


def _with_start(evidence: Evidence, drill_seconds: int | None) -> int | None:
    """Replace the restore in the last timed start with the drill, if that took longer."""
    rehearsals = sorted(evidence.rehearsals, key=lambda rehearsal: rehearsal.proof.time, reverse=True)
    starts = (*(rehearsal.start for rehearsal in rehearsals), evidence.start)
    start = next((start for start in starts if _applies(evidence, start)), None)
    if start is None or drill_seconds is None:
        return None
    return start.seconds + max(drill_seconds - start.restore_seconds, 0)
