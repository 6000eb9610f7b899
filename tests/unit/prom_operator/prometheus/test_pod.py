from typing import Any

import pytest

from tests.support.prom.observations import Cluster, find_applied, prometheus


def template(**spec: Any) -> dict[str, Any]:
    found = find_applied(Cluster(prometheus(**spec)).plan(), "StatefulSet", "prometheus-p")["spec"]["template"]
    assert isinstance(found, dict)
    return found


def container(name: str = "prometheus", **spec: Any) -> dict[str, Any]:
    pod = template(**spec)["spec"]
    found = next(c for c in pod["containers"] + pod["initContainers"] if c["name"] == name)
    assert isinstance(found, dict)
    return found


def arguments(**spec: Any) -> list[str]:
    return list(container(**spec)["args"])


@pytest.mark.parametrize(
    ("spec", "image"),
    [
        ({}, "quay.io/prometheus/prometheus:v3.14.0"),
        ({"version": "2.53.1"}, "quay.io/prometheus/prometheus:v2.53.1"),
        ({"version": ""}, "quay.io/prometheus/prometheus:v3.14.0"),
        ({"version": "v3.6"}, "quay.io/prometheus/prometheus:v3.6.0"),
        ({"version": "v3.7.0-rc.0"}, "quay.io/prometheus/prometheus:v3.7.0-rc.0"),
        ({"image": "mine:1"}, "mine:1"),
        ({"baseImage": "mine", "tag": "x"}, "mine:x"),
        ({"baseImage": "mine", "sha": "abc"}, "mine@sha256:abc"),
    ],
)
def test_images(spec: dict[str, Any], image: str) -> None:
    assert container(**spec)["image"] == image


@pytest.mark.parametrize(
    ("spec", "argument"),
    [
        ({"serviceMonitorSelector": {}}, "--storage.tsdb.retention.time=24h"),
        ({"retention": "6h"}, "--storage.tsdb.retention.time=6h"),
        ({"retentionSize": "1GB"}, "--storage.tsdb.retention.size=1GB"),
        ({}, "--web.route-prefix=/"),
        ({"routePrefix": "/p/"}, "--web.route-prefix=/p"),
        ({"externalUrl": "http://x"}, "--web.external-url=http://x"),
        ({"enableAdminAPI": True}, "--web.enable-admin-api"),
        ({"enableRemoteWriteReceiver": True}, "--web.enable-remote-write-receiver"),
        ({"enableOTLPReceiver": True}, "--web.enable-otlp-receiver"),
        ({"enableOTLPReceiver": True, "version": "v2.50.0"}, "--enable-feature=otlp-write-receiver"),
        ({"otlp": {"promoteResourceAttributes": ["a"]}}, "--web.enable-otlp-receiver"),
        ({"remoteWrite": [{"url": "http://x", "messageVersion": "V2.0"}]}, "--enable-feature=metadata-wal-records"),
        ({"walCompression": False}, "--no-storage.tsdb.wal-compression"),
        ({"logLevel": "debug"}, "--log.level=debug"),
        ({"listenLocal": True}, "--web.listen-address=127.0.0.1:9090"),
        ({"query": {"maxSamples": 5}}, "--query.max-samples=5"),
        ({"version": "v2.50.0"}, "--web.console.libraries=/etc/prometheus/console_libraries"),
        ({"additionalArgs": [{"name": "x.y", "value": "z"}]}, "--x.y=z"),
        ({"additionalArgs": [{"name": "x.y", "value": ""}]}, "--x.y"),
        ({"disableCompaction": True}, "--storage.tsdb.max-block-duration=2h"),
    ],
)
def test_arguments(spec: dict[str, Any], argument: str) -> None:
    assert argument in arguments(**spec)


def test_out_of_order_blocks_are_not_compacted_with_thanos() -> None:
    late = {"tsdb": {"outOfOrderTimeWindow": "1h"}}
    flag = "--no-storage.tsdb.allow-overlapping-compaction"
    uploading = {"thanos": {"objectStorageConfig": {"name": "s3", "key": "o"}}}
    assert flag in arguments(**late, **uploading)
    assert flag not in arguments(**late) + arguments(**uploading) + arguments(**late, **uploading, version="v2.54.0")


