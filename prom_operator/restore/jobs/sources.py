"""Chooses each time range of a shard from the newest snapshot that has it, in any schedule and destination."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure, format_names
from common.sdk.jobs import COMPLETE, MANIFEST_SUFFIX, StoredSnapshot, open_apart, read_manifest_at
from common.sdk.recovery import (
    Ancestry,
    Coverage,
    Inventory,
    Lineage,
    Piece,
    Source,
    TimeRange,
    assemble,
    decide_latest,
    read_inventory,
)
from common.sdk.storage import CHECKSUM_MISMATCH, OBJECT_MISSING, BucketConfig, Storage, bucket_config
from prom_operator.backup.job_results import RestoreSource
from prom_operator.backup.jobs.coverage import overlap, shard_count
from prom_operator.backup.jobs.listing import SNAPSHOT_MISSING, all_snapshots, with_namesakes
from prom_operator.config.version import parse
from prom_operator.restore.jobs.download import Damaged, Download
from prom_operator.restore.jobs.request import RestoreRequest


class _Candidate(Struct):
    """A snapshot in one destination."""

    bucket: Storage
    snapshot: StoredSnapshot
    damage: str = ""

    @property
    def covers(self) -> Coverage:
        return self.snapshot.covers

    @property
    def taken(self) -> float:
        return self.snapshot.taken


class Recovery:
    """The snapshots in the sources of a request, listed once at construction. Raises Failure."""

    def __init__(self, request: RestoreRequest) -> None:
        self._request = request
        self._destinations: dict[tuple[BucketConfig, str], tuple[Storage, Inventory]] = {}
        self._unrelated: list[str] = []
        found = [candidate for source in request.sources for candidate in self._read(source)]
        # Among the copies of a snapshot, the earlier source stays first.
        self._all = sorted(found, key=lambda candidate: candidate.taken, reverse=True)
        self._own = [candidate for candidate in self._all if candidate.snapshot.shard == request.shard]
        if not self._all:
            places = format_names([f"{place.bucket}/{prefix}" for place, prefix in self._destinations])
            cutoff = f" from before {request.before}" if request.before else ""
            schedule = f" of schedule {request.schedule}" if request.schedule else ""
            raise Failure(SNAPSHOT_MISSING, f"There is no complete snapshot{schedule} in {places}{cutoff}")

    @property
    def shards(self) -> int:
        """The shard count at the newest snapshot."""
        return shard_count(self._all[0].covers) or 1 + max(candidate.snapshot.shard or 0 for candidate in self._all)

    def downloads(self) -> list[Download]:
        """Return what to download, newest first; nothing if the shard never had a snapshot."""
        pieces = self._pieces()
        if self._own and not pieces:
            raise Failure(CHECKSUM_MISMATCH, f"Shard {self._request.shard} has no intact snapshot. {self.damage()}")
        downloads: list[Download] = []
        for piece in pieces:
            bucket = piece.backup.bucket
            key = piece.backup.snapshot.key
            if (manifest := read_manifest_at(bucket, key + MANIFEST_SUFFIX)) is None:
                raise Failure(OBJECT_MISSING, f"{bucket.name}/{key} was deleted while it was being selected")
            ranges = piece.parts[0].ranges if downloads else ()
            downloads.append(Download(bucket, manifest, ranges, _avoided(pieces[: len(downloads)])))
        return downloads

    def exclude(self, damaged: Damaged) -> None:
        """Do without a snapshot from now on."""
        for candidate in self._own:
            if candidate.bucket is damaged.download.bucket and candidate.snapshot.key == damaged.download.manifest.key:
                candidate.damage = damaged.message

    def damage(self) -> str:
        """Describe the damaged snapshots that would have been restored, or that were found while trying."""
        preferred = [piece.backup for piece in assemble(self._own)]
        damaged = [c for c in self._own if c.damage and (c in preferred or c.snapshot.state == COMPLETE)]
        if not damaged:
            return ""
        names = format_names([f"{candidate.bucket.name}/{candidate.snapshot.key}" for candidate in damaged])
        return f"Damaged, and not used: {names}: {damaged[0].damage}"

    def left_out(self) -> Iterator[str]:
        """Say what the new server does not get. The Job of shard 0 speaks for what belongs to no shard."""
        request = self._request
        if not self._own and request.shard < self.shards:
            yield f"Shard {request.shard} has no snapshot, and starts empty"
        if damage := self.damage():
            yield damage
        pieces = self._pieces()
        clashing = (p for n, p in enumerate(pieces) if overlap(p.backup.covers.parts[0].ranges, _avoided(pieces[:n])))
        if incomplete := _describe(clashing):
            yield f"Possibly incomplete, because Prometheus before 2.39 rejects overlapping blocks: {incomplete}"
        used = [piece.backup for piece in pieces]
        if expired := _describe(piece for piece in assemble(self._intact()) if piece.backup not in used):
            yield f"Older than the new server's retention: {expired}"
        if request.shard:
            return
        if surplus := _describe(p for p in assemble(self._all) if (p.backup.snapshot.shard or 0) >= request.shards):
            yield f"The new Prometheus has no shard for {surplus}"
        if self._unrelated:
            yield f"Taken by another Prometheus: {format_names(self._unrelated)}"

    def ancestry(self, now: str) -> Ancestry:
        """Return the ancestry of the new Prometheus."""
        lineage = Lineage(*(inventory for _, inventory in self._destinations.values()))
        return lineage.ancestry_from(self._all[0].snapshot, now)

    def _intact(self) -> list[_Candidate]:
        return [candidate for candidate in self._own if not candidate.damage]

    def _pieces(self) -> list[Piece[_Candidate]]:
        """Return the pieces, except those that the new server would delete when it starts."""
        pieces = assemble(self._intact())
        if not self._request.retention or not all(piece.parts[0].ranges for piece in pieces):
            return pieces
        ends = [piece.parts[0].ranges[-1][1] for piece in pieces]
        retention_ms = self._request.retention * 1000
        return [piece for piece, end in zip(pieces, ends, strict=True) if ends[0] - end < retention_ms]

    def _read(self, source: RestoreSource) -> Iterator[_Candidate]:
        place = bucket_config({"s3-endpoint": None, **source.place})
        location = (place, source.prefix)
        if location not in self._destinations:
            bucket = open_apart(place)
            listed = all_snapshots(bucket, source.prefix)
            self._destinations[location] = (bucket, read_inventory(bucket, source.prefix, listed))
        bucket, inventory = self._destinations[location]
        backups = tuple(filter(self._is_requested, inventory.backups))
        if source.ids and backups:
            line = [Source(destination=bucket.name, newest=backups[0], ids=frozenset(source.ids), until=source.until)]
        else:
            requested = replace(inventory, backups=backups)
            decision = decide_latest(requested, self._request.owner_uid)
            line = with_namesakes(requested, decision) if self._request.is_on_demand else list(decision.sources)
            others = (other.newest for other in decision.left_out)
            self._unrelated += (one.key for one in others if not any(cluster.includes(one) for cluster in line))
        for backup in backups:
            if any(cluster.includes(backup) for cluster in line):
                yield _Candidate(bucket, backup, "" if backup.state == COMPLETE else "A file is missing or truncated")

    def _is_requested(self, snapshot: StoredSnapshot) -> bool:
        request = self._request
        in_time = not request.before or snapshot.taken < datetime.fromisoformat(request.before).timestamp()
        return in_time and request.schedule in ("", snapshot.schedule)


def _avoided(newer: Sequence[Piece[_Candidate]]) -> tuple[TimeRange, ...]:
    """Return the times of the newer snapshots, if their server does not start with overlapping blocks."""
    version = parse(newer[0].backup.snapshot.version) if newer else None
    if version is None or version >= (2, 39):
        return ()
    return tuple(span for piece in newer for span in piece.backup.covers.parts[0].ranges)


def _describe(pieces: Iterable[Piece[_Candidate]]) -> str:
    return format_names([str(part) for piece in pieces for part in piece.parts])
