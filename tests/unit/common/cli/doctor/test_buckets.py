"""Judging the failure of the Job that lists a destination."""

import pytest

from common.cli.backup.bucket import BucketError
from common.cli.doctor.buckets import judge_error
from common.cli.features.backup import Subject
from tests.support.cli.samples import sample


@pytest.mark.parametrize(
    ("kind", "reason", "result"),
    [
        ("es", "CredentialsMissing", "not checked"),
        ("es", "AccessDenied", "failed"),
        ("etcd", "CredentialsMissing", "failed"),
        ("etcd", "", "not checked"),
    ],
)
def test_result_follows_the_reason_whatever_the_prefix_is_called(kind, reason, result):
    cluster = sample(kind)
    subject = Subject(cluster.application, cluster.kind, "shop", "db")
    url = "s3://backups/CredentialsMissing"
    assert judge_error(subject, url, BucketError(f"Cannot read {url}", reason=reason), "Fix it.").result == result
