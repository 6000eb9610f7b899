"""Finds the objects that a spec names for its pods, and without which the API server creates none."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache

from msgspec.structs import replace

from common.cli.preview.result import Preview
from common.cli.session import Session
from common.control.errors.failures import FAILED_CREATE
from common.control.plan import SpecFinding
from common.kube.errors import Forbidden
from common.kube.resource import SERVICE_ACCOUNT, Resource
from common.manifests.document import Document
from common.resources.validate import FieldPath, format_path

_KINDS = {
    "serviceAccountName": SERVICE_ACCOUNT,
    "priorityClassName": Resource("scheduling.k8s.io", "v1", "PriorityClass", "priorityclasses", namespaced=False),
    "runtimeClassName": Resource("node.k8s.io", "v1", "RuntimeClass", "runtimeclasses", namespaced=False),
}


def with_pod_references(session: Session, previews: Sequence[Preview], documents: Sequence[Document]) -> list[Preview]:
    """Report the objects that are neither in the cluster nor among the documents."""

    @cache
    def exists(resource: Resource, namespace: str, name: str) -> bool | None:
        given = (d.namespace or session.namespace for d in documents if (d.kind, d.name) == (resource.kind, name))
        if any(found == namespace or not resource.namespaced for found in given):
            return True
        try:
            return session.api.get(resource, namespace if resource.namespaced else None, name) is not None
        except Forbidden:
            return None

    def checked(preview: Preview) -> Preview:
        if preview.document is None or preview.action not in ("create", "update"):
            return preview
        findings = list(preview.forecast.findings)
        messages = list(preview.forecast.messages)
        for path, resource, name in _references(preview.document.object.get("spec"), ("spec",)):
            if (found := exists(resource, preview.namespace, name)) is None:
                messages.append(f"You may not read {resource.kind} {name}, so it was not checked.")
            elif not found:
                remedy = f"Create the {resource.kind}, or name another one in the spec."
                message = f"{resource.kind} {name} does not exist, so no pod can be created. {remedy}"
                findings.append(SpecFinding(FAILED_CREATE, message, format_path(path)))
        forecast = replace(preview.forecast, findings=tuple(findings), messages=tuple(dict.fromkeys(messages)))
        return replace(preview, forecast=forecast)

    return list(map(checked, previews))


def _references(node: object, path: FieldPath) -> Iterator[tuple[FieldPath, Resource, str]]:
    """Kubernetes creates the ServiceAccount `default` itself, also in a namespace that does not exist yet."""
    for key, item in node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ():
        if key in _KINDS and isinstance(item, str) and item not in ("", "default"):
            yield (*path, key), _KINDS[key], item
        else:
            yield from _references(item, (*path, key))
