"""What is written to a Job whose pod is rejected. tests/integration/denials has the real controllers."""

import json
from contextlib import asynccontextmanager
from types import SimpleNamespace

import pytest

from common.control.key import Key
from common.control.operator import World
from common.control.reporting.events import EventRecorder
from common.control.reporting.failure_log import FailureLog
from common.control.reporting.pod_creation import RETRY_ANNOTATION, RETRY_SECONDS, PodCreation
from common.kube.codec import codec_for
from common.kube.compare import APPLIED_HASH
from common.kube.informer import Watch
from common.kube.objects import Job, Pod
from common.kube.resource import JOB, POD
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, failure
from tests.support.vault.operator import VAULT

KEY = Key(VAULT.key, "a", "db")
NOTE = 'Error creating: pods "job-x7" is forbidden: failed quota: team: must specify limits.cpu for: job'


@asynccontextmanager
async def rejected_job(annotations=None, **status):
    api = ApiServer()
    clock = [1e9]
    watches = [Watch(JOB, Job, key_of=lambda _: KEY), Watch(POD, Pod)]
    world = World([VAULT], watches, clock=lambda: clock[0])
    world.store(JOB).decode = codec_for(Job).decode
    metadata = {
        "name": "job",
        "namespace": "a",
        "annotations": {APPLIED_HASH: "0"} if annotations is None else annotations,
    }
    job = await api.put(
        "jobs", {"metadata": metadata, "spec": {}, "status": {"startTime": "2026-01-01T00:00:00Z", **status}}
    )
    world.remember(JOB, json.dumps(job).encode())
    event = {"regarding": {"uid": job["metadata"]["uid"]}, "reason": "FailedCreate", "note": NOTE}
    await api.put("events", {"metadata": {"name": "job.1", "namespace": "a"}, **event})
    async with api.client() as client:
        recorder = EventRecorder(client, "vault")
        failures = FailureLog(world, recorder)
        creation = PodCreation(world, client, failures)

        async def check(size=1, **spec):
            """Check after the next retry is due, and return the messages of the failures."""
            clock[0] += RETRY_SECONDS
            owner = {"metadata": {"name": "db", "namespace": "a"}, "spec": spec | {"size": size}}
            world.custom[VAULT.key].put(resource := decode(VAULT, await api.put("vaults", owner)))
            await creation.check(KEY, resource)
            await recorder.close()
            return [found.message for found in failures.reported(KEY)]

        yield SimpleNamespace(api=api, check=check, job=lambda: api.objects["jobs"].get(("a", "job")))


async def test_job_is_retried_and_replaced_only_after_an_edit():
    async with rejected_job() as case:
        assert await case.check() == []
        assert not case.api.requests
        cause = "it is forbidden: failed quota: team: must specify limits.cpu for: job"
        assert await case.check() == [f"Job job cannot create a pod: {cause}"]
        assert RETRY_ANNOTATION in case.job()["metadata"]["annotations"]
        await case.check(size=2)
        assert case.job() is None


async def test_job_that_had_a_pod_is_never_deleted():
    async with rejected_job(failed=1) as case:
        await case.check()
        assert await case.check(size=2)
        assert case.job()


@pytest.mark.parametrize(
    ("annotations", "spec"),
    [({}, {}), ({APPLIED_HASH: "0", "cronjob.kubernetes.io/instantiate": "manual"}, {}), (None, {"paused": True})],
    ids=["copied labels", "created from a CronJob", "paused"],
)
async def test_nothing_is_written_to_the_job_of_a_user_or_while_paused(annotations, spec):
    async with rejected_job(annotations) as case:
        assert [await case.check(size, **spec) for size in (1, 2, 3)] == [[]] * 3
        assert not case.api.requests


async def test_without_permission_to_list_events_the_shortage_is_still_reported():
    async with rejected_job() as case:
        await case.check()
        for _ in range(3):
            case.api.answers.append(failure(403, "Forbidden"))
            messages = await case.check()
        assert messages == [
            "Job job cannot create a pod: see `kubectl -n a describe job job`, since the operator may not list events"
        ]
