"""The init containers that put a snapshot back before etcd starts. Pure."""

from __future__ import annotations

from typing import Any

from common.kube.objects import Pod
from common.workload.security import container_security
from common.workload.templates import Templates
from etcd_operator.restore import arguments
from etcd_operator.restore.progress import Restoration
from etcd_operator.versions import Version

LEAST = {"requests": {"cpu": "50m", "memory": "96Mi"}}
TIDY = "restore-tidy"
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


def with_tidying(pod: dict[str, Any], operators_image: str) -> dict[str, Any]:
    """The pod template with an init container that deletes the data from before a restore."""
    container = _TEMPLATES.render(
        "tidy_container",
        name=TIDY,
        image=operators_image,
        arguments=arguments.program("tidy", f"--folder={arguments.DATA_FOLDER}"),
        resources=LEAST,
        container_security=container_security(),
    )
    return {**pod, "spec": {**pod["spec"], "initContainers": [container]}}


def has_tidied(pod: Pod) -> bool:
    """Whether that init container has succeeded."""
    ends = (status.state.terminated for status in pod.status.init_container_statuses if status.name == TIDY)
    return any(end is not None and end.exit_code == 0 for end in ends)


def restore_image(pod: dict[str, Any]) -> str:
    """The operator image that `with_restore` or `with_tidying` put into a pod template, or an empty string."""
    containers = pod.get("spec", {}).get("initContainers") or ()
    return next((container["image"] for container in containers if container["name"] in ("restore-fetch", TIDY)), "")
