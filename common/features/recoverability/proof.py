"""When a restore of the cluster was last proven, and how long a recovery takes. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.features.recoverability.evidence import Evidence, Proof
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
    """Describe a drill that has failed since its shard was last restored completely, if there is one."""
    for drill in evidence.drills:
        if drill.succeeded or drill.shard >= evidence.shards:
            continue
        proof = _of_shard(evidence, drill.shard)
        if proof is None or proof.unchecked or proof.time <= drill.time:
            return f"The drill of {drill.time} failed: {drill.message}"
    return ""


def _of_shard(evidence: Evidence, shard: int) -> Proof | None:
    """A rehearsal may skip data on purpose. It then counts only if there is nothing else."""
    proofs = (*_drills(evidence, shard), *(rehearsal.proof for rehearsal in evidence.rehearsals))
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
