"""A step that was planned from a stale cache does no harm."""

import pytest

from common.control.admission import Admission, Operation, OperationType
from common.control.plan import Apply
from common.kube.errors import Conflict
from common.kube.resource import JOB, PVC, STATEFUL_SET
from tests.support.stale_caches import StaleCaches

SNAPSHOT = Operation(OperationType.SNAPSHOT, "a snapshot")
HIBERNATION = Operation(OperationType.HIBERNATE, "hibernation")


@pytest.fixture
async def db():
    """A cluster with two replicas, whose operations wait for any Job."""
    caches = StaleCaches(blocker=lambda admission, world: SNAPSHOT if world.owned(admission.cluster, JOB) else None)
    for manifest in (caches.pvc("data-db-0"), caches.pvc("data-db-1"), caches.stateful_set(2)):
        await caches.apply(manifest)
    caches.executor.live_checks.begin(caches.key)
    return caches


def replicas(db):
    return db.api.require(STATEFUL_SET, "db")["spec"]["replicas"]


async def test_no_pod_stops_if_a_pvc_has_begun_to_terminate(db):
    db.api.delete(PVC, "data-db-1")
    with pytest.raises(Conflict, match="PVC data-db-1 was deleted"):
        await db.apply(db.stateful_set(0))
    assert replicas(db) == 2


async def test_an_operation_waits_for_one_that_the_cache_lacks(db):
    db.api.create(db.job("snapshot"))
    with pytest.raises(Conflict, match="hibernation now waits for a snapshot"):
        await db.execute(Apply(db.stateful_set(0)), admission=Admission(db.key, HIBERNATION))
    assert replicas(db) == 2


async def test_an_apply_does_not_undo_a_scale_up_that_the_cache_lacks(db):
    db.api.patch(STATEFUL_SET, "db", {"spec": {"replicas": 3}})
    with pytest.raises(Conflict, match="has 3 replicas, not 2"):
        await db.execute(Apply(db.stateful_set(2, minReadySeconds=1), replicas_seen=2))
    assert replicas(db) == 3
