"""Predicts which members of a replicated cluster an edit resizes in place."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.cli.features.resizes import predict_resizes
from common.control.spec import accepted_spec
from common.engine.forecast.templates import Template
from common.features.resize.observation import Resizes
from common.replicated import objects
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation
from common.replicated.observe import used_memory
from common.replicated.resize import resize_application


def accepted_template(app: ReplicatedApplication, edit: Edit, observed: ClusterObservation) -> Template | None:
    """Build the pod template of the spec in effect before the edit, if the cluster runs."""
    live = edit.before.resource(edit.key)
    accepted = live and (accepted_spec.accepted_fallback(live) or live)
    if accepted is None or accepted.spec is None or observed.workload is None:
        return None
    template: Template = objects.stateful_set(app, replace(observed, resource=accepted), 0)["spec"]["template"]
    return template


async def with_predicted_resizes(
    app: ReplicatedApplication, edit: Edit, observed: ClusterObservation, before: Template | None
) -> ClusterObservation:
    """Return the cluster as the operator observes it once the StatefulSet has the edited template."""
    workload = observed.workload
    unresized = replace(observed, _resizes=Resizes())
    if before is None or workload is None:
        return unresized
    after = objects.stateful_set(app, observed, 0)["spec"]["template"]
    deployed = workload.metadata.annotations.get(objects.DIGEST)
    digest = after["metadata"]["annotations"][objects.DIGEST]
    if digest == deployed:
        return observed
    if before["metadata"]["annotations"][objects.DIGEST] != deployed:
        return unresized  # something other than the edit changes the template too
    name = edit.key.name
    memory = partial(used_memory, app, observed)
    resizes = await predict_resizes(resize_application(app), edit, memory, {name: before}, {name: after})
    metadata = replace(workload.metadata, annotations={**workload.metadata.annotations, objects.DIGEST: digest})
    return replace(observed, workload=replace(workload, metadata=metadata), _resizes=resizes)
