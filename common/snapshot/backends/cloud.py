"""What Azure and Google Cloud Storage share: the operations, through obstore, and the parsing of its errors."""

from __future__ import annotations

import re
from abc import abstractmethod
from collections import deque
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import timedelta
from functools import partial
from typing import IO, Any, Literal

from obstore.exceptions import AlreadyExistsError, BaseError, PreconditionError
from obstore.store import AzureStore, GCSStore

from common.snapshot import failure
from common.snapshot.failure import Failure
from common.snapshot.mounted_secret import MountedSecret
from common.snapshot.pages import requested_objects
from common.snapshot.pipe import BATCH_BYTES, piped
from common.snapshot.s3_errors import summarize
from common.snapshot.secret_keys import CA
from common.snapshot.storage import PART_BYTES, READ_SECONDS, BucketConfig, Storage, StoredObject

MAX_RETRIES = 5
"""Both services ask for retries with exponential backoff. These take up to about six seconds."""
RETRY_SECONDS = 60
CONNECT_SECONDS = 30
"""Unlike boto3's limit, it includes DNS, where each lost packet costs five seconds."""
PARTS_IN_FLIGHT = 2
REQUEST_SECONDS = 600
"""The time limit of a request, including the download of its body."""
Action = Literal["list", "read", "write", "delete"]
_SIGNATURE = re.compile(r"(?i)\b(sig|assertion|client_secret)=[^&\s\"]+")


class ServiceError:
    """An error of obstore, which has the response only in its text."""

    def __init__(self, error: Exception) -> None:
        text, _, causes = _SIGNATURE.sub(r"\1=REDACTED", str(error)).partition("Debug source:")
        status = re.search(r"(?:status code|\(code): (\d{3})", text)
        self.status = int(status[1]) if status else 404 if isinstance(error, FileNotFoundError) else 0
        # What precedes the response has the key, in which any word can occur.
        response = re.split(
            r" in [\d.]+\S?s(?:, after [^-]*)? +- |Bulk delete request failed for key \S+: ", text, maxsplit=1
        )[-1]
        fields = re.findall(r"<(?:Code|Message|Details|AuthenticationErrorDetail)>([^<\n]*)", response)
        self._summary = ": ".join(fields) or response
        self.getting_token = "performing token request" in text
        self.unreachable = not self.status and "HTTP error" in response
        self.untrusted = self.unreachable and "InvalidCertificate" in causes
        if self.unreachable and (
            cause := re.search("dns error|Connection refused|TimedOut|InvalidCertificate", causes)
        ):
            self._summary += f" ({cause[0]})"

    def matches(self, pattern: str) -> bool:
        """Whether the response contains a regular expression, in any case."""
        return re.search(pattern, self._summary, re.IGNORECASE) is not None

    def __str__(self) -> str:
        return summarize(self._summary)


