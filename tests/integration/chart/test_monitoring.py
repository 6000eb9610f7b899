"""The chart's alerts and PodMonitors arrive, follow upgrades and leave, whoever creates them."""

import pytest

from tests.integration.chart.commands import CHART, NO_MONITORING, environment_of, helm

API = "monitoring.coreos.com/v1"
RULES = {f"triad-{name}" for name in ("etcd", "elasticsearch", "prometheus", "operators", "resources")}
MONITORS = {"etcd-operator", "es-operator", "prom-operator", "prometheus", "alertmanager", "elasticsearch-exporter"}
OWN_MONITOR = {
    "apiVersion": API,
    "kind": "PodMonitor",
    "metadata": {"name": "prometheus"},
    "spec": {"selector": {}, "podMetricsEndpoints": [{"port": "own"}]},
}


def names(release, kind, selector=""):
    return {found["metadata"]["name"] for found in release.cluster.list_(API, kind, release.namespace, selector)}


def await_objects(release, rules, monitors, selector=""):
    release.eventually(lambda: names(release, "PrometheusRule", selector) == rules)
    release.eventually(lambda: names(release, "PodMonitor", selector) == monitors)


def restart(release):
    release.stop()
    release.start("prom-operator")


@pytest.fixture
def without_crds(release):
    crds = ("podmonitors.monitoring.coreos.com", "prometheusrules.monitoring.coreos.com")
    release.kubectl("delete", "--ignore-not-found", "crds", *crds)
    release.eventually(lambda: set(crds).isdisjoint(release.kubectl("api-resources", "-o=name").split()))


@pytest.mark.usefixtures("without_crds")
@pytest.mark.parametrize("major", [3, 4])
def test_a_first_installation_gets_them_and_upgrades_change_them(release, major):
    release.install(major=major)
    release.start("prom-operator")
    await_objects(release, RULES, MONITORS)

    release.install(major=major, monitoring={"labels": {"release": "stack"}}, etcd={"enabled": False})
    restart(release)
    await_objects(release, RULES - {"triad-etcd"}, MONITORS - {"etcd-operator"}, "release=stack")
    assert "triad-etcd" not in names(release, "PrometheusRule")
    assert "Cannot install" not in release.logs()

    release.install(major=major, monitoring=NO_MONITORING)
    await_objects(release, set(), set())


def test_helm_creates_them_where_it_can_and_leaves_the_users_own_alone(release):
    release.install(monitoring=NO_MONITORING)
    release.start("prom-operator")
    own = release.cluster.apply(OWN_MONITOR, release.namespace)
    release.stop()
    release.install()
    assert (names(release, "PrometheusRule"), names(release, "PodMonitor")) == (RULES, MONITORS)

    release.start("prom-operator")
    release.uninstall()
    await_objects(release, set(), {"prometheus"})
    assert release.cluster.get(API, "PodMonitor", release.namespace, "prometheus") == own


def test_they_get_the_label_that_kube_prometheus_stack_selects(release):
    release.install(monitoring=NO_MONITORING)
    release.start("prom-operator")
    release.stop()
    servers = {
        "stack": {"podMonitorSelector": {"matchLabels": {"release": "stack"}}, "podMonitorNamespaceSelector": {}},
        "team": {"podMonitorSelector": {"matchLabels": {"release": "team"}}},
        "everything": {"podMonitorSelector": {}, "podMonitorNamespaceSelector": {}},
        "nothing": {"podMonitorNamespaceSelector": {}},
    }
    namespace = release.create_namespace()
    for name, spec in servers.items():
        server = {"apiVersion": API, "kind": "Prometheus", "metadata": {"name": name}, "spec": spec}
        release.cluster.apply(server, namespace)
    for major in (3, 4):
        release.uninstall()
        release.install(major=major)
        await_objects(release, RULES, MONITORS, "release=stack")
        pod = release.cluster.get("apps/v1", "Deployment", release.namespace, "etcd-operator")["spec"]["template"]
        assert environment_of(pod["spec"])["TRIAD_MONITOR_LABELS"] == "release=stack"

    release.install(monitoring={"labels": {"team": "a"}})
    await_objects(release, RULES, MONITORS, "team=a,!release")


def test_helm_template_gets_them_for_a_namespaced_operator_under_the_admission_policies(release, request):
    team = release.create_namespace()
    values = {"watchNamespaces": [team], "userRoles": {"enabled": True}}
    rendered = helm("template", "triad", CHART, "-n", release.namespace, **values)
    release.kubectl("create", "-f-", stdin=rendered)
    request.addfinalizer(lambda: release.kubectl("delete", "-f-", stdin=rendered))
    release.start("prom-operator")
    await_objects(release, RULES, MONITORS)
