"""Accounts for the objects that the input names but does not contain, so that no verdict rests on a guess."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.cli.api import Api
from common.cli.features.references import ObjectReference
from common.cli.preview.coverage import Cause, Ledger, group_and_kind
from common.cli.preview.references import named_objects
from common.cli.preview.result import Preview
from common.cli.preview.unknown.syntax import STAND_IN
from common.control.errors.failures import FAILED_CREATE
from common.kube.errors import Forbidden
from common.kube.resource import Resource
from common.manifests.document import Document
from common.resources.validate import format_path

_WAITS_FOR_RESOURCE = frozenset({"ClusterMissing", "ClusterNotFound", "Pending", "PrometheusMissing", "SourceMissing"})
"""The reasons with which a resource waits for a cluster or a snapshot that the operator does not see."""

_Identity = tuple[Resource, str, str]
"""The kind, namespace and name of an object. A cluster-scoped one has an empty namespace."""


class ReferenceCheck:
    """Looks for each named object in the input, and then in the cluster. `api` is None under --offline."""

    def __init__(self, documents: Sequence[Document], namespace: str, api: Api | None, ledger: Ledger) -> None:
        self._given = {
            (*group_and_kind(document), scope, document.name)
            for document in documents
            for scope in (document.namespace or namespace, "")
        }
        self._api = api
        self._ledger = ledger
        self._cause: Cause = "absent" if api is None else "unread"
        self._live: dict[_Identity, bool | None] = {}
        self._recorded: set[tuple[Document, str]] = set()

    def run(self, previews: Sequence[Preview]) -> list[Preview]:
        """Record what is not checked, and return the previews without the findings that depend on it."""
        self._record_selections(previews)
        return [self._checked(preview) for preview in previews]

    def _record_selections(self, previews: Sequence[Preview]) -> None:
        """A selected resource gets the line if it is in the input, and otherwise the one that selects it."""
        documents = {preview.subject: preview.document for preview in previews}
        for preview in previews:
            for unchecked in preview.forecast.unchecked:
                if (selected := documents.get(unchecked.subject)) is not None:
                    self._record(selected, unchecked.message, "")
                elif preview.document is not None:
                    self._record(preview.document, unchecked.message, unchecked.field)

    def _checked(self, preview: Preview) -> Preview:
        document = preview.document
        if document is None or (self._api is not None and preview.action in ("unchanged", "affected", "unknown")):
            return preview
        # A name with a variable already has its line.
        for reference in (found for found in named_objects(document) if STAND_IN not in found.name):
            exists = self._exists(_candidates(reference, preview.namespace))
            if exists is None:
                preview = _without_waits(preview) if reference.if_missing == "waits" else preview
                self._record_assumption(document, reference)
            elif not exists and preview.rejection is None:
                preview = _with_missing(preview, document, reference)
        return preview

    def _record_assumption(self, document: Document, reference: ObjectReference) -> None:
        problem = "is not in the input" if self._api is None else "could not be read"
        message = f"{_describe(reference)} {problem}, and is assumed to exist"
        self._record(document, message, format_path(reference.path))

    def _record(self, document: Document, message: str, field: str) -> None:
        if (document, message) not in self._recorded:
            self._recorded.add((document, message))
            self._ledger.name(document, self._cause, message, field)

    def _exists(self, candidates: Sequence[_Identity]) -> bool | None:
        """Return None if that is not known."""
        if any((resource.group, resource.kind, *name) in self._given for resource, *name in candidates):
            return True
        for identity in candidates:
            if identity not in self._live:
                self._live[identity] = self._read(*identity)
            if self._live[identity]:
                return True
        return None if any(self._live[identity] is None for identity in candidates) else False

    def _read(self, resource: Resource, namespace: str, name: str) -> bool | None:
        if self._api is None or not resource.plural:
            return None
        try:
            return self._api.get(resource, namespace or None, name) is not None
        except Forbidden:
            # Without its CRD, users have no rights to a kind either.
            return None if resource.plural in self._api.served(resource) else False


def _candidates(reference: ObjectReference, own_namespace: str) -> list[_Identity]:
    namespace = reference.namespace or own_namespace
    return [(resource, namespace if resource.namespaced else "", reference.name) for resource in reference.resources]


def _describe(reference: ObjectReference) -> str:
    name = f"{reference.namespace}/{reference.name}" if reference.namespace else reference.name
    return f"{reference.resources[0].kind} {name}"


def _without_waits(preview: Preview) -> Preview:
    return replace(preview, findings=tuple(f for f in preview.findings if f.reason not in _WAITS_FOR_RESOURCE))


def _with_missing(preview: Preview, document: Document, missing: ObjectReference) -> Preview:
    match missing.if_missing:
        case "rules" | "waits":
            return preview
        case "no pods":
            remedy = f"Create the {missing.resources[0].kind}, or name another one in the spec."
            message = f"{_describe(missing)} does not exist, so no pod can be created. {remedy}"
            finding = document.locate(message, format_path(missing.path), reason=FAILED_CREATE)
            return replace(preview, findings=(*preview.findings, finding))
        case "note":
            messages = dict.fromkeys((*preview.forecast.messages, f"{_describe(missing)} does not exist yet."))
            return replace(preview, forecast=replace(preview.forecast, messages=tuple(messages)))
