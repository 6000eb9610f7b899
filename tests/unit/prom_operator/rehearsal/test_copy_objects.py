"""The operator's own rules keep the copy of a rehearsal harmless."""

import base64

import pytest
import yaml

from common.kube.resource import SERVICE
from common.workload.pod_template import find_container
from prom_operator.restore.observation import CreateClaim
from prom_operator.server.calls import WriteBindingStatus
from tests.support.prom.deployed import actions
from tests.support.prom.observations import applied, find_applied, parsed_config, prometheus, rules, service_monitor
from tests.support.prom.rehearsal import COPY, Rehearsed, pod_of

CONNECTED = {
    "ruleSelector": {},
    "remoteWrite": [{"url": "http://write.invalid"}],
    "remoteRead": [{"url": "http://read.invalid"}],
    "alerting": {"alertmanagers": [{"name": "main", "port": "web"}]},
    "tracingConfig": {"endpoint": "traces.invalid:4317"},
}


def test_only_promtool_gets_the_sections_that_connect():
    plan = Rehearsed(service_monitor(), **CONNECTED).start()
    data = find_applied(plan, "Secret", f"prometheus-{COPY}-offline")["data"]
    loaded = yaml.safe_load(base64.b64decode(data["prometheus.yaml"]))
    assert {section for section in loaded if loaded[section]} == {"global", "rule_files", "storage"}
    full = parsed_config(plan, COPY)
    assert all(full[section] for section in ("scrape_configs", "alerting", "remote_write", "remote_read", "tracing"))


@pytest.mark.parametrize("own", [["--config.file=/own.yaml"], ["--config.file", "/own.yaml"], []])
def test_replaced_arguments_cannot_name_another_configuration(own):
    plan = Rehearsed(containers=[{"name": "prometheus", "args": [*own, "--log.level=warn"]}]).start()
    offline = "--config.file=/etc/prometheus/offline_config/prometheus.yaml"
    assert find_container(pod_of(plan), "prometheus")["args"] == [offline, "--log.level=warn"]


def test_an_edit_of_the_configuration_is_checked_in_a_new_pod():
    cluster = Rehearsed()
    before = pod_of(cluster.start())
    cluster.copy({"scrapeInterval": "1m"})
    assert pod_of(cluster.plan(COPY)) != before


@pytest.mark.parametrize("service_name", [None, "custom"])
def test_the_copy_writes_only_its_own_objects(service_name):
    cluster = Rehearsed(rules("bad", {"alert": "A", "expr": "("}), ruleSelector={}, serviceName=service_name)
    plan = cluster.start()
    assert all(COPY in manifest["metadata"]["name"] for manifest in applied(plan))
    assert actions(cluster.plan(), WriteBindingStatus)
    assert not actions(plan, WriteBindingStatus)


def test_the_copy_neither_joins_nor_owns_nor_maintains_the_shared_service():
    cluster = Rehearsed(prometheus("z"), podMetadata={"labels": {"app.kubernetes.io/name": "prometheus"}})
    labels = pod_of(cluster.start())["metadata"]["labels"]
    service = find_applied(cluster.settle(), "Service", "prometheus-operated")
    assert not service["spec"]["selector"].items() <= labels.items()
    assert [owner["name"] for owner in service["metadata"]["ownerReferences"]] == ["p", "z"]
    deleted = cluster.world.store(SERVICE).get("default", "prometheus-operated")
    assert [key.name for key in cluster.operator.affected(SERVICE, deleted, None, cluster.world)] == ["p", "z"]


@pytest.mark.parametrize("phase", ["Pending", "Restoring", "Failed"])
def test_the_copy_never_starts_empty(phase):
    cluster = Rehearsed()
    cluster.restore(phase=phase)
    assert not applied(cluster.plan(COPY))


def test_the_restore_holds_no_snapshot_and_its_pvcs_go_with_the_copy():
    cluster = Rehearsed()
    plan = cluster.plan(cluster.restore(), kind="PrometheusRestore")
    (job,) = applied(plan)
    assert {"--no-hold", "--owner-uid=uid-p"} <= set(find_container(job["spec"]["template"], "restore")["args"])
    (call,) = actions(plan, CreateClaim)
    assert [owner["name"] for owner in call.claim["metadata"]["ownerReferences"]] == [COPY]
