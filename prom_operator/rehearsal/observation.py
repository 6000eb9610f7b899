"""What a rehearsal observes of the original and of the copy."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk import JsonMapping


class Source(Struct, frozen=True, kw_only=True):
    """Where a copy gets its data, and which operator instance manages it."""

    snapshot_name: str
    controller_id: str = ""
    labels: Mapping[str, str] = {}
    """Those of the original that the instance selector reads."""
    common_metadata: JsonMapping = {}
    """The labels and annotations that the original requests for its objects."""
    always_generate_config: bool = False


class ShardSamples(Struct, frozen=True, kw_only=True):
    """What the first replica of a shard returns for the restored time range."""

    shard: int
    start: int
    end: int
    """Like `start`, in seconds since the epoch."""
    version: str = ""
    """The version that the server reports."""
    metrics: int = 0
    samples: dict[str, int] = {}
    """The number of samples of some metrics, in some windows of the time range."""


class Fingerprint(Struct, frozen=True, kw_only=True):
    """What a copy has of the data and of the configuration."""

    version: str = ""
    """The version in the spec."""
    shards: tuple[ShardSamples, ...] = ()
    hidden_by: str = ""
    """The field that keeps the operator from querying the servers."""
    skipped: dict[str, str] = {}
    """Why the configuration lacks a monitor, a PrometheusRule or a part of the spec, by its name."""
