"""ElasticsearchRestore: one Job that puts indices back, how far it is, and what came of it."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Call, Condition, Plan, Reason, Step
from common.kube.client import Client
from common.resources.kind import CustomResource
from common.snapshot.act import create_restored_cluster
from common.snapshot.arguments import default_destination
from common.snapshot.jobs import build_job, on_demand_job_name
from common.snapshot.observation import ObservedJob, OnDemandObservation
from common.snapshot.observe import find_missing_secrets, jobs_with_pods, observe_job
from common.snapshot.on_demand import (
    FINAL_PHASES,
    final_condition,
    final_status,
    in_progress_plan,
    missing_secret_message,
    name_too_long,
    status_with_start_time,
)
from common.snapshot.restore import CreateCluster, create_cluster_call
from es_operator.api import v1
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.controllers.access import ClusterAccess, add_s3_keys, observe_access
from es_operator.objects.backup import RESTORE_APPLICATION, repository_for
from es_operator.objects.restore import restore_task
from es_operator.observation.restore import RestoreResult, SnapshotLocation
from es_operator.observe.cache import find_cluster
from es_operator.observe.restore import locate_snapshot, restore_progress

JOB_SUFFIX = "esrestore"
PROGRESS_POLL_SECONDS = 3.0  # seconds between looks at how far it is
PENDING_POLL_SECONDS = 10.0  # seconds between looks at what no watch tells of


class RestoreObservation(OnDemandObservation, frozen=True, kw_only=True):
    """An ElasticsearchRestore and its cluster at one moment."""

    spec: ElasticsearchRestoreSpec
    source: ClusterAccess | None = None
    """How the cluster is reached; None where there is none."""
    formed: bool = False
    """The cluster has had an elected master."""
    place: SnapshotLocation | str = ""
    """Where the snapshots are, or why that is not known."""
    missing_secrets: tuple[str, ...] = ()
    run: ObservedJob[RestoreResult] | None = None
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
    place = locate_snapshot(spec, key.namespace, world)
    secret = place.destination.secret_name if isinstance(place, SnapshotLocation) else None
    name = on_demand_job_name(resource.metadata, JOB_SUFFIX)
    jobs = jobs_with_pods(cluster_key, world, RESTORE_APPLICATION)
    run = next((observe_job(job, pods, RestoreResult) for job, pods in jobs if job.metadata.name == name), None)
    under_way = run is not None and not run.ended and not run.start_error
    own = default_destination(cluster.hub.snapshots)
    return msgspec.structs.replace(
        observed,
        source=await observe_access(resource, cluster_key, cluster, secret, world),
        formed=bool(cluster.status.get("clusterUUID")),
        place=place,
        missing_secrets=find_missing_secrets(key, world, [secret] if secret else []),
        run=run,
        safety_repository=repository_for(cluster_key, cluster.metadata.uid, own).name if own is not None else "",
        percent=await restore_progress(cluster_key, cluster, resource.metadata.uid, world) if under_way else "",
    )


def analyze(observed: RestoreObservation) -> Plan:
    """Make the Job once, and report it."""
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(_final_condition(observed.status),))
    if observed.run is not None:
        return _report_job(observed, observed.run)
    if (problem := name_too_long(observed.key)) is not None:
        return _finished(observed, RestoreResult(reason=problem.code, message=problem.message))
    if observed.source is None:
        return _without_cluster(observed)
    if isinstance(observed.place, str):
        return _in_progress(observed, "Pending", observed.place)
    if observed.missing_secrets:
        return _in_progress(observed, "Pending", missing_secret_message(observed.missing_secrets[0]))
    if not observed.formed:
        return _in_progress(observed, "Pending", f"{observed.spec.cluster_name} has not elected a master yet")
    client = observed.source.s3_client(observed.place.destination)
    if isinstance(client, Plan):
        return _in_progress(observed, "Pending", client.reasons[0].message, client.steps)
    target, meta, safety = observed.source.target, observed.meta, observed.safety_repository
    desired = restore_task(target, observed.place, client, observed.spec, observed.key.name, meta.uid, safety)
    step = Step(Apply(build_job(on_demand_job_name(meta, JOB_SUFFIX), desired)), "indices are put back")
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
    if isinstance(call, CreateCluster):
        await create_restored_cluster(call, v1.KIND.resource, client)
    else:
        await add_s3_keys(call, key, world, client)


def _report_job(observed: RestoreObservation, run: ObservedJob[RestoreResult]) -> Plan:
    if run.ended:
        return _finished(observed, run.result, succeeded=run.succeeded)
    result = run.start_error or ("shards come back" if observed.percent else "the snapshot is chosen")
    return _in_progress(observed, "Restoring", result)


def _in_progress(observed: RestoreObservation, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    status = status_with_start_time(observed.status, observed.now, phase, message)
    if observed.percent:
        status["progress"] = observed.percent
    return in_progress_plan(phase, status, steps, PENDING_POLL_SECONDS if phase == "Pending" else PROGRESS_POLL_SECONDS)


def _finished(observed: RestoreObservation, result: RestoreResult, *, succeeded: bool = False) -> Plan:
    status = final_status(observed, None if succeeded else Reason(result.reason, result.message))
    status |= {"key": result.key, "indices": result.indices}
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
