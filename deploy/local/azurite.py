"""Azurite, Microsoft's emulator of Azure Blob Storage, from npm."""

from __future__ import annotations

import hashlib
import shutil
import tempfile
from pathlib import Path

from . import declared, toolchains
from .settings import cache_folder, locked
from .shell import run

NAME = "azurite"
PACKAGE = Path(__file__).with_name("azurite_package")
PROGRAM = "node_modules/azurite/dist/src/blob/main.js"
FLAGS = ("--disableTelemetry", "--skipApiVersionCheck", "--disableProductStyleUrl", "--silent")


def fetch() -> Path:
    """Return the folder that contains PROGRAM, download the locked packages on first use, and provide `node`."""
    declared.check(NAME)
    toolchains.NODE.provide()
    digest = hashlib.sha256((PACKAGE / "package-lock.json").read_bytes()).hexdigest()[:16]
    folder = cache_folder() / "prebuilt" / f"{NAME}-{digest}"
    with locked(NAME, cache_folder() / "locks"):
        if not folder.is_dir():
            folder.parent.mkdir(parents=True, exist_ok=True)
            with tempfile.TemporaryDirectory(prefix=".", dir=folder.parent) as scratch:
                copy = Path(shutil.copytree(PACKAGE, Path(scratch, NAME)))
                run(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=copy, timeout=900)
                copy.rename(folder)
    return folder
