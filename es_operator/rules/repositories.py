"""Decides whether the nodes can use a destination on Azure, Google Cloud or a volume, and what they still lack."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.plan import Apply, Reason, Step
from common.snapshot.api import Destination
from common.snapshot.backup_volumes import volume_problem
from es_operator.api.s3_support import supports_azure_identity
from es_operator.api.versions import Version, product_name
from es_operator.objects.repository_access import volume_probe_job
from es_operator.objects.s3_needs import (
    all_destinations,
    desired_volumes,
    has_keys,
    recorded_access,
    uses_azure_identity,
)
from es_operator.observation.cluster import Observation
from es_operator.observation.key_sources import CLOUD_PLUGINS, key_source
from es_operator.observation.s3 import NodeAccess

AWAITING_RESTART, AWAITING_VOLUME = "AwaitingNodeRestart", "AwaitingVolume"
PLUGIN_MISSING, PLUGIN_UNCONFIRMED = "PluginMissing", "PluginUnconfirmed"
VOLUME_SHARERS = "the nodes and the Jobs"
CLOUD_SINCE = Version(7, 10, 0)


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
