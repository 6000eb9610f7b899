"""Which clusters the edit of a class reaches, in the order of its waves."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import product

from msgspec.structs import replace

from common.cli.preview.diff import changes
from common.cli.preview.effects import submitted
from common.cli.preview.result import Preview
from common.control.key import Key
from common.control.operator import Operator, World
from common.engine.forecast.result import Forecast
from common.features.classes.admission import admitting
from common.features.classes.api import class_revision
from common.features.classes.waves.census import Census, Group
from common.features.classes.waves.changes import values_in_effect
from common.features.classes.waves.observe import observe_census
from common.features.classes.waves.summary import ClusterSummary
from common.kube.client import Client
from common.kube.codec import Codec
from common.kube.errors import NotFound
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind
from common.text import format_names

_TURNS = {
    Group.READY: "",
    Group.NOT_READY: ", after the healthy clusters",
    Group.CLOSED_WINDOW: ", once its maintenance window is open",
    Group.STOPPED: ", once it runs again",
    Group.LATE: ", after the clusters that are older than this rollout",
}
"""The groups that take the revision, in order."""
_NOT_NOW = "It is paused or cannot use its class now, so the effects of the revision are not known."
_HAVE_REVISION = (Group.UPDATED, Group.UNSETTLED, Group.REFUSING)
_LEFT_ALONE = {Group.UNAFFECTED: "Not changed by it", Group.SKIPPED: "Listed in spec.rollout.skip"}


async def namespaces_of_clusters(class_kind: Kind, name: str, client: Client) -> set[str]:
    """Return the namespaces that have a cluster of a class. Raises Forbidden."""
    namespaces = set()
    for kind in class_kind.spec.cluster_kinds:
        with suppress(NotFound):
            listing = await client.listing(kind.resource, None, Codec(CustomResource, partial(decode, kind)))
            for cluster in listing.items:
                if cluster.class_record is not None and cluster.class_record.name == name:
                    namespaces.add(cluster.metadata.namespace)
    return namespaces


async def assume_rollouts(
    operator: Operator, keys: Iterable[Key], world: World, *, from_files: bool = False
) -> dict[Key, Forecast]:
    """Give the clusters in the cache the current revisions of the classes among `keys`.

    Return each class with an overview, followed by the clusters that it reaches, in order. Clusters `from_files` start
    with that revision, and get the turn that they would have if they were running.
    """
    groups = (*_TURNS, *_HAVE_REVISION) if from_files else tuple(_TURNS)
    notes = {}
    for key in keys:
        cluster_class = submitted(world, key)
        if not cluster_class.kind.is_class or cluster_class.problem is not None:
            continue
        census = await observe_census(cluster_class, world)
        notes[key] = Forecast(messages=tuple(_overview(census, groups)))
        for wave, group in product(census.rollout.wave_names, groups):
            for cluster in census.members(wave, group):
                turn = f"Class {key.name} updates it in wave {wave}{_TURNS.get(group, '')}."
                unknown = () if await _assume_revision(operator, cluster_class, cluster, world) else (_NOT_NOW,)
                notes[cluster.key] = Forecast(messages=(turn, *_doubts(cluster)), unknown=unknown)
    return notes


def with_revision(preview: Preview, key: Key, before: World, after: World) -> Preview:
    """Add what the revision changes in a cluster."""
    old, new = (values_in_effect(submitted(world, key)) for world in (before, after))
    return replace(preview, changes=tuple(changes(old, new)))


async def _assume_revision(
    operator: Operator, cluster_class: CustomResource, cluster: ClusterSummary, world: World
) -> bool:
    """Return whether the cluster would take the revision if it were its turn now."""
    _cache(admitting(cluster_class, cluster.uid), world)
    await operator.classes.assume_record(cluster.key, world)
    _cache(cluster_class, world)
    record = submitted(world, cluster.key).class_record
    return record is not None and record.revision == class_revision(cluster_class.spec)


def _cache(cluster_class: CustomResource, world: World) -> None:
    store = world.custom[cluster_class.kind.key]
    store.discard("", cluster_class.metadata.name)
    store.put(cluster_class)


def _doubts(cluster: ClusterSummary) -> Iterator[str]:
    if cluster.namespace_labels is None:
        yield "The labels of its Namespace are not known, so its wave may be another."


def _overview(census: Census, groups: Sequence[Group]) -> Iterator[str]:
    waves = census.rollout.wave_names
    for wave in waves:
        if names := [cluster.name for cluster in census.members(wave, *groups)]:
            yield f"Wave {wave}, at most {census.rollout.concurrency(wave)} at once: {format_names(names)}."
    for group, text in _LEFT_ALONE.items():
        if names := [cluster.name for wave in waves for cluster in census.members(wave, group)]:
            yield f"{text}: {format_names(names)}."
