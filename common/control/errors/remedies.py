"""What to do about a request that the API server rejected. Pure.

A Status has no field that tells the admission plugins apart, so this reads their messages. It only selects advice.
Source: kubernetes/kubernetes, the plugins ResourceQuota, LimitRanger, PodSecurity and ServiceAccount.
"""

from __future__ import annotations

import re

WEBHOOK_FAILED = "failed calling webhook"
QUOTA_EXCEEDED = "exceeded quota"
_CONTAINER_RESOURCES = re.compile(
    r"failed quota: .*must specify|(usage|ratio) per (Container|Pod) is|resources\.(requests|limits)\S*: Invalid value"
)
_COMPUTE_QUOTA = re.compile(r"exceeded quota: [^,]*, requested: \S*(cpu|memory|ephemeral-storage)=")
_MISSING_VOLUME = re.compile(r"volumeMounts\[\d+\]\.name: Not found")
_TERMINATING_PVC = re.compile(r"pvc (\S+) is being deleted")  # from the StatefulSet controller
_CORRECT_FIELD = "Correct the field of the spec that results in this value."
_RECREATE_SERVICE = "or delete the Service so that the operator recreates it, with new addresses."
_REMEDIES = {
    WEBHOOK_FAILED: "Ask an administrator to fix that admission webhook.",
    QUOTA_EXCEEDED: "Raise the ResourceQuota, or free some of it.",
    "status unknown for quota": "Wait until the ResourceQuota has a status.",
    "cannot find RESTMapping": "Wait until the API server has discovered the new CRD.",
    "you can't set finalizers on": "Allow the operator's ServiceAccount to update the finalizers of the owner.",
    "resource you can't delete": "Allow the operator's ServiceAccount to delete this kind, which adoption requires.",
    "usage per PersistentVolumeClaim": "Request a volume size that the LimitRange allows.",
    "violates PodSecurity": "Change the pod's settings in the spec to meet the namespace's Pod Security level.",
    "error looking up service account": "Create the ServiceAccount, or name another one in the spec.",
    "no PriorityClass with name": "Create the PriorityClass, or name another one in the spec.",
    "pod rejected: RuntimeClass": "Create the RuntimeClass, or name another one in the spec.",
    "because it is being terminated": "The namespace is being deleted.",
    "denied the request": "Change the spec to satisfy the webhook, or ask its administrator for an exemption.",
    "denied request": "Change the spec to satisfy the policy, or ask its administrator for an exemption.",
    " in API group ": "Grant the operator's ServiceAccount this permission.",
    "updates to statefulset spec for fields other than": (
        "If an admission policy changes volumeClaimTemplates, limit it to CREATE requests, or delete the StatefulSet "
        "with --cascade=orphan so that the operator recreates it."
    ),
    "as indicated by `ipFamilies": f"Restore service.ipFamilies, {_RECREATE_SERVICE}",
    "may not change once set": f"Restore the previous value, {_RECREATE_SERVICE}",
    "not configured on this cluster": "Remove this family from service.ipFamilies.",
    "not configured for dual-stack": "Set service.ipFamilyPolicy to PreferDualStack or SingleStack.",
    "Invalid value": _CORRECT_FIELD,
    "Unsupported value": _CORRECT_FIELD,
    "Duplicate value": _CORRECT_FIELD,
}


def terminating_pvc_remedy(message: str) -> str:
    """Return the advice for a pod that waits for the deletion of its PVC, or "" for any other message."""
    if (found := _TERMINATING_PVC.search(message)) is None:
        return ""
    return (
        f"If this lasts, `kubectl describe pvc {found[1]}` lists the pods that keep it, such as those of finished "
        "Jobs. Deleting them gives up its data, unless its PersistentVolume is retained."
    )


def remedy_for(message: str, resources_field: str = "") -> str:
    """Return the advice for an error message. `resources_field` sets the resources of the rejected pod's containers."""
    if _CONTAINER_RESOURCES.search(message):
        if not resources_field:
            return "Ask an administrator for a LimitRange whose defaults admit these containers."
        return f"Set requests and limits that the namespace's LimitRange and ResourceQuota allow in {resources_field}."
    if resources_field and _COMPUTE_QUOTA.search(message):
        return f"Raise the ResourceQuota, or lower the requests and limits in {resources_field}."
    if _MISSING_VOLUME.search(message):
        return "Add a volume with this name, or remove the mount."
    fallback = "Correct the spec, or ask an administrator about the policy."
    return next((remedy for text, remedy in _REMEDIES.items() if text in message), fallback)


def describe_invalid_object(kind: str, message: str, resources_field: str = "") -> str:
    """Return the message for an edit whose generated object the API server finds invalid."""
    return f"The API server rejects the resulting {kind}: {message.rstrip('.')}. {remedy_for(message, resources_field)}"
