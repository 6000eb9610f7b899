"""Waiting for the Job that reads a bucket."""

import pytest

from common.cli.backup.bucket import BucketError, BucketJob

JOB = {"metadata": {"namespace": "shop", "name": "db-list", "uid": "1"}}


class FakeApi:
    """A fake API server with one Job, whose pod has containers that wait for these reasons."""

    def __init__(self, **reasons):
        statuses = [{"name": name, "state": {"waiting": {"reason": reason}}} for name, reason in reasons.items()]
        self.pod = {"metadata": {"name": "db-list-a"}, "status": {"containerStatuses": statuses}}

    def get(self, resource, namespace, name):
        return JOB

    def list_(self, resource, namespace, selector):
        return [self.pod]


def test_failed_pull_is_found_behind_the_problem_of_an_injected_sidecar():
    api = FakeApi(proxy="CrashLoopBackOff", list="ImagePullBackOff")
    with pytest.raises(BucketError, match=r"Cannot pull triad:1 .*ImagePullBackOff"):
        BucketJob(api, JOB, "list", "triad:1", timeout=2).running_pod()
