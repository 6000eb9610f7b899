"""Which revision of its class a cluster may take, according to the class's status. Pure."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.control.plan import Refused
from common.features.classes.api import ClassSpec, class_revision
from common.features.classes.rollout import HALTED, RolloutStatus, State, Tracked, stored_rollout
from common.features.classes.waves.changes import changed_fields, leaves_a_location
from common.features.classes.waves.decision import admitted_uids, is_halted
from common.resources.kind import CustomResource
from common.workload.manifests import to_unstructured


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
    """Whether a cluster with this revision of a valid class would miss its backups if it were created again."""
    try:
        stable = for_new_clusters(cluster_class)
        return class_revision(stable.spec) != revision and leaves_a_location(stable, cluster)
    except Refused:
        return True


def stable_spec(cluster_class: CustomResource[ClassSpec], rollout: RolloutStatus) -> str:
    """Return the content of the stable revision, for the status."""
    if rollout.stable_revision != rollout.revision:
        return str(cluster_class.status.get("stableSpec", ""))
    spec = cluster_class.spec
    return msgspec.json.encode({"defaults": spec.defaults, "backups": spec.backups}, order="sorted").decode()
