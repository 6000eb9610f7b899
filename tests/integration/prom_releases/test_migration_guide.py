"""Each entry of the Prometheus 3.0 migration guide with both real releases: what changes, and what prevents it."""

import json
import re
import signal
import subprocess
import time
import urllib.error
import urllib.request

import pytest
import yaml

from deploy.local.builds import PROMETHEUS_VERSION
from deploy.local.releases import binaries
from prom_operator.diagnosis.upgrade.bounds import both_forms, normalized
from tests.support.prom.deployed import Deployed
from tests.support.prom.exporter import BOUNDS, Release, exporter, job
from tests.support.prom.observations import Cluster, parsed_config, prometheus, resource, rules

pytestmark = pytest.mark.timeout(1500)  # without a cache, the programs are built first

OLD = "2.53.3"
NEW = PROMETHEUS_VERSION
FORMER_FLAGS = (
    "promql-at-modifier,promql-negative-offset,new-service-discovery-manager,auto-gomemlimit,auto-gomaxprocs,"
    "remote-write-receiver,otlp-write-receiver,native-histograms"
)


@pytest.fixture(scope="module")
def address():
    with exporter() as address:
        yield address


@pytest.fixture(scope="module")
def releases(address, tmp_path_factory):
    """Both releases with the same configuration."""

    def keeping(name, regex):
        return job(address, name, metric_relabel_configs=[{"source_labels": ["le"], "regex": regex, "action": "keep"}])

    # The proxy keeps the request for a target without a port on the exporter.
    jobs = [
        job(address),
        job(address, "blank", metrics_path="/blank"),
        job("localhost", "portless", proxy_url=f"http://{address}"),
        job("localhost:80", "port", proxy_url=f"http://{address}"),
        keeping("integer", "1"),
        keeping("both", both_forms("1")),
    ]
    config = {
        "global": {"external_labels": {"price": "$dollar", "pod": "$(POD)"}},
        "scrape_configs": jobs,
        "remote_write": [{"url": f"http://{address}/write", "write_relabel_configs": [{"action": "drop"}]}],
    }
    folder = tmp_path_factory.mktemp("releases")
    flag = f"--enable-feature={FORMER_FLAGS}"
    with Release(OLD, folder / "old", config, flag) as old, Release(NEW, folder / "new", config, flag) as new:
        for server in (old, new):
            server.await_result(f"count(count_over_time(up[1m]) > 3) == {len(jobs)}")
        yield old, new


def results(releases, expression, **parameters):
    return [bool(server.query(expression, **parameters)) for server in releases]


def loaded(server):
    return yaml.safe_load(server.get("status/config")["yaml"])


def hold_message(*manifests, **spec):
    """Return why the operator holds the upgrade, or an empty string."""
    world = Deployed(version=f"v{OLD}", ruleSelector={}, scrapeConfigSelector={}, **spec)
    world.accept()
    for manifest in manifests:
        world.put(manifest)
    plan = world.edit(version=f"v{NEW}")
    return plan.reasons[0].message if plan.rejects_spec else ""


def test_bounds_are_rewritten_as_the_operator_predicts(releases):
    old, new = ({labels["le"] for labels in server.query('latency_bucket{job="app"}')} for server in releases)
    assert old == set(BOUNDS)
    assert new == set(map(normalized, BOUNDS)) != old


@pytest.mark.parametrize(
    "selector",
    [
        *(f'latency_bucket{{le="{bound}"}}' for bound in BOUNDS),
        'pause{quantile="1"}',
        'latency_bucket{le=~"1|30"}',
        'latency_bucket{le=~"1(\\\\.0)?"}',
        'latency_bucket{le=~"1|1.0"}',
        'latency_bucket{le=~".+"}',
    ],
)
def test_exactly_the_rules_that_fall_silent_hold_the_upgrade_and_the_edit_works_on_both(releases, selector):
    message = hold_message(rules("r", {"record": "r", "expr": selector}))
    assert results(releases, selector) == [True, not message]
    if message:
        edit = re.search(r'(?:Write|as in) (\w+=~".*?")', message)[1]
        fixed = f"{selector.partition('{')[0]}{{{edit}}}"
        assert results(releases, fixed) == [True, True]
        assert not hold_message(rules("r", {"record": "r", "expr": fixed}))


def test_a_relabeling_needs_both_forms_of_a_bound(releases):
    assert results(releases, 'latency_bucket{job="integer"}') == [True, False]
    assert results(releases, 'latency_bucket{job="both"}') == [True, True]


def test_a_subquery_as_long_as_its_step_has_no_rate(releases):
    aligned = int(time.time())
    assert results(releases, "rate(up[1s:1s])", time=aligned) == [True, False]
    assert "Write [2s:1s]" in hold_message(rules("r", {"record": "r", "expr": "rate(up[1s:1s])"}))
    assert results(releases, "rate(up[2s:1s])", time=aligned) == [True, True]


def test_holt_winters_is_gone(releases):
    expression = "holt_winters(up[1m], 0.5, 0.5)"
    assert releases[0].query(expression)
    with pytest.raises(urllib.error.HTTPError, match="400") as rejected:
        releases[1].query(expression)
    rejected.value.close()
    assert "double_exponential_smoothing" in hold_message(rules("r", {"record": "r", "expr": expression}))


