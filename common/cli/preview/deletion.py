"""What the deletion of one object does to the data and the backups of the live clusters."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from common.cli.preview.schedules import Change
from common.cli.preview.worlds import Worlds
from common.control.operator import World
from common.control.reconcile.bookkeeping import resource_key
from common.engine.forecast.result import DataLoss, Forecast
from common.features.backups.api import SnapshotSchedule, StorageLocation
from common.features.backups.location_records import locations_of, schedule_of
from common.features.classes.backups.platform_secrets import Purpose
from common.features.classes.observe_schedules import effective_schedules, schedule_kinds
from common.features.recoverability.assessment import assess
from common.keys import class_keys
from common.kube.resource import CRD, NAMESPACE, POD, PVC, SECRET, STATEFUL_SET, Resource
from common.resources.kind import CustomResource, Kind
from common.text import format_names

_CLASS = (
    "Its clusters keep their defaults and their backups. One that is created again, as after the loss of its "
    "namespace, waits until the class is back."
)
_SCHEDULE = (
    "Its schedule stops. While the server exists, the backups stay restorable with `triad restore`. Unless the "
    "schedule is suspended, they expire under its retention while another one runs."
)
_COPY = "Its second copy is left behind. It does not expire, and no recovery searches it."
_ROOT_KEY = "It is the root key of a class. Without it, the backups of a lost namespace cannot be decrypted"


def deletion_forecast(
    resource: Resource, namespace: str, name: str, change: Change, worlds: Sequence[Worlds]
) -> Forecast:
    """Return the effects. Those of a CRD, Namespace, Secret or PVC are empty if it concerns no cluster."""
    if resource == CRD:
        return _of_definition(name, worlds)
    namespace = name if resource == NAMESPACE else namespace
    for loaded in worlds:
        kinds = [kind for kind in loaded.before.kinds if kind.resource == resource]
        needed = {resource} if kinds else {kind.resource for kind in loaded.before.kinds if kind.classes is not None}
        if hidden := loaded.forbidden.get(namespace, set()) & (needed - {SECRET} | {PVC, POD, STATEFUL_SET}):
            names = ", ".join(sorted(one.qualified_name for one in hidden))
            return Forecast(
                unknown=(f"You may not list {names} in namespace {namespace}, so the effects are not known.",)
            )
        if kinds:
            return _of_resource(kinds[0], namespace, name, loaded.before)
    clusters = [(cluster, loaded.before) for loaded in worlds for cluster in _clusters(namespace, loaded.before)]
    if resource == NAMESPACE:
        forecasts = [_of_cluster(cluster, world, with_namespace=True) for cluster, world in clusters]
    else:
        forecasts = [_of_input(resource, name, cluster, change, world) for cluster, world in clusters]
    return Forecast(
        removed=tuple(pod for one in forecasts for pod in one.removed),
        data_loss=tuple(dict.fromkeys(loss for one in forecasts for loss in one.data_loss)),
        messages=tuple(message for one in forecasts for message in one.messages),
    )


def root_key_forecast(name: str, labels: Mapping[str, object]) -> Forecast | None:
    """Return the loss if a Secret is a root key. Its label decides, because backups outlive a class's revision."""
    is_root_key = labels.get(class_keys.CLASS_SECRET) == Purpose.ENCRYPTION
    return Forecast(data_loss=(DataLoss(SECRET.kind, name, _ROOT_KEY),)) if is_root_key else None


def _clusters(namespace: str, world: World) -> Iterator[CustomResource]:
    for kind in world.kinds:
        yield from world.custom[kind.key].of(namespace) if kind.is_cluster else ()


def _of_definition(name: str, worlds: Sequence[Worlds]) -> Forecast:
    """The resources are not listed: a tool may delete the CRD long after the plan, and in namespaces it cannot see."""
    for world in (loaded.before for loaded in worlds):
        for kind in (kind for kind in world.kinds if kind.resource.qualified_name == name):
            deleted = f"Kubernetes deletes every {kind.resource.kind} with it"
            if kind.is_cluster:
                why = f"{deleted}, and each volume that is not retained"
            elif kind in schedule_kinds(world):
                why = f"{deleted}, so their backups stop"
            else:
                return Forecast(messages=(f"{deleted}.",))
            return Forecast(data_loss=(DataLoss(CRD.kind, name, why),))
    return Forecast()


