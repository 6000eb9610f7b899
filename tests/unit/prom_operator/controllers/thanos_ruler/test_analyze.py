"""ThanosRulers: a Prometheus's rules, evaluated by asking others."""

from __future__ import annotations

import base64
from typing import Any

import pytest
import yaml

from common.workload.version import Version
from prom_operator.controllers.thanos_ruler.objects.arguments import container_args
from prom_operator.server.observation.calls import TellVerdicts
from tests.support.prom.observations import Cluster, Manifest, applied, find_applied, prometheus, resource, rules

WELL = {"alert": "Down", "expr": "up == 0"}


def ruler(**spec: Any) -> Manifest:
    return resource("ThanosRuler", "r", {"ruleSelector": {}, "queryEndpoints": ["query:10902"], **spec})


def pod(cluster: Cluster) -> Manifest:
    plan = cluster.plan("r", kind="ThanosRuler")
    template: Manifest = find_applied(plan, "StatefulSet", "thanos-ruler-r")["spec"]["template"]["spec"]
    return template


def said(cluster: Cluster) -> list[str]:
    return list(pod(cluster)["containers"][0]["args"])


def test_a_wrong_rule_is_left_out_and_told_so_by_the_ruler() -> None:
    cluster = Cluster(ruler(), rules("well", WELL), rules("bad", {"alert": "Down", "expr": "up =="}))
    plan = cluster.plan("r", kind="ThanosRuler")
    files = find_applied(plan, "ConfigMap", "thanos-ruler-r-rulefiles-0")["data"]
    assert [name for name in files if "well" in name] == list(files)
    (told,) = [s.action for s in plan.steps if isinstance(s.action, TellVerdicts)]
    assert [(who.name, verdict is not None and verdict.accepted) for who, verdict in told.verdicts] == [("bad", False)]


def test_a_group_says_what_becomes_of_partial_answers() -> None:
    """To Thanos alone: Prometheus refuses a file with a field that it does not know."""

    def group(name: str, strategy: str) -> Manifest:
        groups = [{"name": "g", "partial_response_strategy": strategy, "rules": [WELL]}]
        return resource("PrometheusRule", name, {"groups": groups})

    cluster = Cluster(ruler(), prometheus(ruleSelector={}), group("well", "warn"), group("bad", "maybe"))
    for kind, name, files, told in (
        ("ThanosRuler", "r", "thanos-ruler-r", ["warn"]),
        ("Prometheus", "p", "prometheus-p", []),
    ):
        data = find_applied(cluster.plan(name, kind=kind), "ConfigMap", f"{files}-rulefiles-0")["data"]
        result = [yaml.safe_load(text)["groups"][0].get("partial_response_strategy") for text in data.values()]
        assert [strategy for strategy in result if strategy] == told


def test_replicas_are_told_apart_but_not_by_alertmanager() -> None:
    line = said(Cluster(ruler(labels={"region": "north"}, alertDropLabels=["region"])))
    assert '--label=thanos_ruler_replica="$(POD_NAME)"' in line and '--label=region="north"' in line
    assert "--alert.label-drop=thanos_ruler_replica" in line and "--alert.label-drop=region" in line


def test_the_users_secrets_are_mounted_as_they_are() -> None:
    made = Cluster(ruler(queryConfig={"name": "ask", "key": "q.yaml"}, objectStorageConfig={"name": "s3", "key": "o"}))
    made.secret("ask", q_yaml="- http_config: {}")
    made.secret("s3", o="type: S3")
    line, template = said(made), pod(made)
    assert "--query.config-file=/etc/thanos/config/query-config/q.yaml" in line
    assert not [word for word in line if word.startswith("--query=")]
    assert {"query-config", "objstorage-config"} <= {v["name"] for v in template["volumes"]}


MOUNTED = ("queryConfig", "alertmanagersConfig", "objectStorageConfig", "tracingConfig", "alertRelabelConfigs")


@pytest.mark.parametrize("field", MOUNTED)
def test_a_ruler_restarts_for_a_changed_file_that_it_reads_at_its_start_alone(field: str) -> None:
    """Its key alone counts: what else is in that Secret is nothing to the ruler."""
    cluster = Cluster(ruler(**{field: {"name": "s", "key": "k"}}))

    def template(**data: str) -> Manifest:
        cluster.secret("s", **data)
        return dict(
            find_applied(cluster.plan("r", kind="ThanosRuler"), "StatefulSet", "thanos-ruler-r")["spec"]["template"]
        )

    first = template(k="a: 1", other="x")
    assert first == template(k="a: 1", other="y") != template(k="a: 2", other="y")


@pytest.mark.parametrize("local", [True, False])
def test_the_next_ruler_waits_until_the_one_before_answers(local: bool) -> None:
    """It answers without the prefix, whatever that is."""
    probe = pod(Cluster(ruler(listenLocal=local, routePrefix="/rules")))["containers"][0]["readinessProbe"]
    if local:
        assert probe["exec"]["command"][-1] == "http://localhost:10902/-/ready"
    else:
        assert probe["httpGet"] == {"path": "/-/ready", "port": "web", "scheme": "HTTP"}


