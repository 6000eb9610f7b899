"""A forecast in which the members that can be resized in place already have their new resources."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.sdk.forecast import Edit, Forecast, Templates, predict_resizes, with_resizes
from common.sdk.resize import Resizes
from etcd_operator.cli.forecast.simulation import predict
from etcd_operator.cli.forecast.templates import deployed_template
from etcd_operator.cluster.observation import Observation
from etcd_operator.rollout.observe_resize import used_memory
from etcd_operator.rollout.resize import RESIZE


async def predict_with_resizes(edit: Edit, observed: Observation, templates: Templates) -> Forecast:
    """Return what the operator does to the cluster if every step succeeds."""
    unfinished = (
        replace(pod, outdated=True) if pod.name in observed.resizes.verdicts else pod for pod in observed.pods
    )
    observed = replace(observed, pods=tuple(unfinished), resizes=Resizes())
    edited = deployed_template(observed)
    if edited is None:
        return predict(observed, templates)
    memory = partial(used_memory, observed, edit.after)
    resizes = await predict_resizes(RESIZE, edit, memory, templates.desired, {edit.key.name: edited})
    earlier = {pod: template for pod, template in templates.earlier.items() if pod not in resizes.verdicts}
    templates = replace(templates, earlier=earlier, resized=dict.fromkeys(resizes.in_place, edited))
    return with_resizes(predict(observed, templates), RESIZE, resizes)
