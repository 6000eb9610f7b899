"""Converts the errors of S3, STS and boto3 to a Failure that says what to do."""

from __future__ import annotations

import os
import re

from common.json_types import JsonMapping
from common.storage import failure
from common.storage.failure import Failure, Unavailable

MAX_DETAIL_LENGTH = 400  # characters; AWS names the role, the action and the resource in a denial

_DENIED = frozenset(
    {
        "AccessDenied", "Forbidden", "403", "401", "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken",
        "InvalidToken", "AccountProblem", "AllAccessDisabled", "XAdminInvalidAccessKey",
    }
)  # fmt: skip
STORAGE_FULL_PATTERN = re.compile(
    r"Quota ?Exceeded|XMinioStorageFull|InsufficientStorage|quota is reached|storage cap exceeded", re.IGNORECASE
)
"""For a quota, MinIO answers 400 XMinioAdminBucketQuotaExceeded, Ceph and versitygw 403 QuotaExceeded, and Garage and
Backblaze B2 403 AccessDenied with the cause only in the message. For a full disk, MinIO and versitygw answer 507."""
STORAGE_FULL_REMEDY = "raise its quota, free space on the S3 server, or lower the schedule's retention"
_THROTTLED = (429, 503)  # their quota is one on requests
_LOCKED = re.compile(r"(protected|forbidden) by object lock|WORM protected", re.IGNORECASE)
_KMS = re.compile(r"^(?i:kms)[.:]|\bkms:(GenerateDataKey|Decrypt)|\bKMS (key|is not configured)")
"""AWS has codes such as KMS.DisabledException, and MinIO such as kms:KeyNotFound. A denial names the action."""
_TRANSIENT = re.compile(r"Throttling|InternalException|DependencyTimeout|IDPCommunicationError")
_REPEATABLE = frozenset(
    {
        "InternalError", "SlowDown", "RequestTimeout", "IncompleteBody", "BadDigest", "OperationAborted",
        "ConditionalRequestConflict",
    }
)  # fmt: skip
"""S3 sends these with the status 400 or 409, and with 200 when it completes an upload."""


def is_transient_status(status: int) -> bool:
    """Whether a request with this HTTP status may succeed later. 501 and 505 are for what a server does not support."""
    return status in (408, 429) or (status >= 500 and status not in (501, 505))


class ServerError:
    """An error response of S3 or STS."""

    def __init__(self, response: JsonMapping) -> None:
        error = response.get("Error", {})
        metadata = response.get("ResponseMetadata", {})
        self.code = str(error.get("Code", ""))
        self.status = int(metadata.get("HTTPStatusCode", 0))
        self.headers = metadata.get("HTTPHeaders", {})
        self.text = f"{self.code}: {error.get('Message') or 'no details'}"

    @property
    def denied(self) -> bool:
        """Whether the credentials are wrong or lack a permission."""
        return self.code in _DENIED or self.status in (401, 403)

    @property
    def transient(self) -> bool:
        """Whether the same request may succeed later."""
        return is_transient_status(self.status) or self.code in _REPEATABLE or _TRANSIENT.search(self.code) is not None

    @property
    def from_proxy(self) -> bool:
        """Whether it looks like the 404 page of an ingress that has no route to the server at the moment."""
        is_page = self.headers.get("content-type", "").startswith(("text/html", "text/plain"))
        return self.status == 404 and self.code in ("", "404") and is_page and "x-amz-request-id" not in self.headers

    def __str__(self) -> str:
        return summarize(self.text)


def summarize(error: object) -> str:
    """Return an error as one short line."""
    return " ".join(str(error).split())[:MAX_DETAIL_LENGTH]