def test_a_ruler_that_asks_for_certificates_is_ready_when_its_port_is_open() -> None:
    """The kubelet has none to show: the first one that restarted was never ready again, and the others kept waiting."""
    tls = {"certFile": "/c", "keyFile": "/k", "clientCAFile": "/ca", "clientAuthType": "RequireAndVerifyClientCert"}
    probe = pod(Cluster(ruler(web={"tlsConfig": tls})))["containers"][0]["readinessProbe"]
    assert probe["tcpSocket"] == {"port": "web"}
    assert "httpGet" not in probe


def test_a_secret_that_went_restarts_no_ruler() -> None:
    """It would not come back."""
    cluster = Cluster(ruler(queryConfig={"name": "ask", "key": "q"}))
    plan = cluster.plan("r", kind="ThanosRuler")
    assert plan.refused and not applied(plan)
    assert "spec: queryConfig: Secret default/ask, key q not found" in plan.reasons[0].message
    cluster.secret("ask", q="a: 1")
    assert applied(cluster.plan("r", kind="ThanosRuler"))


def test_data_is_where_prometheus_operator_has_it() -> None:
    claim = {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}
    mounts = pod(Cluster(ruler(storage={"volumeClaimTemplate": claim})))["containers"][0]["volumeMounts"]
    assert {"name": "thanos-ruler-r-data", "mountPath": "/thanos/data"} in mounts


def test_samples_that_are_sent_on_are_said_in_a_secret() -> None:
    plan = Cluster(ruler(remoteWrite=[{"url": "http://receive/api"}])).plan("r", kind="ThanosRuler")
    held = find_applied(plan, "Secret", "thanos-ruler-r-config")["data"]["remote-write.yaml"]
    assert yaml.safe_load(base64.b64decode(held)) == {"remote_write": [{"url": "http://receive/api"}]}


def test_a_ruler_restarts_to_send_samples_elsewhere() -> None:
    """It reads where to when it starts, and never again."""

    def template(*urls: str) -> Manifest:
        plan = Cluster(ruler(remoteWrite=[{"url": url} for url in urls])).plan("r", kind="ThanosRuler")
        result: Manifest = find_applied(plan, "StatefulSet", "thanos-ruler-r")["spec"]["template"]
        return result

    assert template("http://a") == template("http://a") != template("http://b")
    assert list(template()["metadata"]["annotations"]) == ["kubectl.kubernetes.io/default-container"]


def test_an_older_thanos_is_not_given_what_it_does_not_know() -> None:
    spec = Cluster(ruler(ruleQueryOffset="1m", ruleConcurrentEval=4)).world.custom
    desired = next(store for store in spec.values() if len(store)).all()
    (one_,) = list(desired)
    old, new = (
        container_args(one_.spec, version, web_config_file=False) for version in (Version(0, 36, 0), Version(0, 39, 0))
    )
    assert set(new) - set(old) == {"--rule-query-offset=1m", "--rule-concurrent-evaluation=4"}


@pytest.mark.parametrize(
    "spec", [{"queryEndpoints": []}, {"version": "new"}, {"evaluationInterval": "soon"}, {"retention": "long"}]
)
def test_what_would_not_start_is_refused(spec: dict[str, Any]) -> None:
    plan = Cluster(ruler(**spec)).plan("r", kind="ThanosRuler")
    assert plan.refused and not applied(plan)


def test_a_rule_that_was_excluded_by_the_old_field_keeps_its_series() -> None:
    """Of ThanosRulers and Prometheuses alike."""
    spec: dict[str, Any] = {
        "enforcedNamespaceLabel": "ns",
        "prometheusRulesExcludedFromEnforce": [{"ruleNamespace": "default", "ruleName": "free"}],
    }
    cluster = Cluster(ruler(**spec), prometheus(ruleSelector={}, **spec), rules("free", WELL), rules("held", WELL))
    for kind, name, files in (("ThanosRuler", "r", "thanos-ruler-r"), ("Prometheus", "p", "prometheus-p")):
        data = find_applied(cluster.plan(name, kind=kind), "ConfigMap", f"{files}-rulefiles-0")["data"]
        confined = {file.split("-")[1]: "ns:" in text for file, text in data.items()}
        assert confined == {"free": False, "held": True}


def test_with_a_certificate_the_reloader_speaks_https_too() -> None:
    certificate = {"cert": {"secret": {"name": "web", "key": "c"}}, "keySecret": {"name": "web", "key": "k"}}
    cluster = Cluster(ruler(web={"tlsConfig": certificate}))
    cluster.secret("web", c="C", k="K")
    _, reloader = pod(cluster)["containers"]
    assert "--web-config-file=/etc/thanos/web_config/web-config.yaml" in reloader["args"]
    assert "/etc/thanos/web_config" in {m["mountPath"] for m in reloader["volumeMounts"]}
