"""Monitors so large that a few fill a Secret."""

from __future__ import annotations

import base64
import random
from typing import Any


def large_monitor(seed: int, kib: int = 100) -> dict[str, Any]:
    """Return an endpoint whose job has about `kib` KiB even after compression."""
    ballast = base64.b64encode(random.Random(seed).randbytes(kib * 1024)).decode()
    return {"port": "web", "relabelings": [{"targetLabel": "__tmp_ballast", "replacement": ballast}]}
