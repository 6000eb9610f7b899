"""Which of its own backups a running Prometheus lacks, because their schedule came after its restore. Pure."""

from collections.abc import Iterable

from msgspec.structs import replace

from common.sdk.backups import CREATED_BY_RESTORE
from common.sdk.recovery import Ancestry, Found, Lineage, Request, decode_ancestry
from common.sdk.resources import epoch
from prom_operator.prometheus.observation import Observation
from prom_operator.restore.restored_volumes import ABANDONED, UNKNOWN, stored_ancestry


def server_ancestry(observed: Observation) -> Ancestry | None:
    """Return where a server got its samples. That of a backfill stays on the PVCs when its restore is deleted."""
    restore = observed.initial_restore
    refreshed = None if observed.refresh_restore is None else observed.refresh_restore.ancestry
    known = filter(None, (*map(decode_ancestry, (restore.ancestry, stored_ancestry(restore.pvcs))), refreshed))
    return max(known, key=lambda ancestry: ancestry.time, default=None)


def was_restored(observed: Observation) -> bool:
    """Whether a restore has filled the volumes of this very resource. Retained ones have its predecessor's samples."""
    restore = observed.initial_restore
    ancestry = server_ancestry(observed)
    if ancestry is None or not ancestry.forks or observed.is_copy:
        return False
    if restore.lacks_data or restore.pvcs_in(ABANDONED) or restore.pvcs_in(UNKNOWN):
        return False
    return bool(restore.restored) or _is_seeded(observed) or not observed.backup_search.inherits_data


def missing_history(observed: Observation) -> list[Found]:
    """Return what the search has found, and the restores have not brought."""
    results = observed.backup_search.results
    ancestry = server_ancestry(observed)
    if not results or ancestry is None or not _wants(observed, ancestry):
        return []
    return [found for found in results if _is_missing(observed, ancestry, found)]


def continued_ancestry(observed: Observation) -> Ancestry | None:
    """Return the ancestry of the server once it has the history that the search has found."""
    decided = observed.backup_search.decision.ancestry
    own = server_ancestry(observed)
    if decided is None or own is None:
        return decided
    return replace(decided.after(own), request=own.request or decided.request)


def _is_seeded(observed: Observation) -> bool:
    """Whether the user's PrometheusRestore has filled the volumes from its source."""
    restore = observed.initial_restore
    creator = observed.meta.annotations.get(CREATED_BY_RESTORE)
    has_created_pvcs = any(pvc.annotations.get(CREATED_BY_RESTORE) == creator for pvc in restore.pvcs)
    return restore.created_server and (has_created_pvcs or not observed.backup_search.request.optional)


def _wants(observed: Observation, ancestry: Ancestry) -> bool:
    """A source gives way only to the history that began with it. Otherwise, the user has asked for other samples."""
    search = observed.backup_search
    if search.request.optional or not _is_seeded(observed):
        return True
    lineage = Lineage(*filter(None, search.inventories.values()))
    head = search.decision.sources[0].ids
    if (last := lineage.last_ancestry(head)).request:
        return Request(digest=ancestry.request).has_started(last)
    # Releases before 0.5.0 recorded no request. A source among the server's own backups must be the same snapshot.
    source = ancestry.forks[0]
    parent = lineage.cluster(*source.ids)
    descent = lineage.ancestors(head).get(parent)
    return descent is not None and (descent.fork.until == source.until or not lineage.backups_of(parent))


def _is_missing(observed: Observation, ancestry: Ancestry, found: Found) -> bool:
    """Two schedules of one server can have different samples, which only the restores tell apart."""
    source = found.source
    if source is None or not source.ids or source.newest.empty:
        return False
    restored = [one.destination for one in observed.initial_restore.restored if _shares(one.ids, source.ids)]
    if restored:
        return all(destination.url(destination.prefix or "") != found.location.url for destination in restored)
    return not any(
        _shares(fork.ids, source.ids) and source.newest.taken <= epoch(fork.until) for fork in ancestry.forks
    )


def _shares(ids: Iterable[str], others: frozenset[str]) -> bool:
    return not others.isdisjoint(ids)
