"""The init containers that restore a snapshot before etcd starts."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import Pod
from common.sdk.workload import container_security
from etcd_operator.api.versions import Version
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import RESTORE_PENDING_KEY
from etcd_operator.restore.arguments import (
    DATA_DIR,
    fetch_args,
    restore_command,
    snapshot_restore_args,
    subcommand_args,
    swap_args,
)
from etcd_operator.restore.recovery import ActiveRestore, RecoveryState
from etcd_operator.workload.names import CONTAINER, TEMPLATES, Manifest

FETCH_CONTAINER = "restore-fetch"
SWAP_CONTAINER = "restore-swap"
RESTORE_CONTAINERS = (FETCH_CONTAINER, "restore", SWAP_CONTAINER)
CLEANUP_CONTAINER = "restore-tidy"
START_TIMEOUT_SECONDS = 60.0
CHECK_AT_START_VARIABLE = "CHECK_AT_START"
CHECK_AT_START = f"$({CHECK_AT_START_VARIABLE})"
"""Turns etcd's initial corruption check off until the restore has finished. The kubelet reads it at every start.

Members that start together each wait 7 s for every peer's hash, and their data is one verified snapshot.
"""


def with_restore_containers(
    pod: Manifest,
    active: ActiveRestore,
    *,
    name: str,
    image: str,
    operators_image: str,
    version: Version,
    urls: list[str],
    user: Mapping[str, object],
    resources: Mapping[str, object],
) -> Manifest:
    """Add the restore init containers to a pod template."""
    added = TEMPLATES.render(
        "restore_containers",
        name=name,
        image=image,
        operators_image=operators_image,
        pod_variables=_pod_variables(name),
        fetch=fetch_args(active),
        command=restore_command(version),
        restore=snapshot_restore_args(active, name, urls, "$(POD_NAME)", version),
        staged=active.staged,
        swap=swap_args(active),
        root_password=active.auth and active.auth.root_password,
        s3_secret="" if active.staged else active.destination.secret_name or "",
        resources=resources,
        container_security={**container_security(), **user},
    )
    spec = dict(pod["spec"])
    for field in ("initContainers", "volumes"):
        if added.get(field):
            spec[field] = [*spec.get(field, []), *added[field]]
    return {**pod, "spec": spec}


def _pod_variables(cluster: str) -> list[Manifest]:
    """The list of the pods that may still restore is read at every container start."""
    pending = {"name": f"{cluster}-members", "key": RESTORE_PENDING_KEY, "optional": True}
    return [
        {"name": "POD_NAME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
        {"name": "RESTORE_PENDING", "valueFrom": {"configMapKeyRef": pending}},
    ]


def with_cleanup_container(
    pod: Manifest, operators_image: str, user: Mapping[str, object], resources: Mapping[str, object]
) -> Manifest:
    """Add the init container that deletes the data from before a restore."""
    container = TEMPLATES.render(
        "tidy_container",
        name=CLEANUP_CONTAINER,
        image=operators_image,
        arguments=subcommand_args("tidy", f"--folder={DATA_DIR}"),
        resources=resources,
        container_security={**container_security(), **user},
    )
    return {**pod, "spec": {**pod["spec"], "initContainers": [container]}}


def cleanup_succeeded(pod: Pod) -> bool:
    """Whether the cleanup init container has succeeded."""
    statuses = pod.status.init_container_statuses
    ends = (status.state.terminated for status in statuses if status.name == CLEANUP_CONTAINER)
    return any(end is not None and end.exit_code == 0 for end in ends)


def operator_container(pod: Manifest) -> Manifest:
    """Return the restore or cleanup container of a pod template that runs the operator's image, or an empty map."""
    containers = pod.get("spec", {}).get("initContainers") or ()
    return next((c for c in containers if c["name"] in (FETCH_CONTAINER, SWAP_CONTAINER, CLEANUP_CONTAINER)), {})


def restore_in_template(state: RecoveryState) -> ActiveRestore | None:
    """Return the restore whose init containers belong in the pod template.

    They are removed after the restore, which restarts some pods; see `restored_pods`. Ephemeral members would lose
    their data in that, so they keep the containers, which then do nothing, until the template changes anyway.
    """
    if state.restoring is not None:
        return state.restoring if state.restoring.stage == "Restoring" else None
    return state.lasting


def cleans_up_at_start(observed: Observation, state: RecoveryState) -> bool:
    """Whether members delete the data from before a restore themselves: no Job can share a ReadWriteOncePod volume.

    Not after a restore by release 0.1.0, because upgrading the operator must restart no pod.
    """
    has_old_data = bool(state.leftovers and state.finished and state.finished[-1].asked_by)
    return has_exclusive_volumes(observed) and has_old_data and not state.in_progress


def has_exclusive_volumes(observed: Observation) -> bool:
    """Whether only one pod at a time can mount a member's volume."""
    live = observed.stateful_set
    return live is not None and "ReadWriteOncePod" in (live.claim_spec or {}).get("accessModes", ())


def is_held_up_by_restore(pod: Pod, unready_seconds: float) -> bool:
    """Whether a restored pod cannot start etcd again, as after a reboot if the bucket's Secret or the image is gone."""
    is_restored = any(status.name == SWAP_CONTAINER for status in pod.status.init_container_statuses)
    waiting = pod.container(CONTAINER).state.waiting
    is_held_up = waiting is not None and waiting.reason != "CrashLoopBackOff"
    return is_restored and is_held_up and unready_seconds >= START_TIMEOUT_SECONDS
