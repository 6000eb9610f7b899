"""Prebuilt programs from conda-forge."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path

from . import declared
from .settings import cache_folder, locked
from .shell import Trouble, run

CLIENTS = ("micromamba", "mamba", "conda")
TIMEOUT_SECONDS = 600


def client() -> str | None:
    """The path of a conda client, if one is installed."""
    return next(filter(None, map(shutil.which, CLIENTS)), None)


def bin_folder(packages: Sequence[str]) -> Path:
    """Where the cache keeps the programs of these packages. It exists only after a complete download."""
    return cache_folder() / "prebuilt" / "+".join(packages).replace("=", "-")


def create(prefix: Path, packages: Sequence[str], *options: str) -> None:
    """Install `name=version` packages in a new environment."""
    installer = client()
    if installer is None:
        raise Trouble(f"{', '.join(packages)} comes from conda-forge: install one of {', '.join(CLIENTS)}")
    channel = ("--override-channels", "--channel", "conda-forge")
    run([installer, "create", "--yes", *options, *channel, "--prefix", prefix, *packages], timeout=TIMEOUT_SECONDS)


def fetch(packages: Sequence[str]) -> Path:
    """Download `name=version` packages once, without their dependencies, and return the folder of their programs."""
    for package in packages:
        declared.check(package)
    folder = bin_folder(packages)
    with locked("conda", cache_folder() / "locks"):
        if folder.is_dir():
            return folder
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=".", dir=folder.parent) as scratch:
            prefix = Path(scratch, "prefix")
            create(prefix, packages, "--no-deps")
            (prefix / "bin").rename(folder)
    return folder
