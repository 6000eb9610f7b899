"""Go, Maven, the JDK and Node.js: the machine's own if it has them, and otherwise a download."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from . import conda, debian, declared
from .progress import say
from .settings import cache_folder, locked
from .shell import Trouble, run

OLDEST_GO = (1, 27)
DOWNLOADED_GO = "go1.27.5"
"""The release that an older go command downloads from the module proxy."""
CONDA_GO_VERSION = "1.26.3"
GO_SWITCHES_SINCE = (1, 21)
"""From this release on, the go command downloads other releases, unless GOTOOLCHAIN is `local`."""
OLDEST_NODE = (26, 0)
JVM_FOLDER = Path("/usr/lib/jvm")


@dataclass(frozen=True)
class Toolchain:
    """Programs that a build needs, and where to get them."""

    title: str
    programs: tuple[str, ...]
    is_installed: Callable[[], bool]
    """Whether the machine has a usable release."""
    conda_packages: tuple[str, ...]
    debian_package: str = ""
    """Empty if Debian's release is too old."""
    variables: tuple[tuple[str, str], ...] = ()
    """The environment that the download needs."""

    @property
    def folder(self) -> Path:
        """Where the cache keeps the conda environment, as `prefix`, and links to the programs, as `bin`."""
        return cache_folder() / "toolchains" / "+".join(self.conda_packages).replace("=", "-")

    def is_cached(self) -> bool:
        """Whether a download has completed."""
        return (self.folder / "bin").is_dir()

    def is_obtainable(self) -> bool:
        """Whether `provide` has a source. This downloads nothing."""
        return self.is_installed() or self._can_use_conda() or self._can_use_apt()

    def provide(self) -> None:
        """Put the programs on the PATH of this process and its children. Raises Trouble if there is no source."""
        if self.is_installed():
            return
        if self._can_use_conda():
            self._download()
            os.environ["PATH"] = os.pathsep.join((str(self.folder / "bin"), os.environ["PATH"]))
            os.environ.update(self.variables)
        elif self._can_use_apt():
            debian.install({self.programs[0]: self.debian_package})
        else:
            alternative = ", or a conda client such as micromamba" if self.conda_packages else ""
            raise Trouble(f"{self.title} is not installed. Install it{alternative}.")

    def _can_use_conda(self) -> bool:
        return bool(self.conda_packages) and (self.is_cached() or conda.client() is not None)

    def _can_use_apt(self) -> bool:
        return bool(self.debian_package) and shutil.which("apt-get") is not None and os.geteuid() == 0

    def _download(self) -> None:
        """A conda environment cannot be moved, so the links mark it as complete. They also keep its other programs,
        such as openssl, off the PATH."""
        with locked("conda", cache_folder() / "locks"):
            if self.is_cached():
                return
            declared.check(self.title)
            say(f"downloading {', '.join(self.conda_packages)} from conda-forge")
            shutil.rmtree(self.folder, ignore_errors=True)
            links = self.folder / "links"
            links.mkdir(parents=True)
            conda.create(self.folder / "prefix", self.conda_packages)
            for name in self.programs:
                (links / name).symlink_to(f"../prefix/bin/{name}")
            links.rename(self.folder / "bin")


def _output(*command: str) -> str:
    """The command's output, or an empty string if it is missing or fails."""
    try:
        return run(command).strip()
    except Trouble:
        return ""


def _release(version: str) -> tuple[int, int]:
    found = re.search(r"(\d+)\.(\d+)", version)
    return (int(found[1]), int(found[2])) if found else (0, 0)


def _installed_go() -> str:
    """The version of the machine's Go, or an empty string if it cannot build the pinned modules."""
    version, _, switching = _output("go", "env", "GOVERSION", "GOTOOLCHAIN").partition("\n")
    oldest = OLDEST_GO if switching == "local" else GO_SWITCHES_SINCE
    return version if _release(version) >= oldest else ""


def go_version() -> str:
    """The release of Go that compiles the programs, such as `go1.27.5`. This downloads nothing."""
    installed = _installed_go()
    return installed if _release(installed) >= OLDEST_GO else DOWNLOADED_GO


def java_compilers() -> set[Path]:
    """Every javac in Debian's location or on the PATH."""
    on_path = shutil.which("javac")
    found = [*JVM_FOLDER.glob("*/bin/javac"), *([Path(on_path)] if on_path else [])]
    return {path.resolve() for path in found}


def _has_node() -> bool:
    return shutil.which("npm") is not None and _release(_output("node", "--version")) >= OLDEST_NODE


GO = Toolchain(
    "Go 1.27 or later",
    ("go",),
    lambda: bool(_installed_go()),
    (f"go-nocgo={CONDA_GO_VERSION}",),
    variables=(("GOTOOLCHAIN", "auto"), ("GOROOT", "")),
)
# conda-forge's Java has its own list of CAs, so its Maven would fail behind a proxy that this machine trusts.
MAVEN = Toolchain("Maven", ("mvn",), lambda: shutil.which("mvn") is not None, (), "maven")
JDK = Toolchain("A JDK", ("javac",), lambda: bool(java_compilers()), ("openjdk=25.0.2",), "default-jdk-headless")
NODE = Toolchain("Node.js 26 or later", ("node", "npm"), _has_node, ("nodejs=26.10.0",))
