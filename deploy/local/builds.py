"""Build programs from pinned Go modules, or download them from conda-forge or Debian, and cache them."""

from __future__ import annotations

import hashlib
import os
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cache, partial
from pathlib import Path

from . import conda, declared, packaged, toolchains
from .progress import Schedule, say
from .settings import KUBERNETES_RELEASES, MODULES, cache_folder, locked
from .shell import Trouble, run

KUBERNETES_VERSION = "1.34.4"
PREBUILT_KUBERNETES_VERSION = "1.34.3"
OLDEST_KUBERNETES_VERSION = "1.30.3"
NEWEST_KUBERNETES_VERSION = "1.37.3"
PROMETHEUS_VERSION = "3.14.0"
OLDER_PROMETHEUSES = ("2.42.0", "2.53.3", "2.55.1", "3.5.0")
NEWEST_PROMETHEUS = "3.16.0"
THANOS_VERSION = "0.42.5"
ALERTMANAGER_VERSION = "0.34.2"
OLDER_ALERTMANAGER = "0.28.1"
NEWEST_ALERTMANAGER = "0.35.0"
PROMETHEUS_OPERATOR_VERSION = "0.95.2"
OLDER_PROMETHEUS_OPERATOR = "0.85.0"
NODE_EXPORTER_VERSION = "1.9.1"
KUBE_STATE_METRICS_VERSION = "2.16.0"
CERT_MANAGER_VERSION = "1.21.3"
STORE = packaged.ETCD.name  # the API server's storage


@dataclass(frozen=True)
class Build:
    """A Go module that pins a program and its dependencies."""

    module: str
    seconds: float  # on two cores, after the preceding builds (they share packages); only for estimates
    package: str = "tool"  # `tool` is every tool that go.mod names
    stamps: tuple[tuple[str, str], ...] = ()
    prebuilt: tuple[str, ...] = ()  # conda-forge packages that make the build unnecessary
    placeholders: tuple[str, ...] = ()  # embedded files that upstream generates and its module lacks, by import path
    tags: str = ""  # build tags
    debian: packaged.DebianPrograms | None = None  # for a program that is only downloaded from Debian

    @property
    def environment(self) -> dict[str, str]:
        """The variables that every go command in `folder` needs."""
        return {"CGO_ENABLED": "0", "GOFLAGS": "-mod=readonly", "GOWORK": "off", "GOTOOLCHAIN": go_version()}

    @property
    def folder(self) -> Path:
        """The directory with go.mod and go.sum. A build that can only be downloaded has none."""
        return MODULES / self.module

    @property
    def flags(self) -> tuple[str, ...]:
        """Compiler flags that omit local paths and debug symbols."""
        words = ["-s -w", *(f"-X {variable}={value}" for variable, value in self.stamps)]
        return ("-trimpath", *(("-tags", self.tags) if self.tags else ()), "-ldflags", " ".join(words))

    @property
    def output(self) -> Path:
        """The directory of the built or downloaded programs."""
        if self.debian:
            return self.debian.folder
        if self.prebuilt and ((downloaded := conda.bin_folder(self.prebuilt)).is_dir() or not self.folder.is_dir()):
            return downloaded
        return cache_folder() / "build" / f"{self.module}-{self.key()}"

    def key(self) -> str:
        """The cache key: a hash of the sources, pinned versions, flags and compiler version."""
        inputs = (*self.flags, self.package, go_version(), *self.placeholders)
        digest = hashlib.sha256("\0".join(inputs).encode())
        for path in sorted(path for path in self.folder.iterdir() if path.is_file()):
            content = path.read_bytes()
            digest.update(f"{path.name} {len(content)}\n".encode() + content)
        return digest.hexdigest()[:16]

    def built(self) -> bool:
        """Whether the build is cached."""
        return self.output.is_dir()


def _kubernetes(module: str, seconds: float, version: str, prebuilt: str = "") -> Build:
    package = "k8s.io/component-base/version"
    major, minor, _ = version.split(".")
    stamps = {"gitVersion": f"v{version}", "gitMajor": major, "gitMinor": minor}
    return Build(
        module,
        seconds,
        ".",
        stamps=tuple((f"{package}.{name}", value) for name, value in stamps.items()),
        prebuilt=tuple(f"kubernetes-{part}={prebuilt}" for part in ("server", "node", "client") if prebuilt),
    )


def _stamped(module: str, seconds: float, version: str) -> Build:
    """Return a build that sets the version variable of the Prometheus projects."""
    stamps = (("github.com/prometheus/common/version.Version", version),)
    return Build(module, seconds, stamps=stamps)


def _alertmanager(module: str, version: str) -> Build:
    """Return a build of 0.32 or later, with an empty web UI."""
    return replace(
        _stamped(module, 60, version), placeholders=("github.com/prometheus/alertmanager/ui/app/dist/index.html",)
    )


