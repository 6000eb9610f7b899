"""The stages of `triad plan`: read, resolve, check, preview, and account for the rest of the input."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.cli.errors import CommandError
from common.cli.preview import files, kustomize
from common.cli.preview.absent import ReferenceCheck
from common.cli.preview.base import read_base
from common.cli.preview.coverage import Ledger, Unchecked
from common.cli.preview.ineffective import with_ineffective
from common.cli.preview.removals import preview_removals, removed_documents
from common.cli.preview.renames import with_renames
from common.cli.preview.result import GATES, Preview, Report
from common.cli.preview.retirements import with_retirements
from common.cli.preview.unknown.resolve import Resolver
from common.cli.preview.unknown.secrets import assume_live, assume_offline
from common.cli.session import Session
from common.manifests.document import Document, InputError
from common.manifests.read import read_manifests

_NOTHING_TO_CHECK = (
    "--fail-on has nothing to check: the input neither has nor affects a resource of the operators. "
    "Check the path, or pass --allow-empty."
)


class Request(NamedTuple):
    """The flags of the command."""

    paths: tuple[str, ...]
    kustomize: str | None
    recursive: bool
    offline: bool
    gates: list[str]
    allow_empty: bool
    allow_new: bool
    assume_unchanged: bool
    enable_helm: bool
    skip_remote: bool
    base: str | None = None

    @property
    def gates_effects(self) -> bool:
        """Whether a gate is about what the edit does to the live clusters."""
        return any(gate in GATES for gate in self.gates)


def run(session: Session, request: Request) -> Report:
    """Return the result of the command. Raises CommandError, InputError or Refused."""
    kustomize.refuse_unrendered(request.paths, request.recursive, gated=bool(request.gates))
    ledger = Ledger()
    resolver = Resolver(session, ledger, request.offline, request.assume_unchanged)
    given = read_input(request, ledger)
    documents = list(resolver.resolve(given))
    base = _read_base(request, ledger)
    removed = removed_documents(base, [*given, *documents], resolver.namespace) if base else []
    report, checked = _check(request, documents, removed, resolver)
    if removed:
        live = None if request.offline else session
        report = replace(report, previews=with_renames(report.previews, base, resolver.namespace, live))
    return replace(report, coverage=ledger.close(documents, checked, files.previewed_kinds(documents)))


def read_input(request: Request, ledger: Ledger) -> list[Document]:
    """Return the documents of -f or -k. Raises CommandError or InputError."""
    documents = _read(request, ledger, [request.kustomize] if request.kustomize else request.paths)
    # The output of a failed `helm template` must not pass, even if it has an error message.
    if not documents and not ledger.has("unrendered" if request.kustomize else "encrypted"):
        raise CommandError("The input has no objects.")
    return documents


def _read(request: Request, ledger: Ledger, paths: Sequence[str]) -> list[Document]:
    if request.kustomize:
        return kustomize.build(paths[0], ledger, helm=request.enable_helm, remote=not request.skip_remote)
    return read_manifests(paths, request.recursive, ledger.skip)


def _read_base(request: Request, ledger: Ledger) -> list[Document]:
    """The change may be the one that repairs the manifests, so a broken base is no error."""

    def read(paths: Sequence[str]) -> list[Document]:
        try:
            return _read(request, Ledger(), paths)
        except (CommandError, InputError) as error:
            message = f"The manifests of --base cannot be read, so removed ones are not found: {error}"
            ledger.add(Unchecked("unread", message.rstrip("."), paths[0], any_effect=True))
            return []

    if request.base is None:
        return []
    return read_base(request.base, [request.kustomize] if request.kustomize else request.paths, read)


def _check(
    request: Request, documents: Sequence[Document], removed: Sequence[Document], resolver: Resolver
) -> tuple[Report, list[Document]]:
    """Return the result, and the documents that it covers."""
    session = resolver.session
    ledger = resolver.ledger
    findings = files.check_files(documents, session.flags.get("namespace"), live=not request.offline)
    if any(finding.error for finding in findings):
        kinds = files.previewed_kinds(documents)
        return Report(findings=findings), [d for d in documents if (d.api_version, d.kind) in kinds]
    checked: list[Document] = []
    if request.offline:
        given = assume_offline(documents, resolver.provided, ledger)
        previews = files.preview_offline(given, resolver.namespace)
        previews = ReferenceCheck(given, resolver.namespace, None, ledger).run(previews)
        checked += (document for document, resource in files.relevant(documents) if resource in files.INPUTS)
    else:
        assumed = assume_live(session, documents, resolver.provided, ledger)
        previews = files.preview_live(session, documents, assumed, ledger, allow_new=request.allow_new)
        previews = ReferenceCheck(documents, resolver.namespace, session.api, ledger).run(with_retirements(previews))
    previews = with_ineffective(previews, documents, resolver.namespace, None if request.offline else session.api)
    previews = list(map(resolver.without_false_findings, previews))
    if removed:
        previews += preview_removals(
            removed, documents, resolver.namespace, None if request.offline else session, ledger
        )
    for preview in previews:
        if preview.unchecked and preview.document is not None:
            ledger.name(preview.document, "absent" if request.offline else "unread", preview.unchecked, any_effect=True)
    checked += (preview.document for preview in previews if preview.document is not None)
    is_empty = request.gates_effects and not request.allow_empty and not _has_subject(previews)
    return Report(previews, findings, request.gates, _NOTHING_TO_CHECK if is_empty else ""), checked


def _has_subject(previews: Sequence[Preview]) -> bool:
    return files.has_resources(previews) or any(preview.action == "delete" for preview in previews)
