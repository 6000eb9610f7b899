"""Which existing objects an apply may change, against a real API server."""

import json

import pytest

from common.control.plan import Delete, Step
from common.control.reconcile.executor import needed_steps
from common.kube.apply import Applier
from common.kube.compare import APPLIED_HASH
from common.kube.errors import Conflict, NameTaken
from common.kube.resource import CONFIG_MAP, resource_of
from tests.integration.kube.test_apply import body_store

TRIAD = "data.triad.dev/v1"
PROMETHEUS = "monitoring.coreos.com/v1"
UPMC = "enterprises.upmc.com/v1"
MANAGED_BY = "app.kubernetes.io/managed-by"
INSTANCE = "app.kubernetes.io/instance"
LABELS = {MANAGED_BY: "test", INSTANCE: "db", "triad.dev/kind": "Any"}
PAYLOADS = {
    "ConfigMap": ({"data": {"theirs": "1"}}, {"data": {"ours": "1"}}),
    "Secret": ({"data": {"theirs": "MQ=="}}, {"data": {"ours": "MQ=="}}),
    "Service": ({"spec": {"ports": [{"name": "a", "port": 1}]}}, {"spec": {"ports": [{"name": "b", "port": 2}]}}),
}


def theirs(namespace, kind="ConfigMap", **metadata):
    metadata = {"name": "x", "namespace": namespace, **metadata}
    return {"apiVersion": "v1", "kind": kind, "metadata": metadata, **PAYLOADS[kind][0]}


def ours(namespace, kind="ConfigMap", version=TRIAD):
    owner = {"apiVersion": version, "kind": "Any", "name": "db", "uid": "1", "controller": True}
    return theirs(namespace, kind, labels=LABELS, ownerReferences=[owner]) | PAYLOADS[kind][1]


@pytest.mark.parametrize("kind", PAYLOADS)
@pytest.mark.parametrize("version", [TRIAD, PROMETHEUS, UPMC])
@pytest.mark.parametrize("known_by", ["nothing", "label", "read"])
async def test_object_of_a_user_is_not_changed(client, namespace, kind, version, known_by):
    desired = ours(namespace, kind, version)
    store = body_store()
    before = await client.create(theirs(namespace, kind, labels={MANAGED_BY: "test"} if known_by == "label" else {}))
    if known_by == "label":
        store.put(store.decode(before))
    with pytest.raises(NameTaken, match=f"{kind} x already exists"):
        await Applier(client, "test", {} if known_by == "read" else {resource_of(desired): store}).apply(desired)
    assert await client.get(resource_of(desired), namespace, "x") == before


async def test_creation_takes_one_request_and_its_fields_can_be_dropped(client, namespace, requests):
    applier = Applier(client, "test", {CONFIG_MAP: body_store()})
    await applier.apply(ours(namespace) | {"data": {"ours": "1", "dropped": "1"}})
    assert requests == [("PATCH", "201")]
    await applier.apply(ours(namespace))
    assert json.loads(await client.get(CONFIG_MAP, namespace, "x"))["data"] == {"ours": "1"}


async def test_object_that_replaced_the_cached_one_is_not_changed(client, namespace):
    applier = Applier(client, "test", {CONFIG_MAP: body_store()})
    await applier.apply(ours(namespace))
    await client.delete(CONFIG_MAP, namespace, "x")
    before = await client.create(theirs(namespace))
    with pytest.raises(Conflict):
        await applier.apply(ours(namespace) | {"data": {"ours": "2"}})
    assert await client.get(CONFIG_MAP, namespace, "x") == before


@pytest.mark.parametrize("other", [{INSTANCE: "db-client"}, {MANAGED_BY: "another-operator"}])
async def test_orphan_of_another_resource_is_not_adopted(client, namespace, other):
    await client.create(theirs(namespace, labels=LABELS | other, annotations={APPLIED_HASH: "0"}))
    with pytest.raises(NameTaken):
        await Applier(client, "test", {CONFIG_MAP: body_store()}).apply(ours(namespace))


@pytest.mark.parametrize(
    ("version", "metadata"),
    [
        (TRIAD, {"ownerReferences": [{"apiVersion": TRIAD, "kind": "Any", "name": "db", "uid": "1"}]}),
        (TRIAD, {"annotations": {APPLIED_HASH: "0"}}),
        (TRIAD, {"labels": LABELS}),
        (PROMETHEUS, {"labels": {"managed-by": "prometheus-operator"}}),
        (PROMETHEUS, {"labels": {MANAGED_BY: "prometheus-operator"}}),
        (UPMC, {"labels": {"component": "elasticsearch-db"}}),
        (UPMC, {"annotations": {"component": "elasticsearch-db"}}),
        (UPMC, {"name": "db-cerebro"}),
        ("etcd.coreos.com/v1beta1", {"labels": {"etcd_cluster": "db"}}),
    ],
)
async def test_object_of_triad_or_its_predecessor_is_adopted(client, namespace, version, metadata):
    await client.create(theirs(namespace, **metadata))
    store = body_store()
    desired = ours(namespace, version=version)
    name = desired["metadata"]["name"] = metadata.get("name", "x")
    assert await Applier(client, "test", {CONFIG_MAP: store}).apply(desired)
    assert store.get(namespace, name).metadata.controller.uid == "1"


@pytest.mark.parametrize(
    ("annotations", "pruned"),
    [({}, False), ({APPLIED_HASH: "0"}, True), ({APPLIED_HASH: "0", "triad.dev/preexisting": "true"}, False)],
)
async def test_labels_alone_do_not_get_an_object_pruned(client, namespace, annotations, pruned):
    store = body_store()
    store.put(store.decode(await client.create(theirs(namespace, labels=LABELS, annotations=annotations))))
    step = Step(Delete("v1", "ConfigMap", namespace, "x", store.get(namespace, "x").metadata.uid), "unused")
    assert bool(needed_steps([step], Applier(client, "test", {CONFIG_MAP: store}))) == pruned
