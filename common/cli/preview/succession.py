"""What a new cluster would get from the live one that it names as its predecessor, once that is deleted."""

import json
from collections.abc import Sequence
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from common.cli.applications import applications_for
from common.cli.features.application import Application
from common.cli.features.cluster import Cluster
from common.cli.preview.dry_run import Outcome
from common.cli.preview.result import Preview
from common.cli.preview.worlds import Overlay, load_worlds
from common.cli.session import Session
from common.cli.status.liveness import Leases
from common.control.key import Key
from common.control.operator import World
from common.control.reconcile.bookkeeping import resource_key
from common.features.backups.api import Destination
from common.features.backups.job_settings import JobSettings
from common.features.backups.location_records import ClusterName, locations_of, schedule_of
from common.features.backups.locations.history import copies_of
from common.features.backups.one_time.restore import without_nulls
from common.features.backups.recovery.consent import readers_of
from common.features.backups.recovery.named_cluster import SourceAccess, source_secret
from common.features.backups.recovery.observe import observe_search, schedule_locations
from common.features.backups.recovery.search import BackupSearch, Location
from common.features.backups.schedules.observed_copies import CopyPod
from common.features.backups.workloads.arguments import key_prefix
from common.features.classes.backups.credentials import read_reader_source
from common.features.classes.backups.grant import Grant, recorded_grant, sharing_sentence, writes_to_class
from common.features.classes.backups.platform_secrets import PlatformSecrets
from common.features.classes.observe_schedules import effective_schedules, schedule_kinds
from common.features.classes.schedules import EffectiveSchedule
from common.features.recoverability.assessment import assess
from common.features.recoverability.condition import snapshot_resource
from common.features.recoverability.evidence import BACKUP_ACCESS, Evidence, read_evidence
from common.features.recoverability.loss import Loss
from common.keys import class_keys, user_keys
from common.kube.client import Client
from common.kube.errors import Forbidden
from common.kube.lookup import LookupForbidden
from common.kube.resource import POD, PVC, SECRET
from common.resources.kind import CustomResource, Kind
from common.storage.failure import Failure
from common.text import format_names
from common.workload.installation import installation_namespace
from common.workload.manifests import owner_reference, to_unstructured

_NO_POD = CopyPod("", {}, {}, JobSettings())
"""A plan runs no Job."""


class Succession(NamedTuple):
    """The default is that of a predecessor without a known backup."""

    obstacle: str = ""
    """Why the successor would wait forever, and the remedy."""
    retained_pvcs: tuple[str, ...] = ()
    """Those of an earlier cluster with the successor's name. They take precedence over any backup."""
    loss: Loss | None = None
    """What the backups that the successor finds are missing."""
    snapshot: str = ""
    """The manifest of a snapshot that it would find."""
    volumes: frozenset[tuple[str, str]] = frozenset()
    """The kinds and names of the objects that hold the predecessor's data."""
    notes: tuple[str, ...] = ()


def missing_consent(old: Preview, namespace: str) -> str:
    """Return the obstacle of a move whose source does not share its backups with a namespace."""
    return (
        f"It would wait for the backups of {old}, which does not share them with namespace {namespace}. Apply the "
        f"annotation {user_keys.SHARE_BACKUPS_WITH}={namespace} to that cluster first, and delete it in a later change"
    )


