"""The image that all three operators share. The pod's arguments select the operator.

The layers are ordered by how often they change: Debian's Python, the locked dependencies, and this checkout's packages.
After a code change, the image is rebuilt and imported in a second or two.
"""

from __future__ import annotations

import hashlib
import importlib.util
import os
import re
import shutil
import sys
import tarfile
from collections.abc import Iterator
from pathlib import Path

from common.version import VERSION

from .. import debian
from ..progress import say
from ..settings import TREE
from ..shell import run
from .base import account_entries, certificate_entries
from .oci import Entry, Image, Layer, folder_entries
from .recipe import Recipe, cached_layer

DEFAULT_REFERENCE = f"ghcr.io/triad-dev/triad:{VERSION}"
REFERENCE = os.environ.get("TRIAD_IMAGE") or DEFAULT_REFERENCE
"""The operators read the same variable. It lets several checkouts share a cluster, each with its own image."""
PACKAGES = ("common", "etcd_operator", "es_operator", "prom_operator")
PYTHON_PACKAGES = ("python3", "tzdata", "libstdc++6")  # gRPC and RE2 are written in C++
LOCK = TREE / "requirements" / "runtime.lock"
LIBRARIES = "opt/triad/lib"  # the locked dependencies
CODE = "opt/triad/src"
# Debian's python3 depends on these, but no operator imports them.
UNUSED = ("lib2to3", "idlelib", "tkinter", "turtledemo", "pydoc_data", "ensurepip", "test")


def make() -> Image:
    """Build the image, reusing unchanged layers."""
    python = _python_layer()
    version = python_version(python)
    return Image(
        (REFERENCE,),
        (python, _dependencies_layer(version), _code_layer(version)),
        entrypoint=("python3", "-m"),
        user="65532:65532",
        folder="/home/nonroot",
        environment={
            "PYTHONPATH": f"/{CODE}:/{LIBRARIES}",
            "PYTHONDONTWRITEBYTECODE": "1",
            "PYTHONUNBUFFERED": "1",
            "HOME": "/home/nonroot",
            "SSL_CERT_FILE": "/etc/ssl/certs/ca-certificates.crt",
        },
    )


def _python_layer() -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        root = debian.unpack(PYTHON_PACKAGES, scratch)
        for library in (root / "usr" / "lib").glob("python3.*"):
            for name in UNUSED:
                shutil.rmtree(library / name, ignore_errors=True)
            _compile(library, f"/usr/lib/{library.name}", library.name.removeprefix("python"))
        yield from folder_entries(root, "")
        yield from account_entries()
        yield from certificate_entries()

    return cached_layer("python", PYTHON_PACKAGES, entries)


def python_version(layer: Layer) -> str:
    """Return the image's Python version, such as `3.11`. Bytecode and wheels are specific to it."""
    with tarfile.open(layer.path) as archive:
        found = (re.fullmatch(r"usr/bin/python(3\.\d+)", name) for name in archive.getnames())
        return next(match[1] for match in found if match)


def _dependencies_layer(version: str) -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        folder = scratch / "lib"
        command = [*_pip(scratch), "install", "--quiet", "--no-compile", "--no-deps", "--require-hashes"]
        if version != f"{sys.version_info.major}.{sys.version_info.minor}":
            command += ["--only-binary=:all:", f"--python-version={version}"]
        run([*command, "--target", folder, "--requirement", LOCK], timeout=1200)
        shutil.rmtree(folder / "bin", ignore_errors=True)
        _compile(folder, f"/{LIBRARIES}", version)
        yield from folder_entries(folder, LIBRARIES)

    return cached_layer("dependencies", (version, LOCK.read_text()), entries)


def _pip(scratch: Path) -> list[str | Path]:
    """Return the command that runs pip. Debian's Python has it only in a virtual environment."""
    if importlib.util.find_spec("pip"):
        return [sys.executable, "-m", "pip"]
    run([sys.executable, "-m", "venv", scratch / "venv"])
    return [scratch / "venv/bin/python", "-m", "pip"]


def _code_layer(version: str) -> Layer:
    files = [path for package in PACKAGES for path in sorted((TREE / package).rglob("*")) if _is_source(path)]
    files.append(TREE / "pyproject.toml")  # declares the applications of the triad command
    digest = hashlib.sha256()
    for path in files:
        digest.update(f"{path.relative_to(TREE)}\0{path.stat().st_size}\0".encode() + path.read_bytes())

    def entries(scratch: Path) -> Iterator[Entry]:
        folder = scratch / "src"
        for path in files:
            copy = folder / path.relative_to(TREE)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(path, copy)
            copy.chmod(0o644)
        _compile(folder, f"/{CODE}", version)
        yield from folder_entries(folder, CODE)

    return cached_layer("code", (version, digest.hexdigest()), entries)


def _is_source(path: Path) -> bool:
    return path.is_file() and "__pycache__" not in path.parts and not path.name.startswith(".")


def _compile(folder: Path, place: str, version: str) -> None:
    """Precompile bytecode, because the image is read-only. It is unchecked, as the sources have no timestamps."""
    interpreter = shutil.which(f"python{version}")
    if not interpreter:
        say(f"python{version} is not installed, so {place} is not precompiled and the operators start a little slower")
        return
    flags = ["-q", "-q", "-j", "0", "--invalidation-mode", "unchecked-hash", "-s", str(folder), "-p", place]
    run([interpreter, "-m", "compileall", *flags, folder])


RECIPES = (Recipe("operators", make, seconds=30),)
