"""Elasticsearch images, built from its integration test distribution and Debian's Java.

For 7.x and later, that distribution is the only complete server on Maven Central. It lacks some modules of the official
image (`rest-root`, machine learning, …); see docs/limits.md. repository_s3.py adds stand-ins for two of them. 6.8 uses
the full distribution, reduced to the modules that the later versions have and its deprecation module.
"""

from __future__ import annotations

import re
import shutil
import zipfile
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

from .. import debian, toolchains
from ..settings import cache_folder, locked
from ..shell import Trouble, run, succeeds
from .base import account_entries, certificate_entries
from .java_plugin import compile_plugin
from .oci import PATH, Entry, Image, Layer, file_digest, folder_entries
from .recipe import Recipe, cached_layer
from .repository_s3 import add_repository_s3

HOME = "usr/share/elasticsearch"
JAVA_HOME = "usr/lib/jvm/java"
USER = 1000
HERE = Path(__file__).parent
SYSTEM_PACKAGES = ("bash", "coreutils", "curl", "dash", "grep", "hostname", "sed", "tini")
DEBIAN_WITH_JAVA = {17: "bookworm", 21: "trixie"}
ARCHIVES = {
    "8.19.0": "sha256:14833b2d86c30656901f92049f81fb5777a8e4545413c8656cd1a21b55173033",
    "6.8.23": "sha256:490e9b9fbab9ffb3499938c45850318bd6554d439497842450b60ef22c114fb6",
    "7.17.29": "sha256:841ee00be1a72ba8e707b5a2fb55f23fe7a4184369b4585393238b1c903eedaf",
    "9.2.0": "sha256:bf44938a0490ba2a303d39c9cb64b38963dd08c812ce93e10816e878585bcb6b",
}
"""The first is the default version. The others are the steps of the upgrade path from 6.8 to 9."""
JSON_LAYOUT = re.compile(r"type = ECSJsonLayout\n.*dataset = .*\n")
PLAIN_LAYOUT = "type = PatternLayout\nappender.console.layout.pattern = [%d{ISO8601}][%-5p][%-25c{1.}] %m%n\n"
MODULES_OF_6 = {"transport-netty4", "x-pack-core", "x-pack-deprecation", "x-pack-security"}
MORE_MODULES = {"6.8.23": ("ingest-common", "lang-painless", "x-pack-ilm"), "8.19.0": ("analysis",)}
"""Those of 6.8 are not available for a later version. `analysis` is a stand-in that lets the security index exist."""
WANTED_DESCRIPTORS = 65535  # required by a bootstrap check
CONFIG = 'cluster.name: "docker-cluster"\nnetwork.host: 0.0.0.0\n'
# Debian generates the class data sharing archive at installation. Without it, every start takes seconds longer.
SHARE_CLASSES = 'mount -t proc proc "$1/proc" && exec chroot "$1" "$2/bin/java" -Xshare:dump'


def image(version: str) -> Callable[[], Image]:
    """Return a recipe with the layout, user and entry point of the official image."""

    def make() -> Image:
        return Image(
            (f"docker.elastic.co/elasticsearch/elasticsearch:{version}",),
            (java_layer(_java_for(version)), _server_layer(version)),
            entrypoint=("/bin/tini", "--", "/usr/local/bin/docker-entrypoint.sh"),
            command=("eswrapper",),
            user=f"{USER}:0",
            folder=f"/{HOME}",
            ports=("9200/tcp", "9300/tcp"),
            environment={
                "PATH": f"/{HOME}/bin:{PATH}",
                "ELASTIC_CONTAINER": "true",
                **(
                    {"JAVA_HOME": f"/{HOME}/jdk"} if _major(version) < 7 else {}
                ),  # later versions use this path by default
            },
        )

    return make


def bitnami_image() -> Image:
    """Return a stand-in for Bitnami's image, with its user, its paths and an entry point that reads its variables."""
    version = next(iter(ARCHIVES))
    own = (
        writable(Entry("opt/bitnami/elasticsearch/config")),
        Entry("opt/bitnami/entrypoint.sh", HERE / "bitnami-entrypoint.sh"),
    )
    official = image(version)()
    return replace(
        official,
        references=(f"docker.io/bitnami/elasticsearch:{version}-debian-12-r0",),
        layers=(*official.layers, cached_layer("bitnami-elasticsearch", (), lambda _: own)),
        entrypoint=("/bin/tini", "--", "/opt/bitnami/entrypoint.sh"),
        user="1001",
    )


def image_with_modules(version: str) -> Image:
    """Return the image with the modules that only some tests need."""
    official = image(version)()
    layer = _server_layer(version, MORE_MODULES[version])
    return replace(official, references=(f"{official.references[0]}-modules",), layers=(official.layers[0], layer))


def _major(version: str) -> int:
    return int(version.split(".")[0])


def _java_for(version: str) -> int:
    """Return the Java version to use: 9 needs 21 or later, and 6.8 fails on anything newer than 17."""
    return 21 if _major(version) >= 9 else 17


