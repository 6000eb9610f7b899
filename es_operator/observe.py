"""Look at one cluster: its objects from the caches, and Elasticsearch itself. Nothing is written."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

import msgspec

from common.control.operator import Key, World
from common.control.plan import Reason
from common.control.predecessor import made_by_another
from common.kube.resource import SECRET, STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload.names import MANAGED_BY
from common.workload.quantity import QuantityError
from common.workload.volumes import may_grow
from es_operator.access import credentials
from es_operator.api.security import TLS
from es_operator.auth.look import look as users_of
from es_operator.caches import from_caches
from es_operator.client import Client, Failed, NotAnswering, Rejected, connected
from es_operator.credentials import Credentials
from es_operator.keystore.s3_plugin import PLUGIN, is_bundled, keys_withheld
from es_operator.layout import OPERATOR
from es_operator.metrics import CLUSTERS
from es_operator.observation import Cluster, Copy, Observation
from es_operator.rules.before_upgrade import changes_version, leaves_major
from es_operator.rules.bootstrap import witnesses
from es_operator.rules.disks import filling
from es_operator.rules.volumes import size_of
from es_operator.tls import terms
from es_operator.tls.look import followed
from es_operator.tls.look import look as certificates_of
from es_operator.upgrade.look import survey
from es_operator.versions import versions_of


async def observe(key: Key, resource: CustomResource, world: World) -> Observation:
    """One cluster at this moment."""
    return await _with_growth(await _with_cluster(await secured_now(key, resource, world), world), world)


async def s3_keys_withheld(key: Key, resource: CustomResource, world: World) -> Reason | None:
    """Why a snapshot or a restore may not add S3 keys to a cluster's keystore; None if it may."""
    seen = from_caches(key, resource, world)
    if is_bundled(seen):
        return None
    return keys_withheld(await _with_cluster(await with_security(seen, resource, world), world, needs_s3=True))


async def _with_cluster(seen: Observation, world: World, *, needs_s3: bool = False) -> Observation:
    """With what its nodes answer."""
    key = seen.key
    if predecessor := await _predecessor(seen, world):
        around = msgspec.structs.replace(seen.around, predecessor=predecessor)
        return msgspec.structs.replace(seen, around=around)
    addresses = [p.ip for p in seen.pods if p.ready]
    if world.offline or not addresses:
        CLUSTERS.saw(key, world, None)
        return seen
    known = await credentials(key, seen.layout, world) if seen.tls.terms.secured else None
    try:
        if seen.tls.terms.secured and known is None:
            raise Rejected("the operator's own password is being made")
        async with connected(addresses, known) as client:
            cluster = await ask(client, seen)
            if cluster is not None and cluster.formed and (needs_s3 or _uses_s3_keys(seen)):
                cluster = await _with_s3_plugin(client, cluster, seen)
        if cluster is not None and not cluster.uuid:
            cluster = Cluster(uuid=await _remembered_uuid(seen, known))
    except Rejected:
        return msgspec.structs.replace(seen, rejected=True)  # for a moment: what is known of its health still stands
    CLUSTERS.saw(key, world, cluster.health if cluster else None)
    return msgspec.structs.replace(seen, cluster=cluster)


def _uses_s3_keys(seen: Observation) -> bool:
    return bool(seen.s3_secrets or (seen.keystore is not None and seen.keystore.origins))


async def _with_s3_plugin(client: Client, cluster: Cluster, seen: Observation) -> Cluster:
    if not is_bundled(msgspec.structs.replace(seen, cluster=cluster)):
        with suppress(NotAnswering, Failed):
            return msgspec.structs.replace(cluster, s3_plugin=await client.has_plugin(PLUGIN))
    return cluster


async def _remembered_uuid(seen: Observation, known: Credentials | None) -> str:
    for pod in witnesses(seen):
        with suppress(NotAnswering, Failed):
            async with connected([pod.ip], known) as client:
                if uuid := await client.remembered_uuid():
                    return uuid
    return ""


async def _predecessor(seen: Observation, world: World) -> str:
    """What upmc-enterprises/elasticsearch-operator made has other selectors, which can never be changed.

    Asked only while nothing of ours is there.
    """
    if not seen.layout.role_label or seen.workloads:
        return ""
    name = seen.layout.groups[0].name
    found = await made_by_another(STATEFUL_SET, seen.key.namespace, name, world, world.lookup)
    return name if found is not None else ""


async def secured_now(key: Key, resource: CustomResource, world: World) -> Observation:
    """One cluster with its certificates and users; Elasticsearch itself is not asked."""
    return await with_security(from_caches(key, resource, world), resource, world)


async def with_security(seen: Observation, resource: CustomResource, world: World) -> Observation:
    """With certificates and users, where the cluster has them."""
    key, layout, hub = seen.key, seen.layout, seen.hub
    holding = terms_of(seen, world)
    if not holding.secured:
        return seen
    tls = await certificates_of(key, resource, layout, hub.tls, holding, world)
    addresses = {p.name: p.ip for p in seen.pods if not p.leaving}
    tls = await followed(tls, layout, key.namespace, addresses, world)
    return msgspec.structs.replace(seen, tls=tls, auth=await users_of(key, layout, hub.auth, world))


