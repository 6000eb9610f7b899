"""Pod settings that depend on the release or on the variant of its image."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.prom.observations import Cluster, applied, find_applied, prometheus
from tests.unit.prom_operator.backup.test_analyze import pod_of
from tests.unit.prom_operator.prometheus.test_pod import arguments, container
from tests.unit.prom_operator.restore.test_analyze import reconcile, restore, world

TLS = {"certFile": "/tls/c", "keyFile": "/tls/k"}
ZONES = {"shards": 3, "shardingStrategy": {"mode": "Topology", "topology": {"values": ["east", "west"]}}}
ZONE = "topology.kubernetes.io/zone"
DISTROLESS = [{"version": "v3.14.0-distroless"}, {"image": "quay.io/prometheus/prometheus:v3.14.0-distroless"}]


@pytest.mark.parametrize("image", DISTROLESS)
def test_https_on_localhost_is_probed_with_promtool(image: dict[str, Any]) -> None:
    spec = {**image, "listenLocal": True, "web": {"tlsConfig": TLS}}
    command = container(**spec)["livenessProbe"]["exec"]["command"]
    assert command[:4] == ["/bin/promtool", "check", "healthy", "--url=https://localhost:9090"]
    files = find_applied(Cluster(prometheus(**spec)).plan(), "Secret", "prometheus-p-web-config")["data"]
    assert command[4].rpartition("/")[2] in files


@pytest.mark.parametrize(("image", "user"), [({}, 65534), *((image, 65532) for image in DISTROLESS)])
def test_a_job_runs_as_the_user_of_the_image(image: dict[str, Any], user: int) -> None:
    job = applied(reconcile(world(restore(securityContext={"fsGroup": 5}, **image))))[0]
    assert pod_of(job)["securityContext"]["runAsUser"] == user


@pytest.mark.parametrize(
    ("shard", "zone", "number"), [("", "east", "0"), ("-shard-1", "west", "0"), ("-shard-2", "east", "1")]
)
def test_shards_take_turns_in_the_zones(shard: str, zone: str, number: str) -> None:
    plan = Cluster(prometheus(nodeSelector={"disk": "ssd", ZONE: "north"}, **ZONES)).plan()
    pod = find_applied(plan, "StatefulSet", f"prometheus-p{shard}")["spec"]["template"]["spec"]
    assert pod["nodeSelector"] == {"disk": "ssd", ZONE: zone}
    for reloader in (pod["initContainers"][0], pod["containers"][1]):
        variables = {item["name"]: item.get("value") for item in reloader["env"]}
        assert (variables["TOPOLOGY_ZONE"], variables["INZONE_SHARD"]) == (zone, number)


def test_a_volume_is_restored_in_the_zone_of_its_shard() -> None:
    strategy = {"mode": "Topology", "topology": {"values": ["east"]}}
    job = applied(reconcile(world(restore(shardingStrategy=strategy))))[0]
    assert pod_of(job)["nodeSelector"] == {ZONE: "east"}


@pytest.mark.parametrize(
    ("version", "sidecar", "delayed"),
    [
        ("v3.9.0", {}, True),
        ("v3.8.1", {}, False),
        ("v3.9.0", {"version": "v0.41.0"}, False),
        ("v3.9.0", {"blockSize": "1h"}, False),
        ("v3.9.0", {"additionalArgs": [{"name": "shipper.upload-compacted"}]}, False),
    ],
)
def test_compaction_waits_for_uploads_or_is_off(version: str, sidecar: dict[str, Any], delayed: bool) -> None:
    spec = {"version": version, "thanos": {"version": "v0.42.0", "objectStorageConfigFile": "/bucket", **sidecar}}
    flags = " ".join(arguments(**spec))
    assert ("delay-compact-file.path=/prometheus/thanos.shipper.json" in flags) == delayed
    assert ("max-block-duration" in flags) != delayed
    assert ("--shipper.ignore-unequal-block-size" in container("thanos-sidecar", **spec)["args"]) == delayed


@pytest.mark.parametrize(
    ("version", "expected"),
    [("v0.36.1", []), ("v0.41.0", ["min-version=1.2"]), ("v0.42.0", ["min-version=1.2", "ciphers=A", "curves=B"])],
)
def test_grpc_options_depend_on_the_thanos_release(version: str, expected: list[str]) -> None:
    tls = {**TLS, "minVersion": "TLS12", "cipherSuites": ["A"], "curves": ["B"]}
    flags = container("thanos-sidecar", thanos={"version": version, "grpcServerTlsConfig": tls})["args"]
    assert [flag.removeprefix("--grpc-server-tls-") for flag in flags if "server-tls" in flag][2:] == expected


@pytest.mark.parametrize(("version", "flag"), [("v3.10.0", True), ("v3.11.0", False)])
def test_a_user_managed_file_decides_the_retention_where_it_can(version: str, flag: bool) -> None:
    assert ("--storage.tsdb.retention.time=24h" in arguments(version=version)) == flag


def test_an_early_release_gets_only_flags_that_it_has() -> None:
    spec = {"retentionSize": "1GB", "retention": "1d", "walCompression": False, "enableFeatures": ["a"]}
    flags = [flag for flag in arguments(version="v2.6.1", **spec) if not flag.startswith(("--web.", "--config."))]
    assert flags == ["--storage.tsdb.path=/prometheus", "--storage.tsdb.retention=1d"]
