"""Temporary credentials for one folder, on a MinIO that enforces their policy behind a private CA."""

import asyncio
import os
import shutil
import time
from copy import copy

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError
from msgspec.structs import astuple, replace

from common.features.backups.programs.list_program import ListRequest
from common.storage.backends.s3 import Bucket
from common.storage.backends.s3_sts import AccessKeys, Folder, Role, assume_role, check_confinement, check_read_only
from common.storage.failure import Failure
from common.storage.secret_keys import OWN_NAMES
from common.storage.transfer.multipart import upload
from common.storage.transfer.storage import BucketConfig
from deploy.install.waiting import State, eventually
from etcd_operator.backup.jobs.listing import read_snapshots
from tests.integration.prom.loopback import Prometheus
from tests.integration.prom.test_snapshot_program import Programs
from tests.integration.snapshot.conftest import Snapshots
from tests.integration.snapshot.test_restore import Volume, choose
from tests.support.minio import REGION, MinIO
from tests.support.ports import free_port
from tests.support.s3_fixtures import MinIOBucket
from tests.support.servers import ACCESS, SECRET
from tests.support.streamer import QUICK, Streamer

PLATFORM = AccessKeys(ACCESS, SECRET)
ROLE = Role(session_name="test", seconds=43200)
THEIRS = "teams/team-ab/db/backup"
PART = 5 << 20


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with MinIO(tmp_path_factory.mktemp("minio"), tls=True) as minio:
        yield minio


@pytest.fixture
def bucket(server, monkeypatch):
    for variable in ("AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE"):
        monkeypatch.setenv(variable, os.devnull)  # Bucket sets them, and they must not outlast the test
    created = MinIOBucket(server, lock="ENABLED")
    created.write(THEIRS, b"data")
    return created


def folder_of(bucket, team):
    ca = bucket.server.ca.read_text()
    return Folder(bucket=bucket.bucket, path=f"teams/{team}", region=REGION, endpoint=bucket.url, ca=ca)


def issue(bucket, team, role=ROLE):
    return asyncio.run(assume_role(PLATFORM, role, folder_of(bucket, team)))[0]


def mounted(bucket, team, directory, role=ROLE):
    """Return the bucket as a Job of the team accesses it."""
    directory.mkdir(exist_ok=True)
    shutil.copy(bucket.server.ca, directory)
    for name, value in zip(OWN_NAMES, astuple(issue(bucket, team, role)), strict=True):
        (directory / name).write_text(value)
    view = copy(bucket)
    view.keys = directory
    return view


async def test_the_credentials_last_as_long_as_requested_and_pass_the_check(bucket):
    folder = folder_of(bucket, "team-a")
    before = time.time()
    keys, expires = await assume_role(PLATFORM, ROLE, folder)
    assert before - 1 <= expires - ROLE.seconds <= time.time()
    await check_confinement(keys, folder)


def test_every_request_for_the_backups_of_another_team_is_refused(bucket):
    session = boto3.Session(*astuple(issue(bucket, "team-a")))
    config = Config(s3={"addressing_style": "path"})
    client = session.client("s3", REGION, endpoint_url=bucket.url, verify=str(bucket.server.ca), config=config)
    version = bucket.call("head_object", Key=THEIRS)["VersionId"]
    requests = [
        ("get_object", {"Key": THEIRS}),
        ("put_object", {"Key": THEIRS, "Body": b"other"}),
        ("delete_object", {"Key": THEIRS}),
        ("delete_object", {"Key": THEIRS, "VersionId": version}),
        ("create_multipart_upload", {"Key": THEIRS}),
        ("copy_object", {"Key": "teams/team-a/copy", "CopySource": f"{bucket.bucket}/{THEIRS}"}),
        ("list_multipart_uploads", {}),
        ("delete_bucket_lifecycle", {}),
        *(("list_objects_v2", {"Prefix": prefix}) for prefix in ("", "teams/", "teams/team-a", "teams/team-ab/")),
        ("list_object_versions", {"Prefix": "teams/team-ab/"}),
    ]
    for operation, arguments in requests:
        with pytest.raises(ClientError, match="AccessDenied"):
            getattr(client, operation)(Bucket=bucket.bucket, **arguments)
    assert bucket.server.versions(bucket.bucket) == ([THEIRS], [])
    client.put_object(Bucket=bucket.bucket, Key="teams/team-a/own", Body=b"data")


