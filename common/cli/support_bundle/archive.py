"""Writes the archive. Everything passes the scrubber here, including the names of files."""

from __future__ import annotations

import io
import os
import re
import shutil
import tarfile
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import yaml

from common.cli.errors import CommandError
from common.cli.terminal import printable
from common.workload.scrubbing import Scrubber

FOLDER = "triad-support"
MAX_NAME_LENGTH = 200  # most file systems allow 255 bytes


class Archive:
    """The members of a tar file, all in FOLDER."""

    def __init__(self, tar: tarfile.TarFile, scrubber: Scrubber) -> None:
        self._tar = tar
        self._scrubber = scrubber
        self.files: dict[str, int] = {}
        """The size of each member."""

    def add_data(self, path: Sequence[str], data: object) -> None:
        """Add plain data as YAML."""
        dumper = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
        self._add(path, "yaml", yaml.dump(self._scrubber.data(data), Dumper=dumper, sort_keys=False, width=120))

    def add_log(self, path: Sequence[str], text: str) -> None:
        """Add a log, with control characters escaped for whoever prints it."""
        self._add(path, "log", "\n".join(map(printable, self._scrubber.text(text).split("\n"))))

    def _add(self, path: Sequence[str], extension: str, text: str) -> None:
        parts = (re.sub(r"^\.|[^A-Za-z0-9.-]", "_", self._scrubber.text(part))[:MAX_NAME_LENGTH] for part in path)
        stem = "/".join(part or "_" for part in parts)
        name = f"{stem}_{len(self.files)}.{extension}" if f"{stem}.{extension}" in self.files else f"{stem}.{extension}"
        content = text.encode()
        member = tarfile.TarInfo(f"{FOLDER}/{name}")
        member.size = len(content)
        member.mode = 0o600
        member.mtime = int(time.time())
        self._tar.addfile(member, io.BytesIO(content))
        self.files[name] = len(content)


@contextmanager
def new_tar(path: Path) -> Iterator[tarfile.TarFile]:
    """Create a private tar.gz once the block has succeeded. Until then it has no name, so a kill leaves nothing."""
    exists = CommandError(f"{path} already exists. Remove it, or choose another --file.")
    if os.path.lexists(path):
        raise exists
    if not path.parent.is_dir() or not os.access(path.parent, os.W_OK):
        raise CommandError(f"Cannot write {path}: {path.parent} is not a writable directory. Choose another --file.")
    with tempfile.TemporaryFile(dir=path.parent) as pending:
        with tarfile.open(fileobj=pending, mode="w|gz") as tar:
            yield tar
        pending.seek(0)
        try:
            descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        except FileExistsError:
            raise exists from None
        try:
            with open(descriptor, "wb") as file:
                shutil.copyfileobj(pending, file)
        except BaseException:
            path.unlink()
            raise
