"""The calls that turn TLS on for a running cluster."""

from __future__ import annotations

from common.control.plan import Call


class TlsSwitchCall(Call, frozen=True):
    """Base class of these calls."""


class UpdatePeerUrls(TlsSwitchCall, frozen=True):
    """Replace the peer URLs of a voter."""

    pod: str
    id: int
    urls: tuple[str, ...]


class RecordPeerTls(TlsSwitchCall, frozen=True):
    """Annotate a PVC to say that its member uses peer TLS."""

    claim: str
    uid: str
