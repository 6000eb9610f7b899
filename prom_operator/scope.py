"""Decide which resources this operator instance reconciles, so that several instances can share a cluster."""

from __future__ import annotations

from functools import partial

from common.sdk import CustomResource, World
from common.sdk.rehearsal import copy_name, is_rehearsal_copy
from prom_operator.api import alertmanager, thanos_ruler, v1
from prom_operator.server.selection.selectors import matches
from prom_operator.settings import CONTROLLER_ID, copy_controller_id, settings_of


def why_unmanaged(resource: CustomResource, world: World) -> str:
    """Say why another instance is responsible for a resource, or return an empty string.

    A snapshot, restore or rehearsal belongs to the instance of its Prometheus, or else to that of the rehearsal's copy.
    Without either, its own metadata decides.
    """
    if resource.kind.is_class:
        return ""
    if name := getattr(resource.spec, "prometheus_name", None):
        find = partial(world.custom[v1.KIND.key].get, resource.metadata.namespace)
        resource = find(name) or find(copy_name(resource.metadata.uid)) or resource
    settings = settings_of(world)
    meta = resource.metadata
    by_kind = {alertmanager.KIND.key: settings.alertmanager, thanos_ruler.KIND.key: settings.thanos_ruler}
    own = by_kind.get(resource.kind.key, settings.prometheus)
    subject = f"{resource.kind.resource.kind} {meta.namespace}/{meta.name}"
    expected = copy_controller_id(settings.controller_id) if is_rehearsal_copy(meta) else settings.controller_id
    if (assigned := meta.annotations.get(CONTROLLER_ID, "")) != expected:
        return f"{subject} has {CONTROLLER_ID} {assigned!r}, but --controller-id is {settings.controller_id!r}"
    if not settings.includes(meta.namespace, own.namespaces):
        return f"{subject} is in a namespace that the operator's flags exclude"
    if not matches(own.selector, meta.labels):
        return f"{subject} does not match the operator's instance selector"
    return ""
