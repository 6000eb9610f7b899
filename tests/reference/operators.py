"""Runs the operators' command lines in this process."""

import io
import runpy
import sys
from collections.abc import Iterator
from contextlib import redirect_stderr, redirect_stdout
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

import yaml

ROOT = Path(__file__).resolve().parents[2]
OPERATORS = {"etcd": "etcd_operator", "Elasticsearch": "es_operator", "Prometheus": "prom_operator"}

Schema = dict[str, Any]


class Result(NamedTuple):
    code: int | str | None
    stdout: str
    stderr: str


class Resource(NamedTuple):
    """One version of a CRD."""

    package: str
    group: str
    version: str
    names: dict[str, Any]
    schema: Schema

    @property
    def kind(self) -> str:
        return self.names["kind"]

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}"


def run(package: str, *arguments: str) -> Result:
    """The equivalent of `python -m package arguments`."""
    stdout = io.StringIO()
    stderr = io.StringIO()
    code = None
    with patch.object(sys, "argv", [package, *arguments]), redirect_stdout(stdout), redirect_stderr(stderr):
        try:
            runpy.run_path(str(ROOT / package / "__main__.py"), run_name="__main__")
        except SystemExit as exit_:
            code = exit_.code
    return Result(code, stdout.getvalue(), stderr.getvalue())


@cache
def resources(package: str) -> list[Resource]:
    """What the `crds` command prints."""
    return [
        Resource(package, spec["group"], version["name"], spec["names"], version["schema"]["openAPIV3Schema"])
        for spec in (crd["spec"] for crd in yaml.load_all(run(package, "crds").stdout, yaml.CSafeLoader))
        for version in spec["versions"]
    ]


def all_resources() -> list[Resource]:
    return [resource for package in OPERATORS.values() for resource in resources(package)]


def element(schema: Schema) -> tuple[Schema, str]:
    """The schema inside any lists and maps, and the path suffix that leads to it."""
    for key, suffix in (("items", "[]"), ("additionalProperties", ".*")):
        if isinstance(schema.get(key), dict):
            inner, rest = element(schema[key])
            return inner, suffix + rest
    return schema, ""


def fields(schema: Schema, prefix: str = "") -> Iterator[tuple[str, Schema]]:
    """Every field of an object, at any depth, with its path."""
    for name, field in schema.get("properties", {}).items():
        inner, suffix = element(field)
        yield f"{prefix}{name}", field
        yield from fields(inner, f"{prefix}{name}{suffix}.")
