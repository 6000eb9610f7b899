"""Reads the signs that a new cluster belongs to a default class that it does not get, or not yet."""

from functools import partial

from msgspec.structs import replace

from common.control.errors.failures import failure_of
from common.control.operator import World
from common.features.classes.admission import stable_destination, stored_former_destinations
from common.features.classes.backups.grant import Grant
from common.features.classes.backups.platform_secrets import SECRET_MISSING, PlatformSecrets
from common.features.classes.choice import CLASS_WAIT_SECONDS, ClassObservation, relies_on_class, unselecting_defaults
from common.features.classes.observe_revisions import holds_backups
from common.kube.errors import ApiError
from common.kube.lookup import Lookup, LookupForbidden
from common.resources.kind import CustomResource
from common.storage.failure import Failure
from common.text import epoch
lazy from common.features.classes.backups.credentials import read_source
lazy from common.features.classes.backups.folder import NamespaceFolder
lazy from common.features.classes.backups.retirement import current_history

INSTALLATION_SECONDS = 3600.0
"""For this long after a Secret for a class was created, that class is expected."""


async def with_signs_of_class(observed: ClassObservation, world: World, lookup: Lookup) -> ClassObservation:
    """Complete the observation of a new cluster that names no class."""
    cluster = observed.cluster
    histories = {}
    for cluster_class in unselecting_defaults(observed):
        if (backups := cluster_class.spec.backups) is not None:
            name = cluster_class.metadata.name
            read = partial(_history, Grant.of(backups, cluster), cluster_class, cluster, world, lookup)
            key = f"history of {cluster.metadata.uid} in {name}"
            histories[name] = await lookup.derived(cluster.kind.resource, cluster.metadata.namespace, key, read)
    expects_class = await _expects_class(observed, PlatformSecrets(lookup), world.now)
    return replace(observed, histories=histories, expects_class=expects_class)


async def _history(
    grant: Grant, cluster_class: CustomResource, cluster: CustomResource, world: World, lookup: Lookup
) -> str:
    """The cluster may have been lost before the class's present destination had reached it."""
    if found := await _history_in_destination(grant, world, lookup):
        return found
    for place in filter(None, (stable_destination(cluster_class), *stored_former_destinations(cluster_class))):
        if place != grant.backups.destination and await holds_backups(grant, place, cluster, world, lookup):
            return f"{grant.folder_url(place)} has backups of this cluster"
    return ""


async def _history_in_destination(grant: Grant, world: World, lookup: Lookup) -> str:
    """An unreadable folder is not an empty one. But a namespace for which no Secret is provided has no folder."""
    place = grant.backups.destination
    destination = grant.destination(place)
    url = destination.url(destination.prefix or "")
    try:
        history = await current_history(grant.backups, grant.namespace, grant.application, grant.name, world, lookup)
        source = await read_source(place, grant.namespace, PlatformSecrets(lookup))
        folder = NamespaceFolder(history.grant, place, source, lookup, world.open_records)
        has_history = not history.is_retired and await folder.has_history()
    except (Failure, ApiError, LookupForbidden) as error:
        cause = error if isinstance(error, Failure) else failure_of(error)
        if cause.reason == SECRET_MISSING and place.namespace_secrets is not None:
            return ""
        return f"{url} may have backups of this cluster, and cannot be read ({cause.message.rstrip('.')})"
    return f"{folder.url} has backups of this cluster" if has_history else ""


async def _expects_class(observed: ClassObservation, secrets: PlatformSecrets, now: float) -> bool:
    """An installation without classes has no such Secrets, so its clusters do not wait."""
    cluster = observed.cluster
    if now - epoch(cluster.metadata.creation_timestamp) >= CLASS_WAIT_SECONDS or not relies_on_class(cluster):
        return False
    if any(one.problem is None and one.spec.default and one.spec.backups for one in (observed.classes or {}).values()):
        return False
    return now - await secrets.last_offered() < INSTALLATION_SECONDS
