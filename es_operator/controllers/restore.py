"""ElasticsearchRestore: one Job that puts indices back, how far it is, and what came of it."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from common.control.condition import timestamp
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Call, Condition, Plan, Reason, Step
from common.kube.client import Client
from common.kube.objects import ObjectMeta
from common.resources.kind import MAX_LABEL_LENGTH, CustomResource
from common.snapshot.act import create_restored_cluster
from common.snapshot.jobs import build_job, on_demand_job_name
from common.snapshot.observe import find_missing_secrets, job_image, jobs_with_pods, pod_start_error, termination_result
from common.snapshot.on_demand import FINAL_PHASES, final_condition, in_progress_plan, status_with_start_time
from common.snapshot.restore import CreateCluster, create_cluster_call
from common.workload.manifests import owner_reference
from es_operator.act.keystore import write_keystore
from es_operator.api import v1
from es_operator.api.v1_restore import KIND, ElasticsearchRestoreSpec
from es_operator.objects.backup import default_destination, job_target, repository_for
from es_operator.objects.names import layout_of
from es_operator.objects.restore import RESTORE_APPLICATION, restore_task
from es_operator.observation.backup import JobTarget
from es_operator.observation.calls import KeepKeys
from es_operator.observation.restore import RestoreResult, SnapshotLocation, decode_restore_result
from es_operator.observation.state import KeystoreState
from es_operator.observe.cache import find_cluster
from es_operator.observe.cluster import is_tls_enabled, keystore_blocker, observe_keystore
from es_operator.observe.restore import locate_snapshot, restore_progress
from es_operator.rules.keystore import await_s3_keys

JOB_SUFFIX = "esrestore"
PROGRESS_POLL_SECONDS = 3.0  # seconds between looks at how far it is
PENDING_POLL_SECONDS = 10.0  # seconds between looks at what no watch tells of


class RestoreJob(Struct, frozen=True, kw_only=True):
    """Its Job."""

    ended: bool = False
    succeeded: bool = False
    result: RestoreResult = RestoreResult()
    complaint: str = ""


class RestoreObservation(Struct, frozen=True, kw_only=True):
    """An ElasticsearchRestore and its cluster at one moment."""

    key: Key
    meta: ObjectMeta
    spec: ElasticsearchRestoreSpec
    status: dict[str, Any]
    """What was said of it before: once it is over, that stands for ever."""
    now: float
    source: JobTarget | None = None
    """How the cluster is reached; None where there is none."""
    formed: bool = False
    """The cluster has had an elected master."""
    place: SnapshotLocation | str = ""
    """Where the snapshots are, or why that is not known."""
    keystore: KeystoreState | None = None
    keys_withheld: Reason | None = None
    missing_secrets: tuple[str, ...] = ()
    run: RestoreJob | None = None
    percent: str = ""
    safety_repository: str = ""
    """The repository of the cluster's first schedule, if it has one."""


async def observe(key: Key, resource: CustomResource, world: World) -> RestoreObservation:
    """See the cluster, the Job where there is one, and how much is back."""
    spec: ElasticsearchRestoreSpec = resource.spec
    observed = RestoreObservation(key=key, meta=resource.metadata, spec=spec, status=resource.status, now=world.now)
    found = find_cluster(world, key.namespace, spec.cluster_name)
    if found is None or found[1].spec is None:
        return observed
    cluster_key, cluster = found
    layout = layout_of(cluster_key, cluster, cluster.hub)
    owner = owner_reference(KIND.resource, resource.metadata)
    place = locate_snapshot(spec, key.namespace, world)
    secret = place.destination.secret_name if isinstance(place, SnapshotLocation) else None
    run = _observe_job(cluster_key, on_demand_job_name(resource.metadata, JOB_SUFFIX), world)
    under_way = run is not None and not run.ended and not run.complaint
    own = default_destination(cluster.hub.snapshots)
    pending = resource.status.get("phase") not in FINAL_PHASES
    return msgspec.structs.replace(
        observed,
        source=job_target(
            cluster_key,
            cluster.metadata,
            cluster.hub,
            layout,
            job_image(),
            owner,
            secured=is_tls_enabled(cluster_key, cluster, world),
        ),
        formed=bool(cluster.status.get("clusterUUID")),
        place=place,
        keystore=observe_keystore(world, key.namespace, layout.keystore),
        keys_withheld=await keystore_blocker(cluster_key, cluster, secret, world) if pending else None,
        missing_secrets=find_missing_secrets(key, world, [secret] if secret else []),
        run=run,
        safety_repository=repository_for(cluster_key, cluster.metadata.uid, own).name if own is not None else "",
        percent=await restore_progress(cluster_key, cluster, resource.metadata.uid, world) if under_way else "",
    )


def _observe_job(cluster: Key, name: str, world: World) -> RestoreJob | None:
    for existing, pods in jobs_with_pods(cluster, world, RESTORE_APPLICATION):
        if existing.metadata.name == name:
            end = existing.end
            result = termination_result(pods, decode_restore_result) or RestoreResult()
            if end is not None and end.type != "Complete" and not result.reason:
                result = RestoreResult(reason=end.reason or "Failed", message=end.message)
            over = end is not None
            return RestoreJob(
                ended=over,
                succeeded=end is not None and end.type == "Complete",
                result=result,
                complaint="" if over else pod_start_error(pods),
            )
    return None


