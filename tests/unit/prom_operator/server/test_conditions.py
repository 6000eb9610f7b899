"""The conditions for ignored fields and failed reloads."""

import asyncio
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from common.control.commands.cli import main
from common.control.key import Key
from common.control.plan import Condition, Plan
from common.control.reporting.status import build_status
from common.control.spec import accepted_spec
from common.resources.decode import decode
from prom_operator.api.v1 import KIND
from prom_operator.config.errors import ResourceRef
from prom_operator.operator import OPERATOR
from prom_operator.server.calls import WriteBindingStatus
from prom_operator.server.conditions import MAX_MESSAGE_CHARS
from prom_operator.server.reloads.observation import Outcome, PodReload
from prom_operator.server.selection.bindings import BindingState, with_binding
from tests.support.prom import observations as build
from tests.support.prom.observations import EVERYTHING, Cluster, Manifest, prometheus, service_monitor

KEY = Key(KIND.key, "default", "p")
IGNORES = "This release ignores these fields: "
SERVERS: dict[str, dict[str, Any]] = {
    "Prometheus": EVERYTHING,
    "PrometheusAgent": {},
    "Alertmanager": {"alertmanagerConfigSelector": {}},
    "ThanosRuler": {"ruleSelector": {}, "queryEndpoints": ["query:9090"]},
}


def server(kind: str, **spec: Any) -> Manifest:
    return build.resource(kind, "p", {**SERVERS[kind], **spec})


def condition(plan: Plan, type_: str) -> Condition | None:
    return next((c for c in plan.conditions if c.type == type_), None)


def ignored(own: Manifest, *selected: Manifest) -> str:
    found = condition(Cluster(own, *selected).plan(kind=own["kind"]), "FieldsNotActedOn")
    if found is None:
        return ""
    assert (found.status, found.reason) == ("True", "NotActedOn")
    return found.message.removeprefix(IGNORES)


def reporting(manifest: Manifest, *conditions: Condition) -> Manifest:
    stored = [{"type": c.type, "status": c.status, "reason": c.reason, "message": c.message} for c in conditions]
    return {**manifest, "status": {"conditions": stored}}


@pytest.mark.parametrize("kind", SERVERS)
@pytest.mark.parametrize("paused", [False, True])
def test_server_names_its_own_fields(kind: str, paused: bool) -> None:
    assert ignored(server(kind, paused=paused)) == ""
    future = server(kind, paused=paused, future=False, web={"httpConfig": {"headers": {"xFuture": "a"}}})
    assert ignored(future) == "spec.future, spec.web.httpConfig.headers.xFuture"


def test_field_of_a_prometheus_has_no_effect_on_an_agent() -> None:
    assert ignored(server("PrometheusAgent", retention="1y")) == "spec.retention"


@pytest.mark.parametrize(
    ("kind", "selected", "path"),
    [
        ("Prometheus", service_monitor("x", [{"port": "a"}, {"port": "b", "future": 1}]), "spec.endpoints[1].future"),
        ("Prometheus", build.pod_monitor("x", spec={"future": {}}), "spec.future"),
        (
            "Prometheus",
            build.resource("Probe", "x", {"prober": {"url": "a:1", "future": 1}, "targets": {"ingress": {}}}),
            "spec.prober.future",
        ),
        (
            "Prometheus",
            {
                **build.resource("ScrapeConfig", "x", {"futureSDConfigs": [{"a": 1}]}),
                "apiVersion": "monitoring.coreos.com/v1alpha1",
            },
            "spec.futureSDConfigs",
        ),
        ("Prometheus", build.rules("x", {"alert": "A", "expr": "up", "fro": "5m"}), "spec.groups[0].rules[0].fro"),
        ("ThanosRuler", build.rules("x", {"alert": "A", "expr": "up", "fro": "5m"}), "spec.groups[0].rules[0].fro"),
        (
            "Alertmanager",
            build.alertmanager_config(
                "x", {"route": {"receiver": "us", "routes": [{"routes": [{"matchers": [{"name": "a", "not": True}]}]}]}}
            ),
            "spec.route.routes[0].routes[0].matchers[0].not",
        ),
    ],
)
def test_server_names_the_fields_of_what_it_selects(kind: str, selected: Manifest, path: str) -> None:
    assert ignored(server(kind), selected) == f"in {selected['kind']} default/x: {path}"


