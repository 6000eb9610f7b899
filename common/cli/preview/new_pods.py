"""Asks the API server whether it would admit the pods that an edit restarts."""

from __future__ import annotations

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.control.errors.failures import summarize
from common.control.reconcile import pod_admission
from common.engine.forecast.result import Forecast
from common.kube.client import Client
from common.kube.resource import STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload.successor import successor_of

_MISSING_REFERENCES = ("error looking up service account", "no PriorityClass with name", '" not found')
"""A dry run does not see the objects that are applied together with the edit."""


async def with_pod_admission(forecast: Forecast, edit: Edit, resource: CustomResource, client: Client) -> Forecast:
    """Report the edit as blocked if the operator would hold its rollout back."""
    if forecast.blocked is not None or pod_admission.is_skipped(resource):
        return forecast
    applied = pod_admission.applied_stateful_sets(edit.plan.steps)
    pods = {restart.pod.rpartition("-")[0]: restart.pod for restart in forecast.restarts}
    for name in sorted(pods.keys() & applied.keys()):
        live = edit.before.store(STATEFUL_SET).get(edit.key.namespace, name)
        if live is None:
            continue
        pod = successor_of(pods[name], applied[name], live.metadata.uid)
        try:
            cause = await pod_admission.rejection_of(client, pod)
        except pod_admission.PodNotChecked:
            return _with_note(forecast, "You may not create pods, so the API server has not checked the new ones.")
        if any(text in cause for text in _MISSING_REFERENCES):
            return _with_note(forecast, f"The new pods need an object that does not exist yet: {cause}")
        if cause:
            return replace(forecast, blocked=summarize([pod_admission.describe_rejection(resource, pod, cause)]))
    return forecast


def _with_note(forecast: Forecast, note: str) -> Forecast:
    return replace(forecast, messages=(*forecast.messages, note))
