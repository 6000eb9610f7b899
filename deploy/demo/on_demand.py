"""Snapshot and restore resources, which run once."""

from __future__ import annotations

import uuid
from typing import Any

from deploy.demo.applications import Application
from deploy.install.waiting import State

API = "data.triad.dev/v1"


def create(application: Application, kind: str, name: str, spec: dict[str, Any]) -> None:
    """Create the resource. One from an earlier run is deleted first, because it would not run again."""
    application.cluster.delete(API, kind, application.namespace, name)
    # Without a unique annotation, the operator blocks a repeated restore.
    metadata = {"name": name, "annotations": {"triad.dev/run": uuid.uuid4().hex}}
    manifest = {"apiVersion": API, "kind": kind, "metadata": metadata, "spec": spec}
    application.cluster.apply(manifest, application.namespace)


def succeeded(application: Application, kind: str, name: str) -> State:
    """Check whether the resource has succeeded, and summarize its status."""
    status = (application.cluster.get(API, kind, application.namespace, name) or {}).get("status", {})
    text = " ".join(str(status[field]) for field in ("phase", "key", "progress", "message") if status.get(field))
    return State(status.get("phase") == "Succeeded", text or "no status yet")
