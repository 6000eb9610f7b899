"""The Prometheus configuration file: section order, global settings and stable output."""

import gzip
from typing import Any

import pytest

from common.control.plan import Delete
from prom_operator.server.calls import CreateConfiguration
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    applied,
    config_text,
    configured,
    find_applied,
    pod_monitor,
    prometheus,
    refusal,
    rules,
    service_monitor,
    skipped_message,
)


def test_the_order_of_sections() -> None:
    spec = {
        "tsdb": {"outOfOrderTimeWindow": "10m"},
        "alerting": {"alertmanagers": [{"name": "am", "port": "web"}]},
        "remoteWrite": [{"url": "http://w/api"}],
        "remoteRead": [{"url": "http://r/api"}],
        "runtime": {"goGC": 50},
    }
    assert list(configured(rules("r", {"record": "a", "expr": "1"}), service_monitor(), **spec)) == [
        "global",
        "runtime",
        "rule_files",
        "scrape_configs",
        "storage",
        "alerting",
        "remote_write",
        "remote_read",
    ]


def test_jobs_are_sorted_by_kind_namespace_and_name() -> None:
    cluster = Cluster(
        prometheus(**EVERYTHING),
        pod_monitor("a", namespace="a"),
        service_monitor("z", namespace="a"),
        service_monitor("a", namespace="b"),
        service_monitor("b", [{"port": "x"}, {"port": "y"}], namespace="a"),
        namespaces={"default": {}, "a": {}, "b": {}},
    )
    text = config_text(cluster.plan())
    assert [line.split()[-1] for line in text.splitlines() if "job_name:" in line] == [
        "serviceMonitor/a/b/0",
        "serviceMonitor/a/b/1",
        "serviceMonitor/a/z/0",
        "serviceMonitor/b/a/0",
        "podMonitor/a/a/0",
    ]


def test_absent_selectors_select_nothing() -> None:
    selected = prometheus(probeSelector={})
    cluster = Cluster(selected, service_monitor(), pod_monitor(), rules("r", {"record": "a", "expr": "1"}))
    assert "scrape_configs: []" in config_text(cluster.plan())


def test_configuration_is_user_managed_without_selectors() -> None:
    cluster = Cluster(prometheus(), service_monitor())
    plan = cluster.plan()
    assert [s.action.secret["metadata"]["name"] for s in plan.steps if isinstance(s.action, CreateConfiguration)] == [
        "prometheus-p"
    ]
    cluster.secret_there("prometheus-p")
    plan = cluster.plan()
    assert not any(isinstance(s.action, CreateConfiguration) for s in plan.steps)
    assert "prometheus-p" not in [m["metadata"]["name"] for m in applied(plan) if m["kind"] == "Secret"]
    assert "you manage the configuration in Secret" in repr(plan.conditions)


def test_configuration_is_kept_when_selectors_are_removed() -> None:
    """The last generated configuration becomes the user's starting point."""
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor())
    cluster.settle()
    cluster.put(prometheus())
    assert not any(isinstance(s.action, Delete) and s.action.kind == "Secret" for s in cluster.plan().steps)


@pytest.mark.parametrize(
    ("classes", "expected"),
    [
        ([{"name": "a", "default": True}, {"name": "b", "default": True}], "only one class can be the default"),
        ([{"name": "a", "default": True, "relabelings": [{"action": "replace"}]}], "scrapeClasses[a].relabelings[0]"),
        ([{"name": "a", "tlsConfig": {"certFile": "/c"}}], "scrapeClasses[a].tlsConfig"),
        ([{"name": "a", "authorization": {"type": "basic"}}], "use basicAuth"),
    ],
)
def test_invalid_scrape_class_rejects_the_prometheus(classes: Any, expected: str) -> None:
    assert expected in refusal(service_monitor(), scrapeClasses=classes, **EVERYTHING)


@pytest.mark.parametrize(
    ("spec", "labels"),
    [
        ({}, {"prometheus": "default/p", "prometheus_replica": "$(POD_NAME)"}),
        (
            {"externalLabels": {"z": "1", "a": "2"}},
            {"a": "2", "prometheus": "default/p", "prometheus_replica": "$(POD_NAME)", "z": "1"},
        ),
        ({"replicaExternalLabelName": "", "prometheusExternalLabelName": ""}, {}),
        ({"replicaExternalLabelName": "r", "prometheusExternalLabelName": "p"}, {"p": "default/p", "r": "$(POD_NAME)"}),
    ],
)
def test_external_labels(spec: dict[str, Any], labels: dict[str, str]) -> None:
    assert configured(**spec)["global"]["external_labels"] == labels


def test_global_limits() -> None:
    result = configured(sampleLimit=10, enforcedSampleLimit=5, enforcedBodySizeLimit="1MB", keepDroppedTargets=3)[
        "global"
    ]
    assert (result["sample_limit"], result["body_size_limit"], result["keep_dropped_targets"]) == (5, "1MB", 3)
    assert "sample_limit" not in configured(sampleLimit=10, version="v2.44.0")["global"]


def test_alertmanagers() -> None:
    alerting = {
        "alertmanagers": [{"namespace": "m", "name": "am", "port": "web", "apiVersion": "v2", "pathPrefix": "/a"}]
    }
    result = configured(alerting=alerting)["alerting"]
    assert result["alert_relabel_configs"] == [{"action": "labeldrop", "regex": "prometheus_replica"}]
    (manager,) = result["alertmanagers"]
    assert manager["path_prefix"] == "/a"
    assert manager["api_version"] == "v2"
    assert manager["kubernetes_sd_configs"] == [{"role": "endpoints", "namespaces": {"names": ["m"]}}]
    assert [s["regex"] for s in manager["relabel_configs"]] == ["am", "web"]


