"""Obtains temporary S3 credentials for one folder, and checks that credentials reach nothing beside it.

An operator sends these few requests, so they use no boto3 client: that would block its event loop, read the CA only
from a file, and fall back to the operator's own identity.
"""

from __future__ import annotations

import ssl
from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple
from urllib.parse import quote, urlencode, urlsplit
from xml.etree.ElementTree import Element, ParseError, fromstring

from msgspec import Struct
from msgspec.structs import replace
from yarl import URL
lazy import aiohttp

from common.storage import failure
from common.storage.backends.s3_policy import session_policy
from common.storage.failure import Failure
from common.storage.transfer.multipart import content_md5
from common.storage.transfer.s3_errors import connection_remedy, summarize
from common.storage.transfer.storage import BucketConfig

NOT_CONFINED = "CredentialsNotConfined"
DEFAULT_REGION = "us-east-1"
TIMEOUT_SECONDS = 15
MAX_RESPONSE_BYTES = 64 << 10
_ABSENT_NAME = ".access-check"


class AccessKeys(Struct, frozen=True):
    """Credentials, which their `repr` does not show."""

    access_key: str
    secret_key: str
    session_token: str = ""

    def __repr__(self) -> str:
        return "AccessKeys(...)"


class Folder(Struct, frozen=True, kw_only=True):
    """A folder of a bucket, and how to reach its server."""

    bucket: str
    path: str
    """It has no slash at either end."""
    region: str
    endpoint: str = ""
    virtual_host: bool = False
    ca: str = ""
    """PEM certificates that replace the public CAs."""

    @classmethod
    def of(cls, bucket: BucketConfig, path: str, ca: bytes) -> Folder:
        """Return a folder of a bucket."""
        return cls(
            bucket=bucket.bucket,
            path=path,
            region=bucket.region or DEFAULT_REGION,
            endpoint=bucket.endpoint,
            virtual_host=bucket.virtual_host,
            ca=ca.decode(errors="replace").strip(),
        )

    @property
    def bucket_url(self) -> str:
        """The URL that lists the bucket."""
        server = urlsplit(self.endpoint.rstrip("/") or _aws_url("s3", self.region))
        if self.virtual_host:
            return server._replace(netloc=f"{self.bucket}.{server.netloc}").geturl()
        return f"{server.geturl()}/{self.bucket}"


class Role(Struct, frozen=True, kw_only=True):
    """The arguments of AssumeRole."""

    session_name: str
    seconds: int
    arn: str = ""
    endpoint: str = ""
    """Defaults to the S3 server, or to AWS."""
    read_only: bool = False


class Response(NamedTuple):
    """The answer of S3 or STS."""

    status: int
    body: bytes
    document: Element
    """Empty unless the body is XML."""

    def text(self, name: str) -> str:
        """Return the text of the first element with this name."""
        return self.document.findtext(f".//{{*}}{name}", "")

    def __str__(self) -> str:
        return summarize(f"{self.text('Code') or self.status}: {self.text('Message') or 'no details'}")


async def assume_role(keys: AccessKeys, role: Role, folder: Folder) -> tuple[AccessKeys, float]:
    """Return credentials for the folder alone, and the time at which they expire. Raises Failure."""
    url = role.endpoint or folder.endpoint or _aws_url("sts", folder.region)
    form = {
        "Action": "AssumeRole",
        "Version": "2011-06-15",
        "DurationSeconds": role.seconds,
        "RoleSessionName": role.session_name,
        "Policy": session_policy(folder.bucket, folder.path, role.arn, read_only=role.read_only),
    }
    if role.arn:
        form["RoleArn"] = role.arn
    headers = {"Content-Type": "application/x-www-form-urlencoded"}
    response = await send("sts", f"{url.rstrip('/')}/", keys, folder, "POST", headers, urlencode(form).encode())
    issued = [response.text(name) for name in ("AccessKeyId", "SecretAccessKey", "SessionToken")]
    if response.status != 200 or not all(issued):
        raise Failure(failure.IDENTITY_REJECTED, f"STS at {url} issued no credentials ({response})")
    if role.arn and not response.text("Arn"):  # MinIO ignores the role, and needs the policy for a server without one
        return await assume_role(keys, replace(role, arn=""), folder)
    try:
        return AccessKeys(*issued), datetime.fromisoformat(response.text("Expiration")).timestamp()
    except ValueError:
        raise Failure(failure.STORAGE_ERROR, f"STS at {url} did not say when the credentials expire") from None


