"""A ThanosRuler evaluates PrometheusRules against remote query endpoints."""

from __future__ import annotations

import base64
from typing import Any

import pytest
import yaml

from common.workload.version import Version
from prom_operator.server.calls import WriteBindingStatus
from prom_operator.thanos_ruler.arguments import container_args
from tests.support.prom.observations import Cluster, Manifest, applied, find_applied, prometheus, resource, rules

WELL = {"alert": "Down", "expr": "up == 0"}


def ruler(**spec: Any) -> Manifest:
    return resource("ThanosRuler", "r", {"ruleSelector": {}, "queryEndpoints": ["query:10902"], **spec})


def pod(cluster: Cluster) -> Manifest:
    plan = cluster.plan("r", kind="ThanosRuler")
    template: Manifest = find_applied(plan, "StatefulSet", "thanos-ruler-r")["spec"]["template"]["spec"]
    return template


def arguments(cluster: Cluster) -> list[str]:
    return list(pod(cluster)["containers"][0]["args"])


def test_invalid_rule_is_skipped_and_reported() -> None:
    cluster = Cluster(ruler(), rules("well", WELL), rules("bad", {"alert": "Down", "expr": "up =="}))
    plan = cluster.plan("r", kind="ThanosRuler")
    files = find_applied(plan, "ConfigMap", "thanos-ruler-r-rulefiles-0")["data"]
    assert [name for name in files if "well" in name] == list(files)
    (call,) = [s.action for s in plan.steps if isinstance(s.action, WriteBindingStatus)]
    assert [(who.name, verdict is not None and verdict.accepted) for who, verdict in call.verdicts] == [("bad", False)]


def test_partial_response_strategy_is_written_only_for_thanos() -> None:
    """Prometheus rejects a rule file with an unknown field."""

    def group(name: str, strategy: str) -> Manifest:
        groups = [{"name": "g", "partial_response_strategy": strategy, "rules": [WELL]}]
        return resource("PrometheusRule", name, {"groups": groups})

    cluster = Cluster(ruler(), prometheus(ruleSelector={}), group("well", "warn"), group("bad", "maybe"))
    for kind, name, files, expected in (
        ("ThanosRuler", "r", "thanos-ruler-r", ["warn"]),
        ("Prometheus", "p", "prometheus-p", []),
    ):
        data = find_applied(cluster.plan(name, kind=kind), "ConfigMap", f"{files}-rulefiles-0")["data"]
        result = [yaml.safe_load(text)["groups"][0].get("partial_response_strategy") for text in data.values()]
        assert [strategy for strategy in result if strategy] == expected


def test_replica_label_is_set_and_dropped_from_alerts() -> None:
    line = arguments(Cluster(ruler(labels={"region": "north"}, alertDropLabels=["region"])))
    assert '--label=thanos_ruler_replica="$(POD_NAME)"' in line and '--label=region="north"' in line
    assert "--alert.label-drop=thanos_ruler_replica" in line and "--alert.label-drop=region" in line


def test_user_secrets_are_mounted_directly() -> None:
    made = Cluster(ruler(queryConfig={"name": "ask", "key": "q.yaml"}, objectStorageConfig={"name": "s3", "key": "o"}))
    made.secret("ask", q_yaml="- http_config: {}")
    made.secret("s3", o="type: S3")
    line = arguments(made)
    template = pod(made)
    assert "--query.config-file=/etc/thanos/config/query-config/q.yaml" in line
    assert not [word for word in line if word.startswith("--query=")]
    assert {"query-config", "objstorage-config"} <= {v["name"] for v in template["volumes"]}


MOUNTED = ("queryConfig", "alertmanagersConfig", "objectStorageConfig", "tracingConfig", "alertRelabelConfigs")


@pytest.mark.parametrize("field", MOUNTED)
def test_changed_startup_file_restarts_the_ruler(field: str) -> None:
    """Only the referenced key counts, not the rest of the Secret."""
    cluster = Cluster(ruler(**{field: {"name": "s", "key": "k"}}))

    def template(**data: str) -> Manifest:
        cluster.secret("s", **data)
        return dict(
            find_applied(cluster.plan("r", kind="ThanosRuler"), "StatefulSet", "thanos-ruler-r")["spec"]["template"]
        )

    first = template(k="a: 1", other="x")
    assert first == template(k="a: 1", other="y") != template(k="a: 2", other="y")


