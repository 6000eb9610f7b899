"""The status of a finished restore: which samples are from when, and what was left out. Pure."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec

from common.sdk import JsonDict, JsonMapping, format_names, timestamp
from common.sdk.recovery import encode_ancestry
from prom_operator.api.v1_restore import RestoredSamples
from prom_operator.restore.observation import RestoreObservation
from prom_operator.restore.own_history import has_own_history
from prom_operator.restore.sources import readable_sources


def restored_status(observed: RestoreObservation) -> JsonDict:
    """Return the status fields of a restore that has succeeded. The replicas of a shard get the same samples."""
    results = sorted((run.result for run in observed.runs), key=lambda result: result.shard)
    parts = dict.fromkeys(
        RestoredSamples(
            shard=result.shard,
            key=part.key,
            time=part.time,
            samples_from=timestamp(part.min_time / 1000),
            samples_until=timestamp((part.max_time - 1) / 1000),
        )
        for result in results
        for part in result.parts
    )
    left_out = list(dict.fromkeys(_left_out(observed)))
    unlisted = sum({result.shard: result.more_parts for result in results}.values())
    notes = [f"Left out: {format_names(left_out, 3)}"] if left_out else []
    if unlisted:
        notes.append(f"{unlisted} older parts were restored, but are not listed")
    decided = observed.spec.recovery.ancestry if observed.spec.recovery is not None else ""
    reported = [result.ancestry for result in results if result.ancestry is not None and result.ancestry.forks]
    newest = max(reported, key=lambda ancestry: ancestry.forks[0].until, default=None)
    if has_own_history(observed):
        notes.append("The source was restored before, so the Prometheus recovers the newer backups of its schedules")
    elif newest is not None:
        newest = observed.own_history.stamp(newest)
    return {
        "message": ". ".join(notes),
        "parts": msgspec.to_builtins(list(parts)),
        "leftOut": left_out,
        "ancestry": decided or encode_ancestry(newest) or "",
    }


def _left_out(observed: RestoreObservation) -> Iterator[str]:
    for run in sorted(observed.runs, key=lambda run: run.name):
        yield from run.result.left_out
    sources = observed.spec.recovery.sources if observed.spec.recovery is not None else []
    readable = readable_sources(sources)
    for destination in (source.destination for source in sources if source not in readable):
        yield f"any samples that only {destination.url(destination.prefix or '')} has, as it needs another pod identity"


def restored_message(status: JsonMapping) -> str:
    """Return the message of the Succeeded condition."""
    keys = ", ".join(status.get("keys") or ())[:1000]
    return ". ".join(filter(None, (keys, status.get("message"))))
