"""Fixtures that run a test of a Job program once on versitygw and once on MinIO."""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator
from typing import Any
from urllib.request import Request, urlopen

import pytest
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.support.minio import REGION, MinIO
from tests.support.servers import ACCESS, S3, SECRET

versitygw_only = pytest.mark.parametrize("s3", ["versitygw"], indirect=True)
"""For tests that control the server's process or files, or in which the server plays no part."""


class MinIOBucket:
    """A new bucket in MinIO, with the methods by which tests inspect versitygw's."""

    def __init__(self, server: MinIO, **options: Any) -> None:
        self.server = server
        self.url = server.url
        self.keys = server.keys
        self.bucket = f"snaps-{uuid.uuid4().hex[:8]}"
        server.create_bucket(self.bucket, **options)

    def call(self, operation: str, **arguments: Any) -> Any:
        """Call S3 as the root user."""
        return getattr(self.server.client, operation)(Bucket=self.bucket, **arguments)

    def files(self) -> list[str]:
        """Return the keys of the bucket's current objects."""
        return self.server.files(self.bucket)

    def delete_markers(self) -> list[str]:
        """Return the keys that have a delete marker."""
        return self.server.versions(self.bucket)[1]

    def set_quota(self, size: int) -> None:
        """Limit the bucket to this many bytes; 0 removes the limit."""
        url = f"{self.url}/minio/admin/v3/set-bucket-quota?bucket={self.bucket}"
        request = AWSRequest("PUT", url, data=json.dumps({"quota": size, "size": size, "quotatype": "hard"}).encode())
        S3SigV4Auth(Credentials(ACCESS, SECRET), "s3", REGION).add_auth(request)
        urlopen(Request(url, request.data, dict(request.headers), method="PUT"), timeout=30).close()

    def half_uploads(self) -> list[str]:
        """Return the keys of incomplete multipart uploads."""
        return [upload["Key"] for upload in self.call("list_multipart_uploads").get("Uploads", ())]

    def read(self, key: str) -> bytes:
        """Return an object."""
        return self.call("get_object", Key=key)["Body"].read()

    def write(self, key: str, body: bytes) -> None:
        """Create or replace an object."""
        self.call("put_object", Key=key, Body=body)

    def delete(self, key: str) -> None:
        """Delete an object, as `aws s3 rm` does."""
        self.call("delete_object", Key=key)


Store = S3 | MinIOBucket


@pytest.fixture(scope="module")
def minio(tmp_path_factory: pytest.TempPathFactory) -> Iterator[MinIO]:
    with MinIO(tmp_path_factory.mktemp("minio")) as server:
        yield server


@pytest.fixture(params=["versitygw", "minio"])
def s3(request: pytest.FixtureRequest) -> Iterator[Store]:
    """An empty bucket. MinIO's is versioned and supports Object Lock, but locks nothing by default."""
    if request.param == "minio":
        yield MinIOBucket(request.getfixturevalue("minio"), lock="ENABLED")
        return
    server = S3(request.getfixturevalue("tmp_path"))
    server.start()
    yield server
    server.stop()