class CloudStorage(Storage):
    """A container or bucket. A subclass provides the credentials and explains denials."""

    def __init__(self, config: BucketConfig, about: str) -> None:
        super().__init__(config)
        self._config, self._about = config, about
        self._secret = MountedSecret(config.credentials)
        self._secret_digest = b""
        self.reload_credentials()

    @abstractmethod
    def _connect(self, options: Mapping[str, object]) -> AzureStore | GCSStore:
        """Return the client with these further arguments. Raises Failure if there are no usable credentials."""

    @abstractmethod
    def _explain(self, error: ServiceError, action: Action) -> Failure | None:
        """Return the failure for a denial, or for an error that only this service has."""

    def reload_credentials(self) -> None:
        """Use the Secret's current files if they have changed."""
        if (digest := self._secret.digest()) == self._secret_digest:
            return
        client: dict[str, object] = {
            "allow_http": self._config.endpoint.startswith("http://"),
            "connect_timeout": timedelta(seconds=CONNECT_SECONDS),
            "read_timeout": timedelta(seconds=READ_SECONDS),
            "timeout": timedelta(seconds=REQUEST_SECONDS),
        }
        client |= {"root_certificate": ca} if (ca := self._secret.text(CA)) else {}
        retries = {
            "max_retries": MAX_RETRIES,
            "retry_timeout": timedelta(seconds=RETRY_SECONDS),
            "backoff": {"init_backoff": timedelta(milliseconds=200)},
        }
        try:
            self._store = self._connect({"client_options": client, "retry_config": retries})
        except (BaseError, ValueError):  # its text may quote the Secret
            problem = f"The credentials or the CA for {self._about} are malformed"
            raise Failure(failure.CREDENTIALS_MISSING, f"{problem}; check the destination's Secret") from None
        self._secret_digest = digest

    @contextmanager
    def _translate_errors(self, action: Action, key: str = "") -> Iterator[None]:
        try:
            yield
        except (BaseError, FileNotFoundError, ValueError) as raised:
            error = ServiceError(raised)
            raise self._explain(error, action) or self._generic_failure(error, key) from None

    def _generic_failure(self, error: ServiceError, key: str) -> Failure:
        if error.unreachable:
            remedy = "check the endpoint, DNS and network policies"
            if error.untrusted:
                remedy = f"add the server's CA to the destination's Secret as {CA}, and check its certificate"
            return Failure(failure.ENDPOINT_UNREACHABLE, f"Cannot reach {self._about}: {error}; {remedy}")
        if error.status == 404 and (not key or error.matches("(container|bucket) does not exist")):
            return Failure(failure.BUCKET_MISSING, f"{self._about} does not exist; create it")
        if error.status == 404:
            return Failure(failure.OBJECT_MISSING, f"{self._about} does not contain {key}")
        return Failure(failure.STORAGE_ERROR, f"{self._about}: {error}")

    def scan(self, prefix: str, after: str = "", *, recursive: bool = True) -> Iterator[StoredObject]:
        """Yield objects in order. obstore lists only whole folders, and a server may ignore the offset."""
        folder = prefix.rpartition("/")[0] or None
        with self._translate_errors("list"):
            listed = (
                self._store.list(folder, offset=after or None, chunk_size=1000)
                if recursive
                else [self._store.list_with_delimiter(folder)["objects"]]
            )
            pages = (
                [StoredObject(o["path"], o["size"], o["last_modified"].timestamp()) for o in page] for page in listed
            )
            yield from requested_objects(pages, prefix, after, recursive=recursive)

    def folders(self, prefix: str) -> list[str]:
        """Return the folders that contain objects. A hierarchical namespace also lists empty ones."""
        with self._translate_errors("list"):
            listed = self._store.list_with_delimiter(prefix.rpartition("/")[0] or None)["common_prefixes"]
            matching = {name for name in listed if name.startswith(prefix)}
            return sorted(f"{name}/" for name in matching if next(self._store.list(name, chunk_size=1), None))

    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""
        with self._translate_errors("read", key), suppress(FileNotFoundError):
            return self._store.head(key)["size"]
        return None

    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return an object, or up to `length` bytes of it from offset `first`."""
        with self._translate_errors("read", key):
            if first is None:
                return self._store.get(key).bytes().to_bytes()
            return self._store.get_range(key, start=first, length=length).to_bytes()

    def stream(self, key: str, chunk: int = 1 << 20) -> Iterator[bytes]:
        """Yield an object in chunks. Each request reads a few parts, so that no time limit bounds the object's size."""
        with self._translate_errors("read", key):
            meta = self._store.head(key)
            conditions = {"if_match": meta["e_tag"]} if meta["e_tag"] else {}
            for first in range(0, meta["size"], 8 * PART_BYTES):
                options: Any = {"range": (first, min(meta["size"], first + 8 * PART_BYTES)), **conditions}
                yield from map(bytes, self._store.get(key, options=options).stream(chunk))

    def write(self, key: str, body: bytes, *, only_new: bool = False, content_type: str = "application/json") -> bool:
        """Write a small object. `only_new` sends If-None-Match to Azure, and a generation of 0 to Google."""
        mode: Literal["create", "overwrite"] = "create" if only_new else "overwrite"
        with self._translate_errors("write", key):
            try:
                self._store.put(key, body, mode=mode, attributes={"Content-Type": content_type}, use_multipart=False)
            except (AlreadyExistsError, PreconditionError):
                if not only_new:
                    raise
                return False
        return True

    def upload(self, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES) -> int:
        """Upload a stream in parts, or in one request if it is smaller than a part."""
        rest, head, size = iter(chunks), deque[bytes](), 0
        while size < part_bytes and (chunk := next(rest, None)) is not None:
            head.append(chunk)
            size += len(chunk)
        if size < part_bytes:
            self.write(key, b"".join(head), content_type="application/octet-stream")
            return size

        def send(source: IO[bytes], _: IO[bytes]) -> None:
            with self._translate_errors("write", key):
                parts = iter(partial(source.read, BATCH_BYTES), b"")
                self._store.put(key, parts, chunk_size=part_bytes, max_concurrency=PARTS_IN_FLIGHT)

        def counted() -> Iterator[bytes]:
            nonlocal size
            while head:
                yield head.popleft()
            for chunk in rest:
                size += len(chunk)
                yield chunk

        # In a copy, obstore also reads the chunks, and it panics if it is called from within `put`.
        deque(piped(send, counted()), maxlen=0)
        return size

    def delete(self, key: str) -> None:
        """Delete an object if it exists."""
        with failure.Ignoring(failure.OBJECT_MISSING), self._translate_errors("delete", key):
            self._store.delete(key)
