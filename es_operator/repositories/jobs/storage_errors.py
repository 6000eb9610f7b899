"""Adds the reason and the remedy to the storage errors that Elasticsearch passes on from its nodes."""

from __future__ import annotations

import re

from common.sdk import Failure
from common.sdk.storage import (
    ACCESS_DENIED,
    BUCKET_MISSING,
    CREDENTIALS_MISSING,
    ENCRYPTION_FAILED,
    ENDPOINT_UNREACHABLE,
    IDENTITY_REJECTED,
    OBJECT_LOCKED,
    STORAGE_ERROR,
    STORAGE_FULL,
    STORAGE_FULL_PATTERN,
    STORAGE_FULL_REMEDY,
    TOKEN_EXPIRED,
)
from es_operator.client.snapshots import PLUGIN_MISSING, REQUEST_REJECTED

SNAPSHOT_FAILED = "SnapshotFailed"
SNAPSHOT_PARTIAL = "SnapshotPartial"
_FROM_NODES = frozenset(
    {
        REQUEST_REJECTED,
        PLUGIN_MISSING,
        SNAPSHOT_FAILED,
        SNAPSHOT_PARTIAL,
        ACCESS_DENIED,
        BUCKET_MISSING,
        ENDPOINT_UNREACHABLE,
    }
)
_BY_NODE = re.compile(r"_exception: |Exception\[|^Snapshot \S+ (lacks|ended as)")
"""Tells the errors of the nodes from those of the Job's own S3 client, which already have a remedy."""
BUCKET_FULL = rf"(?i)^(?!.*(Status Code: (429|503)|Disk quota)).*({STORAGE_FULL_PATTERN.pattern}|Status Code: 507)"
"""The nodes' S3 client may leave out the error code. A node's own full disk has no status code."""
_REMEDIES = (
    (
        r"/cluster (read-only|create-index blocked)",
        REQUEST_REJECTED,
        "Lift the block that the cluster's Writable condition names, and try again.",
    ),
    (r"ContainerNotFound|specified container does not exist", BUCKET_MISSING, "Create the container."),
    (
        r"AuthenticationFailed|Authorization(Failure|PermissionMismatch)",
        ACCESS_DENIED,
        "Check the account key, give the SAS token the permissions rwdl, or give the nodes' identity the role Storage "
        "Blob Data Contributor.",
    ),
    (
        r"storage\.(objects|buckets)\.\w+ access",
        ACCESS_DENIED,
        "Give the service account or the nodes' ServiceAccount the role roles/storage.objectUser on the bucket, and "
        "storage.buckets.get.",
    ),
    (
        r"BlobImmutableDueTo|subject to bucket's retention policy|under active \S+ hold",
        OBJECT_LOCKED,
        "Elasticsearch has to replace and delete files in its repository. Use a destination that is not immutable.",
    ),
    (
        r"(?s)/mnt/backups/.*No space left on device",
        STORAGE_FULL,
        "The backup PVC is full; expand it, or lower the schedule's retention.",
    ),
    (
        r"(access_denied_exception|AccessDeniedException)\W+/mnt/backups/",
        ACCESS_DENIED,
        "Make the backup PVC writable for the nodes' user or group; NFS ignores fsGroup.",
    ),
    (
        r"PKIX path|unable to find valid certification path|No subject alternative|No name matching",
        ENDPOINT_UNREACHABLE,
        "The nodes do not trust the S3 server. Add its CA to the destination's Secret as ca.crt, and check the names "
        "in its certificate. Nodes that triad 0.1.0 started get the CA with the next change to their pod template.",
    ),
    (
        r"ExpiredToken|[Tt]oken (is |has )?expired",
        TOKEN_EXPIRED,
        "Renew the session token in the destination's Secret. With web identity, restart the node; Elasticsearch "
        "before 8.17.1 may fail to read a renewed token.",
    ),
    (
        r"Service: (Sts|AWSSecurityTokenService)",
        IDENTITY_REJECTED,
        "Check the role's ARN and the token's audience, and that the role trusts the nodes' ServiceAccount, which is "
        "spec.serviceAccountName.",
    ),
    (
        r"Unable to load (AWS )?credentials|Failed to (load credentials|connect to service endpoint|read token file)"
        r"|AWS_CONTAINER_CREDENTIALS_FULL_URI",
        CREDENTIALS_MISSING,
        "The nodes have no credentials. Set destination.secretName, or give spec.serviceAccountName a role. IRSA needs "
        "Elasticsearch 8.0 or OpenSearch 2.1, and Pod Identity needs Elasticsearch 8.19 or 9.1, or OpenSearch 2.19.1.",
    ),
    (
        r"Unable to load region|AuthorizationHeaderMalformed",
        STORAGE_ERROR,
        "Set destination.region to the bucket's.",
    ),
    (
        r"(?i)required for Put (Object|Part) requests with Object Lock|MissingContentMD5",
        OBJECT_LOCKED,
        "This version cannot write to a bucket with a default Object Lock retention. Use another bucket.",
    ),
    (
        r"(?i)(protected|forbidden) by object lock|WORM protected",
        OBJECT_LOCKED,
        "Elasticsearch has to replace and delete files in its repository. Remove the lock, or use another bucket.",
    ),
    (
        r"KMS\.|kms:(GenerateDataKey|Decrypt)|KMS (key|is not configured)",
        ENCRYPTION_FAILED,
        "Check that the KMS key exists and is enabled, and allow the nodes kms:GenerateDataKey and kms:Decrypt on it.",
    ),
    (BUCKET_FULL, STORAGE_FULL, f"The bucket is full; {STORAGE_FULL_REMEDY}."),
    (r"NoSuchBucket|bucket does not exist", BUCKET_MISSING, "Create the bucket."),
    (
        r"InvalidAccessKeyId|SignatureDoesNotMatch|Access ?Denied|Status Code: 403",
        ACCESS_DENIED,
        "Check the keys in the destination's Secret or the nodes' role, their permissions, and the bucket policy. "
        "Ceph also answers 403 when a quota is exceeded.",
    ),
    (
        r"UnknownHostException|unknown_host_exception",
        ENDPOINT_UNREACHABLE,
        "Check destination.endpoint. Unless destination.pathStyle is true, the nodes put the bucket in the host name.",
    ),
    (
        r"repository type \[s3\] does not exist",
        PLUGIN_MISSING,
        "The cluster's SnapshotsSucceed condition says how to install repository-s3.",
    ),
)
"""A pattern of the error text, its reason and its remedy. The first match wins."""


def with_remedy(failed: Failure) -> Failure:
    """Return the failure with a remedy, if it is a known error of a node."""
    if failed.reason in _FROM_NODES and _BY_NODE.search(failed.message):
        for pattern, reason, remedy in _REMEDIES:
            if re.search(pattern, failed.message):
                return Failure(reason, f"{remedy} Elasticsearch reported: {failed.message}")
    return failed
