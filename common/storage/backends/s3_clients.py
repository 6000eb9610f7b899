"""The boto3 clients of a bucket. They send each request once, because `retry` decides about repeating it."""

from __future__ import annotations

import re
import threading
from contextlib import suppress
from typing import Any

from common.json_types import JsonDict
from common.storage.backends.s3_session import AwsSecret, create_session
from common.storage.transfer.multipart import content_md5
from common.storage.transfer.remote import SMALL_BODY_BYTES
from common.storage.transfer.storage import MAX_CONNECTIONS, BucketConfig
from common.storage.transfer.tls import shared_by_threads

_LISTING = re.compile(rb"<(\w+:)?List")


class S3Clients:
    """Clients that share their credentials, and differ in their timeouts."""

    def __init__(self, bucket: BucketConfig, secret: AwsSecret, connect_seconds: float, read_seconds: float) -> None:
        from botocore.config import Config

        retries = {"mode": "standard", "total_max_attempts": 1}
        limits = Config(connect_timeout=connect_seconds, read_timeout=read_seconds, retries=retries)
        self._session = create_session(secret, limits, web_identity=bucket.web_identity)
        self._bucket = bucket
        self._ca = secret.ca
        self._read_seconds = read_seconds
        self._lock = threading.Lock()
        self._for_large_bodies: Any = None
        self.default = self._create(connect_seconds)
        self.default.meta.events.register_last("before-call.s3", _send_body_at_once)
        self.default.meta.events.register("before-call.s3.PutObjectRetention", _add_md5)

    def sending(self, size: int) -> Any:
        """Return the client for a request with a body of this many bytes."""
        if size <= SMALL_BODY_BYTES:
            return self.default
        with self._lock:  # a session is not thread-safe
            self._for_large_bodies = self._for_large_bodies or self._create(self._read_seconds)
        return self._for_large_bodies

    def fetch_credentials(self) -> None:
        """Get the credentials now instead of with the first request."""
        if credentials := self._session.get_credentials():
            credentials.get_frozen_credentials()

    def _create(self, connect_seconds: float) -> Any:
        from botocore.config import Config

        bucket = self._bucket
        # With "auto", boto3 uses the path whenever it is given an endpoint.
        addressing = "path" if bucket.path_style else "virtual" if bucket.virtual_host else "auto"
        config = Config(
            s3={"addressing_style": addressing},
            # Many servers support only MD5 checksums. Every write has one, which Object Lock requires.
            request_checksum_calculation="when_required",
            response_checksum_validation="when_required",
            max_pool_connections=MAX_CONNECTIONS,
            connect_timeout=connect_seconds,
        )
        client = self._session.client(
            "s3",
            endpoint_url=bucket.endpoint or None,
            region_name=bucket.region or self._session.region_name or "us-east-1",
            verify=self._ca,
            config=config,
        )
        client.meta.events.register("before-parse.s3", _require_whole_response)
        _share_tls_contexts(client)
        return client


def _share_tls_contexts(client: Any) -> None:
    """boto3 has no public way to reach its contexts, and creates one more for each proxy."""
    with suppress(AttributeError, KeyError):
        session = client._endpoint.http_session
        shared_by_threads(session._manager.connection_pool_kw["ssl_context"])
        create = session._get_ssl_context
        session._get_ssl_context = lambda: shared_by_threads(create())


def _send_body_at_once(params: JsonDict, **_: object) -> None:
    """Waiting for `100 Continue` would double the round trips of a small write."""
    params["headers"].pop("Expect", None)


def _add_md5(params: JsonDict, **_: object) -> None:
    """boto3 sends only a CRC-32, which some servers refuse with MissingContentMD5."""
    params["headers"]["Content-MD5"] = content_md5(params["body"])


def _require_whole_response(operation_model: Any, response_dict: JsonDict, **_: object) -> None:
    """boto3 takes a response that ends after its headers, or a web page, for an empty listing."""
    from botocore.exceptions import IncompleteReadError
    from botocore.parsers import ResponseParserError

    body = response_dict["body"]
    status = response_dict["status_code"]
    if not isinstance(body, bytes) or operation_model.http["method"] == "HEAD" or status == 204:
        return
    if len(body) < (expected := int(response_dict["headers"].get("content-length", 0))):
        raise IncompleteReadError(actual_bytes=len(body), expected_bytes=expected)
    if operation_model.name == "ListObjectsV2" and status < 300 and not _LISTING.search(body):
        raise ResponseParserError
