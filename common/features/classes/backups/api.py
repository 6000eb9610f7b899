"""The field `backups` of a class. No field can give two namespaces the same identity."""

from __future__ import annotations

from typing import Annotated, ClassVar

from msgspec import Meta, Struct

from common.features.backups.api import AzureAccount, BucketName, Encryption, Endpoint
from common.resources.fields import GoDuration, Label, ObjectName, doc, duration_seconds, matching
from common.workload.retirement import Retirement

NAMESPACES_FOLDER = "namespaces"
"""Precedes the folder of each namespace. No prefix has it, so that no class stores backups in a folder of another."""
MIN_SESSION_SECONDS = 900
_SEGMENT = r"[A-Za-z0-9][A-Za-z0-9._-]*"

ClassPrefix = Annotated[
    str, matching(rf"{_SEGMENT}(/{_SEGMENT})*", "a key prefix such as production"), Meta(max_length=64)
]
NamePrefix = Annotated[
    str, matching(r"[a-z0-9][a-z0-9-]*", "the start of a name such as backups-"), Meta(max_length=40)
]
KubernetesClusterId = Annotated[
    str,
    matching(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "a UID such as 6f1c2a9e-0b7d-4c35-9a41-d2e8f5b3c710"),
    Meta(max_length=36),
]
SessionRole = Annotated[
    str,
    matching(
        r"arn:[a-z-]+:iam::\w*:role/[A-Za-z0-9+=,.@_/-]+", "an ARN such as arn:aws:iam::111122223333:role/backups"
    ),
    Meta(max_length=512),
]


class TokenService(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Gives each namespace temporary S3 credentials for its own folder, from the Security Token Service."""

    secret_name: Annotated[
        ObjectName,
        doc(
            "Name of a Secret in the operator's namespace with the label triad.dev/class-secret=sts. It has "
            "access-key and secret-key, and ca.crt for a private CA. The keys never leave that namespace."
        ),
    ]
    role_arn: Annotated[SessionRole | None, doc("ARN of the role to assume. MinIO needs none.")] = None
    endpoint: Annotated[Endpoint | None, doc("URL of the service. Defaults to the S3 server's, or to AWS.")] = None
    duration: Annotated[
        GoDuration, doc("Lifetime of the credentials, which are renewed after a third of it. Defaults to 12h.")
    ] = "12h"

    def __post_init__(self) -> None:
        if self.seconds < MIN_SESSION_SECONDS:
            raise ValueError("duration must be at least 15m")

    @property
    def seconds(self) -> int:
        """`duration` in seconds."""
        return round(duration_seconds(self.duration) or 0)


class NamespaceSecrets(Struct, rename="camel", frozen=True, kw_only=True):
    """Gives each namespace the credentials that you provide for it."""

    name: Annotated[
        Label,
        doc(
            "A namespace gets the Secret <name>.<namespace> from the operator's namespace, which must have the label "
            "triad.dev/class-secret=namespace."
        ),
    ]


class AzureContainers(Struct, rename="camel", frozen=True, kw_only=True):
    """A container for each namespace in Azure Blob Storage."""

    account: Annotated[AzureAccount, doc("Name of the storage account.")]
    container_prefix: Annotated[NamePrefix, doc("The name of a container is this, followed by the namespace.")]


class GoogleBuckets(Struct, rename="camel", frozen=True, kw_only=True):
    """A bucket for each namespace in Google Cloud Storage."""

    bucket_prefix: Annotated[NamePrefix, doc("The name of a bucket is this, followed by the namespace.")]


class ClassDestination(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Where the backups of all namespaces are stored. Set one of bucket (S3), azure and gcs."""

    exactly_one_of: ClassVar[tuple[str, ...]] = ("bucket", "azure", "gcs")

    bucket: Annotated[BucketName | None, doc("Name of an S3 bucket, which must already exist.")] = None
    azure: AzureContainers | None = None
    gcs: GoogleBuckets | None = None
    prefix: Annotated[
        ClassPrefix | None, doc("Key prefix. The backups of a namespace are below <prefix>/namespaces/<namespace>.")
    ] = None
    endpoint: Annotated[Endpoint | None, doc("Server URL. Defaults to the public cloud's.")] = None
    region: Annotated[Label | None, doc("Region of the S3 bucket. Required on AWS.")] = None
    path_style: Annotated[bool | None, doc("true puts the bucket in the URL's path, and false in its host name.")] = (
        None
    )
    encryption: Encryption | None = None
    sts: TokenService | None = None
    namespace_secrets: NamespaceSecrets | None = None

    def __post_init__(self) -> None:
        if sum(getattr(self, name) is not None for name in self.exactly_one_of) != 1:
            raise ValueError("set exactly one of bucket, azure and gcs")
        if (self.sts is None) == (self.namespace_secrets is None):
            raise ValueError("set exactly one of sts and namespaceSecrets, which give each namespace its own identity")
        if NAMESPACES_FOLDER in (self.prefix or "").split("/"):
            raise ValueError(f"prefix cannot have the segment {NAMESPACES_FOLDER}, which is added to it")
        if self.bucket is None:
            if (self.sts, self.region, self.path_style, self.encryption) != (None,) * 4:
                raise ValueError("sts, region, pathStyle and encryption apply only to S3; remove them")
        elif self.endpoint is None and (self.region is None or (self.sts is not None and self.sts.role_arn is None)):
            raise ValueError("AWS needs region, and sts needs roleArn there; set them, or the endpoint of your server")

    def folder(self, name: str) -> str:
        """Return the key prefix of a namespace's folder, or with an empty name that of all folders."""
        return "/".join(filter(None, (self.prefix, NAMESPACES_FOLDER, name)))


class RootKey(Struct, rename="camel", frozen=True, kw_only=True):
    """Encryption with age before the data leaves the pod, with a key for each namespace. Not for Elasticsearch."""

    secret_name: Annotated[
        ObjectName,
        doc(
            "Name of a Secret in the operator's namespace with the label triad.dev/class-secret=encryption. The keys "
            "are derived from its key.txt, which is the output of age-keygen. Its other entries are earlier keys."
        ),
    ]


class ClassBackups(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Where the schedules in the defaults store their backups."""

    destination: ClassDestination
    copy_destination: Annotated[ClassDestination | None, doc("Where a schedule's copy is stored.")] = None
    client_encryption: RootKey | None = None

    def __post_init__(self) -> None:
        if self.copy_destination is not None and location_of(self.copy_destination) == location_of(self.destination):
            raise ValueError("copyDestination is the same place as destination; use another server or bucket")


class ClassRetirement(Retirement, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Retires a cluster, or the team of a namespace. The next owner of the name gets nothing of its backups."""

    namespace: Annotated[Label, doc("Name of the namespace.")]
    name: Annotated[ObjectName | None, doc("Name of the cluster. If unset, all of the namespace is retired.")] = None


def location_of(to: ClassDestination) -> tuple[object, ...]:
    """Return the fields that say where the objects are, as opposed to how they are accessed."""
    return to.endpoint, to.bucket, to.azure, to.gcs, to.prefix
