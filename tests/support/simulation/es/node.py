"""An Elasticsearch node: its process, the data on its volume, and its startup checks."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from es_operator.api.versions import Version

STATE = "java.lang.IllegalStateException"
ROLE_LETTERS = {"master": "m", "data": "d", "ingest": "i"}
KNOWN_PREFIXES = ("cluster.", "node.", "network.", "http.", "path.", "discovery.", "xpack.", "indices.", "thread_pool.")
"""The prefixes of the settings that Elasticsearch accepts."""


@dataclass(eq=False)
class Disk:
    """The persistent state on a node's volume."""

    node_id: str
    version: Version
    """The newest version that has started on this volume."""
    uuid: str = ""
    """The UUID of the cluster that the node has joined."""


@dataclass(eq=False)
class Node:
    """A running Elasticsearch process."""

    name: str
    uid: str
    """The UID of its pod."""
    disk: Disk
    version: Version
    settings: Mapping[str, Any]
    ip: str = ""
    ended: bool = False
    machine: str = ""
    """The value of its attribute for the Kubernetes node; empty if it has none."""
    handover: float = 0.0
    """The seconds that its machine learning jobs take to move once it has a shutdown record."""
    has_joined: bool = False
    """Whether this process has ever been in a cluster."""

    @property
    def id(self) -> str:
        return self.disk.node_id

    @property
    def roles(self) -> tuple[str, ...]:
        return _roles(self.settings)

    @property
    def master(self) -> bool:
        return "master" in self.roles

    @property
    def data(self) -> bool:
        return "data" in self.roles

    @property
    def initial_masters(self) -> tuple[str, ...]:
        """The nodes that may bootstrap a new cluster."""
        return tuple(self.settings.get("cluster.initial_master_nodes", ()))


def _roles(settings: Mapping[str, Any]) -> tuple[str, ...]:
    """A node without the setting has every role."""
    return tuple(settings.get("node.roles", ROLE_LETTERS))


@lru_cache(4096)
def parse_settings(text: str) -> Mapping[str, Any]:
    """Parse elasticsearch.yml as the operator writes it, with one JSON value per line."""
    pairs = (line.split(": ", 1) for line in text.splitlines())
    return {name: json.loads(value) for name, value in pairs}


def startup_error(disk: Disk, version: Version, settings: Mapping[str, Any], holds_shards: bool) -> str:
    """Return the error that a node exits with at startup, or an empty string."""
    unknown = next((name for name in settings if not name.startswith(KNOWN_PREFIXES)), None)
    if unknown is not None:
        return f"java.lang.IllegalArgumentException: unknown setting [{unknown}] please check that any required plugins"
    if disk.version > version:
        return f"{STATE}: cannot downgrade a node from version [{disk.version}] to version [{version}]"
    if holds_shards and "data" not in _roles(settings):
        return f"{STATE}: node does not have the data role but has shard data"
    return ""
