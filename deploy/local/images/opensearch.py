"""OpenSearch images, built from its integration test distribution in the same way as in elasticsearch.py.

Of the official image's plugins, they have only the security plugin. `repository-s3` is built locally. As in the
official image, the installation directory is closed to every UID but 1000 (opensearch-project/opensearch-build#3625).
"""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

from .. import conda
from .elasticsearch import HERE, JAVA_HOME, USER, downloaded, extract, java_layer, plain_logging
from .oci import PATH, Entry, Image, Layer, folder_entries
from .recipe import Recipe, cached_layer
from .repository_s3 import OPENSEARCH, add_repository_s3

HOME = "usr/share/opensearch"
ENTRYPOINT = "opensearch-docker-entrypoint.sh"
SECURITY = "opensearch-security"
ARCHIVES = {
    "2.19.4": "sha256:3902e642715210d1d9d7cbdcc8f5abd6f931d1d7a679cea3750937becf16c406",
    "3.4.0": "sha256:6540e95fe8bfaedc3eb1c58e829912ea2203af2ac1f88f76411c20a2fc5254a6",
}
"""The steps of the upgrade path to 3. Maven Central has the security plugin for only some releases."""
SECURITY_ARCHIVES = {
    "2.19.4": "sha256:1f673622c462c4171a8c53f9b1ad20e5b839834cb79b0d3b388da180a0e514e8",
    "3.4.0": "sha256:fc164c084979f7f793d295b6bca56bf8bee76dafb762adef9f14fa872e0a7596",
}
COLLECTIONS = "sha256:1df8b9430b5c8ed143d7815e403e33ef5371b2400aadbe9bda0883762e0846d1"
WITH_REINDEX = "2.19.4"
CONDA_RELEASE = "2.19.1"
"""conda-forge's distribution has the modules that Maven Central lacks."""
EXTENDED_PLUGINS = re.compile(r"^extended\.plugins=.*$", re.MULTILINE)


def image(version: str) -> Callable[[], Image]:
    """Return a recipe with the layout, user and entry point of the official image."""

    def make() -> Image:
        return Image(
            (f"docker.io/opensearchproject/opensearch:{version}",),
            (java_layer(21 if version.startswith("3.") else 17), _server_layer(version)),
            entrypoint=(f"./{ENTRYPOINT}",),
            command=("opensearch",),
            user=str(USER),
            folder=f"/{HOME}",
            ports=("9200/tcp", "9300/tcp"),
            environment={"PATH": f"/{HOME}/bin:{PATH}", "JAVA_HOME": f"/{JAVA_HOME}"},
        )

    return make


def image_with_reindex() -> Image:
    """Return the image with the module of the reindex API, which only some tests need."""

    def entries(scratch: Path) -> Iterator[Entry]:
        conda.create(scratch / "conda", [f"opensearch={CONDA_RELEASE}"], "--no-deps", "--copy")
        module = scratch / "conda" / "libexec" / "opensearch" / "modules" / "reindex"
        descriptor = module / "plugin-descriptor.properties"
        descriptor.write_text(descriptor.read_text().replace(CONDA_RELEASE, WITH_REINDEX))
        for entry in (Entry(HOME, mode=0o700), *folder_entries(module, f"{HOME}/modules/reindex")):
            yield replace(entry, uid=USER, gid=USER)

    official = image(WITH_REINDEX)()
    layers = (*official.layers, cached_layer("opensearch-reindex", (), entries))
    return replace(official, references=(f"{official.references[0]}-reindex",), layers=layers)


def _server_layer(version: str) -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        archive = downloaded("org.opensearch.distribution.integ-test-zip", f"opensearch:{version}", ARCHIVES[version])
        extract(archive, scratch)
        server = scratch / f"opensearch-{version}"
        (server / "config" / "log4j2.properties").write_text(plain_logging())
        _add_security_plugin(server, version)
        add_repository_s3(server, version, scratch, OPENSEARCH)
        own = (
            Entry(HOME, mode=0o700),
            Entry(f"{HOME}/data"),
            Entry(f"{HOME}/{ENTRYPOINT}", HERE / "opensearch-entrypoint.sh"),
        )
        for entry in (*folder_entries(server, HOME), *own):
            yield replace(entry, uid=USER, gid=USER)

    return cached_layer(f"opensearch-{version}", (), entries)


def _add_security_plugin(server: Path, version: str) -> None:
    """Lay the plugin out as `opensearch-plugin install` does, with the demo users in its configuration directory."""
    plugin = server / "plugins" / SECURITY
    extract(downloaded("org.opensearch.plugin", f"{SECURITY}:{version}.0", SECURITY_ARCHIVES[version]), plugin)
    (plugin / "config").rename(server / "config" / SECURITY)
    descriptor = plugin / "plugin-descriptor.properties"
    if "rule-framework" in (text := descriptor.read_text()):
        # This distribution lacks that module. The plugin offers it user names, and borrows one library from it.
        descriptor.write_text(EXTENDED_PLUGINS.sub("extended.plugins=", text))
        shutil.copy(downloaded("org.apache.commons", "commons-collections4:4.4", COLLECTIONS, "jar"), plugin)


RECIPES = (
    *(Recipe(f"opensearch-{version}", image(version), seconds=25) for version in ARCHIVES),
    Recipe(f"opensearch-{WITH_REINDEX}-reindex", image_with_reindex, seconds=40),
)
