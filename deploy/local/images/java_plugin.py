"""Compiles a test plugin against the Elasticsearch or OpenSearch server that loads it."""

from __future__ import annotations

import re
import tempfile
import zipfile
from pathlib import Path

from .. import toolchains
from ..shell import run

OPENSEARCH = "opensearch"
RELEASE = 17  # the Java release; every server since 7.17 runs on it
DESCRIPTOR = """\
description=A stand-in for tests
name={name}
version={version}
{product}.version={version}
java.version={release}
classname={classname}
"""
_OPENSEARCH_NAMES = (
    ("org.elasticsearch.common.settings.SecureString", "org.opensearch.core.common.settings.SecureString"),
    ("org.elasticsearch.", "org.opensearch."),
    ("BlobPath.EMPTY", "BlobPath.cleanPath()"),
    ("localNodeMaster", "localNodeClusterManager"),
)
REPLACEMENTS = {
    (OPENSEARCH, "2"): _OPENSEARCH_NAMES,
    (OPENSEARCH, "3"): (*_OPENSEARCH_NAMES, ("org.opensearch.client.", "org.opensearch.transport.client.")),
    ("elasticsearch", "7"): (
        ("client.internal.", "client."),
        ("TransportPutComposableIndexTemplateAction.TYPE", "PutComposableIndexTemplateAction.INSTANCE"),
        ("TransportPutComposable", "PutComposable"),
    ),
}
"""Names in the shared sources, and what a product's major version calls them."""


def compile_plugin(sources: Path, classname: str, server: Path, version: str, product: str, plugin: Path) -> bool:
    """Write the jar and descriptor to the new directory `plugin`. Return False if this version has no sources.

    `sources` has the directory `common`, and directories named after the versions that they apply to, such as `8-9`.
    """
    major = version.split(".")[0]
    kind = OPENSEARCH if product == OPENSEARCH else major
    specific = [folder for folder in sorted(sources.iterdir()) if kind in folder.name.split("-")]
    if not specific:
        return False
    plugin.mkdir()
    with tempfile.TemporaryDirectory() as scratch:
        for path in (path for folder in (sources / "common", *specific) for path in folder.glob("*.java")):
            text = path.read_text()
            for shared, own in REPLACEMENTS.get((product, major), ()):
                text = text.replace(shared, own)
            Path(scratch, path.name).write_text(text)
        options = ["-nowarn", "-proc:none", "--release", str(RELEASE), "-classpath", f"{server / 'lib'}/*"]
        run([_compiler(), *options, "-d", scratch, *sorted(Path(scratch).glob("*.java"))], timeout=300)
        with zipfile.ZipFile(plugin / f"{plugin.name}.jar", "w") as jar:
            for path in sorted(Path(scratch).rglob("*.class")):
                jar.writestr(zipfile.ZipInfo(str(path.relative_to(scratch))), path.read_bytes())
    (plugin / "plugin-descriptor.properties").write_text(
        DESCRIPTOR.format(name=plugin.name, version=version, release=RELEASE, product=product, classname=classname)
    )
    return True


def _compiler() -> Path:
    """Return the newest javac, because a server may target a newer Java than this machine's default."""
    toolchains.JDK.provide()
    return max(toolchains.java_compilers(), key=_release)


def _release(compiler: Path) -> int:
    """Return the Java release from the JDK's own record, or 0 if it has none."""
    record = compiler.parents[1] / "release"
    found = re.search(r'JAVA_VERSION="(\d+)', record.read_text()) if record.exists() else None
    return int(found[1]) if found else 0
