"""The destinations that the schedules of a class get, and the classes that would not keep teams apart."""

import msgspec
import pytest

from common.features.classes.resolve import resolve
from es_operator.api import v1_class as es_class
from etcd_operator.api import v1, v1_class
from prom_operator.api import alertmanager
from prom_operator.api import v1 as prometheus
from prom_operator.api import v1_class as prom_class
from tests.support.class_backups import HOURLY, S3, resource

ENCRYPTED = {"destination": S3, "clientEncryption": {"secretName": "root"}}
PROVIDED = {"namespaceSecrets": {"name": "backups"}}
SHARED = {"bucket": "backups", "secretName": "s3-keys"}


def resolved(backups, schedule=HOURLY, namespace="team-a"):
    spec = {"defaults": {"version": "3.6.16", "snapshots": [schedule]}, "backups": backups}
    record = resolve(resource(v1_class.KIND, "gold", spec), resource(v1.KIND, "db", {}, namespace))
    return msgspec.convert(record.defaults, v1.KIND.spec)


def test_a_schedule_gets_the_folder_and_the_secrets_of_its_cluster():
    spec = resolved({**ENCRYPTED, "destination": S3 | {"prefix": "prod"}})
    destination = spec.snapshots[0].destination
    assert destination.url(destination.prefix) == "s3://backups/prod/namespaces/team-a/etcd/db"
    assert destination.secret_names == ("db-etcd-backup-caeb24", "db-etcd-backup-keys")
    assert spec.restore_from.optional


def test_a_copy_has_credentials_of_its_own():
    backups = ENCRYPTED | {"copyDestination": S3 | {"bucket": "offsite"}}
    (schedule,) = resolved(backups, HOURLY | {"copy": {"schedule": "@daily"}}).snapshots
    copy = schedule.copy.destination
    assert (copy.bucket, copy.prefix, copy.client_encryption) == ("offsite", schedule.destination.prefix, None)
    assert copy.secret_name != schedule.destination.secret_name


@pytest.mark.parametrize(
    ("place", "url"),
    [
        ({"azure": {"account": "acme", "containerPrefix": "backups-"}}, "azure://acme/backups-team-a"),
        ({"gcs": {"bucketPrefix": "acme-"}}, "gs://acme-team-a"),
    ],
)
def test_other_clouds_have_a_container_for_each_namespace(place, url):
    assert resolved({"destination": place | PROVIDED}).snapshots[0].destination.url() == url


def test_a_volume_belongs_to_its_namespace_already():
    schedule = HOURLY | {"destination": {"volume": {"claimName": "backups"}}}
    assert resolved(None, schedule).snapshots[0].destination.url() == "pvc://backups"


def test_the_schedules_of_a_prometheus_stay_out_of_its_spec():
    spec = {"defaults": {"prometheus": {"snapshots": [HOURLY | {"drill": "@weekly"}]}}, "backups": ENCRYPTED}
    gold = resource(prom_class.KIND, "gold", spec)
    record = resolve(gold, resource(prometheus.KIND, "main", {}, "team-a"))
    assert record.defaults == {}
    assert [(one["drill"], one["destination"]["prefix"]) for one in record.schedules] == [
        ("@weekly", "namespaces/team-a/prometheus/main")
    ]
    assert resolve(gold, resource(alertmanager.KIND, "main", {}, "team-a")).backups == {}


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        ({"defaults": {"snapshots": [HOURLY | {"destination": SHARED}]}}, "would share this destination"),
        ({"defaults": {"restoreFrom": {"destination": SHARED}}}, "would share this destination"),
        ({"defaults": {"snapshots": [HOURLY]}}, "Set backups.destination"),
        (
            {"defaults": {"snapshots": [HOURLY | {"copy": {"schedule": "@daily"}}]}, "backups": ENCRYPTED},
            "Set backups.copyDestination",
        ),
        (
            {"defaults": {"snapshots": [HOURLY | {"copy": {"destination": SHARED}}]}, "backups": ENCRYPTED},
            "would share this destination",
        ),
        ({"backups": {"destination": SHARED}}, "its own identity"),
        ({"backups": {"destination": S3 | PROVIDED}}, "its own identity"),
        ({"backups": {"destination": S3 | {"prefix": "namespaces/team-a"}}}, "cannot have the segment"),
        ({"backups": {"destination": S3 | {"prefix": "team-*"}}}, "a key prefix"),
        ({"backups": {"destination": S3 | {"endpoint": None}}}, "AWS needs region"),
        ({"backups": {"destination": {"gcs": {"bucketPrefix": "a-"}, "sts": S3["sts"]}}}, "only to S3"),
        ({"backups": {"destination": S3, "copyDestination": S3}}, "the same place"),
    ],
)
def test_an_invalid_class(spec, message):
    assert message in resource(v1_class.KIND, "gold", spec).problem.message


def test_elasticsearch_cannot_encrypt_in_the_pod():
    assert "backups.clientEncryption" in resource(es_class.KIND, "gold", {"backups": ENCRYPTED}).problem.message


@pytest.mark.parametrize("schedule", [{"name": "hourly"}, HOURLY | {"format": "Zip"}, HOURLY | {"continuous": True}])
def test_the_schedules_of_a_prometheus_are_checked(schedule):
    spec = {"defaults": {"prometheus": {"snapshots": [schedule]}}, "backups": ENCRYPTED}
    assert "defaults.prometheus.snapshots[0]" in resource(prom_class.KIND, "gold", spec).problem.message
