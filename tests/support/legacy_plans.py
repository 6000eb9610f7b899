"""Runs `plan` on legacy resources, with or without the StatefulSets of an earlier plan."""

from __future__ import annotations

import copy
import io
import json
from contextlib import redirect_stdout
from tempfile import NamedTemporaryFile
from typing import Any

import yaml

from common.control.commands.cli import main
from common.control.operator import Operator
from common.control.spec import legacy
from common.resources.kind import Kind

Manifest = dict[str, Any]


class Planned:
    """The plan for a resource named `db`."""

    def __init__(self, operator: Operator, kind: Kind, spec: Any, *existing: Manifest, status: Any = None) -> None:
        identity = {"apiVersion": kind.resource.api_version, "kind": kind.resource.kind, "metadata": {"name": "db"}}
        with NamedTemporaryFile("w") as file, redirect_stdout(io.StringIO()) as output:
            yaml.safe_dump_all([{**identity, "spec": spec, "status": status or {}}, *existing], file)
            file.flush()
            main(operator, ["plan", "-f", file.name, "-o", "json"])
        self._existing = [found for found in existing if found["kind"] == "StatefulSet"]
        self._plan = json.loads(output.getvalue())

    def objects(self, kind: str) -> list[Manifest]:
        applied = (step["object"] for step in self._plan["steps"] if step["action"] == "apply")
        return [manifest for manifest in applied if manifest["kind"] == kind]

    def condition(self, type_: str) -> Manifest:
        return next((c for c in self._plan["status"]["conditions"] if c["type"] == type_), {})

    @property
    def ignored(self) -> str:
        return str(self.condition("FieldsNotActedOn").get("message", ""))

    @property
    def stateful_sets(self) -> list[Manifest]:
        """The StatefulSets once the plan is carried out."""
        return list(
            {found["metadata"]["name"]: found for found in (*self._existing, *self.objects("StatefulSet"))}.values()
        )

    @property
    def templates(self) -> dict[str, Manifest]:
        return {found["metadata"]["name"]: found["spec"]["template"] for found in self.stateful_sets}

    @property
    def released(self) -> list[Manifest]:
        """The StatefulSets without the annotation that 0.1.0 did not write."""
        stateful_sets = copy.deepcopy(self.stateful_sets)
        for found in stateful_sets:
            del found["metadata"]["annotations"][legacy.ANNOTATION]
        return stateful_sets
