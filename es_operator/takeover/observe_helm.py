"""Reads the Helm releases that a cluster was taken over from, and their objects. No watch reports most of them."""

from __future__ import annotations

import re
from collections.abc import Iterator

import msgspec
from msgspec.structs import replace

from common.sdk import CONFIG_MAP, POD, PVC, SECRET, SERVICE, STATEFUL_SET, JsonDict, Key, Object, ObjectMeta, World
from common.sdk.helm import Copies, ReleaseRecord, copy_of, current_records, decode_copies, release_of
from common.sdk.kube import DISRUPTION_BUDGET, SERVICE_ACCOUNT, Forbidden, Lookup
from common.sdk.resources import SUBDOMAIN_PATTERN, user_keys
from common.sdk.workload import INSTANCE_LABEL, MANAGED_BY_LABEL, as_mapping
from es_operator.api.secret_references import referenced_secrets
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import cluster_keys
from es_operator.takeover.helm_observation import HelmObservation, SharedObject
from es_operator.workload.names import OPERATOR

RESOURCES = {resource.kind: resource for resource in (SERVICE, SERVICE_ACCOUNT, CONFIG_MAP, SECRET, STATEFUL_SET)}
_REFERENCE_FIELDS = {
    "serviceAccountName": SERVICE_ACCOUNT.kind,
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), CONFIG_MAP.kind),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef", "nodePublishSecretRef", "imagePullSecrets"), SECRET.kind),
}


def copies_secret(key: Key) -> str:
    """Return the name of the Secret with the copies."""
    return f"{key.name}-es-helm-copies"


def clusters_from_charts(world: World, namespace: str) -> list[Key]:
    """Return the clusters that a new revision of a release can affect."""
    keys = (key for key in cluster_keys(world) if key.namespace == namespace)
    return [key for key in keys if world.store(SECRET).get(namespace, copies_secret(key)) is not None]


async def with_helm_releases(observed: Observation, world: World) -> Observation:
    """Add the releases of a takeover that has started, whether or not spec.takeover is still set."""
    takeover = observed.record.takeover if observed.record is not None else None
    if takeover is None or not takeover.releases or world.lookup is None or world.offline:
        return observed
    try:
        helm = await _observe(observed, takeover.releases, world, world.lookup)
    except Forbidden:  # the `triad` command has only the user's rights
        helm = HelmObservation(forbidden=("the Helm release",))
    return replace(observed, helm=helm)


async def _observe(observed: Observation, releases: tuple[str, ...], world: World, lookup: Lookup) -> HelmObservation:
    """The records are read before the objects, because Helm deletes the objects first."""
    namespace = observed.key.namespace
    secret = await world.secret(namespace, copies_secret(observed.key))
    copies = decode_copies(secret.data if secret is not None else {})
    records = [record for name in releases for record in await current_records(lookup, namespace, name)]
    helm = _releases(observed, releases, records, copies)
    needed = list(dict.fromkeys(_needed_objects(observed.hub)))
    at_risk = helm.may_delete_stateful_sets or any(record.find(*found) for record in records for found in needed)
    if not at_risk and not copies.objects:
        return helm
    objects, forbidden = await _shared_objects(observed.key, needed, releases, copies, lookup)
    if not at_risk and all(found.live and not found.live.deletion_timestamp for found in objects):
        return replace(helm, obsolete_copies=not forbidden)
    helm = replace(helm, objects=objects, forbidden=forbidden)
    if not helm.may_delete_stateful_sets:
        return helm
    pvcs = (found.metadata for found in world.owned(observed.key, PVC))
    sets = (found.metadata for found in world.owned(observed.key, STATEFUL_SET))
    return replace(
        helm,
        objects=(*objects, *(SharedObject(STATEFUL_SET.kind, meta.name, meta) for meta in sets)),
        unowned_pods=tuple(_unowned_pods(observed, world)),
        owned_claims=tuple(pvc.name for pvc in pvcs if any(o.kind == STATEFUL_SET.kind for o in pvc.owner_references)),
        budgets=await _budgets(observed, releases, lookup),
    )


