"""All that is known of one cluster without asking anybody: its resource, and its objects from the caches."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.control.condition import epoch
from common.control.operator import Key, World
from common.control.snapshots.look import snapshots_of
from common.kube import objects as kube
from common.kube.resource import (
    CLAIM,
    CONFIG_MAP,
    DEPLOYMENT,
    NETWORK_POLICY,
    NODE,
    POD,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    STORAGE_CLASS,
)
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.claims import volume_claim
from common.workload.owner import is_of_former
from es_operator.api import enterprises_v1
from es_operator.api.convert import not_acted_on, plain_text_keys
from es_operator.api.snapshots_2017 import has_keys, is_served, secret_name
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.keystore import notes as keystore_notes
from es_operator.keystore.notes import KeystoreSeen
from es_operator.keystore.plain_text import GENERATION
from es_operator.kubernetes import CSI_DRIVER, zone_of
from es_operator.layout import APPLICATION, BESIDE, CLUSTER_RECORD, DRAINED, GROUP_LABEL, layout_of
from es_operator.objects import GIVEN_UP_KEY, IMAGE_KEY, MASTERS_KEY, UUID_KEY, VERSION_KEY
from es_operator.observation import Claim, Observation, Record
from es_operator.pods import deployment, pod_seen, stateful_set
from es_operator.references import secrets_for_pods
from es_operator.restore.look import drills_of
from es_operator.secret_owners import wrongly_owned
from es_operator.snapshots.look import WORDS
from es_operator.snapshots.place import secrets_of
from es_operator.surroundings import Beside, Notes, Surroundings
from es_operator.tls import terms
from es_operator.versions import version_of


def from_caches(key: Key, resource: CustomResource, world: World) -> Observation:
    """One cluster, but for what its nodes and its Secrets say."""
    hub: ElasticsearchClusterSpec = resource.hub
    workloads = [stateful_set(s) for s in world.owned(key, STATEFUL_SET)]
    workloads += [deployment(d) for d in world.owned(key, DEPLOYMENT) if BESIDE not in d.metadata.labels]
    layout = layout_of(key, resource, hub)
    return Observation(
        key=key,
        resource=resource.kind.resource,
        meta=resource.metadata,
        hub=hub,
        layout=layout,
        version=version_of(hub.version),
        reported_uuid=str(resource.status.get("clusterUUID") or ""),
        reported_nodes=resource.status.get("nodes") or 0,
        reported_degraded=any(
            (c.get("type"), c.get("status")) == ("Degraded", "True") for c in resource.status.get("conditions") or ()
        ),
        record=_record(world.store(CONFIG_MAP).get(key.namespace, layout.config_map)),
        workloads=tuple(workloads),
        pods=tuple(
            pod_seen(p) for p in world.owned(key, POD) if p.metadata.labels.get(names.APPLICATION) == APPLICATION
        ),
        claims=tuple(claim_seen(c, layout.claim) for c in world.owned(key, CLAIM)),
        beside=tuple(
            Beside(kind.api_version, kind.kind, found.metadata.name, found.metadata.uid)
            for kind in (DEPLOYMENT, SERVICE, CONFIG_MAP, NETWORK_POLICY)
            for found in world.owned(key, kind)
            if BESIDE in found.metadata.labels
        ),
        around=_around(key, resource.metadata, hub, world, _former(key, resource, layout.config_map, world)),
        notes=_notes(resource),
        keystore=_keystore(world.store(SECRET).get(key.namespace, layout.keystore)),
        s3_secrets=dict(_versions(key, secrets_of(hub), world)),
        keys_to_move=_keys_to_move(resource, world),
        wrongly_owned=wrongly_owned(key, resource, layout, world),
        snapshots=snapshots_of(key, resource, world, secrets_of(hub), WORDS),
        drills=drills_of(key, resource, world),
        now=world.now,
    )


def _record(found: kube.Body | None) -> Record | None:
    if found is None or not isinstance(found.data, msgspec.Raw):
        return None
    data = msgspec.json.decode(found.data, type=dict[str, str])
    return Record(
        initial_masters=tuple(filter(None, data.get(MASTERS_KEY, "").split(","))),
        given_up=tuple(filter(None, data.get(GIVEN_UP_KEY, "").split(","))),
        cluster_uuid=data.get(UUID_KEY, ""),
        version=version_of(data.get(VERSION_KEY, "")),
        image=data.get(IMAGE_KEY, ""),
        files={key: text for key, text in data.items() if key.endswith(".yml")},
        terms=terms.read(data, terms.ENTRY),
    )


def claim_seen(found: kube.Claim, template: str) -> Claim:
    """What matters of a claim; `template`: the name of the StatefulSet's claim template."""
    node = found.metadata.name.removeprefix(f"{template}-")
    group = found.metadata.labels.get(GROUP_LABEL, "")
    created = epoch(found.metadata.creation_timestamp)
    of_pod = any(owner.kind == POD.kind for owner in found.metadata.owner_references)
    drained = found.metadata.annotations.get(DRAINED) == found.metadata.uid
    volume = msgspec.structs.asdict(volume_claim(found))
    return Claim(
        **volume,
        group=group,
        node=node,
        created=created,
        of_pod=of_pod,
        drained=drained,
        record=found.metadata.annotations.get(CLUSTER_RECORD, ""),
    )