@pytest.mark.parametrize("local", [True, False])
def test_readiness_probe_gates_the_rollout(local: bool) -> None:
    """The readiness endpoint ignores the route prefix."""
    probe = pod(Cluster(ruler(listenLocal=local, routePrefix="/rules")))["containers"][0]["readinessProbe"]
    if local:
        assert probe["exec"]["command"][-1] == "http://localhost:10902/-/ready"
    else:
        assert probe["httpGet"] == {"path": "/-/ready", "port": "web", "scheme": "HTTP"}


def test_ruler_that_requires_client_certificates_has_a_tcp_probe() -> None:
    """The kubelet has no client certificate, so an HTTPS probe would block the rollout."""
    tls = {"certFile": "/c", "keyFile": "/k", "clientCAFile": "/ca", "clientAuthType": "RequireAndVerifyClientCert"}
    probe = pod(Cluster(ruler(web={"tlsConfig": tls})))["containers"][0]["readinessProbe"]
    assert probe["tcpSocket"] == {"port": "web"}
    assert "httpGet" not in probe


def test_deleted_secret_restarts_no_ruler() -> None:
    """The ruler could not start without it."""
    cluster = Cluster(ruler(queryConfig={"name": "ask", "key": "q"}))
    plan = cluster.plan("r", kind="ThanosRuler")
    assert plan.refused and not applied(plan)
    assert "spec.queryConfig: Secret default/ask, key q not found" in plan.reasons[0].message
    cluster.secret("ask", q="a: 1")
    assert applied(cluster.plan("r", kind="ThanosRuler"))


def test_data_mount_matches_prometheus_operator() -> None:
    claim = {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}
    mounts = pod(Cluster(ruler(storage={"volumeClaimTemplate": claim})))["containers"][0]["volumeMounts"]
    assert {"name": "thanos-ruler-r-data", "mountPath": "/thanos/data"} in mounts


def test_remote_write_configuration_is_stored_in_a_secret() -> None:
    plan = Cluster(ruler(remoteWrite=[{"url": "http://receive/api"}])).plan("r", kind="ThanosRuler")
    encoded = find_applied(plan, "Secret", "thanos-ruler-r-config")["data"]["remote-write.yaml"]
    assert yaml.safe_load(base64.b64decode(encoded)) == {"remote_write": [{"url": "http://receive/api"}]}


def test_remote_write_change_restarts_the_ruler() -> None:
    """Thanos reads this file only at startup."""

    def template(*urls: str) -> Manifest:
        plan = Cluster(ruler(remoteWrite=[{"url": url} for url in urls])).plan("r", kind="ThanosRuler")
        result: Manifest = find_applied(plan, "StatefulSet", "thanos-ruler-r")["spec"]["template"]
        return result

    assert template("http://a") == template("http://a") != template("http://b")
    assert list(template()["metadata"]["annotations"]) == ["kubectl.kubernetes.io/default-container"]


def test_newer_flags_are_omitted_for_older_thanos() -> None:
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
def test_spec_that_cannot_start_is_refused(spec: dict[str, Any]) -> None:
    plan = Cluster(ruler(**spec)).plan("r", kind="ThanosRuler")
    assert plan.refused and not applied(plan)


def test_legacy_exclusion_field_exempts_a_rule_from_enforcement() -> None:
    """This applies to both ThanosRuler and Prometheus."""
    spec: dict[str, Any] = {
        "enforcedNamespaceLabel": "ns",
        "prometheusRulesExcludedFromEnforce": [{"ruleNamespace": "default", "ruleName": "free"}],
    }
    cluster = Cluster(ruler(**spec), prometheus(ruleSelector={}, **spec), rules("free", WELL), rules("enforced", WELL))
    for kind, name, files in (("ThanosRuler", "r", "thanos-ruler-r"), ("Prometheus", "p", "prometheus-p")):
        data = find_applied(cluster.plan(name, kind=kind), "ConfigMap", f"{files}-rulefiles-0")["data"]
        confined = {file.split("-")[1]: "ns:" in text for file, text in data.items()}
        assert confined == {"free": False, "enforced": True}


def test_web_certificate_enables_https_in_the_reloader() -> None:
    certificate = {"cert": {"secret": {"name": "web", "key": "c"}}, "keySecret": {"name": "web", "key": "k"}}
    cluster = Cluster(ruler(web={"tlsConfig": certificate}))
    cluster.secret("web", c="C", k="K")
    _, reloader = pod(cluster)["containers"]
    assert "--web-config-file=/etc/thanos/web_config/web-config.yaml" in reloader["args"]
    assert "/etc/thanos/web_config" in {m["mountPath"] for m in reloader["volumeMounts"]}