BUILDS = {
    build.module: build
    for build in (
        _kubernetes("kubernetes", 250, KUBERNETES_VERSION, PREBUILT_KUBERNETES_VERSION),
        _kubernetes("kubernetes-1.30", 0, OLDEST_KUBERNETES_VERSION, OLDEST_KUBERNETES_VERSION),
        _kubernetes("kubernetes-1.37", 600, NEWEST_KUBERNETES_VERSION),
        Build("pause", 3, "."),
        Build(STORE, 0, debian=packaged.ETCD),
        Build("etcd-3.5.21", 20),
        Build("etcd-3.5.35", 20),
        Build("etcd-3.6.8", 35),
        Build("etcd-3.6.16", 130),
        Build("etcd-3.7.3", 35),
        Build("coredns", 85, prebuilt=("coredns=1.8.4",)),
        _stamped("prometheus", 300, PROMETHEUS_VERSION),
        *(_stamped(f"prometheus-{version}", 130, version) for version in OLDER_PROMETHEUSES),
        _stamped(f"prometheus-{NEWEST_PROMETHEUS}", 300, NEWEST_PROMETHEUS),
        _alertmanager("alertmanager", ALERTMANAGER_VERSION),
        _stamped(f"alertmanager-{OLDER_ALERTMANAGER}", 40, OLDER_ALERTMANAGER),
        _alertmanager(f"alertmanager-{NEWEST_ALERTMANAGER}", NEWEST_ALERTMANAGER),
        # Thanos casts labels to its own type, and crashes in gRPC calls unless they are stored as slices.
        replace(_stamped("thanos", 240, THANOS_VERSION), tags="slicelabels"),
        _stamped("node-exporter", 30, NODE_EXPORTER_VERSION),
        _stamped("kube-state-metrics", 100, KUBE_STATE_METRICS_VERSION),
        Build("config-reloader", 120),
        Build(f"config-reloader-{OLDER_PROMETHEUS_OPERATOR}", 65),
        Build("prometheus-operator", 240),
        Build(f"prometheus-operator-{OLDER_PROMETHEUS_OPERATOR}", 60),
        Build("versitygw", 130),
        Build("fake-gcs-server", 60),
        Build("kube-network-policies", 120),
        Build("cert-manager", 170, "."),
        Build("flux", 400),
        Build("velero", 300),
    )
}


ON_REQUEST = (
    "prometheus-operator", "thanos", "node-exporter", "kube-state-metrics", "cert-manager",
    "kubernetes-1.30", "kubernetes-1.37", "kube-network-policies", "flux", "velero", "fake-gcs-server",
    *(f"{name}-{OLDER_PROMETHEUS_OPERATOR}" for name in ("prometheus-operator", "config-reloader")),
    *(f"alertmanager-{version}" for version in (OLDER_ALERTMANAGER, NEWEST_ALERTMANAGER)),
    *(f"prometheus-{version}" for version in (*OLDER_PROMETHEUSES, NEWEST_PROMETHEUS)),
)  # fmt: skip
"""Builds that only the parity and long-running tests need. They take minutes."""
EVERYDAY = tuple(build for build in BUILDS.values() if build.module not in ON_REQUEST)
"""Builds that the cluster and all other tests need."""

# The compiler and the linker run for seconds, and garbage collection takes a fifth of that time.
_GARBAGE = {"GOGC": "800", "GOMEMLIMIT": "3GiB"}


@cache
def go_version() -> str:
    """Return the compiler version, such as `go1.27.5`."""
    return toolchains.go_version()


def build_all(requested: Iterable[Build]) -> None:
    """Build everything that is not cached, and print the estimated remaining time."""
    builds = list(requested)
    for build in builds:
        declared.check(build.module)
    missing = [build for build in builds if not build.built() and not _download(build)]
    schedule = Schedule([(f"building {build.module}", build.seconds) for build in missing])
    for build in missing:
        schedule.run(partial(_build_unless_built, build))


def _download(build: Build) -> bool:
    """Download the prebuilt packages. Return False if the programs must be built from source."""
    if build.debian:
        build.debian.fetch()
        return True
    if not build.prebuilt:
        return False
    try:
        conda.fetch(build.prebuilt)
    except Trouble as error:
        if not build.folder.is_dir():
            raise
        say(f"Building {build.module} from source, which takes minutes. {error}")
        return False
    return True


def kubernetes_build(release: str) -> Build:
    """Return the build of a Kubernetes release, such as `1.30`."""
    return BUILDS["kubernetes" if release == KUBERNETES_RELEASES[0] else f"kubernetes-{release}"]


def kubernetes_program(name: str, release: str = KUBERNETES_RELEASES[0]) -> Path:
    """Return a Kubernetes executable. The source build is a multi-call binary, so it is run through a symlink."""
    folder = kubernetes_build(release).output
    return folder / name if (folder / name).exists() else folder / "kubernetes"


def _build_unless_built(build: Build) -> None:
    """Build under a lock, so that concurrent callers build only once."""
    with locked(build.module, cache_folder() / "locks"):
        if not build.built():
            _build(build)


@contextmanager
def _sources(build: Build) -> Iterator[tuple[Path, tuple[str, ...]]]:
    """Yield the folder to build in, and flags. Placeholders need a vendored copy: the module cache is read-only."""
    if not build.placeholders:
        yield build.folder, ()
        return
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(shutil.copytree(build.folder, Path(scratch, "module")))
        run(["go", "mod", "vendor", "-e"], cwd=folder, env=build.environment)
        for name in build.placeholders:
            path = folder / "vendor" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch()
        yield folder, ("-mod=vendor",)


def _build(build: Build) -> None:
    """Build in a temporary directory and rename it, so that an interrupted build never looks complete."""
    toolchains.GO.provide()
    parent = build.output.parent
    parent.mkdir(parents=True, exist_ok=True)
    prefix = f".{build.module}+"  # with a hyphen, it would also match running builds of other releases
    for left in parent.glob(f"{prefix}*"):
        shutil.rmtree(left, ignore_errors=True)
    scratch = Path(tempfile.mkdtemp(prefix=prefix, dir=parent))
    try:
        with _sources(build) as (folder, flags):
            command = ["go", "build", *flags, *build.flags, "-o", f"{scratch}/", build.package]
            run(command, cwd=folder, env={**build.environment, **_GARBAGE})
        scratch.chmod(0o755)
        os.rename(scratch, build.output)
    finally:
        shutil.rmtree(scratch, ignore_errors=True)
