"""Carrying out calls: what is known right afterwards."""

from __future__ import annotations

from contextlib import nullcontext
from typing import Any

import msgspec
import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Call
from common.kube.objects import Object, ObjectMeta, Pod, PodStatus, StatefulSet
from common.kube.resource import POD, STATEFUL_SET, Resource
from es_operator.act.cluster import act
from es_operator.act.preconditions import PreconditionFailed
from es_operator.observation.calls import GiveUpMasters, RenewStatefulSet, ReplaceBrokenPod
from es_operator.operator import OPERATOR

KEY = Key("ElasticsearchCluster.data.triad.dev", "ns", "c")


class Kubernetes:
    """An API server that ends pods with their grace period."""

    def __init__(self, there: Object, *pods: Pod) -> None:
        self.there = there
        self.pods = list(pods)

    async def get_as(self, *_: Any) -> Object:
        return self.there

    async def list_(self, *_: Any, **_more: Any) -> tuple[list[Pod], str]:
        return self.pods, "3"

    async def delete(self, *_: Any, uid: str, **_more: Any) -> bool:
        assert uid == self.there.metadata.uid
        meta = _meta(version="2", deletion_timestamp="2026-01-01T00:00:00Z")
        self.there = type(self.there)(metadata=meta)
        return True


def _meta(version: str, **more: Any) -> ObjectMeta:
    labels = {"triad.dev/kind": KEY.kind, "app.kubernetes.io/instance": KEY.name}
    return ObjectMeta(name="c-0", namespace="ns", uid="u", resource_version=version, labels=labels, **more)


@pytest.mark.parametrize(
    ("kind", "there", "call"),
    [(POD, Pod, ReplaceBrokenPod("c-0", "u")), (STATEFUL_SET, StatefulSet, RenewStatefulSet("c-0", "u", "1"))],
)
async def test_what_was_deleted_is_known_to_go_before_any_watch_tells(
    kind: Resource, there: type[Object], call: Call
) -> None:
    """A pod's node answers for some seconds more: allocation was put back as if the restart were over. A StatefulSet
    that was taken for a living one came back with the size of volumes that it was deleted for.
    """
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    world.store(kind).put(there(metadata=_meta(version="1")))
    kubernetes: Any = Kubernetes(there(metadata=_meta(version="1")))
    await act(call, KEY, world, kubernetes)
    (known,) = world.owned(KEY, kind)
    assert known.metadata.deletion_timestamp is not None


@pytest.mark.parametrize("runs", [True, False])
async def test_a_node_that_runs_again_is_not_broken_any_more(runs: bool) -> None:
    """It is ready a while after it has joined, and may be the elected master by then."""
    state = {"running": {}} if runs else {"waiting": {"reason": "CrashLoopBackOff"}}
    status = {"containerStatuses": [{"name": "elasticsearch", "state": state}]}
    there = Pod(metadata=_meta(version="1"), status=msgspec.convert(status, PodStatus))
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    kubernetes: Any = Kubernetes(there)
    with pytest.raises(PreconditionFailed) if runs else nullcontext():
        await act(ReplaceBrokenPod("c-0", "u"), KEY, world, kubernetes)
    assert (kubernetes.there.metadata.deletion_timestamp is None) is runs


@pytest.mark.parametrize("placed", [True, False])
async def test_masters_are_not_given_up_whose_place_came_a_moment_ago(placed: bool) -> None:
    """By the cache none could run. They formed the cluster, and those that took their place on the list never did."""
    condition = {"type": "PodScheduled", "status": "True" if placed else "False", "reason": "Unschedulable"}
    meta = msgspec.structs.replace(_meta(version="1"), labels={"triad.dev/group": "c"})
    master = Pod(metadata=meta, status=msgspec.convert({"conditions": [condition]}, PodStatus))
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    kubernetes: Any = Kubernetes(StatefulSet(metadata=_meta(version="1")), master)
    with pytest.raises(PreconditionFailed) if placed else nullcontext():
        await act(GiveUpMasters("c", "u", "1"), KEY, world, kubernetes)
    assert (kubernetes.there.metadata.deletion_timestamp is None) is placed