def _of_resource(kind: Kind, namespace: str, name: str, world: World) -> Forecast:
    if kind.is_class:
        return Forecast(messages=(_CLASS,))
    found = world.custom[kind.key].get(namespace, name)
    if found is not None and kind.is_cluster:
        return _of_cluster(found, world, with_namespace=False)
    if found is not None and kind.family == "snapshot":
        if getattr(found.spec, "schedule", None) is None:
            return Forecast(messages=("Its backups stay, and no longer expire.",))
        return Forecast(messages=(_SCHEDULE, *([_COPY] if found.spec.copy else [])))
    return Forecast()


def _of_cluster(cluster: CustomResource, world: World, *, with_namespace: bool) -> Forecast:
    """Kubernetes deletes a PVC that has an owner, which is how `whenDeleted: Delete` is carried out."""
    key = resource_key(cluster)
    subject = _subject(cluster)
    pods = [pod.metadata for pod in world.owned(key, POD)]
    members = [pod.name for pod in pods if any(owner.kind == STATEFUL_SET.kind for owner in pod.owner_references)]
    pvcs = [pvc.metadata for pvc in world.owned(key, PVC)]
    cause = "its namespace" if with_namespace else f"{subject}. To keep it, first set whenDeleted: Retain"
    lost = [pvc.name for pvc in pvcs if with_namespace or pvc.owner_references]
    losses = [DataLoss(PVC.kind, name, f"It is deleted with {cause}") for name in lost]
    if not pvcs:
        losses += (DataLoss(POD.kind, pod, f"{subject} has no PVC for its data") for pod in members)
    messages = list(_backup_notes(cluster, world))
    if kept := [pvc.name for pvc in pvcs if pvc.name not in lost]:
        messages.insert(0, f"These PVCs stay, and restoring the manifest brings their data back: {format_names(kept)}.")
    return Forecast(removed=tuple(members), data_loss=tuple(losses), messages=tuple(messages))


def _backup_notes(cluster: CustomResource, world: World) -> Iterator[str]:
    subject = _subject(cluster)
    schedules = effective_schedules(cluster, world)
    if not schedules and cluster.kind.isolate_copy is not None:
        yield f"{subject} has no schedule of backups."
    for schedule in schedules:
        stops = f"Schedule {schedule.spec.name} of {subject} stops"
        url = schedule.spec.destination.url()
        assessment = assess(schedule.evidence, world.now, is_current=False)
        if (loss := assessment.loss) is None or assessment.doubt:
            yield f"{stops}. It has no backup in {url} that a recovery can rely on."
        else:
            yield f"{stops}. Its backups up to {loss.recovery_point} stay in {url}, and no longer expire."


def _of_input(resource: Resource, name: str, cluster: CustomResource, change: Change, world: World) -> Forecast:
    """Return what a cluster loses with a Secret or a PVC."""
    subject = _subject(cluster)
    losses = []
    messages = []
    if resource == PVC and any(pvc.metadata.name == name for pvc in world.owned(resource_key(cluster), PVC)):
        losses.append(DataLoss(PVC.kind, name, f"It has data of {subject}"))
    left = change.left_schedules(cluster, world)
    current = [one.spec for one in effective_schedules(cluster, world) if one.spec not in left]
    former = [replace(schedule_of(one), copy=None) for one in locations_of(cluster) if one.state != "Current"]
    in_use = {place.secret_name for schedule in current for place in _places(schedule)}
    for schedule in (*current, *left, *former):
        is_former = schedule not in current
        backups = f"{'earlier ' if is_former else ''}backups of schedule {schedule.name} of {subject}"
        encryption = schedule.destination.client_encryption
        if resource == SECRET and encryption is not None and encryption.secret_name == name:
            losses.append(DataLoss(SECRET.kind, name, f"It has the keys that decrypt the {backups}"))
        for place in _places(schedule):
            if resource == PVC and place.volume is not None and place.name == name:
                losses.append(DataLoss(PVC.kind, name, f"It has the {backups}"))
            if resource == SECRET and place.secret_name == name:
                if name not in in_use:
                    losses.append(DataLoss(SECRET.kind, name, f"The {backups} cannot be read without it"))
                elif not is_former:
                    messages.append(f"The {backups} fail without it, unless the schedule names another Secret.")
    return Forecast(data_loss=tuple(losses), messages=tuple(messages))


def _places(schedule: SnapshotSchedule) -> list[StorageLocation]:
    return [schedule.destination, *([schedule.copy.destination] if schedule.copy else [])]


def _subject(cluster: CustomResource) -> str:
    return f"{cluster.kind.resource.kind} {cluster.metadata.name}"
