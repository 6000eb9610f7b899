"""ElasticsearchRestore: one Job that puts indices back, how far it is, and what came of it."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from common.control.condition import timestamp
from common.control.create import CreateCluster, create, create_cluster
from common.control.job_pods import complaint, jobs_of, last_words
from common.control.operator import Key, World
from common.control.plan import Apply, Call, Condition, Plan, Reason, Step
from common.control.snapshots.by_hand import OVER, ended, since_first_told, under_way
from common.control.snapshots.look import missing
from common.kube.client import Client
from common.kube.objects import Meta
from common.resources.kind import LONGEST_LABEL, CustomResource
from common.workload.image import operators_image
from common.workload.jobs import job, job_of
from common.workload.owner import owner_reference
from es_operator.api import v1
from es_operator.api.v1_restore import KIND, ElasticsearchRestoreSpec
from es_operator.clusters import cluster_named
from es_operator.keystore.calls import KeepKeys
from es_operator.keystore.effects import keep_keys
from es_operator.keystore.notes import KeystoreSeen
from es_operator.layout import layout_of
from es_operator.observe import is_secured
from es_operator.restore.jobs import APPLICATION, Place, task
from es_operator.restore.progress import percent_back
from es_operator.restore.result import Result, read
from es_operator.restore.source import place_of
from es_operator.snapshots.by_hand import keys_first, keystore_in, withheld_from
from es_operator.snapshots.jobs import Source
from es_operator.snapshots.of_cluster import default_destination, source_of
from es_operator.snapshots.place import repository_of

JOB = "esrestore"
SOON = 3.0  # seconds between looks at how far it is
PATIENCE = 10.0  # seconds between looks at what no watch tells of


class Run(Struct, frozen=True, kw_only=True):
    """Its Job."""

    ended: bool = False
    succeeded: bool = False
    result: Result = Result()
    complaint: str = ""


class Sight(Struct, frozen=True, kw_only=True):
    """An ElasticsearchRestore and its cluster at one moment."""

    key: Key
    meta: Meta
    spec: ElasticsearchRestoreSpec
    status: dict[str, Any]
    """What was said of it before: once it is over, that stands for ever."""
    now: float
    source: Source | None = None
    """How the cluster is reached; None where there is none."""
    formed: bool = False
    """The cluster has had an elected master."""
    place: Place | str = ""
    """Where the snapshots are, or why that is not known."""
    keystore: KeystoreSeen | None = None
    keys_withheld: Reason | None = None
    missing_secrets: tuple[str, ...] = ()
    run: Run | None = None
    percent: str = ""
    safety_repository: str = ""
    """The repository of the cluster's first schedule, if it has one."""


async def observe(key: Key, resource: CustomResource, world: World) -> Sight:
    """See the cluster, the Job where there is one, and how much is back."""
    spec: ElasticsearchRestoreSpec = resource.spec
    sight = Sight(key=key, meta=resource.metadata, spec=spec, status=resource.status, now=world.now)
    found = cluster_named(world, key.namespace, spec.cluster_name)
    if found is None or found[1].spec is None:
        return sight
    cluster_key, cluster = found
    layout = layout_of(cluster_key, cluster, cluster.hub)
    owner = owner_reference(KIND.resource, resource.metadata)
    place = place_of(spec, key.namespace, world)
    secret = place.destination.secret_name if isinstance(place, Place) else None
    run = _run(cluster_key, job_of(resource.metadata, JOB), world)
    under_way = run is not None and not run.ended and not run.complaint
    own = default_destination(cluster.hub.snapshots)
    pending = resource.status.get("phase") not in OVER
    return msgspec.structs.replace(
        sight,
        source=source_of(
            cluster_key,
            cluster.metadata,
            cluster.hub,
            layout,
            operators_image(),
            owner,
            secured=is_secured(cluster_key, cluster, world),
        ),
        formed=bool(cluster.status.get("clusterUUID")),
        place=place,
        keystore=keystore_in(world, key.namespace, layout.keystore),
        keys_withheld=await withheld_from(cluster_key, cluster, secret, world) if pending else None,
        missing_secrets=missing(key, world, [secret] if secret else []),
        run=run,
        safety_repository=repository_of(cluster_key, cluster.metadata.uid, own).name if own is not None else "",
        percent=await percent_back(cluster_key, cluster, resource.metadata.uid, world) if under_way else "",
    )


def _run(cluster: Key, name: str, world: World) -> Run | None:
    for made, pods in jobs_of(cluster, world, APPLICATION):
        if made.metadata.name == name:
            end = made.end
            said = last_words(pods, read) or Result()
            if end is not None and end.type != "Complete" and not said.reason:
                said = Result(reason=end.reason or "Failed", message=end.message)
            over = end is not None
            return Run(
                ended=over,
                succeeded=end is not None and end.type == "Complete",
                result=said,
                complaint="" if over else complaint(pods),
            )
    return None


