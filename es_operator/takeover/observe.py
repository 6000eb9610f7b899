"""Reads the source of a takeover. No watch reports its objects, so each reconcile reads them until the commit."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import (
    POD,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    CustomResource,
    JsonDict,
    JsonMapping,
    Object,
    ObjectMeta,
    RawObject,
    StatefulSet,
    World,
)
from common.sdk import Pod as KubernetesPod
from common.sdk.certificates import InvalidCertificate
from common.sdk.kube import DISRUPTION_BUDGET, Lookup
from common.sdk.workload import KIND_LABEL, decode_spec
from es_operator.api.secret_references import referenced_secrets
from es_operator.client.cluster import Client, RequestFailed, Unreachable
from es_operator.cluster.environment import ECK_CONDITION
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import TakeoverRecord
from es_operator.settings.observation import AWARENESS_SETTING, flatten_settings
from es_operator.takeover.observation import (
    ECK_CLUSTER_LABEL,
    ECK_OWNER_LABELS,
    ECK_RESOURCE,
    Source,
    SourceNode,
    SourceService,
    SourceSet,
    origin_of,
)
from es_operator.takeover.observe_control import with_controllers
from es_operator.tls.observation import TRANSPORT
from es_operator.tls.observe_sources import validate_certificate
from es_operator.workload.layout import NodeGroup
from es_operator.workload.observation import Pod
from es_operator.workload.observe import parse_pod, parse_stateful_set

_NODE_SETTINGS = ("cluster.name", "path.data", "node.attr", AWARENESS_SETTING, "xpack.security.transport.ssl.enabled")


async def with_source(observed: Observation, world: World) -> Observation:
    """Add the source. Its pods become part of the observation, so that their nodes are queried like the others."""
    lookup = world.lookup
    if lookup is None or world.offline or not (observed.taking_over or observed.hub.takeover):
        return observed
    sets = [
        await _source_set(observed, group, lookup)
        for group in observed.layout.groups
        if not observed.workload_for(group)
    ]
    source = Source(stateful_sets=tuple(found for found in sets if found is not None))
    if (record := _record(observed, source)) is None:
        return replace(observed, source=source)
    source = replace(source, record=record)
    if record.committed:
        return replace(observed, source=source)
    pods = await _unlabeled_pods(observed, source, lookup)
    source = replace(source, pods=tuple((pod.name, pod.uid) for pod in pods))
    source = await with_controllers(observed, source, record.eck, lookup)
    if source.stateful_sets:
        source = await _with_preconditions(observed, source, world, lookup)
    source = await _with_client_objects(observed, source, record, world, lookup)
    return replace(observed, source=source, pods=tuple(sorted((*observed.pods, *pods), key=lambda pod: pod.name)))


def _record(observed: Observation, source: Source) -> TakeoverRecord | None:
    """Return the stored record, or a new one if there is a source or, without a ConfigMap, any trace of the cluster."""
    origins = [found.origin for found in source.stateful_sets if found.origin is not None]
    if observed.record is not None and (observed.record.takeover is not None or not origins):
        return observed.record.takeover
    if not (origins or observed.workloads or observed.claims):
        return None
    eck = next((origin.name for origin in origins if origin.tool == "ECK"), "")
    return TakeoverRecord(eck, tuple(sorted({origin.name for origin in origins if origin.tool != "ECK"})))


async def _source_set(observed: Observation, group: NodeGroup, lookup: Lookup) -> SourceSet | None:
    found = await lookup.live(STATEFUL_SET, observed.key.namespace, group.name, StatefulSet)
    if found is None or KIND_LABEL in found.metadata.labels:
        return None
    spec = decode_spec(found, JsonDict)
    workload = parse_stateful_set(found)
    pod = spec["template"]["spec"]
    mounts = (mount for container in pod["containers"] for mount in container.get("volumeMounts", ()))
    roots = (m for m in mounts if m["name"] in (workload.claims or ()) and not {"subPath", "subPathExpr"} & m.keys())
    return SourceSet(
        workload=workload,
        origin=origin_of(found.metadata.labels, pod),
        selector=spec["selector"].get("matchLabels", {}),
        labels=spec["template"]["metadata"].get("labels", {}),
        secrets=frozenset(v["secret"]["secretName"] for v in pod.get("volumes", ()) if "secret" in v),
        data_path=next((mount["mountPath"] for mount in roots), ""),
    )


async def _unlabeled_pods(observed: Observation, source: Source, lookup: Lookup) -> list[Pod]:
    """Also finds a pod that the source's StatefulSet created just before its deletion, by the labels that it kept."""
    selectors = {found.workload.name: found.selector for found in source.stateful_sets}
    pods = []
    for group in observed.layout.groups:
        kept = group.node_set.pod_template.get("metadata", {}).get("labels") or {}
        for name in (name for name in group.nodes if observed.pod(name) is None):
            found = await lookup.live(POD, observed.key.namespace, name, KubernetesPod)
            if found is None or KIND_LABEL in found.metadata.labels:
                continue
            labels = found.metadata.labels
            selector = selectors.get(group.name)
            if selector.items() <= labels.items() if selector else kept.items() & labels.items():
                pods.append(replace(parse_pod(found), group=group.name, adopted=True, started=True, old_defaults=False))
    return pods


