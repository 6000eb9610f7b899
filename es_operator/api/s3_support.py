"""What the repository plugins of each version support."""

from __future__ import annotations

from es_operator.api.versions import Version, product_name

DESTINATION_UNSUPPORTED = "DestinationUnsupported"


def supports_web_identity(version: Version) -> bool:
    """Whether the nodes can exchange a ServiceAccount token for a role."""
    return version >= (Version(2, 1, 0) if version.is_opensearch else Version(8, 0, 0))


def supports_azure_identity(version: Version) -> bool:
    """Whether repository-azure can use Microsoft Entra Workload ID."""
    return not version.is_opensearch and version >= Version(8, 16, 0)


def has_encryption_types(version: Version) -> bool:
    """Whether `server_side_encryption_type`, which can name a KMS key, replaces the boolean for SSE-S3."""
    return version.is_opensearch and version >= Version(3, 1, 0)


def defaults_to_crt_client(version: Version) -> bool:
    """Whether uploads use the AWS Common Runtime by default, which is native code and ignores Java's trust store."""
    return version.is_opensearch and version >= Version(3, 3, 0)


def derives_endpoint_from_region(version: Version) -> bool:
    """Whether a region alone selects its endpoint. Other versions send the requests to s3.amazonaws.com."""
    return version >= Version(9, 1, 0) or Version(8, 19, 0) <= version < Version(9, 0, 0)


def requires_region(version: Version) -> bool:
    """Whether the S3 client fails without a region. Earlier versions ask AWS for that of the bucket.

    Source: OpenSearch, S3Service and S3AsyncService, which use version 2 of the AWS SDK from 2.9 on.
    """
    return version.is_opensearch and version >= Version(2, 9, 0)


def encryption_error(version: Version, algorithm: str) -> str:
    """Return why the nodes cannot request this server-side encryption, or an empty string if they can."""
    if algorithm != "aws:kms" or has_encryption_types(version):
        return ""
    return (
        f"{product_name(version)} {version} cannot request destination.encryption.algorithm aws:kms. "
        "Remove the field, and make the KMS key the bucket's default encryption."
    )


def web_identity_error(version: Version) -> str:
    """Return why the nodes cannot use `webIdentity`, or an empty string if they can."""
    if supports_web_identity(version):
        return ""
    return (
        f"{product_name(version)} {version} cannot use destination.webIdentity, which needs Elasticsearch 8.0 or "
        "OpenSearch 2.1. Use access keys in destination.secretName, or the instance role of the Kubernetes nodes."
    )
