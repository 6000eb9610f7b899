"""Runs `triad plan --offline` on a block of a page."""

import io
import json
import os
import subprocess
import sys
import tempfile
import tomllib
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from typing import Any

import yaml

from common.cli.main import main
from tests.reference.operators import ROOT, Result

EXAMPLE_GROUP = "example.triad.dev"
EXAMPLE_PACKAGE = ROOT / "deploy/examples/postgres"

Manifest = dict[str, Any]


def check_plan(text: str, context: list[Manifest], expected: list[Manifest]) -> list[str]:
    """Plan the text together with the objects of `context`. The plan must cover the resources in `expected`."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "context.yaml").write_text(yaml.safe_dump_all(context))
        (folder / "example.yaml").write_text(text)
        arguments = ["plan", "--offline", "--output", "json", "--filename", name]
        if any(manifest["apiVersion"].startswith(f"{EXAMPLE_GROUP}/") for manifest in expected):
            result = _run_with_example_operator(arguments)
        else:
            result = _run(arguments)
    if not result.stdout:
        return [f"triad plan exits with {result.code}: {result.stderr.strip()}"]

    report = json.loads(result.stdout)
    # The findings about the files count even as warnings: an unknown field of a legacy kind is only a warning.
    findings = report["findings"]
    for resource in report["resources"]:
        findings += [resource["rejection"]] if resource["rejection"] else []
        findings += [finding for finding in resource["findings"] if finding["error"]]
    if findings:
        return [": ".join(filter(None, (f["reason"], f["field"], f["message"]))) for f in findings]
    if result.code != 0:
        return [f"triad plan exits with {result.code}: {result.stderr.strip()}"]
    planned = {(resource["kind"], resource["name"]) for resource in report["resources"]}
    return [f"triad plan skips {kind} {name}" for kind, name in map(identity, expected) if (kind, name) not in planned]


def identity(manifest: Manifest) -> tuple[str, str]:
    return manifest["kind"], manifest["metadata"]["name"]


def _run(arguments: list[str]) -> Result:
    with redirect_stdout(io.StringIO()) as stdout, redirect_stderr(io.StringIO()) as stderr:
        code = main(arguments)
    return Result(code, stdout.getvalue(), stderr.getvalue())


def _run_with_example_operator(arguments: list[str]) -> Result:
    """Run in a process of its own, because the command reads the installed applications only once."""
    entry_points = tomllib.loads((EXAMPLE_PACKAGE / "pyproject.toml").read_text())["project"]["entry-points"]
    lines = [f"{name} = {target}" for name, target in entry_points["triad.applications"].items()]
    with tempfile.TemporaryDirectory() as folder:
        metadata = Path(folder, "example-1.dist-info")
        metadata.mkdir()
        (metadata / "METADATA").write_text("Metadata-Version: 2.1\nName: example\nVersion: 1\n")
        (metadata / "entry_points.txt").write_text("\n".join(["[triad.applications]", *lines]))
        environment = {"PYTHONPATH": os.pathsep.join([folder, str(EXAMPLE_PACKAGE), str(ROOT)])}
        command = [sys.executable, "-m", "common.cli", *arguments]
        done = subprocess.run(command, env=environment, capture_output=True, text=True)
    return Result(done.returncode, done.stdout, done.stderr)
