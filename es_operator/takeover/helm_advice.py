"""Says in the condition TakenOver how to remove the Helm release of a committed takeover."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import STATEFUL_SET, Condition, format_names
from common.sdk.helm import ReleaseRecord
from common.sdk.resources import user_keys
from common.sdk.workload import KIND_LABEL
from es_operator.cluster.observation import Observation
from es_operator.takeover.helm_rules import protection_steps

MAX_NAMED_OBJECTS = 20
_WORKLOAD_KINDS = ("StatefulSet", "Deployment", "DaemonSet", "CronJob")


def release_condition(observed: Observation, type_: str) -> Condition | None:
    """Return the condition while a release may exist. One without a record may be long gone, so it is no problem."""
    helm = observed.helm
    if observed.taking_over or not (helm.may_delete_stateful_sets or helm.forbidden):
        return None
    if not (helm.holders or observed.hub.takeover or _deletes_volumes(observed)):
        return None
    if problem := _unprotected(observed):
        return Condition(type_, "False", "HelmReleaseExists", f"Do not remove the Helm release yet: {problem}.")
    advice = " ".join(_advice(observed))
    if helm.holders:
        return Condition(type_, "False", "HelmReleaseExists", advice)
    return Condition(type_, "True", "Committed", advice)


def _unprotected(observed: Observation) -> str:
    helm = observed.helm
    if helm.forbidden:
        return f"access to {format_names(helm.forbidden)} is denied. Apply the RBAC rules of this operator version"
    if helm.owned_claims:
        return f"PVC {format_names(helm.owned_claims)} would be deleted with it. Set storage.whenDeleted to Retain"
    if removed := [found.name for found in observed.workloads if observed.layout.group(found.name) is None]:
        return f"StatefulSet {format_names(removed)} is in no node set, so it cannot be recreated. Wait for its drain"
    if absent := [group.name for group in observed.layout.groups if observed.workload_for(group) is None]:
        return (
            f"the operator has no StatefulSet {format_names(absent)}. If the chart has created its own again, delete "
            f"that with --cascade=orphan, and then each of its pods that lacks the label {KIND_LABEL}, one at a time"
        )
    if any(protection_steps(observed)):
        return "the operator is still protecting the objects that the cluster needs"
    return ""


def _advice(observed: Observation) -> Iterator[str]:
    yield "The takeover is final, and the pods keep running when you remove the chart."
    for record in observed.helm.holders:
        yield from _removal(observed, record)
    if observed.helm.unrecorded:
        yield (
            f"Release {format_names(observed.helm.unrecorded)} has no record in this namespace. Remove the chart from "
            f"Argo CD or Flux, and then annotate this resource with {user_keys.HELM_RELEASE_REMOVED}=true."
        )
    balancers = [service.name for service in observed.hub.extra_services if service.spec.get("type") == "LoadBalancer"]
    if balancers:
        yield (
            f"An uninstall can change the external address of Service {format_names(balancers)}. To keep it, disable "
            "the subchart or upgrade the release to an empty chart first."
        )
    if _deletes_volumes(observed):
        yield "Until the chart is removed, storage.whenDeleted: Delete has no effect."


def _removal(observed: Observation, record: ReleaseRecord) -> Iterator[str]:
    """Advise an uninstall only for a release without other workloads: a record does not always name the subcharts."""
    sets = list(filter(None, (record.find(STATEFUL_SET.kind, group.name) for group in observed.layout.groups)))
    subcharts = sorted({found.subchart for found in sets})
    workloads = [found for found in record.objects if found.kind in _WORKLOAD_KINDS]
    if subcharts and all(subcharts):
        yield f"Disable the subchart {format_names(subcharts)} in release {record.name}; until then, its upgrades fail."
    elif sets and set(workloads) == set(sets):
        yield (
            f"Run `helm uninstall -n {observed.key.namespace} {record.name}`. New connections then fail until the "
            "operator has recreated the Services. To avoid that, upgrade the release to an empty chart first."
        )
    else:
        yield f"Disable Elasticsearch in release {record.name}, or uninstall it if you need nothing else of it."
    kept = {(found.kind, found.name) for found in observed.helm.objects} | {(found.kind, found.name) for found in sets}
    deleted = [
        f"{found.kind} {found.name}"
        for subchart in subcharts
        for found in record.objects_of(subchart)
        if (found.kind, found.name) not in kept and found.kind != "PodDisruptionBudget"
    ]
    if deleted:
        yield f"First replace what you need of its other objects: {format_names(deleted, MAX_NAMED_OBJECTS)}."


def _deletes_volumes(observed: Observation) -> bool:
    return any(node_set.storage.when_deleted == "Delete" for node_set in observed.hub.node_sets)
