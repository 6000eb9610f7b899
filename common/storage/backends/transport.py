"""Single HTTP requests to Azure, Google Cloud and their token services. They time out only without progress."""

from __future__ import annotations

import logging
import re
import ssl
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from io import BytesIO
from ipaddress import ip_address, ip_network
from typing import Any
from urllib.parse import quote, unquote, urlencode, urlsplit
from urllib.request import getproxies, proxy_bypass

import urllib3
from msgspec import Struct
from urllib3 import exceptions

from common.storage.transfer.remote import SMALL_BODY_BYTES
from common.storage.transfer.s3_errors import is_transient_status, summarize
from common.storage.transfer.storage import CONNECT_SECONDS, MAX_CONNECTIONS, READ_SECONDS
from common.storage.transfer.tls import shared_by_threads

_BLOCK_BYTES = 128 << 10
_MAX_ERROR_BYTES = 64 << 10
_SIGNATURE = re.compile(r"(?i)(sig|assertion|client_secret)(?:=|%3D)[^&\s\"]+")
_ERROR_FIELD = re.compile(r"<(Code|Message|Details|AuthenticationErrorDetail)>([^<\n]*)")


def _redact(text: str) -> str:
    return _SIGNATURE.sub(r"\1=REDACTED", text)


def _redact_record(record: logging.LogRecord) -> bool:
    """urllib3 logs the URL with its SAS token, for example if a response has a malformed header."""
    record.msg = _redact(record.getMessage())
    record.args = ()
    return True


logging.getLogger("urllib3.connection").addFilter(_redact_record)
logging.getLogger("urllib3.connectionpool").addFilter(_redact_record)


class Request(Struct):
    """A request. The names of its headers are in lower case."""

    method: str
    url: str
    query: dict[str, str] = {}
    headers: dict[str, str] = {}
    body: bytes = b""


class Response(Struct, frozen=True):
    """A response that was read completely."""

    status: int
    headers: Mapping[str, str]
    body: bytes


Signer = Callable[[Request], None]
"""Adds the credentials to a request."""


class ServiceError(Exception):
    """An error response, or a failed connection."""

    def __init__(self, error: Response | Exception) -> None:
        self.getting_token = False
        self.unreachable = not isinstance(error, Response)
        self.connected = isinstance(error, Response | exceptions.ProtocolError | exceptions.ReadTimeoutError)
        self.untrusted = self.unreachable and "CERTIFICATE_VERIFY_FAILED" in str(error)
        self.status = 0
        self.headers: Mapping[str, str] = {}
        self.code = ""
        if isinstance(error, Response):
            text = error.body.decode(errors="replace")
            fields = dict(_ERROR_FIELD.findall(text))
            self.status = error.status
            self.headers = error.headers
            self.code = fields.get("Code") or error.headers.get("x-ms-error-code", "")
            summary = ": ".join(fields.values()) or f"status {error.status} {self.code} {text}"
        else:
            summary = f"the connection failed ({getattr(error.__cause__, 'strerror', None) or error})"
        super().__init__(summarize(_redact(summary)))

    @property
    def transient(self) -> bool:
        """Whether the same request may succeed later."""
        damaged_in_transit = self.code in ("Md5Mismatch", "BadDigest", "IncompleteBody", "RequestTimeout")
        return self.unreachable or is_transient_status(self.status) or damaged_in_transit

    def matches(self, pattern: str) -> bool:
        """Whether the response contains a regular expression, in any case."""
        return re.search(pattern, str(self), re.IGNORECASE) is not None


class Transport:
    """A pool of connections that trust the public CAs and `ca`. Raises ValueError if that is not PEM."""

    def __init__(self, ca: str = "", *, use_proxy: bool = True) -> None:
        self._use_proxy = use_proxy
        self._managers: dict[tuple[str, str], urllib3.PoolManager] = {}
        self._lock = threading.Lock()
        self._tls = shared_by_threads(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
        self._tls.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # `ca` may be an intermediate one
        self._has_public_cas = False
        if ca:
            try:
                self._tls.load_verify_locations(cadata=ca.encode("ascii", "ignore").decode())
            except ssl.SSLError as error:
                raise ValueError(error) from None

    def send(self, request: Request) -> Response:
        """Return a successful response, or raise ServiceError."""
        with self.open(request) as response:
            return Response(response.status, response.headers, response.read())

    @contextmanager
    def open(self, request: Request) -> Iterator[urllib3.BaseHTTPResponse]:
        """Yield a successful response before its body is read. Raises ServiceError, also if reading fails."""
        try:
            response = self._start(request)
            try:
                if response.status >= 300:
                    raise ServiceError(Response(response.status, response.headers, response.read(_MAX_ERROR_BYTES)))
                yield response
            finally:
                response.close()  # after the whole body, its connection is already back in the pool
                response.release_conn()
        except exceptions.HTTPError as error:
            raise ServiceError(error) from None

    def _start(self, request: Request) -> urllib3.BaseHTTPResponse:
        query = urlencode(request.query, quote_via=quote)
        headers = dict(request.headers)
        if request.method in ("PUT", "POST"):
            headers["content-length"] = str(len(request.body))
        connect_seconds = CONNECT_SECONDS if len(request.body) <= SMALL_BODY_BYTES else READ_SECONDS
        return self._manager(request.url).urlopen(
            request.method,
            f"{request.url}?{query}" if query else request.url,
            headers=headers,
            body=BytesIO(request.body) if request.body else None,  # each block of a file has its own timeout
            timeout=urllib3.Timeout(connect=connect_seconds, read=READ_SECONDS),
            retries=False,
            redirect=False,
            preload_content=False,
            decode_content=False,
        )

    def _manager(self, url: str) -> urllib3.PoolManager:
        parts = urlsplit(url)
        origin = (parts.scheme, parts.hostname or "")
        with self._lock:
            if origin not in self._managers:
                self._managers[origin] = self._create_manager(*origin)
            return self._managers[origin]

    def _create_manager(self, scheme: str, host: str) -> urllib3.PoolManager:
        if scheme == "https" and not self._has_public_cas:
            self._tls.load_default_certs()
            self._has_public_cas = True
        options: dict[str, Any] = {"maxsize": MAX_CONNECTIONS, "blocksize": _BLOCK_BYTES, "ssl_context": self._tls}
        if not self._use_proxy or not (proxy := _proxy_for(scheme, host)):
            return urllib3.PoolManager(**options)
        try:
            credentials = urllib3.util.parse_url(proxy).auth
        except exceptions.LocationParseError:  # its text quotes the password
            raise ServiceError(ValueError("the proxy's URL is malformed; percent-encode its password")) from None
        if credentials:
            options["proxy_headers"] = urllib3.make_headers(proxy_basic_auth=unquote(credentials))
        return urllib3.ProxyManager(proxy, **options)


def _proxy_for(scheme: str, host: str) -> str:
    """Return the proxy that HTTPS_PROXY, HTTP_PROXY, ALL_PROXY and NO_PROXY select, or ""."""
    proxies = getproxies()
    proxy = proxies.get(scheme) or proxies.get("all")
    if not proxy or proxy_bypass(host):
        return ""
    for entry in proxies.get("no", "").split(","):
        with suppress(ValueError):
            if ip_address(host) in ip_network(entry.strip(), strict=False):
                return ""
    return proxy if "://" in proxy else f"http://{proxy}"
