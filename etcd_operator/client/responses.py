"""What a member reports about itself and about the member list."""

from __future__ import annotations

from msgspec import Struct

from common.sdk.certificates import HandshakeError


class MemberStatus(Struct, frozen=True, kw_only=True):
    """The status that a member reports."""

    address: str
    member_id: int
    cluster_id: int
    leader_id: int
    version: str
    raft_index: int
    learner: bool
    revision: int = 0
    db_size: int = 0
    db_size_in_use: int = 0
    errors: tuple[str, ...] = ()
    storage_version: str = ""
    """Reported since 3.6."""
    downgrade_to: str = ""
    """The target version of a downgrade in progress. Reported since 3.6."""
    denied: bool = False
    """True if the member denied the request, in which case the other fields are empty."""
    handshake_error: HandshakeError | None = None
    """Set if the TLS handshake failed, in which case the other fields are empty."""
    cut_off: bool = False
    """True if the member names a leader, but failed a linearizable read. Only `fetch_statuses` checks this."""


class MemberListEntry(Struct, frozen=True):
    """An entry of the member list."""

    id: int
    peer_urls: tuple[str, ...]
    learner: bool
    started: bool
    """True once the member has published its client URLs. Its name is no evidence: initial members always have one."""
    name: str = ""
    client_urls: tuple[str, ...] = ()
