"""Images of etcd 3.4 and older, which legacy clusters run. These releases cannot be built as Go modules."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from .. import conda, debian
from ..shell import Trouble, run
from .base import account_entries, busybox_layer
from .oci import Entry, Image, Layer, folder_entries
from .recipe import Recipe, cached_layer

VERSION = "3.4.23"  # the version in bookworm
PACKAGES = ("etcd-server", "etcd-client")
PROGRAMS = ("etcd", "etcdctl")
OF_CONDA_FORGE = ("3.1.16", "3.2.21", "3.3.15")
"""The latest conda-forge release of each minor version that the first CoreOS operator ran."""


def of_debian() -> Image:
    """Build an image with Debian's etcd at the upstream paths, and the libraries that it links to."""

    def entries(scratch: Path) -> Iterator[Entry]:
        root = debian.unpack(PACKAGES, scratch)
        _check(root / "usr" / "bin" / "etcd", VERSION)
        yield from folder_entries(root, "")
        yield from account_entries()
        for name in PROGRAMS:
            yield Entry(f"usr/local/bin/{name}", link=f"/usr/bin/{name}")
        yield Entry("var/lib/etcd")

    return _image(VERSION, cached_layer(f"etcd-{VERSION}", PACKAGES, entries))


def of_conda_forge(version: str) -> Image:
    """Build an image with static binaries and a shell, like the upstream images of those releases."""

    def entries(_: Path) -> Iterator[Entry]:
        folder = conda.fetch([f"etcd={version}"])
        _check(folder / "etcd", version)
        for name in PROGRAMS:
            yield Entry(f"usr/local/bin/{name}", folder / name)
        yield Entry("var/lib/etcd")

    return _image(version, busybox_layer(), cached_layer(f"etcd-{version}", (version,), entries))


def _check(program: Path, version: str) -> None:
    reported = run([program, "--version"]).splitlines()[0]
    if version not in reported:
        raise Trouble(f"Expected etcd {version}, but found: {reported}")


def _image(version: str, *layers: Layer) -> Image:
    return Image(
        (f"quay.io/coreos/etcd:v{version}",),
        layers,
        command=("/usr/local/bin/etcd",),
        folder="/var/lib/etcd",
        ports=("2379/tcp", "2380/tcp"),
    )


_MAKERS: dict[str, Callable[[], Image]] = {
    **{version: partial(of_conda_forge, version) for version in OF_CONDA_FORGE},
    VERSION: of_debian,
}
RECIPES = tuple(Recipe(f"etcd-{version}", make, seconds=10) for version, make in _MAKERS.items())