def analyze(seen: Sight) -> Plan:
    """Make the Job once, and report it."""
    if seen.status.get("phase") in OVER:
        return Plan(status=seen.status, conditions=(_over(seen.status),))
    if seen.run is not None:
        return _reported(seen, seen.run)
    if len(seen.key.name) > LONGEST_LABEL:
        return _ended(seen, Result(reason="NameTooLong", message=f"metadata.name: {LONGEST_LABEL} characters at most"))
    if seen.source is None:
        return _without_cluster(seen)
    if isinstance(seen.place, str):
        return _under_way(seen, "Pending", seen.place)
    if seen.missing_secrets:
        return _under_way(seen, "Pending", f"the Secret {seen.missing_secrets[0]} is not there; create it")
    if not seen.formed:
        return _under_way(seen, "Pending", f"{seen.spec.cluster_name} has not elected a master yet")
    if (later := keys_first(seen.keystore, seen.place.destination, seen.keys_withheld)) is not None:
        return _under_way(seen, "Pending", later.reasons[0].message, later.steps)
    client = seen.keystore.client(seen.place.destination.secret_name) if seen.keystore is not None else None
    wanted = task(
        seen.source, seen.place, client or "", seen.spec, seen.key.name, seen.meta.uid, seen.safety_repository
    )
    step = Step(Apply(job(job_of(seen.meta, JOB), wanted)), "indices are put back")
    return _under_way(seen, "Restoring", "the snapshot is chosen", (step,))


def _without_cluster(seen: Sight) -> Plan:
    name = seen.spec.cluster_name
    if seen.spec.template is None:
        return _under_way(seen, "Pending", f"there is no Elasticsearch cluster {name}; create it, or give a template")
    template = msgspec.structs.replace(seen.spec.template, restore_from=None)  # this one restores it
    call = create_cluster(v1.KIND.resource, seen.key.namespace, name, seen.meta.uid, template)
    return _under_way(seen, "Pending", f"{name} is made", (Step(call, "there is no such cluster yet"),))


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Make the cluster, or bring the keys into its keystore."""
    resource = world.resource(key)
    if isinstance(call, CreateCluster):
        await create(call, v1.KIND.resource, client)
        return
    if not isinstance(call, KeepKeys):
        raise TypeError(f"{key.kind} has no call {type(call).__name__}")
    found = cluster_named(world, key.namespace, resource.spec.cluster_name) if resource is not None else None
    if found is not None:
        await keep_keys(call, *found, world, client)


def _reported(seen: Sight, run: Run) -> Plan:
    if run.ended:
        return _ended(seen, run.result, succeeded=run.succeeded)
    said = run.complaint or ("shards come back" if seen.percent else "the snapshot is chosen")
    return _under_way(seen, "Restoring", said)


def _under_way(seen: Sight, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    status = since_first_told(seen.status, seen.now, phase, message)
    if seen.percent:
        status["progress"] = seen.percent
    return under_way(phase, status, steps, PATIENCE if phase == "Pending" else SOON)


def _ended(seen: Sight, result: Result, *, succeeded: bool = False) -> Plan:
    message = "" if succeeded else f"{result.reason}: {result.message}"
    status = since_first_told(seen.status, seen.now, "Succeeded" if succeeded else "Failed", message)
    status |= {"key": result.key, "indices": result.indices, "completionTime": timestamp(seen.now)}
    if succeeded:
        status["progress"] = "100%"
    if result.safety_snapshot:
        status |= {"safetySnapshot": result.safety_snapshot, "undo": _undo(seen.spec, result.safety_snapshot)}
    elif result.unprotected:
        why = (
            "spec.skipSafetySnapshot is set"
            if seen.spec.skip_safety_snapshot
            else "the cluster has no working schedule"
        )
        status["undo"] = f"This restore cannot be undone. No safety snapshot was taken because {why}."
    return Plan(status=status, conditions=(_over(status),))


def _undo(spec: ElasticsearchRestoreSpec, snapshot: str) -> str:
    fields = [f"clusterName: {spec.cluster_name}", f"source.key: {snapshot}"]
    if spec.include_global_state:
        fields.append("includeGlobalState: true")
    if spec.feature_states:
        fields.append(f"featureStates: [{', '.join(spec.feature_states)}]")
    return (
        "To undo this restore, close the indices that it replaced and create an ElasticsearchRestore with "
        f"{', '.join(fields)}. Indices that it added are not removed."
    )


def _over(status: dict[str, Any]) -> Condition:
    """The condition of one that is over, from its status."""
    return ended(status, "Restored", f"{status.get('indices', 0)} indices are back from {status.get('key', '')}")
