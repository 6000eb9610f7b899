"""Starts a projection with the nodes that can be resized in place already at their new resources. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.cli.features.resizes import with_resizes
from common.engine.forecast.result import Forecast
from es_operator.cli.forecast.projection import Projection
from es_operator.cli.forecast.start import Start
from es_operator.cli.forecast.templates import data_loss_cause, desired_templates
from es_operator.rules.resize import RESIZE

_REVISION = "resized"


def project(start: Start) -> Forecast:
    """Return the effects of the resizes and of the rules."""
    live = start.templates.live
    resized = [pod for pod in start.observed.pods if pod.name in start.resizes.in_place]
    ephemeral = [
        pod.name for pod in resized if data_loss_cause(live[pod.group], live[pod.group], start.observed.layout)
    ]
    effects = Projection(_after_resizes(start) if resized else start).run()
    return with_resizes(effects, RESIZE, start.resizes, ephemeral)


def _after_resizes(start: Start) -> Start:
    observed = start.observed
    templates = start.templates
    names = start.resizes.in_place
    groups = {pod.group for pod in observed.pods if pod.name in names}
    edited = {name: template for name, template in desired_templates(observed).items() if name in groups}
    revisions = {workload.name: workload.update_revision for workload in observed.workloads}
    for name, template in edited.items():
        if not templates.is_unchanged(name, template):
            revisions[name] = templates.revision_of(name, template) or _REVISION
    pods = (replace(p, revision=revisions[p.group], resizing=False) if p.name in names else p for p in observed.pods)
    workloads = (replace(workload, update_revision=revisions[workload.name]) for workload in observed.workloads)
    return replace(
        start,
        observed=replace(observed, pods=tuple(pods), workloads=tuple(workloads)),
        templates=replace(templates, desired={**templates.desired, **edited}),
    )
