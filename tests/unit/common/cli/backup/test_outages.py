"""A command keeps waiting while the API server fails. A stand-in answers for a Job that has finished."""

import time
from unittest.mock import Mock

import pytest

from common.cli.backup import bucket, run
from common.features.backups.api import Destination
from common.features.backups.formats.listing import to_log
from common.features.backups.formats.report import Report
from common.kube.errors import ApiError, Forbidden, Unreachable
from common.kube.resource import JOB
from common.workload.job_defaults import JobDefaults

METADATA = {"metadata": {"namespace": "default", "name": "db-copy", "uid": "1"}}
POD = METADATA | {"status": {"containerStatuses": [{"name": "backups", "state": {"terminated": {"exitCode": 0}}}]}}
OUTAGE = [ApiError(500, "InternalError", "etcdserver: leader changed"), Unreachable("no route")] * 20


@pytest.fixture
def api(monkeypatch):
    slept = []
    monkeypatch.setattr(time, "sleep", slept.append)
    monkeypatch.setattr(time, "monotonic", lambda: sum(slept))
    monkeypatch.setattr(bucket, "job_defaults", lambda *_: JobDefaults(image="triad"))
    monkeypatch.setattr(bucket, "listing_job", lambda *_, **__: METADATA)
    answers = {"create": METADATA, "get": METADATA, "list_": [POD], "request": to_log(Report(copied=7))}
    return Mock(**{f"{method}.return_value": answer for method, answer in answers.items()})


def copy(api):
    subject = Mock(resource=None, live=None)
    subject.name = "db"
    to = Destination(bucket="backups")
    with bucket.bucket_job(api, subject, Mock(destination=to), "backups", {}, image="", timeout=3600, target=to) as job:
        return job.result("copy", Report)


@pytest.mark.parametrize("method", ["get", "list_", "request"])
def test_the_result_of_a_job_arrives_after_minutes_of_errors(api, method):
    failing = getattr(api, method)
    failing.side_effect = [*OUTAGE, failing.return_value]
    assert (copy(api).copied, api.delete.call_count) == (7, 1)


@pytest.mark.parametrize("error", [OUTAGE[0], Forbidden(403, "Forbidden", "no")])
def test_a_copy_continues_when_the_command_gives_up(api, error):
    api.get.side_effect = error
    with pytest.raises(bucket.BucketError, match="continues"):
        copy(api)
    assert api.delete.call_count == 0


def test_the_result_of_a_resource_arrives_after_minutes_of_errors(api):
    api.get.side_effect = [*OUTAGE, METADATA | {"status": {"phase": "Succeeded"}}]
    reported = []
    run.run(api, JOB, METADATA, run.RunOptions(), reported.append)
    assert reported == [{"phase": "Succeeded"}]