async def read_succession(
    old: Preview, new: Preview, kind: Kind, outcomes: Sequence[Outcome], session: Session
) -> Succession | None:
    """Return None unless both clusters can be read. `outcomes` are those of the whole change."""
    (application,) = applications_for([old])
    key = Key(kind.key, new.namespace, new.name)
    async with Client(session.access) as client, Overlay(session.access, outcomes) as overlay:
        worlds = await load_worlds(application.operator(), client, overlay, sorted({old.namespace, new.namespace}))
        before, after = worlds.before, worlds.after
        after.custom[kind.key].discard(old.namespace, old.name)
        await application.operator().classes.assume_record(key, after)
        predecessor = before.custom[kind.key].get(old.namespace, old.name)
        successor = after.custom[kind.key].get(new.namespace, new.name)
        if predecessor is None or successor is None or None in (predecessor.spec, successor.spec):
            return None
        grant = _shared_grant(predecessor, after) if old.namespace != new.namespace else None
        access = Succession() if grant is None else await _check_access(old, predecessor, new.namespace, grant, after)
    search = _search(successor, predecessor, grant, after)
    if search.inherits_data and (pvcs := after.owned(key, PVC)):
        return Succession(retained_pvcs=tuple(pvc.metadata.name for pvc in pvcs))
    if access.obstacle:
        return access
    searched = [location for location in search.locations.values() if location.is_named]
    if obstacle := _searches_elsewhere(old, predecessor, searched, new.namespace, before):
        return Succession(obstacle=obstacle)
    schedules = effective_schedules(predecessor, before)
    found = [one for one in schedules if _is_read(one.spec.destination, predecessor, searched, new.namespace)]
    if not found:
        return access
    evidence = _evidence(predecessor, found, schedules, before)
    assessment = assess(evidence, before.now, is_current=_has_operator(old, application, kind, session))
    is_reliable = assessment.loss is not None and not (assessment.doubt or assessment.loss.omitted)
    owner = resource_key(predecessor)
    return access._replace(
        loss=assessment.loss if is_reliable else None,
        snapshot=_snapshot_manifest(old, application, found[0], schedules[0], before.now),
        volumes=frozenset((one.kind, item.metadata.name) for one in (PVC, POD) for item in before.owned(owner, one)),
    )


def _shared_grant(predecessor: CustomResource, world: World) -> Grant | None:
    """The backups of a deleted cluster are searched where its class has its destination then."""
    record = predecessor.class_record
    if record is None or not writes_to_class(predecessor):
        return None
    classes = (world.custom[kind.key].get("", record.name) for kind in world.kinds if kind.is_class)
    backups = next((one.spec.backups for one in classes if one is not None and one.spec is not None), None)
    return recorded_grant(predecessor) if backups is None else Grant.of(backups, predecessor)


async def _check_access(
    old: Preview, predecessor: CustomResource, reader: str, grant: Grant, world: World
) -> Succession:
    """Return what keeps another namespace from getting credentials for the folder of a class."""
    readers = readers_of(predecessor)
    if reader not in readers:
        return Succession(obstacle=missing_consent(old, reader))
    if sharing_sentence(readers) not in predecessor.condition(BACKUP_ACCESS).get("message", "").split(". "):
        return Succession(
            obstacle=f"It would wait for the backups of {old}, whose consent is not recorded in the storage yet. "
            f"Delete that cluster only once its condition {BACKUP_ACCESS} lists namespace {reader}"
        )
    place = grant.backups.destination
    if place.namespace_secrets is None:
        return Succession()
    unchecked = Succession(notes=(f"It was not checked whether {old} has read-only credentials for other namespaces.",))
    namespace = installation_namespace(predecessor.metadata.annotations, predecessor.metadata.uid)
    if not namespace or world.lookup is None:
        return unchecked
    try:
        await read_reader_source(place, old.namespace, PlatformSecrets(world.lookup, namespace))
    except Forbidden, LookupForbidden:
        return unchecked
    except Failure as failure:
        return Succession(
            obstacle=f"It would wait for read-only credentials for the backups of {old}. {failure.message}. "
            "Have the platform team provide it first"
        )
    return Succession()


def _search(successor: CustomResource, predecessor: CustomResource, grant: Grant | None, world: World) -> BackupSearch:
    """Observe the search as the operator does, once it has decided about the access to another namespace."""
    key = resource_key(successor)
    destination = None if grant is None else grant.destination(grant.backups.destination)
    access = SourceAccess(source=str(ClusterName.of(predecessor)), destination=destination)
    metadata = {
        "name": source_secret(successor),
        "namespace": key.namespace,
        "ownerReferences": [owner_reference(successor.kind.resource, successor.metadata)],
        "annotations": {class_keys.SOURCE_ACCESS: msgspec.json.encode(access).decode()},
    }
    for resource, store in world.stores.items():
        if resource.plural == SECRET.plural and store.decode is not None:
            store.discard(key.namespace, source_secret(successor))
            store.put(store.decode(msgspec.json.encode({"metadata": metadata})))
    own = schedule_locations(key, (one.spec for one in effective_schedules(successor, world)), _NO_POD)
    return observe_search(key, successor, world, own, pod=lambda: _NO_POD)


