"""The executor against a real API server, with caches that no watch updates."""

import asyncio
import dataclasses
import time
from typing import ClassVar

import pytest

from common.control.admission import Admission, Operation, OperationType
from common.control.key import Key
from common.control.operator import World, watch_owned
from common.control.plan import Apply, Call, Delete, Step
from common.control.reconcile.executor import Executor
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.errors import Conflict, Forbidden
from common.kube.objects import Job, PersistentVolumeClaim, StatefulSet
from common.kube.resource import JOB, PVC, STATEFUL_SET
from common.resources.crd import build_crds
from common.resources.decode import decode
from common.resources.register import register
from common.workload.manifests import owned_object
from tests.toy.operator import BOX, NAME, OPERATOR

VIEWS = {PVC: PersistentVolumeClaim, JOB: Job, STATEFUL_SET: StatefulSet}
CONTAINERS = [{"name": "main", "image": "example.com/main"}]
SNAPSHOT = Operation(OperationType.SNAPSHOT, "a snapshot")


class Stop(Call, frozen=True):
    destructive: ClassVar[bool] = True


class Read(Call, frozen=True):
    pass


def blocker(admission, world):
    """A Job or a stopped StatefulSet excludes every operation."""
    stopped = any(not found.resumed_replicas for found in world.owned(admission.cluster, STATEFUL_SET))
    return SNAPSHOT if stopped or world.owned(admission.cluster, JOB) else None


class Database:
    def __init__(self, client, resource):
        self.client = client
        self.resource = resource
        self.namespace = resource.metadata.namespace
        self.key = Key(BOX.key, self.namespace, "db")
        watches = tuple(watch_owned(NAME, kind, view) for kind, view in VIEWS.items())
        operator = dataclasses.replace(OPERATOR, watches=watches, blocker=blocker)
        self.world = World(operator.kinds, watches, clock=time.time)
        self.world.custom[BOX.key].put(resource)
        for watch in watches:
            self.world.store(watch.resource).decode = watch.codec.decode
        self.executor = Executor(operator, self.world, client, Applier(client, NAME, self.world.stores))

    def owned(self, kind, name, **spec):
        return owned_object(NAME, self.resource, kind, name, {"spec": spec})

    def pvc(self, name):
        return self.owned(PVC, name, accessModes=["ReadWriteOnce"], resources={"requests": {"storage": "1Gi"}})

    def job(self):
        return self.owned(JOB, "snapshot", template={"spec": {"containers": CONTAINERS, "restartPolicy": "Never"}})

    def stateful_set(self, replicas, strategy="OnDelete"):
        template = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": CONTAINERS}}
        selector = {"matchLabels": {"app": "db"}}
        return self.owned(
            STATEFUL_SET,
            "db",
            replicas=replicas,
            selector=selector,
            template=template,
            updateStrategy={"type": strategy},
        )

    def deletion(self, kind, name):
        uid = self.world.store(kind).get(self.namespace, name).metadata.uid
        return Delete(kind.api_version, kind.kind, self.namespace, name, uid)

    async def execute(self, action):
        return await self.executor.execute(self.key, (Step(action, "Acting"),))

    async def start(self, action):
        return await self.executor.execute(
            self.key, (Step(action, "Starting", admission=Admission(self.key, SNAPSHOT)),)
        )

    async def set_finalizers(self, pvc, *finalizers):
        await self.client.merge_patch(PVC, self.namespace, pvc, {"metadata": {"finalizers": finalizers}})


@pytest.fixture
async def db(kubeconfig, namespace):
    async with Client(load_client_config(kubeconfig)) as client:
        await register(client, build_crds([BOX]), NAME)
        metadata = {"name": "db", "namespace": namespace}
        box = {"apiVersion": BOX.resource.api_version, "kind": "Box", "metadata": metadata, "spec": {"size": 1}}
        database = Database(client, decode(BOX, await client.create(box)))
        for manifest in (database.pvc("data-0"), database.pvc("data-1"), database.stateful_set(2)):
            await database.execute(Apply(manifest))
        database.executor.live_checks.begin(database.key)
        yield database


