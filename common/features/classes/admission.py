"""Which revision of its class a cluster may take, according to the class's status. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.control.plan import Refused
from common.features.backups.one_time.restore import without_nulls
from common.features.classes.api import ClassSpec, class_revision
from common.features.classes.backups.api import ClassDestination, location_of
from common.features.classes.rollout import HALTED, RolloutStatus, State, Tracked, stored_rollout
from common.features.classes.waves.changes import changed_fields, leaves_a_location
from common.features.classes.waves.decision import admitted_uids, is_halted
from common.json_types import JsonDict
from common.resources.kind import CustomResource
from common.workload.manifests import decode_or_none, to_unstructured

MAX_FORMER_DESTINATIONS = 3


def admits(cluster_class: CustomResource[ClassSpec], cluster: CustomResource) -> bool:
    """Whether a cluster whose record has another revision of this valid class may take the current one.

    One that it does not change waits for the end of the rollout, or removing an override would bypass the waves.
    """
    rollout = stored_rollout(cluster_class)
    revision = class_revision(cluster_class.spec)
    if rollout.revision == revision and cluster.metadata.uid in admitted_uids(rollout):
        return True
    return rollout.stable_revision == revision and not changed_fields(cluster_class, cluster)


def admitting(cluster_class: CustomResource[ClassSpec], uid: str) -> CustomResource[ClassSpec]:
    """For a preview: return a valid class as it is when a cluster's turn has come."""
    revision = class_revision(cluster_class.spec)
    entry = Tracked(uid=uid, wave="", revision=revision, state=State.UPDATING, start_time="", since="")
    rollout = replace(stored_rollout(cluster_class), revision=revision, clusters=(entry,))
    return replace(cluster_class, status={**cluster_class.status, "rollout": to_unstructured(rollout)})


def for_new_clusters(cluster_class: CustomResource[ClassSpec]) -> CustomResource[ClassSpec]:
    """Return a valid class with its stable revision, or the same object if that is current. Raises Refused."""
    rollout = stored_rollout(cluster_class)
    spec = cluster_class.spec
    if not rollout.stable_revision and is_halted(rollout.clusters):
        subject = f"{cluster_class.kind.resource.kind} {cluster_class.metadata.name}"
        raise Refused(HALTED, f"{subject} has no revision that is known to work. Ask its owner to resume its rollout")
    is_unused = not (rollout.waves or rollout.clusters)  # any edit is then stable as soon as it is reconciled
    if is_unused or rollout.stable_revision in ("", class_revision(spec)):
        return cluster_class
    stable = msgspec.json.decode(cluster_class.status["stableSpec"], type=type(spec))
    return replace(cluster_class, spec=replace(spec, defaults=stable.defaults, backups=stable.backups))


def recovers_elsewhere(cluster_class: CustomResource[ClassSpec], cluster: CustomResource, revision: str) -> bool:
    """Whether a cluster with this revision of a valid class would miss its backups in a new Kubernetes cluster.

    Only the status of the class has the destinations of its other revisions.
    """
    try:
        return class_revision(cluster_class.spec) != revision and leaves_a_location(cluster_class, cluster)
    except Refused:
        return True


def stable_destination(cluster_class: CustomResource[ClassSpec]) -> ClassDestination | None:
    """Return the destination of the stable revision in the status, if it has one."""
    stored = (decode_or_none(cluster_class.status.get("stableSpec", ""), JsonDict) or {}).get("backups")
    return msgspec.convert(stored["destination"], ClassDestination) if stored else None


def stored_former_destinations(cluster_class: CustomResource[ClassSpec]) -> list[ClassDestination]:
    """Return the destinations that the status remembers of earlier stable revisions."""
    return msgspec.convert(cluster_class.status.get("formerDestinations", []), list[ClassDestination])


def former_destinations(cluster_class: CustomResource[ClassSpec], rollout: RolloutStatus) -> list[JsonDict]:
    """Return the list for the status, the latest first. A cluster that was paused or skipped stays behind."""
    former: list[JsonDict] = cluster_class.status.get("formerDestinations", [])
    stable = stable_destination(cluster_class)
    backups = cluster_class.spec.backups
    if rollout.stable_revision != rollout.revision or stable is None:
        return former
    if backups is not None and location_of(stable) == location_of(backups.destination):
        return former
    left = without_nulls(to_unstructured(stable))
    return [left, *(one for one in former if one != left)][:MAX_FORMER_DESTINATIONS]


def stable_spec(cluster_class: CustomResource[ClassSpec], rollout: RolloutStatus) -> str:
    """Return the content of the stable revision, for the status."""
    if rollout.stable_revision != rollout.revision:
        return str(cluster_class.status.get("stableSpec", ""))
    spec = cluster_class.spec
    return msgspec.json.encode({"defaults": spec.defaults, "backups": spec.backups}, order="sorted").decode()
