"""A `repository-s3` plugin for the local Elasticsearch and OpenSearch images, whose distributions lack it.

It is compiled against the server that loads it; version-specific sources are in directories named after the version. It
uses the S3 protocol and has the settings, keystore entries and error messages of the real plugin, but no multipart
uploads, retries or metrics. It is only for tests and the demo, and is never part of the operator image.
"""

from __future__ import annotations

import zipfile
from pathlib import Path

from ..shell import Trouble, run

SOURCES = Path(__file__).parent / "repository_s3_plugin"
RELEASE = 17  # the Java release; every server since 7.17 runs on it
DESCRIPTOR = """\
description=S3 repositories for tests
name=repository-s3
version={version}
{product}.version={version}
java.version={release}
classname=dev.triad.s3.S3Plugin
"""
# The plugin's permissions: a security manager policy before 8.19, and entitlements since.
POLICY = 'grant {\n  permission java.net.SocketPermission "*", "connect,resolve";\n};\n'
ENTITLEMENTS = "ALL-UNNAMED:\n  - outbound_network\n"
OPENSEARCH = "opensearch"
IN_OPENSEARCHS_WORDS = (
    ("org.elasticsearch.common.settings.SecureString", "org.opensearch.core.common.settings.SecureString"),
    ("org.elasticsearch.", "org.opensearch."),
    ("BlobPath.EMPTY", "BlobPath.cleanPath()"),
)
"""Names in the shared sources, and their replacements."""


def add_repository_s3(server: Path, version: str, scratch: Path, product: str = "elasticsearch") -> None:
    """Add the plugin to an unpacked server as a module, as in the official images since 8.0."""
    classes = scratch / "repository-s3-classes"
    kind = OPENSEARCH if product == OPENSEARCH else version.split(".")[0]
    if not (SOURCES / kind).is_dir():
        return
    folders = [f for f in sorted(SOURCES.iterdir()) if f.name == "common" or kind in f.name.split("-")]
    sources = [path for folder in folders for path in sorted(folder.glob("*.java"))]
    if product == OPENSEARCH:
        sources = [_translated(path, scratch) for path in sources]
    options = ["-nowarn", "--release", str(RELEASE), "-d", str(classes), "-classpath", f"{server / 'lib'}/*"]
    run([_compiler(), *options, *sources], timeout=300)
    module = server / "modules" / "repository-s3"
    module.mkdir()
    with zipfile.ZipFile(module / "repository-s3.jar", "w") as jar:
        for path in sorted(classes.rglob("*.class")):
            jar.writestr(zipfile.ZipInfo(str(path.relative_to(classes))), path.read_bytes())
    (module / "plugin-descriptor.properties").write_text(
        DESCRIPTOR.format(version=version, release=RELEASE, product=product)
    )
    (module / "plugin-security.policy").write_text(POLICY)
    (module / "entitlement-policy.yaml").write_text(ENTITLEMENTS)


def _translated(source: Path, scratch: Path) -> Path:
    text = source.read_text()
    for theirs, word in IN_OPENSEARCHS_WORDS:
        text = text.replace(theirs, word)
    copy = scratch / "repository-s3-sources" / source.name
    copy.parent.mkdir(exist_ok=True)
    copy.write_text(text)
    return copy


def _compiler() -> Path:
    """Return the newest javac, because a server may target a newer Java than this machine's default."""
    found = {path.resolve() for path in Path("/usr/lib/jvm").glob("*/bin/javac")}
    if not found:
        raise Trouble(
            "No Java compiler is installed. The Elasticsearch image needs one: install openjdk-17-jdk-headless."
        )
    return max(found, key=lambda path: int("".join(c for c in path.parents[1].name if c.isdigit())[:2] or 0))
