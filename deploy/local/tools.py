"""Pinned command-line tools for lint and tests."""

from __future__ import annotations

import string
from pathlib import Path

from . import conda
from .builds import PREBUILT_KUBERNETES_VERSION

PACKAGES = {
    "actionlint": "actionlint=1.7.12",
    "argocd": "argocd-cli=3.4.3",
    "flux": "flux=2.8.8",
    "helm": "kubernetes-helm=4.2.0",
    "helm3": "kubernetes-helm=3.19.0",
    "kubectl": f"kubernetes-client={PREBUILT_KUBERNETES_VERSION}",
    "minio": "minio-server=2025.01.20.14.49.07",
    "rclone": "rclone=1.73.3",
    "redis-server": "redis-server=7.2.8",
    "shellcheck": "shellcheck=0.11.0",
    "weed": "seaweedfs=4.18",
}
"""By the name of the program. A trailing digit selects an older major version."""


def tool(name: str) -> Path:
    """The pinned executable, downloaded on first use. Raises Trouble without a conda client."""
    return conda.fetch([PACKAGES[name]]) / name.rstrip(string.digits)
