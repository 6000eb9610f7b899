"""When a restore of the cluster was last proven. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.features.recoverability.evidence import Evidence, Proof


def last_proof(evidence: Evidence) -> Proof | None:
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
    proofs = (*_drills(evidence, shard), *evidence.rehearsals)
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
    """Each timed start may include a wait or a restore, so the shortest is the best one."""
    timed = (evidence.start_seconds, *(rehearsal.duration_seconds for rehearsal in evidence.rehearsals))
    starts = [seconds for seconds in timed if seconds is not None]
    return drill_seconds + min(starts) if starts and drill_seconds is not None else None
