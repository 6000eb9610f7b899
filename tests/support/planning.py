"""Runs `plan` on manifests, and returns the objects that it would apply."""

import contextlib
import io
import json
import tempfile

import yaml

from common.control.commands.cli import main


def plan(operator, *manifests):
    """The plan for the manifests, as `plan -o json` prints it."""
    with tempfile.NamedTemporaryFile("w") as file, contextlib.redirect_stdout(io.StringIO()) as output:
        yaml.safe_dump_all(manifests, file)
        file.flush()
        main(operator, ["plan", "-f", file.name, "-o", "json"])
    return json.JSONDecoder().raw_decode(output.getvalue())[0]


def applied(operator, *manifests):
    """The applied objects, by `Kind/name`."""
    objects = (step["object"] for step in plan(operator, *manifests)["steps"] if step["action"] == "apply")
    return {f"{o['kind']}/{o['metadata']['name']}": o for o in objects}


def pod_templates(objects):
    """The pod template of each object that has one."""
    specs = {name: o["spec"].get("jobTemplate", o)["spec"] for name, o in objects.items() if "spec" in o}
    return {name: spec["template"] for name, spec in specs.items() if "template" in spec}


def resource(kind, name, spec, api_version="data.triad.dev/v1", **metadata):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}