@pytest.mark.parametrize("arn", ["", "arn:aws:iam:::role/ignored"])
async def test_a_team_cannot_create_a_permanent_access_key(bucket, arn):
    keys, _ = await assume_role(PLATFORM, replace(ROLE, arn=arn), folder_of(bucket, "team-a"))
    assert bucket.server.add_access_key(*astuple(keys)) == 403
    assert bucket.server.add_access_key(ACCESS, SECRET) == 200


def test_etcd_is_backed_up_pruned_and_restored_by_its_team_alone(bucket, etcd, tmp_path):
    prefix = "teams/team-a/db"
    own = Snapshots(tmp_path, etcd, mounted(bucket, "team-a", tmp_path / "own"))
    etcd.fill(5)
    expired = own.take(prefix=prefix)["taken"][0]
    etcd.fill(40)
    result = own.take(prefix=prefix, keep=1)
    assert (result["exit"], result.get("warning", "")) == (0, "")
    assert expired not in bucket.files()
    volume = Volume(tmp_path, own, etcd, choose(own, tmp_path, f"--prefix={prefix}")["chosen"])
    assert volume.start()
    assert volume.keys("data") == 40

    other = Snapshots(tmp_path, etcd, mounted(bucket, "team", tmp_path / "other"))
    assert choose(other, tmp_path, f"--prefix={prefix}")["reason"] == "AccessDenied"
    assert other.take(prefix=prefix)["reason"] == "AccessDenied"


def test_a_clone_of_etcd_lists_and_restores_with_read_access_to_one_prefix(bucket, etcd, tmp_path):
    prefix = "teams/team-a/db"
    etcd.fill(5)
    key = Snapshots(tmp_path, etcd, mounted(bucket, "team-a", tmp_path / "own")).take(prefix=prefix)["taken"][0]
    stored = bucket.files()
    view = mounted(bucket, "team-a/db", tmp_path / "clone", replace(ROLE, read_only=True))
    place = BucketConfig(bucket=bucket.bucket, endpoint=bucket.url, credentials=str(view.keys))
    assert [one.key for one in read_snapshots(Bucket(place), ListRequest(place=place, prefix=prefix))] == [key]
    clone = Snapshots(tmp_path, etcd, view)
    volume = Volume(tmp_path, clone, etcd, choose(clone, tmp_path, f"--prefix={prefix}")["chosen"])
    assert volume.start()
    assert (volume.keys("data"), bucket.files()) == (5, stored)


def test_the_streamer_stores_a_continuous_backup(bucket, etcd, tmp_path):
    etcd.fill(5)
    streamer = Streamer(
        tmp_path, etcd.url, mounted(bucket, "team-a", tmp_path / "own"), prefix="teams/team-a/db", **QUICK
    )
    streamer.start()
    try:
        streamer.wait_until_recoverable(6)
        etcd.fill(5)
        streamer.wait_until_recoverable(11)
    finally:
        streamer.stop()
    assert "AccessDenied" not in streamer.log.read_text()


def test_prometheus_is_backed_up_and_restored_by_its_team_alone(bucket, tmp_path):
    server = Prometheus(tmp_path / "server")
    own = Programs(tmp_path, server, mounted(bucket, "team-a", tmp_path / "own"))
    server.start()
    try:
        eventually(lambda: State(bool(server.samples(time.time(), "up")), "no samples yet"), 30)
        result = own.snapshot(prefix="teams/team-a/p/shard-0", owner_uid="u", format="Incremental", keep=1)
    finally:
        server.stop()
    assert (result["exit"], result.get("warning", "")) == (0, "")
    data = Prometheus(tmp_path / "again", scrapes=False).data
    other = Programs(tmp_path, server, mounted(bucket, "team", tmp_path / "other"))
    assert other.restore(data, prefix="teams/team-a/p")["reason"] == "AccessDenied"
    assert own.restore(data, prefix="teams/team-a/p")["key"] == result["taken"][0]


