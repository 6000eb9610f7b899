"""Spec and status types for snapshots that the resources of all operators share."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.resources.fields import LABEL_PATTERN, GoDuration, Label, ObjectName, doc, duration_seconds, matching

BUCKET_PATTERN = r"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"
PREFIX_PATTERN = r"[A-Za-z0-9!_.*'()-][A-Za-z0-9!_.*'()/-]{0,255}"
ENDPOINT_PATTERN = r"https?://[A-Za-z0-9.:\[\]-]{1,253}(/[A-Za-z0-9._/-]{0,255})?"
CronSchedule = Annotated[str, Meta(min_length=1, max_length=128)]
"""`*/5 * * * *`, `@hourly` or `@every 2m`: as a CronJob takes it."""


class S3Location(Struct, rename="camel", frozen=True, kw_only=True):
    """A place in S3, as somebody says it: the older types let buckets have names that `Destination` does not."""

    bucket: str
    prefix: str | None = None
    endpoint: str | None = None
    region: str | None = None
    path_style: bool = False
    secret_name: str | None = None


class Destination(S3Location, rename="camel", frozen=True, kw_only=True):
    """A place in S3."""

    bucket: Annotated[str, doc("Name of the bucket. It is never created."), matching(BUCKET_PATTERN)]
    prefix: Annotated[
        Annotated[str, matching(PREFIX_PATTERN)] | None,
        doc("Prefix of the keys; one that names the cluster if not set. One cluster, one prefix."),
    ] = None
    endpoint: Annotated[
        Annotated[str, matching(ENDPOINT_PATTERN)] | None, doc("URL of the S3 server; that of AWS if not set.")
    ] = None
    region: Annotated[Label | None, doc("Region of the bucket.")] = None
    path_style: Annotated[bool, doc("Name the bucket in the path instead of the host, as most S3 servers want.")] = (
        False
    )
    secret_name: Annotated[
        ObjectName | None,
        doc(
            "Secret with access-key and secret-key (and session-token), or with the AWS files credentials and config, "
            "and ca.crt for a server with an authority of its own. Without it the pod's own identity is used."
        ),
    ] = None


class Retention(Struct, rename="camel", frozen=True, kw_only=True):
    """How many snapshots are kept. The last good one is never deleted."""

    count: Annotated[Annotated[int, Meta(ge=1, le=10000)] | None, doc("Keep this many.")] = None
    max_age: Annotated[GoDuration | None, doc("Keep those that are younger, such as 168h.")] = None

    @property
    def oldest(self) -> int | None:
        """`max_age` in seconds."""
        return None if self.max_age is None else round(duration_seconds(self.max_age) or 0)


class SnapshotSchedule(Struct, rename="camel", frozen=True, kw_only=True):
    """Snapshots at set times."""

    name: Annotated[str, Meta(pattern=LABEL_PATTERN, max_length=20), doc("Tells the schedules of a cluster apart.")]
    schedule: Annotated[CronSchedule, doc("When: cron, @hourly, @daily, or @every 2m.")]
    suspend: Annotated[bool, doc("Take none for the time being.")] = False
    destination: Annotated[Destination, doc("Where they go.")]
    retention: Annotated[Retention, doc("How many are kept; all, if nothing is said.")] = Retention()


class ScheduleWithDrill(SnapshotSchedule, rename="camel", frozen=True, kw_only=True):
    """Snapshots at set times, and proofs that they restore."""

    drill: Annotated[
        CronSchedule | None,
        doc("When to prove that the last snapshot restores: a throw-away member starts from it and is compared."),
    ] = None


class DrillStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """A proof that a snapshot restores, or that it does not."""

    time: str = ""
    key: Annotated[str, doc("The snapshot that was tried.")] = ""
    succeeded: bool = False
    message: str = ""