async def _with_growth(seen: Observation, world: World) -> Observation:
    """Whether volumes that are too small can grow, by their classes."""
    try:
        sizes = {node: size_of(group) for group in seen.layout.groups for node in group.nodes}
        sizes |= {claim.node: size for claim, size in filling(seen)}
    except QuantityError:
        return seen  # refused by a rule
    small = {c.storage_class for c in seen.claims if c.may_grow(sizes.get(c.node, 0))}
    rigid = frozenset([name for name in small if await may_grow(name, world.lookup) is False])
    around = msgspec.structs.replace(seen.around, rigid_classes=rigid)
    return msgspec.structs.replace(seen, around=around) if rigid else seen


def terms_of(seen: Observation, world: World) -> terms.Terms:
    """On what terms the nodes speak, by what was written down before the first of them started."""
    made = seen.record.terms if seen.record else next((w.terms for w in seen.workloads), None)
    tls, known = seen.hub.tls, world.store(SECRET).get(seen.key.namespace, seen.layout.secrets.known)
    if known is not None and tls.mode != "Off" and known.metadata.labels.get(MANAGED_BY) != OPERATOR:
        tls = TLS(mode="Secrets", http_secret=known.metadata.name)  # a user of 2017 brings his own by this name
    return terms.agreed(tls, seen.version, seen.hub.image, made)


def is_secured(key: Key, resource: CustomResource, world: World) -> bool:
    """Whether a cluster encrypts, and asks for passwords."""
    return terms_of(from_caches(key, resource, world), world).secured


async def credentials_now(key: Key, resource: CustomResource, world: World) -> Credentials | None:
    """With what a cluster is asked at this moment; None for one that speaks plain text. Raises NotAnswering."""
    seen = from_caches(key, resource, world)
    if not terms_of(seen, world).secured:
        return None
    found = await credentials(key, seen.layout, world)
    if found is None:
        raise NotAnswering("the operator has no password yet")
    return found


async def ask(client: Client, seen: Observation) -> Cluster | None:
    """What Elasticsearch answers; None when no node does.

    Shards are asked for only when a node is to go, or copies are missing.
    """
    try:
        health = await client.health()
        state = await client.state()
        if health is None or not state.uuid:
            return Cluster(uuid="")
        cluster = Cluster(
            uuid=state.uuid,
            health=health,
            nodes=await client.nodes(),
            settings=await client.settings(),
            votes=state.votes,
            full=state.full,
        )
        if state.full and not all(v.lets_write_again for v in versions_of(n.version for n in cluster.nodes)):
            cluster = msgspec.structs.replace(cluster, has_room_again=await _has_room(client))
        if seen.leaving or seen.outdated or health.status == "red":
            cluster = await _with_shards(client, cluster, msgspec.structs.replace(seen, cluster=cluster).emptied)
        elif health.status == "yellow" and health.settled:
            with suppress(NotAnswering, Failed):  # all nodes are asked, and one that hangs does not make it unavailable
                cluster = msgspec.structs.replace(cluster, copies=await client.copies(with_reasons=True))
        return await _with_plans(client, await _with_disks(client, cluster, seen), seen)
    except (NotAnswering, Failed):
        return None


async def _with_disks(client: Client, cluster: Cluster, seen: Observation) -> Cluster:
    """How full they are, where volumes may grow by themselves. A node that hangs does not make all unavailable."""
    if not cluster.disks and any(s.storage.max_size is not None for s in seen.hub.node_sets):
        with suppress(NotAnswering, Failed):
            return msgspec.structs.replace(cluster, disks=await client.disks(), watermark=await client.watermark())
    return cluster


async def _with_plans(client: Client, cluster: Cluster, seen: Observation) -> Cluster:
    """What matters only where nodes are to restart, or to get another version."""
    now = msgspec.structs.replace(seen, cluster=cluster)
    snapshots = await client.running_snapshots() if seen.outdated or changes_version(now) else ()
    homeless = any(copy.state == "UNASSIGNED" for copy in cluster.copies or ())
    tiers = await client.tiers() if seen.outdated and homeless else {}
    majors = leaves_major(now)
    found = await survey(client, *majors) if majors is not None else None
    return msgspec.structs.replace(cluster, snapshots=snapshots, tiers=tiers, survey=found)


async def _with_shards(client: Client, cluster: Cluster, leaving: tuple[str, ...]) -> Cluster:
    copies = await client.copies(with_reasons=cluster.health is not None and cluster.health.status != "green")
    copies += await client.left_alone({copy.index for copy in copies}) if leaving else ()
    disks = await client.disks() if leaving else ()
    watermark = await client.watermark() if leaving else cluster.watermark
    versions = versions_of(n.version for n in cluster.nodes)
    least = await client.least_copies() if leaving and all(v.expands_by_filter for v in versions) else {}
    stuck = _not_moving(cluster, copies, leaving)
    explanation = await client.why_it_stays(stuck) if stuck is not None else ""
    return msgspec.structs.replace(
        cluster, copies=copies, disks=disks, watermark=watermark, least_copies=least, explanation=explanation
    )


async def _has_room(client: Client) -> bool:
    """Whether no disk is above the high watermark."""
    high = await client.watermark("high")
    return all(high.room(disk.used, disk.total) for disk in await client.disks())


def _not_moving(cluster: Cluster, copies: Iterable[Copy], leaving: tuple[str, ...]) -> Copy | None:
    """A copy on a node that is excluded already, while nothing moves anywhere: worth asking why."""
    if cluster.health is None or cluster.health.busy:
        return None
    return next((c for c in copies if c.node in leaving and c.node in cluster.excluded and c.state == "STARTED"), None)
