"""The init containers that put a snapshot back before etcd starts. Pure."""

from __future__ import annotations

from typing import Any

from common.workload.security import container_security
from common.workload.templates import Templates
from etcd_operator.restore import arguments
from etcd_operator.restore.progress import Restoration
from etcd_operator.versions import Version

LEAST = {"requests": {"cpu": "50m", "memory": "96Mi"}}
_TEMPLATES = Templates("etcd_operator")


def with_restore(
    pod: dict[str, Any], one: Restoration, *, name: str, image: str, operators_image: str, version: Version,
    urls: list[str], own_url: str,
) -> dict[str, Any]:  # fmt: skip
    """The pod template with them. The cluster's token is new with each restore, and so is the cluster's ID."""
    token = f"{name}-{one.id}"
    added = _TEMPLATES.render(
        "restore_containers",
        name=name,
        image=image,
        operators_image=operators_image,
        fetch=arguments.fetch(one),
        command=arguments.tool(version),
        restore=arguments.restore(one, urls, own_url, token, version),
        swap=arguments.swap(one),
        s3_secret=one.destination.secret_name or "",
        resources=LEAST,
        container_security=container_security(),
    )
    spec = dict(pod["spec"])
    for field in ("initContainers", "volumes"):
        if added.get(field):
            spec[field] = [*spec.get(field, []), *added[field]]
    return {**pod, "spec": spec}


def restore_image(pod: dict[str, Any]) -> str:
    """The operator image that `with_restore` put into a pod template, or an empty string."""
    containers = pod.get("spec", {}).get("initContainers") or ()
    return next((container["image"] for container in containers if container["name"] == "restore-fetch"), "")
