"""An S3 bucket client with streaming uploads. Every S3 error becomes a Failure that says what to do.

boto3 is imported lazily, because the operators import this package only for its types.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from io import BytesIO
from itertools import chain
from typing import Any
from urllib.parse import urlsplit

from common.kube.json_types import JsonDict
from common.snapshot import failure
from common.snapshot.addressing import virtual_host_error
from common.snapshot.failure import Failure
from common.snapshot.object_lock import Lock, LockReader
from common.snapshot.pages import requested_objects
from common.snapshot.s3_errors import ServerError, agent_failure, bucket_failure, connection_remedy, summarize
from common.snapshot.s3_session import AwsSecret, create_session
from common.snapshot.storage import (
    CONNECT_SECONDS,
    MAX_ATTEMPTS,
    PART_BYTES,
    READ_SECONDS,
    STREAM_FOLDER,
    BucketConfig,
    Storage,
    StoredObject,
)
from common.snapshot.termination import defer_sigterm


class Bucket(Storage):
    """A client for one bucket. It raises Failure instead of boto3's exceptions."""

    def __init__(self, config: BucketConfig) -> None:
        super().__init__(config)
        self._config = config
        self._where = config.endpoint or "AWS"
        self._about = f"Bucket {self.name} at {self._where}"
        self._secret = AwsSecret(config.credentials)
        encryption = {"ServerSideEncryption": config.encryption, "SSEKMSKeyId": config.kms_key_id}
        self._encryption = {name: value for name, value in encryption.items() if value}
        if config.virtual_host and (problem := virtual_host_error(config.bucket, config.endpoint)):
            raise Failure(failure.VIRTUAL_HOST_UNUSABLE, problem)
        self._connect(self._secret.digest())

    def reload_credentials(self) -> None:
        """Use the Secret's current files if they have changed, for a process that outlives its keys."""
        if (digest := self._secret.digest()) != self._secret_digest:
            self._connect(digest)

    def _connect(self, secret_digest: bytes) -> None:
        with self.translate_errors():
            self._client = _client(self._config, self._secret)
        self._locks = LockReader(self._client, self.name)
        self._secret_digest = secret_digest

    @contextmanager
    def translate_errors(self, what: str = "") -> Iterator[None]:
        """Convert boto3's exceptions to Failure. `what` names the object in the message."""
        from botocore import exceptions as boto

        try:
            yield
        except boto.ClientError as error:
            static_keys = bool(self._secret.static_keys)
            raise bucket_failure(ServerError(error.response), self._about, what, static_keys=static_keys) from None
        except (boto.NoCredentialsError, boto.PartialCredentialsError, boto.ProfileNotFound) as error:
            remedy = "check the destination's Secret, or give its ServiceAccount a role"
            raise Failure(failure.CREDENTIALS_MISSING, f"{error}; {remedy}") from None
        except boto.CredentialRetrievalError as error:
            raise agent_failure(error) from None
        except (boto.HTTPClientError, boto.ConnectionError) as error:
            raise self._unreachable(error) from None
        except (boto.BotoCoreError, ValueError) as error:
            raise Failure(failure.STORAGE_ERROR, f"{self._where}: {summarize(error)}") from None
        except OSError as error:
            if error.filename is None:
                raise self._unreachable(error) from None
            problem = f"Cannot read the token or keys in {error.filename}: {error.strerror}"
            raise Failure(failure.CREDENTIALS_MISSING, f"{problem}; check the pod's volumes and fsGroup") from None

    def _unreachable(self, error: BaseException) -> Failure:
        remedy = "check the endpoint, DNS and network policies"
        if self._config.virtual_host and self._config.endpoint:
            host = f"{self.name}.{urlsplit(self._config.endpoint).hostname}"
            remedy = f"pathStyle: false needs a DNS record for {host}; add it, or set pathStyle to true"
        message = f"Cannot reach {self._where}: {summarize(error)}; {connection_remedy(error, remedy)}"
        return Failure(failure.ENDPOINT_UNREACHABLE, message)

    def list_(self, prefix: str) -> list[StoredObject]:
        """Return all objects whose keys start with the prefix, sorted by key, except those of continuous backups."""
        found: dict[str, StoredObject] = {}
        after = ""
        while True:
            for stored in self.scan(prefix, after):
                parent, stream, _ = stored.key.partition(f"/{STREAM_FOLDER}")
                if not stream:
                    found[stored.key] = stored
                elif after < (end := f"{parent}{stream}~"):
                    after = end
                    break
            else:
                return [found[key] for key in sorted(found)]

    def scan(self, prefix: str, after: str = "", *, recursive: bool = True) -> Iterator[StoredObject]:
        """Lazily yield the objects whose keys start with the prefix and sort after `after`, in that order."""
        options = ({"StartAfter": after} if after else {}) | ({} if recursive else {"Delimiter": "/"})
        with self.translate_errors():
            yield from requested_objects(self._object_pages(prefix, options), prefix, after, recursive=recursive)

    def _object_pages(self, prefix: str, options: Mapping[str, str]) -> Iterator[list[StoredObject]]:
        """Yield the pages of a listing, or all of it as one if a later page may have earlier keys."""
        pages = self._pages(Prefix=prefix, **options)
        first = next(pages)
        objects = _objects(first)
        if first.get("IsTruncated") and objects and not self._seeks_by_key(prefix, objects):
            objects += chain.from_iterable(map(_objects, pages))
        yield objects
        yield from map(_objects, pages)

    def _seeks_by_key(self, prefix: str, page: list[StoredObject]) -> bool:
        """Whether a listing can start after a key that does not exist, which takes a server that sorts by key."""
        position = max(stored.key for stored in page) + "~"
        probe = self._client.list_objects_v2(Bucket=self.name, Prefix=prefix, StartAfter=position, MaxKeys=1)
        return all(stored.key > position for stored in _objects(probe))

    def folders(self, prefix: str) -> list[str]:
        """Return the common prefixes under a prefix that contain objects, each with its trailing slash."""
        with self.translate_errors():
            pages = self._pages(Prefix=prefix, Delimiter="/")
            listed = {str(f["Prefix"]) for page in pages for f in page.get("CommonPrefixes", ())}
            below = sorted(folder for folder in listed if folder.startswith(prefix) and folder != prefix)
            # MinIO also lists a prefix whose objects all have delete markers.
            return [folder for folder in below if any(page.get("Contents") for page in self._pages(Prefix=folder))]

    def _pages(self, **options: str) -> Iterator[JsonDict]:
        yield from self._client.get_paginator("list_objects_v2").paginate(Bucket=self.name, **options)

    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""
        with failure.Ignoring(failure.OBJECT_MISSING), self.translate_errors(key):
            return int(self._client.head_object(Bucket=self.name, Key=key)["ContentLength"])
        return None

    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return an object, or `length` bytes of it from offset `first`."""
        extent = {} if first is None else {"Range": f"bytes={first}-{first + length - 1}"}
        with self.translate_errors(key):
            body: bytes = self._client.get_object(Bucket=self.name, Key=key, **extent)["Body"].read()
        return body

    def stream(self, key: str, chunk: int = 1 << 20) -> Iterator[bytes]:
        """Yield an object in chunks."""
        with self.translate_errors(key):
            yield from self._client.get_object(Bucket=self.name, Key=key)["Body"].iter_chunks(chunk)

    def write(self, key: str, body: bytes, *, only_new: bool = False, content_type: str = "application/json") -> bool:
        """Write a small object. With `only_new`, return False if it already exists."""
        options = {"ContentMD5": _md5(body), **self._encryption} | ({"IfNoneMatch": "*"} if only_new else {})
        try:
            with self.translate_errors(key):
                response = self._client.put_object(
                    Bucket=self.name, Key=key, Body=body, ContentType=content_type, **options
                )
        except Failure as refused:
            if only_new and (
                "PreconditionFailed" in refused.message or "ConditionalRequestConflict" in refused.message
            ):
                return False
            if only_new and "NotImplemented" in refused.message:
                return self.write(key, body)  # many servers lack conditional writes; the caller has checked first
            raise
        if not self._is_encrypted(response):
            problem = f"{self._about} ignored the request to encrypt {key} with {self._config.encryption}"
            raise Failure(failure.ENCRYPTION_FAILED, f"{problem}; enable it on the server, or remove encryption")
        return True

    def lacks_encryption(self, key: str) -> bool:
        """Whether encryption is configured, and an existing object was stored without it."""
        if not self._encryption:
            return False
        with self.translate_errors(key):
            return not self._is_encrypted(self._client.head_object(Bucket=self.name, Key=key))

    def _is_encrypted(self, response: Mapping[str, object]) -> bool:
        return self._config.encryption in ("", response.get("ServerSideEncryption"))

    def delete(self, key: str) -> None:
        """Delete an object if it exists. A versioned bucket keeps its versions behind a delete marker."""
        with self.translate_errors(key):
            self._client.delete_object(Bucket=self.name, Key=key)

    def lock(self, key: str, now: float) -> Lock | None:
        """Return the lock that protects an object. Raises Failure if it does not exist."""
        with self.translate_errors(key):
            return self._locks.read(key, now)

    def upload(self, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES) -> int:
        """Upload a stream in parts and return its size in bytes."""
        return upload(self, key, chunks, part_bytes)

    def begin(self, key: str) -> str:
        """Start a multipart upload and return its ID. The object appears only on completion."""
        with self.translate_errors(key):
            return str(self._client.create_multipart_upload(Bucket=self.name, Key=key, **self._encryption)["UploadId"])

    def put_part(self, key: str, upload: str, number: int, body: bytes | BytesIO, md5: str) -> dict[str, object]:
        """Upload one part, which the server checks against its MD5. Return its entry for `complete`."""
        with self.translate_errors(key):
            response = self._client.upload_part(
                Bucket=self.name, Key=key, UploadId=upload, PartNumber=number, Body=body, ContentMD5=md5
            )
        return {"PartNumber": number, "ETag": response["ETag"]}

    def complete(self, key: str, upload: str, parts: list[dict[str, object]]) -> None:
        """Complete a multipart upload atomically."""
        with self.translate_errors(key):
            self._client.complete_multipart_upload(
                Bucket=self.name, Key=key, UploadId=upload, MultipartUpload={"Parts": parts}
            )

    def abort(self, key: str, upload: str) -> None:
        """Abort a multipart upload and discard its parts."""
        with self.translate_errors(key):
            self._client.abort_multipart_upload(Bucket=self.name, Key=key, UploadId=upload)

    def unfinished(self, prefix: str, before: float) -> list[tuple[str, str]]:
        """Return the key and ID of each incomplete upload under the prefix that started before a time."""
        moment = datetime.fromtimestamp(before, UTC)
        with self.translate_errors():
            pages = self._client.get_paginator("list_multipart_uploads").paginate(Bucket=self.name, Prefix=prefix)
            found = [u for page in pages for u in page.get("Uploads", ())]
        return [(u["Key"], u["UploadId"]) for u in found if u["Initiated"] < moment]


def _objects(page: JsonDict) -> list[StoredObject]:
    return [StoredObject(o["Key"], o["Size"], o["LastModified"].timestamp()) for o in page.get("Contents", ())]


def _client(bucket: BucketConfig, secret: AwsSecret) -> Any:
    from botocore.config import Config

    limits = Config(
        connect_timeout=CONNECT_SECONDS,
        read_timeout=READ_SECONDS,
        retries={"mode": "standard", "total_max_attempts": MAX_ATTEMPTS},
    )
    # With "auto", boto3 uses the path whenever it is given an endpoint.
    addressing = "path" if bucket.path_style else "virtual" if bucket.virtual_host else "auto"
    config = Config(
        s3={"addressing_style": addressing},
        # Many servers support only MD5 checksums. Every write has one, which Object Lock requires.
        request_checksum_calculation="when_required",
        response_checksum_validation="when_required",
        max_pool_connections=8,
    )
    session = create_session(secret, limits, web_identity=bucket.web_identity)
    return session.client(
        "s3",
        endpoint_url=bucket.endpoint or None,
        region_name=bucket.region or session.region_name or "us-east-1",
        verify=secret.ca,
        config=config,
    )


def _md5(body: bytes) -> str:
    return base64.b64encode(hashlib.md5(body, usedforsecurity=False).digest()).decode()


def upload(bucket: Bucket, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES) -> int:
    """Upload a stream and return its size in bytes.

    The next part is read while one is sent. Any error or signal aborts the upload and leaves the key unchanged.
    """
    sender = ThreadPoolExecutor(1)
    number: str | None = None
    try:
        with defer_sigterm():  # the upload exists before its ID arrives, and cannot be aborted without it
            number = bucket.begin(key)
        parts: list[dict[str, object]] = []
        size = 0
        in_flight: Future[dict[str, object]] | None = None
        for count, (body, length) in enumerate(_split_parts(chunks, part_bytes), 1):
            size += length
            if in_flight is not None:
                parts.append(in_flight.result())
            with defer_sigterm():  # the executor does not wait for a thread whose start was interrupted
                in_flight = sender.submit(_upload_part, bucket, key, number, count, body)
        if in_flight is not None:
            parts.append(in_flight.result())
        sender.shutdown()
        bucket.complete(key, number, parts)
    except BaseException:
        with defer_sigterm():
            sender.shutdown()  # S3 may keep a part that arrives during the abort
            if number is not None:
                with suppress(Failure):  # a later run finds the upload by its age
                    bucket.abort(key, number)
        raise
    return size


def _split_parts(chunks: Iterable[bytes], part_bytes: int) -> Iterator[tuple[BytesIO, int]]:
    """Fill two buffers in turn, and yield each with its size. It is reused only after its part was sent.

    boto3 reads a BytesIO in place, but copies a bytearray.
    """
    buffer, spare = BytesIO(), BytesIO()
    for chunk in chunks:
        rest = memoryview(chunk)
        while rest:
            rest = rest[buffer.write(rest[: part_bytes - buffer.tell()]) :]
            if buffer.tell() == part_bytes:
                yield buffer, part_bytes
                buffer, spare = spare, buffer
                buffer.seek(0)
    if size := buffer.truncate():
        yield buffer, size


def _upload_part(bucket: Bucket, key: str, number: str, count: int, body: BytesIO) -> dict[str, object]:
    body.seek(0)
    return bucket.put_part(key, number, count, body, _md5(body.getvalue()))