def _address(destination: Destination, cluster: CustomResource) -> tuple[str, str]:
    return destination.address(key_prefix(destination, cluster.metadata.namespace, cluster.metadata.name))


def _is_read(destination: Destination, predecessor: CustomResource, searched: Sequence[Location], reader: str) -> bool:
    """Whether the search can read a destination of the predecessor. No other namespace can mount its PVC."""
    if destination.volume is not None and reader != predecessor.metadata.namespace:
        return False
    address = _address(destination, predecessor)
    same = (one.destination for one in searched if one.destination.address(one.prefix) == address)
    return any(one.client_encryption is not None or destination.client_encryption is None for one in same)


def _searches_elsewhere(
    old: Preview, predecessor: CustomResource, searched: Sequence[Location], reader: str, world: World
) -> str:
    current = [one.spec for one in effective_schedules(predecessor, world)]
    stored = (*current, *copies_of(current), *map(schedule_of, locations_of(predecessor)))
    if not current or any(_is_read(one.destination, predecessor, searched, reader) for one in stored):
        return ""
    urls = dict.fromkeys(one.destination.url(ClusterName.of(predecessor).prefix(one)) for one in current)
    ending = "its name" if reader == old.namespace else "its namespace and name"
    return (
        f"It would wait, because it does not read the backups of {old} in {format_names(list(urls))}. Give it the "
        f"same class, or a schedule with the same destination and keys, and a prefix that ends in {ending}. Change "
        "the class or the destination in a separate change"
    )


def _evidence(
    cluster: CustomResource, found: Sequence[EffectiveSchedule], schedules: Sequence[EffectiveSchedule], world: World
) -> Evidence:
    """Return what is known about the backups in the locations of the `found` schedules, including those on demand."""
    meta = cluster.metadata
    addresses = {_address(one.spec.destination, cluster) for one in found}

    def is_found(run: CustomResource) -> bool:
        return _address(snapshot_resource(run).destination or schedules[0].spec.destination, cluster) in addresses

    kinds = (kind for kind in world.kinds if kind.family == "snapshot")
    runs = (run for kind in kinds for run in world.runs(kind, meta.namespace, meta.name))
    evidence = read_evidence(
        cluster.status,
        uid=meta.uid,
        created=meta.creation_timestamp,
        annotations=meta.annotations,
        is_copy=False,
        snapshot_resources=[snapshot_resource(run) for run in runs if is_found(run)],
        has_separate_schedules=bool(schedule_kinds(world)),
    )
    others = {one.spec.name for one in schedules} - {one.spec.name for one in found}
    return replace(evidence, schedules=tuple(one for one in evidence.schedules if one.name not in others))


def _has_operator(old: Preview, application: Application, kind: Kind, session: Session) -> bool:
    """Without one, the status does not show whether a continuous backup still keeps up."""
    live = session.api.get(kind.resource, old.namespace, old.name)
    cluster_kind = next(one for one in application.clusters if one.resource == kind.resource)
    return live is not None and Leases(session.api).state(Cluster(application, cluster_kind, live)) != "Down"


def _snapshot_manifest(
    old: Preview, application: Application, schedule: EffectiveSchedule, first: EffectiveSchedule, now: float
) -> str:
    spec: dict[str, object] = {application.cluster_field: old.name}
    if application.snapshots_have_schedules or schedule is not first:
        spec["destination"] = without_nulls(to_unstructured(schedule.spec.destination))
    resource = application.snapshot
    metadata = {"name": f"last-{int(now)}", "namespace": old.namespace}
    return json.dumps({"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, "spec": spec})
