"""The time of `triad status -A` against that of `kubectl get -o json` for the same clusters, and of `triad --help`."""

from __future__ import annotations

import asyncio
import json
import os
import pty
import statistics
import subprocess
import sys
import tempfile
import termios
import time
from collections.abc import Awaitable, Iterable, Sequence
from contextlib import closing, suppress
from typing import Any

import msgspec

from common.cli.applications import applications
from common.control.plan import Manifest
from common.kube.client import Client
from common.kube.objects import Object
from common.kube.resource import POD, STATEFUL_SET
from common.resources.crd import build_crds
from common.resources.register import register
from deploy.install.cluster import Cluster
from deploy.local.tools import tool
from tests.bench.environment import environment
from tests.bench.idle import until_quiet
from tests.support.cli import FROM_CHECKOUT, samples
from tests.support.cli.imports import operator_modules

ROUNDS = 9
CONCURRENT_WRITES = 16
PODS_TIMEOUT_SECONDS = 300
SAMPLE = "sample-0"
SNAPSHOTS_IN_STATUS = 3
TERMINAL_SIZE = (50, 160)
KINDS = ("etcd", "etcd", "es", "prometheus")
"""The mix of clusters. Every tenth has a fault."""
FAULT = "Degraded=True MembersDown No response from one member: container etcd is in CrashLoopBackOff"
READY_POD = {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
APPLICATIONS = {application.clusters[0].names[0]: application for application in applications()}


async def measure(clusters: int) -> dict[str, Any]:
    """Run the benchmark and return its results."""
    async with environment("status") as place:
        await populate(place.client, place.namespace, clusters)
        with closing(Cluster(place.kubeconfig)) as cluster:
            await until_quiet(cluster)
        return await asyncio.to_thread(_compare, place.kubeconfig, clusters)


async def populate(client: Client, namespace: str, clusters: int) -> None:
    """Create resources with real statuses, and the StatefulSets that the operators plan, with pods marked as ready."""
    for operator in (application.operator() for application in applications()):
        await register(client, build_crds((*operator.kinds, *operator.dependents)), operator.name)
    patterns = {kind: json.dumps(_stateful_set(kind, namespace)) for kind in APPLICATIONS}
    account = {"name": "prometheus", "namespace": namespace}
    await client.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": account})

    async def create(number: int) -> int:
        kind = KINDS[number % len(KINDS)]
        resource = APPLICATIONS[kind].clusters[0].resource
        name = f"cluster-{number}"
        manifest = samples.manifest(kind, *([FAULT] if number % 10 == 0 else []), name=name, **_backups(kind, name))
        manifest["metadata"]["namespace"] = namespace
        owner = msgspec.json.decode(await client.create(manifest, resource), type=Object).metadata
        await client.merge_patch(resource, namespace, name, {"status": manifest["status"]}, "status")
        stateful_set = json.loads(patterns[kind].replace(SAMPLE, name))
        stateful_set["metadata"]["ownerReferences"][0]["uid"] = owner.uid
        await client.apply(stateful_set, "bench")
        return int(stateful_set["spec"]["replicas"])

    expected = sum(await limited(map(create, range(clusters))))
    deadline = time.monotonic() + PODS_TIMEOUT_SECONDS
    while len(pods := (await client.list_(POD, namespace, Object))[0]) < expected:
        if time.monotonic() > deadline:
            raise RuntimeError(f"only {len(pods)} of {expected} pods exist after {PODS_TIMEOUT_SECONDS} s")
        await asyncio.sleep(5)
    await limited(client.merge_patch(POD, namespace, pod.metadata.name, READY_POD, "status") for pod in pods)


async def limited(calls: Iterable[Awaitable[Any]]) -> list[Any]:
    """Await the calls, a few at a time."""
    slots = asyncio.Semaphore(CONCURRENT_WRITES)

    async def run(call: Awaitable[Any]) -> Any:
        async with slots:
            return await call

    return await asyncio.gather(*map(run, calls))


def _backups(kind: str, name: str) -> dict[str, Any]:
    taken = {"time": samples.CREATED, "schedule": "nightly", "size": 123_456_789, "version": "3.6.16"}
    taken |= {"revision": 12345, "hash": "0123456789abcdef" * 4, "verified": True} if kind == "etcd" else {}
    snapshots = [{"key": f"bench/{name}/nightly/2026122{day}T030000Z", **taken} for day in range(SNAPSHOTS_IN_STATUS)]
    return {} if kind == "prometheus" else {"snapshots": snapshots, "lastSnapshotTime": samples.CREATED}


def _stateful_set(kind: str, namespace: str) -> Manifest:
    """Return the planned StatefulSet, with emptyDirs: the controllers never stop working on unbound PVCs."""
    manifest = samples.manifest(kind) | {"metadata": {"name": SAMPLE, "namespace": namespace, "uid": "unknown"}}
    del manifest["status"]
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(manifest, file)
        file.flush()
        plan = _output([sys.executable, "-m", APPLICATIONS[kind].package, "plan", "-f", file.name, "-o", "json"])
    objects = (step["object"] for step in json.loads(plan)["steps"] if step["action"] == "apply")
    found = next(found for found in objects if found["kind"] == STATEFUL_SET.kind)
    volumes = found["spec"]["template"]["spec"].setdefault("volumes", [])
    volumes += ({"name": c["metadata"]["name"], "emptyDir": {}} for c in found["spec"].pop("volumeClaimTemplates"))
    return found


def _compare(kubeconfig: str, clusters: int) -> dict[str, Any]:
    """Alternate between whole processes. kubectl always writes to a pipe, where it is fastest."""
    types = ",".join(f"{a.clusters[0].resource.plural}.{a.clusters[0].resource.group}" for a in applications())
    kubectl = [str(tool("kubectl")), f"--kubeconfig={kubeconfig}", "get", types, "-A", "-o", "json"]
    status = [*FROM_CHECKOUT, f"--kubeconfig={kubeconfig}", "status", "-A"]
    runs = {
        "kubectl_s": lambda: _output(kubectl),
        "piped_s": lambda: _output(status),
        "terminal_s": lambda: _terminal_output(status),
        "help_s": lambda: _output([*FROM_CHECKOUT, "--help"]),
    }
    first = {name: run() for name, run in runs.items()}  # also fills kubectl's discovery cache
    listed = [
        len(json.loads(first["kubectl_s"])["items"]),
        *(first[n].count(b"/cluster-") for n in ("piped_s", "terminal_s")),
    ]
    if min(listed) < clusters or b"Stale" in first["piped_s"]:
        raise RuntimeError(f"expected {clusters} clusters with a current status; the commands listed {listed}")
    times: dict[str, list[float]] = {name: [] for name in runs}
    for _ in range(ROUNDS):
        for name, run in runs.items():
            started = time.perf_counter()
            run()
            times[name].append(time.perf_counter() - started)
    medians = {name: statistics.median(seconds) for name, seconds in times.items()}
    return {
        "clusters": clusters,
        **{name: round(seconds, 2) for name, seconds in medians.items()},
        **{f"{form}_ratio": round(medians[f"{form}_s"] / medians["kubectl_s"], 2) for form in ("piped", "terminal")},
        "help_operator_modules": len(operator_modules("--help")),
    }


def _output(command: Sequence[str]) -> bytes:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout


def _terminal_output(command: Sequence[str]) -> bytes:
    screen, device = pty.openpty()
    termios.tcsetwinsize(device, TERMINAL_SIZE)
    variables = {name: text for name, text in os.environ.items() if name != "NO_COLOR"} | {"TERM": "xterm-256color"}
    chunks = []
    with subprocess.Popen(command, stdout=device, env=variables), open(screen, "rb", buffering=0) as reader:
        os.close(device)
        with suppress(OSError):  # Linux reports the end of the output as EIO
            while chunk := reader.read(1 << 16):
                chunks.append(chunk)
    return b"".join(chunks)
