"""What an operator generates for an Alertmanager, and how it is compared and recorded."""

from __future__ import annotations

import base64
import gzip
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

from tests.parity.alertmanager.cases import Case, Manifest
from tests.parity.outputs import differences
from tests.support.prom.observations import NAMESPACE, Cluster, applied

RECORDED = Path(__file__).parents[2] / "golden" / "prom" / "alertmanager-configs.yaml"
Outputs = dict[str, dict[str, Any]]
"""The `configuration` and `flags` of each Alertmanager of a case. Both are None if the operator rejected it."""


def output(secret: Manifest | None, stateful_set: Manifest | None, namespace: str) -> dict[str, Any]:
    """Return the parsed configuration and the flags, as if the case ran in the default namespace."""
    if secret is None or stateful_set is None:
        return {"configuration": None, "flags": None}
    text = gzip.decompress(base64.b64decode(secret["data"]["alertmanager.yaml.gz"])).decode()
    flags: dict[str, str] = {}
    for argument in stateful_set["spec"]["template"]["spec"]["containers"][0]["args"]:
        name, _, value = argument.removeprefix("--").replace(namespace, NAMESPACE).partition("=")
        flags[name] = f"{flags[name]} {value}" if name in flags else value
    if not flags["cluster.listen-address"]:
        flags = {name: value for name, value in flags.items() if not name.startswith("cluster.")}  # without effect
    parsed = yaml.load(text.replace(namespace, NAMESPACE), yaml.CSafeLoader)
    return {"configuration": {name: value for name, value in parsed.items() if value != []}, "flags": flags}


def planned(case: Case) -> Outputs:
    """Return our outputs, without an API server."""
    world = Cluster()
    for manifest in case.manifests(NAMESPACE):
        if manifest["kind"] == "Secret":
            world.secret(manifest["metadata"]["name"], **manifest["stringData"])
        elif manifest["kind"] == "ConfigMap":
            world.config_map(manifest["metadata"]["name"], **manifest["data"])
        else:
            world.put(manifest)
    found = {}
    for name in case.names:
        manifests = applied(world.plan(name, kind="Alertmanager"))
        objects = {item["metadata"]["name"]: item for item in manifests if item["kind"] in ("Secret", "StatefulSet")}
        prefix = f"alertmanager-{name}"
        found[name] = output(objects.get(f"{prefix}-generated"), objects.get(prefix), NAMESPACE)
    return found


def unexplained(case: Case, theirs: Outputs, ours: Outputs, *, adopted: bool = False) -> Iterator[str]:
    """Yield each difference without an explanation, and each explanation without a difference."""
    explained = case.explained if adopted else case.explained | case.explained_unless_adopted
    found = list(differences(theirs, ours))
    yield from (line for line in found if not any(re.search(where, line) for where in explained))
    yield from (f"no difference at {w}" for w in explained if not any(re.search(w, line) for line in found))


def recorded() -> dict[str, Outputs]:
    """Return the outputs of prometheus-operator by the title of the case."""
    found: dict[str, Outputs] = yaml.load(RECORDED.read_text(), yaml.CSafeLoader)
    return found


def record(outputs: Mapping[str, Outputs]) -> None:
    """Write the outputs of prometheus-operator. Equal flags and configurations are written once."""
    known: dict[str, Any] = {}
    shared = {
        title: {name: {k: known.setdefault(repr(v), v) for k, v in parts.items()} for name, parts in by_name.items()}
        for title, by_name in outputs.items()
    }
    with RECORDED.open("w") as file:
        file.write("# Written by `python -m tests.parity.alertmanager`: the output of prometheus-operator.\n")
        yaml.dump(shared, file, yaml.CSafeDumper, sort_keys=False, width=120, default_flow_style=None)
