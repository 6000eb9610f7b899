"""Changes the labels and owners of the objects of a takeover's source. Each patch names the UID that was observed."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import POD, PVC, SECRET, SERVICE, STATEFUL_SET, Key, StatefulSet, World
from common.sdk import Client as Kubernetes
from common.sdk.control import require_resource
from common.sdk.workload import owner_reference
from es_operator.client.cluster import connect
from es_operator.cluster.act_preconditions import (
    PreconditionFailed,
    label_selector,
    observe_live,
    ready_addresses,
)
from es_operator.cluster.observe import current_credentials
from es_operator.cluster.observe_cache import observe_cached
from es_operator.takeover.observation import (
    ECK_OWNER_LABELS,
    ECK_RESOURCE,
    AdoptClientObjects,
    AdoptNodes,
    ReleaseClaims,
)
from es_operator.takeover.observe import with_source
from es_operator.takeover.rules import commit_blocker
from es_operator.workload.names import ADOPTED_ANNOTATION, GROUP_LABEL, cluster_labels
from es_operator.workload.objects import pod_labels
from es_operator.workload.observe import parse_stateful_set


async def adopt_nodes(kubernetes: Kubernetes, key: Key, world: World, call: AdoptNodes) -> None:
    """Label the pods and then the PVCs, so that the operator's StatefulSets select them."""
    observed = observe_cached(key, require_resource(key, world), world)
    claims = dict(call.claims)
    pods = dict(call.pods)
    for group in observed.layout.groups:
        node_labels = pod_labels(observed, group)
        for name in (name for name in group.nodes if name in pods):
            meta = {"uid": pods[name], "labels": node_labels, "annotations": {ADOPTED_ANNOTATION: "true"}}
            world.remember(POD, await kubernetes.merge_patch(POD, key.namespace, name, {"metadata": meta}))
        labels = {**cluster_labels(key, observed.layout), GROUP_LABEL: group.name}
        for name in claims.keys() & {f"{observed.layout.claim_of(group)}-{node}" for node in group.nodes}:
            patch = {"metadata": {"uid": claims[name], "labels": labels}}
            world.remember(PVC, await kubernetes.merge_patch(PVC, key.namespace, name, patch))


async def release_claims(kubernetes: Kubernetes, key: Key, call: ReleaseClaims) -> None:
    """Remove the owner, and keep any other."""
    for name, owner_uid in call.claims:
        if (raw := await kubernetes.get(PVC, key.namespace, name)) is not None:
            found = msgspec.json.decode(raw)["metadata"]
            others = [owner for owner in found.get("ownerReferences", ()) if owner["uid"] != owner_uid]
            meta = {"resourceVersion": found["resourceVersion"], "ownerReferences": others or None}
            await kubernetes.merge_patch(PVC, key.namespace, name, {"metadata": meta})


async def confirm_takeover(kubernetes: Kubernetes, key: Key, world: World) -> None:
    """Raise PreconditionFailed unless the commit is safe. The edit that asks for it may have changed a template."""
    credentials = await current_credentials(key, require_resource(key, world), world)
    async with connect(ready_addresses(key, world), credentials) as client:
        live = await observe_live(client, kubernetes, key, world)
    sets, _ = await kubernetes.list_(STATEFUL_SET, key.namespace, StatefulSet, label_selector=label_selector(key))
    observed = await with_source(replace(live, workloads=tuple(map(parse_stateful_set, sets))), world)
    observed = replace(observed, source=replace(observed.source, nodes=live.source.nodes))
    if (blocker := commit_blocker(observed)) is not None:
        raise PreconditionFailed(f"Cannot commit the takeover: {blocker.message}")


async def adopt_client_objects(kubernetes: Kubernetes, key: Key, world: World, call: AdoptClientObjects) -> None:
    """Own the Services, which the next reconcile applies. The Secrets become the user's, and stay without an owner."""
    resource = require_resource(key, world)
    labels = cluster_labels(key, observe_cached(key, resource, world).layout)
    owners = [owner_reference(resource.kind.resource, resource.metadata)]
    for name, uid in call.services:
        patch = {"metadata": {"uid": uid, "labels": labels, "ownerReferences": owners}}
        world.remember(SERVICE, await kubernetes.merge_patch(SERVICE, key.namespace, name, patch))
    for name, uid in call.secrets:
        if (raw := await kubernetes.get(SECRET, key.namespace, name)) is not None:
            found = msgspec.json.decode(raw)["metadata"]
            others = [o for o in found.get("ownerReferences", ()) if not o["apiVersion"].startswith(ECK_RESOURCE.group)]
            meta = {"uid": uid, "resourceVersion": found["resourceVersion"], "ownerReferences": others or None}
            await kubernetes.merge_patch(
                SECRET, key.namespace, name, {"metadata": {**meta, "labels": dict.fromkeys(ECK_OWNER_LABELS)}}
            )
