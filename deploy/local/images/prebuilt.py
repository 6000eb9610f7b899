"""Images of prebuilt programs, which spare the default demo minutes of compiling."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from .. import azurite as azurite_package
from .. import debian, packaged, toolchains, tools
from ..shell import Trouble, run
from .base import account_entries, static_layer
from .oci import Entry, Image, folder_entries
from .programs import DEBIAN_PROMETHEUS, etcd_entries, etcd_image, prometheus_entries, prometheus_image
from .recipe import Recipe, cached_layer

DEBIAN_RELEASE = "trixie"  # the Prometheus of bookworm lacks Kubernetes service discovery
ELASTICSEARCH_EXPORTER = "quay.io/prometheuscommunity/elasticsearch-exporter:v1.5.0"
AZURITE = "localhost/azurite:local"
MINIO = "localhost/minio:local"
DEBIAN_ETCD_IMAGE = f"etcd-{packaged.ETCD.version}"


def etcd() -> Image:
    """Build an image with Debian's etcd, which the control plane also runs, and this machine's C library."""
    folder = packaged.ETCD.fetch()

    def entries(_: Path) -> Iterator[Entry]:
        yield from etcd_entries(folder)
        linked = run(["ldd", *sorted(folder.iterdir())])
        yield from (Entry(library, Path(library)) for library in re.findall(r"(/\S+) \(0x", linked))

    layer = cached_layer(packaged.ETCD.name, (debian.package_version("libc6"),), entries)
    return etcd_image(packaged.ETCD.version, layer)


def prometheus() -> Image:
    """Build an image with Debian's Prometheus, the libraries that it links to, and a shell."""

    def entries(scratch: Path) -> Iterator[Entry]:
        root = debian.unpack(("prometheus", "promtool"), scratch, DEBIAN_RELEASE)
        reported = run(["chroot", root, "/bin/prometheus", "--version"]).splitlines()[0]
        if DEBIAN_PROMETHEUS not in reported:
            raise Trouble(f"Expected Prometheus {DEBIAN_PROMETHEUS} in Debian {DEBIAN_RELEASE}, but found: {reported}")
        yield from folder_entries(root, "")
        yield from account_entries()
        yield from prometheus_entries()
        yield Entry("usr/bin/busybox", debian.installed_program("busybox"))
        missing = (name for name in debian.busybox_commands() if not (root / "usr/bin" / name).exists())
        yield from (Entry(f"usr/bin/{name}", link="busybox") for name in missing)

    return prometheus_image(DEBIAN_PROMETHEUS, cached_layer("debian-prometheus", (DEBIAN_PROMETHEUS,), entries))


def minio() -> Image:
    """Build an image with conda-forge's MinIO."""
    layer = cached_layer("minio", (tools.PACKAGES["minio"],), lambda _: [Entry("minio", tools.tool("minio"))])
    return Image((MINIO,), (static_layer(), layer), entrypoint=("/minio",))


def azurite() -> Image:
    """Build an image with Azurite's blob service and the Node.js that the tests use."""
    package = azurite_package.fetch()

    def entries(scratch: Path) -> Iterator[Entry]:
        yield from folder_entries(debian.unpack(("libstdc++6",), scratch), "")
        yield from account_entries()
        node = debian.installed_program("node")
        if node.is_relative_to(toolchains.NODE.folder.resolve()):  # it links to the libraries of its environment
            yield from folder_entries(node.parents[1], "opt/node")
            yield Entry("usr/bin/node", link="/opt/node/bin/node")
        else:
            yield Entry("usr/bin/node", node)
        yield from folder_entries(package, "opt/azurite")

    command = ("/usr/bin/node", f"/opt/azurite/{azurite_package.PROGRAM}", *azurite_package.FLAGS)
    return Image((AZURITE,), (cached_layer("azurite", (package.name,), entries),), entrypoint=command)


def elasticsearch_exporter() -> Image:
    """Build an image with Debian's elasticsearch_exporter."""

    def entries(scratch: Path) -> Iterator[Entry]:
        yield from folder_entries(debian.unpack(("prometheus-elasticsearch-exporter",), scratch, "bookworm"), "")

    layer = cached_layer("elasticsearch-exporter", (), entries)
    return Image((ELASTICSEARCH_EXPORTER,), (layer,), entrypoint=("/usr/bin/prometheus-elasticsearch-exporter",))


RECIPES = (
    Recipe(DEBIAN_ETCD_IMAGE, etcd),
    Recipe(f"prometheus-{DEBIAN_PROMETHEUS}", prometheus, seconds=30),
    Recipe("azurite", azurite, seconds=30),
    Recipe("minio", minio, seconds=10),
    Recipe("elasticsearch-exporter", elasticsearch_exporter, seconds=10),
)
