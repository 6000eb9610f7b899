"""Snapshots and restores take their turn among the operations of their cluster."""

from __future__ import annotations

import msgspec
import pytest

from common.kube.objects import Job, Pod
from common.kube.resource import JOB, POD
from common.text import timestamp
from common.workload.names import standard_labels
from es_operator.api import v1, v1_restore, v1_snapshot
from es_operator.operator import OPERATOR
from es_operator.workload.names import APPLICATION
from tests.support.es.observations import spec_of
from tests.unit.es_operator.restore.test_controller import PLACE, FakeCaches

SNAPSHOT = v1_snapshot.KIND
RESTORE = v1_restore.KIND
SCHEDULES = [{"name": "hourly", "schedule": "@hourly", "destination": PLACE}]


@pytest.fixture
def caches():
    caches = FakeCaches()
    caches.cluster(place=PLACE)
    return caches


def request(caches, kind, name, **status):
    return caches.add(kind, name, {"clusterName": "c"}, **status)


def create_job(caches, step, *conditions):
    job = {"metadata": dict(step.action.object["metadata"]), "status": {"conditions": conditions}}
    caches.world.store(JOB).put(msgspec.convert(job, Job))


async def awaited(caches, key):
    plan = await caches.plan(key)
    assert plan.steps == ()
    return plan.status["message"]


async def test_paused_cluster_allows_a_snapshot_but_no_restore(caches):
    caches.add(v1.KIND, "c", spec_of(snapshots=SCHEDULES, paused=True), clusterUUID="u")
    assert "spec.paused" in await awaited(caches, request(caches, RESTORE, "one"))
    assert await caches.job_args(request(caches, SNAPSHOT, "one"))


@pytest.mark.parametrize(("first", "second"), [(RESTORE, RESTORE), (RESTORE, SNAPSHOT), (SNAPSHOT, RESTORE)])
async def test_job_that_was_planned_at_the_same_moment_as_another_waits_for_it(caches, first, second):
    key = request(caches, second, "two")
    (planned,) = (await caches.plan(key)).steps
    assert OPERATOR.blocker(planned.admission, caches.world) is None
    (winner,) = (await caches.plan(request(caches, first, "one"))).steps
    create_job(caches, winner)
    assert OPERATOR.blocker(planned.admission, caches.world).description.endswith(" one")
    assert " one " in await awaited(caches, key)
    create_job(caches, winner, {"type": "Complete", "status": "True", "lastTransitionTime": "2026-11-25T12:00:00Z"})
    assert await caches.job_args(key)


async def test_restore_whose_pod_is_rejected_keeps_its_turn_and_names_the_remedy(caches):
    (step,) = (await caches.plan(request(caches, RESTORE, "one"))).steps
    job = {"metadata": dict(step.action.object["metadata"]), "status": {"startTime": timestamp(caches.world.now)}}
    caches.world.store(JOB).put(msgspec.convert(job, Job))
    snapshot = request(caches, SNAPSHOT, "two")
    assert "delete the ElasticsearchRestore" in await awaited(caches, snapshot)
    caches.world.custom[RESTORE.key].discard("ns", "one")
    caches.world.store(JOB).discard("ns", job["metadata"]["name"])
    assert await caches.job_args(snapshot)


async def test_two_restores_whose_jobs_were_not_admitted_do_not_wait_for_each_other(caches):
    first = request(caches, RESTORE, "one", phase="Restoring")
    second = request(caches, RESTORE, "two", phase="Restoring")
    assert await caches.job_args(first)
    assert "restore one" in await awaited(caches, second)


async def test_older_restore_goes_first_only_if_it_can_start(caches):
    status = {"phase": "Pending", "conditions": [{"type": "Succeeded", "status": "Unknown", "reason": "Pending"}]}
    caches.add(RESTORE, "one", {"clusterName": "c", "source": {"snapshotName": "s"}}, **status)
    second = request(caches, RESTORE, "two")
    assert await caches.job_args(second)
    request(caches, SNAPSHOT, "s", phase="Succeeded", key="k")
    assert "restore one" in await awaited(caches, second)


@pytest.mark.parametrize("kind", [SNAPSHOT, RESTORE])
async def test_no_job_starts_before_a_resumed_cluster_serves(caches, kind):
    operations = [{"type": "Resume", "state": "Running"}]
    caches.add(v1.KIND, "c", spec_of(snapshots=SCHEDULES), clusterUUID="u", operations=operations)
    assert await awaited(caches, request(caches, kind, "one"))


@pytest.mark.parametrize("kind", [SNAPSHOT, RESTORE])
@pytest.mark.parametrize(("age", "starts"), [(10, False), (600, True)])
async def test_job_waits_a_while_for_a_pod_that_starts(caches, kind, age, starts):
    metadata = {
        "name": "c-es-all-0",
        "namespace": "ns",
        "labels": standard_labels(OPERATOR.name, APPLICATION, v1.KIND.key, "c"),
        "creationTimestamp": timestamp(caches.world.now - age),
    }
    caches.world.store(POD).put(msgspec.convert({"metadata": metadata}, Pod))
    assert bool((await caches.plan(request(caches, kind, "one"))).steps) is starts
