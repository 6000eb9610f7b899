"""The API server's own cost: a plain client applies the objects of many clusters while no operator runs."""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
import tempfile
import time
from typing import Any

from common.kube.client import Client
from tests.bench.clusters import Subject

NAME = "bare-0"
SECRET_BYTES = 2000


async def seconds(client: Client, subject: Subject, namespace: str, clusters: int) -> float:
    """Return how long it takes to apply the objects of that many clusters, without their custom resources."""
    pattern = json.dumps(await asyncio.to_thread(objects_of, subject, namespace))
    manifests = (m for i in range(clusters) for m in json.loads(pattern.replace(NAME, f"bare-{i}")))
    began = time.perf_counter()
    # The client limits concurrent requests, as it does for the operators.
    await asyncio.gather(*(client.apply(manifest, "bare") for manifest in manifests))
    return round(time.perf_counter() - began, 2)


def objects_of(subject: Subject, namespace: str) -> list[dict[str, Any]]:
    """Return the objects that the operator plans for a new cluster, without owner references."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(subject.manifest(namespace, NAME), file)
        file.flush()
        command = [sys.executable, "-m", subject.module, "plan", "-f", file.name, "-o", "json"]
        steps = json.loads(subprocess.run(command, check=True, capture_output=True).stdout)["steps"]
    objects = [step["object"] for step in steps if step["action"] == "apply"]
    objects += [_secret(f"{NAME}-{i}", objects[0]["metadata"]) for i in range(subject.secrets)]
    for manifest in objects:
        manifest["metadata"].pop("ownerReferences", None)
    return objects


def _secret(name: str, like: dict[str, Any]) -> dict[str, Any]:
    """Build a Secret of about the size of a certificate or user Secret."""
    content = {"content": "x" * SECRET_BYTES}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {**like, "name": name}, "stringData": content}
