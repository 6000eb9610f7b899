"""Small objects in an S3 bucket. Like the requests in `s3_sts`, these use no boto3 client."""

import asyncio
from collections.abc import AsyncGenerator, Mapping
from contextlib import aclosing
from datetime import datetime
from urllib.parse import quote, urlencode
from xml.etree.ElementTree import Element

from common.storage import failure
from common.storage.backends.records import Records
from common.storage.backends.s3_sts import AccessKeys, Folder, Response, send
from common.storage.failure import Failure
from common.storage.secret_keys import CA, OWN_NAMES
from common.storage.transfer.multipart import content_md5
from common.storage.transfer.storage import BucketConfig, StoredObject

PAGE_KEYS = 50
"""A page must fit into the largest response that is read."""


class S3Records(Records):
    """The Secret has the entries that triad itself writes."""

    def __init__(self, config: BucketConfig, secret: Mapping[str, bytes]) -> None:
        self._config = config
        self._keys = AccessKeys(*(secret.get(name, b"").decode() for name in OWN_NAMES))
        self._bucket = Folder.of(config, "", secret.get(CA, b""))

    async def read(self, key: str) -> bytes | None:
        """Return the start of an object, or None if it does not exist."""
        response = await send("s3", self._url(key), self._keys, self._bucket)
        if response.status == 404 and response.text("Code") == "NoSuchKey":
            return None
        if response.status != 200:
            raise self._failure("read", key, response)
        return response.body

    async def write(self, key: str, body: bytes, *, only_new: bool) -> None:
        """Write an object. Object Lock requires the checksum, and a bucket policy may require the encryption."""
        optional = {
            "If-None-Match": "*" if only_new else "",
            "x-amz-server-side-encryption": self._config.encryption,
            "x-amz-server-side-encryption-aws-kms-key-id": self._config.kms_key_id,
        }
        headers = {"Content-Type": "application/json", "Content-MD5": content_md5(body)}
        headers |= {name: value for name, value in optional.items() if value}
        response = await send("s3", self._url(key), self._keys, self._bucket, "PUT", headers, body)
        if only_new and response.status == 501:  # the server has no conditional writes
            await self.write(key, body, only_new=False)
        elif response.status != 200 and not (only_new and response.status in (409, 412)):
            raise self._failure("write", key, response)

    async def objects(self, prefix: str, limit: int) -> list[StoredObject]:
        """Return the first objects whose keys start with a prefix. A long listing gets a thread of its own."""
        first = await self._objects(prefix, min(limit, PAGE_KEYS))
        if len(first) < PAGE_KEYS or limit <= PAGE_KEYS:
            return first
        return await asyncio.to_thread(lambda: asyncio.run(self._objects(prefix, limit)))

    async def _objects(self, prefix: str, limit: int) -> list[StoredObject]:
        found: list[StoredObject] = []
        async with aclosing(self._pages(prefix, {})) as pages:
            async for page in pages:
                found += map(_stored_object, page.document.iterfind("{*}Contents"))
                if len(found) >= limit:
                    break
        return found[:limit]

    async def folders(self, prefix: str) -> list[str]:
        """Return the folders directly under a prefix."""
        return [
            folder.text or ""
            async for page in self._pages(prefix, {"delimiter": "/"})
            for folder in page.document.iterfind("{*}CommonPrefixes/{*}Prefix")
        ]

    async def _pages(self, prefix: str, options: Mapping[str, str]) -> AsyncGenerator[Response]:
        query = {"list-type": 2, "max-keys": PAGE_KEYS, "prefix": prefix, **options}
        while True:
            page = await send("s3", f"{self._url('')}?{urlencode(query, quote_via=quote)}", self._keys, self._bucket)
            if page.status != 200 or not page.document.tag.endswith("ListBucketResult"):
                raise self._failure("list", prefix, page)
            yield page
            if not (token := page.text("NextContinuationToken")):
                return
            query["continuation-token"] = token

    def _url(self, key: str) -> str:
        return f"{self._bucket.bucket_url}/{quote(key)}"

    def _failure(self, action: str, key: str, response: Response) -> Failure:
        if response.text("Code") == "NoSuchBucket":
            return Failure(failure.BUCKET_MISSING, f"Bucket {self._bucket.bucket} does not exist")
        reason = failure.ACCESS_DENIED if response.status == 403 else failure.STORAGE_ERROR
        return Failure(reason, f"Cannot {action} s3://{self._bucket.bucket}/{key} ({response})")


def _stored_object(entry: Element) -> StoredObject:
    modified = entry.findtext("{*}LastModified")
    time = datetime.fromisoformat(modified).timestamp() if modified else 0.0
    return StoredObject(entry.findtext("{*}Key", ""), int(entry.findtext("{*}Size") or 0), time)
