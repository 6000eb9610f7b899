"""Gives a recovered cluster volumes as large as the lost ones had grown. Pure."""

from __future__ import annotations

from collections.abc import Iterable

from common.kube.quantity import MEBIBYTE


def grown_volume_bytes(size: int, actual: Iterable[int]) -> int:
    """Return the size that a backup records: that of the largest volume, or 0 if none has outgrown `size`."""
    return max((one for one in actual if one > size), default=0)


def recovery_volume_bytes(size: int, max_size: int, recorded: int = 0, needed: int = 0) -> int:
    """Return the size of a recovered cluster's volumes, which is at most `max_size`, or `size` without one.

    `recorded` is what the lost volumes had grown to, and `needed` is what the restore takes. Either can be unknown.
    """
    required = -(-max(recorded, needed) // MEBIBYTE) * MEBIBYTE
    return max(size, min(required, max_size))
