"""Upgrades of real Prometheus servers from 2.42 to the default version and back, without downtime or lost samples."""

from __future__ import annotations

import itertools
import time

import pytest

from deploy.install.cluster import pod_is_ready
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from deploy.local.builds import PROMETHEUS_VERSION
from tests.e2e.prom.conftest import Server
from tests.e2e.prom.test_prom import ITSELF, STORAGE, up

UPGRADE_PATH = ("2.42.0", "2.53.3", "3.5.0", PROMETHEUS_VERSION)
BETWEEN = "2.55.1"  # older releases are not guaranteed to read data written by 3.x
REPLICAS = ("prometheus-p-0", "prometheus-p-1")
BLOCK_WITHIN = 300  # seconds; a one-minute block is cut after 90 s, and compaction runs every minute
ROLLED_WITHIN = 240  # seconds
SETTLED = 10  # seconds; a new server is ready up to 5 s before it discovers its targets
MAX_GAP_SECONDS = 3.0  # seconds between two scrapes at a one-second interval, on a busy machine
SINCE = {"keep_dropped_targets": "2.47", "scrape_protocols": "2.49", "metric_name_validation_scheme": "3.0"}
"""The release that introduced each setting. Older releases reject a configuration that contains it."""

pytestmark = pytest.mark.long


@pytest.fixture(scope="module", autouse=True)
def every_release(kubeconfig: str) -> None:
    """Load the releases. Every local cluster already has the last one."""
    make_images(kubeconfig, *(f"prometheus-{version}" for version in (*UPGRADE_PATH[:-1], BETWEEN)))


def numbers(version: str) -> tuple[int, ...]:
    return tuple(map(int, version.split(".")))


def moment() -> float:
    """Return a time up to which all samples are stored. A sample is stamped when its scrape starts."""
    now = time.time()
    time.sleep(MAX_GAP_SECONDS)
    return now


def history(server: Server, pod: str, until: float) -> dict[str, list[list[object]]]:
    """Every sample of `up` that a replica has up to a time, by series."""
    found = server.ask("/api/v1/query", pod, query="up[1h]", time=str(until))["result"]
    return {str(sorted(item["metric"].items())): item["values"] for item in found}


def longest_gap(*replicas: dict[str, list[list[object]]]) -> float:
    """Return the longest time in seconds during which no replica has a sample."""
    times = sorted({float(str(at)) for item in replicas for values in item.values() for at, _ in values})
    return max(after - before for before, after in itertools.pairwise(times))


def go_to(server: Server, version: str) -> dict[str, float]:
    """Change the version, check that one replica restarts at a time, and return each one's downtime in seconds."""
    pods = server.pods()
    before, names = ({p["metadata"][what] for p in pods} for what in ("uid", "name"))
    away = dict.fromkeys(sorted(names), 0.0)
    last = time.monotonic()
    server.edit(version=f"v{version}")

    def gone() -> State:
        nonlocal last
        pods = server.pods()
        ready = {p["metadata"]["name"] for p in pods if pod_is_ready(p)}
        assert ready or len(names) == 1, "both replicas are down at once"
        now = time.monotonic()
        for name in names - ready:
            away[name] += now - last
        last = now
        recreated = before.isdisjoint(p["metadata"]["uid"] for p in pods)
        return State(recreated and ready == names, f"{sorted(ready)} ready")

    eventually(gone, ROLLED_WITHIN, f"Prometheus {version}")
    server.wait(len(names))  # also waits for the minimum ready time
    return away


def running_version(server: Server, pod: str) -> str:
    """Return a replica's version without build metadata, such as the +ds1 of Debian's build."""
    return server.ask("/api/v1/status/buildinfo", pod)["version"].partition("+")[0]


def runs(server: Server, version: str) -> None:
    """Check that each replica runs this version and has loaded every setting that the version supports."""
    for pod in (p["metadata"]["name"] for p in server.pods()):
        assert running_version(server, pod) == version
        assert server.ask("/api/v1/status/runtimeinfo", pod)["reloadConfigSuccess"] is True
        result = server.configuration(pod)
        known = {setting for setting, since in SINCE.items() if numbers(version) >= numbers(since)}
        assert {setting for setting in SINCE if f"{setting}:" in result} == known


def test_upgrade_path_loses_no_sample(server: Server) -> None:
    server.create(
        replicas=2, version=f"v{UPGRADE_PATH[0]}", storage=STORAGE, minReadySeconds=SETTLED,
        keepDroppedTargets=5, nameValidationScheme="UTF8",
        scrapeProtocols=["OpenMetricsText1.0.0", "PrometheusText0.0.4"],
    )  # fmt: skip
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait(2)
    runs(server, UPGRADE_PATH[0])
    for pod in REPLICAS:
        eventually(lambda pod=pod: up(server, f"podMonitor/{server.namespace}/itself/0", 2, pod), 60)
    away = dict.fromkeys(REPLICAS, 0.0)
    for version in UPGRADE_PATH[1:]:
        now = moment()
        before = {pod: history(server, pod, now) for pod in REPLICAS}
        for pod, seconds in go_to(server, version).items():
            away[pod] = max(away[pod], seconds)
        runs(server, version)
        assert {pod: history(server, pod, now) for pod in REPLICAS} == before
    whole = {pod: history(server, pod, time.time()) for pod in REPLICAS}
    alone = {pod: longest_gap(item) for pod, item in whole.items()}
    together = longest_gap(*whole.values())
    print(f"longest time without a sample: {together:.1f} s; per replica: {alone}; downtime: {away}")
    assert together < MAX_GAP_SECONDS
    assert all(alone[pod] < away[pod] + SETTLED for pod in REPLICAS)


def test_downgrade_from_3_requires_the_intermediate_version_and_loses_no_sample(server: Server) -> None:
    short = [{"name": f"storage.tsdb.{which}-block-duration", "value": "1m"} for which in ("min", "max")]
    server.create(version=f"v{UPGRADE_PATH[-1]}", storage=STORAGE, additionalArgs=short)
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait()
    blocks = "prometheus_tsdb_blocks_loaded > 0"
    eventually(lambda: State(bool(server.query(blocks)), "no block yet"), BLOCK_WITHIN, "a block of 3.x")
    pod = server.pods()[0]["metadata"]
    now = moment()
    before = history(server, pod["name"], now)
    server.edit(version=f"v{UPGRADE_PATH[1]}")

    def refused() -> State:
        conditions = {c["type"]: c for c in server.resource()["status"]["conditions"]}
        found = conditions["Accepted"]
        desired = found["reason"] == "DowngradeNotPossible" and "downgrade to 2.55.0 first" in found["message"]
        return State(desired, str(found))

    eventually(refused, 60)
    assert server.pods()[0]["metadata"]["uid"] == pod["uid"]
    for version in (BETWEEN, UPGRADE_PATH[1]):
        go_to(server, version)
        assert running_version(server, pod["name"]) == version
        assert history(server, pod["name"], now) == before
