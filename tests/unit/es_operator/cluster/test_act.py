"""Executing calls: preconditions, and cache updates after a deletion."""

from __future__ import annotations

from contextlib import nullcontext

import pytest

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import Pod, StatefulSet
from common.kube.resource import POD, STATEFUL_SET
from es_operator.cluster.act import act
from es_operator.cluster.act_preconditions import PreconditionFailed, label_selector
from es_operator.cluster.calls import DeleteUnstartedMasters, RecreateStatefulSet, ReplaceBrokenPod
from es_operator.operator import OPERATOR
from tests.support.kube.in_memory import NOW, client_of, new_api, put

KEY = Key("ElasticsearchCluster.data.triad.dev", "ns", "c")
LABELS = dict(term.split("=") for term in label_selector(KEY).split(","))


def store(api, resource, name, labels=None, **fields):
    """Return the UID and the resourceVersion of a new object of the cluster."""
    metadata = {"name": name, "namespace": "ns", "labels": LABELS | (labels or {})}
    stored = put(api, resource, {"metadata": metadata, "spec": {}, **fields})["metadata"]
    return stored["uid"], stored["resourceVersion"]


def new_world():
    return World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: NOW)


@pytest.mark.parametrize(("kind", "view"), [(POD, Pod), (STATEFUL_SET, StatefulSet)])
async def test_deletion_is_cached_before_the_watch_event(kind, view):
    """With a stale cache, allocation would be enabled mid-restart, or a StatefulSet reapplied with its old size."""
    api = new_api("ns")
    client = client_of(api)
    uid, version = store(api, kind, "c-0", spec={"nodeName": "node"} if kind == POD else {})
    world = new_world()
    world.store(kind).put(await client.get_as(kind, "ns", "c-0", view))
    call = ReplaceBrokenPod("c-0", uid) if kind == POD else RecreateStatefulSet("c-0", uid, version)
    await act(call, KEY, world, client)
    (known,) = world.owned(KEY, kind)
    assert known.metadata.deletion_timestamp is not None


@pytest.mark.parametrize("runs", [True, False])
async def test_recovered_pod_is_not_replaced(runs):
    """A pod becomes ready some time after its node has joined, and it may be the elected master by then."""
    state = {"running": {}} if runs else {"waiting": {"reason": "CrashLoopBackOff"}}
    api = new_api("ns")
    uid, _ = store(api, POD, "c-0", status={"containerStatuses": [{"name": "elasticsearch", "state": state}]})
    with pytest.raises(PreconditionFailed) if runs else nullcontext():
        await act(ReplaceBrokenPod("c-0", uid), KEY, new_world(), client_of(api))
    assert bool(api.all(POD, "ns")) is runs


@pytest.mark.parametrize("placed", [True, False])
async def test_initial_masters_that_were_just_scheduled_are_not_abandoned(placed):
    """The cache shows them as unschedulable, but they may bootstrap the cluster, which their replacements cannot."""
    condition = {"type": "PodScheduled", "status": "True" if placed else "False", "reason": "Unschedulable"}
    api = new_api("ns")
    store(api, POD, "c-0", {"triad.dev/group": "c"}, status={"conditions": [condition]})
    uid, version = store(api, STATEFUL_SET, "c")
    with pytest.raises(PreconditionFailed) if placed else nullcontext():
        await act(DeleteUnstartedMasters("c", uid, version), KEY, new_world(), client_of(api))
    assert bool(api.all(STATEFUL_SET, "ns")) is placed
