"""Executing calls: preconditions, and cache updates after a deletion."""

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
    """A fake API server that terminates pods gracefully."""

    def __init__(self, kubernetes: Object, *pods: Pod) -> None:
        self.there = kubernetes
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
async def test_deletion_is_cached_before_the_watch_event(kind: Resource, there: type[Object], call: Call) -> None:
    """With a stale cache, allocation would be enabled mid-restart, or a StatefulSet reapplied with its old size."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    world.store(kind).put(there(metadata=_meta(version="1")))
    kubernetes: Any = Kubernetes(there(metadata=_meta(version="1")))
    await act(call, KEY, world, kubernetes)
    (known,) = world.owned(KEY, kind)
    assert known.metadata.deletion_timestamp is not None


@pytest.mark.parametrize("runs", [True, False])
async def test_recovered_pod_is_not_replaced(runs: bool) -> None:
    """A pod becomes ready some time after its node has joined, and it may be the elected master by then."""
    state = {"running": {}} if runs else {"waiting": {"reason": "CrashLoopBackOff"}}
    status = {"containerStatuses": [{"name": "elasticsearch", "state": state}]}
    there = Pod(metadata=_meta(version="1"), status=msgspec.convert(status, PodStatus))
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    kubernetes: Any = Kubernetes(there)
    with pytest.raises(PreconditionFailed) if runs else nullcontext():
        await act(ReplaceBrokenPod("c-0", "u"), KEY, world, kubernetes)
    assert (kubernetes.there.metadata.deletion_timestamp is None) is runs


@pytest.mark.parametrize("placed", [True, False])
async def test_initial_masters_that_were_just_scheduled_are_not_abandoned(placed: bool) -> None:
    """The cache shows them as unschedulable, but they may bootstrap the cluster, which their replacements cannot."""
    condition = {"type": "PodScheduled", "status": "True" if placed else "False", "reason": "Unschedulable"}
    meta = msgspec.structs.replace(_meta(version="1"), labels={"triad.dev/group": "c"})
    master = Pod(metadata=meta, status=msgspec.convert({"conditions": [condition]}, PodStatus))
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    kubernetes: Any = Kubernetes(StatefulSet(metadata=_meta(version="1")), master)
    with pytest.raises(PreconditionFailed) if placed else nullcontext():
        await act(GiveUpMasters("c", "u", "1"), KEY, world, kubernetes)
    assert (kubernetes.there.metadata.deletion_timestamp is None) is placed
