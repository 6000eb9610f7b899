"""The files of a Secret that is mounted in a Job's pod."""

from __future__ import annotations

import contextlib
import hashlib
from collections.abc import Mapping, Sequence
from pathlib import Path

from common.storage.failure import CREDENTIALS_MISSING, Failure
from common.storage.secret_keys import CA


class MountedSecret:
    """The files of a Secret; none if the directory's name is empty."""

    def __init__(self, directory: str) -> None:
        self.directory = directory

    def names(self) -> list[str]:
        """Return the Secret's keys. The kubelet's own entries start with two dots."""
        found = Path(self.directory).glob("*") if self.directory else ()
        return sorted(path.name for path in found if not path.name.startswith("..") and path.is_file())

    def path(self, name: str) -> Path | None:
        """Return the file of a key, or None if the Secret lacks it."""
        path = Path(self.directory, name)
        return path if self.directory and path.exists() else None

    def text(self, name: str) -> str:
        """Return the value of a key without surrounding white space; empty if the Secret lacks it. Raises Failure."""
        try:
            path = self.path(name)
            return "" if path is None else path.read_text(encoding="utf-8-sig", errors="replace").strip()
        except OSError as error:
            problem = f"Cannot read {error.filename}: {error.strerror}"
            raise Failure(CREDENTIALS_MISSING, f"{problem}; check the pod's volumes and fsGroup") from None

    def consistent_texts(self, names: Sequence[str]) -> list[str]:
        """Return the values of keys from one version of the Secret, although the kubelet may replace it meanwhile."""
        before = None
        while (texts := [self.text(name) for name in names]) != before:
            before = texts
        return texts

    @property
    def ca(self) -> str | None:
        """The file with the server's CA, or None to trust the public CAs."""
        path = self.path(CA)
        return str(path) if path is not None else None

    def digest(self) -> bytes:
        """Return a value that changes when the kubelet updates the files."""
        digest = hashlib.sha256()
        for name in self.names():
            with contextlib.suppress(OSError):  # using the key reports it
                digest.update(name.encode() + Path(self.directory, name).read_bytes())
        return digest.digest()


class LoadedSecret(MountedSecret):
    """A Secret that an operator has read from the API server. Its entries have no files."""

    def __init__(self, data: Mapping[str, bytes]) -> None:
        super().__init__("(memory)")  # with an empty name, a client would fall back to the pod's identity
        self._data = data

    def names(self) -> list[str]:
        """Return the Secret's keys."""
        return sorted(self._data)

    def text(self, name: str) -> str:
        """Return the value of a key without surrounding white space; empty if the Secret lacks it."""
        return self._data.get(name, b"").decode("utf-8-sig", errors="replace").strip()
