"""Workloads that lack a pod or a Job, and those that only seem to."""

import msgspec
import pytest

from common.kube.objects import CronJob, Pod, StatefulSet
from common.text import epoch
from common.workload.shortage import cron_job_lacks_job, stateful_set_lacks_pods


def decoded(type_, **fields):
    return msgspec.json.decode(msgspec.json.encode({"metadata": {"name": "db", "uid": "own"}, **fields}), type=type_)


def pod(ready, owner="own"):
    metadata = {"name": "db-0", "ownerReferences": [{"apiVersion": "", "kind": "", "name": "db", "uid": owner}]}
    return decoded(Pod, metadata=metadata, status={"conditions": [{"type": "Ready", "status": str(ready)}]})


@pytest.mark.parametrize(
    ("policy", "pods", "lacks"),
    [
        ("Parallel", [pod(False)], True),
        ("Parallel", [pod(False), pod(False)], False),
        ("Parallel", [pod(True), pod(True, owner="other")], True),
        ("OrderedReady", [pod(False)], False),
        ("OrderedReady", [pod(True)], True),
    ],
)
def test_stateful_set(policy, pods, lacks):
    found = decoded(StatefulSet, spec={"replicas": 2, "podManagementPolicy": policy}, status={"observedGeneration": 1})
    assert stateful_set_lacks_pods(found, pods) == lacks


@pytest.mark.parametrize(
    ("spec", "status", "time", "lacks"),
    [
        ({}, {}, "02:10", True),
        ({}, {}, "01:59", False),
        ({}, {}, "03:10", False),
        ({"suspend": True}, {}, "02:10", False),
        ({}, {"active": [{"name": "earlier"}]}, "02:10", False),
    ],
)
def test_cron_job_at_three_in_berlin(spec, status, time, lacks):
    schedule = {"schedule": "0 3 * * *", "timeZone": "Europe/Berlin", "startingDeadlineSeconds": 3600}
    found = decoded(CronJob, spec=schedule | spec, status=status)
    assert cron_job_lacks_job(found, epoch("2027-01-01T02:00:00Z"), epoch(f"2027-01-02T{time}:00Z")) == lacks
