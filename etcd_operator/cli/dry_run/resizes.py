"""A dry run in which the members that can be resized in place already have their new resources."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.cli.features.resizes import predict_resizes, with_resizes
from common.engine.forecast.result import Forecast
from common.operations.resize.observation import Resizes
from etcd_operator.cli.dry_run.run import dry_run
from etcd_operator.cli.dry_run.templates import Templates, deployed_template
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.resize import RESIZE
from etcd_operator.observe.resize import used_memory


async def dry_run_with_resizes(edit: Edit, observed: Observation, templates: Templates) -> Forecast:
    """Return what the operator does to the cluster if every step succeeds."""
    unfinished = (
        replace(pod, outdated=True) if pod.name in observed.resizes.verdicts else pod for pod in observed.pods
    )
    observed = replace(observed, pods=tuple(unfinished), resizes=Resizes())
    edited = deployed_template(observed)
    if templates.deployed is None or edited is None:
        return dry_run(observed, templates)
    name = edit.key.name
    memory = partial(used_memory, observed, edit.after)
    resizes = await predict_resizes(RESIZE, edit, memory, {name: templates.deployed}, {name: edited})
    pods = (replace(pod, outdated=False) if pod.name in resizes.in_place else pod for pod in observed.pods)
    earlier = {pod: template for pod, template in templates.earlier.items() if pod not in resizes.verdicts}
    templates = replace(templates, earlier=earlier, resized=dict.fromkeys(resizes.in_place, edited))
    return with_resizes(dry_run(replace(observed, pods=tuple(pods)), templates), RESIZE, resizes)
