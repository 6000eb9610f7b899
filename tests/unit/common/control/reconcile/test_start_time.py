"""Only a start from nothing says how long a recovery has to wait for its cluster."""

import json

import msgspec
import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Condition, Plan
from common.control.reconcile.start_time import start_annotations
from common.keys.core_keys import INVENTORY, LAYOUT, START_DETAILS, START_SECONDS
from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.resource import POD, PVC
from common.resources.decode import decode
from common.workload.names import INSTANCE_LABEL, KIND_LABEL
from common.workload.start import Start, recorded_start
from etcd_operator.api import v1_restore
from etcd_operator.api.v1 import KIND
from etcd_operator.operator import OPERATOR
from tests.support.recoverability import NOW, ago, condition

KEY = Key(KIND.key, "shop", "db")
AVAILABLE = Condition("Available", "True", "Serving", "")


def cluster(*conditions, inventory_uid=None, annotations=(), spec=(), **metadata):
    inventory = {INVENTORY: json.dumps({"name": "db", "uid": inventory_uid, "objects": {}})} if inventory_uid else {}
    metadata = {"namespace": "shop", "name": "db", "uid": "own", "creationTimestamp": ago("30s"), **metadata}
    metadata["annotations"] = inventory | dict(annotations)
    status = {"conditions": list(map(condition, conditions))}
    return decode(KIND, {"metadata": metadata, "spec": {"version": "3.6.16", **dict(spec)}, "status": status})


def owned(age, view=Pod, owner=KEY, **status):
    labels = {KIND_LABEL: owner.kind, INSTANCE_LABEL: owner.name}
    metadata = {"namespace": "shop", "name": f"{owner.name}-{age}", "labels": labels, "creationTimestamp": ago(age)}
    return msgspec.convert({"metadata": metadata, "status": status}, view)


def pvc(age):
    return owned(age, PersistentVolumeClaim)


def ran(name, start, end, code=0):
    return {"name": name, "state": {"terminated": {"exitCode": code, "startedAt": ago(start), "finishedAt": ago(end)}}}


def annotated(found, *objects, conditions=(AVAILABLE,), restores=()):
    """Return the annotations of the cluster after a reconcile."""
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: NOW)
    for resource in (found, *restores):
        world.custom[resource.kind.key].put(resource)
    for one in objects:
        world.store(POD if isinstance(one, Pod) else PVC).put(one)
    written = {**found.metadata.annotations, **start_annotations(OPERATOR, KEY, Plan(conditions=conditions), world)}
    return {name: value for name, value in written.items() if value is not None}


@pytest.mark.parametrize(
    ("found", "objects", "expected"),
    [
        pytest.param(cluster("Available=False"), [owned("30s"), owned("10s"), pvc("30s")], "30", id="new"),
        pytest.param(cluster(inventory_uid="exported"), [owned("10s")], "30", id="imported"),
        pytest.param(cluster("Available=False", inventory_uid="own"), [owned("10s")], None, id="after an outage"),
        pytest.param(cluster("Available=True"), [owned("10s")], None, id="from a release without inventories"),
        pytest.param(cluster(), [owned("10s"), owned("2d")], None, id="adopted pods"),
        pytest.param(cluster(), [owned("10s"), pvc("2d")], None, id="retained PVCs"),
        pytest.param(cluster(annotations={START_SECONDS: "5"}), [owned("2d")], None, id="timed elsewhere"),
        pytest.param(cluster(), [], None, id="no pods"),
    ],
)
def test_what_counts_as_a_start(found, objects, expected):
    assert annotated(found, *objects).get(START_SECONDS) == expected


@pytest.mark.parametrize(("generation", "layout"), [(1, "size=3"), (2, "")])
def test_a_start_has_the_layout_of_a_spec_that_was_not_edited_meanwhile(generation, layout):
    assert recorded_start(annotated(cluster(generation=generation), owned("10s"))) == Start(seconds=30, layout=layout)


def test_the_layout_follows_the_spec_of_an_unavailable_cluster():
    found = cluster(annotations={LAYOUT: "size=3"}, spec={"size": 5, "storage": {"storageClassName": "fast"}})
    assert annotated(found, conditions=()) == {LAYOUT: "size=5, storageClassName=fast"}
    assert annotated(cluster(), conditions=()) == {}


def test_the_restore_is_the_time_that_its_init_containers_ran():
    containers = [ran("own", "28s", "25s"), ran("restore-fetch", "25s", "15s"), ran("restore", "14s", "9s")]
    pods = (owned("29s", initContainerStatuses=containers), owned("28s", initContainerStatuses=containers[:2]))
    assert recorded_start(annotated(cluster(), *pods)).restore_seconds == 15


@pytest.mark.parametrize(("age", "code", "expected"), [("25s", 0, 12), ("25s", 1, 0), ("2d", 0, 0)])
def test_the_restore_is_the_time_that_the_job_of_a_restore_resource_ran(age, code, expected):
    manifest = {"metadata": {"namespace": "shop", "name": "load"}, "spec": {"clusterName": "db", "source": {}}}
    owner = Key(v1_restore.KIND.key, "shop", "load")
    job_pod = owned(age, owner=owner, containerStatuses=[ran("restore", "20s", "8s", code)])
    annotations = annotated(cluster(), owned("29s"), job_pod, restores=[decode(v1_restore.KIND, manifest)])
    assert recorded_start(annotations).restore_seconds == expected


@pytest.mark.parametrize(
    ("pvc_ages", "spec", "progressing", "expected"),
    [
        pytest.param(["29s", "21s"], {}, "False", '{"layout":"size=3"}', id="unchanged"),
        pytest.param(["29s", "5s"], {}, "False", None, id="scaled up"),
        pytest.param(["29s"], {}, "True", None, id="about to be scaled"),
        pytest.param(["29s"], {"paused": True}, "False", None, id="paused"),
        pytest.param(["2d"], {}, "False", None, id="retained PVCs"),
    ],
)
def test_a_start_without_a_layout_gets_one_if_it_has_created_all_members(pvc_ages, spec, progressing, expected):
    found = cluster("Available=True", annotations={START_SECONDS: "10"}, spec=spec)
    conditions = (AVAILABLE, Condition("Progressing", progressing, "Reason", ""))
    annotations = annotated(found, owned("1s"), *map(pvc, pvc_ages), conditions=conditions)
    assert (annotations[START_SECONDS], annotations.get(START_DETAILS)) == ("10", expected)
