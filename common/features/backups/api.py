"""Spec and status types for snapshots that the resources of all operators share."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, ClassVar, Literal

import msgspec
from msgspec import Meta, Struct

from common.json_types import JsonDict
from common.resources.fields import (
    LABEL_PATTERN,
    CronSchedule,
    Label,
    ObjectName,
    Period,
    TimeZone,
    doc,
    duration_seconds,
    go_duration,
    matching,
)
from common.storage.addressing import Provider

BUCKET_PATTERN = r"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"
PREFIX_PATTERN = r"[A-Za-z0-9!_.*'()-][A-Za-z0-9!_.*'()/-]{0,255}"
ENDPOINT_PATTERN = r"https?://[A-Za-z0-9.:\[\]-]{1,253}(/[A-Za-z0-9._/-]{0,255})?"
URL_SCHEMES = {"s3": "s3", "azure": "azure", "gcs": "gs", "volume": "pvc"}
_ONLY_S3 = ("region", "path_style", "web_identity", "encryption")
_NOT_FOR = {"azure": _ONLY_S3, "gcs": _ONLY_S3, "volume": (*_ONLY_S3, "endpoint", "secret_name")}
_ALWAYS_IN_DIGEST = frozenset({"prefix", "endpoint", "region", "secretName"})
BucketName = Annotated[
    str, matching(BUCKET_PATTERN, "a bucket name such as my-backups, without s3:// or a path"), Meta(max_length=63)
]
AzureAccount = Annotated[
    str, matching(r"[a-z0-9]{3,24}", "a storage account name such as mybackups, without a domain"), Meta(max_length=24)
]
AzureContainer = Annotated[
    str, matching(r"[a-z0-9][a-z0-9-]{1,61}[a-z0-9]", "a container name such as backups"), Meta(max_length=63)
]
GcsBucket = Annotated[
    str,
    matching(r"[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]", "a bucket name such as my-backups, without gs:// or a path"),
    Meta(max_length=222),
]
Prefix = Annotated[str, matching(PREFIX_PATTERN, "a key prefix such as production/db"), Meta(max_length=256)]
Endpoint = Annotated[
    str,
    matching(ENDPOINT_PATTERN, "a URL such as https://s3.example.com, including http:// or https://"),
    Meta(max_length=517),
]
RoleArn = Annotated[str, matching(r"arn:[A-Za-z0-9+=,.@_:/-]+", "an ARN such as arn:aws:iam::111122223333:role/db")]
Audience = Annotated[
    str, matching(r"[A-Za-z0-9._:/@-]{1,256}", "an audience such as sts.amazonaws.com"), Meta(max_length=256)
]
KmsKey = Annotated[str, matching(r"[A-Za-z0-9._:/-]+", "a key ID, an ARN or an alias such as alias/backups")]
StatusBucket = Annotated[str, doc("Name of the bucket, container or PVC that is used.")]
SnapshotTime = Annotated[str, doc("Time when the snapshot was taken (RFC 3339).")]
LastSnapshotTime = Annotated[str, doc("Time of the last successful snapshot (RFC 3339).")]
SnapshotPhase = Annotated[str, doc("Phase of the snapshot: Pending, Running, Succeeded or Failed.")]
ScheduleName = Annotated[str, doc("Name of the schedule that took the snapshot. Empty for an on-demand snapshot.")]
OptionalRestore = Annotated[
    bool,
    doc(
        "Restore the newest backup in the destinations of this cluster's schedules, or start empty if they have none. "
        "The cluster waits while one of them cannot be read."
    ),
]


class WebIdentity(Struct, rename="camel", frozen=True, kw_only=True):
    """A role to assume with the pod's ServiceAccount token. Not needed where a webhook injects it, as on EKS."""

    role_arn: Annotated[RoleArn, doc("ARN of the role.")]
    audience: Annotated[Audience, doc("Audience of the token. Defaults to sts.amazonaws.com.")] = "sts.amazonaws.com"
    sts_endpoint: Annotated[Endpoint | None, doc("URL of the Security Token Service. Defaults to AWS.")] = None


