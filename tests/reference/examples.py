"""Checks the examples in a Markdown page: YAML blocks, here-documents and `kubectl patch` commands.

A custom resource is planned together with the objects of its block and of the earlier blocks of the page.
"""

import json
import re
import shlex
import tempfile
import textwrap
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import yaml
from jsonschema import Draft7Validator

from tests.reference.operators import ROOT, Resource, Schema, all_resources, run

CHART = ROOT / "deploy/helm/triad"
SAMPLE = "sample"
"""The value of a shell variable that the page does not set."""

_BLOCK = re.compile(r"^( *)```(\w*)[^\n]*\n(.*?)^\1```", re.M | re.S)
_HERE_DOCUMENT = re.compile(r"<<-? ?(['\"]?)(\w+)\1[^\n]*\n(.*?)^\2$", re.M | re.S)
_ASSIGNMENT = re.compile(r"^(?:export )?(\w+)=(\"[^\"`]*\"|[^\s\"'`]+)$", re.M)
_PATCH = re.compile(r"kubectl (?:[^\n`|;]* )?patch (?:'[^']*'|\\\n|[^\n`])*")
_VALUE_FLAGS = {"-n", "--namespace", "--context", "--type", "-p", "--patch", "--patch-file", "--subresource", "-o"}
_SELECTED_BY = {
    "ServiceMonitor": ("Prometheus", "serviceMonitorSelector"),
    "PodMonitor": ("Prometheus", "podMonitorSelector"),
    "Probe": ("Prometheus", "probeSelector"),
    "ScrapeConfig": ("Prometheus", "scrapeConfigSelector"),
    "PrometheusRule": ("Prometheus", "ruleSelector"),
    "AlertmanagerConfig": ("Alertmanager", "alertmanagerConfigSelector"),
}

Manifest = dict[str, Any]


def problems(page: str) -> list[str]:
    """What is wrong with the examples, each with its line number."""
    earlier: list[Manifest] = []
    found = [(at, problem) for at, text in _yaml_texts(page) for problem in _check_yaml(text, earlier)]
    found += [(match.start(), problem) for match in _PATCH.finditer(page) for problem in _check_patch(match[0])]
    return [f"line {len(page[: at + 1].splitlines())}: {problem}" for at, problem in sorted(found)]


def _yaml_texts(page: str) -> Iterator[tuple[int, str]]:
    variables: dict[str, str] = {}

    def expand(text: str) -> str:
        text = re.sub(r"(?<!\\)\$\([^)]*\)", SAMPLE, text)
        return re.sub(r"(?<!\\)\$(?:(\w+)|\{(\w+)\})", lambda m: variables.get(m[1] or m[2], SAMPLE), text)

    for block in _BLOCK.finditer(page):
        text = textwrap.dedent(block[3])
        if block[2] in ("yaml", "yml"):
            yield block.start(), text
            continue
        for name, value in _ASSIGNMENT.findall(text):
            variables[name] = expand(value.strip('"'))
        for quoted, _, body in _HERE_DOCUMENT.findall(text):
            if re.search(r"^(apiVersion:|kind:|spec:|# values\.yaml)", body, re.M):
                yield block.start(), body if quoted else expand(body).replace(r"\$", "$")


def _check_yaml(text: str, earlier: list[Manifest]) -> list[str]:
    """Check one block. If it is valid, its objects are added to `earlier`."""
    try:
        documents = [document for document in yaml.safe_load_all(text) if document is not None]
    except yaml.YAMLError as error:
        return [f"not YAML: {error}"]
    if text.startswith("# values.yaml"):
        return [problem for values in documents for problem in _check_values(values)]
    if text.startswith(("# .github/", "# .pre-commit")):  # `make lint` checks the workflow
        return []
    if not documents or not all(isinstance(d, dict) and {"apiVersion", "kind"} <= d.keys() for d in documents):
        return ["a fragment: give every object apiVersion and kind, or start the block with `# values.yaml`"]
    if text.startswith("# kustomization.yaml"):
        return []
    if found := [problem for manifest in documents for problem in _check_manifest(manifest)]:
        return found
    replaced = [_identity(manifest) for manifest in documents]
    manifests = [manifest for manifest in earlier if _identity(manifest) not in replaced] + documents
    packages = {resource.package for manifest in documents if (resource := _resource_of(manifest))}
    selecting = _selecting(documents, manifests)
    found = [problem for package in sorted(packages) for problem in _plan(package, manifests + selecting)]
    if not found:
        earlier[:] = manifests
    return found


def _check_values(values: Any) -> list[str]:
    def merge(base: Any, override: Any) -> Any:
        if not (isinstance(base, dict) and isinstance(override, dict)):
            return override
        return base | {name: merge(base.get(name), value) for name, value in override.items()}

    validator = Draft7Validator(json.loads((CHART / "values.schema.json").read_text()))
    merged = merge(yaml.safe_load((CHART / "values.yaml").read_text()), values)
    return [f"values {error.json_path}: {error.message}" for error in validator.iter_errors(merged)]


def _identity(manifest: Manifest) -> tuple[str, str]:
    return manifest["kind"], manifest["metadata"]["name"]


