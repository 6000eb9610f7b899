"""The reason and the remedy of each S3 error that a node reports."""

import pytest

from common.storage.failure import Failure
from es_operator.client.snapshots import failure_from_response
from es_operator.repositories.jobs.storage_errors import with_remedy
from tests.support.es.snapshot_api import Elasticsearch, error
from tests.unit.es_operator.backup.jobs.test_backup import _no_pauses, make_request, take  # noqa: F401


@pytest.mark.parametrize(
    ("cause", "reason", "remedy"),
    [
        ("Unable to execute HTTP request: PKIX path building failed", "EndpointUnreachable", "ca.crt"),
        ("The provided token has expired. (Service: S3, Status Code: 400)", "TokenExpired", "Renew"),
        ("Not authorized to perform it (Service: Sts, Status Code: 403)", "IdentityRejected", "serviceAccountName"),
        ("Unable to load credentials from any of the providers in the chain", "CredentialsMissing", "IRSA"),
        ("Unable to load region from any of the providers in the chain", "StorageError", "destination.region"),
        ("Content-MD5 HTTP header is required for Put Object requests with Object Lock", "ObjectLocked", "bucket"),
        ("Access Denied because object protected by object lock. (Status Code: 403)", "ObjectLocked", "lock"),
        ("not authorized to perform: kms:GenerateDataKey (Status Code: 403)", "EncryptionFailed", "KMS key"),
        ("Access Denied (Service: Amazon S3; Status Code: 403)", "AccessDenied", "bucket policy"),
        ("null (Service: Amazon S3; Status Code: 403; Error Code: QuotaExceeded)", "StorageFull", "quota"),
        ("Bucket quota exceeded (Service: S3, Status Code: 400)", "StorageFull", "quota"),
        ("No space left on device. (Service: S3, Status Code: 507)", "StorageFull", "quota"),
    ],
)
def test_an_error_of_a_node_gets_a_remedy(cause, reason, remedy):
    _, response = error(500, "repository_verification_exception", "path is not accessible", "Unable to upload", cause)
    found = with_remedy(failure_from_response(response))
    advice, _, reported = found.message.partition("Elasticsearch reported: ")
    assert (found.reason, remedy in advice, cause in reported) == (reason, True, True)


def test_an_error_of_the_jobs_own_client_keeps_its_remedy():
    own = Failure("AccessDenied", "Bucket b denied access (AccessDenied: no); check the permissions of the pod's role")
    assert with_remedy(own) is own


async def test_a_snapshot_that_is_denied_midway_deletes_no_good_one():
    es = Elasticsearch("s3-a")
    for _ in range(3):
        await take(es, make_request())
    good = set(es.snapshots)
    es.state = "FAILED"
    with pytest.raises(Failure):
        await take(es, make_request(count=1))
    assert good < set(es.snapshots)


@pytest.mark.parametrize(("red_before", "good_kept"), [(False, 1), (True, 3)])
async def test_a_full_bucket_lets_good_snapshots_expire_unless_an_index_was_lost_since(red_before, good_kept):
    es = Elasticsearch("s3-a")
    for _ in range(3):
        await take(es, make_request())
    good = list(es.snapshots)
    es.state = "PARTIAL"
    if red_before:
        with pytest.raises(Failure):
            await take(es, make_request())
    es.shard_failure = "IOException[Bucket quota exceeded (Service: S3, Status Code: 400)]"
    with pytest.raises(Failure) as failed:
        await take(es, make_request(count=1))
    assert with_remedy(failed.value).reason == "StorageFull"
    assert [name for name in es.snapshots if name in good] == good[-good_kept:]
