"""Decides whether the nodes can use a destination, and what their pods still lack for it."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Apply, Destination, Reason, Step, format_names
from common.sdk.backups import volume_problem
from common.sdk.operations import OPERATION_WAITS
from es_operator.api import s3_support
from es_operator.api.s3_support import DESTINATION_UNSUPPORTED, supports_azure_identity
from es_operator.api.versions import Version, product_name
from es_operator.cluster.observation import Observation
from es_operator.repositories.needs import (
    all_destinations,
    desired_identity,
    desired_volumes,
    has_keys,
    is_keyless,
    provides_own_plugin,
    recorded_access,
    uses_azure_identity,
)
from es_operator.repositories.objects import volume_probe_job
from es_operator.repositories.observation import CLOUD_PLUGINS, S3_PLUGIN, NodeAccess, key_source
from es_operator.workload.observation import Pod

AWAITING_RESTART = "AwaitingNodeRestart"
AWAITING_VOLUME = "AwaitingVolume"
PLUGIN_MISSING = "PluginMissing"
PLUGIN_UNCONFIRMED = "PluginUnconfirmed"
VOLUME_SHARERS = "the nodes and the Jobs"
CLOUD_SINCE = Version(7, 10, 0)
STARTUP_SECONDS = 300.0
"""How long a new pod is awaited. After that, a snapshot of the other nodes is better than none."""


def unsupported_destination(observed: Observation, destination: Destination, *, writes: bool = True) -> Reason | None:
    """Return why the nodes can never use the destination as it is, if that is so."""
    version = observed.version
    errors = list(destination_errors(observed, destination))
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
        new = (pod.name for pod in observed.pods if starting and _is_starting(observed, pod))
        reasons = (Reason(AWAITING_RESTART, f"Waiting for {name} to start") for name in new)
        return awaited_access(observed, destination) or next(reasons, None)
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


def awaited_pods(observed: Observation) -> Reason | None:
    """Return the pods that stop or start now. A shard without a replica fails a snapshot until its node is back."""
    stopping = [pod.name for pod in observed.pods if pod.terminating and observed.now <= pod.termination_deadline]
    new = (pod for pod in observed.pods if observed.now - pod.created < STARTUP_SECONDS and not pod.failure_reason)
    joining = observed.reported_nodes < observed.ready  # the port opens before the node joins
    starting = [pod.name for pod in new if joining or not pod.ready]
    if stopping:
        return Reason(OPERATION_WAITS, f"Waiting for {format_names(stopping)} to terminate")
    return Reason(OPERATION_WAITS, f"Waiting for {format_names(starting)} to start") if starting else None


def _is_starting(observed: Observation, pod: Pod) -> bool:
    return not pod.ready and observed.now - pod.created < STARTUP_SECONDS


def plugin_advice(observed: Observation, node: str = "") -> str:
    """Say how this node, or every node, gets repository-s3."""
    legacy = observed.layout.role_label
    pod = observed.pod(node)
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


def destination_errors(observed: Observation, to: Destination) -> Iterator[str]:
    """Yield why the nodes can never use a destination as it is."""
    if to.client_encryption is not None:
        yield "destination.clientEncryption is not supported, because the nodes write the repository. Remove it."
    if (version := observed.version) is None or (plugin := CLOUD_PLUGINS.get(to.provider)) is None:
        return
    product = f"{product_name(version)} {version}"
    if version.api < CLOUD_SINCE:
        yield f"destination.{to.provider} needs Elasticsearch 7.10 or OpenSearch. Upgrade from {product}."
    if to.endpoint is not None:
        yield f"destination.endpoint cannot be set with destination.{to.provider} for {product}. Remove it."
    if not is_installed(observed, plugin):
        yield f"{product} needs the plugin {plugin} for destination.{to.provider}. Add it to spec.plugins."
    if uses_azure_identity(to) and not supports_azure_identity(version):
        yield f"Azure workload identity needs Elasticsearch 8.16. For {product}, set destination.secretName."


def is_installed(observed: Observation, plugin: str) -> bool:
    """Whether new pods have a cloud's plugin. The official images have all three from the same version on."""
    bundled = observed.version is not None and observed.version.bundles_s3
    return bundled or any(plugin in listed for listed in observed.hub.plugins)


def cloud_keys_blocker(observed: Observation, provider: str) -> Reason | None:
    """Return why the keystore must not hold a cloud's keys: a node without the plugin would not start with them."""
    plugin = CLOUD_PLUGINS[provider]
    if not is_installed(observed, plugin):
        return Reason(PLUGIN_MISSING, f"spec.plugins does not list {plugin}")
    reported = observed.cluster.cloud_plugins.get(provider, {}) if observed.cluster is not None else {}
    if lacking := [name for name, installed in sorted(reported.items()) if not installed]:
        if observed.pod(lacking[0]) in observed.stale_pods:
            return Reason(PLUGIN_UNCONFIRMED, f"Waiting for {lacking[0]} to restart with the plugin {plugin}")
        return Reason(PLUGIN_MISSING, f"{lacking[0]} does not have the plugin {plugin}. Add it to spec.plugins.")
    confirmed = bool(reported) and not observed.missing and all(pod.name in reported for pod in observed.pods)
    if confirmed or has_keys(observed, provider):
        return None
    return Reason(PLUGIN_UNCONFIRMED, f"Waiting for every node to join and report the plugin {plugin}")


def unusable_volume(observed: Observation, to: Destination) -> Reason | None:
    """Return why the nodes must not mount a destination's PVC, if it has one."""
    return volume_problem(observed.s3.volumes, to, VOLUME_SHARERS)


def awaited_access(observed: Observation, to: Destination) -> Reason | None:
    """Return which plugin, PVC or token the nodes do not have yet."""
    if to.provider in CLOUD_PLUGINS and key_source(to) and (blocker := cloud_keys_blocker(observed, to.provider)):
        return blocker
    if to.volume is not None and to.name not in desired_volumes(observed):
        job = volume_probe_job(observed, to)["metadata"]["name"]
        message = f"The nodes mount PVC {to.name} once Job {job} has read it. If this lasts, describe that Job's pod"
        return unusable_volume(observed, to) or Reason(AWAITING_VOLUME, message)
    for pod in observed.pods:
        (has,) = recorded_access([pod]) or [NodeAccess()]
        if to.volume is not None and to.name not in has.volumes:
            return Reason(AWAITING_RESTART, f"Waiting for {pod.name} to restart with PVC {to.name}")
        if uses_azure_identity(to) and not has.azure_identity:
            return Reason(AWAITING_RESTART, f"Waiting for {pod.name} to restart with its token for Azure")
    return None


def volume_probe_steps(observed: Observation) -> tuple[Step, ...]:
    """Probe each new PVC before a running node restarts with it. A node that cannot mount it would stay down."""
    new = {to.name: to for to in all_destinations(observed) if to.volume and to.name not in desired_volumes(observed)}
    jobs = ((to, volume_probe_job(observed, to)) for to in new.values() if unusable_volume(observed, to) is None)
    return tuple(Step(Apply(job), f"Checking that pods can mount PVC {to.name}") for to, job in jobs)
