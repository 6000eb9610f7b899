"""Checks documents against the kinds that the operators serve."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain, islice
from typing import Any

from msgspec import Struct

from common.kube.resource import Resource
from common.manifests.document import Document, Finding, Position, value_at
from common.manifests.near_miss import near_miss
from common.manifests.predecessors import predecessor
from common.resources.class_merge import is_schedule_override
from common.resources.class_meta import named_class, recorded_origin
from common.resources.class_record import stored_record
from common.resources.fields import Embedded, EmbeddedList, Label, ObjectName
from common.resources.kind import Kind
from common.resources.spelling import nearest_field, normalize
from common.resources.validate import FieldPath, find_faults, format_path, type_info

MAX_FINDINGS = 100
"""For one document."""
_PROBE_PORTS = (("httpGet", "port"), ("tcpSocket", "port"))
_STRINGS_IN_PODS = frozenset({"labels", "annotations", "nodeSelector", "matchLabels", "args", "command"})


class _Metadata(Struct, rename="camel", kw_only=True):
    name: ObjectName
    namespace: Label | None = None
    labels: dict[str, str] = {}
    annotations: dict[str, str] = {}
    finalizers: list[str] = []
    owner_references: EmbeddedList = []
    managed_fields: EmbeddedList = []
    generate_name: str = ""
    uid: str = ""
    resource_version: str = ""
    generation: int = 0
    creation_timestamp: str = ""
    deletion_timestamp: str = ""
    deletion_grace_period_seconds: int = 0
    self_link: str = ""


class _Envelope(Struct, rename="camel", kw_only=True):
    api_version: str
    kind: str
    metadata: _Metadata
    spec: Any = None
    status: Embedded | None = None


def check_documents(
    documents: Sequence[Document], kinds: Iterable[Kind], *, complete: bool = True, live: bool = False
) -> list[Finding]:
    """Check the documents of these kinds, and report those whose apiVersion or kind is a near miss of one.

    `complete` says that these are the kinds of all operators, so that no other kind of their groups is served.
    `live` says that a cluster may have a class that the documents do not show.
    """
    served = {(kind.resource.api_version, kind.resource.kind): kind for kind in kinds}
    resources = [kind.resource for kind in served.values()]
    findings: list[Finding] = []
    defined: dict[tuple[str, str, str], Document] = {}
    foreign: list[Finding] = []
    classes = (one for one in documents if (kind := served.get((one.api_version, one.kind))) and kind.is_class)
    may_have_class = live or any(value_at(one.object, "spec", "default") is True for one in classes)
    for document in documents:
        if kind := served.get((document.api_version, document.kind)):
            findings += check(document, kind, may_have_class=may_have_class)
            identity = (kind.key, document.namespace, document.name)
            if document.name and (earlier := defined.get(identity)):
                message = f"Replaces the {document.kind} of the same name at {earlier.file}:{earlier.line()}"
                findings.append(_finding(document, ("metadata", "name"), message, error=False))
            defined[identity] = document
        elif (position := document.at("kind")).replaces:
            findings.append(_finding(document, ("kind",), _duplicate(("kind",), position), error=position.conflicts))
        elif finding := predecessor(document):
            foreign.append(finding)
        elif finding := near_miss(document, resources, complete=complete, fits=partial(_fits, document, served)):
            findings.append(finding)
    return findings if defined else [*findings, *foreign]  # beside triad's own resources, they are no mistake


def check(document: Document, kind: Kind, *, may_have_class: bool = False) -> list[Finding]:
    """Return everything that is wrong with the fields of a resource, in the order of the lines.

    In a kind that preserves unknown fields, what kubectl and the operator both accept is only a warning.
    """
    found = chain(_envelope(document, kind), _spec(document, kind, may_have_class), _written(document, kind))
    findings = sorted(islice(found, MAX_FINDINGS), key=lambda finding: finding.line)
    if (more := next(found, None)) is not None:
        message = f"Stopped checking this document after {MAX_FINDINGS} findings"
        findings.append(document.finding((), "", message, error=more.error))
    return findings


def _fits(document: Document, served: Mapping[tuple[str, str], Kind], resource: Resource) -> bool:
    return not document.object.get("spec") or not any(_spec(document, served[resource.api_version, resource.kind]))


def _finding(document: Document, path: FieldPath, message: str, *, error: bool = True) -> Finding:
    return document.finding(path, format_path(path), message, error=error)


def _envelope(document: Document, kind: Kind) -> Iterator[Finding]:
    for fault in find_faults(document.object, _Envelope, ()):
        if fault.path == ("metadata", "namespace") and document.object["metadata"]["namespace"] == "":
            continue
        at_top = fault.unknown and len(fault.path) == 1
        if at_top and nearest_field(str(fault.path[0]), type_info(kind.spec)) == fault.path[0]:
            yield _finding(document, fault.path, "Unknown field. Indent it under spec")
        else:
            yield _finding(document, fault.path, fault.message, error=not (at_top and kind.legacy is not None))


def _spec(document: Document, kind: Kind, may_have_class: bool = False) -> Iterator[Finding]:
    spec = document.object.get("spec")
    if kind.legacy is not None:
        spec, ignored = normalize(spec, kind.spec, kind.legacy)
        for description in ignored:
            field, _, why = description.removesuffix(")").partition(" (")
            yield document.finding(field, field, f"Has no effect ({why or 'not listed'})", error=False)
    is_partial = _is_partial(document, kind, may_have_class)
    for fault in find_faults({} if spec is None else spec, kind.spec, ("spec",)):
        if is_partial and (fault.contradiction or (fault.missing and _may_inherit(document, fault.path[:-1]))):
            continue  # the operator judges the spec with its defaults
        is_accepted = fault.warning or (fault.unknown and kind.preserve_unknown)
        reason = "" if fault.warning or fault.unknown else "InvalidSpec"  # the operator cannot decode the spec
        yield document.finding(fault.path, fault.field, fault.message, error=not is_accepted, reason=reason)


def _may_inherit(document: Document, path: FieldPath) -> bool:
    """Whether a class can supply the required fields of the mapping at a path."""
    match path:
        case ("spec", "snapshots", int(index)) | ("spec", "snapshots", int(index), "copy"):
            return is_schedule_override(document.object["spec"]["snapshots"][index])
    return path == ("spec",)


def _is_partial(document: Document, kind: Kind, may_have_class: bool) -> bool:
    """Whether a class may complete the spec."""
    if kind.classes is None:
        return False
    spec = document.object.get("spec")
    annotations = document.texts("metadata", "annotations")
    if (name := named_class(kind.operations == "annotations", annotations, spec)) is not None:
        return name != ""
    status = document.object.get("status")
    had_class = recorded_origin(annotations) or (isinstance(status, dict) and stored_record(status))
    return may_have_class or bool(had_class) or not spec


def _written(document: Document, kind: Kind) -> Iterator[Finding]:
    """Yield what no schema shows: duplicate keys, and unquoted values in the embedded parts of pods."""
    for path, value, position in _walk((), document.object, document.position):
        if position.replaces:
            error = position.conflicts and not kind.preserve_unknown
            yield _finding(document, path, _duplicate(path, position), error=error)
        if isinstance(value, int | float) and _is_string_in_pod(path):
            found = "a boolean" if isinstance(value, bool) else "a number"
            message = f"Kubernetes expects a string here, but YAML reads this as {found}. Put the value in quotes"
            yield _finding(document, path, message, error=False)
        if path[-2:] in _PROBE_PORTS and isinstance(value, str) and value.isdecimal():
            message = "Kubernetes takes a string as the name of a port, which needs a letter. Remove the quotes"
            yield _finding(document, path, message, error=False)


def _walk(path: FieldPath, value: Any, position: Position) -> Iterator[tuple[FieldPath, object, Position]]:
    pending = [(path, value, position)]
    while pending:
        yield (parent := pending.pop())
        path, value, position = parent
        pending += (((*path, step), value[step], child) for step, child in (position.children or {}).items())


def _duplicate(path: FieldPath, position: Position) -> str:
    top = path in (("apiVersion",), ("kind",))
    remedy = "Separate the documents with ---" if top else "Remove one of them"
    return f"Duplicate key, which replaces the one on line {position.replaces}. {remedy}"


def _is_string_in_pod(path: FieldPath) -> bool:
    if not {"podTemplate", "containers", "initContainers", "tolerations"} & set(path[:-2]):
        return False
    return path[-2] in _STRINGS_IN_PODS or (path[-1] == "value" and path[-3] in ("env", "tolerations"))
