"""Turns the documents into ones that can be checked, and records what was assumed for that."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from msgspec.structs import replace

from common.cli.api import Object
from common.cli.preview import files
from common.cli.preview.coverage import ENCRYPTED_FILE, RENDERING_PAGE, Cause, Ledger, Unchecked
from common.cli.preview.result import Preview, Rejection
from common.cli.preview.unknown import contents
from common.cli.preview.unknown.fields import UnknownField, unknown_fields
from common.cli.preview.unknown.stand_ins import OMITTED, candidates, choose, edited, inner_names, is_about
from common.cli.preview.unknown.syntax import STAND_IN, Variables, is_encrypted
from common.cli.session import Session
from common.kube.errors import Forbidden
from common.kube.resource import SECRET, Resource
from common.manifests.document import Document, Finding
from common.resources.crd import object_schema
from common.resources.validate import FieldPath, format_path
from common.workload.mounts import walk

_SUBSTITUTE = f"Pass the output of `flux build kustomization` or `flux envsubst`; see {RENDERING_PAGE}"
_DECRYPT = "Pipe in the output of `sops decrypt`"
_ROUTE = ("spec", "route")
_ROUTE_PROOFS = ("RouteNeverMatches", "RouteShadowed", "ReceiverUnused")
"""These warnings rest on the whole tree of routes, not only on the field that they name."""
_NAME = ("metadata", "name")
_NAMESPACE = ("metadata", "namespace")


@dataclass
class Resolver:
    """Replaces each unknown value with the live one, or else with a stand-in."""

    session: Session
    ledger: Ledger
    offline: bool
    assume_unchanged: bool
    provided: list[contents.Provided] = field(default_factory=list)
    """The Secrets and ConfigMaps of which values are unknown."""
    _guessed: dict[Document | None, list[FieldPath]] = field(default_factory=dict)

    @property
    def namespace(self) -> str:
        """The namespace of a document that has none."""
        return self.session.flags.get("namespace") or ("default" if self.offline else self.session.namespace)

    def resolve(self, documents: Sequence[Document]) -> Iterator[Document]:
        """Yield the documents, except for those that cannot be checked at all."""
        resources = files.previewed_kinds(documents)
        for document in documents:
            resource = resources.get((document.api_version, document.kind))
            type_ = document.api_version + document.kind
            if is_encrypted(type_ + document.name + document.namespace) or (not type_ and "sops" in document.object):
                self.ledger.add(Unchecked("encrypted", ENCRYPTED_FILE, document.file, document.line()))
            elif "${" in type_:
                self.ledger.name(document, "variable", f"Its type is not substituted. {_SUBSTITUTE}", any_effect=True)
            elif resource is not None and document.name:
                yield from self._resolve_object(document, resource)
            else:
                self.provided += contents.generated_by(document)
                yield document

    def without_false_findings(self, preview: Preview) -> Preview:
        """Drop what is only wrong with a stand-in."""
        paths = self._guessed.get(preview.document, ())
        kept = tuple(finding for finding in preview.findings if not _is_false(finding, paths))
        rejected = preview.rejection is not None and _is_false_rejection(preview.rejection, paths)
        if preview.document is not None and (rejected or any(f.error and f not in kept for f in preview.findings)):
            self._give_up(preview.document)
        if rejected:
            return replace(preview, action="update" if preview.changes else "create", rejection=None, findings=kept)
        return replace(preview, findings=kept)

    def _give_up(self, document: Document) -> None:
        message = f"The rest of it cannot be checked without its unknown values. {_SUBSTITUTE}"
        self.ledger.name(document, "variable", message, any_effect=files.is_reconciled(document))

    def _resolve_object(self, document: Document, resource: Resource) -> Iterator[Document]:
        if isinstance(document.object.get("sops"), dict):
            document = edited(document, {("sops",): OMITTED})
        variables = Variables(document.object)
        data = contents.unknown_data(document, variables)
        if data is not None:
            document = edited(document, {(name,): OMITTED for name in contents.DATA_FIELDS})
        resolved = self._resolve_fields(document, resource, variables) if _may_differ(document) else document
        if resolved is not None and data is not None:
            self.provided.append(contents.Provided(resolved, resource, resolved.name, resolved.namespace, *data))
        if resolved is not None:
            yield resolved

    def _resolve_fields(self, document: Document, resource: Resource, variables: Variables) -> Document | None:
        live = self._live(document, resource, variables)
        unknown = list(unknown_fields(document.object, live, variables))
        if resource == SECRET:
            unknown = [found for found in unknown if found.path[0] not in contents.DATA_FIELDS]
        known = {path: item for found in unknown for path, item in self._known(found, document, variables)}
        guessed = [found for found in unknown if found.path not in known]
        kind = files.kind_of(document)
        schema = object_schema(kind) if kind and guessed else {}
        names = inner_names(document)
        options = {found.path: candidates(found.path, found.text, variables, schema, names) for found in guessed}
        resolved = choose(edited(document, known), options, files.errors_alone)
        self._guessed[resolved] = list(options)
        for found in unknown:
            self._record(document, found, variables, exists=live is not None)
        errors = [finding for finding in files.check_files([resolved], None) if finding.error] if options else []
        if errors and all(_is_false(error, list(options)) for error in errors):
            self._give_up(document)
            return None
        return resolved

    def _known(
        self, found: UnknownField, document: Document, variables: Variables
    ) -> Iterator[tuple[FieldPath, object]]:
        """Yield the edits for a field that needs no search for a stand-in."""
        if found.is_key:
            yield found.path, OMITTED
            if found.live is not None and "${" not in str(item := document.nearest(found.path)[1]):
                yield (*found.path[:-1], found.live), item
        elif found.live is not None:
            yield found.path, found.live
        elif found.path == _NAMESPACE:
            yield found.path, self._namespace(document, variables)
        elif found.path == _NAME:
            yield found.path, variables.fill(found.text, STAND_IN, defaults=True)

    def _namespace(self, document: Document, variables: Variables) -> str:
        if not variables.names(document.namespace):
            return document.namespace or self.namespace
        default = variables.fill(document.namespace, STAND_IN, defaults=True)
        return self.namespace if STAND_IN in default or self.session.flags.get("namespace") else default

    def _live(self, document: Document, resource: Resource, variables: Variables) -> Object | None:
        """Return the only live object that the name and namespace can stand for."""
        if self.offline:
            return None
        namespace = self._namespace(document, variables) if resource.namespaced else None
        anywhere = bool(variables.names(document.namespace)) and not self.session.flags.get("namespace")
        with suppress(Forbidden):
            found = self.session.api.get(resource, namespace, variables.fill(document.name, STAND_IN, defaults=True))
            has_fixed_part = bool(variables.fill(document.name, ""))
            if found is not None or not has_fixed_part or not (anywhere or variables.names(document.name)):
                return found
            fitting = [
                item
                for item in self.session.api.list_(resource, None if anywhere else namespace)
                if variables.can_become(document.name, item["metadata"]["name"])
                and (not anywhere or variables.can_become(document.namespace, item["metadata"].get("namespace")))
            ]
            return fitting[0] if len(fitting) == 1 else None
        return None

    def _record(self, document: Document, found: UnknownField, variables: Variables, *, exists: bool) -> None:
        cause: Cause = "encrypted" if is_encrypted(found.text) else "variable"
        names = variables.names(found.text)
        if cause == "variable" and not names:
            return
        problem = "The value is encrypted" if cause == "encrypted" else f"No value is known for {', '.join(names)}"
        may_be_unchanged = variables.can_become(found.text, found.live)
        assumption = "the plan uses a stand-in" if found.live is None else "the plan keeps the live value"
        if found.live is not None and not may_be_unchanged:
            assumption += ", although the edit changes it"
        has_effects = self._has_effects(document, found.path, exists=exists)
        risk = "Another value may restart pods or delete data. " if has_effects else ""
        message = f"{problem}, so {assumption}. {risk}{_DECRYPT if cause == 'encrypted' else _SUBSTITUTE}"
        gated = has_effects and not (self.assume_unchanged and may_be_unchanged)
        self.ledger.name(document, cause, message, format_path(found.path), gated)

    def _has_effects(self, document: Document, path: FieldPath, *, exists: bool) -> bool:
        """A new cluster has nothing to lose, unless its real name is that of an existing one."""
        kind = files.kind_of(document)
        if self.offline or kind is None or not files.is_reconciled(document):
            return False
        if path == _NAMESPACE:
            return not self.session.flags.get("namespace")
        return exists or path == _NAME or not kind.is_cluster


def _may_differ(document: Document) -> bool:
    """Whether it is worth a request to compare a document with its live object."""
    texts = (text for path, item in walk(document.object) for text in (*path[-1:], item) if isinstance(text, str))
    return any("${" in text or "$$" in text or is_encrypted(text) for text in texts)


def _is_false_rejection(rejection: Rejection, guessed: Sequence[FieldPath]) -> bool:
    if rejection.result_error:  # the field has another path there
        return any(f".{path[-1]}: " in rejection.result_error for path in guessed)
    return _is_false(rejection.finding, guessed)


def _is_false(finding: Finding, guessed: Sequence[FieldPath]) -> bool:
    names_stand_in = not finding.error and STAND_IN in finding.message
    is_unproven = finding.reason in _ROUTE_PROOFS and any(path[:2] == _ROUTE for path in guessed)
    return is_unproven or any(names_stand_in or is_about(finding, path) for path in guessed)
