"""What a rehearsal knows about the original cluster, and about the data of its copy."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from es_operator.cluster.state import TLS_OFF, TlsConfig


class Original(Struct, frozen=True, kw_only=True):
    """What the spec of the original does not say."""

    snapshot_name: str = ""
    """The ElasticsearchSnapshot to restore; empty for the snapshots in the destination of the first schedule."""
    tls: TlsConfig = TLS_OFF
    grown_bytes: Mapping[str, int] = {}
    """The largest PVC of each node set that has outgrown its spec."""
    variables: Mapping[tuple[str, str], tuple[str, ...]] = {}
    """The keys of the sources in the nodes' `envFrom`, by their field, such as `secretRef`, and their name."""
    unbounded_memory: bool = False
    """Whether some nodes run without the default memory limit, which a new cluster gets."""


class CopyData(Struct, frozen=True, kw_only=True):
    """What the nodes of a copy report."""

    documents: Mapping[str, int]
    """The number of documents in each of the user's restored indices that is open."""
    search_error: str = ""
    archived_settings: tuple[str, ...] = ()
    """The persistent settings that the running version has set aside as unknown or invalid."""
