"""The command line of a Job, from the builder to the request that the program reads."""

import pytest

from common.features.backups.api import Destination
from common.features.backups.formats.manifest import Owner
from common.features.backups.programs.entrypoint import BaseSnapshotRequest, owner_from, request_from, snapshot_parser
from common.features.backups.workloads.arguments import bucket_options, format_args
from common.storage.transfer.storage import BucketConfig


def parse(**more):
    options = {**bucket_options(Destination(bucket="b", secret_name="s3")), "owner-uid": "u", "owner": "ns/db", **more}
    return snapshot_parser("test", 1.0).parse_args(format_args(options))


def test_zero_one_and_empty_are_values_and_booleans_are_switches():
    options = {"zero": 0, "one": 1, "empty": "", "on": True, "off": False, "unset": None, "each": ["a", "-b"]}
    assert format_args(options) == ["--zero=0", "--one=1", "--empty=", "--on", "--each=a", "--each=-b"]


def test_the_program_reads_what_the_builder_writes():
    options = parse(schedule="hourly", keep=3)
    assert request_from(BaseSnapshotRequest, options, owner=owner_from(options)) == BaseSnapshotRequest(
        place=BucketConfig(bucket="b", credentials="/var/run/triad/s3"),
        owner=Owner(uid="u", namespace="ns", name="db"),
        schedule="hourly",
        count=3,
    )


def test_a_field_without_an_option_is_an_error_even_with_a_default():
    class Request(BaseSnapshotRequest, frozen=True, kw_only=True):
        forgotten: str = ""

    with pytest.raises(KeyError, match="forgotten"):
        request_from(Request, parse())
