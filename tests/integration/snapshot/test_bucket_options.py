"""Server-side encryption and addressing, from a destination through a Job's arguments to the server."""

from __future__ import annotations

import argparse
import socket
from pathlib import Path
from typing import Any

import msgspec
import pytest

from common.features.backups.api import Destination
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.store import claim_prefix
from common.features.backups.programs.entrypoint import add_bucket_options, bucket_config_from
from common.features.backups.programs.holds import hold_snapshot
from common.features.backups.workloads.arguments import bucket_options, format_args
from common.storage.backends.s3 import Bucket
from common.storage.failure import Failure
from common.storage.transfer.multipart import upload
from tests.integration.snapshot.conftest import Snapshots
from tests.support.minio import DOMAIN, KMS_KEY, MinIO
from tests.support.s3_fixtures import MinIOBucket, Store, versitygw_only
from tests.support.servers import Etcd

OWNER = Owner(uid="u")
PART = 5 << 20


def client(s3: Store, **fields: Any) -> Bucket:
    to = msgspec.convert({"bucket": s3.bucket, "endpoint": s3.url, **fields}, Destination)
    parser = argparse.ArgumentParser()
    add_bucket_options(parser)
    arguments = format_args({**bucket_options(to), "path-style": to.path_style, "credentials": s3.keys})
    return Bucket(bucket_config_from(parser.parse_args(arguments)))


@pytest.mark.parametrize(
    ("encryption", "key_id"),
    [({"algorithm": "AES256"}, None), ({"algorithm": "aws:kms", "kmsKeyId": KMS_KEY}, f"arn:aws:kms:{KMS_KEY}")],
)
def test_every_write_is_encrypted(minio: MinIO, encryption: dict[str, str], key_id: str | None) -> None:
    s3 = MinIOBucket(minio)
    claim_prefix(client(s3), "db", OWNER)  # from before encryption was configured
    bucket = client(s3, encryption=encryption)
    claim_prefix(bucket, "db", OWNER)
    upload(bucket, "db/parts", [bytes(PART), b"end"], PART)
    hold_snapshot(bucket, "db/parts")
    heads = [s3.call("head_object", Key=key) for key in s3.files()]
    assert [(h["ServerSideEncryption"], h.get("SSEKMSKeyId")) for h in heads] == [(encryption["algorithm"], key_id)] * 3
    assert bucket.read("db/parts", PART, 3) == b"end"
    assert [stored.size for stored in bucket.list_("db/parts")] == [PART + 3, 2]


def test_an_unknown_kms_key_fails_the_run_and_leaves_the_snapshots(minio: MinIO, etcd: Etcd, tmp_path: Path) -> None:
    snapshots = Snapshots(tmp_path, etcd, MinIOBucket(minio))
    assert snapshots.take(encryption="aws:kms", kms_key_id=KMS_KEY)["exit"] == 0
    before = snapshots.s3.files()
    result = snapshots.take(encryption="aws:kms", kms_key_id="unknown", keep=1)
    assert (result["reason"], result["exit"]) == ("EncryptionFailed", 2)
    assert "check that the key exists" in result["message"]
    assert snapshots.s3.files() == before


@versitygw_only
def test_a_server_that_ignores_encryption_gets_no_snapshot(snapshots: Snapshots) -> None:
    for _ in range(2):  # the second run finds the owner record
        result = snapshots.take(encryption="AES256")
        assert (result["reason"], result["exit"]) == ("EncryptionFailed", 2)
    assert snapshots.s3.files() == ["default/db/.owner.json"]


@pytest.fixture
def looked_up(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Replace DNS: the names in MinIO's domain are loopback, and no other name exists."""
    names: list[str] = []
    real = socket.getaddrinfo

    def getaddrinfo(host: str, *arguments: Any, **options: Any) -> Any:
        if host != "127.0.0.1":
            names.append(host)
            if not host.endswith(DOMAIN):
                raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return real("127.0.0.1", *arguments, **options)

    monkeypatch.setattr(socket, "getaddrinfo", getaddrinfo)
    return names


@pytest.mark.parametrize(
    ("fields", "in_host"), [({}, False), ({"pathStyle": True}, False), ({"pathStyle": False}, True)]
)
def test_only_an_explicit_false_puts_the_bucket_in_the_host_name(
    minio: MinIO, looked_up: list[str], fields: dict[str, bool], in_host: bool
) -> None:
    s3 = MinIOBucket(minio)
    bucket = client(s3, endpoint=f"http://{DOMAIN}:{minio.port}", **fields)
    claim_prefix(bucket, "db", OWNER)
    upload(bucket, "db/1.db", [b"data"])
    assert set(looked_up) == {f"{s3.bucket}.{DOMAIN}" if in_host else DOMAIN}
    assert [stored.key for stored in bucket.list_("db/")] == s3.files() == ["db/.owner.json", "db/1.db"]


@pytest.mark.usefixtures("looked_up")
def test_a_virtual_host_that_cannot_work_has_a_remedy(minio: MinIO) -> None:
    s3 = MinIOBucket(minio)
    with pytest.raises(Failure, match=r"VirtualHostUnusable: .* is an IP address; set pathStyle to true"):
        client(s3, pathStyle=False)
    with pytest.raises(Failure, match=f"EndpointUnreachable: .* needs a DNS record for {s3.bucket}.minio.test; add it"):
        client(s3, endpoint="http://minio.test", pathStyle=False).list_("")