async def check_confinement(keys: AccessKeys, folder: Folder) -> None:
    """Raise Failure unless the credentials can list and read the folder, but not one whose name extends its own.

    A server may ignore a session policy, and a bucket policy may grant more. No request changes anything.
    """
    about = f"s3://{folder.bucket}/{folder.path}"
    for response in await _list_and_read(keys, folder, folder.path):
        if response.text("Code") == "NoSuchBucket":
            raise Failure(failure.BUCKET_MISSING, f"Bucket {folder.bucket} does not exist")
        if not _is_allowed(response):
            reason = failure.ACCESS_DENIED if response.status == 403 else failure.STORAGE_ERROR
            raise Failure(reason, f"The credentials cannot list and read {about} ({response})")
    for response in await _list_and_read(keys, folder, f"{folder.path}-"):
        if _is_allowed(response):
            raise Failure(NOT_CONFINED, f"The credentials for {about} also reach the folders beside it")
        if response.status != 403:
            raise Failure(failure.STORAGE_ERROR, f"Cannot tell whether the credentials reach only {about} ({response})")


async def check_read_only(keys: AccessKeys, folder: Folder) -> None:
    """Raise Failure unless the server refuses to write and to delete in the folder.

    Neither request can change a backup: the object does not exist, and the upload has a wrong checksum.
    """
    url = f"{folder.bucket_url}/{quote(folder.path)}/{_ABSENT_NAME}"
    for method, headers, body in (("PUT", {"Content-MD5": content_md5(b"")}, b"check"), ("DELETE", {}, b"")):
        response = await send("s3", url, keys, folder, method, headers, body)
        if response.status >= 500:
            raise Failure(failure.STORAGE_ERROR, f"Cannot tell whether the credentials are read-only ({response})")
        if response.status != 403:
            raise Failure(
                NOT_CONFINED, f"The credentials can also write or delete in s3://{folder.bucket}/{folder.path}"
            )


async def _list_and_read(keys: AccessKeys, folder: Folder, path: str) -> tuple[Response, Response]:
    query = urlencode({"list-type": 2, "max-keys": 1, "prefix": f"{path}/"})
    listing = await send("s3", f"{folder.bucket_url}/?{query}", keys, folder)
    return listing, await send("s3", f"{folder.bucket_url}/{quote(path)}/{_ABSENT_NAME}", keys, folder)


def _is_allowed(response: Response) -> bool:
    return response.status == 200 or response.text("Code") == "NoSuchKey"


async def send(
    service: str,
    url: str,
    keys: AccessKeys,
    folder: Folder,
    method: str = "GET",
    headers: Mapping[str, str] | None = None,
    body: bytes = b"",
) -> Response:
    """Send a signed request once. Raises Failure if there is no answer."""
    try:
        async with (
            aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(TIMEOUT_SECONDS), trust_env=True) as session,
            session.request(
                method,
                URL(url, encoded=True),
                data=body or None,
                headers=_signed_headers(service, method, url, headers or {}, body, keys, folder.region),
                ssl=ssl.create_default_context(cadata=folder.ca) if folder.ca else True,
                allow_redirects=False,
            ) as response,
        ):
            answer = await _read(response)
            return Response(response.status, answer, _parse(answer))
    except (aiohttp.ClientError, OSError, TimeoutError, ValueError) as error:
        remedy = connection_remedy(error, "check the endpoint, DNS and the operator's network policies")
        problem = f"Cannot reach {urlsplit(url).netloc}: {summarize(error) or 'no answer'}"
        raise Failure(failure.ENDPOINT_UNREACHABLE, f"{problem}; {remedy}") from None


def _signed_headers(
    service: str, method: str, url: str, headers: Mapping[str, str], body: bytes, keys: AccessKeys, region: str
) -> Mapping[str, str]:
    from botocore.auth import S3SigV4Auth, SigV4Auth
    from botocore.awsrequest import AWSRequest
    from botocore.credentials import Credentials

    request = AWSRequest(method, url, dict(headers), body)
    signer = S3SigV4Auth if service == "s3" else SigV4Auth
    signer(Credentials(keys.access_key, keys.secret_key, keys.session_token), service, region).add_auth(request)
    return dict(request.headers)


async def _read(response: aiohttp.ClientResponse) -> bytes:
    body = b""
    while len(body) < MAX_RESPONSE_BYTES and (chunk := await response.content.read(MAX_RESPONSE_BYTES)):
        body += chunk
    return body


def _parse(body: bytes) -> Element:
    try:
        return fromstring(body)  # noqa: S314 - expat loads no external entities, and limits their expansion
    except ParseError:
        return Element("")


def _aws_url(service: str, region: str) -> str:
    return f"https://{service}.{region}.amazonaws.com{'.cn' if region.startswith('cn-') else ''}"