def _releases(
    observed: Observation, releases: tuple[str, ...], records: list[ReleaseRecord], copies: Copies
) -> HelmObservation:
    names = [found.name for found in observed.workloads] + [group.name for group in observed.layout.groups]
    holders = {
        record.name: record
        for record in records
        if record.damaged or any(record.find(STATEFUL_SET.kind, name) for name in names)
    }
    recorded = {record.name for record in records}
    declared_removed = observed.meta.annotations.get(user_keys.HELM_RELEASE_REMOVED) == "true"
    return HelmObservation(
        holders=tuple(holders.values()),
        unrecorded=() if declared_removed else tuple(sorted(set(releases) - recorded - copies.recorded)),
        newly_recorded=tuple(sorted(recorded - copies.recorded)),
    )


def _needed_objects(hub: ElasticsearchClusterSpec) -> Iterator[tuple[str, str]]:
    yield from ((SERVICE.kind, service.name) for service in hub.extra_services)
    yield from ((SECRET.kind, name) for name in referenced_secrets(hub))
    if hub.takeover is not None and hub.takeover.transport_secret:
        yield SECRET.kind, hub.takeover.transport_secret
    if hub.service_account_name:
        yield SERVICE_ACCOUNT.kind, hub.service_account_name
    for node_set in hub.node_sets:
        yield from _references("spec", node_set.pod_template.get("spec"))


def _references(field: str, value: object) -> Iterator[tuple[str, str]]:
    """Yield the kind and name of each object that a field of a pod names. The pod has not been validated yet."""
    if isinstance(value, list):
        for item in value:
            yield from _references(field, item)
    elif field in _REFERENCE_FIELDS:
        name = value.get("name") or value.get("secretName") if isinstance(value, dict) else value
        if isinstance(name, str) and re.match(SUBDOMAIN_PATTERN, name):
            yield _REFERENCE_FIELDS[field], name
    else:
        for child in as_mapping(value).items():
            yield from _references(*child)


async def _shared_objects(
    key: Key, needed: list[tuple[str, str]], releases: tuple[str, ...], copies: Copies, lookup: Lookup
) -> tuple[tuple[SharedObject, ...], tuple[str, ...]]:
    """Return the needed objects that come from a release, and those that cannot be read."""
    objects = []
    forbidden = []
    for kind, name in needed:
        copy = copies.objects.get(f"{kind}/{name}")
        try:
            live = await lookup.live(RESOURCES[kind], key.namespace, name, JsonDict)
        except Forbidden:
            forbidden.append(f"{kind} {name}")
            continue
        if live is None:
            if copy is not None:
                objects.append(SharedObject(kind, name))
            continue
        meta = msgspec.convert(live["metadata"], ObjectMeta)
        # The commit replaces the labels that mark a Service as part of a release.
        adopted = (
            kind == SERVICE.kind
            and meta.labels.get(INSTANCE_LABEL) == key.name
            and meta.labels.get(MANAGED_BY_LABEL) == OPERATOR
        )
        if adopted or release_of(meta.labels, meta.annotations) in releases:
            selector_keys = frozenset(live.get("spec", {}).get("selector", ()))
            objects.append(SharedObject(kind, name, meta, copied=copy == copy_of(live), selector_keys=selector_keys))
    return tuple(objects), tuple(forbidden)


def _unowned_pods(observed: Observation, world: World) -> Iterator[str]:
    for meta in (pod.metadata for pod in world.owned(observed.key, POD)):
        owned = any(owner.uid == observed.meta.uid for owner in meta.owner_references)
        if observed.pod(meta.name) is not None and not owned and not meta.deletion_timestamp:
            yield meta.name


async def _budgets(observed: Observation, releases: tuple[str, ...], lookup: Lookup) -> tuple[ObjectMeta, ...]:
    names = {f"{group.name}{suffix}" for group in observed.layout.groups for suffix in ("", "-pdb")}
    budgets = (found.metadata for found in await lookup.live_list(DISRUPTION_BUDGET, observed.key.namespace, Object))
    return tuple(
        meta for meta in budgets if meta.name in names and release_of(meta.labels, meta.annotations) in releases
    )
