"""`triad doctor` says why no Prometheus watches a cluster, and its remedies work. No pod runs."""

import re

import pytest
import yaml

from tests.integration.prom.conftest import Process
from tests.support.cli import Triad, samples, user_kubeconfig
from tests.support.cli.monitoring import RELEASE, SERVER, V1, installed, manifest
from tests.support.cli.reports import results


@pytest.fixture(scope="module")
def stack(kubeconfig, cluster, tmp_path_factory):
    with installed(kubeconfig) as stack:
        log = tmp_path_factory.mktemp("operator") / "log"
        operator = Process(log, f"--kubeconfig={kubeconfig}", f"--namespace={stack.team},{stack.system}")
        try:
            cluster.apply(samples.manifest("es", name="search"), stack.team)
            stack.start_prometheus()
            stack.run_remedies(stack.warnings("does not select"))
            yield stack
        finally:
            operator.stop()


@pytest.fixture(autouse=True)
def watched_before(stack):
    stack.until_watched()


def test_only_who_can_read_everything_gets_an_ok(stack, kubeconfig, cluster, tmp_path):
    found = results(Triad(kubeconfig), "-n", stack.team, "search", "--no-jobs")
    assert found["Monitoring"].startswith(f"ok: es/search: Prometheus {stack.team}/main has")

    tenant = user_kubeconfig(cluster, stack.team, tmp_path / "tenant", "view")
    assert [finding.result for finding in stack.findings(kubeconfig=tenant)] == ["not checked"]
    viewer = {"kind": "ServiceAccount", "name": "user-view", "namespace": stack.team}
    cluster.apply(stack.binding | {"subjects": [*stack.binding["subjects"], viewer]})
    (finding,) = stack.findings(kubeconfig=tenant)
    assert finding.result == "not checked"


def test_enforced_label_is_reported_with_the_entries_that_exempt_triad(stack):
    stack.edit(enforcedNamespaceLabel="namespace")
    found = stack.warnings("enforcedNamespaceLabel")
    entries = [yaml.safe_load(re.search(r"\{.*\}", finding.remedy)[0]) for finding in found]
    assert [entry["resource"] for entry in entries] == ["podmonitors", "prometheusrules"]
    stack.edit(excludedFromEnforcement=entries)
    stack.until_watched()
    stack.edit(enforcedNamespaceLabel=None, excludedFromEnforcement=None)


@pytest.mark.parametrize(
    ("field", "value", "message"),
    [
        ("podMonitorNamespaceSelector", None, "selects no PodMonitor in namespace"),
        ("ruleSelector", {"matchLabels": {"release": "other"}}, "does not select PrometheusRule"),
        ("overrideHonorLabels", True, "the namespace of the operator"),
        ("ignoreNamespaceSelectors", True, "/prometheus out of namespace"),
        ("alerting", None, "sends alerts to no Alertmanager"),
        ("alerting", {"alertmanagers": [{"name": "alerts", "port": "http"}]}, "no ready endpoint with port http"),
    ],
)
def test_setting_that_silences_the_alerts(stack, field, value, message):
    stack.edit(**{field: value})
    assert stack.warnings(message)
    stack.edit(**{field: SERVER.get(field)})


def test_namespace_gets_the_label_that_is_selected(stack):
    stack.edit(ruleNamespaceSelector={"matchLabels": {"rules": "shared"}})
    stack.run_remedies(stack.warnings("selects no PrometheusRule"))
    stack.until_watched()


def test_prometheus_that_is_down_or_may_not_discover(stack, cluster):
    stack.set_ready(False)
    cluster.delete_manifest(stack.binding, stack.team)
    assert stack.warnings("has no ready pod")
    assert stack.warnings(f"may not list/watch pods in namespace {stack.system}")
    stack.set_ready(True)
    cluster.apply(stack.binding)


def test_monitor_that_is_skipped_or_scrapes_another_port_does_not_count(stack, cluster):
    def scrape(**endpoint):
        spec = {"podMetricsEndpoints": [{"port": "metrics", "honorLabels": True, **endpoint}]}
        cluster.patch(V1, "PodMonitor", stack.system, "es-operator", {"spec": spec})

    scrape(port="envoy")
    assert stack.warnings(f"es/search: No monitor scrapes Deployment {stack.system}/es-operator")
    scrape(bearerTokenSecret={"name": "absent", "key": "token"})
    assert stack.warnings("es-operator, but its configuration lacks it")
    scrape()


def test_service_monitor_can_replace_a_shipped_pod_monitor(stack, cluster):
    cluster.delete(V1, "PodMonitor", stack.system, "prometheus")
    assert stack.warnings("No monitor scrapes StatefulSet")
    spec = {"selector": {"matchLabels": {"operated-prometheus": "true"}}, "endpoints": [{"port": "web"}]}
    cluster.apply(manifest(V1, "ServiceMonitor", "own", spec=spec), stack.team)
    stack.edit(serviceMonitorSelector={})
    stack.until_watched()


def test_generated_monitor_is_labelled_through_its_cluster(stack, cluster):
    cluster.apply(samples.manifest("etcd"), stack.team)
    assert stack.warnings("etcd/db: Its PodMonitor does not exist")
    labels = {
        "app.kubernetes.io/managed-by": "etcd-operator",
        "app.kubernetes.io/instance": "db",
        "triad.dev/kind": "EtcdCluster.data.triad.dev",
    }
    spec = {"selector": {"matchLabels": labels}, "podMetricsEndpoints": [{"port": "metrics"}]}
    cluster.apply(manifest(V1, "PodMonitor", "db", labels, spec=spec), stack.team)
    own, *shipped = stack.warnings("does not select", "db")
    assert f"`kubectl -n {stack.team} label etcdclusters.data.triad.dev db release=stack`" in own.remedy
    stack.run_remedies(shipped)
    cluster.apply(manifest(V1, "PodMonitor", "db", labels | RELEASE, spec=spec), stack.team)
    stack.until_watched()
