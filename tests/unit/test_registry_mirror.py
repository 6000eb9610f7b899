"""The registry mirror in the plans of all three operators."""

import json
from pathlib import Path

import msgspec
import pytest
import yaml
from msgspec.structs import replace

from common.control.commands.cli import main
from common.control.plan import Delete
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.objects import StatefulSet
from common.workload.registry import DEFAULT_OPERATOR_IMAGE, Registry
from es_operator.api.versions import image_tag
from es_operator.cluster.environment import Environment
from es_operator.membership.scaling import desired_workloads
from es_operator.operator import OPERATOR as ES
from es_operator.upgrade.rules import target_release
from es_operator.workload import observe as es_pods
from etcd_operator.operator import OPERATOR as ETCD
from etcd_operator.restore.objects import cleanup_job, ensure_job
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreObservation
from prom_operator.operator import OPERATOR as PROM
from tests.support.es import observations as es
from tests.support.etcd.observations import cluster
from tests.support.prom import observations as prom

ROOT = Path(__file__).parents[2]
MIRROR = "mirror.example:5000/a/b"
ELASTICSEARCH = "elasticsearch/elasticsearch"
RELOADER = "prometheus-operator/prometheus-config-reloader"


def pod_specs(value):
    if isinstance(value, dict) and "containers" in value:
        yield value
    elif isinstance(value, dict | list):
        for child in value.values() if isinstance(value, dict) else value:
            yield from pod_specs(child)


@pytest.mark.parametrize(
    ("operator", "path", "edit", "repositories"),
    [
        (ETCD, "deploy/etcd/examples/snapshots.yaml", {}, {"coreos/etcd"}),
        (
            ETCD,
            "deploy/etcd/examples/cluster.yaml",
            {"restoreFrom": {"destination": {"bucket": "abc"}}},
            {"coreos/etcd"},
        ),
        (
            ES,
            "deploy/elasticsearch/examples/snapshots.yaml",
            {"plugins": ["analysis-icu"], "restoreFrom": None},
            {ELASTICSEARCH},
        ),
        (ES, "tests/golden/es/data.triad.dev/v1/opensearch.yaml", {}, {"opensearchproject/opensearch"}),
        (
            ES,
            "tests/golden/es/enterprises.upmc.com/v1/everything.yaml",
            {},
            {ELASTICSEARCH, "upmcenterprises/kibana", "upmcenterprises/cerebro"},
        ),
        (
            PROM,
            "tests/golden/prom/v1/shards.yaml",
            {"thanos": {}},
            {"prometheus/prometheus", "thanos/thanos", RELOADER},
        ),
        (PROM, "deploy/prometheus/examples/alertmanager.yaml", {}, {"prometheus/alertmanager", RELOADER}),
        (PROM, "tests/golden/prom/v1/thanos-ruler.yaml", {"image": ""}, {"thanos/thanos", RELOADER}),
    ],
)
def test_every_pod_pulls_from_the_mirror(operator, path, edit, repositories, tmp_path, monkeypatch, capsys):
    monkeypatch.delenv("TRIAD_IMAGE", raising=False)
    monkeypatch.setenv("TRIAD_REGISTRY_MIRROR", MIRROR)
    monkeypatch.setenv("TRIAD_IMAGE_PULL_SECRETS", "login")
    documents = list(yaml.safe_load_all((ROOT / path).read_text()))
    next(document for document in documents if "spec" in document)["spec"] |= edit
    (tmp_path / "input.yaml").write_text(yaml.safe_dump_all(documents))

    assert main(operator, ["plan", "-f", str(tmp_path / "input.yaml"), "-o", "json"]) == 0

    pods = list(pod_specs(json.loads(capsys.readouterr().out)))
    images = {c["image"] for pod in pods for c in pod["containers"] + pod.get("initContainers", [])}
    assert {image.rpartition(":")[0] for image in images - {DEFAULT_OPERATOR_IMAGE}} == {
        f"{MIRROR}/{name}" for name in repositories
    }
    assert all(pod["imagePullSecrets"].count({"name": "login"}) == 1 for pod in pods)


def test_plan_reports_an_invalid_mirror(monkeypatch, capsys):
    monkeypatch.setenv("TRIAD_REGISTRY_MIRROR", "https://mirror.example")
    assert main(ETCD, ["plan", "-f", str(ROOT / "deploy/etcd/examples/cluster.yaml")]) == 1
    assert "TRIAD_REGISTRY_MIRROR must be" in capsys.readouterr().err


def test_new_mirror_restarts_one_prometheus_shard_at_a_time():
    running = prom.Cluster(prom.prometheus(shards=3))
    running.settle()
    running.world.registry = Registry(mirror=MIRROR)
    assert [m["metadata"]["name"] for m in prom.applied(running.plan()) if m["kind"] == "StatefulSet"] == [
        "prometheus-p"
    ]


def test_pending_etcd_job_is_recreated_only_when_the_pull_secrets_change():
    def job(registry):
        return cleanup_job(
            replace(cluster("abc"), restores=RestoreObservation(image=DEFAULT_OPERATOR_IMAGE, registry=registry)),
            "db-0",
        )

    registry = Registry(pull_secrets=("login",), operator_image=DEFAULT_OPERATOR_IMAGE)
    applied = with_applied_hash(registry.manifest(job(registry)))["metadata"]["annotations"][APPLIED_HASH]
    pending = ObservedRestoreJob(name="job", id="r1", part="tidy", stall_reason="ImagePullBackOff", applied=applied)
    assert ensure_job(job(registry), pending, "") == ()
    (step,) = ensure_job(job(replace(registry, pull_secrets=("corrected",))), pending, "")
    assert isinstance(step.action, Delete)


def test_elasticsearch_stops_using_a_removed_mirror_during_a_blocked_downgrade():
    registry = Registry(mirror=MIRROR)
    mirrored = es.running(environment=Environment(registry=registry))
    (manifest,) = map(registry.manifest, desired_workloads(mirrored, target_release(mirrored)))
    live = es_pods.parse_stateful_set(msgspec.json.decode(msgspec.json.encode(manifest), type=StatefulSet))

    blocked = target_release(es.asks_for(es.replaced(es.running(), workloads=(live,)), es.spec_of(version="7.17.29")))

    assert blocked.blocker.code == "DowngradeRefused"
    assert blocked.image == f"docker.elastic.co/{ELASTICSEARCH}:8.19.0"


def test_elasticsearch_version_is_read_from_a_mirrored_tag():
    assert image_tag(f"{MIRROR}/{ELASTICSEARCH}:8.19.0@sha256:ab") == "8.19.0"
    assert image_tag(f"{MIRROR}/{ELASTICSEARCH}") == ""
