"""Finds the backups of the cluster that `predecessor` or `clone` names.

The operator grants access to those in the folder of another namespace, and describes it on the Secret. Any others are
beside the cluster's own, where its own credentials decide what it can read.
"""

from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.features.backups.api import Destination
from common.features.backups.recovery.consent import not_shared, readers_of
from common.features.backups.recovery.progress import of_other_revisions
from common.features.backups.recovery.search import Location, NamedSource
from common.features.backups.schedules.observed_copies import CopyPod
from common.keys import class_keys
from common.kube.resource import POD
from common.resources.kind import CustomResource
from common.workload.manifests import decode_or_none
from common.workload.restore_from import split_reference


class SourceAccess(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """The annotation on the Secret. Without a destination or a problem, no class has backups of the source."""

    source: str
    destination: Destination | None = None
    problem: str = ""


def source_secret(cluster: CustomResource) -> str:
    """Return the name of the Secret with which a cluster reads the backups of another namespace."""
    return f"{cluster.metadata.name}-{cluster.kind.singular.removesuffix('cluster')}-backup-source"


def recorded_access(cluster: CustomResource, world: World) -> SourceAccess | None:
    """Return what the operator has last decided about that Secret."""
    secret = world.find_secret(cluster.metadata.namespace, source_secret(cluster))
    if secret is None or all(owner.uid != cluster.metadata.uid for owner in secret.metadata.owner_references):
        return None
    return decode_or_none(secret.metadata.annotations.get(class_keys.SOURCE_ACCESS, ""), SourceAccess)


def granted_destinations(cluster: CustomResource, world: World) -> list[Destination]:
    """Return the destinations that a cluster can read now, although none of its schedules has them."""
    access = recorded_access(cluster, world)
    shared = [] if access is None or access.destination is None else [access.destination]
    return [*shared, *of_other_revisions(cluster)]


def observe_named_cluster(
    key: Key, cluster: CustomResource, reference: str, world: World, own: Sequence[Location], pod: Callable[[], CopyPod]
) -> tuple[NamedSource, list[Location]]:
    """Return the state of the named cluster, and where its backups are."""
    namespace, name = split_reference(reference, key.namespace)
    other = Key(key.kind, namespace, name)
    if other == key:
        return NamedSource(problem=f"{reference} is this cluster itself. Name another one"), []
    resource = world.custom[key.kind].get(namespace, name)
    # The pods of a deleted cluster can still store its last writes.
    exists = resource is not None or any(pod.status.phase == "Running" for pod in world.owned(other, POD))
    named = NamedSource(uid="" if resource is None else resource.metadata.uid, exists=exists)
    beside = list(_beside(own, key, other))
    if namespace == key.namespace:
        problem = f"This cluster needs a schedule with the destination of {name}, and a prefix that ends in its name"
        return (named if beside else replace(named, problem=problem)), beside
    if not (world.offline or world.knows(cluster.kind, namespace)):
        return NamedSource(problem=f"The operator does not manage namespace {namespace}"), []
    refused = NamedSource(problem=not_shared(reference, key.namespace))
    if resource is not None and key.namespace not in readers_of(resource):
        return refused, []
    if any(kind.is_class for kind in world.kinds):
        access = recorded_access(cluster, world)
        if access is None or access.source != reference:
            return replace(named, is_pending=True), []
        if access.problem:
            return NamedSource(problem=access.problem), []
        if (to := access.destination) is not None:
            jobs = pod()
            return named, [
                Location("", to, to.prefix or "", jobs.labels, jobs.pod_template, jobs.settings, is_named=True)
            ]
    if resource is not None and not beside:
        problem = (
            f"No class stores the backups of {reference}, so this cluster needs a schedule with the same destination, "
            "credentials that can read them, and a prefix that ends in its namespace and name"
        )
        return replace(named, problem=problem), []
    return (named if beside else refused), beside


def _beside(own: Sequence[Location], key: Key, other: Key) -> Iterator[Location]:
    """Yield where the same schedules would have their backups under the other name."""
    is_neighbor = other.namespace == key.namespace
    ours = key.name if is_neighbor else f"{key.namespace}/{key.name}"
    theirs = other.name if is_neighbor else f"{other.namespace}/{other.name}"
    for location in own:
        if f"/{location.prefix}".endswith(f"/{ours}"):
            yield replace(location, prefix=location.prefix.removesuffix(ours) + theirs, is_named=True)
