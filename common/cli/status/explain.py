"""Reads what blocks a cluster, snapshot or restore: the rule, since when, the remedy and the underlying causes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING

from common.cli import reasons
from common.cli.applications import applications
from common.cli.clusters import all_kinds, find_cluster, is_ready, list_clusters, parse_reference, spellings
from common.cli.errors import USAGE, CommandError
from common.cli.features.application import Application, ClusterKind
from common.cli.features.cluster import Cluster
from common.cli.features.status import known_facts, status_module
from common.cli.features.values import seconds, value
from common.cli.status import causes
from common.cli.status.auxiliary import read_configurations
from common.cli.status.causes import Cause, Events, event_time, is_member
from common.cli.status.crashes import find_crashes
from common.cli.status.liveness import Leases, with_liveness
from common.cli.status.overview import Data, Reader
from common.cli.status.rehearsals import copy_data
from common.cli.status.rollouts import explain_rollout
from common.cli.status.state import (
    BROKEN_STATES,
    EDIT_PENDING,
    NOT_RECONCILED,
    ReportedCondition,
    State,
    auxiliary_state,
    cluster_state,
    run_state,
    warnings,
)
from common.kube.errors import Forbidden
from common.kube.resource import CORE_EVENT, JOB, POD, PVC, STATEFUL_SET

if TYPE_CHECKING:
    from common.cli.api import Api


def find_resource(api: Api, namespace: str, reference: str) -> Cluster:
    """Return the cluster or other resource that `[KIND/]NAME` means. Raises CommandError."""
    prefix, _, name = reference.rpartition("/")
    kinds = [
        (application, kind)
        for application in applications()
        for kind in _other_kinds(application)
        if prefix.lower() in spellings(kind)
    ]
    if not kinds:
        _require_cluster_kind(prefix)
        return find_cluster(api, namespace, reference)
    parse_reference(name)
    found = []
    forbidden = []
    for application, kind in kinds:
        try:
            if run := api.get(kind.resource, namespace, name):
                found.append(Cluster(application, kind, run))
        except Forbidden as error:
            forbidden.append(error)
    if len(found) > 1:
        raise CommandError(f"Several resources have this name. Use {' or '.join(map(str, found))}.")
    if not found:
        raise forbidden[0] if forbidden else CommandError(f"Cannot find {reference} in namespace {namespace}.")
    return found[0]


def _other_kinds(application: Application) -> Iterator[ClusterKind]:
    runs = application.feature("status").RUN_KINDS
    others = (application.rehearsal, application.cluster_class, *application.auxiliary, *application.diagnosed)
    return filter(None, (*runs, *others))


def _require_cluster_kind(prefix: str) -> None:
    """Unlike the commands that take only clusters, name every kind in the error."""
    if prefix and not any(prefix.lower() in spellings(kind) for _, kind in all_kinds()):
        known = (kind.names[0] for app in applications() for kind in (*app.clusters, *_other_kinds(app)))
        raise CommandError(f"Unknown kind {prefix!r}. Use one of: {', '.join(known)}", USAGE)


def explain(api: Api, resource: Cluster) -> Data:
    """Return what `triad why` shows, as plain data."""
    if resource.kind == resource.application.cluster_class:
        rollout = explain_rollout(api, resource)
        verdict = _verdict(resource, rollout.state, Events(()))
        return verdict | {"causes": _grouped(rollout.causes), "forbidden": rollout.forbidden}
    leases = Leases(api)
    if resource.kind in resource.application.auxiliary:
        state = with_liveness(auxiliary_state(resource), leases.state(resource))
        return _verdict(resource, state, Events(())) | {"forbidden": leases.forbidden}
    reader = Reader(api, resource.namespace)
    is_run = _is_run(resource)
    members = reader.members(resource)
    ready_pods = None if members is None else sum(map(is_ready, members))
    crashes = find_crashes(members or (), api.now())
    state = run_state(resource) if is_run else crashes.applied_to(cluster_state(resource, ready_pods))
    if state.name not in ("Succeeded", "Failed"):
        state = with_liveness(state, leases.state(resource))
    events = Events(reader.list_(CORE_EVENT) or () if state.blockers else ())
    verdict = _verdict(resource, state, events)
    found: list[Cause] = []
    if state.blockers:
        found += _causes(reader, resource, events, api.now(), failed_jobs=is_run)
        found += causes.connection_causes(str(resource), state.blockers[0].reason, members or ())
    if is_run and state.name == "Progressing" and not any("remedy" in blocker for blocker in verdict["blockers"]):
        # It may wait for its cluster, or for a Job of that cluster.
        found += (c for target in _targets(api, resource) for c in _causes(reader, target, events, api.now()))
    configurations, unlisted = ([], []) if is_run else read_configurations(api, resource)
    return verdict | {
        **known_facts({"configurations": [item for item in configurations if item["state"] in BROKEN_STATES]}),
        "causes": _grouped(found),
        "warnings": [*(_explained(resource, finding) for finding in crashes.warnings), *verdict["warnings"]],
        "forbidden": [*sorted(set(reader.forbidden)), *unlisted, *leases.forbidden],
    }


def _verdict(resource: Cluster, state: State, events: Events) -> Data:
    """Return the part that follows from the resource itself."""
    unchecked = value(resource.status, list, "unchecked") if state.name == "Succeeded" else []
    return {
        "namespace": resource.namespace,
        "name": resource.name,
        "kind": resource.kind.key,
        "reference": str(resource),
        **copy_data(resource),
        **known_facts({"unchecked": unchecked}),
        "state": state.name,
        "settled": state.settled,
        "blockers": [blocker_data(resource, finding, events) for finding in state.blockers],
        "causes": [],
        "warnings": [_explained(resource, finding) for finding in _notable_warnings(resource, state)],
        "forbidden": [],
    }


def blocker_data(resource: Cluster, finding: ReportedCondition, events: Events) -> Data:
    """Describe a finding with the times that are known.

    `lastTransitionTime` is when the condition got its status, perhaps for another reason. An event marks a change to
    this reason, but not always the last one: the operator drops an event that is identical to a recent one.
    """
    reported = (
        event_time(event)
        for event in events.about(resource.object)
        if (event.get("action"), event.get("reason")) == (finding.type, finding.reason)
        and seconds(event_time(event)) >= seconds(finding.transition_time) - 1  # the event is recorded first
    )
    times = {"lastTransitionTime": finding.transition_time, "reasonReportedTime": next(reported, "")}
    if finding.reason in (NOT_RECONCILED, EDIT_PENDING):
        times = {"editTime": causes.edit_time(resource.object)}
    return _explained(resource, finding) | known_facts({"condition": finding.type, "status": finding.status, **times})


def _is_run(resource: Cluster) -> bool:
    application = resource.application
    return resource.kind not in (*application.clusters, *application.auxiliary, application.cluster_class)


def _explained(resource: Cluster, finding: ReportedCondition) -> Data:
    application = resource.application
    is_user = resource.kind == application.user
    explanation = reasons.explain(
        application.package,
        finding.reason,
        _arguments(resource),
        of_run=_is_run(resource),
        of_user=is_user,
        of_rehearsal=resource.kind == application.rehearsal,
        of_configuration=resource.kind in application.configurations,
    )
    return {"reason": finding.reason, "message": finding.message, **known_facts(explanation._asdict())}


def _arguments(resource: Cluster) -> reasons.Arguments:
    """The commands of a remedy take the cluster, also where another kind of resource has the finding."""
    namespace = f"-n {resource.namespace}"
    if resource.kind in resource.application.clusters:
        return reasons.Arguments(resource.argument, namespace)
    name = resource.application.cluster_of(resource.object) or "NAME"
    cluster_namespace = value(resource.spec, str, "clusterNamespace") or resource.namespace
    return reasons.Arguments(f"-n {cluster_namespace} {name}", namespace)


def _notable_warnings(resource: Cluster, state: State) -> list[ReportedCondition]:
    return [w for w in warnings(resource, state) if w.reason not in status_module(resource).ADVISORY_REASONS]


def _targets(api: Api, run: Cluster) -> list[Cluster]:
    module = status_module(run)
    name = value(run.status, str, "copyName") or run.application.cluster_of(run.object)
    try:
        named = list_clusters(api, run.namespace, name).clusters if name else []
    except Forbidden, CommandError:
        return []
    return [c for c in named if c.application == run.application and c.kind.resource.kind in module.BACKUP_KINDS]


def _causes(
    reader: Reader, owner: Cluster, events: Events, now: float, *, failed_jobs: bool = False
) -> Iterator[Cause]:
    queries = ((POD, owner.selector), (STATEFUL_SET, owner.selector), (JOB, owner.selector), (PVC, ""))
    with ThreadPoolExecutor() as pool:
        pods, stateful_sets, jobs, claims = pool.map(lambda query: reader.list_(*query) or [], queries)
    job_pods = (p for p in pods if not is_member(p) and (failed_jobs or p["status"].get("phase") != "Failed"))
    pods = [*(reader.members(owner) or ()), *job_pods]
    for kind, workloads in (("statefulset", stateful_sets), ("job", jobs)):
        yield from (cause for workload in workloads for cause in causes.creation_causes(kind, workload, events))
    mounted = {name for pod in pods for name in causes.claim_names(pod)}
    for claim in claims:
        if claim["metadata"]["name"] in mounted:
            yield from causes.claim_causes(claim, events)
    for pod in pods:
        yield from causes.pod_causes(pod, events, now)


def _grouped(found: Iterable[Cause]) -> list[Data]:
    """Merge the causes that differ only in their object."""
    groups: dict[tuple[str, str], Data] = {}
    for cause in found:
        first = known_facts({"reason": cause.reason, "message": cause.message, "remedy": cause.remedy})
        groups.setdefault((cause.reason, cause.message), {"objects": [], **first})["objects"].append(cause.object)
    return list(groups.values())
