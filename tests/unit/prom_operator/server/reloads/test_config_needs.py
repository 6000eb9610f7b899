"""A configuration is not loaded while the restart that it needs waits."""

import pytest

from common.sdk import timestamp
from tests.support.prom.deployed import CLOSED, SPECS, Deployed, condition
from tests.support.prom.observations import alertmanager_config, applied, config_text, rules, service_monitor
from tests.support.prom.operations import (
    accepted,
    disrupted,
    finish_jobs,
    finish_rollout,
    operations,
    start_rollout,
    start_snapshot,
)
from tests.unit.prom_operator.cli.test_forecast import predict
from tests.unit.prom_operator.server.operations.test_windows import RESTART, closed

PAGER = {"secrets": ["pager"]}
VOLUME = {
    "volumes": [{"name": "v", "csi": {"driver": "vault"}}],
    "volumeMounts": [{"name": "v", "mountPath": "/vault/"}],
}
VARIABLE = {"containers": [{"name": "config-reloader", "env": [{"name": "HOOK", "value": "a"}]}]}
TOKEN_MONITOR = service_monitor("m", [{"port": "web", "bearerTokenFile": "/etc/prometheus/secrets/pager/token"}])


def configure(world, receiver, more=""):
    text = f"route: {{receiver: r}}\nreceivers: [{{name: r, {receiver}}}]\n{more}"
    world.secret("alertmanager-x", alertmanager_yaml=text)


def assert_restarts_now(world, plan):
    """The operator may stop after it has recorded the edit as accepted."""
    assert (disrupted(world, plan), plan.provisional) == ([world.name], False)
    world.accept()
    assert disrupted(world, world.next_plan()) == [world.name]


@pytest.mark.parametrize(
    ("edit", "receiver", "more"),
    [
        (PAGER, "webhook_configs: [{url_file: /etc/alertmanager/secrets/pager/url}]", ""),
        (PAGER, "webhook_configs: [{url_file: ../secrets/pager/url}]", ""),
        (PAGER, "", "templates: ['/etc/alertmanager/secrets/*/*.tmpl']"),
        (VOLUME, "webhook_configs: [{url_file: /vault/url}]", ""),
        (VARIABLE, "webhook_configs: [{url: 'http://hook/$(HOOK)'}]", ""),
        ({"version": "v0.28.1"}, "msteamsv2_configs: [{webhook_url: 'http://hook/'}]", ""),
    ],
    ids=["secret", "relative", "glob", "volume", "variable", "version"],
)
def test_an_alertmanager_restarts_once_its_configuration_needs_the_edit(edit, receiver, more):
    world = closed("Alertmanager", version="v0.25.1" if "version" in edit else "v0.28.1")
    configure(world, "webhook_configs: [{url: 'http://hook/vault/url'}]")
    assert disrupted(world, world.edit(**edit)) == []
    configure(world, receiver, more)
    assert_restarts_now(world, world.next_plan())


def test_an_alertmanager_restarts_for_a_template_that_a_receiver_uses():
    world = closed("Alertmanager")
    world.put(alertmanager_config("base"))
    world.edit(alertmanagerConfiguration={"name": "base"})
    world.accept()
    world.config_map("texts", a_tmpl='{{ define "title" }}Alert{{ end }}')
    templates = [{"configMap": {"name": "texts", "key": "a.tmpl"}}]
    assert disrupted(world, world.edit(alertmanagerConfiguration={"name": "base", "templates": templates})) == []
    email = {"to": "a@example.com", "from": "b@example.com", "smarthost": "mail:25", "text": '{{ template "title" . }}'}
    world.put(alertmanager_config("base", {"receivers": [{"name": "us", "emailConfigs": [email]}]}))
    assert_restarts_now(world, world.next_plan())


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent"])
def test_a_monitor_gets_its_mount(kind):
    world = closed(kind)
    assert disrupted(world, world.edit(**PAGER)) == []
    world.put(TOKEN_MONITOR)
    assert_restarts_now(world, world.next_plan())


@pytest.mark.parametrize("kind", ["Prometheus", "ThanosRuler"])
def test_a_rule_gets_its_feature(kind):
    world = closed(kind, ruleSelector={})
    assert disrupted(world, world.edit(enableFeatures=["promql-experimental-functions"])) == []
    world.put(rules("r", {"record": "a", "expr": "mad_over_time(up[5m])"}))
    assert_restarts_now(world, world.next_plan())


def test_a_configuration_that_the_operator_does_not_read_gets_every_mount():
    world = closed(serviceMonitorSelector=None)
    assert disrupted(world, world.edit(**RESTART)) == []
    assert_restarts_now(world, world.edit(**PAGER))


def test_a_monitor_gets_its_scrape_class_while_the_restart_waits():
    world = closed()
    world.put(service_monitor("m", spec={"scrapeClass": "new"}))
    plan = world.edit(**RESTART, scrapeClasses=[{"name": "new"}])
    assert "serviceMonitor/default/m/0" in config_text(plan, "prometheus-x")
    assert (disrupted(world, plan), operations(plan)) == ([], {("Restart", "ClosedWindow")})


@pytest.mark.parametrize(("version", "continues"), [("v2.55.1", False), ("v3.5.0", True)])
def test_an_upgrade_outlasts_the_window_if_the_shared_configuration_is_for_the_new_version(version, continues):
    world = accepted(shards=2, version="v2.55.0")
    world.put(service_monitor("m", spec={"fallbackScrapeProtocol": "PrometheusText0.0.4"}))
    start_rollout(world, version=version)
    finish_rollout(world)
    assert bool(disrupted(world, world.annotate(CLOSED))) == continues


@pytest.mark.parametrize("recorded", [False, True])
def test_the_configuration_waits_with_its_mount_for_a_snapshot(recorded):
    world = accepted()
    jobs = start_snapshot(world)
    world.put(TOKEN_MONITOR)
    world.edit(**PAGER)
    if recorded:
        world.accept()
    plan = world.next_plan()
    assert (disrupted(world, plan), condition(plan, "Reconciled").reason) == ([], "ConfigurationWaits")
    assert "Secret" not in [manifest["kind"] for manifest in applied(plan)]
    finish_jobs(world, jobs)
    assert "pager/token" in config_text(world.next_plan(), "prometheus-x")


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("replicas", [1, 2])
def test_the_edit_that_replaces_a_deleted_secret_repairs_a_pending_pod(kind, replicas):
    world = closed(kind, replicas=replicas, volumes=[{"name": "s", "secret": {"secretName": "old"}}])
    assert disrupted(world, world.edit(volumes=[{"name": "s", "secret": {"secretName": "new"}}])) == []
    world.put({**world.pods[f"{world.name}-0"], "status": {"phase": "Pending"}})
    assert_restarts_now(world, world.next_plan())


@pytest.mark.parametrize(("scheduled", "seconds"), [("True", 601), ("False", 121)])
def test_an_edit_repairs_the_only_pod_once_it_has_been_pending_for_long(scheduled, seconds):
    world = closed(replicas=1)
    pod = world.pods["prometheus-x-0"]
    pod["metadata"]["creationTimestamp"] = timestamp(world.time)
    world.put({**pod, "status": {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": scheduled}]}})
    assert disrupted(world, world.edit(**RESTART)) == []
    world.time += seconds
    assert_restarts_now(world, world.next_plan())


def test_plan_says_why_the_edit_does_not_wait():
    result = predict(PAGER, TOKEN_MONITOR, prepare=Deployed.accept, annotate=CLOSED)
    assert len(result.restarts) == 2
    assert "window: the configuration uses /etc/prometheus/secrets/pager." in result.messages[-1]