def _resource_of(manifest: Manifest) -> Resource | None:
    return next(
        (r for r in all_resources() if (r.api_version, r.kind) == (manifest["apiVersion"], manifest["kind"])), None
    )


def _check_manifest(manifest: Manifest) -> list[str]:
    if "name" not in (manifest.get("metadata") or {}):
        return [f"{manifest['kind']} has no metadata.name"]
    if resource := _resource_of(manifest):
        return [f"{resource.kind}: {problem}" for problem in _check_fields(manifest, resource.schema)]
    group = manifest["apiVersion"].partition("/")[0]
    if any(group == r.group or manifest["kind"] == r.kind != "Cluster" for r in all_resources()):
        return [f"no operator serves {manifest['apiVersion']} {manifest['kind']}"]
    return []


def _check_fields(value: Any, schema: Schema, *, patch: bool = False) -> Iterator[str]:
    """Unknown fields and invalid values. A merge patch may omit required fields, except in lists, which it replaces."""
    yield from (f"unknown field {path}" for path in _unknown(value, schema, ""))
    for error in Draft7Validator(schema).iter_errors(value):
        omitted = error.validator == "required" and not any(isinstance(step, int) for step in error.path)
        variable = isinstance(error.instance, str) and "$" in error.instance
        if not (patch and (omitted or variable or error.instance is None)):
            yield f"{error.json_path}: {error.message}"


def _unknown(value: Any, schema: Schema, path: str) -> Iterator[str]:
    """An object that lists its fields is checked even if its schema preserves unknown ones."""
    if isinstance(value, list | dict):
        for name, item in value.items() if isinstance(value, dict) else enumerate(value):
            child = _child(schema, name)
            yield from [f"{path}.{name}"] if child is None else _unknown(item, child, f"{path}.{name}")


def _child(schema: Schema, name: str | int) -> Schema | None:
    if "properties" in schema:
        return schema["properties"].get(name)
    return schema.get("items") or schema.get("additionalProperties") or {}


def _selecting(block: list[Manifest], manifests: list[Manifest]) -> list[Manifest]:
    """Monitors and rules are planned as part of a workload. Add one that selects them if the page has none."""
    specs: dict[str, dict[str, Any]] = {}
    for kind, selector in (_SELECTED_BY[m["kind"]] for m in block if m["kind"] in _SELECTED_BY):
        if not any(m["kind"] == kind and selector in m["spec"] for m in manifests):
            specs.setdefault(kind, {}).update({selector: {}, selector.replace("Selector", "NamespaceSelector"): {}})
    return [
        {"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": {"name": SAMPLE}, "spec": spec}
        for kind, spec in specs.items()
    ]


def _plan(package: str, manifests: list[Manifest]) -> list[str]:
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory) / "example.yaml"
        file.write_text(yaml.safe_dump_all(manifests))
        result = run(package, "plan", "--output", "json", "--file", str(file))
    if result.code != 0:
        return [f"plan exits with {result.code}: {result.stderr.strip()}"]
    # A skipped monitor or rule does not change the exit code. Its Secrets may be created by a command on the page.
    status = json.loads(result.stdout)["status"]
    return [
        f"{condition['reason']}: {condition['message']}"
        for one in ([status] if "conditions" in status else status.values())
        for condition in (one.get("conditions", ()) if isinstance(one, dict) else ())
        if (condition["type"], condition["status"]) == ("ConfigurationComplete", "False")
        and condition["reason"] != "ReferenceMissing"
    ]


def _check_patch(command: str) -> list[str]:
    words = iter(shlex.split(command.replace("\\\n", " "), comments=True))
    flags = {}
    positional = []
    for word in words:
        flag, equals, value = word.partition("=")
        if flag in _VALUE_FLAGS:
            flags[flag] = value if equals else next(words, "")
        elif not word.startswith("-"):
            positional.append(word)
    text = flags.get("-p") or flags.get("--patch")
    if text is None:
        return []
    target = positional[positional.index("patch") + 1].partition("/")[0]
    name, _, group = target.lower().partition(".")
    candidates = [
        r
        for r in all_resources()
        if name in (r.names["plural"], r.names["singular"], *r.names.get("shortNames", ()))
        and group in ("", r.group, f"{r.version}.{r.group}")
    ]
    if not candidates:
        return [f"no operator serves {target}"] if any(group == r.group for r in all_resources()) else []
    if flags.get("--type") not in ("merge", "json"):
        return [f"patching {target} needs --type=merge or --type=json"]
    try:
        patch = yaml.safe_load(text)
    except yaml.YAMLError as error:
        return [f"the patch is not JSON: {error}"]
    check = _check_json_patch if flags["--type"] == "json" else partial(_check_fields, patch=True)
    return min(([f"patch of {r.kind}: {p}" for p in check(patch, r.schema)] for r in candidates), key=len)


def _check_json_patch(operations: list[dict[str, Any]], schema: Schema) -> Iterator[str]:
    for operation in operations:
        field: Schema | None = schema
        for step in operation["path"].split("/")[1:]:
            field = None if field is None else _child(field, step)
        if field is None:
            yield f"unknown field {operation['path']}"
        elif "value" in operation:
            yield from _check_fields(operation["value"], field, patch=True)
