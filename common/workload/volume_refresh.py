"""Makes the kubelet refresh a pod's mounted Secrets promptly, by changing an annotation on the pod.

The kubelet otherwise does so every 60 to 90 seconds (prometheus-operator #3217, #6310). Pods and Secrets reach it
through separate watches, so the first refresh may still mount the old files, and a second one follows shortly after.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct

REFRESH_DELAYS_SECONDS = (0.0, 5.0)  # after the files were written


class VolumeRefresh(Struct, frozen=True):
    """The value of the annotation: the digest of the files, and the index and time of the last refresh."""

    digest: str = ""
    round: int = 0
    at: float = 0.0
    """Whole seconds since the epoch."""

    def __str__(self) -> str:
        return f"{self.digest} {self.round} {self.at:.0f}"


def parse_refresh(text: str) -> VolumeRefresh:
    """Parse the annotation. An invalid value counts as no refresh."""
    words = text.split(" ")
    if len(words) == 3 and words[1].isdecimal() and words[2].isdecimal():
        return VolumeRefresh(words[0], int(words[1]), float(words[2]))
    return VolumeRefresh()


def next_refresh(last: VolumeRefresh, digest: str, now: float) -> tuple[VolumeRefresh | None, float]:
    """Return the next annotation value, or None after the last one, and the seconds until it is due."""
    if last.digest != digest:
        return VolumeRefresh(digest, 0, now), 0.0
    following = last.round + 1
    if following >= len(REFRESH_DELAYS_SECONDS):
        return None, 0.0
    due = last.at + REFRESH_DELAYS_SECONDS[following] - REFRESH_DELAYS_SECONDS[last.round]
    return VolumeRefresh(digest, following, now), max(0.0, due - now)


def schedule_refreshes(
    pods: Iterable[tuple[str, str, VolumeRefresh]], digest: str, now: float
) -> tuple[dict[VolumeRefresh, list[tuple[str, str]]], list[float]]:
    """Group the pods that are due by their next annotation, and return each unfinished pod's seconds until its next.

    A pod is given as its name, its UID and its current annotation. The delay is 0 after its last annotation.
    """
    due: dict[VolumeRefresh, list[tuple[str, str]]] = {}
    delays: list[float] = []
    for name, uid, last in pods:
        refresh, seconds = next_refresh(last, digest, now)
        if refresh is None:
            continue
        if seconds <= 0:
            due.setdefault(refresh, []).append((name, uid))
            _, seconds = next_refresh(refresh, digest, now)
        delays.append(seconds)
    return due, delays