def test_tracing_is_omitted_before_2_34() -> None:
    collector = {"tracingConfig": {"endpoint": "otel:4317"}}
    assert configured(**collector, version="v2.34.0")["tracing"] == {"endpoint": "otel:4317"}
    assert "tracing" not in configured(**collector, version="v2.33.5")


def test_alertmanager_api_v1_is_omitted_in_prometheus_3() -> None:
    alerting = {"alertmanagers": [{"name": "am", "port": 9093, "apiVersion": "v1"}]}
    assert "api_version" not in configured(alerting=alerting)["alerting"]["alertmanagers"][0]
    assert configured(alerting=alerting, version="v2.50.0")["alerting"]["alertmanagers"][0]["api_version"] == "v1"


def test_remote_write() -> None:
    write = {
        "url": "https://w/push",
        "name": "n",
        "headers": {"b": "1", "a": "2"},
        "sendExemplars": True,
        "writeRelabelConfigs": [{"action": "drop", "regex": "x", "sourceLabels": ["a"]}],
        "queueConfig": {"maxShards": 5, "retryOnRateLimit": True},
        "metadataConfig": {"send": False},
    }
    assert configured(remoteWrite=[write])["remote_write"] == [
        {
            "url": "https://w/push",
            "headers": {"a": "2", "b": "1"},
            "name": "n",
            "send_exemplars": True,
            "write_relabel_configs": [{"source_labels": ["a"], "regex": "x", "action": "drop"}],
            "queue_config": {"max_shards": 5, "retry_on_http_429": True},
            "metadata_config": {"send": False},
        }
    ]


def test_output_is_deterministic() -> None:
    def secret_data() -> Any:
        cluster = Cluster(prometheus(**EVERYTHING), service_monitor("a"), service_monitor("b"), pod_monitor())
        return find_applied(cluster.plan(), "Secret", "prometheus-p")["data"]

    assert secret_data() == secret_data()


def test_second_reconcile_applies_the_same_objects() -> None:
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor(), rules("r", {"record": "a", "expr": "1"}))
    first = cluster.settle()
    second = cluster.plan()
    assert [s.action for s in first.steps] == [s.action for s in second.steps]


def test_shards_share_one_configuration() -> None:
    cluster = Cluster(prometheus(**EVERYTHING, shards=3), service_monitor())
    plan = cluster.plan()
    assert "modulus: 3" in config_text(plan)
    for shard in ("", "-shard-1", "-shard-2"):
        assert find_applied(plan, "StatefulSet", f"prometheus-p{shard}")


def test_invalid_monitor_does_not_affect_others() -> None:
    cluster = Cluster(
        prometheus(**EVERYTHING), service_monitor("a"), service_monitor("b", [{"port": "("}]), service_monitor("c")
    )
    assert config_text(cluster.plan()).count("job_name:") == 2


def test_long_list_of_skipped_monitors_is_truncated() -> None:
    message = skipped_message(*(service_monitor(f"m{i}", [{"port": "("}]) for i in range(7)))
    assert message.startswith("InvalidRelabeling: Skipped ServiceMonitor default/m0: ")
    assert message.endswith("; and 2 more")


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"version": "latest"}, "InvalidSpec: spec.version: 'latest'"),
        ({"version": "v1.8.0"}, "UnsupportedVersion"),
        ({"version": "v4.0.0"}, "UnsupportedVersion"),
        ({"scrapeTimeout": "1m"}, "InvalidSpec: spec.scrapeTimeout 1m is longer"),
        ({"scrapeInterval": "1.5s"}, "InvalidSpec: spec.scrapeInterval"),
        ({"retentionSize": "10"}, "InvalidSpec: spec.retentionSize"),
        ({"replicas": -1}, "InvalidSpec: spec.replicas"),
        ({"replicas": "two"}, "InvalidSpec: spec.replicas"),
        ({"remoteWrite": [{"url": "nonsense"}]}, "InvalidURL: spec.remoteWrite[0].url"),
        (
            {"version": "v3.4.0", "remoteWrite": [{"url": "http://w", "azureAd": {"managedIdentity": {}}}]},
            "InvalidRemote: spec.remoteWrite[0].azureAd.managedIdentity.clientId: required before Prometheus 3.5",
        ),
        ({"additionalArgs": [{"name": "config.file", "value": "/x"}]}, "ArgumentTaken"),
        ({"storage": {"volumeClaimTemplate": {"spec": {}}}}, "storage: Required"),
        (
            {"storage": {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "much"}}}}}},
            "InvalidSpec",
        ),
    ],
)
def test_invalid_prometheus_is_rejected(spec: dict[str, Any], expected: str) -> None:
    assert expected in refusal(**spec)


def test_variable_that_the_reloader_lacks_is_kept_as_text() -> None:
    monitor = service_monitor(endpoints=[{"port": "web", "path": "/$(unset)"}])
    text = config_text(Cluster(prometheus(**EVERYTHING, externalLabels={"a": "$(UNSET)"}), monitor).plan())
    assert "/$(unset)" in text
    assert "$(UNSET)" in text


def test_zero_intervals_select_the_defaults_of_prometheus() -> None:
    assert refusal(scrapeInterval="0", evaluationInterval="0s") == ""


def test_configuration_compresses_well() -> None:
    cluster = Cluster(prometheus(**EVERYTHING), *(service_monitor(f"m{i}") for i in range(500)))
    text = config_text(cluster.plan()).encode()
    assert len(gzip.compress(text)) < len(text) / 50