def analyze(observed: RestoreObservation) -> Plan:
    """Make the Job once, and report it."""
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(_final_condition(observed.status),))
    if observed.run is not None:
        return _report_job(observed, observed.run)
    if len(observed.key.name) > MAX_LABEL_LENGTH:
        return _finished(
            observed,
            RestoreResult(reason="NameTooLong", message=f"metadata.name: {MAX_LABEL_LENGTH} characters at most"),
        )
    if observed.source is None:
        return _without_cluster(observed)
    if isinstance(observed.place, str):
        return _in_progress(observed, "Pending", observed.place)
    if observed.missing_secrets:
        return _in_progress(observed, "Pending", f"the Secret {observed.missing_secrets[0]} is not there; create it")
    if not observed.formed:
        return _in_progress(observed, "Pending", f"{observed.spec.cluster_name} has not elected a master yet")
    if (later := await_s3_keys(observed.keystore, observed.place.destination, observed.keys_withheld)) is not None:
        return _in_progress(observed, "Pending", later.reasons[0].message, later.steps)
    client = observed.keystore.client(observed.place.destination.secret_name) if observed.keystore is not None else None
    desired = restore_task(
        observed.source,
        observed.place,
        client or "",
        observed.spec,
        observed.key.name,
        observed.meta.uid,
        observed.safety_repository,
    )
    step = Step(Apply(build_job(on_demand_job_name(observed.meta, JOB_SUFFIX), desired)), "indices are put back")
    return _in_progress(observed, "Restoring", "the snapshot is chosen", (step,))


def _without_cluster(observed: RestoreObservation) -> Plan:
    name = observed.spec.cluster_name
    if observed.spec.template is None:
        return _in_progress(
            observed, "Pending", f"there is no Elasticsearch cluster {name}; create it, or give a template"
        )
    template = msgspec.structs.replace(observed.spec.template, restore_from=None)  # this one restores it
    call = create_cluster_call(v1.KIND.resource, observed.key.namespace, name, observed.meta.uid, template)
    return _in_progress(observed, "Pending", f"{name} is made", (Step(call, "there is no such cluster yet"),))


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Make the cluster, or bring the keys into its keystore."""
    resource = world.resource(key)
    if isinstance(call, CreateCluster):
        await create_restored_cluster(call, v1.KIND.resource, client)
        return
    if not isinstance(call, KeepKeys):
        raise TypeError(f"{key.kind} has no call {type(call).__name__}")
    found = find_cluster(world, key.namespace, resource.spec.cluster_name) if resource is not None else None
    if found is not None:
        await write_keystore(call, *found, world, client)


def _report_job(observed: RestoreObservation, run: RestoreJob) -> Plan:
    if run.ended:
        return _finished(observed, run.result, succeeded=run.succeeded)
    result = run.complaint or ("shards come back" if observed.percent else "the snapshot is chosen")
    return _in_progress(observed, "Restoring", result)


def _in_progress(observed: RestoreObservation, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    status = status_with_start_time(observed.status, observed.now, phase, message)
    if observed.percent:
        status["progress"] = observed.percent
    return in_progress_plan(phase, status, steps, PENDING_POLL_SECONDS if phase == "Pending" else PROGRESS_POLL_SECONDS)


def _finished(observed: RestoreObservation, result: RestoreResult, *, succeeded: bool = False) -> Plan:
    message = "" if succeeded else f"{result.reason}: {result.message}"
    status = status_with_start_time(observed.status, observed.now, "Succeeded" if succeeded else "Failed", message)
    status |= {"key": result.key, "indices": result.indices, "completionTime": timestamp(observed.now)}
    if succeeded:
        status["progress"] = "100%"
    if result.safety_snapshot:
        status |= {
            "safetySnapshot": result.safety_snapshot,
            "undo": _undo_instructions(observed.spec, result.safety_snapshot),
        }
    elif result.unprotected:
        why = (
            "spec.skipSafetySnapshot is set"
            if observed.spec.skip_safety_snapshot
            else "the cluster has no working schedule"
        )
        status["undo"] = f"This restore cannot be undone. No safety snapshot was taken because {why}."
    return Plan(status=status, conditions=(_final_condition(status),))


def _undo_instructions(spec: ElasticsearchRestoreSpec, snapshot: str) -> str:
    fields = [f"clusterName: {spec.cluster_name}", f"source.key: {snapshot}"]
    if spec.include_global_state:
        fields.append("includeGlobalState: true")
    if spec.feature_states:
        fields.append(f"featureStates: [{', '.join(spec.feature_states)}]")
    return (
        "To undo this restore, close the indices that it replaced and create an ElasticsearchRestore with "
        f"{', '.join(fields)}. Indices that it added are not removed."
    )


def _final_condition(status: dict[str, Any]) -> Condition:
    """The condition of one that is over, from its status."""
    return final_condition(
        status, "Restored", f"{status.get('indices', 0)} indices are back from {status.get('key', '')}"
    )
