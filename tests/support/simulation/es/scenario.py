"""The Elasticsearch scenario and the state that the cluster must converge to."""

from __future__ import annotations

from common.kube.resource import POD, PVC, STATEFUL_SET
from es_operator.api.versions import parse_version
from es_operator.workload.names import DRAINED_ANNOTATION
from tests.support.simulation.es.faults import FAULTS, MID_RECONCILE_FAULTS, clear_faults
from tests.support.simulation.es.routine import move_divergence, unfinished_volumes
from tests.support.simulation.es.user import follow_status
from tests.support.simulation.es.world import EsWorld
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import Scenario


def divergence(world: EsWorld) -> str:
    """Return how the cluster differs from its spec, or an empty string."""
    es = world.es
    if es.master is None:
        return "there is no master"
    sets = {f"{NAME}-es-{s['name']}": s for s in world.spec["nodeSets"]}
    desired = {f"{name}-{i}": set(s["roles"]) for name, s in sets.items() for i in range(s["count"])}
    joined = {n.name: set(n.roles) for n in es.members.values() if es.joined(n)}
    if joined != desired:
        return f"the nodes are {sorted(joined)}"
    if set(world.api.of(STATEFUL_SET)) != set(sets):
        return f"the StatefulSets are {sorted(world.api.of(STATEFUL_SET))}"
    pods = world.api.of(POD)
    if set(pods) != set(desired) or not all(p.ready for p in pods.values()):
        return f"the pods are {sorted((n, p.ready) for n, p in pods.items())}"
    if any(p.revision != world.kubernetes.revision(name) for name in sets for p in world.kubernetes.pods_of(name)):
        return "some pods have an outdated revision"
    if es.temporary_settings or es.transient or es.exclusions:
        return f"settings or voting exclusions remain: {es.persistent} {es.transient} {es.exclusions}"
    if records := [record for record in es.shutdowns.values() if record.ours]:
        return f"shutdown records remain: {records}"
    volumes = {name.removeprefix("data-"): pvc for name, pvc in world.api.of(PVC).items()}
    if left := sorted(
        n for n, c in volumes.items() if c.metadata.annotations.get(DRAINED_ANNOTATION) == c.metadata.uid
    ):
        return f"the PVCs of {left} are marked as drained"
    if any(pvc.metadata.deletion_timestamp for pvc in volumes.values()) or world.arrivals:
        return "a PVC is terminating, or an import is not finished"
    if not world.formed:
        return "the cluster UUID is not recorded"
    if not world.checker.has_served:
        return "the client Service has never been open"
    return _shard_divergence(world) or _version_divergence(world) or _volume_divergence(world)


def _shard_divergence(world: EsWorld) -> str:
    holders = sum(n.data for n in world.es.members.values())
    for shard in world.es.shards:
        if len(shard.started) != min(shard.replicas + 1, holders) or not shard.settled:
            return f"{shard.index} has {len(shard.started)} copies of {shard.replicas + 1}"
    return ""


def _version_divergence(world: EsWorld) -> str:
    """Require the version in the spec, or any single version if the upgrade is refused."""
    versions = {n.version for n in world.es.members.values()}
    record = world.conditions.get("VersionAsAsked")
    if record is not None and record["reason"] in ("UpgradeRefused", "IndicesTooOld") and len(versions) == 1:
        return ""
    return (
        "" if versions == {parse_version(world.spec["version"])} else f"the versions are {sorted(map(str, versions))}"
    )


def _volume_divergence(world: EsWorld) -> str:
    unfinished = (unfinished_volumes(world, node_set) for node_set in world.spec["nodeSets"])
    return next(filter(None, unfinished), "") or move_divergence(world)


ES = Scenario("es", EsWorld, divergence, clear_faults, FAULTS, MID_RECONCILE_FAULTS, follow_status)
