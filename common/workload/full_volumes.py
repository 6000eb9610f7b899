"""Recognizes a container that exited on a full volume, and says what to do. No operator deletes data to make room."""

from __future__ import annotations

import re
from collections.abc import Sequence

from common.kube.objects import Pod

VOLUME_FULL = "VolumeFull"
OUT_OF_SPACE = re.compile(r"no space left on device|disk quota exceeded", re.IGNORECASE)
"""ENOSPC and EDQUOT, as Go and Java print them."""


def exited_on_full_volume(pod: Pod, container: str) -> bool:
    """Whether the container's last exit reported a full volume, also if the kubelet is starting it again right now."""
    ended = pod.container(container).last_exit
    return ended is not None and OUT_OF_SPACE.search(ended.message) is not None


def full_volume_message(pvcs: Sequence[str], size_field: str, state: str = "is full") -> str:
    """Name the PVCs and the remedy."""
    return (
        f"PVC {', '.join(pvcs)} {state}, and its data is kept. Increase {size_field}, or remove other files from the "
        "volume; the kubelet restarts a container that has exited within five minutes"
    )
