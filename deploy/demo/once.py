"""Resources that ask for something that is done once: a snapshot, a restore."""

from __future__ import annotations

import uuid
from typing import Any

from deploy.demo.applications import Application
from deploy.install.waiting import State

API = "data.triad.dev/v1"


def ask(application: Application, kind: str, name: str, spec: dict[str, Any]) -> None:
    """Afresh: one of an earlier demo has done its work."""
    application.cluster.delete(API, kind, application.namespace, name)
    metadata = {"name": name, "annotations": {"triad.dev/run": uuid.uuid4().hex}}  # or a repeated restore is blocked
    manifest = {"apiVersion": API, "kind": kind, "metadata": metadata, "spec": spec}
    application.cluster.apply(manifest, application.namespace)


def done(application: Application, kind: str, name: str) -> State:
    """Whether it has succeeded, and what its status says."""
    status = (application.cluster.get(API, kind, application.namespace, name) or {}).get("status", {})
    text = " ".join(str(status[word]) for word in ("phase", "key", "progress", "message") if status.get(word))
    return State(status.get("phase") == "Succeeded", text or "not seen yet")
