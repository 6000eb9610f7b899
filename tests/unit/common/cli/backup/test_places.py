import pytest

from common.cli.applications import applications
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.places import choose_place
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject
from common.features.backups.api import Destination

ETCD = applications()[0]
DB = Subject(ETCD, ETCD.clusters[0], "team", "db")
HOURLY = Place(Destination(bucket="hot", secret_name="keys"), "schedule hourly", "hourly")


def test_schedules_with_one_location_need_no_choice():
    daily = Place(Destination(bucket="hot", prefix="team/db"), "schedule daily", "daily")
    assert choose_place(DB, [HOURLY, daily], DestinationFlags()) == HOURLY


def test_a_flag_without_a_bucket_changes_one_field():
    chosen = choose_place(DB, [HOURLY], DestinationFlags(fields={"region": "eu-west-1"}))
    assert chosen.destination == Destination(bucket="hot", secret_name="keys", region="eu-west-1")


def test_another_bucket_gets_no_credentials_of_the_schedule():
    chosen = choose_place(DB, [HOURLY], DestinationFlags(fields={"bucket": "other"}))
    assert chosen.destination == Destination(bucket="other")


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        (DestinationFlags("daily"), "has no schedule daily. Use hourly."),
        (DestinationFlags(fields={"bucket": "A"}), "--destination: Expected a bucket name"),
        (DestinationFlags(fields={"endpoint": "s3.example.com"}), "--endpoint: Expected a URL"),
        (DestinationFlags(fields={"webIdentity": {"audience": "sts"}}), "--role-arn: Required"),
        (DestinationFlags(fields={"encryption": {"algorithm": "AES256", "kmsKeyId": "k"}}), "--kms-key-id: kmsKeyId"),
    ],
)
def test_an_error_names_the_flag(flags, message):
    with pytest.raises(CommandError, match=message):
        choose_place(DB, [HOURLY], flags)
