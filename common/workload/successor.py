"""The pod that a StatefulSet creates in place of another, and whether it fits into the quota. Pure.

Source: kubernetes/kubernetes, pkg/controller/statefulset and the admission plugin ResourceQuota.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal

from common.json_types import JsonDict, JsonMapping
from common.kube.quantity import parse_quantity
from common.kube.resource import POD, STATEFUL_SET

_QUOTA_ERROR = re.compile(r"exceeded quota: [^,]*, requested: (\S+), used: (\S+), limited: (\S+)")
_POD_COUNTS = ("pods", "count/pods")


def successor_of(pod: str, stateful_set: JsonMapping, stateful_set_uid: str) -> JsonDict:
    """Return the pod of this name that the StatefulSet's template yields."""
    meta = stateful_set["metadata"]
    spec = stateful_set["spec"]
    template = spec["template"]
    claims = [claim["metadata"]["name"] for claim in spec.get("volumeClaimTemplates") or ()]
    volumes = [{"name": name, "persistentVolumeClaim": {"claimName": f"{name}-{pod}"}} for name in claims]
    volumes += [volume for volume in template["spec"].get("volumes") or () if volume["name"] not in claims]
    identity = {"statefulset.kubernetes.io/pod-name": pod, "apps.kubernetes.io/pod-index": pod.rpartition("-")[2]}
    owner = {"apiVersion": STATEFUL_SET.api_version, "kind": STATEFUL_SET.kind, "name": meta["name"]}
    return {
        "apiVersion": POD.api_version,
        "kind": POD.kind,
        "metadata": {
            "name": pod,
            "namespace": meta["namespace"],
            "labels": {**template["metadata"]["labels"], **identity},
            "annotations": template["metadata"].get("annotations") or {},
            "ownerReferences": [{**owner, "uid": stateful_set_uid, "controller": True}],
        },
        "spec": {**template["spec"], "hostname": pod, "subdomain": spec.get("serviceName", ""), "volumes": volumes},
    }


def fits_in_place_of(old_pod: JsonMapping, rejection: str) -> bool:
    """Whether a new pod was rejected only because the quota still counts the one that it replaces."""
    found = _QUOTA_ERROR.search(rejection)
    if found is None:
        return False
    requested, used, limited = map(_amounts, found.groups())
    return all(used[entry] - _usage(old_pod, entry) + amount <= limited[entry] for entry, amount in requested.items())


def peak_usage(pod: JsonMapping, amount: Callable[[JsonMapping], Decimal]) -> Decimal:
    """Return the most that a pod's containers need at any one time, which is what the scheduler and quotas count."""
    running = peak = Decimal(0)
    for container in pod["spec"].get("initContainers") or ():
        peak = max(peak, running + amount(container))
        if container.get("restartPolicy") == "Always":
            running += amount(container)
    return max(peak, running + sum(map(amount, pod["spec"].get("containers") or ())))


def _amounts(listed: str) -> dict[str, Decimal]:
    pairs = (entry.partition("=") for entry in listed.split(","))
    return {name: parse_quantity(quantity) for name, _, quantity in pairs}


def _usage(pod: JsonMapping, entry: str) -> Decimal:
    if entry in _POD_COUNTS:
        return Decimal(1)
    section = "limits" if entry.startswith("limits.") else "requests"
    resource = entry.removeprefix(f"{section}.")
    containers = peak_usage(pod, lambda one: parse_quantity(one.get("resources", {}).get(section, {}).get(resource, 0)))
    return containers + parse_quantity(pod["spec"].get("overhead", {}).get(resource, 0))
