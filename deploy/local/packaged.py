"""Programs from Debian's stable releases, which run on this machine without being compiled or installed."""

from __future__ import annotations

import tempfile
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from . import debian, declared
from .settings import cache_folder, locked
from .shell import Trouble, run


@dataclass(frozen=True)
class DebianPrograms:
    """Programs that are unpacked from Debian packages into the cache. Nothing is installed."""

    application: str
    version: str
    packages: tuple[str, ...]
    programs: Mapping[str, str] = field(hash=False)
    """Debian's name of each program, by its name in the cache. The first one reports the version."""
    version_flag: str = "--version"
    release: str = "bookworm"

    @property
    def name(self) -> str:
        """The name of the folder in the cache."""
        return f"debian-{self.application}-{self.version}"

    @property
    def folder(self) -> Path:
        """Where the cache keeps the programs. It exists only after a complete download."""
        return cache_folder() / "prebuilt" / self.name

    def fetch(self) -> Path:
        """Return the folder of the programs, and download them on first use."""
        declared.check(self.name)
        folder = self.folder
        with locked(self.name, cache_folder() / "locks"):
            if not folder.is_dir():
                folder.parent.mkdir(parents=True, exist_ok=True)
                with tempfile.TemporaryDirectory(prefix=".", dir=folder.parent) as scratch:
                    self._unpack(Path(scratch)).rename(folder)
        return folder

    def _unpack(self, scratch: Path) -> Path:
        unpacked = debian.unpack(self.packages, scratch, self.release) / "usr" / "bin"
        folder = scratch / "programs"
        folder.mkdir()
        for name, debian_name in self.programs.items():
            (unpacked / debian_name).rename(folder / name)
        reported = run([folder / next(iter(self.programs)), self.version_flag]).splitlines()[0]
        if self.version not in reported:
            raise Trouble(f"Expected {self.name} in Debian {self.release}, but found: {reported}")
        return folder


ETCD = DebianPrograms(
    "etcd",
    "3.5.16",
    ("etcd-server", "etcd-client"),
    {"server": "etcd", "etcdctl": "etcdctl", "etcdutl": "etcdutl"},  # named as in the builds from source
    release="trixie",
)
PROMETHEUS = DebianPrograms(
    "prometheus",
    "2.53.3",
    ("prometheus", "promtool"),
    {"promtool": "promtool", "prometheus": "prometheus"},
    release="trixie",
)
ALERTMANAGER = DebianPrograms(
    "alertmanager",
    "0.28.1",
    ("prometheus-alertmanager",),
    {"amtool": "amtool", "alertmanager": "prometheus-alertmanager"},
    release="trixie",
)
