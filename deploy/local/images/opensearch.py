"""OpenSearch images, built from its integration test distribution in the same way as in elasticsearch.py.

That distribution has no plugins, not even the security plugin. `repository-s3` is built locally.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

from .elasticsearch import HERE, JAVA_HOME, USER, downloaded, extract, java_layer, plain_logging, writable
from .oci import PATH, Entry, Image, Layer, folder_entries
from .recipe import Recipe, cached_layer
from .repository_s3 import OPENSEARCH, add_repository_s3

HOME = "usr/share/opensearch"
ARCHIVES = {
    "2.18.0": "sha256:f2c6be31052ff5ab2d98e95bdcb77b0dec923ba1742dfbb294b565410c4dee78",
    "2.19.6": "sha256:71d6d8b1c637f3faecda0752b184b1cc526fc6eaad59ec1408c6327bb00b9293",
    "3.1.0": "sha256:2e45e5b7bf9ac27f196677683b236f80aaaf075b79a62db68ba9c8fa27449305",
}
"""The steps of the upgrade path to 3."""


def image(version: str) -> Callable[[], Image]:
    """Return a recipe with the layout of the official image."""

    def make() -> Image:
        return Image(
            (f"docker.io/opensearchproject/opensearch:{version}",),
            (java_layer(21 if version.startswith("3.") else 17), _server_layer(version)),
            entrypoint=("/bin/tini", "--", "/usr/local/bin/docker-entrypoint.sh"),
            command=("opensearch",),
            user=str(USER),
            folder=f"/{HOME}",
            ports=("9200/tcp", "9300/tcp"),
            environment={"PATH": f"/{HOME}/bin:{PATH}", "JAVA_HOME": f"/{JAVA_HOME}"},
        )

    return make


def _server_layer(version: str) -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        archive = downloaded("org.opensearch.distribution.integ-test-zip", f"opensearch:{version}", ARCHIVES[version])
        extract(archive, scratch)
        server = scratch / f"opensearch-{version}"
        (server / "config" / "log4j2.properties").write_text(plain_logging())
        add_repository_s3(server, version, scratch, OPENSEARCH)
        for entry in folder_entries(server, HOME):
            top = entry.name.removeprefix(f"{HOME}/").split("/")[0]
            yield writable(entry) if top in ("config", "data", "logs", "plugins") else entry
        yield writable(Entry(f"{HOME}/data"))
        yield Entry("usr/local/bin/docker-entrypoint.sh", HERE / "elasticsearch-entrypoint.sh")

    return cached_layer(f"opensearch-{version}", (), entries)


RECIPES = tuple(Recipe(f"opensearch-{version}", image(version), seconds=20) for version in ARCHIVES)
