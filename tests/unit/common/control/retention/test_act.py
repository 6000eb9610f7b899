"""Objects that exist already are changed, so that they cannot delete what the spec now retains."""

import pytest

from common.control.reporting.events import EventRecorder
from common.control.reporting.failure_log import FailureLog
from common.control.retention.act import Protector
from common.control.spec.retained import Retained
from common.kube.resource import CRON_JOB, JOB, PVC, STATEFUL_SET
from tests.support.stale_caches import StaleCaches

RETAINED = Retained(volumes=lambda name: ["whenDeleted"], backups=lambda labels: {"--keep": 5})


class NoEvents(EventRecorder):
    def record(self, *event):
        pass


@pytest.fixture
def db():
    return StaleCaches(retained=lambda key, resource, world: RETAINED)


@pytest.fixture
def protector(db):
    recorder = NoEvents(db.client, "test")
    return Protector(db.operator, db.world, db.client, recorder, FailureLog(db.world, recorder))


def owned_by(db, kind, name, manifest):
    owner = {"apiVersion": kind.api_version, "kind": kind.kind, "name": name, "uid": db.uid(kind, name)}
    return manifest | {"metadata": manifest["metadata"] | {"ownerReferences": [owner]}}


async def test_a_stateful_set_gets_the_policy_and_releases_its_pvcs(db, protector):
    await db.apply(db.stateful_set(1, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"}))
    db.create_and_cache(PVC, owned_by(db, STATEFUL_SET, "db", db.pvc("data-db-0")))
    await protector.protect(db.key, db.box)
    policy = db.api.require(STATEFUL_SET, "db")["spec"]["persistentVolumeClaimRetentionPolicy"]
    assert policy["whenDeleted"] == "Retain"
    assert not db.api.require(PVC, "data-db-0")["metadata"].get("ownerReferences")


async def test_a_pvc_that_the_cache_lacks_is_released_before_its_stateful_set_is_deleted(db, protector):
    await db.apply(db.stateful_set(1))
    db.api.create(owned_by(db, STATEFUL_SET, "db", db.pvc("data-db-0")))
    await protector.before_delete(db.key, db.deletion(STATEFUL_SET, "db"))
    assert not db.api.require(PVC, "data-db-0")["metadata"].get("ownerReferences")


async def test_only_a_running_job_with_a_lower_limit_is_stopped(db, protector):
    await db.apply(db.cron_job("daily", "--keep=5"))
    for name, limit in (("lower", "--keep=2"), ("higher", "--keep=9")):
        db.create_and_cache(JOB, owned_by(db, CRON_JOB, "daily", db.job(name, limit)))
    await protector.protect(db.key, db.box)
    assert [job["metadata"]["name"] for job in db.api.all(JOB)] == ["higher"]
