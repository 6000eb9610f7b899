"""What the REST APIs of Azure and Google Cloud Storage share."""

from __future__ import annotations

import re
from abc import abstractmethod
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from typing import Literal
from urllib.parse import quote
from xml.etree.ElementTree import Element, ParseError, fromstring

from common.storage import failure
from common.storage.backends.transport import Request, Response, ServiceError, Signer, Transport
from common.storage.failure import Failure, Unavailable
from common.storage.runtime.mounted_secret import MountedSecret
from common.storage.secret_keys import CA
from common.storage.transfer import multipart
from common.storage.transfer.remote import Download, RemoteStorage
from common.storage.transfer.s3_errors import foreign_response
from common.storage.transfer.storage import BucketConfig

PARTS_IN_FLIGHT = 2
Action = Literal["list", "read", "write", "delete"]
Fields = Mapping[str, str] | None
_NOT_XML = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]|&#(x0*1?[0-9A-Fa-f]|0*([12]?\d|3[01]));")
"""Control characters, which somebody's key may have, and which an XML parser rejects."""
_REPLACEMENT = "\ufffd"


def is_addressable(key: str) -> bool:
    """Whether a key has a URL of its own. Folder markers have none, nor have paths that HTTP clients normalize."""
    return {"", ".", ".."}.isdisjoint(key.split("/")) and _REPLACEMENT not in key


class CloudStorage(RemoteStorage):
    """A container or bucket. A subclass provides the credentials, listings and parts, and explains denials."""

    _parts_in_flight = PARTS_IN_FLIGHT

    def __init__(
        self, config: BucketConfig, about: str, retry_seconds: float | None = None, secret: MountedSecret | None = None
    ) -> None:
        super().__init__(config, about, retry_seconds)
        self._url = f"{config.endpoint.rstrip('/') or self._public_endpoint()}/{quote(config.bucket)}"
        self._secret = secret or MountedSecret(config.credentials)
        self._secret_digest = b""
        self.reload_credentials()

    @abstractmethod
    def _public_endpoint(self) -> str:
        """Return the URL for a destination without an endpoint."""

    @abstractmethod
    def _signer(self, transport: Transport) -> Signer:
        """Raises Failure if there are no credentials, and ValueError or TypeError if they are malformed."""

    @abstractmethod
    def _write_headers(self, body: bytes, *, only_new: bool, content_type: str) -> dict[str, str]:
        """Return the service's own headers for writing an object in one request."""

    @abstractmethod
    def _explain(self, error: ServiceError, action: Action, key: str) -> Failure | None:
        """Return the failure for a denial, or for an error that only this service has."""

    def reload_credentials(self) -> None:
        """Use the Secret's current files if they have changed."""
        if (digest := self._secret.digest()) == self._secret_digest:
            return
        try:
            transport = Transport(self._secret.text(CA))
            self._sign = self._signer(transport)
        except ValueError, TypeError:  # its text may quote the Secret
            problem = f"The credentials or the CA for {self._about} are malformed"
            raise Failure(failure.CREDENTIALS_MISSING, f"{problem}; check the destination's Secret") from None
        self._transport = transport
        self._secret_digest = digest

    def _request(self, method: str, key: str | None, query: Fields, headers: Fields, body: bytes = b"") -> Request:
        """Return a signed request for an object, or for the bucket if the key is None."""
        url = self._url
        if key is not None:
            if not is_addressable(path := key.removeprefix("/")):
                raise Failure(failure.STORAGE_ERROR, f"{key!r} is not a key in {self._about}; remove //, . and ..")
            url += f"/{quote(path)}"
        request = Request(method, url, dict(query or {}), dict(headers or {}), body)
        self._sign(request)
        return request

    def _send(
        self, action: Action, method: str, key: str | None, query: Fields, headers: Fields = None, body: bytes = b""
    ) -> Response:
        """Send a request once."""
        with self._translate_errors(action, key or ""):
            return self._transport.send(self._request(method, key, query, headers, body))

    def _call(
        self, action: Action, method: str, key: str, query: Fields = None, headers: Fields = None, body: bytes = b""
    ) -> Response:
        """Send a request with retries."""
        return self._retrier.call(partial(self._send, action, method, key, query, headers, body))

    @contextmanager
    def _translate_errors(self, action: Action, key: str) -> Iterator[None]:
        try:
            yield
        except ServiceError as error:
            raise self._explain(error, action, key) or self._generic_failure(error, key) from None

    def _generic_failure(self, error: ServiceError, key: str) -> Failure:
        if error.unreachable:
            remedy = "check the endpoint, DNS and network policies"
            if error.untrusted:
                remedy = f"add the server's CA to the destination's Secret as {CA}, and check its certificate"
            message = f"Cannot reach {self._about}: {error}; {remedy}"
            return Unavailable(failure.ENDPOINT_UNREACHABLE, message, connected=error.connected)
        if error.status == 404 and (not key or error.code in ("ContainerNotFound", "NoSuchBucket")):
            return Failure(failure.BUCKET_MISSING, f"{self._about} does not exist; create it")
        if error.status == 404 and error.code != "NoSuchUpload":
            return Failure(failure.OBJECT_MISSING, f"{self._about} does not contain {key}")
        kind = Unavailable if error.transient else Failure
        return kind(failure.STORAGE_ERROR, f"{self._about}: {error}")

    def _listing(self, parameters: Mapping[str, str], root: str) -> Element:
        """Request a page once, with the parameters that are not empty."""
        query = {name: value for name, value in parameters.items() if value}
        listing = self._parse(self._send("list", "GET", None, query).body)
        if not listing.tag.endswith(root):
            raise foreign_response(self._about)
        return listing

    def _parse(self, body: bytes) -> Element:
        text = _NOT_XML.sub(_REPLACEMENT, body.decode("utf-8-sig", errors="replace"))
        try:
            return fromstring(text.lstrip())  # noqa: S314 - expat loads no external entities, and limits expansion
        except ParseError:
            raise foreign_response(self._about) from None

    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""
        with failure.Ignoring(failure.OBJECT_MISSING):
            headers = self._call("read", "HEAD", key).headers
            return int(headers.get("x-goog-stored-content-length") or headers["content-length"])
        return None

    @contextmanager
    def _get(self, key: str, extent: str) -> Iterator[Download]:
        with self._translate_errors("read", key):
            request = self._request("GET", key, None, {"range": extent} if extent else None)
            with self._transport.open(request) as response:
                yield Download(response.headers, response.read)

    def _put(self, key: str, body: bytes, *, only_new: bool, content_type: str) -> bool:
        headers = {"content-type": content_type, "content-md5": multipart.content_md5(body)}
        headers |= self._write_headers(body, only_new=only_new, content_type=content_type)
        with self._translate_errors("write", key):
            request = self._request("PUT", key, None, headers, body)
            try:
                self._transport.send(request)
            except ServiceError as error:
                if only_new and error.status in (409, 412):
                    return False
                raise
        return True

    def delete(self, key: str) -> None:
        """Delete an object if it exists."""
        with failure.Ignoring(failure.OBJECT_MISSING):
            self._call("delete", "DELETE", key)
