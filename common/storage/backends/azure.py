"""An Azure Blob Storage container, with an account key, a SAS token or Microsoft Entra Workload ID.

Source of the error codes and permissions: the Azure Storage REST API reference.
"""

from __future__ import annotations

import base64
import os
import secrets
import zlib
from collections.abc import Mapping
from contextlib import suppress
from email.utils import formatdate, parsedate_to_datetime
from io import BytesIO
from xml.etree.ElementTree import Element

from common.storage import failure
from common.storage.backends.azure_credentials import azure_credentials
from common.storage.backends.cloud import Action, CloudStorage, is_addressable
from common.storage.backends.transport import Request, ServiceError, Signer, Transport
from common.storage.failure import Failure, Unavailable
from common.storage.runtime.mounted_secret import MountedSecret
from common.storage.transfer.multipart import content_md5
from common.storage.transfer.remote import BINARY, SMALL_BODY_BYTES, Page, PageQuery
from common.storage.transfer.s3_errors import foreign_response
from common.storage.transfer.storage import BucketConfig, StoredObject

API_VERSION = "2023-11-03"
_CONTENTS = "x-ms-meta-triadcontents"
"""A copy of a small record. Unlike the blob, its metadata stays readable after a lifecycle rule has archived it."""
_MAX_CONTENTS_LENGTH = 3000  # Azure allows 8 KiB of metadata, and nginx 4 KiB of response headers
_DATA_ACTIONS = {"list": "read", "read": "read", "write": "write", "delete": "delete"}
_SAS_PERMISSIONS = {"list": "list (l)", "read": "read (r)", "write": "write (w)", "delete": "delete (d)"}


