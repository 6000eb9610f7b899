"""Builds the pod template of a standby cluster."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk.backups import key_prefix, with_job_access
from common.sdk.workload import container_security
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.api.v1_standby import Standby
from etcd_operator.api.versions import Version
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.arguments import DATA_DIR, bucket_args
from etcd_operator.standby.observation import FOLLOWER_CONTAINER
from etcd_operator.workload.names import TEMPLATES, Manifest
from etcd_operator.workload.resources import restore_resources


def source_prefix(observed: Observation, standby: Standby) -> str:
    """Return the primary's prefix. The default suits a primary of the same name in another Kubernetes cluster."""
    return key_prefix(standby.destination, observed.key.namespace, observed.key.name)


def follower_pod(
    member: Manifest, observed: Observation, standby: Standby, version: Version, user: Mapping[str, object]
) -> Manifest:
    """Replace the containers of a member's pod template with the follower, which has the access of a restore."""
    options = [f"--prefix={source_prefix(observed, standby)}", f"--folder={DATA_DIR}", f"--etcd-version={version}"]
    added = TEMPLATES.render(
        "standby_container",
        name=FOLLOWER_CONTAINER,
        image=_follower_image(observed),
        arguments=["etcd_operator", "standby", *bucket_args(standby.destination), *options],
        port=METRICS_PORT,
        s3_secret=standby.destination.secret_name or "",
        resources=restore_resources(observed.spec),
        container_security={**container_security(), **user},
    )
    spec = member["spec"]
    volumes = [*spec.get("volumes", ()), *added.get("volumes", ())]
    pod = {**member, "spec": {**spec, "initContainers": [added["container"]], "volumes": volumes}}
    pod = with_job_access(pod, FOLLOWER_CONTAINER, observed.spec.jobs, standby.destination)
    moved = {"containers": pod["spec"]["initContainers"], "initContainers": spec.get("initContainers")}
    return {**pod, "spec": {name: value for name, value in (pod["spec"] | moved).items() if value not in (None, [])}}


def _follower_image(observed: Observation) -> str:
    """Working followers keep their image until the next rollout, so that an operator upgrade does not restart them."""
    live = observed.stateful_set
    if live is None or not live.follows:
        return observed.restores.image
    restarting = any(pod.outdated or pod.failure_reason for pod in observed.pods)
    failing = any(report.failing for report in observed.followers.values())
    return observed.restores.image if restarting or failing else live.follower_image