async def _with_preconditions(observed: Observation, source: Source, world: World, lookup: Lookup) -> Source:
    namespace = observed.key.namespace
    return replace(
        source,
        claims=tuple((pvc.name, pvc.uid) for pvc in source.pvcs if KIND_LABEL not in pvc.labels),
        transport_problem=await _transport_problem(observed, world),
        neighbors=tuple(map(_parse_service, await lookup.live_list(SERVICE, namespace, RawObject))),
    )


async def _transport_problem(observed: Observation, world: World) -> str:
    name = observed.hub.takeover.transport_secret if observed.hub.takeover else None
    if name is None:
        return ""
    if (secret := await world.secret(observed.key.namespace, name)) is None:
        return f"Secret {name} does not exist"
    try:
        validate_certificate(secret, world.now, TRANSPORT)
    except InvalidCertificate as error:
        return f"Secret {name} {error}"
    return ""


def _parse_service(found: RawObject) -> SourceService:
    spec = decode_spec(found, JsonDict)
    targets = (port.get("targetPort") for port in spec.get("ports", ()))
    return SourceService(
        found.metadata.name, spec.get("selector", {}), frozenset(t for t in targets if isinstance(t, str))
    )


async def _with_client_objects(
    observed: Observation, source: Source, record: TakeoverRecord, world: World, lookup: Lookup
) -> Source:
    """Find what the commit changes. A Service that does not select the cluster's pods is not the source's."""
    namespace = observed.key.namespace
    services = {}
    secrets = {}
    templates = (s.pod_template.get("metadata", {}).get("labels") or {} for s in observed.hub.node_sets)
    pod_labels = [*(found.labels for found in source.stateful_sets), *templates]
    pod_labels += [pod.metadata.labels for pod in world.owned(observed.key, POD)]
    for name in (s.name for s in observed.hub.extra_services if world.store(SERVICE).get(namespace, s.name) is None):
        found = await lookup.live(SERVICE, namespace, name, RawObject)
        if found is not None and any(map(_parse_service(found).selects, pod_labels)):
            services[name] = found.metadata.uid
    for name in (*referenced_secrets(observed.hub), f"{record.eck}-es-http-certs-public") if record.eck else ():
        secret = await lookup.live(SECRET, namespace, name, Object)
        if secret is not None and _is_deleted_with_eck(secret.metadata):
            secrets[name] = secret.metadata.uid
    names = {f"{group.name}{suffix}" for group in observed.layout.groups for suffix in ("", "-pdb") if record.releases}
    budgets = {
        meta.name: meta.uid
        for meta in (found.metadata for found in await lookup.live_list(DISRUPTION_BUDGET, namespace, Object))
        if KIND_LABEL not in meta.labels
        and (meta.name in names or meta.labels.get(ECK_CLUSTER_LABEL, "?") == record.eck)
    }
    enabled = observed.hub.pod_disruption_budget.enabled
    return replace(source, services=services, secrets=secrets, budgets=budgets if enabled else {})


def _is_deleted_with_eck(meta: ObjectMeta) -> bool:
    owned = any(owner.api_version.startswith(ECK_RESOURCE.group) for owner in meta.owner_references)
    return owned or not meta.labels.keys().isdisjoint(ECK_OWNER_LABELS)


async def with_source_nodes(client: Client, observed: Observation) -> Observation:
    """Add what the nodes say about themselves, for the comparison with the spec and the baseline."""
    if not observed.taking_over:
        return observed
    fields = ("name", "roles", "plugins.name", *(f"settings.{name}" for name in _NODE_SETTINGS))
    filters = ",".join(f"nodes.*.{field}" for field in fields)
    try:
        body = await client.request("GET", f"/_nodes/settings,plugins?timeout=2s&filter_path={filters}")
    except Unreachable, RequestFailed:  # the takeover waits for a node that has not reported
        body = {}
    nodes = tuple(_parse_node(node_id, node) for node_id, node in body.get("nodes", {}).items())
    return replace(observed, source=replace(observed.source, nodes=nodes))


def _parse_node(node_id: str, node: JsonMapping) -> SourceNode:
    settings = flatten_settings(node.get("settings", {}))
    return SourceNode(
        name=node["name"],
        node_id=node_id,
        roles=frozenset(node.get("roles", ())),
        plugins=frozenset(plugin["name"] for plugin in node.get("plugins", ())),
        settings={name: ",".join(v) if isinstance(v, list) else str(v) for name, v in settings.items()},
    )


async def with_eck_pvcs(observed: Observation, resource: CustomResource, world: World) -> Observation:
    """Add those PVCs. The request neither delays the first StatefulSet, nor recurs for a cluster that found none."""
    forming = bool(observed.workloads) and not observed.reported_uuid
    if world.lookup is None or not (forming or resource.condition(ECK_CONDITION)):
        return observed
    pvcs = await world.lookup.names(PVC, observed.key.namespace, f"{ECK_CLUSTER_LABEL}={observed.key.name}")
    pvcs = tuple(name for name in pvcs if all(own.name != name for own in observed.claims))
    return replace(observed, environment=replace(observed.environment, eck_pvcs=pvcs)) if pvcs else observed