class Encryption(Struct, rename="camel", frozen=True, kw_only=True):
    """Server-side encryption of new objects. If unset, the bucket's default applies."""

    algorithm: Annotated[Literal["AES256", "aws:kms"], doc("AES256 for SSE-S3, or aws:kms for SSE-KMS.")]
    kms_key_id: Annotated[KmsKey | None, doc("ID, alias or ARN of the key for aws:kms. Defaults to aws/s3.")] = None

    def __post_init__(self) -> None:
        if self.kms_key_id is not None and self.algorithm != "aws:kms":
            raise ValueError("kmsKeyId requires algorithm aws:kms; change the algorithm, or remove kmsKeyId")


class AzureBlob(Struct, rename="camel", frozen=True, kw_only=True):
    """A container in Azure Blob Storage."""

    account: Annotated[AzureAccount, doc("Name of the storage account.")]
    container: Annotated[AzureContainer, doc("Name of the container, which must already exist.")]


class GoogleStorage(Struct, rename="camel", frozen=True, kw_only=True):
    """A bucket in Google Cloud Storage."""

    bucket: Annotated[GcsBucket, doc("Name of the bucket, which must already exist.")]


class BackupVolume(Struct, rename="camel", frozen=True, kw_only=True):
    """A PersistentVolumeClaim that is used only for backups."""

    claim_name: Annotated[
        ObjectName, doc("Name of an existing PVC in the same namespace. Most clusters need it to be ReadWriteMany.")
    ]

    @property
    def directory(self) -> str:
        """Where every pod mounts it."""
        return f"/mnt/backups/{self.claim_name}"


class ClientEncryption(Struct, rename="camel", frozen=True, kw_only=True):
    """Encryption with age before the data leaves the pod. Only for etcd and Prometheus."""

    secret_name: Annotated[
        ObjectName,
        doc("Name of a Secret with the output of age-keygen as key.txt. Its other entries decrypt older backups."),
    ]


class StorageLocation(Struct, rename="camel", frozen=True, kw_only=True):
    """An unvalidated location. The legacy APIs allow bucket names that `Destination` rejects."""

    bucket: str | None = None
    prefix: str | None = None
    endpoint: str | None = None
    region: str | None = None
    path_style: bool | None = False
    secret_name: str | None = None
    service_account_name: str | None = None
    web_identity: WebIdentity | None = None
    encryption: Encryption | None = None
    azure: AzureBlob | None = None
    gcs: GoogleStorage | None = None
    volume: BackupVolume | None = None
    client_encryption: ClientEncryption | None = None

    @property
    def provider(self) -> Provider:
        """The kind of storage."""
        return "azure" if self.azure else "gcs" if self.gcs else "volume" if self.volume else "s3"

    @property
    def name(self) -> str:
        """The name of the bucket, the container or the PVC."""
        if self.azure is not None:
            return self.azure.container
        return self.gcs.bucket if self.gcs else self.volume.claim_name if self.volume else self.bucket or ""

    @property
    def secret_names(self) -> tuple[str, ...]:
        """The Secrets that a Job mounts to access it."""
        keys = self.client_encryption.secret_name if self.client_encryption else None
        return tuple(name for name in (self.secret_name, keys) if name)

    def url(self, path: str = "") -> str:
        """Return the URL of a prefix or key, as the `triad` command takes it."""
        account = f"{self.azure.account}/" if self.azure else ""
        return f"{URL_SCHEMES[self.provider]}://{account}{self.name}/{path}".rstrip("/")

    def address(self, path: str) -> tuple[str, str]:
        """Return a value that is equal for two locations with the same objects below this path."""
        return (self.endpoint or "").rstrip("/").lower(), self.url(path)

    def options(self, credentials: str, encryption_keys: str | None = None) -> dict[str, str | bool | None]:
        """Return a Job's options for reaching it, given the directories in which its Secrets would be mounted."""
        return {
            "provider": None if self.provider == "s3" else self.provider,
            "account": self.azure.account if self.azure else None,
            "directory": self.volume.directory if self.volume else None,
            "encryption-keys": encryption_keys if self.client_encryption else None,
            "s3-endpoint": self.endpoint,
            "region": self.region,
            "credentials": credentials if self.secret_name else None,
            "virtual-host": self.virtual_host,
            "web-identity": self.web_identity is not None,
            "encryption": self.encryption.algorithm if self.encryption else None,
            "kms-key-id": self.encryption.kms_key_id if self.encryption else None,
        }

    @property
    def virtual_host(self) -> bool:
        """Whether the bucket must be addressed in the host name. Only a user's own `pathStyle: false` asks for it."""
        return False


