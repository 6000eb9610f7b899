"""A mounted PersistentVolumeClaim, with one file for each object."""

from __future__ import annotations

import errno
import os
import re
import secrets
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from common.storage import failure
from common.storage.failure import Failure
from common.storage.transfer.storage import PART_BYTES, BucketConfig, Storage, StoredObject

# Backups are secret, and the pods that share them have a group in common.
FILE_MODE = 0o660
FOLDER_MODE = 0o2770
SYNC_BYTES = 64 << 20
"""Dirty pages count towards the pod's memory limit."""
_TEMPORARY = re.compile(r"\.(.+)\.([0-9a-f]{16})\.part")
_NO_HARD_LINKS = (errno.EPERM, errno.ENOTSUP, errno.ENOSYS)
_MISSING = (FileNotFoundError, NotADirectoryError, IsADirectoryError)


class Volume(Storage):
    """The files below a directory. A file is written under a temporary name, synced, and then renamed."""

    def __init__(self, config: BucketConfig) -> None:
        super().__init__(config)
        self._root = Path(config.directory)
        if not config.directory or not self._root.is_dir():
            raise Failure(failure.BUCKET_MISSING, f"PVC {self.name} is not mounted at {config.directory}")

    def _path(self, key: str) -> Path:
        if key.startswith("/") or {".", ".."} & set(key.split("/")) or "\0" in key:
            raise Failure(failure.STORAGE_ERROR, f"{key!r} is not a path inside PVC {self.name}; remove . and ..")
        return self._root / key

    @contextmanager
    def _translate_errors(self, key: str) -> Iterator[None]:
        try:
            yield
        except OSError as error:
            raise self._failure(error, key) from None

    def _failure(self, error: OSError, key: str) -> Failure:
        about = f"PVC {self.name}"
        if isinstance(error, _MISSING) or (error.errno == errno.ESTALE and self._is_deleted(key)):
            return Failure(failure.OBJECT_MISSING, f"{about} does not contain {key}")
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            return Failure(failure.STORAGE_FULL, f"{about} is full; expand it, or lower the schedule's retention")
        if error.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
            user = f"user {os.getuid()} or group {os.getgid()}"
            remedy = f"make the volume readable and writable for {user}; NFS ignores fsGroup"
            return Failure(failure.ACCESS_DENIED, f"{about} denied access to {key} ({error.strerror}); {remedy}")
        return Failure(failure.STORAGE_ERROR, f"{about}: {key}: {error.strerror}; check that the volume is healthy")

    def _is_deleted(self, key: str) -> bool:
        """On NFS, a handle is stale if another pod has deleted the file, but also if the whole mount is broken."""
        try:
            self._path(key).stat()
        except OSError as error:
            return isinstance(error, _MISSING)
        return False

    def _children(self, prefix: str) -> list[str]:
        """Return the keys in the prefix's folder that start with it, sorted. Those of folders end with a slash."""
        folder = prefix[: prefix.rfind("/") + 1]
        with self._translate_errors(folder), suppress(*_MISSING), os.scandir(self._path(folder)) as entries:
            names = (f"{entry.name}/" if entry.is_dir(follow_symlinks=False) else entry.name for entry in entries)
            keys = (folder + name for name in names)
            return sorted(key for key in keys if key.startswith(prefix) and key != "lost+found/")
        return []

    def _keys(self, prefix: str, after: str = "", *, recursive: bool = True) -> Iterator[str]:
        for key in self._children(prefix):
            if not key.endswith("/"):
                yield from [key] if key > after else []
            elif recursive and key >= after[: len(key)]:
                yield from self._keys(key, after)

    def scan(self, prefix: str, after: str = "", *, recursive: bool = True) -> Iterator[StoredObject]:
        """Lazily yield the objects whose keys start with the prefix and sort after `after`, in that order."""
        for key in self._keys(prefix, after, recursive=recursive):
            if not _TEMPORARY.fullmatch(key.rpartition("/")[2]) and (found := self._stat(key)) is not None:
                yield StoredObject(key, found.st_size, found.st_mtime)

    def folders(self, prefix: str) -> list[str]:
        """Return the folders under a prefix that contain objects."""
        return [key for key in self._children(prefix) if key.endswith("/") and next(self.scan(key), None)]

    def _stat(self, key: str) -> os.stat_result | None:
        with self._translate_errors(key), suppress(*_MISSING):
            return self._path(key).stat()
        return None

    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""
        found = self._stat(key)
        return None if found is None or self._path(key).is_dir() else found.st_size

    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return an object, or up to `length` bytes of it from offset `first`."""
        with self._translate_errors(key), self._path(key).open("rb") as file:
            file.seek(first or 0)
            return file.read(-1 if first is None else length)

    def stream(self, key: str, chunk: int = 1 << 20) -> Iterator[bytes]:
        """Yield an object in chunks."""
        with self._translate_errors(key), self._path(key).open("rb") as file:
            while data := file.read(chunk):
                yield data

    def write(self, key: str, body: bytes, *, only_new: bool = False, content_type: str = "application/json") -> bool:
        """Write a small object. With `only_new`, return False if it already exists."""
        with self._temporary(key, [body]) as (written, _), self._translate_errors(key):
            return _publish(written, self._path(key), only_new=only_new)

    def upload(self, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES) -> int:
        """Write a stream and return its size in bytes."""
        with self._temporary(key, chunks) as (written, size), self._translate_errors(key):
            _publish(written, self._path(key), only_new=False)
        return size

    @contextmanager
    def _temporary(self, key: str, chunks: Iterable[bytes]) -> Iterator[tuple[Path, int]]:
        """Yield a synced file with the chunks, and its size. An error of the chunks is not one of this volume."""
        path = _temporary_path(self._path(key), secrets.token_hex(8))
        size = synced = 0
        try:
            with self._translate_errors(key):
                file = open(self._create(path), "wb", buffering=0)  # noqa: SIM115
            with file:
                for chunk in chunks:
                    with self._translate_errors(key):
                        rest = memoryview(chunk)
                        size += len(chunk)
                        while rest:
                            rest = rest[file.write(rest) :]
                        if size - synced >= SYNC_BYTES:
                            os.fdatasync(file)
                            synced = size
                with self._translate_errors(key):
                    os.fsync(file)
            yield path, size
        finally:
            with suppress(OSError):
                path.unlink()

    def _create(self, path: Path) -> int:
        """Create a file and its folders. Another pod's `delete` may remove an empty folder at any moment."""
        attempts = 5
        while True:
            try:
                _make_folder(path.parent)
                descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, FILE_MODE)
            except FileNotFoundError:
                if not (attempts := attempts - 1):
                    raise
            else:
                with suppress(OSError):  # SMB has no modes
                    os.fchmod(descriptor, FILE_MODE)
                return descriptor

    def delete(self, key: str) -> None:
        """Delete an object if it exists, and the folders of a continuous backup that become empty."""
        path = self._path(key)
        with self._translate_errors(key), suppress(*_MISSING):
            path.unlink()
        with suppress(OSError):
            while ".stream" in (path := path.parent).relative_to(self._root).parts:
                path.rmdir()

    def unfinished(self, prefix: str, before: float) -> list[tuple[str, str]]:
        """Return the key and ID of each temporary file that a killed process last wrote before a time."""
        found = []
        for key in self._children(prefix[: prefix.rfind("/") + 1]):
            folder, slash, name = key.rpartition("/")
            if not name and key.startswith(prefix):
                found += self.unfinished(key, before)
            elif (match := _TEMPORARY.fullmatch(name)) and (stat := self._stat(key)) and stat.st_mtime < before:
                found.append((folder + slash + match[1], match[2]))
        return [(key, upload) for key, upload in found if key.startswith(prefix)]

    def abort(self, key: str, upload: str) -> None:
        """Delete a temporary file."""
        self.delete(str(_temporary_path(Path(key), upload)))


def _temporary_path(path: Path, upload: str) -> Path:
    return path.with_name(f".{path.name}.{upload}.part")


def _make_folder(folder: Path) -> None:
    if folder.is_dir():
        return
    _make_folder(folder.parent)
    with suppress(FileExistsError):
        folder.mkdir()
        with suppress(PermissionError):
            folder.chmod(FOLDER_MODE)
        _sync_folder(folder.parent)


def _publish(written: Path, path: Path, *, only_new: bool) -> bool:
    if not only_new:
        written.replace(path)
    elif not publish_new(written, path):
        return False
    _sync_folder(path.parent)
    return True


def publish_new(written: Path, path: Path) -> bool:
    """Give a temporary file its final name, or return False if that exists. The caller deletes the temporary name.

    A hard link fails if its name exists, also on NFS. SMB has none, so there two first writers can both succeed.
    """
    try:
        os.link(written, path)
    except OSError as error:
        if error.errno not in (errno.EEXIST, *_NO_HARD_LINKS):
            raise
        if error.errno == errno.EEXIST or os.path.lexists(path):
            return False
        written.replace(path)
    return True


def _sync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOTSUP):  # some network file systems sync only files
            raise
    finally:
        os.close(descriptor)
