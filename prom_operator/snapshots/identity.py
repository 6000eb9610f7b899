"""The identity of a volume's data, by which a re-created Prometheus proves that a snapshot prefix is its own."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

FILE = "triad-volume-id"
"""In the data directory. Prometheus ignores it, and it is not part of a snapshot."""


def volume_id(data: Path, claim_uid: str) -> str:
    """The UID that the PVC had at the first snapshot of this volume.

    It is stored on the volume, because restoring a namespace changes the UIDs of both the resource and the PVC.
    """
    file = data / FILE
    with suppress(FileNotFoundError):
        if stored := file.read_text().strip():
            return stored
    if claim_uid:
        # A full volume must not prevent the snapshot; the next run tries again.
        with suppress(OSError):
            partial = file.with_suffix(".new")
            partial.write_text(claim_uid)
            partial.replace(file)
    return claim_uid
