"""Finds the destinations of a class's other revisions in which a new cluster has backups.

A lost cluster does not know how far the rollout of a new destination had come. Its search reads all of them.
"""

from functools import partial

import msgspec
from msgspec.structs import replace

from common.control.operator import World
from common.features.backups.api import Destination
from common.features.backups.one_time.restore import without_nulls
from common.features.backups.recovery.restore_from import read_request, restore_fields
from common.features.classes.admission import stable_destination, stored_former_destinations
from common.features.classes.backups.api import ClassDestination, location_of
from common.features.classes.backups.grant import Grant, RecordedBackups
from common.features.classes.backups.platform_secrets import SECRET_MISSING, PlatformSecrets
from common.features.classes.rollout import stored_rollout
from common.features.classes.waves.decision import is_halted
from common.kube.errors import ApiError
from common.kube.lookup import Lookup, LookupForbidden
from common.resources.class_record import ClassRecord
from common.resources.kind import CustomResource
from common.storage.failure import BUCKET_MISSING, Failure
from common.workload.manifests import json_digest, to_unstructured
lazy from common.features.classes.backups.credentials import read_source
lazy from common.features.classes.backups.folder import NamespaceFolder


async def with_other_revisions(
    record: ClassRecord, cluster_class: CustomResource, cluster: CustomResource, world: World, lookup: Lookup
) -> ClassRecord:
    """Add those destinations to the record of a cluster that has no data yet, and the access to them."""
    backups = msgspec.convert(record.backups, RecordedBackups)
    grant = Grant.of(backups, cluster)

    async def holds(place: ClassDestination) -> bool | None:
        key = f"backups of {cluster.metadata.uid} in {json_digest([place, grant.generation])}"
        read = partial(holds_backups, grant, place, cluster, world, lookup)
        return await lookup.derived(cluster.kind.resource, grant.namespace, key, read)

    current = cluster_class.spec.backups and cluster_class.spec.backups.destination
    recent = _others(grant, stable_destination(cluster_class), current)
    former = _others(grant, *stored_former_destinations(cluster_class))
    # A destination that halts a rollout, or that the class has left, must not keep every new cluster from starting.
    waits = not is_halted(stored_rollout(cluster_class).clusters)
    places = [one for one in recent if (found := await holds(one)) or (found is None and waits)]
    if former and not places and not await holds(backups.destination):
        places = [one for one in former if await holds(one)]
    searched = [without_nulls(to_unstructured(_readable(grant, place))) for place in places]
    if searched == record.searched:
        return record
    backups = replace(backups, earlier_destinations=tuple(dict.fromkeys((*backups.earlier_destinations, *places))))
    return replace(record, searched=searched, backups=to_unstructured(backups))


def _others(grant: Grant, *places: ClassDestination | None) -> list[ClassDestination]:
    own = {location_of(place) for place in grant.places}
    return list({location_of(one): one for one in places if one is not None and location_of(one) not in own}.values())


def _readable(grant: Grant, place: ClassDestination) -> Destination:
    keys = grant.destination(grant.backups.destination).client_encryption
    return replace(grant.destination(place), client_encryption=keys)


async def holds_backups(
    grant: Grant, place: ClassDestination, cluster: CustomResource, world: World, lookup: Lookup
) -> bool | None:
    """Whether it has anything of the cluster, or of the neighbor that it starts from; None if that is not known."""
    named = read_request(restore_fields(cluster), cluster.metadata).named_cluster
    names = [grant.name, named] if named and "/" not in named else [grant.name]
    try:
        source = await read_source(place, grant.namespace, PlatformSecrets(lookup))
        folder = NamespaceFolder(grant, place, source, lookup, world.open_records)
        return any([await folder.of(replace(grant, name=name)).has_history() for name in names])
    except Failure as failure:
        is_absent = failure.reason == BUCKET_MISSING or (failure.reason == SECRET_MISSING and place.sts is None)
        return False if is_absent else None
    except ApiError, LookupForbidden:
        return None