DESTRUCTIVE = {
    "pod": lambda db: Delete("v1", "Pod", db.namespace, "db-9", "uid"),
    "PVC": lambda db: db.deletion(PVC, "data-1"),
    "StatefulSet": lambda db: db.deletion(STATEFUL_SET, "db"),
    "fewer replicas": lambda db: Apply(db.stateful_set(0)),
    "rolling update": lambda db: Apply(db.stateful_set(2, "RollingUpdate")),
    "call": lambda db: Stop(),
}


@pytest.mark.parametrize("step", DESTRUCTIVE)
async def test_a_destructive_step_is_planned_again_if_a_pvc_is_terminating(db, step):
    await db.set_finalizers("data-0", "example.com/in-use")
    await db.client.delete(PVC, db.namespace, "data-0")
    with pytest.raises(Conflict, match="PVC data-0 was deleted"):
        await db.execute(DESTRUCTIVE[step](db))
    assert db.world.store(PVC).get(db.namespace, "data-0").metadata.deletion_timestamp

    db.executor.live_checks.begin(db.key)
    await db.execute(DESTRUCTIVE[step](db))
    await db.set_finalizers("data-0")


@pytest.mark.parametrize("recreated", [False, True])
async def test_a_pvc_that_is_gone_leaves_the_cache(db, recreated):
    await db.client.delete(PVC, db.namespace, "data-0")
    while await db.client.get(PVC, db.namespace, "data-0"):  # noqa: ASYNC110 - a controller removes the finalizer
        await asyncio.sleep(0.05)
    if recreated:
        await db.client.create(db.pvc("data-0"))
    with pytest.raises(Conflict, match="PVC data-0"):
        await db.execute(Stop())
    assert db.world.store(PVC).get(db.namespace, "data-0") is None


async def test_other_steps_do_not_depend_on_the_pvcs(db):
    await db.client.delete(PVC, db.namespace, "data-0")
    assert await db.execute(Read())
    assert await db.execute(Apply(db.stateful_set(3)))


async def test_a_plan_can_delete_a_pvc_and_then_stop_its_pod(db):
    assert await db.execute(db.deletion(PVC, "data-1"))
    assert await db.execute(Stop())


async def test_a_role_that_may_only_list_pvcs_is_enough(db, monkeypatch):
    async def denied(*_):
        raise Forbidden(403, "Forbidden", 'cannot get resource "persistentvolumeclaims"')

    monkeypatch.setattr(db.client, "get", denied)
    assert await db.execute(Stop())
    await db.client.delete(PVC, db.namespace, "data-0")
    with pytest.raises(Conflict, match="PVC data-0"):
        await db.execute(Stop())


async def test_an_admitted_step_reads_the_pvcs_too(db):
    await db.client.delete(PVC, db.namespace, "data-0")
    with pytest.raises(Conflict, match="PVC data-0"):
        await db.start(Stop())


@pytest.mark.parametrize("other", [Database.job, lambda db: db.stateful_set(0)], ids=["Job", "StatefulSet"])
async def test_an_admission_sees_an_operation_that_the_cache_lacks(db, other):
    assert await db.start(Read())
    await db.client.apply(other(db), NAME)
    with pytest.raises(Conflict, match="now waits for"):
        await db.start(Read())


async def test_an_admission_sees_an_edit_or_a_deletion_that_the_cache_lacks(db):
    await db.client.merge_patch(BOX.resource, db.namespace, "db", {"spec": {"size": 2}})
    with pytest.raises(Conflict, match="has changed"):
        await db.start(Read())
    await db.client.delete(BOX.resource, db.namespace, "db")
    with pytest.raises(Conflict, match="was deleted"):
        await db.start(Read())


async def test_only_one_of_two_controllers_that_decide_at_once_starts(db):
    both = (db.start(Apply(db.job())), db.start(Apply(db.stateful_set(0))))
    outcomes = await asyncio.gather(*both, return_exceptions=True)
    assert [type(outcome) for outcome in outcomes] == [tuple, Conflict]
