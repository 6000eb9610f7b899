"""The kinds of destination: validation, what their Jobs get, and what the status says about them."""

import subprocess
import sys

import msgspec
import pytest

from common.features.backups.api import Destination, SnapshotSchedule, StoredLocation
from common.features.backups.job_settings import JobSettings
from common.features.backups.programs.entrypoint import bucket_config_from, bucket_config_of
from common.features.backups.programs.list_program import list_parser
from common.features.backups.schedules.observation import ObservedSnapshots
from common.features.backups.schedules.rules import snapshot_condition
from common.features.backups.workloads.arguments import S3_CREDENTIALS_DIRECTORY, bucket_options, format_args
from common.features.backups.workloads.job_pods import KEYS_DIRECTORY, access_patch, with_job_access

AZURE = {"azure": {"account": "acme", "container": "backups"}}
GCS = {"gcs": {"bucket": "my_backups"}}
VOLUME = {"volume": {"claimName": "backups"}}
ENCRYPTED = {"clientEncryption": {"secretName": "age"}}


def to(fields):
    return msgspec.convert(fields, Destination)


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({}, "set exactly one of"),
        (AZURE | {"bucket": "backups"}, "set exactly one of"),
        (AZURE | {"region": "eu"}, "region does not apply to azure"),
        (GCS | {"encryption": {"algorithm": "AES256"}}, "encryption does not apply to gcs"),
        (VOLUME | {"secretName": "keys"}, "secretName does not apply to volume"),
        (VOLUME | {"prefix": "a/../../etc"}, "prefix cannot contain"),
        (AZURE | {"prefix": "a//b"}, "prefix cannot contain"),
        ({"azure": {"account": "acme.blob.core.windows.net", "container": "backups"}}, "azure.account"),
    ],
)
def test_invalid_destinations(fields, message):
    with pytest.raises(msgspec.ValidationError, match=message):
        to(fields)


@pytest.mark.parametrize(
    ("fields", "url"),
    [
        ({"bucket": "backups", "secretName": "s", "region": "eu"}, "s3://backups/a/b"),
        (AZURE | {"secretName": "s", "endpoint": "https://blob.example.com"}, "azure://acme/backups/a/b"),
        (GCS, "gs://my_backups/a/b"),
        (VOLUME, "pvc://backups/a/b"),
    ],
)
def test_a_job_and_the_stored_state_describe_the_same_location(fields, url):
    stored = msgspec.json.decode(msgspec.json.encode(StoredLocation.of(to(fields | ENCRYPTED))), type=StoredLocation)
    assert stored.url("a/b") == to(fields).url("a/b") == url
    config = bucket_config_from(list_parser("any").parse_args(format_args(bucket_options(stored))))
    expected = bucket_config_of(to(fields), S3_CREDENTIALS_DIRECTORY)
    assert config == msgspec.structs.replace(expected, encryption_keys=KEYS_DIRECTORY)


def test_the_webhook_of_aks_is_asked_for_a_token_unless_there_is_only_a_secret():
    def labeled(**fields):
        return "metadata" in access_patch(to(AZURE | fields))

    assert (labeled(), labeled(secretName="s"), labeled(secretName="ca", serviceAccountName="a")) == (True, False, True)


def test_only_the_container_that_restores_gets_the_keys_and_reads_the_volume():
    pod = {"spec": {"initContainers": [{"name": "fetch"}], "containers": [{"name": "etcd"}]}}
    spec = with_job_access(pod, "fetch", JobSettings(), to(VOLUME | ENCRYPTED))["spec"]
    assert spec["containers"] == [{"name": "etcd"}]
    mounts = {mount["mountPath"]: mount["readOnly"] for mount in spec["initContainers"][0]["volumeMounts"]}
    assert mounts == {KEYS_DIRECTORY: True, "/mnt/backups/backups": True}


@pytest.mark.parametrize(
    ("fields", "observed", "sharers", "reason"),
    [
        (AZURE | {"secretName": "s"}, {"secret_keys": {"s": {"access-key", "secret-key"}}}, "", "SecretIncomplete"),
        (AZURE | {"secretName": "s"}, {"secret_keys": {"s": {"sas-token"}}}, "", "NoneYet"),
        (GCS | {"secretName": "s"}, {"secret_keys": {"s": {"a.json", "b.json"}}}, "", "SecretIncomplete"),
        (GCS | {"secretName": "s"}, {"secret_keys": {"s": {"key.json"}}}, "", "NoneYet"),
        (GCS | ENCRYPTED, {"missing_secrets": ("age",)}, "", "SecretMissing"),
        (GCS | ENCRYPTED, {"secret_keys": {"age": {"old.txt"}}}, "", "SecretIncomplete"),
        (VOLUME, {"volumes": {"backups": "missing"}}, "", "VolumeMissing"),
        (VOLUME, {"volumes": {"backups": "exclusive"}}, "the members", "VolumeNotShared"),
        (VOLUME, {"volumes": {"backups": "exclusive"}}, "", "NoneYet"),
    ],
)
def test_the_condition_names_what_a_destination_lacks(fields, observed, sharers, reason):
    schedules = [SnapshotSchedule(name="h", schedule="@hourly", destination=to(fields))]
    assert snapshot_condition(ObservedSnapshots(**observed), schedules, 0, sharers=lambda _: sharers).reason == reason


@pytest.mark.parametrize("package", ["etcd_operator", "es_operator", "prom_operator"])
def test_no_storage_library_is_imported_before_it_is_used(package):
    code = f"import sys, {package}.operator, {package}.backup.jobs.backup; print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", code], check=True, capture_output=True, text=True).stdout.split()
    assert not {"boto3", "google.auth", "msal", "pyrage"} & set(loaded)
