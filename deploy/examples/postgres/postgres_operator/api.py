"""The PostgresCluster resource, and what a member reports about itself."""

from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import ClusterObservation, ClusterSpec, ClusterStatus, Column, Resource, cluster_kind, doc, matching


class PostgresSpec(ClusterSpec, rename="camel", frozen=True, kw_only=True):
    """A PostgreSQL primary with streaming replicas. This is an example without automatic failover."""

    version: Annotated[str, matching(r"17\.[0-9]{1,3}", "a release of PostgreSQL 17 such as 17.10"), doc("Version.")]
    primary: Annotated[
        int, Meta(ge=0), doc("Ordinal of the primary. Changing it starts a switchover, or a failover if that is lost.")
    ] = 0
    read_service: Annotated[bool, doc("Create the Service <name>-read, which selects every ready member.")] = False


KIND = cluster_kind(
    Resource("example.triad.dev", "v1", "PostgresCluster", "postgresclusters"),
    PostgresSpec,
    ClusterStatus,
    Column("Primary", ".status.leader"),
    Column("Version", ".spec.version"),
    revision=5,
    stalled=("PrimaryLost",),
)


class Facts(Struct, frozen=True, kw_only=True):
    """The answer of one server."""

    in_recovery: bool
    position: int = 0
    """The end of its write-ahead log (WAL), in bytes."""
    replayed: int = 0
    """How far a replica has applied that log."""
    replay_paused: bool = False
    replicas: frozenset[str] = frozenset()
    """The members that stream from it."""
    lagging: frozenset[str] = frozenset()
    """Those of them whose replay is more than a minute behind."""
    used_bytes: int = 0


Observation = ClusterObservation[PostgresSpec, Facts]
