"""The control plane's own cost: a bare client writes the objects of many clusters while no operator runs."""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from typing import Any

import msgspec
import yaml

from common.control.plan import Manifest
from common.control.reconcile.controller import MAX_CONCURRENT_NEW_PLANS
from common.kube.client import Client
from common.kube.objects import Object, RawObject
from common.kube.resource import CONFIG_MAP, SECRET
from common.resources.register import register
from common.workload.names import INSTANCE_LABEL
from tests.bench.clusters import SINGLE_TIMEOUT_SECONDS, Subject
from tests.bench.process import WARMUP_SECONDS
from tests.bench.statefulsets import StatefulSets

SAMPLE = "sample-0"
"""The cluster whose objects the bare client copies."""
FIELD_MANAGER = "bare"
MOUNTED_KINDS = (SECRET.kind, CONFIG_MAP.kind)


async def sample_objects(client: Client, subject: Subject, namespace: str) -> list[Manifest]:
    """Have the operator create the sample cluster, and return its manifests. A plan lacks Secrets, so they are read."""
    async with StatefulSets(client, namespace).followed() as sets:
        await client.create(subject.manifest(namespace, SAMPLE), subject.resource)
        if not await sets.until(lambda: sets.count(SAMPLE) > 0, SINGLE_TIMEOUT_SECONDS):
            raise RuntimeError(f"{SAMPLE} has no StatefulSet after {SINGLE_TIMEOUT_SECONDS} s")
    secrets, _ = await client.list_(SECRET, namespace, RawObject, f"{INSTANCE_LABEL}={SAMPLE}")
    resource = await client.get(subject.resource, namespace, SAMPLE)
    owner = msgspec.json.decode(resource or b"", type=Object).metadata
    manifest = subject.manifest(namespace, SAMPLE)
    manifest["metadata"]["uid"] = owner.uid
    return [*map(_secret_manifest, secrets), *await asyncio.to_thread(_planned_objects, subject, manifest)]


async def bare_creator(client: Client, subject: Subject, namespace: str, sample: Sequence[Manifest]):
    """Return the function that creates a resource with a copy of the sample's objects.

    As in the operators, Secrets are created and other objects applied, what pods mount comes first, and the numbers
    of concurrent clusters and requests are limited.
    """
    crds = await asyncio.to_thread(_run_command, subject, "crds")
    await register(client, list(yaml.load_all(crds, yaml.CSafeLoader)), FIELD_MANAGER)
    await asyncio.sleep(WARMUP_SECONDS)
    pattern = json.dumps(moved(sample, namespace))
    slots = asyncio.Semaphore(MAX_CONCURRENT_NEW_PLANS)

    async def create(name: str) -> None:
        response = await client.create(subject.manifest(namespace, name), subject.resource)
        uid = msgspec.json.decode(response, type=Object).metadata.uid
        async with slots:
            objects = msgspec.json.decode(pattern.replace(SAMPLE, name))
            await asyncio.gather(*(_write(client, o, uid) for o in objects if o["kind"] in MOUNTED_KINDS))
            await asyncio.gather(*(_write(client, o, uid) for o in objects if o["kind"] not in MOUNTED_KINDS))

    return create


def moved(sample: Sequence[Manifest], namespace: str) -> list[Manifest]:
    """Return the sample's objects in another namespace."""
    return json.loads(json.dumps(sample).replace(sample[0]["metadata"]["namespace"], namespace))


async def _write(client: Client, manifest: dict[str, Any], owner_uid: str) -> None:
    for owner in manifest["metadata"].get("ownerReferences", ()):
        owner["uid"] = owner_uid
    await (client.create(manifest) if manifest["kind"] == SECRET.kind else client.apply(manifest, FIELD_MANAGER))


def _planned_objects(subject: Subject, resource: Manifest) -> list[Manifest]:
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(resource, file)
        file.flush()
        steps = json.loads(_run_command(subject, "plan", "-f", file.name, "-o", "json"))["steps"]
    return [step["object"] for step in steps if step["action"] == "apply"]


def _run_command(subject: Subject, *arguments: str) -> bytes:
    return subprocess.run([sys.executable, "-m", subject.module, *arguments], check=True, capture_output=True).stdout


def _secret_manifest(secret: RawObject) -> Manifest:
    found = json.loads(msgspec.json.encode(secret))
    kept = ("name", "namespace", "labels", "annotations", "ownerReferences")
    return {**found, "apiVersion": "v1", "kind": "Secret", "metadata": {key: found["metadata"][key] for key in kept}}
