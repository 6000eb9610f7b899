"""Identifies the Kubernetes cluster in which a Job runs.

Within one Kubernetes cluster, a resource with the same namespace and name proves that its predecessor is gone. In
another one, it may be a recovery test.
"""

from __future__ import annotations

import hashlib
from pathlib import Path

from common.features.backups.lineage.model import ROOT_CA_DIRECTORY

ROOT_CA_FILE = Path(ROOT_CA_DIRECTORY, "ca.crt")


def local_site() -> str:
    """Return the digest of the API server's CA, which needs no permission to read; empty outside Kubernetes."""
    return hashlib.sha256(ROOT_CA_FILE.read_bytes()).hexdigest()[:16] if ROOT_CA_FILE.exists() else ""
