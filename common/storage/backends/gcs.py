"""A Google Cloud Storage bucket, with a service account key or Workload Identity Federation for GKE.

Source of the error codes and permissions: Cloud Storage's XML API reference.
"""

from __future__ import annotations

from datetime import datetime
from functools import partial
from html import escape
from io import BytesIO
from xml.etree.ElementTree import Element

from common.storage import failure
from common.storage.backends.cloud import Action, CloudStorage, is_addressable
from common.storage.backends.gcs_credentials import credentials_file, file_signer, metadata_signer
from common.storage.backends.transport import ServiceError, Signer, Transport
from common.storage.failure import Failure, Unavailable
from common.storage.runtime.mounted_secret import MountedSecret
from common.storage.transfer.remote import BINARY, Page, PageQuery
from common.storage.transfer.s3_errors import foreign_response
from common.storage.transfer.storage import BucketConfig, StoredObject

_PERMISSIONS = {
    "list": "storage.objects.list",
    "read": "storage.objects.get",
    "write": "storage.objects.create, storage.objects.delete to overwrite, and storage.multipartUploads.create",
    "delete": "storage.objects.delete",
}


class GcsBucket(CloudStorage):
    """A client for one bucket."""

    def __init__(
        self, config: BucketConfig, retry_seconds: float | None = None, secret: MountedSecret | None = None
    ) -> None:
        self._has_key = False
        where = config.endpoint or "Google Cloud Storage"
        super().__init__(config, f"Bucket {config.bucket} at {where}", retry_seconds, secret)

    def _public_endpoint(self) -> str:
        return "https://storage.googleapis.com"

    def _signer(self, transport: Transport) -> Signer:
        key = credentials_file(self._secret)
        self._has_key = key is not None
        return metadata_signer() if key is None else file_signer(key, transport)

    def _page(self, query: PageQuery, token: str) -> Page:
        parameters = {
            "list-type": "2",
            "prefix": query.prefix,
            "delimiter": "" if query.recursive else "/",
            "max-keys": str(query.limit or ""),
            "continuation-token": token,
            "start-after": query.after,
        }
        listing = self._listing(parameters, "ListBucketResult")
        objects = map(_stored_object, listing.iterfind("{*}Contents"))
        folders = (entry.text or "" for entry in listing.iterfind("{*}CommonPrefixes/{*}Prefix"))
        is_truncated = listing.findtext("{*}IsTruncated") == "true"
        return Page(
            objects=[stored for stored in objects if is_addressable(stored.key)],
            folders=[folder for folder in folders if is_addressable(folder.removesuffix("/"))],
            token=listing.findtext("{*}NextContinuationToken") or ("" if is_truncated else None),
        )

    def _write_headers(self, body: bytes, *, only_new: bool, content_type: str) -> dict[str, str]:
        return {"x-goog-if-generation-match": "0"} if only_new else {}

    def begin(self, key: str) -> str:
        """Start a multipart upload and return its ID."""
        return self._retrier.call(partial(self._post, key, {"uploads": ""}, BINARY, b"", "UploadId"))

    def put_part(self, key: str, upload: str, number: int, body: BytesIO, md5: str) -> dict[str, object]:
        """Upload one part, and return its entry for `complete`."""
        query = {"partNumber": str(number), "uploadId": upload}
        response = self._call("write", "PUT", key, query, {"content-md5": md5}, body.getvalue())
        return {"PartNumber": number, "ETag": response.headers.get("etag", "")}

    def complete(self, key: str, upload: str, parts: list[dict[str, object]]) -> None:
        """Complete a multipart upload atomically."""
        body = f"<CompleteMultipartUpload>{''.join(map(_part_element, parts))}</CompleteMultipartUpload>".encode()
        self._retrier.call(partial(self._post, key, {"uploadId": upload}, "application/xml", body, "ETag"))

    def _post(self, key: str, query: dict[str, str], content_type: str, body: bytes, field: str) -> str:
        """Return a field of the response, without which the request has not succeeded."""
        response = self._send("write", "POST", key, query, {"content-type": content_type}, body)
        if not (value := self._parse(response.body).findtext("{*}" + field)):
            raise foreign_response(self._about)
        return value

    def abort(self, key: str, upload: str) -> None:
        """Abort a multipart upload and discard its parts."""
        request = partial(self._send, "write", "DELETE", key, {"uploadId": upload}, {"content-length": "0"})
        self._prompt_retrier.call(request)

    def _explain(self, error: ServiceError, action: Action, key: str) -> Failure | None:
        if error.getting_token:
            message = (
                f"The metadata server issued no token ({error}); set secretName, or enable Workload Identity "
                "Federation on the node pool, and check the pod's ServiceAccount and network policies"
            )
            if error.transient:
                return Unavailable(failure.ENDPOINT_UNREACHABLE, message, connected=False)
            return Failure(failure.IDENTITY_REJECTED, message)
        is_page = error.headers.get("content-type", "").startswith("text/html")
        if error.status == 404 and is_page and "x-guploader-uploadid" not in error.headers:
            return foreign_response(self._about)
        if error.matches("RetentionPolicyNotMet|ObjectUnderActiveHold|retention policy|under active .*hold"):
            remedy = "wait until its retention period ends, or release its hold"
            return Failure(failure.OBJECT_LOCKED, f"{self._about} may not change the object ({error}); {remedy}")
        if error.matches("Cloud KMS"):
            remedy = "check the bucket's default key, and that Cloud Storage's service agent may use it"
            return Failure(failure.ENCRYPTION_FAILED, f"{self._about} cannot use its key ({error}); {remedy}")
        if error.status in (401, 403):
            who = "the service account in the destination's Secret" if self._has_key else "the pod's ServiceAccount"
            remedy = f"give {who} the role roles/storage.objectUser, which has {_PERMISSIONS[action]}"
            if error.status == 401 and self._has_key:
                remedy = "check that the key in the destination's Secret has not been deleted or disabled"
            return Failure(failure.ACCESS_DENIED, f"{self._about} denied access ({error}); {remedy}")
        return None


def _stored_object(entry: Element) -> StoredObject:
    modified = datetime.fromisoformat(entry.findtext("{*}LastModified", ""))
    return StoredObject(entry.findtext("{*}Key", ""), int(entry.findtext("{*}Size", "")), modified.timestamp())


def _part_element(part: dict[str, object]) -> str:
    etag = escape(str(part["ETag"]), quote=False)
    return f"<Part><PartNumber>{part['PartNumber']}</PartNumber><ETag>{etag}</ETag></Part>"