def bucket_failure(error: ServerError, about: str, what: str, *, static_keys: bool) -> Failure:
    """Convert an error response of S3. `about` names the bucket, and `what` the object."""
    if error.code == "NoSuchBucket":
        return Failure(failure.BUCKET_MISSING, f"{about} does not exist; create it")
    if _LOCKED.search(error.text):
        remedy = "wait until its retention period ends, or remove its legal hold"
        return Failure(failure.OBJECT_LOCKED, f"{about} has a lock on {what or 'the object'}; {remedy}")
    if _KMS.search(error.text) and not _TRANSIENT.search(error.code):
        remedy = "check that the key exists and is enabled, and allow kms:GenerateDataKey and kms:Decrypt on it"
        return Failure(failure.ENCRYPTION_FAILED, f"{about} cannot use the KMS key ({error}); {remedy}")
    if error.status == 507 or (STORAGE_FULL_PATTERN.search(error.text) and error.status not in _THROTTLED):
        return Failure(failure.STORAGE_FULL, f"{about} is full ({error}); {STORAGE_FULL_REMEDY}")
    if error.code == "InvalidObjectState":
        problem = f"{about} has {what or 'the object'} in an archive storage class"
        return Failure(failure.OBJECT_ARCHIVED, f"{problem}; make it readable with `aws s3api restore-object`")
    if error.from_proxy:
        return foreign_response(about)
    if error.denied:
        remedy = _denial_remedy(error, static_keys=static_keys)
        return Failure(failure.ACCESS_DENIED, f"{about} denied access ({error}); {remedy}")
    if error.code in ("NoSuchKey", "404"):
        hidden = error.headers.get("x-amz-delete-marker") == "true"
        remedy = "; it has a delete marker, which you can remove to get the previous version back" if hidden else ""
        return Failure(failure.OBJECT_MISSING, f"{about} does not contain {what or 'the object'}{remedy}")
    kind = Unavailable if error.transient else Failure
    return kind(failure.STORAGE_ERROR, f"{about}: {error}")


def foreign_response(about: str) -> Failure:
    """Return the failure for a response that the storage service cannot have sent."""
    message = f"{about} sent a response that is not from a storage service; check the endpoint and any proxy"
    return Unavailable(failure.STORAGE_ERROR, message, connected=False)


def _no_identity_service(message: str) -> Failure:
    return Unavailable(failure.ENDPOINT_UNREACHABLE, message, connected=False)


def _denial_remedy(error: ServerError, *, static_keys: bool) -> str:
    if not static_keys:
        return "check the permissions of the pod's role, and the bucket policy"
    if error.code == "ExpiredToken":
        return "renew the keys and session token in the destination's Secret, or use web identity"
    return "check the destination's Secret, the permissions of its keys, and the bucket policy"


def role_failure(error: ServerError) -> Failure:
    """Convert an error response to AssumeRoleWithWebIdentity. MinIO has one code for all, so the text decides."""
    problem = f"{_sts()} did not grant {os.environ.get('AWS_ROLE_ARN') or 'the role'} ({error})"
    if error.transient:
        return _no_identity_service(f"{problem}; check that it can reach the cluster's OIDC issuer")
    if _is_expiry(error.text):
        return _expired(problem)
    remedy = (
        "check the role's ARN and the token's audience, and that the role trusts the cluster's OIDC issuer and the "
        "pod's ServiceAccount"
    )
    return Failure(failure.IDENTITY_REJECTED, f"{problem}; {remedy}")


def sts_unreachable(error: BaseException) -> Failure:
    """Convert a failed connection to STS."""
    remedy = connection_remedy(error, "check webIdentity.stsEndpoint, DNS and network policies")
    return _no_identity_service(f"Cannot reach {_sts()}: {summarize(error)}; {remedy}")


def connection_remedy(error: BaseException, otherwise: str) -> str:
    """Return what to do about a failed connection."""
    if "CERTIFICATE_VERIFY_FAILED" in str(error):
        return "add the server's CA to the destination's Secret as ca.crt, and check the names in its certificate"
    return otherwise


def agent_failure(error: BaseException) -> Failure:
    """Convert an error of the container credentials endpoint, which on EKS is the Pod Identity agent."""
    problem = f"Cannot get the pod's credentials ({summarize(error)})"
    if re.search(r"non 200 response 4(?!29)", str(error)) is None:
        remedy = "check that the Pod Identity agent runs on the node, and that network policies allow access to it"
        return _no_identity_service(f"{problem}; {remedy}")
    if _is_expiry(str(error)):
        return _expired(problem)
    remedy = "check the Pod Identity association of the pod's ServiceAccount, and the role's trust policy"
    return Failure(failure.IDENTITY_REJECTED, f"{problem}; {remedy}")


def _is_expiry(text: str) -> bool:
    return re.search(r"ExpiredToken|token (is |has )?expired", text, re.IGNORECASE) is not None


def _expired(problem: str) -> Failure:
    remedy = "a new pod gets a new token; if this recurs, check the node's clock and its kubelet, which renews tokens"
    return Failure(failure.TOKEN_EXPIRED, f"{problem}; {remedy}")


def _sts() -> str:
    return f"STS at {os.environ.get('AWS_ENDPOINT_URL_STS') or 'AWS'}"
