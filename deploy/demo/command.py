"""The `triad` command of this checkout, without installing the package."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import sys
import tomllib
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deploy.install.kubeconfig import ROOT

SCRIPTS = ROOT / ".out" / "bin"


def write_scripts(folder: Path = SCRIPTS) -> None:
    """Write the console scripts of pyproject.toml, so that they run the working tree."""
    folder.mkdir(parents=True, exist_ok=True)
    for name, target in tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["scripts"].items():
        module, _, function = target.partition(":")
        lines = (f"#!{sys.executable}", "import sys", f"sys.path[0] = {str(ROOT)!r}", f"import {module}")
        (folder / name).write_text("\n".join([*lines, f"sys.exit({module}.{function}())", ""]))
        (folder / name).chmod(0o755)


def link_program(program: Path) -> None:
    """Put a program next to the scripts, so that the demo's `export` command finds it too."""
    link = SCRIPTS / program.name
    link.unlink(missing_ok=True)
    link.symlink_to(program)


@dataclass(frozen=True)
class Triad:
    """Shows a command line, and runs it on the demo's terminal. Raises AssertionError if it fails."""

    kubeconfig: str
    namespace: str
    say: Callable[[str], None]

    def __call__(self, *arguments: str, manifest: Mapping[str, Any] | None = None) -> None:
        """Run the command, with the manifest on its standard input."""
        words = ["-n", self.namespace, *arguments, *(["-f", "-"] if manifest else [])]
        self.say(f"  $ {shlex.join(['triad', *words])}")
        done = subprocess.run(
            [SCRIPTS / "triad", *words],
            input=json.dumps(manifest) if manifest else "",
            text=True,
            env={**os.environ, "KUBECONFIG": self.kubeconfig},
        )
        if done.returncode:
            raise AssertionError(f"triad {arguments[0]} exited with {done.returncode}")