def test_field_that_no_version_supports_is_named_once() -> None:
    remote = {"url": "http://a", "sigv4": {"roleArn": "a", "externalId": "b"}}
    assert ignored(server("ThanosRuler", remoteWrite=[remote])).count("sigv4.externalId") == 1


def test_base_configuration_is_reported_but_an_unselected_one_is_not() -> None:
    config = build.alertmanager_config("x", {"future": 1})
    assert ignored(build.alertmanager("p"), config) == ""
    named = build.alertmanager("p", alertmanagerConfiguration={"name": "x"})
    assert ignored(named, config) == "in AlertmanagerConfig default/x: spec.future"


def test_embedded_objects_are_reported_only_where_keys_are_dropped() -> None:
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"creationTimestamp": None, "finalizers": ["a"]},
        "spec": {"resources": {"requests": {"storage": "1Gi"}}, "future": 1},
        "status": {},
    }
    spec = {
        "storage": {"volumeClaimTemplate": claim},
        "affinity": {"future": 1},
        "containers": [{"name": "a", "future": 1}],
        "podMetadata": {"name": "a", "labels": {"future": "a"}},
        "thanos": {
            "objectStorageConfig": {"name": "a", "key": "b", "namespace": "c"},
            "grpcServerTlsConfig": {"certFile": "/a", "keyFile": "/b", "serverName": "c"},
        },
    }
    assert ignored(prometheus(**spec)).split(", ") == [
        "spec.podMetadata.name",
        "spec.storage.volumeClaimTemplate.metadata.finalizers",
        "spec.thanos.grpcServerTlsConfig.serverName",
        "spec.thanos.objectStorageConfig.namespace",
    ]


