"""A cluster's gate from the caches alone, for the snapshot and restore controllers and for the executor."""

from __future__ import annotations

from common.sdk import Admission, CustomResource, Gate, Key, Operation, World
from common.sdk.backups import FIRST_STATUS_TIMEOUT_SECONDS
from etcd_operator.api import v1
from etcd_operator.api.hub import spec_of
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe import observe_cached
from etcd_operator.operations.gate import CREATE, recorded_gate


def cached_gate(key: Key, world: World) -> Gate:
    """Return the operations that have started.

    Whose turn a request is depends on the members, so only the cluster's own reconcile can tell.
    """
    resource = world.resource(key)
    if resource is None or spec_of(resource) is None:
        return Gate()
    observed = observe_cached(resource, world)
    started = (operation for operation in recorded_gate(observed).operations if operation.started)
    return Gate(tuple(one for one in started if one != CREATE or _is_being_created(observed, resource)))


def _is_being_created(observed: Observation, resource: CustomResource) -> bool:
    """A cluster that gets no objects may be run by coreos/etcd-operator, and a snapshot is the way to migrate it."""
    if not observed.is_new or (resource.kind is v1.KIND and resource.status):
        return True
    return observed.now < observed.created_at + FIRST_STATUS_TIMEOUT_SECONDS


def blocker(admission: Admission, world: World) -> Operation | None:
    """Return what has started since a step was planned, and must finish first."""
    return cached_gate(admission.cluster, world).blocker(admission.operation)
