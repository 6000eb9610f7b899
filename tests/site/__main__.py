"""Build or serve the manual with Zensical."""

import argparse
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

import yaml

from tests.site.external import external_resources
from tests.site.staging import CONFIG, Sources, collect, synchronize, write_if_changed

ROOT = Path(__file__).resolve().parents[2]
OUT = ROOT / ".out"
"""Zensical's project folder. The paths in the configuration are relative to it, and Zensical keeps its cache there."""
POLL_SECONDS = 0.5


def build() -> int:
    if _stage().problems:
        return 1
    if subprocess.call(_zensical("build", "--strict", "--clean"), cwd=ROOT) != 0:
        return 1
    problems = external_resources(OUT / "site")
    _report(problems)
    return 1 if problems else 0


def serve(address: str) -> int:
    """Zensical watches only the staged files, so stage them again after each edit."""
    inputs = _stage().inputs
    staged = _modification_times(inputs)
    server = subprocess.Popen(_zensical("serve", "--dev-addr", address), cwd=ROOT)
    try:
        while server.poll() is None:
            time.sleep(POLL_SECONDS)
            if (current := _modification_times(inputs)) == staged:
                continue
            staged = current
            try:
                inputs = _stage().inputs
            except (OSError, yaml.YAMLError) as error:  # a file is in the middle of an edit
                _report([str(error)])
    except KeyboardInterrupt:
        return 0
    finally:
        server.terminate()
        server.wait()
    return server.returncode


def _stage() -> Sources:
    """Update Zensical's project from the checkout, and print the problems of the pages."""
    sources = collect(ROOT)
    synchronize(sources.files, OUT / "site-source")
    write_if_changed(OUT / CONFIG, (ROOT / CONFIG).read_bytes())
    _report(sources.problems)
    return sources


def _report(problems: list[str]) -> None:
    for problem in problems:
        print(f"Error: {problem}", file=sys.stderr)


def _zensical(*arguments: str) -> list[str]:
    return [sys.executable, "-m", "zensical", *arguments, "--config-file", str(OUT / CONFIG)]


def _modification_times(inputs: set[Path]) -> dict[Path, int]:
    times = {}
    for path in {*inputs, *ROOT.glob("docs/**/*")}:
        with suppress(FileNotFoundError):
            times[path] = path.stat().st_mtime_ns
    return times


if __name__ == "__main__":
    parser = argparse.ArgumentParser(prog="python -m tests.site", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("build", help="Build the manual into .out/site.")
    commands.add_parser("serve", help="Serve the manual, and rebuild it after each edit.").add_argument("address")
    arguments = parser.parse_args()
    sys.exit(serve(arguments.address) if arguments.command == "serve" else build())