def test_zero_max_samples_uses_the_prometheus_default() -> None:
    assert not [a for a in arguments(query={"maxSamples": 0}) if "max-samples" in a]


def test_retention_by_size_alone() -> None:
    assert not [a for a in arguments(retentionSize="1GB") if "retention.time" in a]


def test_consoles_are_gone_in_3() -> None:
    assert not [a for a in arguments() if "console" in a]


def test_the_reloader() -> None:
    assert container("config-reloader", routePrefix="/p")["args"] == [
        "--listen-address=:8080",
        "--retry-interval=1s",
        "--watch-interval=10s",
        "--watched-dir=/etc/prometheus/config",
        "--reload-url=http://localhost:9090/p/-/reload",
        "--config-file=/etc/prometheus/config/prometheus.yaml.gz",
        "--config-envsubst-file=/etc/prometheus/config_out/prometheus.env.yaml",
    ]
    assert "--watch-interval=0" in container("init-config-reloader")["args"]


def test_signal_reload_disables_the_lifecycle_api() -> None:
    spec: dict[str, Any] = {"reloadStrategy": "ProcessSignal", "routePrefix": "/p"}
    assert template(**spec)["spec"]["shareProcessNamespace"] is True
    assert "--web.enable-lifecycle" in set(arguments()) - set(arguments(**spec))
    reloader = container("config-reloader", **spec)["args"]
    assert "--reload-method=signal" in reloader
    assert [a for a in reloader if "-url=" in a] == [
        "--runtimeinfo-url=http://localhost:9090/p/api/v1/status/runtimeinfo"
    ]


def test_the_shard_is_a_variable() -> None:
    plan = Cluster(prometheus(shards=2)).plan()
    pod = find_applied(plan, "StatefulSet", "prometheus-p-shard-1")["spec"]["template"]["spec"]
    assert all({"name": "SHARD", "value": "1"} in c["env"] for c in (pod["initContainers"][0], pod["containers"][1]))


def test_the_selector_is_that_of_prometheus_operator() -> None:
    spec = find_applied(Cluster(prometheus()).plan(), "StatefulSet", "prometheus-p")["spec"]
    assert spec["selector"]["matchLabels"] == {
        "app.kubernetes.io/name": "prometheus",
        "app.kubernetes.io/managed-by": "prometheus-operator",
        "app.kubernetes.io/instance": "p",
        "prometheus": "p",
        "operator.prometheus.io/shard": "0",
        "operator.prometheus.io/name": "p",
    }
    assert spec["selector"]["matchLabels"].items() <= spec["template"]["metadata"]["labels"].items()


def test_user_labels_do_not_override_operator_labels() -> None:
    meta = {"labels": {"app.kubernetes.io/instance": "other", "team": "a"}, "annotations": {"x": "y"}}
    metadata = template(podMetadata=meta)["metadata"]
    assert (metadata["labels"]["app.kubernetes.io/instance"], metadata["labels"]["team"]) == ("p", "a")
    assert metadata["annotations"]["x"] == "y"