class StoredLocation(StorageLocation, rename="camel", frozen=True, kw_only=True):
    """A location in persisted state, where 0.1.0 wrote `pathStyle: false` if the user had omitted the field."""

    virtual_host: bool = False

    @classmethod
    def of(cls, location: StorageLocation) -> StoredLocation:
        """Return the form of a location that 0.1.0 can also decode."""
        addressing: dict[str, Any] = {"path_style": bool(location.path_style), "virtual_host": location.virtual_host}
        return cls(**msgspec.structs.asdict(location) | addressing)


class Destination(StorageLocation, rename="camel", frozen=True, kw_only=True):
    """Where snapshots are stored. Set one of bucket (S3), azure, gcs and volume."""

    bucket: Annotated[BucketName | None, doc("Name of an S3 bucket, which must already exist.")] = None
    prefix: Annotated[
        Prefix | None,
        doc("Key prefix, unique to one cluster. Defaults to <namespace>/<name>, plus /<uid> for Elasticsearch."),
    ] = None
    endpoint: Annotated[
        Endpoint | None, doc("Server URL, such as https://s3.example.com. Defaults to the public cloud's.")
    ] = None
    region: Annotated[Label | None, doc("Region of the bucket, such as eu-west-1.")] = None
    path_style: Annotated[
        bool | None,
        doc(
            "true puts the bucket in the URL's path, and false in its host name. If unset, Jobs use the host name on "
            "AWS and the path on other servers; Elasticsearch nodes use the host name."
        ),
    ] = None
    secret_name: Annotated[
        ObjectName | None,
        doc(
            "Name of a Secret. For S3 it has access-key, secret-key and optionally session-token, the same under AWS's "
            "variable names, or the AWS files credentials and config. For Azure it has account-key or sas-token, and "
            "for Google credentials.json. Add ca.crt for a private CA. If unset, the pod's identity is used."
        ),
    ] = None
    service_account_name: Annotated[
        ObjectName | None, doc("ServiceAccount of the Jobs that access the bucket. Defaults to the application's.")
    ] = None
    former_defaults: ClassVar[Mapping[str, object]] = {"path_style": False}
    """Values that the identity of a one-shot resource omits, as it did when they were the default."""
    exactly_one_of: ClassVar[tuple[str, ...]] = ("bucket", "azure", "gcs", "volume")

    def __post_init__(self) -> None:
        if sum(getattr(self, name) is not None for name in self.exactly_one_of) != 1:
            raise ValueError("set exactly one of bucket, azure, gcs and volume")
        if self.provider == "s3":
            return
        # `msgspec.structs.fields` evaluates every annotation, and each reconcile decodes many destinations.
        for attribute, name in zip(self.__struct_fields__, self.__struct_encode_fields__, strict=True):
            if attribute in _NOT_FOR[self.provider] and getattr(self, attribute) is not None:
                raise ValueError(f"{name} does not apply to {self.provider}; remove it")
        if self.prefix is not None and {"", ".", ".."} & set(self.prefix.strip("/").split("/")):
            raise ValueError("prefix cannot contain //, . or .. as a path segment; use one such as production/db")

    @property
    def virtual_host(self) -> bool:
        """Whether `pathStyle` is false, as opposed to unset."""
        return self.path_style is False

    def digest_fields(self) -> dict[str, object]:
        """Return the fields for a stored digest, in a form that stays the same when an optional field is added."""
        fields: dict[str, object] = msgspec.to_builtins(self) | {"pathStyle": bool(self.path_style)}
        return {name: value for name, value in fields.items() if value is not None or name in _ALWAYS_IN_DIGEST}


