"""Decides which plugin, CAs, identity and PVCs the nodes' pods get for snapshots.

A change restarts every node. So what the pods have is kept after the last snapshot or restore that needed it.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from common.sdk import Destination
from common.sdk.workload import as_mapping, as_mappings, decode_or
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.s3_support import supports_azure_identity, supports_web_identity
from es_operator.cluster.observation import Observation
from es_operator.repositories.observation import DEFAULT_REGION, S3_PLUGIN, NodeAccess, NodeIdentity, parse_key_source
from es_operator.upgrade.observation import Release
from es_operator.workload.observation import Pod, Workload


def all_destinations(observed: Observation) -> tuple[Destination, ...]:
    """Return every destination that the nodes have to reach, starting with those of the schedules."""
    return (*(schedule.destination for schedule in observed.hub.snapshots), *observed.s3.requested)


def s3_destinations(observed: Observation) -> tuple[Destination, ...]:
    """Return the destinations in S3."""
    return tuple(to for to in all_destinations(observed) if to.provider == "s3")


def uses_azure_identity(destination: Destination) -> bool:
    """Whether the nodes reach the destination with Microsoft Entra Workload ID."""
    return destination.azure is not None and destination.secret_name is None


def desired_volumes(observed: Observation) -> tuple[str, ...]:
    """Return the PVCs to mount. A running cluster gets one only after its probe, and loses one that is deleted."""
    named = {to.name for to in all_destinations(observed) if to.volume is not None}
    if (observed.workloads or observed.pods) and not observed.environment.offline:
        named &= observed.s3.probed
    named.update(claim for access in _recorded(observed) for claim in access.volumes)
    return tuple(sorted(claim for claim in named if observed.s3.volumes.get(claim, "shared") == "shared"))


def is_keyless(observed: Observation, destination: Destination) -> bool:
    """Whether the nodes reach the destination with their own identity."""
    secret = destination.secret_name
    return secret is None or secret in observed.s3.only_ca or destination.web_identity is not None


def recorded_access(objects: Iterable[Workload | Pod]) -> list[NodeAccess]:
    """Return the access of the pods or pod templates that have any."""
    return [decode_or(found.s3_access, NodeAccess()) for found in objects if found.s3_access]


def desired_access(observed: Observation, release: Release, *, old_defaults: bool = False) -> NodeAccess:
    """Return the access for the pods of a release. Pods of 0.1.0 get only what a new field asks for."""
    identity = desired_identity(observed) if supports_web_identity(release.version) else None
    recorded = any(access.azure_identity for access in _recorded(observed))
    federated = recorded or any(map(uses_azure_identity, all_destinations(observed)))
    others = NodeAccess(
        volumes=desired_volumes(observed), azure_identity=federated and supports_azure_identity(release.version)
    )
    if old_defaults:
        return replace(others, identity=identity if identity is not None and identity.web_identity else None)
    plugin = _installs_plugin(observed, release, required=identity is not None)
    return replace(others, plugin=plugin, cas=desired_cas(observed), identity=identity)


def desired_cas(observed: Observation) -> dict[str, str]:
    """Return the digest of each CA to trust. A Secret that disappears restarts nothing."""
    recorded = {name: digest for access in _recorded(observed) for name, digest in access.cas.items()}
    return {name: digest for name, digest in sorted({**recorded, **observed.s3.cas}.items()) if digest}


def desired_identity(observed: Observation) -> NodeIdentity | None:
    """Return the identity of the first keyless destination, because a node has only one."""
    first = next((to for to in s3_destinations(observed) if is_keyless(observed, to)), None)
    if first is None:
        return next((access.identity for access in _recorded(observed) if access.identity), None)
    if first.web_identity is None and not _names_service_account(observed):
        return None
    return NodeIdentity(region=first.region or DEFAULT_REGION, web_identity=first.web_identity)


def _recorded(observed: Observation) -> list[NodeAccess]:
    """The pods stand in for a StatefulSet that is being recreated."""
    return recorded_access((*observed.workloads, *(p for p in observed.pods if observed.workload(p.group) is None)))


def _installs_plugin(observed: Observation, release: Release, *, required: bool) -> bool:
    if release.version.bundles_s3 or provides_own_plugin(observed):
        return False
    if required or any(access.plugin for access in _recorded(observed)):
        return True
    if release.image.startswith(f"{DISTRIBUTIONS[observed.hub.distribution].repository}:"):
        return bool(s3_destinations(observed)) or has_keys(observed, "s3")
    # Another image may contain the plugin, so running nodes restart only if one of them reports that it does not.
    reported = observed.cluster.s3_plugin.values() if observed.cluster is not None else ()
    return bool(s3_destinations(observed)) and not ((observed.workloads or observed.pods) and all(reported))


def has_keys(observed: Observation, provider: str) -> bool:
    """Whether the keystore has credentials for this provider."""
    origins = observed.keystore.origins if observed.keystore is not None else {}
    return any(origin.client and parse_key_source(name).provider == provider for name, origin in origins.items())


def provides_own_plugin(observed: Observation) -> bool:
    """Whether the user installs the plugin, through `spec.plugins` or a volume over the plugin directory."""
    directory = f"{DISTRIBUTIONS[observed.hub.distribution].home}/plugins"
    paths = (
        str(mount.get("mountPath")).rstrip("/")
        for node_set in observed.hub.node_sets
        for container in as_mappings(as_mapping(node_set.pod_template.get("spec")).get("containers"))
        for mount in as_mappings(container.get("volumeMounts"))
    )
    return any(S3_PLUGIN in plugin for plugin in observed.hub.plugins) or directory in paths


def _names_service_account(observed: Observation) -> bool:
    specs = (as_mapping(node_set.pod_template.get("spec")) for node_set in observed.hub.node_sets)
    return bool(observed.hub.service_account_name) or any(spec.get("serviceAccountName") for spec in specs)
