"""Writes kubeconfig files for tests."""

from __future__ import annotations

from pathlib import Path

import yaml

from tests.support.kube.api_server import Json


def kubeconfig(
    path: Path, name: str = "here", current: str | None = None, user: Json | None = None, cluster: Json | None = None
) -> str:
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": name if current is None else current,
        "contexts": [{"name": name, "context": {"cluster": name, "user": name, "namespace": f"ns-{name}"}}],
        "clusters": [{"name": name, "cluster": {"server": f"https://{name}:6443/", **(cluster or {})}}],
        "users": [{"name": name, "user": user or {}}],
    }
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(yaml.safe_dump(document))
    return str(path)
