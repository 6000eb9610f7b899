"""The Thanos sidecar serves queries and uploads blocks as it does under prometheus-operator."""

from __future__ import annotations

from typing import Any

from tests.support.prom.observations import EVERYTHING, Cluster, Manifest, find_applied, prometheus

STORE = {"objectStorageConfig": {"name": "thanos", "key": "objstore.yml"}}


def containers(**thanos: Any) -> dict[str, Manifest]:
    plan = Cluster(prometheus(**EVERYTHING, thanos=thanos)).plan()
    template = find_applied(plan, "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]
    return {c["name"]: c for c in template["containers"]}


def test_uploads_mount_the_data_and_disable_compaction() -> None:
    made = containers(**STORE, version="v0.36.1", logLevel="debug")
    sidecar = made["thanos-sidecar"]
    server = made["prometheus"]
    assert sidecar["image"] == "quay.io/thanos/thanos:v0.36.1"
    assert sidecar["args"] == [
        "sidecar", "--prometheus.url=http://localhost:9090/", "--grpc-address=:10901", "--http-address=:10902",
        "--tsdb.path=/prometheus", "--objstore.config=$(OBJSTORE_CONFIG)", "--log.level=debug",
    ]  # fmt: skip
    assert sidecar["env"][0]["valueFrom"] == {"secretKeyRef": {"name": "thanos", "key": "objstore.yml"}}
    (database,) = sidecar["volumeMounts"]
    assert database in server["volumeMounts"]
    assert {"--storage.tsdb.max-block-duration=2h", "--storage.tsdb.min-block-duration=2h"} <= set(server["args"])


def test_block_duration_is_configurable() -> None:
    args = containers(**STORE, blockSize="4h")["prometheus"]["args"]
    assert {"--storage.tsdb.max-block-duration=4h", "--storage.tsdb.min-block-duration=4h"} <= set(args)


def test_newer_flag_is_omitted_for_older_thanos() -> None:
    """Thanos does not start with an unknown flag."""
    options = {"--prometheus.get_config_interval=5s", "--prometheus.get_config_timeout=9s"}
    for version, known in (("v0.28.1", set()), ("v0.29.0", options), ("", options)):
        args = containers(version=version, getConfigInterval="5s", getConfigTimeout="9s")["thanos-sidecar"]["args"]
        assert options & set(args) == known


def test_sidecar_without_uploads_keeps_compaction() -> None:
    made = containers()
    assert made["thanos-sidecar"]["volumeMounts"] == []
    assert not [word for word in made["prometheus"]["args"] if "block-duration" in word]


def test_shared_service_exposes_grpc_if_any_prometheus_has_a_sidecar() -> None:
    both = Cluster(prometheus("a", **EVERYTHING, thanos={}), prometheus("b", **EVERYTHING))
    ports = [
        [port["name"] for port in find_applied(both.plan(name), "Service", "prometheus-operated")["spec"]["ports"]]
        for name in ("a", "b")
    ]
    assert ports == [["web", "grpc"], ["web", "grpc"]]
