"""Restores a new cluster from spec.restoreFrom."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import Delete, Plan, Refused, Step, timestamp
from common.sdk.backups import (
    default_destination,
    initial_restore_manifest,
    initial_restore_name,
    without_empty,
    without_nulls,
)
from common.sdk.recovery import BackupSearch, Origin, SearchDriver, await_choice, await_search, encode_ancestry
from common.sdk.workload import to_unstructured
from es_operator.api.snapshots import ALL_FEATURE_STATES, NO_FEATURE_STATES, RestoreFrom
from es_operator.api.v1_restore import KIND
from es_operator.api.versions import parse_version
from es_operator.cluster.calls import CreateRestore
from es_operator.cluster.observation import Observation
from es_operator.repositories.rules import unsupported_destination
from es_operator.restore.initial_observation import (
    exists,
    initial_restore,
    is_closed,
    origin_is_unspecified,
    search_decides,
)
from es_operator.restore.initial_rules import needs_another_attempt
from es_operator.restore.recovery_sources import SOURCES_ANNOTATION, RecordedSource, RecoverySources, destination_id

ELASTICSEARCH = SearchDriver(package="es_operator", reference="es", takes_over_prefix=False)
"""Two clusters that write to one repository corrupt it, so a successor gets its own."""


def initial_restore_steps(observed: Observation) -> tuple[Step, ...]:
    """Create the ElasticsearchRestore for spec.restoreFrom, which then waits for the first master.

    It is never created for a cluster that has been open to clients, because it would overwrite newer data. Raises
    Refused if the source is unknown, since the cluster would otherwise stay empty.
    """
    requested = observed.hub.restore_from
    found = observed.backup_search.newest
    if requested is None or (exists(observed) and not needs_another_attempt(observed)):
        return ()
    _require_support(observed, requested)
    if observed.initial_restore_phase and not search_decides(observed):
        return ()  # such as the restore from whose template the cluster comes
    annotations = {}
    if search_decides(observed):
        if found is None:
            return ()
        if not requested.optional:
            requested = RestoreFrom()  # what was taken from a source does not limit the cluster's own history
        destination = replace(found.location.destination, prefix=found.backup.prefix)
        before = timestamp(observed.now)
        requested = replace(requested, optional=False, destination=destination, before=before)
        sources = selected_sources(observed, observed.backup_search)
        annotations[SOURCES_ANNOTATION] = msgspec.json.encode(sources).decode()
    source = without_nulls(to_unstructured(_resolve_source(observed, requested)))
    source = {name: value for name, value in source.items() if name not in ("optional", "id", "branch")}
    contents = without_empty({field: source.pop(field) for field in ("indices", "featureStates")})
    contents |= {field: source.pop(field) for field in ("rename", "includeGlobalState") if field in source}
    if _restores_everything(observed, requested):
        # A new node creates system indices, from 8.18 also the security index. None of them holds anything to save.
        contents |= {"featureStates": [ALL_FEATURE_STATES], "skipSafetySnapshot": True}
    name = initial_restore_name(observed.meta)
    spec = {"clusterName": observed.key.name, "source": source, **contents}
    manifest = initial_restore_manifest(KIND.resource, observed.resource, observed.meta, spec, annotations)
    call = CreateRestore(name, manifest)
    return (Step(call, f"Creating ElasticsearchRestore {name} for spec.restoreFrom"),)


def selected_sources(observed: Observation, search: BackupSearch) -> RecoverySources:
    """Return what the search has selected. A second copy that the nodes cannot read counts only if it is the newest."""
    sources: list[RecordedSource] = []
    left_out = []
    for source in search.decision.sources:
        location = search.locations[source.destination]
        unsupported = unsupported_destination(observed, location.destination, writes=False)
        if sources and location.role == "copy" and unsupported is not None:
            left_out.append(f"Snapshots in {location.url}: {unsupported.message}")
        else:
            sources.append(RecordedSource(destination_id(location.destination), source.newest.prefix, source.until))
    ancestry = encode_ancestry(search.decision.ancestry) or ""
    return RecoverySources(tuple(sources), ancestry, tuple(dict.fromkeys(left_out)))


def _restores_everything(observed: Observation, requested: RestoreFrom) -> bool:
    supported = observed.version is not None and observed.version.has_feature_states
    is_plain = not requested.feature_states and requested.rename is None
    return supported and is_plain and set(requested.indices) <= {"*", "_all"}


def await_backup_search(observed: Observation) -> Plan | None:
    """Create nothing until it is known whether there is a backup, and whether to restore it."""
    if origin_is_unspecified(observed):
        return await_choice(observed.backup_search)
    requested = observed.hub.restore_from
    if requested is None or not search_decides(observed) or exists(observed):
        return None
    _require_support(observed, requested)
    return await_search(observed.backup_search) if observed.backup_search.results is None else None


def discard_search(observed: Observation) -> Plan | None:
    """Have the retry of a failed restore search again, because the fix may be to delete or add a repository."""
    if observed.initial_restore_phase != "Failed" or not is_closed(observed) or _asks_for_empty_start(observed):
        return None
    jobs = observed.backup_search.jobs.items()
    deletions = (Delete("batch/v1", "Job", observed.key.namespace, name, job.uid) for name, job in jobs)
    return Plan(tuple(Step(delete, "The restore of the search result has failed", quiet=True) for delete in deletions))


def _asks_for_empty_start(observed: Observation) -> bool:
    return observed.backup_search.request.empty is not None


def awaits_optional_restore(observed: Observation) -> bool:
    """Whether the cluster is still empty, although an optional restore has found a backup or may find one."""
    is_requested = not observed.hub.paused and data_origin(observed) == "requested"
    return is_requested and not observed.backup_search.found_nothing


def data_origin(observed: Observation) -> Origin:
    """Return where the cluster's data comes from."""
    requested = observed.hub.restore_from
    if origin_is_unspecified(observed):
        return "unspecified"
    searches = search_decides(observed) or observed.backup_search.checks_request
    if (record := initial_restore(observed)) is not None:
        if record.pending:
            has_failed = observed.initial_restore_phase == "Failed" and not _asks_for_empty_start(observed)
            return "requested" if searches and not has_failed else "undecided"
        if record.phase == "Skipped" and not observed.was_restored:
            return "empty"
    if record is not None or observed.was_restored or observed.takeover_record is not None:
        return "data"
    if requested is None or (exists(observed) and not observed.initial_restore_phase):
        return "empty"
    return "requested" if requested.optional else "undecided"


def _require_support(observed: Observation, requested: RestoreFrom) -> None:
    """Reject what the restore would fail on, while the spec can still be corrected."""
    version = parse_version(observed.hub.version)
    if version is None:
        return
    if {name.lower() for name in requested.feature_states} - {NO_FEATURE_STATES} and not version.has_feature_states:
        message = "spec.restoreFrom.featureStates needs Elasticsearch 7.12 or later; use spec.restoreFrom.indices"
        raise Refused("InvalidSpec", message, field="spec.restoreFrom.featureStates")


def _resolve_source(observed: Observation, requested: RestoreFrom) -> RestoreFrom:
    """Fill in the destination and cutoff time, so that the new cluster's own repository is never selected."""
    before = requested.before or (None if requested.key else observed.meta.creation_timestamp or None)
    if requested.snapshot_name is not None:
        return requested
    if requested.destination is not None or requested.cluster_name not in (None, observed.key.name):
        return replace(requested, before=before)
    destination = default_destination(observed.hub.snapshots)
    if destination is None:
        raise Refused(
            "InvalidSpec",
            "spec.restoreFrom.destination is required when the cluster has no schedule",
            field="spec.restoreFrom.destination",
        )
    return replace(requested, destination=destination, before=before)
