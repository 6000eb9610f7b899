"""Keeps a cluster running when the Helm release that it was taken over from is upgraded or removed.

An upgrade or a prune spares annotated objects. `helm uninstall` deletes by name whatever its record lists, so the pods
get a second owner, and the other objects are recreated from copies. The record itself is never changed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.sdk import SERVICE, STATEFUL_SET, Apply, Delete, Manifest, Plan, Retained, Step
from common.sdk.control import WHEN_DELETED, protect_retained
from common.sdk.helm import missing_keep_annotations
from common.sdk.kube import DISRUPTION_BUDGET
from es_operator.cluster.observation import Observation
from es_operator.takeover import helm_observation as calls
from es_operator.takeover.helm_observation import HelmObservation, SharedObject
from es_operator.workload.names import cluster_labels

RELEASE_POLL_SECONDS = 10.0
_ALL_VOLUMES = Retained(volumes=lambda name: (WHEN_DELETED,))


def protect_from_release(observed: Observation) -> Plan | None:
    """Return the steps that run in every state of the cluster, also during a pause."""
    if observed.helm == HelmObservation():
        return None
    steps = (*_repair_steps(observed), *protection_steps(observed))
    if observed.helm.obsolete_copies:
        steps += (Step(calls.DeleteReleaseCopies(), "The cluster no longer depends on the Helm release"),)
    return Plan(steps, requeue_after=RELEASE_POLL_SECONDS)


def guarded_steps(observed: Observation, steps: Sequence[Step]) -> Sequence[Step]:
    """Return the steps that apply the objects, in a form that does not undo that protection."""
    if observed.helm == HelmObservation():
        return steps
    return [guarded for step in steps for guarded in _guarded(observed.helm, step)]


def protection_steps(observed: Observation) -> Iterator[Step]:
    """Yield what remains to be done before the release can be removed."""
    helm = observed.helm
    if helm.unowned_pods:
        yield Step(
            calls.AddPodOwner(helm.unowned_pods), "Keeping the pods if Helm deletes their StatefulSet", quiet=True
        )
    yield from _keep_steps(observed)
    outdated = tuple((found.kind, found.name) for found in helm.objects if not found.copied)
    if outdated or helm.newly_recorded:
        why = "Copying the objects of the Helm release that the cluster needs"
        yield Step(calls.CopyReleaseObjects(outdated, helm.newly_recorded), why, quiet=True)


def _keep_steps(observed: Observation) -> Iterator[Step]:
    """The source's objects stay as they are until the commit. After it, an upgrade resets the labels of a Service."""
    for found in observed.helm.objects:
        if found.live is None or (observed.taking_over and found.kind != STATEFUL_SET.kind):
            continue
        desired = cluster_labels(observed.key, observed.layout) if found.kind == SERVICE.kind else {}
        labels = tuple(sorted(desired.items() - found.live.labels.items()))
        annotations = tuple(missing_keep_annotations(found.live.annotations).items())
        if labels or annotations:
            call = calls.LabelReleaseObject(found.kind, found.name, found.live.uid, labels, annotations)
            yield Step(call, f"Keeping {found.kind} {found.name} when the Helm release no longer has it")


def _repair_steps(observed: Observation) -> Iterator[Step]:
    for found in observed.helm.objects:
        if found.live is None:
            why = f"Recreating {found.kind} {found.name} of the Helm release: the cluster needs it"
            yield Step(calls.RecreateReleaseObject(found.kind, found.name), why)
    if observed.taking_over or observed.hub.paused or not observed.hub.pod_disruption_budget.enabled:
        return
    for meta in observed.helm.budgets:
        delete = Delete(DISRUPTION_BUDGET.api_version, DISRUPTION_BUDGET.kind, meta.namespace, meta.name, meta.uid)
        yield Step(delete, f"Deleting the chart's PodDisruptionBudget {meta.name}: a pod with two cannot be evicted")


def _guarded(helm: HelmObservation, step: Step) -> Iterator[Step]:
    """A StatefulSet must not own its PVCs while Helm can delete it."""
    services = {found.name: found for found in helm.objects if found.kind == SERVICE.kind}
    match step.action:
        case Apply(object={"kind": STATEFUL_SET.kind}) as apply if helm.may_delete_stateful_sets:
            yield replace(step, action=replace(apply, object=protect_retained(apply.object, _ALL_VOLUMES)))
        case Apply(object={"kind": SERVICE.kind, "metadata": meta}) as apply if meta["name"] in services:
            yield from _service_steps(services[meta["name"]], apply.object, step)
        case _:
            yield step


def _service_steps(found: SharedObject, manifest: Manifest, step: Step) -> Iterator[Step]:
    """With the UID, the apply cannot create the Service, which would get another address."""
    if found.live is None:
        return
    selector = manifest["spec"]["selector"]
    # Helm 3 merges the chart's selector into the operator's, and an apply overlooks additional labels.
    if added := sorted(found.selector_keys - selector.keys()):
        call = calls.ResetSelector(found.name, found.live.uid, tuple((dict.fromkeys(added) | selector).items()))
        yield Step(call, f"Removing the chart's labels from the selector of Service {found.name}")
    yield replace(step, action=Apply({**manifest, "metadata": {**manifest["metadata"], "uid": found.live.uid}}))
