"""Observing streamers in the caches."""

from __future__ import annotations

import msgspec

from common.control.operator import World
from common.kube.objects import Deployment, Pod
from common.kube.resource import DEPLOYMENT, POD
from etcd_operator.operator import OPERATOR
from etcd_operator.stream.objects import stream_deployment
from etcd_operator.stream.observation import ObservedStreams
from etcd_operator.stream.observe import observe_streams
from tests.support.etcd.observations import KEY, spec
from tests.support.etcd.streams import streaming

CLUSTER = streaming()
MANIFEST = stream_deployment(CLUSTER, CLUSTER.spec.snapshots[0])


def pod(minute: int, waiting: str, phase: str = "Pending") -> Pod:
    metadata = {**MANIFEST["metadata"], "name": f"p{minute}", "creationTimestamp": f"2026-01-01T00:0{minute}:00Z"}
    container = {"name": "stream", "state": {"waiting": {"reason": waiting, "message": "m"}}}
    return msgspec.convert({"metadata": metadata, "status": {"phase": phase, "containerStatuses": [container]}}, Pod)


async def observe(*pods: Pod, conditions=()) -> ObservedStreams:
    """Observe a cluster whose spec no longer has the schedule."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0, offline=True)
    stored = msgspec.json.encode({**MANIFEST, "status": {"conditions": conditions}})
    world.store(DEPLOYMENT).put(msgspec.json.decode(stored, type=Deployment))
    for found in pods:
        world.store(POD).put(found)
    return await observe_streams(KEY, spec(), {"continuousBackup": "not ours"}, world)


async def test_the_newest_pod_that_has_not_ended_counts():
    (found,) = (await observe(pod(1, "Old"), pod(2, "ErrImagePull"), pod(3, "Evicted", "Failed"))).streamers
    assert (found.name, found.schedule, found.start_error) == ("db-stream-hourly", "hourly", "ErrImagePull: m")


async def test_a_rejected_pod_is_explained_by_the_deployment():
    observed = await observe(conditions=[{"type": "ReplicaFailure", "status": "True", "message": "exceeded quota"}])
    assert [streamer.start_error for streamer in observed.streamers] == ["exceeded quota"]
    assert observed.previous == ()
