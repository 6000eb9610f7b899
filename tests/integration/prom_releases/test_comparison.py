"""The comparison of replicas with real servers."""

import asyncio
import signal

import pytest

from deploy.local.builds import PROMETHEUS_VERSION
from prom_operator.server.comparison import observe_replicas
from prom_operator.server.comparison.losses import Scope
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Listener
from tests.support.ports import free_port
from tests.support.prom.exporter import Release, exporter, job

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first

OLD = "2.53.3"
UPGRADE = Scope(has_history=True, changes_version=True)
SILENT = {"record": "slo:fast", "expr": 'sum(latency_bucket{le="1"})'}
SOUND = [
    {"record": "slo:both", "expr": 'sum(rate(latency_bucket{le=~"1(\\\\.0)?"}[1m]))'},
    {"record": "slo:twice", "expr": "slo:both * 2"},
    {"record": "never", "expr": "sum(missing)"},
    {"record": "either", "expr": 'latency_bucket{le="1"} or latency_bucket{le="1.0"}'},
    {"record": "earlier", "expr": "up offset 5s"},
    {"alert": "Down", "expr": 'up == 0 or {__name__=~"pause_.+"} > 1'},
]


@pytest.fixture(autouse=True)
def short_margin(monkeypatch):
    """Prometheus applies its targets five seconds after the start."""
    monkeypatch.setattr(observe_replicas, "MARGIN_SECONDS", 10)


@pytest.fixture(scope="module")
def address():
    with exporter() as address:
        yield address


def api(port):
    return PodApi("127.0.0.1", Listener(port, tls=False))


def compare(new, old, scope=UPGRADE):
    return asyncio.run(observe_replicas.compare("new", api(new.port), [api(old.port)], scope, 0.5))


def test_a_silent_rule_is_found_while_it_still_has_a_result(address, tmp_path):
    config = {"scrape_configs": [job(address)]}
    with Release(OLD, tmp_path / "old", config, rules=[SILENT, *SOUND]) as old:
        with Release(OLD, tmp_path / "new", config, rules=[SILENT, *SOUND]) as previous:
            previous.await_result("slo:fast")
            previous.stop(signal.SIGTERM)
        with Release(PROMETHEUS_VERSION, tmp_path / "new", config, rules=[SILENT, *SOUND]) as new:
            result = compare(new, old)
            assert new.query(SILENT["expr"])
    assert result.losses == ('rule slo:fast in group g (no new samples of latency_bucket{le="1"})',)


@pytest.mark.parametrize("version", ["2.42.0", OLD])
def test_a_replica_that_has_only_just_started_catches_up(address, tmp_path, version):
    jobs = [job(address), job(f"127.0.0.1:{free_port()}", "gone"), job(address, "slow", scrape_interval="1h")]
    with Release(version, tmp_path / "old", {"scrape_configs": jobs}, rules=SOUND) as old:
        old.await_result("slo:twice")
        with Release(PROMETHEUS_VERSION, tmp_path / "new", {"scrape_configs": jobs}, rules=SOUND) as new:
            result = compare(new, old)
            assert new.query("slo:both")
    assert result.matches, result
    assert result.unchecked == ("some targets of job slow",)


def test_a_rule_that_fails_or_has_no_result_is_found(address, tmp_path):
    config = {"scrape_configs": [job(address)]}
    rules = [
        {"alert": "Large", "expr": "count(latency_bucket) > 100"},
        {
            "record": "renamed",
            "expr": 'label_replace(pause, "a", "b", "quantile", "1") and on (a) label_replace(up, "a", "b", "", "")',
        },
    ]
    with Release(OLD, tmp_path / "old", config, rules=rules) as old:
        old.await_result("renamed")
        with Release(PROMETHEUS_VERSION, tmp_path / "new", config, "--query.max-samples=9", rules=rules) as new:
            new.await_result("count_over_time(up[3s]) > 2")
            result = compare(new, old)
    assert result.losses == ("rule Large in group g (its evaluation fails)", "rule renamed in group g (no result)")


def test_an_agent_that_cannot_scrape_a_target_is_found(address, tmp_path):
    config = {"scrape_configs": [job(address), job(address, "blank", metrics_path="/blank")]}
    with Release(OLD, tmp_path / "old", config) as old:
        old.await_result("count(up == 1) == 2")
        with Release(PROMETHEUS_VERSION, tmp_path / "new", config, "--agent") as new:
            lost = compare(new, old, Scope(has_rules=False))
            excused = compare(new, old, Scope(has_rules=False, awaits_fallback=True))
    assert lost.losses == ("job blank (0 of 1 targets are up)",)
    assert excused.matches
    assert excused.unchecked == ("some targets of job blank",)
