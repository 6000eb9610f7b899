"""The parameters of a restore Job, and its command line."""

from __future__ import annotations

import argparse
from datetime import datetime

import msgspec
from msgspec import Struct

from common.sdk.jobs import add_bucket_options, add_termination_log_option
from common.sdk.storage import BucketConfig
from es_operator.api.snapshots import ALL_FEATURE_STATES, NO_FEATURE_STATES
from es_operator.repositories.jobs.repository import (
    CONNECT_TIMEOUT_SECONDS,
)
from es_operator.restore.observation import SourceRepository


class RestoreRequest(Struct, frozen=True, kw_only=True):
    """The parameters of one restore."""

    host: str
    server_name: str = ""
    """The name to expect in the certificate, if it is not the host."""
    place: BucketConfig
    base_path: str = ""
    below: str = ""
    """If the exact path is unknown, the prefix under which to find the newest repository."""
    repository: str
    """Unique per restore, so that a replacement pod can find the restore in progress."""
    client: str = ""
    key: str = ""
    before: str = ""
    indices: tuple[str, ...] = ()
    rename_pattern: str = ""
    rename_replacement: str = ""
    global_state: bool | None = None
    """None for the default, see `restores_global_state`."""
    feature_states: tuple[str, ...] = ()
    safety_repository: str = ""
    """Where the safety snapshot goes; empty to take none."""
    require_safety_snapshot: bool = False
    """Whether nothing may be overwritten while that repository is missing."""
    safety_in_source: bool = False
    """Whether the safety snapshot goes to a new repository in the source's destination instead."""
    earlier_paths: bool = False
    """If `base_path` has no such snapshot, try the paths that the cluster had under earlier UIDs."""
    drill: bool = False
    """Whether the target is the temporary node of a drill."""
    rehearsal: bool = False
    """Whether the target is the copy of a rehearsal."""
    fewer_nodes: bool = False
    """Whether that copy has fewer nodes than the cluster that took the snapshots."""
    copy: bool = False
    """Whether the target is a lasting copy, which has to keep what it restores."""
    closed_since: str = ""
    """When the cluster was created, if it has never been open to clients."""
    refresh: bool = False
    """Whether the target is a running clone, whose indices and data streams become those of the sources."""
    cluster_id: str = ""
    """The UUID of the cluster whose snapshots are wanted, if that still exists."""
    schedules: tuple[tuple[str, list[str]], ...] = ()
    """The name and the `indices` of that cluster's schedules."""
    sources: tuple[SourceRepository, ...] = ()
    """The repositories of a recovery, once the lineage has selected them."""
    ancestry: str = ""
    left_out: tuple[str, ...] = ()
    """The backups that are not among the sources, each with the reason."""

    @property
    def is_new_cluster(self) -> bool:
        """Whether the target has never had a client, so that a restore overwrites nothing of value."""
        return self.drill or bool(self.closed_since)

    @property
    def restores_global_state(self) -> bool:
        """By default, only a new cluster gets it. The copy of a rehearsal gets that of its live original instead."""
        if self.global_state is None:
            return self.is_new_cluster and not self.rehearsal
        return self.global_state

    @property
    def recovers(self) -> bool:
        """Whether the target has no data of its own, and gets all that the snapshots cover."""
        return self.is_new_cluster and not self.rename_pattern

    @property
    def is_disposable(self) -> bool:
        """Whether the target exists only for a test."""
        return self.drill or self.rehearsal

    @property
    def ignores_placement(self) -> bool:
        """Whether any node may take any shard, and there are no replicas."""
        return self.drill or self.fewer_nodes

    @property
    def cutoff(self) -> float:
        """`before` in seconds since the epoch."""
        return datetime.fromisoformat(self.before).timestamp() if self.before else float("inf")

    @property
    def named_features(self) -> list[str]:
        """The feature states that are requested by name."""
        return [name for name in self.feature_states if name.lower() not in (ALL_FEATURE_STATES, NO_FEATURE_STATES)]

    @property
    def replaces_features(self) -> bool:
        """Whether the request names feature states, which replace the live system indices."""
        return any(name.lower() != NO_FEATURE_STATES for name in self.feature_states)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that restore/objects.py passes."""
    command = argparse.ArgumentParser(prog="es-operator restore", description="Restore indices from a snapshot.")
    add = command.add_argument
    add("--host", required=True, help="Service name or address of the cluster")
    add("--server-name", default="", metavar="NAME", help="name to verify the certificate for (default: the host)")
    add_bucket_options(command)
    path = command.add_mutually_exclusive_group()
    path.add_argument("--base-path", default="", metavar="PATH", help="path of the repository in the bucket")
    path.add_argument("--below", default="", metavar="PATH", help="use the newest repository under this path")
    add("--repository", required=True, metavar="NAME", help="temporary name under which to register the repository")
    add("--client", default="", metavar="NAME", help="S3 client in the nodes' keystore")
    add("--key", default="", metavar="SNAPSHOT", help="snapshot to restore (default: the newest successful one)")
    add("--before", default="", metavar="TIME", help="use only snapshots started before this RFC 3339 time")
    add("--index", dest="indices", action="append", default=[], metavar="PATTERN", help="index to restore (repeatable)")
    add("--rename-pattern", default="", help="regular expression that matches the index names to change")
    add("--rename-replacement", default="", help="replacement for --rename-pattern, such as restored-$1")
    state = "restore the global cluster state (default: only into a new cluster)"
    add("--global-state", action=argparse.BooleanOptionalAction, help=state)
    features = "feature state to restore (repeatable)"
    add("--feature-state", dest="feature_states", action="append", default=[], metavar="NAME", help=features)
    add("--require-safety-snapshot", action="store_true", help="fail rather than overwrite data that was not saved")
    add("--safety-repository", default="", metavar="NAME", help="repository for a snapshot of the data to overwrite")
    add("--safety-in-source", action="store_true", help="store that snapshot in the destination of the source")
    add("--earlier-paths", action="store_true", help="also search the paths of earlier resource UIDs")
    add("--drill", action="store_true", help="restore into a temporary node: no replicas, filters or lifecycle")
    _add_recovery_options(command)
    add(
        "--patience",
        dest="startup_timeout",
        type=float,
        default=CONNECT_TIMEOUT_SECONDS,
        metavar="SECONDS",
        help="timeout for connecting",
    )
    add_termination_log_option(command)
    return command


def _add_recovery_options(command: argparse.ArgumentParser) -> None:
    add = command.add_argument
    add("--closed-since", default="", metavar="TIME", help="creation time of a cluster that has never had a client")
    add("--refresh", action="store_true", help="replace all indices and data streams of a running clone")
    add("--rehearsal", action="store_true", help="restore into a rehearsal's copy: no lifecycle or background jobs")
    add("--copy", action="store_true", help="restore into a copy: pause its lifecycle policies")
    add("--fewer-nodes", action="store_true", help="restore without replicas and allocation filters")
    add("--cluster-id", default="", metavar="UUID", help="prefer the snapshots of this cluster")
    add("--ancestry", default="", metavar="JSON", help="ancestry to report for the sources")
    add("--left-out", action="append", default=[], metavar="TEXT", help="backups to report as skipped (repeatable)")
    add(
        "--schedule",
        dest="schedules",
        action="append",
        default=[],
        type=msgspec.json.Decoder(tuple[str, list[str]]).decode,
        metavar="JSON",
        help="name and indices of a schedule, for snapshots that do not record them (repeatable)",
    )
    add(
        "--source",
        dest="sources",
        action="append",
        default=[],
        type=msgspec.json.Decoder(SourceRepository).decode,
        metavar="JSON",
        help="repository to recover from (repeatable)",
    )
