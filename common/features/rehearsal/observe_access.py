"""Observes what the copy of a rehearsal needs in order to start: endpoints, an identity and pull secrets."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.control.isolation.observe import RBAC_REMEDY, live_policies, service_openings, why_denied
from common.control.metadata.manifests import Labeler
from common.control.operator import World
from common.control.plan import Refused
from common.control.reconcile.bookkeeping import resource_key
from common.features.backups.workloads.backup_access import backup_access
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.observation import Original
from common.json_types import JsonDict
from common.kube.config import operator_namespace
from common.kube.lookup import Lookup
from common.kube.resource import POD, STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload.manifests import to_unstructured
from common.workload.names import APPLICATION_LABEL
from common.workload.network.policies import INGRESS, ISOLATED, Policy, pods_in, policy_manifest
from common.workload.pod_credentials import Trust, trusted_containers
from common.workload.rehearsal_copy import copy_name


async def with_access(
    app: RehearsalApplication,
    rehearsal: CustomResource,
    original: Original,
    runs: Sequence[CustomResource],
    world: World,
    lookup: Lookup,
) -> Original:
    """Return the original with what its copy may use. `runs` includes its snapshots. Raises Refused."""
    cluster = original.resource
    namespace = cluster.metadata.namespace
    specs = (original.spec, app.plain_spec(rehearsal.spec.template))
    destinations = list(app.destinations(cluster, original.source, world))
    secrets = filter(None, (destination.secret_name for destination in destinations))
    keys = {name: found for name in secrets if (found := await world.secret_keys(namespace, name)) is not None}
    snapshots = (to_unstructured(run.spec) for run in runs if run.kind.family == "snapshot")
    access = backup_access(destinations, keys, [spec.get("jobs") for spec in (*specs, *snapshots)])
    endpoints = access.reach.endpoints.union(*(app.downloads(spec, destinations) for spec in specs))
    return replace(
        original,
        pull_secrets=await _pull_secrets(cluster, world, lookup),
        trust=Trust(backup_needs_identity=access.needs_identity, containers=trusted_containers(cluster.metadata)),
        reach=replace(access.reach, endpoints=endpoints),
        services=await service_openings(lookup, namespace, endpoints),
        policies=await _policies(app, rehearsal, Labeler(cluster, world), lookup, is_preview=world.is_preview),
        operator_peers=_operator_peers(app),
    )


def _operator_peers(app: RehearsalApplication) -> tuple[JsonDict, ...]:
    """An operator that runs outside the cluster has no pod to select."""
    namespace = operator_namespace("")
    return (pods_in(namespace, {APPLICATION_LABEL: app.operator_pods or app.operator}),) if namespace else ()


async def _policies(
    app: RehearsalApplication, rehearsal: CustomResource, labeler: Labeler, lookup: Lookup, *, is_preview: bool
) -> tuple[Policy, ...]:
    """No copy is started that the operator could not isolate."""
    name = copy_name(rehearsal.metadata.uid)
    trial = policy_manifest(app.operator, rehearsal, name, {"matchLabels": {ISOLATED: name}}, {INGRESS: []})
    cause = await why_denied(lookup, labeler.manifest(trial), app.operator, is_preview=is_preview)
    policies = await live_policies(lookup, rehearsal.metadata.namespace)
    if cause or (policies is None and not is_preview):
        cause = cause.rstrip(".") or "networkpolicies cannot be listed"
        raise Refused("CopyNotIsolated", f"The copy cannot get its NetworkPolicy: {cause}. {RBAC_REMEDY}.")
    return tuple(policies or ())


async def _pull_secrets(cluster: CustomResource, world: World, lookup: Lookup) -> tuple[JsonDict, ...]:
    """The API server adds those of the ServiceAccount to a pod. The copy may not have that account."""
    for pod in world.owned(resource_key(cluster), POD):
        if any(owner.kind == STATEFUL_SET.kind for owner in pod.metadata.owner_references):
            live = await lookup.live(POD, pod.metadata.namespace, pod.metadata.name, JsonDict)
            if live is not None and live["spec"].get("serviceAccountName", "default") != "default":
                return tuple(live["spec"].get("imagePullSecrets") or ())
            break
    return ()
