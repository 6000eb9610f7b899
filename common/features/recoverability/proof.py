"""When a restore of the cluster was last proven. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.features.recoverability.evidence import Evidence, Proof


def last_proof(evidence: Evidence) -> Proof | None:
    """Return the oldest of the shards' last proofs, with the longest duration. It is None if a shard has none."""
    proofs = [proof for shard in range(evidence.shards) if (proof := _of_shard(evidence, shard))]
    if len(proofs) < evidence.shards:
        return None
    durations = [proof.duration_seconds for proof in proofs if proof.duration_seconds is not None]
    return replace(
        min(proofs, key=lambda proof: proof.time),
        duration_seconds=max(durations) if len(durations) == len(proofs) else None,
        unchecked="; ".join(dict.fromkeys(proof.unchecked for proof in proofs if proof.unchecked)),
    )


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
                unchecked=passed.unchecked,
            )
