"""EtcdRestore: its snapshot is chosen here, and what came of it is told; the rest is up to the cluster's own looks."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec import Struct

from common.control.condition import timestamp
from common.control.create import MADE_BY, CreateCluster, create, create_cluster
from common.control.one_shot import block
from common.control.operator import Key, World
from common.control.plan import Call, Condition, Plan, Reason, Step
from common.control.snapshots.by_hand import OVER, ended, since_first_told, under_way
from common.kube.client import Client
from common.kube.objects import Body, Meta, StatefulSet
from common.kube.resource import CLAIM, CONFIG_MAP, POD, SECRET, STATEFUL_SET
from common.resources.kind import LONGEST_LABEL, CustomResource
from common.workload import names
from common.workload.image import operators_image
from common.workload.owner import is_of_former, owner_reference
from common.workload.plain import plain
from common.workload.quantity import to_bytes
from etcd_operator.api import v1, v1beta2_restore
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.care.complaints import complaint, is_overdue
from etcd_operator.clusters import cluster_named
from etcd_operator.objects import APPLICATION, VERSION_NOTE
from etcd_operator.objects import CLAIM as CLAIM_NAME
from etcd_operator.observation import MOST_MEMBERS
from etcd_operator.record import Record
from etcd_operator.restore.asked import id_of_field
from etcd_operator.restore.jobs import Place, begin, choose
from etcd_operator.restore.look import (
    cluster_of,
    of_before,
    record_in,
    repeated_by,
    runs_of,
    taken_in,
    wish_for,
    wishes_for,
)
from etcd_operator.restore.outcome import VOLUME_FULL
from etcd_operator.restore.progress import Finished, Progress
from etcd_operator.restore.room import lacking
from etcd_operator.restore.safety import undo_advice
from etcd_operator.restore.seen import RunSeen, Wish
from etcd_operator.restore.stopping import can_restore_without
from etcd_operator.rules.restore import account

SOON = 2.0
PATIENCE = 10.0  # seconds between looks at what no watch tells of


class Sight(Struct, frozen=True, kw_only=True):
    """An EtcdRestore and its cluster at one moment."""

    key: Key
    meta: Meta
    status: dict[str, Any]
    """What was said of it before: once it is over, that stands for ever."""
    now: float
    cluster: str
    misnamed: bool = False
    """An EtcdRestore of the older type has to have its cluster's name."""
    template: dict[str, Any] | None = None
    """Spec of the cluster to make where there is none."""
    place: Place | None = None
    """None where there is no cluster."""
    unreadable: bool = False
    """The cluster's own resource has to be mended first."""
    version: str = ""
    wish: Wish
    made_by_us: bool = False
    started: bool = False
    """The cluster has been looked at, and its members are written down."""
    waits_for: str = ""
    """Another EtcdRestore of the same cluster that was there first."""
    hindrance: str = ""
    """Why the cluster would not take it up now, however good the snapshot is."""
    progress: Progress = Progress()
    repeats: Finished | None = None
    """The finished restore that this resource seems to be a copy of."""
    run: RunSeen | None = None
    missing_secret: str = ""
    volumes: tuple[int, ...] = ()
    """Bytes of each member's."""


async def observe(key: Key, resource: CustomResource, world: World) -> Sight:
    """See the cluster, what is written down of it, and the Job where there is one."""
    name = cluster_of(resource)
    found = cluster_named(world, key.namespace, name)
    taken = taken_in(world, key.namespace)
    old = resource.kind is v1beta2_restore.KIND
    template = None if old or resource.spec.template is None else resource.spec.template
    wish = wish_for(resource, (), taken)
    sight = Sight(
        key=key, meta=resource.metadata, status=resource.status, now=world.now, cluster=name,
        misnamed=old and name != key.name, wish=wish,
        template=None if template is None else {**plain(template), "restoreFrom": plain(resource.spec.source)},
    )  # fmt: skip
    if found is None:
        return sight
    cluster_key, cluster = found
    spec = spec_of(cluster)
    if spec is None:
        return msgspec.structs.replace(sight, unreadable=True)
    taken = taken_in(world, key.namespace, spec.snapshots)
    ours = cluster.metadata.annotations.get(MADE_BY) == resource.metadata.uid
    wish = wish_for(resource, spec.snapshots, taken)
    if ours and spec.restore_from is not None:
        wish = msgspec.structs.replace(wish, id=id_of_field(cluster.metadata.uid, spec.restore_from))
    first = next((w for w in wishes_for(cluster_key, cluster, world, spec.snapshots, taken)), None)
    secret = wish.source.destination.secret_name if wish.source is not None else None
    there = secret is None or world.offline or world.store(SECRET).get(key.namespace, secret) is not None
    members: Body | None = world.store(CONFIG_MAP).get(key.namespace, f"{name}-members")
    if members is not None and is_of_former(members.metadata, cluster.metadata):
        members = None
    record = record_in(members)
    return msgspec.structs.replace(
        sight,
        wish=wish,
        made_by_us=ours,
        place=Place(
            cluster_key.kind,
            key.namespace,
            name,
            operators_image(),
            owner_reference(resource.kind.resource, resource.metadata),
            spec.pod_template,
            world.registry,
        ),
        version=_version(world.store(STATEFUL_SET).get(key.namespace, name), spec),
        waits_for=first.by_hand if first is not None and first.by_hand != key.name else "",
        hindrance=_hindrance(cluster_key, cluster, spec, record, world),
        started=members is not None,
        progress=record.recovery,
        repeats=repeated_by(resource, wish, world),
        run=next((r for r in runs_of(cluster_key, world) if (r.id, r.part) == (wish.id, "choose")), None),
        missing_secret="" if there else str(secret),
        volumes=_volumes(world, key.namespace, name),
    )


