"""The programs of a given release, for tests that run them on this machine."""

from __future__ import annotations

import tempfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from . import debian, declared
from .builds import BUILDS, NEWEST_ALERTMANAGER, NEWEST_PROMETHEUS, build_all
from .images import old_etcd
from .settings import cache_folder, locked
from .shell import Trouble, run

OLDEST = {"prometheus": "2.42.0", "alertmanager": "0.25.0"}
"""The oldest tested releases. Debian built them with the Go of their time, which affects the template syntax."""
NEWEST = {"prometheus": NEWEST_PROMETHEUS, "alertmanager": NEWEST_ALERTMANAGER}
DEBIAN_RELEASE = "bookworm"


@dataclass(frozen=True)
class DebianPrograms:
    """Programs that are unpacked from Debian packages into the cache. Nothing is installed."""

    application: str
    version: str
    packages: tuple[str, ...]
    programs: Mapping[str, str]
    """Debian's name of each program, by its upstream name. The first one reports the version."""
    version_flag: str = "--version"

    @property
    def name(self) -> str:
        """The name of the folder in the cache."""
        return f"debian-{self.application}-{self.version}"

    def fetch(self) -> Path:
        """Return the folder of the programs, and download them on first use."""
        declared.check(self.name)
        folder = cache_folder() / "prebuilt" / self.name
        with locked(self.name, cache_folder() / "locks"):
            if not folder.is_dir():
                folder.parent.mkdir(parents=True, exist_ok=True)
                with tempfile.TemporaryDirectory(prefix=".", dir=folder.parent) as scratch:
                    self._unpack(Path(scratch)).rename(folder)
        return folder

    def _unpack(self, scratch: Path) -> Path:
        unpacked = debian.unpack(self.packages, scratch, DEBIAN_RELEASE) / "usr" / "bin"
        folder = scratch / "programs"
        folder.mkdir()
        for name, debian_name in self.programs.items():
            (unpacked / debian_name).rename(folder / name)
        reported = run([folder / next(iter(self.programs)), self.version_flag]).splitlines()[0]
        if self.version not in reported:
            raise Trouble(f"Expected {self.name} in Debian {DEBIAN_RELEASE}, but found: {reported}")
        return folder


BUSYBOX = DebianPrograms("busybox", "1.35.0", ("busybox-static",), {"busybox": "busybox"}, "--help")
AGE = DebianPrograms("age", "1.1.1", ("age",), {"age": "age", "age-keygen": "age-keygen"})
OLD_ETCD = DebianPrograms("etcd", old_etcd.VERSION, old_etcd.PACKAGES, {name: name for name in old_etcd.PROGRAMS})
_OLDEST_PROGRAMS = {
    application: DebianPrograms(application, OLDEST[application], (package,), {tool: tool, application: package})
    for application, package, tool in (
        ("prometheus", "prometheus", "promtool"),
        ("alertmanager", "prometheus-alertmanager", "amtool"),
    )
}


def binaries(application: str, version: str) -> Path:
    """Return the folder with `prometheus` and `promtool`, with `alertmanager` and `amtool`, or with `thanos`.

    They are built or downloaded on first use. `version` may have a leading v.
    """
    version = version.removeprefix("v")
    if version == OLDEST.get(application):
        return _OLDEST_PROGRAMS[application].fetch()
    for name in (application, f"{application}-{version}"):
        build = BUILDS.get(name)
        if build is not None and version in dict(build.stamps).values():
            build_all([build])
            return build.output
    raise Trouble(f"There is no build of {application} {version}; add one to deploy/local/builds.py")