class Retention(Struct, rename="camel", frozen=True, kw_only=True):
    """Which snapshots of the schedule to keep; all by default. The newest successful one is never deleted."""

    count: Annotated[Annotated[int, Meta(ge=1, le=10000)] | None, doc("Maximum number of snapshots to keep.")] = None
    max_age: Annotated[Period | None, doc("Maximum age of a snapshot, such as 12h, 30d or 2w.")] = None

    @property
    def oldest(self) -> int | None:
        """`max_age` in seconds."""
        return None if self.max_age is None else round(duration_seconds(go_duration(self.max_age)) or 0)


class CopySchedule(Struct, rename="camel", frozen=True, kw_only=True):
    """A second copy of all backups in the schedule's destination, with a retention of its own."""

    destination: Destination
    schedule: Annotated[
        CronSchedule, doc("When to copy the new backups, such as @hourly, in the schedule's time zone.")
    ]
    suspend: Annotated[bool, doc("Stop copying.")] = False
    retention: Retention = Retention()

    def readable(self, source: Destination) -> Destination:
        """Return the destination with the keys that decrypt it. Backups are copied as they are stored."""
        return msgspec.structs.replace(self.destination, client_encryption=source.client_encryption)


class CopyStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """State of a scheduled copy."""

    schedule: Annotated[str, doc("Name of the schedule whose backups are copied.")] = ""
    destination: Annotated[str, doc("URL of the copy.")] = ""
    last_run_time: Annotated[str, doc("Time when the last run ended (RFC 3339).")] = ""
    last_success_time: Annotated[str, doc("Time when the last successful run ended (RFC 3339).")] = ""
    newest_snapshot_time: Annotated[str, doc("Time of the newest snapshot that the copy had then (RFC 3339).")] = ""
    reason: Annotated[str, doc("Why the last run failed. Empty if it succeeded.")] = ""
    message: Annotated[str, doc("Details of the failure, or the warning of a successful run.")] = ""


CopyStatuses = Annotated[list[CopyStatus], doc("State of each scheduled copy.")]


class SnapshotSchedule(Struct, rename="camel", frozen=True, kw_only=True):
    """A schedule of snapshots."""

    name: Annotated[str, doc("Unique name of the schedule."), Meta(pattern=LABEL_PATTERN, max_length=20)]
    schedule: Annotated[CronSchedule, doc("Cron expression, macro such as @daily, or interval such as @every 2h.")]
    suspend: Annotated[bool, doc("Stop taking snapshots on this schedule.")] = False
    destination: Destination
    retention: Retention = Retention()
    time_zone: TimeZone = None
    copy: CopySchedule | None = None


class ScheduleWithDrill(SnapshotSchedule, rename="camel", frozen=True, kw_only=True):
    """A schedule of snapshots, with optional restore drills."""

    drill: Annotated[
        CronSchedule | None,
        doc("Schedule, such as @daily, for drills that verify the latest snapshot on a temporary member."),
    ] = None


class TimeSpan(Struct, frozen=True, order=True):
    """A period of time."""

    start: Annotated[str, doc("Its start (RFC 3339).")]
    end: Annotated[str, doc("Its end (RFC 3339).")]


