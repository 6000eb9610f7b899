"""The init containers that restore a snapshot before etcd starts."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import Pod
from common.sdk.workload import container_security
from etcd_operator.api.versions import Version
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.arguments import (
    DATA_DIR,
    fetch_args,
    restore_command,
    snapshot_restore_args,
    subcommand_args,
    swap_args,
)
from etcd_operator.restore.recovery import ActiveRestore, RecoveryState
from etcd_operator.workload.names import TEMPLATES, Manifest

FETCH_CONTAINER = "restore-fetch"
CLEANUP_CONTAINER = "restore-tidy"


def with_restore_containers(
    pod: Manifest,
    active: ActiveRestore,
    *,
    name: str,
    image: str,
    operators_image: str,
    version: Version,
    urls: list[str],
    own_url: str,
    user: Mapping[str, object],
    resources: Mapping[str, object],
) -> Manifest:
    """Add the restore init containers to a pod template. Each restore gets a new cluster token and cluster ID."""
    token = f"{name}-{active.id}"
    added = TEMPLATES.render(
        "restore_containers",
        name=name,
        image=image,
        operators_image=operators_image,
        fetch=fetch_args(active),
        command=restore_command(version),
        restore=snapshot_restore_args(active, urls, own_url, token, version),
        swap=swap_args(active),
        s3_secret=active.destination.secret_name or "",
        resources=resources,
        container_security={**container_security(), **user},
    )
    spec = dict(pod["spec"])
    for field in ("initContainers", "volumes"):
        if added.get(field):
            spec[field] = [*spec.get(field, []), *added[field]]
    return {**pod, "spec": spec}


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
    return next((c for c in containers if c["name"] in (FETCH_CONTAINER, CLEANUP_CONTAINER)), {})


def restore_in_template(state: RecoveryState) -> ActiveRestore | None:
    """Return the restore whose init containers belong in the pod template.

    A rolling restart removes them after the restore. Ephemeral members would lose their data in it, so they keep the
    containers, which then do nothing, until the template changes for another reason.
    """
    if state.restoring is not None:
        return state.restoring if state.restoring.stage == "Restoring" else None
    return state.lasting


def cleans_up_at_start(observed: Observation, state: RecoveryState) -> bool:
    """Whether members delete the data from before a restore themselves: no Job can share a ReadWriteOncePod volume.

    Not after a restore by release 0.1.0, because upgrading the operator must restart no pod.
    """
    live = observed.stateful_set
    exclusive = live is not None and "ReadWriteOncePod" in (live.claim_spec or {}).get("accessModes", ())
    has_old_data = bool(state.leftovers and state.finished and state.finished[-1].asked_by)
    return exclusive and has_old_data and not state.in_progress