def test_a_dot_matches_a_newline(releases):
    assert results(releases, 'note{text=~"a.b"}') == [False, True]


def test_a_target_without_a_port_gets_another_instance(releases):
    assert results(releases, 'up{job="portless", instance="localhost:80"}') == [True, False]
    assert results(releases, 'up{job="port", instance="localhost:80"}') == [True, True]


def test_external_labels_are_expanded(releases, tmp_path):
    old, new = (loaded(server)["global"]["external_labels"] for server in releases)
    assert (old["price"], new.get("price", "")) == ("$dollar", "")
    assert old["pod"] == new["pod"] == "$(POD)"
    config = {"global": {"external_labels": {"price": "$$dollar"}}}
    for version in (OLD, NEW):
        with Release(version, tmp_path / version, config, "--enable-feature=expand-external-labels") as server:
            assert loaded(server)["global"]["external_labels"] == {"price": "$dollar"}


def receives(server, path):
    try:
        urllib.request.urlopen(f"{server.url}/api/v1/{path}", b"", timeout=20).close()
    except urllib.error.HTTPError as error:
        with error:
            return error.code != 404
    return True


@pytest.mark.parametrize("path", ["write", "otlp/v1/metrics"])
def test_the_feature_flags_no_longer_enable_the_receivers(releases, path):
    assert [receives(server, path) for server in releases] == [True, False]


def test_the_feature_flag_no_longer_asks_for_native_histograms(releases):
    old, new = (loaded(server) for server in releases)
    assert "PrometheusProto" in old["global"]["scrape_protocols"]
    assert "PrometheusProto" not in new["scrape_configs"][0]["scrape_protocols"]


@pytest.mark.parametrize(
    "flag", ["alertmanager.timeout=10s", "storage.tsdb.retention=1d", "storage.tsdb.allow-overlapping-blocks"]
)
def test_a_removed_flag_holds_the_upgrade(flag):
    def is_unknown(version):
        command = [binaries("prometheus", version) / "prometheus", f"--{flag}", "--config.file=/nonexistent"]
        return "unknown long flag" in subprocess.run(command, capture_output=True, text=True, timeout=60).stderr

    name, _, value = flag.partition("=")
    assert [is_unknown(OLD), is_unknown(NEW)] == [False, True]
    assert name in hold_message(additionalArgs=[{"name": name, "value": value}])


def test_the_defaults_change(releases):
    assert results(releases, 'up{job="blank"} == 1') == [True, False]
    assert results(releases, 'http_requests{job="app"}') == [True, False]
    assert [loaded(server)["remote_write"][0]["enable_http2"] for server in releases] == [True, False]


def test_an_upgraded_server_keeps_the_defaults(address, tmp_path):
    """This also covers what the operator translates: the Alertmanager API and the name of the classic histograms."""
    spec = {"staticConfigs": [{"targets": [address]}], "metricsPath": "/blank", "scrapeClassicHistograms": True}
    monitor = resource("ScrapeConfig", "s", spec) | {"apiVersion": "monitoring.coreos.com/v1alpha1"}
    server = prometheus(
        version=f"v{NEW}",
        scrapeConfigSelector={},
        additionalScrapeConfigs={"name": "jobs", "key": "yaml"},
        remoteWrite=[{"url": f"http://{address}/write", "writeRelabelConfigs": [{"action": "drop"}]}],
        alerting={"alertmanagers": [{"name": "a", "port": "web", "apiVersion": "v1"}]},
    )
    server["metadata"]["annotations"] = {"triad.dev/keep-v2-defaults": "true"}
    cluster = Cluster(server, monitor)
    cluster.secret("jobs", yaml=json.dumps([job(address, metrics_path="/blank")]))
    config = parsed_config(cluster.plan())
    del config["alerting"]["alertmanagers"][0]["kubernetes_sd_configs"]
    text = json.dumps(config).replace("$(SHARD)", "0")
    with Release(NEW, tmp_path, json.loads(text)) as upgraded:
        upgraded.await_result("count(http_requests) == 2")
        running = loaded(upgraded)
    assert running["remote_write"][0]["enable_http2"] is True
    assert running["scrape_configs"][0]["always_scrape_classic_histograms"] is True
    assert running["alerting"]["alertmanagers"][0]["api_version"] == "v2"


def test_the_pod_of_a_stopped_upgrade_can_go_back_with_its_samples(address, tmp_path):
    config = {"scrape_configs": [job(address)]}
    with Release(NEW, tmp_path, config, "--web.enable-admin-api") as new:
        new.await_result("count_over_time(up[1m]) > 2")
        until = time.time() - 1
        written = new.get("query", query="up[1h]", time=until)["result"]
        with urllib.request.urlopen(f"{new.url}/api/v1/admin/tsdb/snapshot", b"", timeout=20) as answer:
            snapshot = tmp_path / "data/snapshots" / json.load(answer)["data"]["name"]
        new.stop(signal.SIGTERM)
    (tmp_path / "blocks").mkdir()
    snapshot.rename(tmp_path / "blocks/data")
    for folder in (tmp_path, tmp_path / "blocks"):  # the write-ahead log, and a block
        with Release(OLD, folder, {}) as old:
            assert old.get("query", query="up[1h]", time=until)["result"] == written