@pytest.mark.parametrize("name", ["kube-prometheus", "helm-chart", "getting-started", "alertmanager", "agent"])
def test_common_manifests_have_no_ignored_field(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(OPERATOR, ["plan", "-f", str(Path(__file__).parents[3] / f"golden/prom/v1/{name}.yaml")]) == 0
    assert "FieldsNotActedOn" not in capsys.readouterr().out


def test_message_is_bounded() -> None:
    many = {f"future{n}": 1 for n in range(1000)}
    monitors = [service_monitor(f"m{n}", spec=many) for n in range(8)]
    message = ignored(server("Prometheus", **many), *monitors)
    assert "spec.future0, " in message
    assert "980 more; in ServiceMonitor default/m0: " in message
    assert message.endswith("; and fields of 3 more resources")
    long = {"a" * 50 + str(n): 1 for n in range(30)}
    message = ignored(server("Prometheus", **long), *(service_monitor(f"m{n}", spec=long) for n in range(8)))
    assert len(IGNORES + message) == MAX_MESSAGE_CHARS


def stored_status(manifest: Manifest) -> dict[str, Any]:
    cluster = Cluster(manifest)
    return build_status(cluster.operator, decode(KIND, manifest), cluster.plan(), 0)


@pytest.mark.parametrize(
    "spec", [{}, {"paused": True}, {"web": {"tlsConfig": {"keySecret": {"name": "s", "key": "k"}}}}]
)
def test_condition_disappears_with_the_field(spec: dict[str, Any]) -> None:
    cluster = Cluster({**prometheus(**spec), "status": stored_status(prometheus(future=1))})
    cluster.secret_there("s")  # not read yet, so the plan repeats the reported conditions
    assert condition(cluster.plan(), "FieldsNotActedOn") is None


def test_refused_plan_does_not_keep_naming_a_removed_field() -> None:
    status = stored_status({**prometheus(version="v1.0.0"), "status": stored_status(prometheus(future=1))})
    assert [c["status"] for c in status["conditions"] if c["type"] == "FieldsNotActedOn"] == ["False"]


@pytest.mark.parametrize("mistake", [{"version": "v1.0.0"}, {"replicas": "many"}])
def test_spec_in_effect_is_reported_while_an_edit_is_rejected(mistake: dict[str, Any]) -> None:
    accepted = decode(KIND, prometheus(earlier=1))
    encoded = accepted_spec.spec_to_store(accepted)
    assert encoded
    edited = {**prometheus(later=1, **mistake), "status": accepted_spec.status_with_spec(accepted, {}, encoded, 0)}
    edited["metadata"]["annotations"] = {accepted_spec.ACCEPTED_SPEC_ANNOTATION: encoded}
    assert ignored(edited) == "spec.earlier"


def test_binding_names_the_fields_until_they_are_removed() -> None:
    def updates(monitor: Manifest, state: BindingState | None) -> list[Any]:
        stored = {**monitor, "status": {"bindings": with_binding(KEY, state, [], 1, "now")}}
        steps = Cluster(server("Prometheus"), stored).plan().steps
        return [update for s in steps if isinstance(s.action, WriteBindingStatus) for update in s.action.verdicts]

    ref = ResourceRef("ServiceMonitor", "default", "m")
    future = service_monitor(spec={"future": 1})
    named = BindingState(True, "NotActedOn", f"{IGNORES}spec.future")
    assert updates(future, None) == [(ref, named)]
    assert updates(future, named) == []
    assert updates(service_monitor(), named) == [(ref, BindingState(True))]


def reloaded(*outcomes: Outcome, kind: str = "Prometheus", reported: tuple[Condition, ...] = (), **spec: Any) -> Any:
    cluster = Cluster(reporting(server(kind, **spec), *reported))
    key = next(Key(name, "default", "p") for name, store in cluster.world.custom.items() if len(store))
    observed = asyncio.run(cluster.operator.observe(key, cluster.world.resource(key), cluster.world))
    pods = tuple(PodReload(f"pod-{n}", outcome, "no answer on port 8080") for n, outcome in enumerate(outcomes))
    return condition(cluster.operator.analyze(replace(observed, reloads=pods)), "ReloadSucceeded")


@pytest.mark.parametrize(
    ("kind", "container"),
    [
        ("Prometheus", "prometheus"),
        ("PrometheusAgent", "prometheus"),
        ("Alertmanager", "alertmanager"),
        ("ThanosRuler", "thanos-ruler"),
    ],
)
def test_failure_names_the_pod_and_the_log_with_the_error(kind: str, container: str) -> None:
    failed = reloaded(Outcome.UNREACHABLE, Outcome.REJECTED, Outcome.PENDING, kind=kind)
    assert (failed.status, failed.reason) == ("False", "ReloadFailed")
    assert failed.message.startswith("The last reload failed in pod pod-1. ")
    assert failed.message.endswith(f"kubectl logs -n default pod-1 -c {container}")
    assert reloaded(Outcome.UNREADABLE, kind=kind).message.endswith("pod-0 -c config-reloader")


@pytest.mark.parametrize(
    ("outcomes", "status", "reason"),
    [
        ((Outcome.SUCCEEDED, Outcome.SUCCEEDED), "True", "Reloaded"),
        ((Outcome.SUCCEEDED, Outcome.UNREACHABLE), "Unknown", "ReloaderUnreachable"),
        ((Outcome.NOT_EXPOSED,), "Unknown", "ReloaderNotExposed"),
        ((Outcome.SUCCEEDED, Outcome.PENDING), "False", "ReloadFailed"),
        ((), "Unknown", "NoPodReady"),
    ],
)
@pytest.mark.parametrize("spec", [{}, {"version": "v1.0.0"}, {"paused": True}])
def test_reported_failure_stays_until_every_pod_is_checked(
    outcomes: tuple[Outcome, ...], status: str, reason: str, spec: dict[str, Any]
) -> None:
    found = reloaded(*outcomes, reported=(Condition("ReloadSucceeded", "False", "ReloadFailed"),), **spec)
    assert (found.status, found.reason) == (status, reason)


def test_nothing_is_reported_before_a_pod_is_checked() -> None:
    assert reloaded() is None
    assert reloaded(Outcome.PENDING) is None


def test_plan_and_why_repeat_the_reported_reload() -> None:
    failed = Condition("ReloadSucceeded", "False", "ReloadFailed", "text")
    assert condition(Cluster(reporting(prometheus(), failed)).plan(), "ReloadSucceeded") == failed
