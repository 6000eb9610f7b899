"""The images of the PostgreSQL example: conda-forge's PostgreSQL, and the example's operator."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

from .. import conda, debian
from ..settings import TREE
from ..shell import run
from . import operators
from .base import account_entries
from .oci import PATH, Entry, Image, Layer, folder_entries
from .recipe import Recipe, cached_layer

VERSIONS = ("17.9", "17.10")
OPERATOR = "localhost/postgres-operator:example"
PACKAGE = TREE / "deploy/examples/postgres/postgres_operator"
SEARCH_PATH = f"{PATH}:/opt/postgres/bin:/opt/busybox"


def _postgres_layer(version: str) -> Layer:
    def entries(scratch: Path) -> Iterator[Entry]:
        prefix = scratch / "postgres"
        conda.create(prefix, [f"postgresql={version}"])
        for unused in ("include", "conda-meta", "share/doc", "share/man"):
            shutil.rmtree(prefix / unused, ignore_errors=True)
        # conda writes the prefix into the programs, so the image keeps it.
        yield from folder_entries(prefix, str(prefix))
        yield Entry("opt/postgres", link=str(prefix))
        yield Entry("opt/busybox/busybox", debian.installed_program("busybox"))
        yield from (Entry(f"opt/busybox/{name}", link="busybox") for name in debian.busybox_commands())

    return cached_layer(f"postgres-{version}", (), entries)


def postgres(version: str) -> Image:
    """Build an image with the user and the programs of the official one, but without its entry point."""

    def entries(scratch: Path) -> Iterator[Entry]:
        yield from folder_entries(debian.unpack(("dash",), scratch), "")
        yield from account_entries("postgres:x:999:999::/var/lib/postgresql:/bin/sh\n", "postgres:x:999:\n")

    layers = (cached_layer("postgres-base", (), entries), _postgres_layer(version))
    return Image((f"docker.io/library/postgres:{version}",), layers, environment={"PATH": SEARCH_PATH})


def operator() -> Image:
    """Add the example, its driver and PostgreSQL's programs to the image of the three operators."""
    base = operators.make()
    files = sorted(path for path in PACKAGE.iterdir() if path.is_file())

    def driver(scratch: Path) -> Iterator[Entry]:
        install = [sys.executable, "-m", "pip", "install", "--quiet", "--no-compile", "--only-binary=:all:"]
        run([*install, "--no-deps", "--target", scratch / "lib", *requirements], timeout=600)
        yield from folder_entries(scratch / "lib", operators.LIBRARIES)

    def code(_: Path) -> Iterator[Entry]:
        return (Entry(f"{operators.CODE}/{PACKAGE.name}/{path.name}", path, mode=0o644) for path in files)

    locked = (TREE / "requirements/dev.lock").read_text().splitlines()
    requirements = [line.split()[0] for line in locked if line.startswith("psycopg")]
    layers = (
        _postgres_layer(VERSIONS[-1]),
        cached_layer("psycopg", requirements, driver),
        cached_layer("postgres-operator", (path.name + path.read_text() for path in files), code),
    )
    environment = {**base.environment, "PATH": SEARCH_PATH}
    return replace(base, references=(OPERATOR,), layers=(*base.layers, *layers), environment=environment)


RECIPES = (
    *(Recipe(f"postgres-{version}", partial(postgres, version), seconds=30) for version in VERSIONS),
    Recipe("postgres-operator", operator, seconds=30),
)