def _keystore(found: kube.Object | None) -> KeystoreSeen | None:
    return keystore_notes.read(found.metadata.annotations) if found is not None else None


def _versions(key: Key, secrets: Iterable[str], world: World) -> tuple[tuple[str, str], ...]:
    found = ((name, world.store(SECRET).get(key.namespace, name)) for name in secrets)
    return tuple((name, secret.metadata.resource_version) for name, secret in found if secret is not None)


def _keys_to_move(resource: CustomResource, world: World) -> str | None:
    meta = resource.metadata
    if resource.kind.key != enterprises_v1.KIND.key or not has_keys(resource.spec) or not is_served(resource.spec):
        return None
    name = secret_name(meta.name)
    found = world.store(SECRET).get(meta.namespace, name)
    there = found is not None and found.metadata.annotations.get(GENERATION) == str(meta.generation)
    return None if there else name


def _former(key: Key, resource: CustomResource, config_map: str, world: World) -> tuple[str, ...]:
    """By their owners. Volumes that are to go with their StatefulSet belong to it; those that stay to nobody."""
    record = world.store(CONFIG_MAP).get(key.namespace, config_map)
    made = [found.metadata for found in (*world.owned(key, STATEFUL_SET), record) if found is not None]
    going = [found.name for found in made if is_of_former(found, resource.metadata)]
    if not made:
        claims = [claim.metadata for claim in world.owned(key, CLAIM)]
        going = [claim.name for claim in claims if claim.deletion_timestamp or claim.owner_references]
    return tuple(going)


def _around(
    key: Key, meta: kube.Meta, hub: ElasticsearchClusterSpec, world: World, former: tuple[str, ...]
) -> Surroundings:
    if world.offline:
        return Surroundings(offline=True, registry=world.registry)
    secrets, nodes, drivers, classes = map(world.store, (SECRET, NODE, CSI_DRIVER, STORAGE_CLASS))
    return Surroundings(
        registry=world.registry,
        zones=None if nodes.unknown else frozenset(filter(None, map(zone_of, nodes))),
        secure_settings=_versions(key, hub.secure_settings, world),
        csi_drivers=None if drivers.unknown else frozenset(d.metadata.name for d in drivers),
        storage_classes=None if classes.unknown else frozenset(c.metadata.name for c in classes),
        missing_secrets=tuple(s for s in secrets_for_pods(hub) if secrets.get(key.namespace, s) is None),
        former=former,
        kept_volumes=any(c.metadata.creation_timestamp < meta.creation_timestamp for c in world.owned(key, CLAIM)),
    )


def _notes(resource: CustomResource) -> Notes:
    if resource.kind.key != enterprises_v1.KIND.key:
        return Notes()
    old: enterprises_v1.ClusterSpec = resource.spec
    parameters = {"type": old.storage.type, "encrypted": old.storage.encrypted}
    return Notes(
        not_acted_on=not_acted_on(old),
        plain_text_keys=plain_text_keys(old),
        provisioner=old.storage.storage_class_provisioner,
        class_parameters={name: value for name, value in parameters.items() if value},
        reclaim_policy=old.storage.volume_reclaim_policy,
    )
