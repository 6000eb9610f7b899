"""The etcd scenario and the state that the cluster must converge to."""

from __future__ import annotations

from common.kube.quantity import to_bytes
from common.kube.resource import POD, PVC, STATEFUL_SET
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.workload.names import VERSION_ANNOTATION
from tests.support.simulation.etcd.faults import FAULTS, MID_RECONCILE_FAULTS, clear_faults, follow_status
from tests.support.simulation.etcd.invariants import is_sound
from tests.support.simulation.etcd.raft import voters
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import Scenario
from tests.support.simulation.volumes import requested_bytes, too_small


def divergence(world: EtcdWorld) -> str:
    """Return how the cluster differs from its spec, or an empty string."""
    leader = world.checker.leader()
    if leader is None:
        return "" if world.checker.destroyed and _reported_as_lost(world) else "there is no leader"
    if world.etcd.alarms.raised:
        return f"the active alarms are {world.etcd.alarms.listed()}"
    size = world.spec["size"]
    config = leader.data.config
    names = {f"{NAME}-{i}" for i in range(size)}
    if {p.pod for p in config.values()} != names or any(p.learner or not p.started for p in config.values()):
        return f"the members are {sorted((p.pod, p.learner, p.started) for p in config.values())}"
    if len(world.checker.alive(leader)) != size:
        return "some members are not running"
    if any(len(p.data.log) != len(leader.data.log) for p in world.etcd.ensemble):
        return "some members are behind the leader"
    pods = world.api.of(POD)
    if set(pods) != names or not all(p.ready for p in pods.values()):
        return f"the pods are {sorted((n, p.ready) for n, p in pods.items())}"
    if wrong := (not world.ephemeral and _volume_divergence(world, names)) or _stale_status(world):
        return wrong
    if world.ephemeral and size == 1:
        return ""  # the only copy of the data would not survive a restart
    version = _version(world)
    if any(p.version != version for p in world.etcd.ensemble):
        return f"the versions are {sorted(str(p.version) for p in world.etcd.ensemble)} instead of {version}"
    agreed = leader.data.agreed
    if agreed.downgrade_to is not None or agreed.line != version.line:
        return f"the cluster version is {agreed}"
    if {p.revision for p in pods.values()} != {world.kubernetes.revision(NAME)}:
        return "some pods have an outdated revision"
    return ""


def _stale_status(world):
    """Return how the stored status differs from that of a healthy cluster."""
    status = world.resource.status
    conditions = world.conditions
    reported = {
        "readyMembers": status.get("readyMembers"),
        "Available": conditions.get("Available", {}).get("status"),
        "Accepted": conditions.get("Accepted", {}).get("status"),
        "down": conditions.get("Degraded", {}).get("reason") == "MembersDown",
        "lost": bool({"QuorumLost", "DataLost"} & conditions.keys()),
    }
    actual = {
        "readyMembers": world.spec["size"],
        "Available": "True",
        "Accepted": str(not world.invalid),
        "down": False,
        "lost": False,
    }
    return "" if reported == actual else f"the status reports {reported}"


def _volume_divergence(world: EtcdWorld, names: set[str]) -> str:
    if {c.removeprefix("data-") for c in world.api.of(PVC)} != names:
        return f"the PVCs are {sorted(world.api.of(PVC))}"
    if any(pvc.metadata.deletion_timestamp for pvc in world.api.of(PVC).values()):
        return "a PVC is terminating"
    desired = world.spec.get("storage", {}).get("storageClassName")
    if others := [
        name for name, pvc in world.api.of(PVC).items() if desired not in (None, pvc.spec.storage_class_name)
    ]:
        return f"{others} are not of class {desired}"
    if world.recreated and all(requested_bytes(pvc) >= to_bytes(world.storage) for pvc in world.api.of(PVC).values()):
        return ""  # the record of a move to smaller volumes is lost with the resource (docs/volume-moves.md)
    return too_small(world.api, NAME, world.storage, world.may_stay_larger)


def _reported_as_lost(world: EtcdWorld) -> bool:
    """Whether the status reports a lost majority that the spec does not allow the operator to rebuild."""
    voting = {p.id for p in voters(world.checker.config())}
    left = [v.data for v in world.kubernetes.volumes.values() if v.data and v.data.member in voting]
    if world.spec.get("recovery") and any(is_sound(data) for data in left):
        return False
    return any(c["type"] in ("QuorumLost", "DataLost") and c["status"] == "True" for c in world.conditions.values())


def _version(world: EtcdWorld) -> Version:
    """Return the version in the spec, or the current version if the upgrade is refused."""
    if not any(c["reason"] == "UpgradeRefused" and c["status"] == "True" for c in world.conditions.values()):
        return world.version
    present = parse_version(world.api.get(STATEFUL_SET, NAME).metadata.annotations[VERSION_ANNOTATION])
    assert present is not None
    return present


ETCD = Scenario("etcd", EtcdWorld, divergence, clear_faults, FAULTS, MID_RECONCILE_FAULTS, follow_status)
