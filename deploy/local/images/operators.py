"""The image that all three operators share. The pod's arguments select the operator.

The layers are ordered by how often they change: Python, the locked dependencies, and this checkout's packages.
After a code change, the image is rebuilt and imported in a second or two.
"""

from __future__ import annotations

import hashlib
import importlib.util
import os
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path

from common.version import VERSION

from .. import conda, debian
from ..settings import TREE
from ..shell import run
from .base import account_entries, certificate_entries
from .oci import Entry, Image, Layer, folder_entries
from .recipe import Recipe, cached_layer

DEFAULT_REFERENCE = f"ghcr.io/triad-dev/triad:{VERSION}"
REFERENCE = os.environ.get("TRIAD_IMAGE") or DEFAULT_REFERENCE
"""The operators read the same variable. It lets several checkouts share a cluster, each with its own image."""
PACKAGES = ("common", "etcd_operator", "es_operator", "prom_operator")
PYTHON_VERSION = f"{sys.version_info.major}.{sys.version_info.minor}"
"""This interpreter selects the wheels and compiles the bytecode, so the image has the same version."""
SYSTEM_PACKAGES = ("tzdata", "libstdc++6")  # gRPC and RE2 are written in C++
PYTHON = "opt/python"
LOCK = TREE / "requirements" / "runtime.lock"
LIBRARIES = "opt/triad/lib"  # the locked dependencies
CODE = "opt/triad/src"
UNUSED = ("include", "conda-meta", "man", "share", "lib/tcl*", "lib/tk*")
UNUSED_MODULES = ("idlelib", "tkinter", "turtledemo", "pydoc_data", "ensurepip", "site-packages")


def make() -> Image:
    """Build the image, reusing unchanged layers."""
    return Image(
        (REFERENCE,),
        (python_layer(), _dependencies_layer(), _code_layer()),
        entrypoint=("python3", "-m"),
        user="65532:65532",
        folder="/home/nonroot",
        environment={
            "PYTHONPATH": f"/{CODE}:/{LIBRARIES}",
            "PYTHONDONTWRITEBYTECODE": "1",
            "PYTHONUNBUFFERED": "1",
            "PYTHONTZPATH": "/usr/share/zoneinfo",
            "HOME": "/home/nonroot",
            "SSL_CERT_FILE": "/etc/ssl/certs/ca-certificates.crt",
        },
    )


def python_layer() -> Layer:
    """Return a base layer with `python3`, the system's libraries, users and CAs."""

    def entries(scratch: Path) -> Iterator[Entry]:
        prefix = scratch / "python"
        conda.create(prefix, [f"python={PYTHON_VERSION}"])
        library = f"lib/python{PYTHON_VERSION}"
        for pattern in (*UNUSED, *(f"{library}/{name}" for name in UNUSED_MODULES)):
            for folder in filter(Path.is_dir, prefix.glob(pattern)):
                shutil.rmtree(folder)
        _compile(prefix / library, f"/{PYTHON}/{library}")
        yield from folder_entries(debian.unpack(SYSTEM_PACKAGES, scratch), "")
        yield from folder_entries(prefix, PYTHON)
        yield Entry("usr/bin/python3", link=f"/{PYTHON}/bin/python3")
        yield from account_entries()
        yield from certificate_entries()

    return cached_layer("python", (PYTHON_VERSION,), entries)


def _dependencies_layer() -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        folder = scratch / "lib"
        command = [*_pip(scratch), "install", "--quiet", "--no-compile", "--no-deps", "--require-hashes"]
        run([*command, "--target", folder, "--requirement", LOCK], timeout=1200)
        shutil.rmtree(folder / "bin", ignore_errors=True)
        _compile(folder, f"/{LIBRARIES}")
        yield from folder_entries(folder, LIBRARIES)

    return cached_layer("dependencies", (PYTHON_VERSION, LOCK.read_text()), entries)


def _pip(scratch: Path) -> list[str | Path]:
    """Return the command that runs pip. A distribution's Python may have it only in a virtual environment."""
    if importlib.util.find_spec("pip"):
        return [sys.executable, "-m", "pip"]
    run([sys.executable, "-m", "venv", scratch / "venv"])
    return [scratch / "venv/bin/python", "-m", "pip"]


def _code_layer() -> Layer:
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
        _compile(folder, f"/{CODE}")
        yield from folder_entries(folder, CODE)

    return cached_layer("code", (PYTHON_VERSION, digest.hexdigest()), entries)


def _is_source(path: Path) -> bool:
    return path.is_file() and "__pycache__" not in path.parts and not path.name.startswith(".")


def _compile(folder: Path, place: str) -> None:
    """Precompile bytecode, because the image is read-only. It is unchecked, as the sources have no timestamps."""
    flags = ["-q", "-q", "-f", "-j", "0", "--invalidation-mode", "unchecked-hash", "-s", str(folder), "-p", place]
    run([sys.executable, "-m", "compileall", *flags, folder])


RECIPES = (Recipe("operators", make, seconds=30),)
