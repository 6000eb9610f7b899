"""Decide which resources this operator instance reconciles, so that several instances can share a cluster."""

from __future__ import annotations

from common.sdk import CustomResource, World
from prom_operator.api import alertmanager, thanos_ruler, v1
from prom_operator.server.observation.selectors import matches
from prom_operator.settings import CONTROLLER_ID, settings_of


def why_unmanaged(resource: CustomResource, world: World) -> str:
    """Say why another instance is responsible for a resource, or return an empty string.

    A snapshot or restore belongs to the instance of its Prometheus. Until that exists, its own metadata decides.
    """
    if name := getattr(resource.spec, "prometheus_name", None):
        resource = world.custom[v1.KIND.key].get(resource.metadata.namespace, name) or resource
    settings, meta = settings_of(world), resource.metadata
    by_kind = {alertmanager.KIND.key: settings.alertmanager, thanos_ruler.KIND.key: settings.thanos_ruler}
    own = by_kind.get(resource.kind.key, settings.prometheus)
    subject = f"{resource.kind.resource.kind} {meta.namespace}/{meta.name}"
    if (assigned := meta.annotations.get(CONTROLLER_ID, "")) != settings.controller_id:
        return f"{subject} has {CONTROLLER_ID} {assigned!r}, but --controller-id is {settings.controller_id!r}"
    if not settings.includes(meta.namespace, own.namespaces):
        return f"{subject} is in a namespace that the operator's flags exclude"
    if not matches(own.selector, meta.labels):
        return f"{subject} does not match the operator's instance selector"
    return ""
