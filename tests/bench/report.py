"""The time of `triad report -A` against that of `kubectl get -o json` for the same resources."""

from __future__ import annotations

import asyncio
import json
import statistics
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import closing
from typing import Any

from common.cli.applications import applications
from common.cli.errors import GATE_MATCHED
from common.control.plan import Manifest
from common.kube.client import Client
from common.kube.objects import Object
from common.kube.resource import JOB, resource_of
from common.resources.class_record import ClassRecord, encode_record
from common.resources.crd import build_crds
from common.resources.register import register
from deploy.install.cluster import Cluster
from deploy.local.tools import tool
from tests.bench.command import KINDS, ROUNDS, limited
from tests.bench.environment import environment
from tests.bench.idle import until_quiet
from tests.support.cli import FROM_CHECKOUT, fleet
from tests.support.recoverability import ago, drill, schedule, span, stream

SNAPSHOTS_IN_STATUS = 20
TYPES = "etcdclusters.data.triad.dev,elasticsearchclusters.data.triad.dev,prometheuses,prometheussnapshots"
FORMATS = {"table": (), "json": ("-o", "json"), "html": ("-o", "html")}


async def measure(clusters: int) -> dict[str, Any]:
    """Run the benchmark and return its results."""
    async with environment("report") as place:
        await _populate(place.client, place.namespace, clusters)
        with closing(Cluster(place.kubeconfig)) as cluster:
            await until_quiet(cluster)
        figures = await asyncio.to_thread(_compare, place.kubeconfig, clusters)
        jobs, _ = await place.client.list_(JOB, place.namespace, Object)
        return figures | {"jobs": len(jobs)}


async def _populate(client: Client, namespace: str, clusters: int) -> None:
    for operator in (application.operator() for application in applications()):
        await register(client, build_crds((*operator.kinds, *operator.dependents)), operator.name)

    async def create(number: int) -> None:
        for manifest in _resources(number):
            name = manifest["metadata"]["name"]
            resource = resource_of(manifest)
            await client.create({**manifest, "metadata": {"name": name, "namespace": namespace}}, resource)
            await client.merge_patch(resource, namespace, name, {"status": manifest["status"]}, "status")

    await limited(map(create, range(clusters)))


def _resources(number: int) -> Iterator[Manifest]:
    """Yield a cluster whose class states its objectives, with a full list of snapshots, a gap and a drill."""
    kind = KINDS[number % len(KINDS)]
    reference = f"bench/cluster-{number}"
    now = time.time() + 120  # the backups of a Prometheus count only if they are younger than it is
    times = [ago(f"{hour}h", now) for hour in range(SNAPSHOTS_IN_STATUS)]
    snapshots = [{"key": f"{reference}/{moment}", "time": moment, "size": 123_456_789} for moment in times]
    stored = [schedule("0s", now=now, gaps=[span("3d", "2d", now)])]
    record = ClassRecord(name="gold", revision="1", defaults={"recoveryObjectives": fleet.OBJECTIVES})
    if kind == "prometheus":
        listed = [taken | {"samplesFrom": ago("15d", now), "samplesUntil": taken["time"]} for taken in snapshots]
        yield fleet.cluster(kind, reference, f"ClassRecorded=True Recorded {encode_record(record)}")
        yield fleet.prometheus_snapshot(reference, backupSchedules=stored, snapshots=listed)
        return
    status = {
        "class": {"name": "gold", "record": encode_record(record)},
        "backupSchedules": stored,
        "snapshots": [taken | {"schedule": "hourly"} for taken in snapshots],
        "drill": drill("9d" if number % 10 == 0 else "5h", now),
    }
    yield fleet.cluster(
        kind, reference, **status, **({"continuousBackup": [stream(now=now)]} if kind == "etcd" else {})
    )


def _compare(kubeconfig: str, clusters: int) -> dict[str, Any]:
    """Alternate between whole processes."""
    report = [*FROM_CHECKOUT, f"--kubeconfig={kubeconfig}", "report", "-A"]
    commands = {
        "kubectl": [str(tool("kubectl")), f"--kubeconfig={kubeconfig}", "get", TYPES, "-A", "-o", "json"],
        **{name: [*report, *flags] for name, flags in FORMATS.items()},
    }
    first = {name: _output(command) for name, command in commands.items()}  # also fills kubectl's discovery cache
    assessed = sum(entry["loss"] is not None for entry in json.loads(first["json"])["clusters"])
    if assessed < clusters or any(output.count(b"cluster-") < clusters for output in first.values()):
        raise RuntimeError(f"expected {clusters} clusters with backups in each output; the report has {assessed}")
    times: dict[str, list[float]] = {name: [] for name in commands}
    for _ in range(ROUNDS):
        for name, command in commands.items():
            started = time.perf_counter()
            _output(command)
            times[name].append(time.perf_counter() - started)
    medians = {name: statistics.median(seconds) for name, seconds in times.items()}
    return {
        "clusters": clusters,
        **{f"{name}_s": round(seconds, 2) for name, seconds in medians.items()},
        **{f"{name}_ratio": round(medians[name] / medians["kubectl"], 2) for name in FORMATS},
    }


def _output(command: Sequence[str]) -> bytes:
    done = subprocess.run(command, capture_output=True)
    if done.returncode not in (0, GATE_MATCHED):
        raise RuntimeError(done.stderr.decode())
    return done.stdout