def analyze(seen: Sight) -> Plan:
    """Have the snapshot chosen, once, and report how far it is."""
    before = of_before(seen.status)
    if before is not None:
        return Plan(status=before, conditions=(_ended(before),))
    if seen.status.get("phase") in OVER:
        return Plan(status=seen.status, conditions=(_ended(seen.status),))
    done = next((f for f in seen.progress.finished if f.id == seen.wish.id), None)
    if done is not None:
        return _succeeded(seen, done)
    one = seen.progress.restoring
    if one is not None and one.id == seen.wish.id:
        said = f"all members start from {one.chosen.key}" if one.stage == "Restoring" else "all members stop"
        return _under_way(seen, one.stage, said + undo_advice(one.safety))
    if seen.misnamed:
        return _failed(
            seen, "NameDiffers", f"spec.etcdCluster.name has to be {seen.key.name}, the name of this resource"
        )
    if seen.unreadable:
        return _under_way(seen, "Pending", f"the cluster {seen.cluster} cannot be read; see its own conditions")
    if seen.place is None:
        return _without_cluster(seen)
    if seen.made_by_us:
        if seen.started and not (seen.progress.busy or seen.progress.finished):
            return _failed(
                seen,
                "NotRestored",
                f"{seen.cluster} was made, and went on with the volumes of an earlier cluster of its name; "
                "make another EtcdRestore to put the snapshot into them",
            )
        if seen.run is not None and seen.run.ended and not seen.run.succeeded:
            return _under_way(seen, "Verifying", f"{seen.run.why}; {seen.cluster} waits")
        return _under_way(seen, "Verifying", f"{seen.cluster} chooses the snapshot that it starts from")
    if seen.repeats is not None:
        return block(
            "AlreadyRestored", f"{seen.cluster} was restored from {seen.repeats.source} at {seen.repeats.time}"
        )
    return _choosing(seen, seen.place)


def _choosing(seen: Sight, place: Place) -> Plan:
    if seen.waits_for:
        return _under_way(seen, "Pending", f"EtcdRestore {seen.waits_for} comes first")
    if len(seen.key.name) > LONGEST_LABEL:
        return _failed(seen, "NameTooLong", f"metadata.name is a label's value: {LONGEST_LABEL} characters at most")
    if seen.wish.source is None and seen.key.kind == v1beta2_restore.KIND.key:
        return _failed(seen, "NotServed", seen.wish.complaint)
    if seen.wish.source is None:
        return _under_way(seen, "Pending", seen.wish.complaint)
    if seen.missing_secret:
        return _under_way(seen, "Pending", f"the Secret {seen.missing_secret} is not there; create it")
    if seen.hindrance:  # before its Job: what that has chosen is forgotten after a while, and all read through again
        return _under_way(seen, "Pending", seen.hindrance)
    run = seen.run
    if run is not None and run.ended and not run.succeeded:
        return _failed(seen, run.outcome.reason or "Failed", run.why)
    if run is not None and run.outcome.chosen is not None:
        if small := lacking(run.outcome.chosen.size, seen.volumes):
            return _failed(seen, VOLUME_FULL, small)
        return _under_way(
            seen, "Verifying", f"{run.outcome.chosen.key} was verified; the cluster takes a safety snapshot, then stops"
        )
    said = (run.complaint if run is not None else "") or "the snapshot is chosen and read through"
    made = choose(place, seen.wish, seen.wish.source, seen.version)
    return _under_way(seen, "Verifying", said, begin(made, run, "a snapshot is chosen"))


