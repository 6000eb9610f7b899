"""Finding a crowded node, and a pod that can leave it."""

import asyncio

import msgspec
import pytest

from common.control.operator import World
from common.features.rebalance.observe import observe_imbalance
from common.features.rebalance.rules import due_relocation, relocate
from common.kube.lookup import LookupForbidden
from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.resource import PVC
from common.operations.settings import Operations
from etcd_operator.operator import OPERATOR


def selector(key, operator, *values):
    return {"nodeSelectorTerms": [{"matchExpressions": [{"key": key, "operator": operator, "values": values}]}]}


def imbalance(placed="aab", free=None, pod=None, volume=None, *, forbidden=False, bound=True):
    """Pod db-N runs on the node that is letter N of `placed`. Node c has the spec `free`."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    objects = {}
    for number, node in enumerate(placed):
        name = f"db-{number}"
        spec = {"nodeName": node, "volumes": [{"persistentVolumeClaim": {"claimName": name}}], **(pod or {})}
        metadata = {"name": name, "namespace": "ns", "uid": f"uid-{number}", "resourceVersion": "1"}
        ready = {"conditions": [{"type": "Ready", "status": "True"}]}
        objects["Pod", name] = {"metadata": metadata, "spec": spec, "status": ready}
        objects["PersistentVolume", name] = {"metadata": metadata, "spec": volume or {}}
        claim = {"metadata": metadata, "spec": {"volumeName": name} if bound else {}}
        world.store(PVC).put(msgspec.convert(claim, PersistentVolumeClaim))
    nodes = [{"metadata": {"name": n, "labels": {"zone": n}}, "spec": (n == "c" and free) or {}} for n in "abc"]

    class Lookup:
        async def all(self, resource, type_):
            if forbidden:
                raise LookupForbidden(resource.plural)
            return msgspec.convert(nodes, list[type_])

        async def get(self, resource, namespace, name, type_):
            return msgspec.convert(objects[resource.kind, name], type_)

    pods = [msgspec.convert(found, Pod) for (kind, _), found in objects.items() if kind == "Pod"]
    return asyncio.run(observe_imbalance(pods, 2, world, Lookup()))


TAINTED = {"taints": [{"key": "gpu", "value": "yes", "effect": "NoSchedule"}]}
NOT_C = {
    "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": selector("zone", "NotIn", "c")}}
}


@pytest.mark.parametrize(
    "case",
    [
        {"placed": "abc", "forbidden": True},
        {"free": {"unschedulable": True}},
        {"free": TAINTED},
        {
            "free": {"taints": [{"key": "node.kubernetes.io/not-ready"}]},
            "pod": {"tolerations": [{"operator": "Exists"}]},
        },
        {"pod": {"nodeSelector": {"zone": "a"}}},
        {"pod": NOT_C},
    ],
)
def test_nothing_is_reported_without_a_crowded_and_a_free_node(case):
    assert imbalance(**case) is None


@pytest.mark.parametrize("case", [{}, {"free": TAINTED, "pod": {"tolerations": [{"key": "gpu", "value": "yes"}]}}])
def test_crowded_node_is_reported(case):
    found = imbalance(**case)
    assert (found.node, found.targets, list(found.movable)) == ("a", ("c",), ["db-0", "db-1"])


@pytest.mark.parametrize(
    "case",
    [
        {"volume": {"nodeAffinity": {"required": selector("zone", "In", "a")}}},
        {"volume": {"hostPath": {"path": "/data"}}},
        {"pod": {"volumes": []}},
        {"forbidden": True},
        {"bound": False},  # the cache of PVCs lags behind that of pods
    ],
)
def test_pod_stays_unless_its_data_is_known_to_follow(case):
    found = imbalance(**case)
    assert (found.pods, found.movable) == (("db-0", "db-1"), {})


def pod_to_move(found, annotations, order):
    relocation = due_relocation(found, Operations(rebalances=True), annotations, order)
    return relocation and relocation.pod


def test_one_attempt_is_made_in_each_situation():
    found = imbalance()
    first = due_relocation(found, Operations(rebalances=True), {}, ["db-2", "db-1", "db-0"])
    recorded = relocate(first, {}, restart=None).annotations
    assert pod_to_move(found, recorded, ["db-0", "db-1"]) == "db-1"
    returned = msgspec.structs.replace(found, movable={"db-0": "uid-0", "db-1": "new"})
    assert pod_to_move(returned, recorded, ["db-1", "db-0"]) is None
    assert pod_to_move(msgspec.structs.replace(returned, targets=("c", "d")), recorded, ["db-1"]) == "db-1"
