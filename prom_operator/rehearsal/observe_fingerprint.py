"""Reads what a copy has of the data and of the configuration."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable, Iterator, Sequence
from itertools import groupby

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk import POD, CustomResource, JsonDict, JsonMapping, Key, Reason, World
from common.sdk.control import resource_key
from common.sdk.resources import epoch
from common.sdk.workload import to_unstructured
from prom_operator.api.v1_restore import RestoredSamples
from prom_operator.client.replica import UNREACHABLE
from prom_operator.prometheus.files import build_files
from prom_operator.prometheus.observation import Observation
from prom_operator.rehearsal.objects import PORT, hidden_by, serves_tls
from prom_operator.rehearsal.observation import Fingerprint, ShardSamples
from prom_operator.rehearsal.observe import restore_status
from prom_operator.server.names import COPY
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Listener, Unreachable
from prom_operator.server.workload.pod import route_prefix

MAX_METRICS = 10
MAX_WINDOWS = 12
WINDOW_SECONDS = 300

ObserveServer = Callable[[Key, CustomResource, World], Awaitable[Observation]]


class _BuildInfo(Struct):
    version: str


class _Series(Struct):
    values: list[tuple[float, int]]


class _Matrix(Struct):
    result: list[_Series]


async def fingerprint(
    observe: ObserveServer, copy: CustomResource, before: JsonMapping | None, world: World
) -> JsonDict | Reason:
    """Return a Fingerprint in plain values. After the edit, this repeats the queries from `before`."""
    observed = await observe(resource_key(copy), copy, world)
    if observed.unread:
        return Reason("Pending", "Waiting for the operator to read the copy's Secrets and ConfigMaps")
    found = Fingerprint(version=copy.spec.version, hidden_by=hidden_by(copy.spec), skipped=_skipped(observed))
    ranges = msgspec.convert(before, Fingerprint).shards if before else _time_ranges(restore_status(copy, world).parts)
    shards = []
    for shard in () if found.hidden_by else ranges:
        pod = f"{COPY.stateful_set(copy.metadata.name, shard.shard)}-0"
        try:
            shards.append(await read_samples(_server(pod, copy, world), shard))
        except Unreachable as error:
            return Reason(UNREACHABLE, f"The operator cannot query pod {pod}: {error}")
    return dict(to_unstructured(replace(found, shards=tuple(shards))))


def _skipped(observed: Observation) -> dict[str, str]:
    """The operator skips what it knows a version to reject, so neither promtool nor the server would report it."""
    files = build_files(observed)
    skipped = {str(item.ref): item.message for item in files.skipped}
    errors = (finding for finding in files.findings if finding.error)
    for field, findings in groupby(errors, key=lambda finding: finding.field):  # a message can name the version
        skipped |= {f"{field}, error {n}": finding.message for n, finding in enumerate(findings, start=1)}
    return skipped


def _time_ranges(parts: Sequence[RestoredSamples]) -> Iterator[ShardSamples]:
    for shard in sorted({part.shard for part in parts}):
        start = min(epoch(part.samples_from) for part in parts if part.shard == shard)
        end = max(epoch(part.samples_until) for part in parts if part.shard == shard)
        yield ShardSamples(shard=shard, start=int(start), end=int(end) + 1)  # the status rounds down


def _server(name: str, copy: CustomResource, world: World) -> PodApi:
    pod = world.store(POD).get(copy.metadata.namespace, name)
    if pod is None or not pod.ready:
        raise Unreachable("it is not ready")
    return PodApi(pod.status.pod_ip, Listener(PORT, serves_tls(copy.spec)), route_prefix(copy.spec))


async def read_samples(server: PodApi, shard: ShardSamples) -> ShardSamples:
    """Query the time range of `shard`, for the metrics that it has counted before, if any. Raises Unreachable."""
    version = (await server.get("status/buildinfo", _BuildInfo)).version
    names = await server.get("label/__name__/values", list[str], start=shard.start, end=shard.end)
    chosen = list(shard.samples) or names[::-1][:: len(names) // MAX_METRICS + 1]
    # In Prometheus 2, a range includes its start. Source: "Prometheus 3.0 migration guide".
    window_ms = WINDOW_SECONDS * 1000 - (1 if version.startswith("2.") else 0)
    step = max(WINDOW_SECONDS, (shard.end - shard.start) // MAX_WINDOWS)
    start = shard.end - (MAX_WINDOWS - 1) * step
    samples = {}
    for name in chosen:
        query = f"sum(count_over_time({{__name__={json.dumps(name, ensure_ascii=False)}}}[{window_ms}ms]))"
        matrix = await server.get("query_range", _Matrix, query=query, start=start, end=shard.end, step=step)
        samples[name] = sum(count for series in matrix.result for _, count in series.values)
    return replace(shard, version=version, metrics=len(names), samples=samples)
