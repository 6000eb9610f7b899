import msgspec
import pytest

from common.kube.objects import Job, Pod
from common.workload.job_completion import with_early_success

FINISHED = "2026-11-25T03:00:00Z"
SUCCEEDED = {"terminated": {"exitCode": 0, "finishedAt": FINISHED}}
EVICTED = {"conditions": [{"type": "DisruptionTarget", "status": "True"}]}


def end(*states, owner="job", conditions=(), metadata=None, status=None):
    job = {"metadata": {"name": "job", "uid": "job"}, "status": {"conditions": conditions}}
    reference = {"apiVersion": "batch/v1", "kind": "Job", "name": "job", "uid": owner}
    pod = {
        "metadata": {"name": "pod", "ownerReferences": [reference], **(metadata or {})},
        "status": {"containerStatuses": [{"name": "c", "state": state} for state in states], **(status or {})},
    }
    found = with_early_success(msgspec.convert(job, Job), [msgspec.convert(pod, Pod)]).end
    return found and (found.type, found.last_transition_time)


def test_job_is_complete_when_its_containers_have_succeeded():
    assert end(SUCCEEDED, SUCCEEDED) == ("Complete", FINISHED)


@pytest.mark.parametrize(
    "states", [(), (SUCCEEDED, {"running": {}}), ({"terminated": {"exitCode": 1, "finishedAt": FINISHED}},)]
)
def test_every_container_must_have_succeeded(states):
    assert end(*states) is None


@pytest.mark.parametrize(
    "pod",
    [
        {"owner": "earlier"},
        {"metadata": {"deletionTimestamp": FINISHED}},
        {"status": EVICTED},
        {"status": {"phase": "Failed"}},
    ],
)
def test_pod_that_the_job_will_not_count_is_ignored(pod):
    assert end(SUCCEEDED, **pod) is None


def test_verdict_of_the_job_controller_stands():
    assert end(SUCCEEDED, conditions=[{"type": "Failed", "status": "True"}]) == ("Failed", None)
