"""Decides whether the nodes' version supports a destination, and whether their pods have what it needs."""

from __future__ import annotations

from common.control.plan import Reason
from common.snapshot.api import Destination
from es_operator.api import s3_support
from es_operator.api.s3_support import DESTINATION_UNSUPPORTED
from es_operator.objects.s3_needs import desired_identity, is_keyless, provides_own_plugin, recorded_access
from es_operator.observation.cluster import Observation
from es_operator.observation.s3 import S3_PLUGIN, NodeAccess
from es_operator.observation.workloads import Pod
from es_operator.rules.repositories import AWAITING_RESTART, awaited_access, destination_errors

STARTUP_SECONDS = 300.0
"""How long a new pod is awaited. After that, a snapshot of the other nodes is better than none."""


def unsupported_destination(observed: Observation, destination: Destination, *, writes: bool = True) -> Reason | None:
    """Return why the nodes can never use the destination as it is, if that is so."""
    version, errors = observed.version, list(destination_errors(observed, destination))
    if version is not None and writes and destination.encryption is not None:
        errors.append(s3_support.encryption_error(version, destination.encryption.algorithm))
    if version is not None and destination.web_identity is not None:
        errors.append(s3_support.web_identity_error(version))
        identity = desired_identity(observed)
        if identity is not None and identity.web_identity != destination.web_identity:
            errors.append(
                "A node has only one identity, and an earlier destination without keys has chosen another. "
                "Give all destinations without keys the same destination.webIdentity."
            )
    return next((Reason(DESTINATION_UNSUPPORTED, error) for error in errors if error), None)


def awaited_restart(observed: Observation, destination: Destination, *, starting: bool = False) -> Reason | None:
    """Return which pod has yet to restart with the plugin, the CA or the identity for a destination, if any.

    A pod of 0.1.0 is not awaited unless a restart is due: its user may have provided both through the podTemplate.
    A CA that has merely changed is not awaited either, because a red cluster cannot restart until it is restored.
    With `starting`, a pod that has just been recreated is awaited too.
    """
    if destination.provider != "s3":
        new = (pod for pod in observed.pods if starting and _is_starting(observed, pod))
        return awaited_access(observed, destination) or next(
            (Reason(AWAITING_RESTART, f"Waiting for {pod.name} to start") for pod in new), None
        )
    secret = destination.secret_name if observed.s3.cas.get(destination.secret_name or "") else None
    supported = observed.version is not None and s3_support.supports_web_identity(observed.version)
    identity = desired_identity(observed) if supported and is_keyless(observed, destination) else None
    plugin = any(access.plugin for access in recorded_access(observed.workloads))
    for pod in observed.pods if secret or identity or plugin else ():
        if _keeps_old_defaults(observed, pod) and destination.web_identity is None:
            continue
        (has,) = recorded_access([pod]) or [NodeAccess()]
        if secret is not None and secret not in has.cas:
            return Reason(AWAITING_RESTART, f"Waiting for {pod.name} to restart with the CA in Secret {secret}")
        if identity is not None and (has.identity is None or has.identity.web_identity != identity.web_identity):
            return Reason(AWAITING_RESTART, f"Waiting for {pod.name} to restart with its ServiceAccount token for S3")
        if plugin and not has.plugin and pod in observed.stale_pods:
            return Reason(AWAITING_RESTART, f"Waiting for {pod.name} to restart with the plugin {S3_PLUGIN}")
        if starting and _is_starting(observed, pod):
            return Reason(AWAITING_RESTART, f"Waiting for {pod.name} to start")
    return None


def _is_starting(observed: Observation, pod: Pod) -> bool:
    return not pod.ready and observed.now - pod.created < STARTUP_SECONDS


def plugin_advice(observed: Observation, node: str = "") -> str:
    """Say how this node, or every node, gets repository-s3."""
    legacy, pod = observed.layout.role_label, observed.pod(node)
    image = "elastic-search-image" if legacy else "spec.image"
    if pod is None or pod in observed.stale_pods:
        return "Each pod installs it when it starts, unless its image contains it."
    if provides_own_plugin(observed):
        return "Check what spec.plugins and the podTemplate install."
    if _keeps_old_defaults(observed, pod):
        edit = "change a field of the pods, such as annotations" if legacy else f"add {S3_PLUGIN} to spec.plugins"
        return (
            f"Upgrading the operator restarts no pod, so it is installed with the next rollout. To start one, {edit}."
        )
    if not any(access.plugin for access in recorded_access([pod])):
        return "The operator restarts the pods to install it."
    mirror = "" if legacy else ", or add the URL of a mirror's copy to spec.plugins"
    return (
        f"The pod could not download it; see the log of its container plugins. Delete the pod to retry, set {image} to "
        f"an image that contains the plugin{mirror}."
    )


def _keeps_old_defaults(observed: Observation, pod: Pod) -> bool:
    workload = observed.workload(pod.group)
    return pod.old_defaults and (workload is None or workload.old_defaults)