class ScheduleStatus(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """What a schedule has stored in its current destination."""

    name: Annotated[str, doc("Name of the schedule.")]
    shard: Annotated[int, doc("For Prometheus, the index of the shard.")] = 0
    suspended: Annotated[bool, doc("Whether the spec suspends the schedule.")] = False
    destination: Annotated[str, doc("URL of the bucket, container or PVC.")] = ""
    location: Annotated[str, doc("Digest of the destination, including its prefix and how it is accessed.")] = ""
    encryption: Annotated[str, doc("Client or Server. Absent if the default of the storage applies.")] = ""
    oldest_time: Annotated[str, doc("Time of the oldest snapshot that is known (RFC 3339).")] = ""
    newest_time: Annotated[str, doc("Time of the newest snapshot (RFC 3339).")] = ""
    recovery_point: Annotated[str, doc("Time up to which the newest snapshot has the data (RFC 3339).")] = ""
    size: Annotated[int, doc("Size of the newest snapshot in bytes.")] = 0
    interval_seconds: Annotated[int, doc("Time between the two runs after the newest snapshot.")] = 0
    gaps: Annotated[tuple[TimeSpan, ...], doc("The last periods between two snapshots in which a run is missing.")] = ()
    omits: Annotated[str, doc("The data that the schedule does not ask for.")] = ""
    lacks: Annotated[str, doc("Why the newest snapshot lacks data, such as CoverageShrank.")] = ""
    risk: Annotated[str, doc("Why the backups would be lost with the cluster, such as VolumeNotRetained.")] = ""
    unreadable: Annotated[str, doc("Why a recovery may be unable to read the backups, such as BucketMissing.")] = ""
    read_time: Annotated[str, doc("When a Job last found the newest snapshot (RFC 3339). Absent for a PVC.")] = ""
    key_id: Annotated[str, doc("Digest of the key that encrypts the newest snapshot.")] = ""
    since: Annotated[
        str, doc("Since when the schedule uses this location (RFC 3339). Earlier drills do not count.")
    ] = ""


SCHEDULES_FIELD = "backupSchedules"
ScheduleStatuses = Annotated[list[ScheduleStatus], doc("What each schedule has stored.")]


class BackupLocation(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """A place where one schedule stores or has stored backups."""

    url: Annotated[str, doc("URL of the prefix.")]
    state: Annotated[
        Literal["Current", "Outgoing", "Former", "Recorded"],
        doc(
            "Current if the spec names it. Outgoing while it gets backups until its successor has one, and then "
            "Former. Recorded if only the storage names it, and it is on a server that the spec does not name."
        ),
    ]
    schedule: Annotated[JsonDict, doc("The schedule as the spec last had it, with its destination and retention.")]
    oldest_time: Annotated[str, doc("Time of the oldest snapshot that is known (RFC 3339).")] = ""
    newest_time: Annotated[str, doc("Time of the newest snapshot (RFC 3339).")] = ""
    end_time: Annotated[str, doc("Time when it stopped getting backups (RFC 3339).")] = ""
    newer_snapshots: Annotated[int, doc("Number of later snapshots elsewhere that count towards its retention.")] = 0
    counted_time: Annotated[str, doc("Time of the last of those snapshots (RFC 3339).")] = ""
    checked_time: Annotated[str, doc("Time when a Job last applied its retention or read its records (RFC 3339).")] = ""
    message: Annotated[str, doc("Why that Job failed, or kept expired backups.")] = ""


LOCATIONS_FIELD = "backupLocations"
BackupLocations = Annotated[list[BackupLocation], doc("The current and former places that hold its backups.")]


class PassedDrill(Struct, rename="camel", frozen=True, kw_only=True):
    """The last drill that succeeded. It is set only after a later one has failed."""

    time: Annotated[str, doc("Time of the drill (RFC 3339).")] = ""
    key: Annotated[str, doc("Key of the snapshot that was tested.")] = ""
    duration_seconds: Annotated[int | None, doc("Time from the creation of its Job to the result.")] = None
    unchecked: Annotated[str, doc("What it could not compare.")] = ""


class DrillStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Result of the last restore drill."""

    time: Annotated[str, doc("Time of the drill (RFC 3339).")] = ""
    key: Annotated[str, doc("Key of the snapshot that was tested.")] = ""
    succeeded: Annotated[bool, doc("Whether the snapshot was restored and verified.")] = False
    message: Annotated[str, doc("Details of the result.")] = ""
    unchecked: Annotated[str, doc("What a drill that succeeded could not compare. Absent if it compared all data.")] = (
        ""
    )
    duration_seconds: Annotated[int | None, doc("Time from the creation of the Job to its success.")] = None
    last_success: PassedDrill | None = None
