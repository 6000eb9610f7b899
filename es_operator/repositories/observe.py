"""Observes the destinations that a cluster's nodes have to reach, and the CAs in their Secrets."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import BackupVolume, Destination, Key, Kind, World
from common.sdk.backups import FINAL_PHASES, default_destination, jobs_with_pods, observe_volumes, with_destinations
from common.sdk.recovery import source_secret
from common.sdk.workload import DIGEST_LENGTH
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.snapshots import RestoreSource
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import find_cluster, key_source_versions
from es_operator.repositories.needs import recorded_access
from es_operator.repositories.observation import (
    CA_KEY,
    PROBE_APPLICATION,
    PROBED_CLAIM,
    RepositoryObservation,
    has_only_ca,
    parse_key_source,
)
from es_operator.restore.initial_observation import is_closed


async def with_repositories(observed: Observation, world: World) -> Observation:
    """Add the destinations of unfinished snapshots and restores, and read every destination's Secret."""
    requested = tuple(to for to in _requested(observed, world) if to is not None)
    scheduled = [schedule.destination for schedule in observed.hub.snapshots]
    recorded = recorded_access((*observed.workloads, *observed.pods))
    observed = replace(observed, s3_secrets=observed.s3_secrets | _source_key_versions(observed, world))
    if not (scheduled or requested or recorded):
        return observed
    names = {to.secret_name for to in (*scheduled, *requested) if to.secret_name and to.provider == "s3"}
    names.update(name for access in recorded_access(observed.workloads) for name in access.cas)
    mounted = (Destination(volume=BackupVolume(claim_name=claim)) for access in recorded for claim in access.volumes)
    read = {name: await world.secret(observed.key.namespace, name) for name in sorted(names)}
    secrets = {name: secret.data for name, secret in read.items() if secret is not None}
    found = RepositoryObservation(
        requested=requested,
        cas={name: _digest(data.get(CA_KEY)) for name, data in secrets.items()},
        only_ca=frozenset(name for name, data in secrets.items() if has_only_ca(data)),
        volumes=await observe_volumes(observed.key.namespace, (*scheduled, *requested, *mounted), world),
        probed=frozenset(_probed_claims(observed.key, world)),
    )
    # Only the cluster's reconcile asks the nodes for these plugins, so it also adds the keys that others request.
    sources = key_source_versions(observed.key, (to for to in requested if to.provider != "s3"), world)
    snapshots = await with_destinations(observed.snapshots, observed.key.namespace, scheduled, world)
    return replace(observed, s3=found, snapshots=snapshots, s3_secrets=observed.s3_secrets | sources)


def _source_key_versions(observed: Observation, world: World) -> dict[str, str]:
    """The operator renews and withdraws the credentials for another namespace, and the keystore has to follow."""
    cluster = world.resource(observed.key)
    if cluster is None or observed.keystore is None:
        return {}
    name = source_secret(cluster)
    origins = [origin for origin in observed.keystore.origins if parse_key_source(origin).secret == name]
    secret = world.find_secret(observed.key.namespace, name) if origins else None
    return {} if secret is None else dict.fromkeys(origins, secret.metadata.resource_version)


def _probed_claims(key: Key, world: World) -> Iterator[str]:
    for job, _ in jobs_with_pods(key, world, PROBE_APPLICATION):
        if job.end is not None and job.end.type == "Complete":
            yield job.metadata.annotations.get(PROBED_CLAIM, "")


def _digest(certificates: bytes | None) -> str:
    return hashlib.sha256(certificates).hexdigest()[:DIGEST_LENGTH] if certificates else ""


def _requested(observed: Observation, world: World) -> Iterator[Destination | None]:
    namespace = observed.key.namespace
    name = observed.key.name
    reads_source = not observed.backup_search.overrules_source and (not observed.cluster_uuid or is_closed(observed))
    if observed.hub.restore_from is not None and reads_source:
        yield _source_destination(observed.hub.restore_from, namespace, name, world)
    if is_closed(observed):
        yield from (found.location.destination for found in observed.backup_search.results or ())
    if (refresh := observed.backup_search.refresh) is not None:  # from the start, so that no refresh restarts a node
        yield from (location.destination for location in refresh.locations.values())
    for restore in _unfinished(v1_restore.KIND, namespace, name, world):
        yield _source_destination(restore.source, namespace, name, world)
    for snapshot in _unfinished(v1_snapshot.KIND, namespace, name, world):
        yield snapshot.destination


def _unfinished[SpecT](kind: Kind[SpecT], namespace: str, cluster: str, world: World) -> list[SpecT]:
    """Return the specs for this cluster, oldest first, so that a later one does not change the nodes' identity."""
    ordered = sorted(world.runs(kind, namespace, cluster), key=lambda resource: resource.metadata.creation_timestamp)
    return [resource.spec for resource in ordered if resource.status.get("phase") not in FINAL_PHASES]


def _source_destination(source: RestoreSource, namespace: str, target: str, world: World) -> Destination | None:
    named = source.destination
    cluster = source.cluster_name or target
    if source.snapshot_name is not None:
        snapshot = world.custom[v1_snapshot.KIND.key].get(namespace, source.snapshot_name)
        if snapshot is None or snapshot.spec is None:
            return None
        named = snapshot.spec.destination
        cluster = snapshot.spec.cluster_name
    found = find_cluster(world, namespace, cluster) if named is None else None
    return default_destination(found[1].hub.snapshots) if found is not None and found[1].spec is not None else named