def test_pods_are_spread_by_their_own_labels() -> None:
    """The API server would reject additionalLabelSelectors."""
    zones = {"topologyKey": "zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    for which, more in (("OnResource", set()), ("OnShard", {"operator.prometheus.io/shard"})):
        (result,) = template(topologySpreadConstraints=[{**zones, "additionalLabelSelectors": which}])["spec"][
            "topologySpreadConstraints"
        ]
        assert result.keys() == {*zones, "labelSelector"}
        labels = result["labelSelector"]["matchLabels"]
        assert labels["operator.prometheus.io/name"] == "p"
        assert {label for label in labels if "shard" in label} == more


def test_annotations_of_the_resource_reach_its_stateful_set() -> None:
    """Tools that restart or scale annotated workloads read the StatefulSet."""
    marked = prometheus()
    marked["metadata"]["annotations"] = {"reloader.example.org/auto": "true", "kubectl.kubernetes.io/last": "{}"}
    annotations = find_applied(Cluster(marked).plan(), "StatefulSet", "prometheus-p")["metadata"]["annotations"]
    assert [name for name in annotations if "triad.dev" not in name] == ["reloader.example.org/auto"]


def test_containers_are_merged_by_name() -> None:
    pod = template(
        containers=[{"name": "prometheus", "env": [{"name": "A", "value": "b"}]}, {"name": "proxy", "image": "p:1"}]
    )["spec"]
    assert [c["name"] for c in pod["containers"]] == ["prometheus", "config-reloader", "proxy"]
    assert pod["containers"][0]["env"] == [{"name": "A", "value": "b"}]
    assert pod["containers"][0]["image"].startswith("quay.io")


def test_older_release_gets_gogc_as_a_variable() -> None:
    assert container(runtime={"goGC": 75}, version="v2.52.0")["env"] == [{"name": "GOGC", "value": "75"}]
    assert "env" not in container(runtime={"goGC": 75}, version="v2.53.0")


def test_security_context_is_restricted_unless_overridden() -> None:
    pod = template()["spec"]
    assert pod["securityContext"]["runAsNonRoot"] is True
    assert all(c["securityContext"]["readOnlyRootFilesystem"] for c in pod["containers"] + pod["initContainers"])
    assert template(securityContext={"runAsUser": 5}, storage={"emptyDir": {}})["spec"]["securityContext"] == {
        "runAsUser": 5
    }


def test_storage() -> None:
    assert {"name": "prometheus-p-db", "emptyDir": {}} in template(storage={"emptyDir": {}})["spec"]["volumes"]
    sized = template(storage={"emptyDir": {"sizeLimit": "1Gi"}})["spec"]["volumes"]
    assert {"name": "prometheus-p-db", "emptyDir": {"sizeLimit": "1Gi"}} in sized
    claim = {"metadata": {"name": "mine"}, "spec": {"resources": {"requests": {"storage": "1Gi"}}}}
    stateful_set = find_applied(
        Cluster(prometheus(storage={"volumeClaimTemplate": claim})).plan(), "StatefulSet", "prometheus-p"
    )
    (made,) = stateful_set["spec"]["volumeClaimTemplates"]
    assert made["metadata"] == {"name": "mine", "annotations": {"triad.dev/safe-defaults": "availability,retention"}}
    assert made["spec"] == {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    mounts = stateful_set["spec"]["template"]["spec"]["containers"][0]["volumeMounts"]
    assert {"name": "mine", "mountPath": "/prometheus", "subPath": "prometheus-db"} in mounts


def test_secrets_and_config_maps_are_mounted() -> None:
    pod = template(secrets=["a.b"], configMaps=["c"])["spec"]
    mounts = {m["mountPath"]: m["name"] for m in pod["containers"][0]["volumeMounts"]}
    assert mounts["/etc/prometheus/secrets/a.b"] == "secret-a-b"
    assert mounts["/etc/prometheus/configmaps/c"] == "configmap-c"
    assert {"name": "secret-a-b", "secret": {"secretName": "a.b"}} in pod["volumes"]


@pytest.mark.parametrize("spec", [{"queryLogFile": "q.log"}, {"scrapeFailureLogFile": "./s.log"}])
def test_logs_with_a_bare_name_have_a_volume(spec: dict[str, Any]) -> None:
    pod = template(**spec)["spec"]
    assert {"name": "log-file", "emptyDir": {}} in pod["volumes"]
    assert {"name": "log-file", "mountPath": "/var/log/prometheus"} in pod["containers"][0]["volumeMounts"]


def test_probes() -> None:
    http = container(routePrefix="/p", portName="http")
    assert http["readinessProbe"]["httpGet"] == {"path": "/p/-/ready", "port": "http", "scheme": "HTTP"}
    assert http["startupProbe"]["periodSeconds"] * http["startupProbe"]["failureThreshold"] == 900
    local = container(listenLocal=True)
    assert local["livenessProbe"]["exec"]["command"][:3] == ["/bin/promtool", "check", "healthy"]
    older = container(listenLocal=True, version="v2.43.1")  # its promtool lacks this check
    assert older["livenessProbe"]["exec"]["command"][0] == "wget"
    assert "ports" not in local