def _without_cluster(seen: Sight) -> Plan:
    if seen.template is None:
        return _under_way(seen, "Pending", f"there is no etcd cluster {seen.cluster}; create it, or give a template")
    call = create_cluster(v1.KIND.resource, seen.key.namespace, seen.cluster, seen.meta.uid, seen.template)
    return _under_way(seen, "Verifying", f"{seen.cluster} is made", (Step(call, "there is no such cluster yet"),))


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Make the cluster; one that is there by now is left as it is."""
    if not isinstance(call, CreateCluster):
        raise TypeError(f"{key.kind} has no call {type(call).__name__}")
    await create(call, v1.KIND.resource, client)


def shape_status(status: Mapping[str, Any]) -> dict[str, Any]:
    """The status of the older type as its users read it."""
    phase = status.get("phase", "")
    reason = status.get("message", "") if phase == "Failed" else ""
    return {**status, "succeeded": phase == "Succeeded", "reason": reason}


def _under_way(seen: Sight, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    return under_way(phase, _status(seen, phase, message), steps, PATIENCE if phase == "Pending" else SOON)


def _failed(seen: Sight, reason: str, message: str) -> Plan:
    status = _status(seen, "Failed", f"{reason}: {message}") | {"completionTime": timestamp(seen.now)}
    return Plan(status=status, conditions=(_ended(status),), reasons=(Reason(reason, message),))


def _succeeded(seen: Sight, done: Finished) -> Plan:
    status = _status(seen, "Succeeded", account(done)) | {
        "key": done.source,
        "revision": done.snapshot,
        "revisionBefore": done.before,
        "revisionAfter": done.after,
        "completionTime": done.time,
    }
    if done.safety is not None and done.safety.key:
        status["safetySnapshotKey"] = done.safety.key
    return Plan(status=status, conditions=(_ended(status),))


def _status(seen: Sight, phase: str, message: str) -> dict[str, Any]:
    status = since_first_told(seen.status, seen.now, phase, message)
    one = seen.progress.restoring
    chosen = one.chosen if one is not None and one.id == seen.wish.id else None
    chosen = chosen or (seen.run.outcome.chosen if seen.run is not None else None)
    if chosen is not None:
        status |= {"key": chosen.key, "revision": chosen.revision}
    return status


def _ended(status: Mapping[str, Any]) -> Condition:
    """The condition of one that is over, from its status."""
    return ended(status, "Restored", str(status.get("message", "")))


def _hindrance(key: Key, cluster: CustomResource, spec: EtcdClusterSpec, record: Record, world: World) -> str:
    if spec.paused:
        return f"{key.name} is paused, and nothing is done to it: take spec.paused out"
    conditions = {condition.get("type"): condition for condition in cluster.status.get("conditions") or ()}
    accepted = conditions.get("Accepted", {})
    continues = cluster.submitted is not None and conditions.get("Progressing", {}).get("reason") != accepted.get(
        "reason"
    )
    if accepted.get("status") == "False" and not continues:
        return f"{key.name} must be fixed first: {accepted.get('message', '')}"
    if deleted := [claim.metadata.name for claim in world.owned(key, CLAIM) if claim.metadata.deletion_timestamp]:
        return f"PVC {', '.join(deleted)} is being deleted; see the AtRisk condition of {key.name}"
    pods = [p for p in world.owned(key, POD) if p.metadata.labels.get(names.APPLICATION) == APPLICATION]
    stuck = {p.metadata.name: p for p in pods if is_overdue(p, world.now)}
    if can_restore_without(stuck, record, spec.size):
        return ""
    hanging = next(iter(stuck.values()))
    return f"all members have to stop for it, and {hanging.metadata.name} cannot: {complaint(hanging, world.now)}"


def _volumes(world: World, namespace: str, name: str) -> tuple[int, ...]:
    claims = (world.store(CLAIM).get(namespace, f"{CLAIM_NAME}-{name}-{i}") for i in range(MOST_MEMBERS))
    return tuple(to_bytes(c.spec.resources.requests.get("storage", "0")) for c in claims if c is not None)


def _version(made: StatefulSet | None, spec: EtcdClusterSpec) -> str:
    noted = made.metadata.annotations.get(VERSION_NOTE, "") if made is not None else ""
    return noted or spec.version.removeprefix("v")
