"""The defaults and the validation of the fake API server.

Source: kubernetes/kubernetes, pkg/apis/{apps,batch,core}/validation and plugin/pkg/admission/storage.
"""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Mapping

from common.kube.errors import Forbidden, Invalid
from common.kube.json_types import JsonDict
from common.kube.quantity import to_bytes
from common.testing.kubernetes.documents import at, merged, name_of, owners_of

DEFAULT_CLASS = "standard"
_DEFAULTS: Mapping[str, JsonDict] = {
    "StatefulSet": {
        "replicas": 1,
        "podManagementPolicy": "OrderedReady",
        "updateStrategy": {"type": "RollingUpdate"},
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"},
    },
    "Deployment": {"replicas": 1},
    "Job": {"backoffLimit": 6},
    "PersistentVolumeClaim": {"storageClassName": DEFAULT_CLASS},
}
_CLAIM_TEMPLATE = {
    "apiVersion": "v1",
    "kind": "PersistentVolumeClaim",
    "spec": {"volumeMode": "Filesystem"},
    "status": {"phase": "Pending"},
}
_IMMUTABLE = {
    "StatefulSet": ("selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates"),
    "Deployment": ("selector",),
    "Job": ("template", "podFailurePolicy"),
    "PersistentVolumeClaim": ("storageClassName", "accessModes", "dataSource", "selector"),
    "Pod": ("volumes", "affinity"),
}


def with_defaults(new: JsonDict) -> JsonDict:
    """Return an object as it is stored."""
    if "stringData" in new:
        data = {key: b64encode(text.encode()).decode() for key, text in new["stringData"].items()}
        new = merged(new, {"data": data, "stringData": None})
    spec = new.get("spec")
    for name, default in _DEFAULTS.get(new["kind"], {}).items():
        value = at(spec, name)
        new = {**new, "spec": {**new["spec"], name: default if value is None else merged(default, value)}}
    if new["kind"] == "StatefulSet" and (templates := at(spec, "volumeClaimTemplates")):
        new["spec"]["volumeClaimTemplates"] = [merged(_CLAIM_TEMPLATE, template) for template in templates]
    return new


def requested_size(pvc: JsonDict) -> str:
    """Return the quantity that a PVC requests."""
    return str(pvc["spec"]["resources"]["requests"]["storage"])


def validate(old: JsonDict | None, new: JsonDict, classes: Mapping[str, JsonDict]) -> None:
    """Raise Invalid or Forbidden for a write that the API server rejects."""
    if sum(bool(owner.get("controller")) for owner in owners_of(new)) > 1:
        raise invalid(new, "metadata.ownerReferences: Only one reference can have Controller set to true")
    strategy = at(new, "spec", "updateStrategy") if new["kind"] == "StatefulSet" else None
    if strategy and strategy["type"] == "OnDelete" and "rollingUpdate" in strategy:
        raise invalid(new, "spec.updateStrategy.rollingUpdate: only allowed for updateStrategy 'RollingUpdate'")
    if old is None:
        return
    for name in _IMMUTABLE.get(new["kind"], ()):
        if old["spec"].get(name) != new["spec"].get(name):
            raise invalid(new, f"spec.{name}: field is immutable")
    if new["kind"] == "PersistentVolumeClaim" and requested_size(old) != requested_size(new):
        _validate_resize(old, new, classes)


def _validate_resize(old: JsonDict, new: JsonDict, classes: Mapping[str, JsonDict]) -> None:
    if at(old, "status", "phase") != "Bound":
        raise invalid(new, "spec is immutable after creation except resources.requests for bound claims")
    if to_bytes(requested_size(new)) < to_bytes(old["status"]["capacity"]["storage"]):
        raise invalid(new, "spec.resources.requests.storage: field can not be less than status.capacity")
    if not at(classes, new["spec"]["storageClassName"], "allowVolumeExpansion"):
        message = (
            "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must "
            "support resize"
        )
        raise Forbidden(403, "Forbidden", message)


def invalid(found: JsonDict, message: str) -> Invalid:
    """Return the error for an invalid object."""
    return Invalid(422, "Invalid", f'{found["kind"]} "{name_of(found)}" is invalid: {message}')
