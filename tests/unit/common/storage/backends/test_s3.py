"""The bucket client against servers that implement only part of S3."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.lineage.store import claim_prefix
from common.features.backups.programs.catalog import write_manifest
from common.storage.backends.s3 import Bucket
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig

OBJECTS: dict[str, bytes] = {}


class Plain(BaseHTTPRequestHandler):
    """A fake object store without conditional writes.

    Like an AWS bucket with default retention, it requires Content-MD5. MinIO and versitygw do not.
    """

    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        found = OBJECTS.get(self.path)
        self._answer(404, b"<Error><Code>NoSuchKey</Code></Error>") if found is None else self._answer(200, found)

    def do_PUT(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.headers["Content-MD5"] != base64.b64encode(hashlib.md5(body).digest()).decode():
            self._answer(400, b"<Error><Code>InvalidRequest</Code><Message>Content-MD5 is required</Message></Error>")
            return
        if self.path.startswith("/snaps/denied/"):
            self._answer(403, f"<Error><Code>AccessDenied</Code><Message>{self.path}</Message></Error>".encode())
            return
        if "If-None-Match" in self.headers:
            self._answer(501, b"<Error><Code>NotImplemented</Code></Error>")
            return
        OBJECTS[self.path] = body
        self._answer(200, b"")

    def _answer(self, status: int, body: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def bucket(tmp_path: Path) -> Iterator[Bucket]:
    for name in ("access-key", "secret-key"):
        (tmp_path / name).write_text("k")
    OBJECTS.clear()
    with ThreadingHTTPServer(("127.0.0.1", 0), Plain) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        endpoint = f"http://127.0.0.1:{server.server_port}"
        yield Bucket(BucketConfig(bucket="snaps", endpoint=endpoint, path_style=True, credentials=str(tmp_path)))
        server.shutdown()


def test_prefix_ownership_works_without_conditional_writes(bucket: Bucket) -> None:
    claim_prefix(bucket, "a/db", Owner(uid="1", namespace="a", name="db"))
    claim_prefix(bucket, "a/db", Owner(uid="1", namespace="a", name="db"))
    with pytest.raises(Failure, match="PrefixTaken"):
        claim_prefix(bucket, "a/db", Owner(uid="2", namespace="a", name="other"))


def test_small_objects_have_the_checksum_that_object_lock_requires(bucket: Bucket) -> None:
    owner = Owner(uid="1")
    claim_prefix(bucket, "db", owner)
    write_manifest(bucket, Manifest(key="db/1.db", time="2026-01-01T00:00:00Z", size=1, sha256="", owner=owner))
    assert sorted(OBJECTS) == ["/snaps/db/.owner.json", "/snaps/db/1.db.json"]


def test_threads_can_share_the_tls_contexts_of_this_release_of_boto3(bucket: Bucket) -> None:
    session = bucket._client._endpoint.http_session
    for options in (session._manager.connection_pool_kw, session._get_pool_manager_kwargs()):
        assert "set_alpn_protocols" in vars(options["ssl_context"])


def test_a_denial_that_quotes_the_key_is_not_taken_for_an_existing_object(bucket: Bucket) -> None:
    with pytest.raises(Failure, match="AccessDenied"):
        claim_prefix(bucket, "denied/PreconditionFailed", Owner(uid="1"))