def test_a_running_job_takes_the_new_contents_of_its_secret(bucket, tmp_path):
    """The first credentials are for another folder, so only the replaced ones can succeed."""
    secret = mounted(bucket, "earlier", tmp_path / "secret").keys
    storage = Bucket(BucketConfig(bucket=bucket.bucket, endpoint=bucket.url, credentials=str(secret)))
    with pytest.raises(Failure, match="AccessDenied"):
        storage.size("teams/team-a/large")
    mounted(bucket, "team-a", secret)
    assert upload(storage, "teams/team-a/large", [bytes(PART + 1)], PART) == PART + 1


@pytest.mark.parametrize(
    ("change", "reason"),
    [({}, "CredentialsNotConfined"), ({"bucket": "absent"}, "BucketMissing"), ({"ca": ""}, "EndpointUnreachable")],
)
async def test_the_check_refuses_the_credentials_of_the_platform(bucket, change, reason):
    with pytest.raises(Failure, match=reason):
        await check_confinement(PLATFORM, replace(folder_of(bucket, "team-a"), **change))


async def test_the_check_refuses_the_credentials_of_another_team(bucket):
    keys, _ = await assume_role(PLATFORM, ROLE, folder_of(bucket, "team-ab"))
    with pytest.raises(Failure, match="AccessDenied"):
        await check_confinement(keys, folder_of(bucket, "team-a"))


async def test_a_failure_names_the_server_and_no_key(bucket):
    folder = folder_of(bucket, "team-a")
    with pytest.raises(Failure, match=f"IdentityRejected: STS at {bucket.url}") as raised:
        await assume_role(AccessKeys(ACCESS, "wrong-secret"), ROLE, folder)
    assert "wrong-secret" not in str(raised.value)
    with pytest.raises(Failure, match=r"EndpointUnreachable: Cannot reach 127\.0\.0\.1"):
        await assume_role(PLATFORM, replace(ROLE, endpoint=f"http://127.0.0.1:{free_port()}"), folder)


async def test_a_reader_can_only_read_the_backups_of_one_cluster(bucket):
    folder = folder_of(bucket, "team-ab/db")
    bucket.write("teams/team-ab/db2/backup", b"data")
    keys, _ = await assume_role(PLATFORM, replace(ROLE, read_only=True), folder)
    await check_confinement(keys, folder)
    await check_read_only(keys, folder)
    config = Config(s3={"addressing_style": "path"})
    session = boto3.Session(*astuple(keys))
    client = session.client("s3", REGION, endpoint_url=bucket.url, verify=str(bucket.server.ca), config=config)
    assert client.get_object(Bucket=bucket.bucket, Key=THEIRS)["Body"].read() == b"data"
    requests = [
        ("get_object", {"Key": "teams/team-ab/db2/backup"}),
        ("list_objects_v2", {"Prefix": "teams/team-ab/"}),
        ("put_object", {"Key": THEIRS, "Body": b"other"}),
        ("delete_object", {"Key": THEIRS}),
        ("create_multipart_upload", {"Key": THEIRS}),
    ]
    for operation, arguments in requests:
        with pytest.raises(ClientError, match="AccessDenied"):
            getattr(client, operation)(Bucket=bucket.bucket, **arguments)


async def test_credentials_that_can_write_fail_the_check_which_stores_nothing(bucket):
    with pytest.raises(Failure, match="can also write or delete"):
        await check_read_only(PLATFORM, folder_of(bucket, "team-ab/db"))
    assert bucket.server.versions(bucket.bucket) == ([THEIRS], [])