def java_layer(java: int) -> Layer:
    """Return a Debian layer with Java and the tools that the server's scripts call."""
    limited = not succeeds(["sh", "-c", f"ulimit -n {WANTED_DESCRIPTORS}"])
    packages = (f"openjdk-{java}-jre-headless", *SYSTEM_PACKAGES)

    def entries(scratch: Path) -> Iterator[Entry]:
        root = debian.unpack(packages, scratch, DEBIAN_WITH_JAVA[java])
        home = next((root / "usr/lib/jvm").glob(f"java-{java}-openjdk-*"))
        (root / "proc").mkdir(exist_ok=True)
        inside = f"/{home.relative_to(root)}"
        run(["unshare", "--mount", "sh", "-c", SHARE_CLASSES, "sh", root, inside])
        if limited:
            _hide_descriptor_limit(home / "lib" / "libmanagement_ext.so")
        yield from folder_entries(root, "")
        user = f"elasticsearch:x:{USER}:{USER}::/{HOME}:/bin/bash\n"
        yield from account_entries(user, f"elasticsearch:x:{USER}:\n")
        yield from certificate_entries()
        # Elasticsearch expects its bundled JDK here.
        yield Entry(f"{HOME}/jdk", link=inside)
        yield Entry(JAVA_HOME, link=inside)

    return cached_layer(f"elasticsearch-java-{java}", (*packages, f"limited={limited}"), entries)


def _hide_descriptor_limit(library: Path) -> None:
    """Hide the file descriptor limit from Java.

    On a non-loopback address, Elasticsearch refuses to start with a limit below 65,535, but starts if the limit is
    unknown. A lower hard limit cannot be raised without CAP_SYS_RESOURCE, and tests need far fewer descriptors. So on
    such machines only, Java's call is redirected to one that returns an error.

    https://www.elastic.co/guide/en/elasticsearch/reference/8.19/bootstrap-checks.html
    """
    before = library.read_bytes()
    after = before.replace(b"\0getrlimit\0", b"\0getrusage\0")
    if after == before:
        raise Trouble(f"{library.name} does not call getrlimit; update the image recipe")
    library.write_bytes(after)


def _server_layer(version: str, more_modules: tuple[str, ...] = ()) -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        extract(_archive(version), scratch)
        server = scratch / f"elasticsearch-{version}"
        for module in (server / "modules").iterdir() if _major(version) < 7 else ():
            if module.name not in (*MODULES_OF_6, *more_modules):
                shutil.rmtree(module)
        environment = server / "bin" / "elasticsearch-env"
        environment.write_text(_as_container(environment.read_text()))
        (server / "config" / "elasticsearch.yml").write_text(CONFIG)
        (server / "config" / "log4j2.properties").write_text(_logging(version))
        add_repository_s3(server, version, scratch)
        if "analysis" in more_modules:
            target = server / "modules" / "analysis"
            compile_plugin(
                HERE / "analysis_plugin", "dev.triad.analysis.Analysis", server, version, "elasticsearch", target
            )
        for entry in folder_entries(server, HOME):
            top = entry.name.removeprefix(f"{HOME}/").split("/")[0]
            yield writable(entry) if top in ("config", "data", "logs", "plugins") else entry
        yield writable(Entry(f"{HOME}/data"))
        yield Entry("usr/local/bin/docker-entrypoint.sh", HERE / "elasticsearch-entrypoint.sh")

    return cached_layer(f"elasticsearch-{version}", more_modules, entries)


def _logging(version: str) -> str:
    """Return the logging configuration: JSON from 8 on, as in the official images, and plain text before."""
    return (HERE / "elasticsearch-log4j2.properties").read_text() if _major(version) >= 8 else plain_logging()


def plain_logging() -> str:
    """Return a configuration that logs plain text to the console."""
    return JSON_LAYOUT.sub(PLAIN_LAYOUT, (HERE / "elasticsearch-log4j2.properties").read_text())


def writable(entry: Entry) -> Entry:
    """Make an entry writable by its owner and its group, so that any UID can use it."""
    mode = 0o775 if entry.content is None else 0o664
    return Entry(entry.name, entry.content, entry.link, mode, uid=USER)


def _as_container(script: str) -> str:
    """Patch the script so that the server reads settings from environment variables, in either spelling."""
    changed = script.replace("ES_DISTRIBUTION_TYPE=zip", "ES_DISTRIBUTION_TYPE=docker")
    if changed == script:
        raise Trouble("elasticsearch-env sets no distribution type; update the image recipe")
    return changed


def _archive(version: str) -> Path:
    kind = "integ-test-zip" if _major(version) >= 7 else "zip"
    return downloaded(f"org.elasticsearch.distribution.{kind}", f"elasticsearch:{version}", ARCHIVES[version])


def downloaded(group: str, artifact: str, pinned: str, packaging: str = "zip") -> Path:
    """Download an archive once, and verify its pinned digest."""
    folder = cache_folder() / "downloads"
    path = folder / f"{artifact.replace(':', '-')}.{packaging}"
    with locked("downloads", cache_folder() / "locks"):
        if not path.exists() or file_digest(path) != pinned:
            folder.mkdir(parents=True, exist_ok=True)
            toolchains.MAVEN.provide()
            coordinates = f"-Dartifact={group}:{artifact}:{packaging}"
            run(["mvn", "-q", "-B", "dependency:copy", coordinates, f"-DoutputDirectory={folder}"], timeout=900)
            if (digest := file_digest(path)) != pinned:
                path.unlink()
                raise Trouble(f"{artifact} has the digest {digest}, but {pinned} is pinned")
    return path


def extract(archive: Path, folder: Path) -> None:
    """Extract an archive with its file modes, which zipfile ignores."""
    with zipfile.ZipFile(archive) as opened:
        for member in opened.infolist():
            path = Path(opened.extract(member, folder))
            if mode := member.external_attr >> 16 & 0o777:
                path.chmod(mode)


RECIPES = (
    *(Recipe(f"elasticsearch-{version}", image(version), seconds=25) for version in ARCHIVES),
    Recipe("elasticsearch-bitnami", bitnami_image),
    *(Recipe(f"elasticsearch-{v}-modules", partial(image_with_modules, v), seconds=25) for v in MORE_MODULES),
)
