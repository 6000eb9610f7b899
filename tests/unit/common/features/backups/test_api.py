"""A destination's addressing and encryption, and what 0.1.0 stored or derived from a destination."""

import hashlib

import msgspec
import pytest

from common.control.reporting import one_shot
from common.features.backups.api import Destination, Retention, StoredLocation
from common.features.backups.workloads.arguments import bucket_options, format_args
from common.resources.decode import decode, format_validation_error
from etcd_operator.api import v1_restore
from etcd_operator.api.coreos_v1beta2_restore import RestoreSpec
from etcd_operator.api.v1 import RestoreFrom
from etcd_operator.restore.observation import resolve_legacy_source, restore_from_id

STORED_BY_0_1_0 = '{"bucket":"backups","prefix":null,"endpoint":null,"region":null,"pathStyle":false,"secretName":null}'


def destination(**fields):
    return msgspec.convert({"bucket": "backups", **fields}, Destination)


def arguments(location):
    return format_args(bucket_options(location))


@pytest.mark.parametrize(
    ("fields", "added"),
    [
        ({}, []),
        ({"pathStyle": True}, []),
        ({"serviceAccountName": "backup"}, []),
        ({"pathStyle": False}, ["--virtual-host"]),
        ({"webIdentity": {"roleArn": "arn:aws:iam::1:role/db"}}, ["--web-identity"]),
        ({"encryption": {"algorithm": "AES256"}}, ["--encryption=AES256"]),
        ({"encryption": {"algorithm": "aws:kms", "kmsKeyId": "k"}}, ["--encryption=aws:kms", "--kms-key-id=k"]),
    ],
)
def test_options_are_added_only_for_fields_that_are_set_and_survive_being_stored(fields, added):
    stored = msgspec.json.encode(StoredLocation.of(destination(**fields)))
    assert arguments(destination(**fields)) == ["--bucket=backups", *added]
    assert arguments(msgspec.json.decode(stored, type=StoredLocation)) == ["--bucket=backups", *added]
    assert isinstance(msgspec.json.decode(stored)["pathStyle"], bool), "0.1.0 rejects null"


def test_path_style_false_in_the_state_of_0_1_0_means_omitted():
    assert arguments(msgspec.json.decode(STORED_BY_0_1_0, type=StoredLocation)) == ["--bucket=backups"]


def test_a_legacy_restore_without_force_path_style_keeps_its_addressing():
    spec = {"etcdCluster": {"name": "db"}, "backupStorageType": "S3", "s3": {"path": "b/k", "awsSecret": "aws"}}
    assert not resolve_legacy_source(msgspec.convert(spec, RestoreSpec)).destination.virtual_host


@pytest.mark.parametrize("fields", [{}, {"pathStyle": False}])
def test_restore_from_keeps_the_id_that_0_1_0_gave_it(fields):
    rest = '"key":null,"before":null,"beforeRevision":null,"bumpRevision":null'
    released = f'uid\0{{"snapshotName":null,"destination":{STORED_BY_0_1_0},{rest}}}'
    found = restore_from_id("uid", RestoreFrom(destination=destination(**fields)))
    assert found == hashlib.sha256(released.encode()).hexdigest()[:12]
    assert found != restore_from_id("uid", RestoreFrom(destination=destination(**fields, serviceAccountName="other")))


def test_a_finished_restore_with_path_style_false_keeps_its_identity():
    def identity(**fields):
        spec = {"clusterName": "db", "source": {"destination": {"bucket": "backups", **fields}}}
        resource = decode(v1_restore.KIND, {"metadata": {"name": "r"}, "spec": spec})
        assert resource.problem is None
        return one_shot.identity(resource)

    assert identity(pathStyle=False) == identity() != identity(pathStyle=True)


def test_a_kms_key_requires_the_kms_algorithm():
    with pytest.raises(msgspec.ValidationError) as raised:
        destination(encryption={"algorithm": "AES256", "kmsKeyId": "alias/backups"})
    message = format_validation_error(str(raised.value), "destination")
    assert message.startswith("destination.encryption: kmsKeyId requires algorithm aws:kms")


@pytest.mark.parametrize(("age", "seconds"), [("30d", 2592000), ("2w", 1209600), ("1.5d", 129600), ("1w1d1h", 694800)])
def test_retention_may_be_in_days_and_weeks(age, seconds):
    assert msgspec.convert({"maxAge": age}, Retention).oldest == seconds
