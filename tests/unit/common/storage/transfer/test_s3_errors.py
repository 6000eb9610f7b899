"""Error responses of AWS and other servers that neither MinIO nor versitygw sends."""

import pytest

from common.storage.transfer.s3_errors import ServerError, bucket_failure, role_failure

NOT_AUTHORIZED = "User: arn:aws:sts::1:assumed-role/db/s is not authorized to perform: {} on resource: {}"


def response(status, code, message=""):
    return ServerError({"Error": {"Code": code, "Message": message}, "ResponseMetadata": {"HTTPStatusCode": status}})


@pytest.mark.parametrize(
    ("error", "reason", "remedy"),
    [
        (response(403, "AccessDenied", NOT_AUTHORIZED.format("kms:Decrypt", "key")), "EncryptionFailed", "allow kms:"),
        (response(400, "KMS.DisabledException"), "EncryptionFailed", "is enabled"),
        (response(400, "KMS.ThrottlingException"), "StorageError", "Throttling"),
        (response(403, "AccessDenied", NOT_AUTHORIZED.format("s3:PutObject", "kms")), "AccessDenied", "s3:PutObject"),
        (response(400, "ExpiredToken"), "AccessDenied", "renew the keys"),
        (response(403, "AccessDenied", "Denied because object protected by object lock."), "ObjectLocked", "hold"),
        (response(403, "QuotaExceeded"), "StorageFull", "raise its quota"),  # Ceph, and versitygw with a disk quota
        (response(403, "AccessDenied", "Forbidden: Bucket size quota is reached"), "StorageFull", "quota"),  # Garage
        (response(403, "AccessDenied", "Cannot upload files, storage cap exceeded."), "StorageFull", "quota"),  # B2
        (response(503, "SlowDown", "Request quota exceeded"), "StorageError", "SlowDown"),
        (response(403, "InvalidObjectState"), "ObjectArchived", "restore-object"),
    ],
)
def test_s3_errors(error, reason, remedy):
    failed = bucket_failure(error, "Bucket b", "key", static_keys=True)
    assert (failed.reason, remedy in failed.message) == (reason, True)


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        (response(400, "ExpiredTokenException"), "TokenExpired"),
        (response(400, "InvalidIdentityToken", "Incorrect token audience"), "IdentityRejected"),
        (response(403, "AccessDenied", "Not authorized to perform sts:AssumeRoleWithWebIdentity"), "IdentityRejected"),
        (response(400, "IDPCommunicationError"), "EndpointUnreachable"),
        (response(503, "ServiceUnavailable"), "EndpointUnreachable"),
    ],
)
def test_sts_errors(error, reason):
    assert role_failure(error).reason == reason
