"""The size of the volumes: in the spec, after growth, and for a recovery."""

from __future__ import annotations

from common.sdk import JsonDict, JsonMapping
from common.sdk.kube import QuantityError, to_bytes
from common.sdk.volumes import grown_volume_bytes, recovery_volume_bytes
from etcd_operator.api.v1 import pvc_spec
from etcd_operator.cluster.observation import Observation
from etcd_operator.maintenance import quota

GROWTH_THRESHOLD = 0.7
"""The share of the largest database that a volume can hold, from which it grows."""


def pvc_size(pvc: JsonMapping) -> int | None:
    """Return the bytes that a PVC spec requests, or None if it has no size. Raises QuantityError."""
    size = ((pvc.get("resources") or {}).get("requests") or {}).get("storage")
    return None if size is None else to_bytes(size)


def spec_bytes(observed: Observation) -> int:
    """Return the size of a PVC in the spec, or 0 if it has none."""
    try:
        return pvc_size(pvc_spec(observed.spec.storage)) or 0
    except QuantityError:
        return 0  # a validation rejects the size


def max_volume_bytes(observed: Observation) -> int:
    """Return the size up to which volumes grow, or 0 if they do not."""
    return 0 if observed.ephemeral else to_bytes(observed.spec.storage.max_size or 0)


def grown_bytes(observed: Observation) -> int:
    """Return the size to which the volumes have grown, or 0 if they have that of the spec."""
    if not max_volume_bytes(observed):
        return 0
    return grown_volume_bytes(spec_bytes(observed), (pvc.requested for pvc in observed.claims))


def recovery_bytes(observed: Observation) -> int:
    """Return the size of the PVCs that a restore creates, or 0 if that of the spec applies."""
    restoring = observed.recovery_state.restoring
    if restoring is None or observed.claims:
        return 0
    size = spec_bytes(observed)
    needed = quota.volume_for_database(int(restoring.chosen.restored_bytes / GROWTH_THRESHOLD))
    larger = recovery_volume_bytes(size, max_volume_bytes(observed), restoring.chosen.volume_bytes, needed)
    return larger if larger > size else 0


def new_pvc_template(observed: Observation) -> JsonDict:
    """Return the PVC template of a new StatefulSet."""
    desired = pvc_spec(observed.spec.storage)
    if not (size := recovery_bytes(observed)):
        return desired
    resources = desired.get("resources") or {}
    requests = {**(resources.get("requests") or {}), "storage": str(size)}
    return {**desired, "resources": {**resources, "requests": requests}}