class AzureContainer(CloudStorage):
    """A client for one container."""

    def __init__(
        self, config: BucketConfig, retry_seconds: float | None = None, secret: MountedSecret | None = None
    ) -> None:
        self._kind = ""
        where = config.endpoint or f"storage account {config.account}"
        super().__init__(config, f"Container {config.bucket} at {where}", retry_seconds, secret)

    def _public_endpoint(self) -> str:
        return f"https://{self._config.account}.blob.core.windows.net"

    def _signer(self, transport: Transport) -> Signer:
        self._kind, authorize = azure_credentials(self._config.account, self._secret, transport)

        def sign(request: Request) -> None:
            request.headers |= {"x-ms-version": API_VERSION, "x-ms-date": formatdate(usegmt=True)}
            authorize(request)

        return sign

    def _page(self, query: PageQuery, token: str) -> Page:
        parameters = {
            "restype": "container",
            "comp": "list",
            "prefix": query.prefix,
            "delimiter": "" if query.recursive else "/",
            "maxresults": str(query.limit or ""),
            "marker": token,
            "startFrom": "" if token else query.after,
        }
        listing = self._listing(parameters, "EnumerationResults")
        folders = (entry.findtext("Name", "") for entry in listing.iterfind("Blobs/BlobPrefix"))
        return Page(
            objects=[_stored_object(blob) for blob in listing.iterfind("Blobs/Blob") if _is_object(blob)],
            folders=[folder for folder in folders if is_addressable(folder.removesuffix("/"))],
            token=listing.findtext("NextMarker") or None,
        )

    def _write_headers(self, body: bytes, *, only_new: bool, content_type: str) -> dict[str, str]:
        headers = {"x-ms-blob-type": "BlockBlob"}
        if only_new:
            headers["if-none-match"] = "*"
        if content_type == "application/json" and len(body) <= SMALL_BODY_BYTES:
            contents = base64.b64encode(zlib.compress(body)).decode()
            if len(contents) <= _MAX_CONTENTS_LENGTH:
                headers[_CONTENTS] = contents
        return headers

    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return an object, or up to `length` bytes of it. A small record can be read although it is archived."""
        try:
            return super().read(key, first, length)
        except Failure as failed:
            if failed.reason != failure.OBJECT_ARCHIVED:
                raise
            body = _contents(self._call("read", "HEAD", key).headers)
            if body is None:
                raise
        return body if first is None else body[first : first + length]

    def begin(self, key: str) -> str:
        """Return the start of the upload's block IDs, which keeps them apart from those of a concurrent upload."""
        return secrets.token_hex(12)

    def put_part(self, key: str, upload: str, number: int, body: BytesIO, md5: str) -> dict[str, object]:
        """Upload a block. All IDs of a blob must have the same length, and earlier releases left some of 32 bytes."""
        block = base64.b64encode(f"{upload}{number:08x}".encode()).decode()
        self._call("write", "PUT", key, {"comp": "block", "blockid": block}, {"content-md5": md5}, body.getvalue())
        return {"Id": block}

    def complete(self, key: str, upload: str, parts: list[dict[str, object]]) -> None:
        """Commit the blocks. `Latest` also finds committed ones, so the request can be repeated."""
        blocks = "".join(f"<Latest>{part['Id']}</Latest>" for part in parts)
        body = f'<?xml version="1.0" encoding="utf-8"?><BlockList>{blocks}</BlockList>'.encode()
        self._call("write", "PUT", key, {"comp": "blocklist"}, {"x-ms-blob-content-type": BINARY}, body)

    def _explain(self, error: ServiceError, action: Action, key: str) -> Failure | None:
        if error.getting_token:
            return self._token_failure(error)
        if error.status == 404 and "x-ms-request-id" not in error.headers and not error.code:
            return foreign_response(self._about)
        if error.matches("BlobImmutable|blob is immutable|LeaseIdMissing|currently a lease"):
            remedy = "wait until its retention period ends, or remove its legal hold or lease"
            return Failure(failure.OBJECT_LOCKED, f"{self._about} may not change the blob ({error}); {remedy}")
        if error.matches("BlobArchived|BlobBeingRehydrated"):
            problem = f"{self._about} has {key} in the archive tier"
            return Failure(failure.OBJECT_ARCHIVED, f"{problem}; rehydrate the blob to an online tier")
        if error.matches("KeyVault"):
            remedy = "check the storage account's customer-managed key, and its access to the key vault"
            return Failure(failure.ENCRYPTION_FAILED, f"{self._about} cannot use its key ({error}); {remedy}")
        if error.status in (401, 403):
            return Failure(failure.ACCESS_DENIED, f"{self._about} denied access ({error}); {self._remedy(action)}")
        return None

    def _remedy(self, action: Action) -> str:
        if self._kind == "key":
            need = "check the account key in the destination's Secret, and that the account allows shared keys"
        elif self._kind == "sas_token":
            need = f"check that the SAS token has not expired and has the permission {_SAS_PERMISSIONS[action]}"
        else:
            need = (
                f"give identity {os.environ.get('AZURE_CLIENT_ID')} the role Storage Blob Data Contributor, which has "
                f"Microsoft.Storage/storageAccounts/blobServices/containers/blobs/{_DATA_ACTIONS[action]}"
            )
        return f"{need}. The storage account's firewall must also allow the cluster"

    def _token_failure(self, error: ServiceError) -> Failure:
        problem = f"Microsoft Entra ID issued no token for identity {os.environ.get('AZURE_CLIENT_ID')} ({error})"
        if error.transient:
            message = f"{problem}; check DNS and network policies"
            return Unavailable(failure.ENDPOINT_UNREACHABLE, message, connected=False)
        if error.matches("AADSTS700024"):
            return Failure(failure.TOKEN_EXPIRED, f"{problem}; check the node's clock and its kubelet")
        remedy = "give the identity a federated credential for the cluster's OIDC issuer and the pod's ServiceAccount"
        return Failure(failure.IDENTITY_REJECTED, f"{problem}; {remedy}")


def _is_object(blob: Element) -> bool:
    """A hierarchical namespace lists its folders as blobs, and a name with control characters is encoded."""
    if blob.findtext("Properties/ResourceType") == "directory" or blob.find("Name[@Encoded='true']") is not None:
        return False
    return is_addressable(blob.findtext("Name", ""))


def _stored_object(blob: Element) -> StoredObject:
    return StoredObject(
        key=blob.findtext("Name", ""),
        size=int(blob.findtext("Properties/Content-Length", "")),
        modified=parsedate_to_datetime(blob.findtext("Properties/Last-Modified", "")).timestamp(),
        archived=blob.findtext("Properties/AccessTier") == "Archive",
    )


def _contents(headers: Mapping[str, str]) -> bytes | None:
    """Return the copy in a blob's metadata, unless another tool has changed the blob and kept its metadata."""
    with suppress(ValueError, zlib.error):
        body = zlib.decompress(base64.b64decode(headers.get(_CONTENTS, "")))
        if content_md5(body) == headers.get("content-md5"):
            return body
    return None
