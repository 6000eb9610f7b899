"""A Prometheus gets the schedules of its class as PrometheusSnapshots, and restores from them."""

import pytest

from common.control.plan import Delete
from common.features.classes.report import schedule_settings_condition
from common.features.classes.resolve import resolve
from common.kube.compare import with_applied_hash
from common.resources.class_record import CLASS_RECORDED, encode_record
from common.resources.decode import decode
from prom_operator.api import v1, v1_class
from tests.support.class_backups import HOURLY, S3, resource
from tests.support.prom.deployed import STORAGE, actions
from tests.support.prom.observations import Cluster, applied, find_applied, prometheus
from tests.unit.prom_operator.backup.test_analyze import snapshot


def server(*schedules, annotations=None):
    spec = {"defaults": {"prometheus": {"snapshots": schedules}}, "backups": {"destination": S3}}
    record = resolve(resource(v1_class.KIND, "gold", spec), resource(v1.KIND, "p", {}, "default"))
    manifest = prometheus(storage=STORAGE)
    manifest["metadata"]["annotations"] = annotations or {}
    recorded = {"type": CLASS_RECORDED, "status": "True", "message": encode_record(record)}
    return manifest | {"status": {"conditions": [recorded]}}


def kinds(plan):
    return {manifest["kind"] for manifest in applied(plan)}


def test_a_new_server_searches_the_destination_before_its_schedule_exists():
    cluster = Cluster(server(HOURLY))
    plan = cluster.plan()
    schedule = find_applied(plan, "PrometheusSnapshot", "p-hourly")
    assert schedule["spec"]["prometheusName"] == "p"
    assert None not in schedule["spec"]["destination"].values(), "the API server rejects null in an apply"
    assert [owner["kind"] for owner in schedule["metadata"]["ownerReferences"]] == ["Prometheus"]
    assert "StatefulSet" not in kinds(plan)
    (job,) = (manifest for manifest in applied(plan) if manifest["kind"] == "Job")
    assert "--prefix=namespaces/default/prometheus/p" in str(job)
    assert "--take-over=default/p" in str(job), "the restore is optional"

    cluster.put(with_applied_hash(schedule))
    assert find_applied(cluster.plan(), "Job", job["metadata"]["name"]) == job


def test_only_the_generated_resource_is_deleted_with_its_schedule():
    generated = with_applied_hash(find_applied(Cluster(server(HOURLY)).plan(), "PrometheusSnapshot", "p-hourly"))
    own = snapshot(schedule="@daily")
    own["metadata"]["labels"] = generated["metadata"]["labels"]
    assert [one.name for one in actions(Cluster(server(), generated, own).plan(), Delete)] == ["p-hourly"]


def test_a_resource_of_the_team_takes_the_place_of_its_namesake():
    own = snapshot(schedule="@daily")
    own["metadata"]["name"] = "p-hourly"
    assert "PrometheusSnapshot" not in kinds(Cluster(server(HOURLY), own).plan())


def test_a_copy_gets_no_schedule():
    assert "PrometheusSnapshot" not in kinds(Cluster(server(HOURLY, annotations={"triad.dev/copy-of": "other"})).plan())


@pytest.mark.parametrize(
    "text",
    [
        "[{name: hourly, retension: {maxAge: 90d}}]",
        "[{name: hourly, retention: {maxAge: forever}}]",
        "[{name: nightly, retention: {maxAge: 90d}}]",
        "[{name: hourly, destination: {bucket: other}}]",
        "[{name: hourly}, {name: hourly}]",
        "[{name: hourly, retention: {1: 2}}]",
        "{name: hourly",
    ],
)
def test_a_mistake_in_the_own_settings_is_reported_and_deletes_no_backup(text):
    manifest = server(HOURLY | {"retention": {"count": 2}}, annotations={"triad.dev/snapshots": text})
    spec = find_applied(Cluster(manifest).plan(), "PrometheusSnapshot", "p-hourly")["spec"]
    assert (spec["destination"]["bucket"], "retention" in spec) == ("backups", False)
    assert schedule_settings_condition(decode(v1.KIND, manifest), v1_class.KIND).reason == "InvalidAnnotation"
