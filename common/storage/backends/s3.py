"""An S3 bucket client with streaming uploads. Every S3 error becomes a Failure that says what to do.

boto3 is imported lazily, because the operators import this package only for its types.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from functools import partial
from io import SEEK_END, BytesIO
from urllib.parse import urlsplit

from common.json_types import JsonDict
from common.storage import failure
from common.storage.addressing import virtual_host_error
from common.storage.backends.s3_clients import S3Clients
from common.storage.backends.s3_lifecycle import decode_expiry_rules
from common.storage.backends.s3_session import AwsSecret
from common.storage.failure import Failure, Unavailable
from common.storage.transfer.multipart import content_md5
from common.storage.transfer.object_lock import Lock, LockReader
from common.storage.transfer.remote import Download, Page, PageQuery, RemoteStorage
from common.storage.transfer.retry import Retrier
from common.storage.transfer.s3_errors import (
    ServerError,
    agent_failure,
    bucket_failure,
    connection_remedy,
    foreign_response,
    summarize,
)
from common.storage.transfer.storage import (
    CONNECT_SECONDS,
    READ_SECONDS,
    STREAM_FOLDER,
    BucketConfig,
    ExpiryRule,
    StoredObject,
)

_OFFLINE_CLASSES = ("GLACIER", "DEEP_ARCHIVE")
EXPIRED_CODES = ("ExpiredToken", "InvalidAccessKeyId")
"""What AWS and MinIO answer to expired credentials."""


class Bucket(RemoteStorage):
    """A client for one bucket. It raises Failure instead of boto3's exceptions."""

    def __init__(self, config: BucketConfig, retry_seconds: float | None = None) -> None:
        self._where = config.endpoint or "AWS"
        super().__init__(config, f"Bucket {config.bucket} at {self._where}", retry_seconds)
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
        # Not with the bucket's retrier, which would take success for an answer of the endpoint.
        connect = partial(S3Clients, self._config, self._secret, CONNECT_SECONDS, READ_SECONDS)
        self._clients = self._call(connect, retrier=Retrier(self._retrier.seconds))
        self._client = self._clients.default
        self._locks = LockReader(self._client, self.name)
        self._secret_digest = secret_digest

    def _call[V](self, request: Callable[[], V], key: str = "", retrier: Retrier | None = None) -> V:
        def attempt() -> V:
            with self.translate_errors(key):
                return request()

        return (retrier or self._retrier).call(attempt)

    @contextmanager
    def _explain_expiry(self) -> Iterator[None]:
        """boto3 keeps a role's expired credentials if it cannot renew them. A new session raises the cause."""
        from botocore.exceptions import ClientError

        try:
            yield
        except ClientError as error:
            if ServerError(error.response).code in EXPIRED_CODES and not self._secret.static_keys:
                S3Clients(self._config, self._secret, CONNECT_SECONDS, READ_SECONDS).fetch_credentials()
            raise

    @contextmanager
    def translate_errors(self, what: str = "") -> Iterator[None]:
        """Convert boto3's exceptions to Failure. `what` names the object in the message."""
        from botocore import exceptions as boto
        from botocore.parsers import ResponseParserError
        from urllib3.exceptions import HTTPError

        try:
            with self._explain_expiry():
                yield
        except boto.ClientError as error:
            static_keys = bool(self._secret.static_keys)
            raise bucket_failure(ServerError(error.response), self._about, what, static_keys=static_keys) from None
        except (boto.NoCredentialsError, boto.PartialCredentialsError, boto.ProfileNotFound) as error:
            remedy = "check the destination's Secret, or give its ServiceAccount a role"
            raise Failure(failure.CREDENTIALS_MISSING, f"{error}; {remedy}") from None
        except boto.CredentialRetrievalError as error:
            raise agent_failure(error) from None
        except (boto.ConnectionClosedError, boto.ReadTimeoutError, boto.IncompleteReadError) as error:
            raise self._unreachable(error, connected=True) from None
        except (boto.HTTPClientError, boto.ConnectionError, HTTPError) as error:
            raise self._unreachable(error) from None
        except ResponseParserError:
            raise foreign_response(self._about) from None
        except (boto.BotoCoreError, ValueError) as error:
            raise Failure(failure.STORAGE_ERROR, f"{self._where}: {summarize(error)}") from None
        except OSError as error:
            if error.filename is None:
                raise self._unreachable(error) from None
            problem = f"Cannot read the token or keys in {error.filename}: {error.strerror}"
            raise Failure(failure.CREDENTIALS_MISSING, f"{problem}; check the pod's volumes and fsGroup") from None

    def _unreachable(self, error: BaseException, *, connected: bool = False) -> Failure:
        remedy = "check the endpoint, DNS and network policies"
        if self._config.virtual_host and self._config.endpoint:
            host = f"{self.name}.{urlsplit(self._config.endpoint).hostname}"
            remedy = f"pathStyle: false needs a DNS record for {host}; add it, or set pathStyle to true"
        message = f"Cannot reach {self._where}: {summarize(error)}; {connection_remedy(error, remedy)}"
        return Unavailable(failure.ENDPOINT_UNREACHABLE, message, connected=connected)

    def list_(self, prefix: str) -> list[StoredObject]:
        """Return all objects whose keys start with the prefix, sorted by key, except those of continuous backups."""
        found: dict[str, StoredObject] = {}
        after = ""
        while True:
            for stored in self.scan(prefix, after):
                parent, stream, _ = stored.key.partition(f"/{STREAM_FOLDER}")
                if not stream:
                    found[stored.key] = stored
                elif len(parent) >= len(prefix):  # SeaweedFS omits keys after a position in a deeper folder
                    return super().list_(prefix)
                elif after < (end := f"{parent}{stream}~"):
                    after = end
                    break
            else:
                return [found[key] for key in sorted(found)]

    def _page(self, query: PageQuery, token: str) -> Page:
        options = {
            "StartAfter": query.after,
            "Delimiter": "" if query.recursive else "/",
            "MaxKeys": query.limit,
            "ContinuationToken": token,
        }
        given = {name: value for name, value in options.items() if value}
        with self.translate_errors():
            page = self._client.list_objects_v2(Bucket=self.name, Prefix=query.prefix, **given)
        return Page(
            objects=[_stored_object(entry) for entry in page.get("Contents", ()) if not entry["Key"].endswith("/")],
            folders=[entry["Prefix"] for entry in page.get("CommonPrefixes", ())],
            token=page.get("NextContinuationToken") or ("" if page.get("IsTruncated") else None),
        )

    def _sorts_by_key(self, prefix: str, first_page: list[StoredObject]) -> bool:
        """Whether a listing can start after a key that does not exist, which takes a server that sorts by key."""
        position = max(stored.key for stored in first_page) + "~"
        probe = next(self._pages(PageQuery(prefix, position, limit=1)))
        return all(stored.key > position for stored in probe.objects)

    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""
        with failure.Ignoring(failure.OBJECT_MISSING):
            return int(self._head(key)["ContentLength"])
        return None

    def _head(self, key: str) -> JsonDict:
        head: JsonDict = self._inspect(partial(self._client.head_object, Bucket=self.name, Key=key), key)
        return head

    def _inspect[V](self, request: Callable[[], V], key: str) -> V:
        """Send a HEAD. Its 404 has no error code, so a GET decides about one that may be a proxy's."""
        from botocore.exceptions import ClientError

        def confirmed() -> V:
            try:
                return request()
            except ClientError as error:
                if ServerError(error.response).from_proxy:
                    self._client.get_object(Bucket=self.name, Key=key)["Body"].close()
                raise

        return self._call(confirmed, key)

    @contextmanager
    def _get(self, key: str, extent: str) -> Iterator[Download]:
        options = {"Range": extent} if extent else {}
        with self.translate_errors(key):
            response = self._client.get_object(Bucket=self.name, Key=key, **options)
            with closing(response["Body"]) as body:
                yield Download(response["ResponseMetadata"]["HTTPHeaders"], body.read)

    def _put(self, key: str, body: bytes, *, only_new: bool, content_type: str) -> bool:
        from botocore.exceptions import ClientError

        options = {"ContentMD5": content_md5(body), "ContentType": content_type, **self._encryption}
        if only_new:
            options["IfNoneMatch"] = "*"
        with self.translate_errors(key):
            try:
                response = self._clients.sending(len(body)).put_object(Bucket=self.name, Key=key, Body=body, **options)
            except ClientError as error:
                code = ServerError(error.response).code
                if only_new and code == "PreconditionFailed":
                    return False
                if only_new and code.endswith("NotImplemented"):
                    # Many servers lack conditional writes. The caller has checked first.
                    return self._put(key, body, only_new=False, content_type=content_type)
                raise
        if not self._is_encrypted(response):
            problem = f"{self._about} ignored the request to encrypt {key} with {self._config.encryption}"
            raise Failure(failure.ENCRYPTION_FAILED, f"{problem}; enable it on the server, or remove encryption")
        return True

    def lacks_encryption(self, key: str) -> bool:
        """Whether encryption is configured, and an existing object was stored without it."""
        return bool(self._encryption) and not self._is_encrypted(self._head(key))

    def _is_encrypted(self, response: Mapping[str, object]) -> bool:
        return self._config.encryption in ("", response.get("ServerSideEncryption"))

    def delete(self, key: str) -> None:
        """Delete an object if it exists. A versioned bucket keeps its versions behind a delete marker."""
        with failure.Ignoring(failure.OBJECT_MISSING):
            self._call(partial(self._client.delete_object, Bucket=self.name, Key=key), key)

    def expiry_rules(self) -> list[ExpiryRule]:
        """Return the lifecycle rules that delete current objects. Many servers lack the request, so it is sent once."""
        from botocore.exceptions import ClientError

        with self.translate_errors():
            try:
                return list(decode_expiry_rules(self._client.get_bucket_lifecycle_configuration(Bucket=self.name)))
            except ClientError as error:
                if ServerError(error.response).code == "NoSuchLifecycleConfiguration":
                    return []
                raise

    def lock(self, key: str, now: float) -> Lock | None:
        """Return the lock that protects an object. Raises Failure if it does not exist."""
        return self._inspect(partial(self._locks.read, key, now), key)

    def extend_lock(self, key: str, lock: Lock) -> None:
        """Retain an object until a retention lock ends. S3 refuses to shorten the object's own."""
        if lock.kind != "retention":
            return
        retention = {"Mode": lock.mode, "RetainUntilDate": datetime.fromtimestamp(lock.until, UTC)}
        self._call(partial(self._client.put_object_retention, Bucket=self.name, Key=key, Retention=retention), key)

    def begin(self, key: str) -> str:
        """Start a multipart upload and return its ID. The object appears only on completion."""
        request = partial(self._client.create_multipart_upload, Bucket=self.name, Key=key, **self._encryption)
        return str(self._call(request, key)["UploadId"])

    def put_part(self, key: str, upload: str, number: int, body: bytes | BytesIO, md5: str) -> dict[str, object]:
        """Upload one part, which the server checks against its MD5. Return its entry for `complete`."""
        file = BytesIO(body) if isinstance(body, bytes) else body
        size = file.seek(0, SEEK_END)

        def send() -> dict[str, object]:
            file.seek(0)
            response = self._clients.sending(size).upload_part(
                Bucket=self.name, Key=key, UploadId=upload, PartNumber=number, Body=file, ContentMD5=md5
            )
            return {"PartNumber": number, "ETag": response["ETag"]}

        return self._call(send, key)

    def complete(self, key: str, upload: str, parts: list[dict[str, object]]) -> None:
        """Complete a multipart upload atomically."""
        arguments = {"Bucket": self.name, "Key": key, "UploadId": upload, "MultipartUpload": {"Parts": parts}}
        self._call(partial(self._client.complete_multipart_upload, **arguments), key)

    def abort(self, key: str, upload: str) -> None:
        """Abort a multipart upload and discard its parts."""
        request = partial(self._client.abort_multipart_upload, Bucket=self.name, Key=key, UploadId=upload)
        self._call(request, key, self._prompt_retrier)

    def unfinished(self, prefix: str, before: float) -> list[tuple[str, str]]:
        """Return the key and ID of each incomplete upload under the prefix that started before a time."""
        uploads = self._entries("list_multipart_uploads", "Uploads", Prefix=prefix)
        below = (entry for entry in uploads if entry["Key"].startswith(prefix))
        return [(entry["Key"], entry["UploadId"]) for entry in below if self._started_before(entry, before)]

    def _started_before(self, entry: JsonDict, before: float) -> bool:
        """SeaweedFS does not say when an upload started, so its parts decide. One without parts takes no space."""
        if "Initiated" in entry:
            return bool(entry["Initiated"].timestamp() < before)
        try:
            parts = self._entries("list_parts", "Parts", Key=entry["Key"], UploadId=entry["UploadId"])
        except Failure:  # it may have ended meanwhile
            return False
        return any(part["LastModified"].timestamp() < before for part in parts if "LastModified" in part)

    def _entries(self, operation: str, field: str, **arguments: str) -> list[JsonDict]:
        def request() -> list[JsonDict]:
            pages = self._client.get_paginator(operation).paginate(Bucket=self.name, **arguments)
            return [entry for page in pages for entry in page.get(field, ())]

        return self._call(request, retrier=self._prompt_retrier)


def _stored_object(entry: JsonDict) -> StoredObject:
    archived = entry.get("StorageClass") in _OFFLINE_CLASSES
    return StoredObject(entry["Key"], entry["Size"], entry["LastModified"].timestamp(), archived)
