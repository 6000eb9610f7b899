"""The defaults and the validation of the fake API server.

Source: kubernetes/kubernetes, pkg/apis/{apps,batch,core}/validation and plugin/pkg/admission/storage.
"""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Mapping

from common.json_types import JsonDict
from common.kube.errors import Forbidden, Invalid
from common.kube.quantity import to_bytes
from common.kube.resource import POD, Resource
from common.testing.kubernetes.documents import at, is_terminating, merged, name_of, owners_of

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
    "PersistentVolumeClaim": {"storageClassName": DEFAULT_CLASS, "volumeMode": "Filesystem"},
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
    "Job": ("template", "podFailurePolicy", "completions"),
    "PersistentVolumeClaim": ("storageClassName", "accessModes", "volumeMode", "dataSource", "selector"),
    "Pod": ("volumes", "affinity"),
}
_GROUPS_WITHOUT_GENERATION = ("", "coordination.k8s.io", "events.k8s.io", "rbac.authorization.k8s.io", "storage.k8s.io")
_OMITTED_IF_EMPTY = ("labels", "annotations", "finalizers", "ownerReferences")
_LABEL_VALUE = re.compile(r"([A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?)?", re.ASCII)


def is_custom(resource: Resource) -> bool:
    """Whether a CRD defines this kind."""
    return "." in resource.group and not resource.group.endswith(".k8s.io")


def has_generation(resource: Resource) -> bool:
    """Whether the API server counts the changes to the spec of this kind."""
    return resource.group not in _GROUPS_WITHOUT_GENERATION or resource == POD


def with_defaults(new: JsonDict) -> JsonDict:
    """Return an object as it is stored."""
    metadata = {name: value for name, value in new["metadata"].items() if value or name not in _OMITTED_IF_EMPTY}
    new = {**new, "metadata": metadata}
    if "stringData" in new:
        data = {key: b64encode(text.encode()).decode() for key, text in new["stringData"].items()}
        new = merged(new, {"data": data, "stringData": None})
    spec = new.get("spec")
    for name, default in _DEFAULTS.get(new["kind"], {}).items():
        value = at(spec, name)
        new = {**new, "spec": {**new["spec"], name: default if value is None else merged(default, value)}}
    if new["kind"] == "StatefulSet":
        if templates := at(spec, "volumeClaimTemplates"):
            new["spec"]["volumeClaimTemplates"] = [merged(_CLAIM_TEMPLATE, template) for template in templates]
        if not at(spec, "updateStrategy", "type"):
            new["spec"]["updateStrategy"] = merged({"rollingUpdate": {"partition": 0}}, new["spec"]["updateStrategy"])
    return new


def requested_size(pvc: JsonDict) -> str:
    """Return the quantity that a PVC requests."""
    return str(pvc["spec"]["resources"]["requests"]["storage"])


def validate(old: JsonDict | None, new: JsonDict, classes: Mapping[str, JsonDict]) -> None:
    """Raise Invalid or Forbidden for a write that the API server rejects."""
    _validate_metadata(old, new)
    if new["kind"] == "StatefulSet":
        _validate_stateful_set(new)
    if old is None:
        return
    for name in _IMMUTABLE.get(new["kind"], ()):
        if old["spec"].get(name) != new["spec"].get(name):
            raise invalid(new, f"spec.{name}: field is immutable")
    if old.get("immutable") and (old.get("data") != new.get("data") or not new.get("immutable")):
        raise invalid(new, "data: Forbidden: field is immutable when `immutable` is set")
    if new["kind"] == "PersistentVolumeClaim":
        if old["spec"].get("volumeName") not in (None, "", new["spec"].get("volumeName")):
            raise invalid(new, "spec.volumeName: field is immutable")
        if to_bytes(requested_size(old)) != to_bytes(requested_size(new)):
            _validate_resize(old, new, classes)


def _validate_metadata(old: JsonDict | None, new: JsonDict) -> None:
    meta = new["metadata"]
    if sum(bool(owner.get("controller")) for owner in owners_of(new)) > 1:
        raise invalid(new, "metadata.ownerReferences: Only one reference can have Controller set to true")
    if meta.get("labels") != at(old, "metadata", "labels"):
        for value in meta.get("labels", {}).values():
            if not isinstance(value, str) or not _LABEL_VALUE.fullmatch(value):
                raise invalid(new, f"metadata.labels: Invalid value: {value!r}")
    if old and is_terminating(old) and set(meta.get("finalizers", ())) - set(old["metadata"]["finalizers"]):
        raise invalid(new, "metadata.finalizers: no new finalizers can be added if the object is being deleted")


def _validate_stateful_set(new: JsonDict) -> None:
    spec = new["spec"]
    if spec["updateStrategy"]["type"] == "OnDelete" and "rollingUpdate" in spec["updateStrategy"]:
        raise invalid(new, "spec.updateStrategy.rollingUpdate: only allowed for updateStrategy 'RollingUpdate'")
    selector = at(spec, "selector", "matchLabels") or {}
    if not selector.items() <= (at(spec, "template", "metadata", "labels") or {}).items():
        raise invalid(new, "spec.template.metadata.labels: `selector` does not match template `labels`")


def _validate_resize(old: JsonDict, new: JsonDict, classes: Mapping[str, JsonDict]) -> None:
    if at(old, "status", "phase") != "Bound":
        raise invalid(new, "spec is immutable after creation except resources.requests for bound claims")
    size = to_bytes(requested_size(new))
    if size < to_bytes(requested_size(old)):
        if size <= to_bytes(old["status"]["capacity"]["storage"]):
            raise invalid(new, "spec.resources.requests.storage: field can not be less than status.capacity")
    elif not at(classes, new["spec"]["storageClassName"], "allowVolumeExpansion"):
        message = (
            "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must "
            "support resize"
        )
        raise Forbidden(403, "Forbidden", message)


def invalid(found: JsonDict, message: str) -> Invalid:
    """Return the error for an invalid object."""
    return Invalid(422, "Invalid", f'{found["kind"]} "{name_of(found)}" is invalid: {message}')
