"""Checks the examples of a page. A block is planned together with the objects of the page's earlier blocks."""

import json
from typing import Any

import yaml
from jsonschema import Draft7Validator

from tests.reference.examples.blocks import SAMPLE, unchecked_manifests, yaml_blocks
from tests.reference.examples.fields import check_fields
from tests.reference.examples.patches import PATCH, check_patch
from tests.reference.examples.plan import EXAMPLE_GROUP, Manifest, check_plan, identity
from tests.reference.operators import ROOT, Resource, all_resources

CHART = ROOT / "deploy/helm/triad"
UNCHECKED = "a manifest or a part of one is not checked: put the whole object in a yaml block or a here-document"

_SELECTED_BY = {
    "ServiceMonitor": ("Prometheus", "serviceMonitorSelector"),
    "PodMonitor": ("Prometheus", "podMonitorSelector"),
    "Probe": ("Prometheus", "probeSelector"),
    "ScrapeConfig": ("Prometheus", "scrapeConfigSelector"),
    "PrometheusRule": ("Prometheus", "ruleSelector"),
    "AlertmanagerConfig": ("Alertmanager", "alertmanagerConfigSelector"),
}


def problems(page: str) -> list[str]:
    """What is wrong with the examples, each with its line number."""
    earlier: list[Manifest] = []
    found = [(at, problem) for at, text in yaml_blocks(page) for problem in _check_yaml(text, earlier)]
    found += [(match.start(), problem) for match in PATCH.finditer(page) for problem in check_patch(match[0])]
    found += [(at, UNCHECKED) for at in unchecked_manifests(page)]
    return [f"line {len(page[: at + 1].splitlines())}: {problem}" for at, problem in sorted(found)]


def planned_kinds(page: str) -> list[str]:
    """The kind of each manifest that `problems` requires `triad plan` to accept."""
    documents = (document for block in yaml_blocks(page) for document in yaml.safe_load_all(block.text))
    return [document["kind"] for document in documents if _is_object(document) and _is_planned(document)]


def _check_yaml(text: str, earlier: list[Manifest]) -> list[str]:
    """Check one block. If it is valid, its objects are added to `earlier`."""
    try:
        documents = [document for document in yaml.safe_load_all(text) if document is not None]
    except yaml.YAMLError as error:
        return [f"not YAML: {error}"]
    if text.startswith("# values.yaml"):
        return [problem for values in documents for problem in _check_values(values)]
    if text.startswith(("# .github/", "# .pre-commit")) and len(documents) == 1 and not _is_object(documents[0]):
        return []  # `make lint` checks the workflow
    if not documents or not all(map(_is_object, documents)):
        return ["a fragment: give every object apiVersion and kind, or start the block with `# values.yaml`"]
    if text.startswith("# kustomization.yaml") and all(document["kind"] == "Kustomization" for document in documents):
        return []
    if found := [problem for manifest in documents for problem in _check_manifest(manifest)]:
        return found
    replaced = [identity(manifest) for manifest in documents]
    kept = [manifest for manifest in earlier if identity(manifest) not in replaced]
    if planned := list(filter(_is_planned, documents)):
        found = check_plan(text, kept + _selecting(documents, kept + documents), planned)
    if not found:
        earlier[:] = kept + documents
    return found


def _is_object(document: Any) -> bool:
    return isinstance(document, dict) and {"apiVersion", "kind"} <= document.keys()


def _is_planned(manifest: Manifest) -> bool:
    return _resource_of(manifest) is not None or manifest["apiVersion"].startswith(f"{EXAMPLE_GROUP}/")


def _check_values(values: Any) -> list[str]:
    def merge(base: Any, override: Any) -> Any:
        if not (isinstance(base, dict) and isinstance(override, dict)):
            return override
        return base | {name: merge(base.get(name), value) for name, value in override.items()}

    validator = Draft7Validator(json.loads((CHART / "values.schema.json").read_text()))
    merged = merge(yaml.safe_load((CHART / "values.yaml").read_text()), values)
    return [f"values {error.json_path}: {error.message}" for error in validator.iter_errors(merged)]


def _resource_of(manifest: Manifest) -> Resource | None:
    return next(
        (r for r in all_resources() if (r.api_version, r.kind) == (manifest["apiVersion"], manifest["kind"])), None
    )


def _check_manifest(manifest: Manifest) -> list[str]:
    if manifest["kind"].endswith("List"):
        return ["a list: write its items as separate documents"]
    if "name" not in (manifest.get("metadata") or {}):
        return [f"{manifest['kind']} has no metadata.name"]
    if resource := _resource_of(manifest):
        return [f"{resource.kind}: {problem}" for problem in check_fields(manifest, resource.schema)]
    group = manifest["apiVersion"].partition("/")[0]
    is_known = any(group == r.group or manifest["kind"] == r.kind != "Cluster" for r in all_resources())
    if is_known or (group.endswith("triad.dev") and group != EXAMPLE_GROUP):
        return [f"no operator serves {manifest['apiVersion']} {manifest['kind']}"]
    return []


def _selecting(block: list[Manifest], manifests: list[Manifest]) -> list[Manifest]:
    """Add a workload that selects the monitors and rules if the page has none, or any version could accept them."""
    specs: dict[str, dict[str, Any]] = {}
    for kind, selector in (_SELECTED_BY[m["kind"]] for m in block if m["kind"] in _SELECTED_BY):
        if not any(m["kind"] == kind and selector in m["spec"] for m in manifests):
            specs.setdefault(kind, {}).update({selector: {}, selector.replace("Selector", "NamespaceSelector"): {}})
    return [
        {"apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": {"name": SAMPLE}, "spec": spec}
        for kind, spec in specs.items()
    ]
