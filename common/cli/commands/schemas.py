"""`triad schemas`."""

from __future__ import annotations

import json
from pathlib import Path

import click

from common.cli.applications import applications
from common.cli.terminal import say


@click.command()
@click.argument("directory", type=click.Path(file_okay=False, path_type=Path))
def schemas(directory: Path) -> None:
    """Write a JSON Schema for each kind, as DIRECTORY/GROUP/KIND_VERSION.json. No cluster is needed.

    \b
    triad schemas .schemas
    """
    from common.resources.json_schema import file_name, json_schema

    kinds = [kind for a in applications() for kind in (*a.operator().kinds, *a.operator().dependents) if kind.served]
    for kind in kinds:
        path = directory / file_name(kind)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(json.dumps(json_schema(kind), indent=2) + "\n", encoding="utf-8")
    say(f"Wrote {len(kinds)} schemas to {directory}.")
