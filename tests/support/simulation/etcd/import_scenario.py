"""The scenario of a live import: its faults, and the states that it must end in."""

from __future__ import annotations

from contextlib import suppress

from common.kube.resource import POD, PVC, STATEFUL_SET
from etcd_operator.client.cluster import EtcdError
from tests.support.simulation import faults as common
from tests.support.simulation import operations
from tests.support.simulation.etcd import faults, scenario
from tests.support.simulation.etcd.import_world import SOURCE, ImportWorld, is_source
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import Scenario


def stage(world):
    state = world.checker.record().importing
    return state.stage if state is not None else ""


def phase(world):
    return world.resource.status.get("import", {}).get("phase")


def request_cutover(world):
    world.request(cutover=True)


def toggle_abort(world):
    world.request(abort=not world.spec["importFrom"].get("abort"))


def toggle_firewall(world):
    """Block the new pods from one pod of the source. It is set up only before any of them runs."""
    blocks = (not world.checker.firewalled and not world.own_pods and not world.formed) or stage(world) == "Aborted"
    world.checker.firewalled = f"{SOURCE}-{world.rng.randrange(world.source_size)}" if blocks else ""
    world.trace.log("!! the new pods cannot reach {}", world.checker.firewalled or "-")


def source_removes_new_members(world):
    """Run what the chart's pre-upgrade hook and coreos/etcd-operator do."""
    if stage(world) != "Joining" or not world.source_is_healthy():
        return
    world.trace.log("!! the source removes the members that it does not know")
    member = next(process for process in world.etcd.ensemble if is_source(process.pod))
    for peer in world.checker.config().values():
        if not is_source(peer.pod):
            with suppress(EtcdError):
                world.etcd.remove(member, peer.id)


def delete_and_apply_again(world):
    """Delete the resource with everything but the PVCs, which loses every record of the import, and apply it again."""
    listed = {peer.pod for peer in world.checker.config().values() if not is_source(peer.pod)}
    claims = {name.removeprefix("data-") for name in world.api.of(PVC) if not is_source(name.removeprefix("data-"))}
    running = {process.pod for process in world.etcd.ensemble}
    if world.ephemeral or world.arrivals or not listed or listed != claims or not listed <= running:
        return  # what is left of members without data has to be removed manually
    if stage(world) in ("Aborting", "Aborted") or not world.checker.intact() or not world.runs_spec_version():
        return
    world.trace.log("!! the resource is deleted and created again")
    for kind, found in operations.other_objects(world):
        if kind != PVC and found.metadata.name != SOURCE:
            world.api.remove(kind, found.metadata.name)
    for pod in world.own_pods:
        world.kubernetes.end(pod)
    operations.recreate_resource(world, "Background")


def clear_faults(world):
    faults.clear_faults(world)
    world.checker.firewalled = ""


def stop_source(world):
    """Delete the source once it has no member left, as the status says."""
    if not world.checker.sources() and not world.arrivals and world.api.get(STATEFUL_SET, SOURCE) is not None:
        world.api.remove(STATEFUL_SET, SOURCE)
        for pod in world.kubernetes.pods_of(SOURCE):
            world.kubernetes.end(pod)
        for i in range(world.source_size):
            world.kubernetes.delete_pvc(pvc) if (pvc := world.api.get(PVC, f"data-{SOURCE}-{i}")) else None


def divergence(world):
    """Return how the cluster differs from the end that `spec.importFrom` asks for, or an empty string."""
    requested = world.spec["importFrom"]
    leader = world.checker.leader()
    sources = world.checker.sources()
    if not sources:
        return scenario.divergence(world) or ("" if phase(world) in ("Completed", None) else f"it is {phase(world)}")
    if leader is None or not is_source(leader.pod):
        return "the source has no leader of its own"
    world.checker.check_writes(leader)
    ours = sorted((peer.pod, peer.learner) for peer in leader.data.config.values() if not is_source(peer.pod))
    if requested.get("abort"):
        left = [name for kind in (POD, PVC, STATEFUL_SET) for name in world.api.of(kind) if NAME in name]
        return "" if phase(world) == "Aborted" and not ours and not left else f"{phase(world)} with {ours}, {left}"
    if requested.get("cutover"):
        return f"the cutover is {phase(world)} with {ours}"
    wanted = [pod for pod, learner in ours if not learner and int(pod[-1]) < world.spec["size"]]
    voting = sum(not learner for _, learner in ours)
    joined = len(wanted) == world.spec["size"] or (voting == len(sources) - 1 and len(ours) == voting + 1)
    return "" if phase(world) == "ReadyForCutover" and joined and voting < len(sources) else f"{phase(world)}: {ours}"


FAULTS = {
    request_cutover: 6, toggle_abort: 7, toggle_firewall: 5, source_removes_new_members: 5, delete_and_apply_again: 4,
    common.kill_pod: 8, common.kill_all_pods: 1, faults.crash_member: 5, common.lose_volume: 8,
    common.user_deletes_pvc: 2, common.node_down: 2, common.node_back: 4, faults.partition_network: 3,
    faults.heal_network: 6, faults.slow_member: 3, faults.write_burst: 8, common.kill_operator: 12,
    common.failing_api: 3, faults.delete_managed_object: 5, faults.orphan_set: 1, faults.resize: 2,
    faults.edit_template: 2, common.pause: 1, operations.invalid_edit: 1, operations.orphan_and_recreate: 1,
    faults.back_up_and_restore: 1,
}  # fmt: skip
IMPORT = Scenario(
    "etcd-import", ImportWorld, divergence, clear_faults, FAULTS, faults.MID_RECONCILE_FAULTS, stop_source
)
