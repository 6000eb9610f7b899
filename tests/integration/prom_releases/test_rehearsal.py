"""The pod of a rehearsal's copy, and the queries of its fingerprint, with the real programs."""

import asyncio
import base64
import gzip
import json
import shutil

import pytest

from deploy.local.builds import PROMETHEUS_VERSION
from deploy.local.releases import OLDEST, binaries
from prom_operator.rehearsal.observation import ShardSamples
from prom_operator.rehearsal.observe_fingerprint import read_samples
from prom_operator.rehearsal.rules import server_error
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Listener, Unreachable
from tests.support.ports import free_port
from tests.support.prom.observations import applied, rules
from tests.support.prom.pod_checks import start_all, stateful_sets
from tests.support.prom.promtool import create_blocks
from tests.support.prom.rehearsal import Rehearsed
from tests.support.prom.sandbox import sandbox
from tests.support.servers import Process
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first

START = 1767225600
HOUR = 3600
TARGET = {"static_configs": [{"targets": ["localhost:9090"]}]}


def pod_with_unmanaged(config, folder):
    alert = rules("r", {"alert": "Always", "expr": "vector(1)"})
    objects = applied(Rehearsed(alert, serviceMonitorSelector=None, ruleSelector={}).start())
    data = {"prometheus.yaml.gz": base64.b64encode(gzip.compress(json.dumps(config).encode()))}
    secret = {"kind": "Secret", "metadata": {"name": "prometheus-p"}, "data": data}
    return sandbox(stateful_sets(objects)[0], [*objects, secret], folder)


def test_the_server_loads_the_rules_and_nothing_that_connects(tmp_path):
    job = {"job_name": "itself", "authorization": {"credentials_file": "/missing"}, **TARGET}
    with pod_with_unmanaged({"scrape_configs": [job], "alerting": {"alertmanagers": [TARGET]}}, tmp_path) as pod:
        start_all(pod)
        assert "localhost" not in pod.get("http://localhost:9090/api/v1/status/config")
        assert "Always" in pod.get("http://localhost:9090/api/v1/rules")


def test_promtool_stops_a_pod_whose_full_configuration_is_invalid(tmp_path):
    job = {"job_name": "old", "scrape_classic_histograms": True}
    with pod_with_unmanaged({"scrape_configs": [job]}, tmp_path) as pod:
        with pytest.raises(AssertionError):
            pod.initialize()
        assert "field scrape_classic_histograms not found" in server_error(pod.log("check-config"))


def read(version, data, shard):
    port = free_port()
    flags = ["--config.file=/dev/null", f"--storage.tsdb.path={data}", f"--web.listen-address=127.0.0.1:{port}"]

    def attempt():
        try:
            return asyncio.run(read_samples(PodApi("127.0.0.1", Listener(port, tls=False)), shard))
        except Unreachable:
            return None

    server = Process([str(binaries("prometheus", version) / "prometheus"), *flags], port, data.parent / "log")
    try:
        server.start()
        return eventually(attempt)
    finally:
        server.stop()


def test_both_major_versions_count_alike_and_a_lost_block_shows(tmp_path):
    """Each window has samples on both of its boundaries."""
    data = tmp_path / "data"
    create_blocks(data, (f"up 1 {time}" for time in range(START, START + 4 * HOUR, 60)))
    before = read(OLDEST["prometheus"], data, ShardSamples(shard=0, start=START, end=START + 3 * HOUR))
    assert read(PROMETHEUS_VERSION, data, before).samples == before.samples == {"up": 60}
    shutil.rmtree(min(data.glob("0*")))
    assert read(PROMETHEUS_VERSION, data, before).samples["up"] < 60
