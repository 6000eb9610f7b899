"""Finds the edit of one cluster in the manifests, as `triad plan` does, and accounts for the rest of the input."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from common.cli import terminal
from common.cli.api import Object
from common.cli.backup.subject import subject_of
from common.cli.clusters import all_kinds, parse_reference
from common.cli.errors import CommandError
from common.cli.features.backup import Subject
from common.cli.features.cluster import Cluster
from common.cli.preview import files, kustomize
from common.cli.preview.coverage import Coverage, Ledger
from common.cli.preview.diff import changes
from common.cli.preview.dry_run import Outcome
from common.cli.preview.merge import visible
from common.cli.preview.run import Request, read_input
from common.cli.preview.unknown.resolve import Resolver
from common.cli.rehearsal.template import decode_edited, edits_without_effect, template_of
from common.cli.session import Session
from common.control.verdict import UPGRADE_REHEARSED
from common.resources.kind import CustomResource


@dataclass(frozen=True)
class ClusterEdit:
    """A live cluster, and what the manifests would make of it."""

    subject: Subject
    edited: CustomResource
    template: Object
    not_rehearsed: Sequence[str]
    """The parts of the input that the template does not carry."""


def find_edit(session: Session, request: Request, reference: str | None) -> ClusterEdit:
    """Return the edit of the named cluster, or of the only one that changes. Raises CommandError or InputError."""
    outcomes, coverage = _read(session, request)
    _require_known_values(coverage, reference)
    cluster, outcome = _choose(outcomes, reference)
    subject = subject_of(cluster)
    assert subject is not None and outcome.after is not None  # noqa: S101 - _choose has checked both
    for message in outcome.messages:
        terminal.warn(message)
    edited = decode_edited(subject, outcome.after)
    metadata = changes(visible(cluster.object)["metadata"], visible(outcome.after)["metadata"], "metadata")
    not_rehearsed = [
        *(f"The edit of {change.field}: only the spec is rehearsed" for change in metadata),
        *edits_without_effect(subject, cluster.object, outcome.after),
        *_other_input([other for other in outcomes if other is not outcome], coverage),
    ]
    return ClusterEdit(subject, edited, template_of(subject, edited), not_rehearsed)


def _read(session: Session, request: Request) -> tuple[list[Outcome], Coverage]:
    kustomize.refuse_unrendered(request.paths, request.recursive, gated=True, verb="rehearse")
    ledger = Ledger()
    resolver = Resolver(session, ledger, offline=False, assume_unchanged=request.assume_unchanged)
    documents = list(resolver.resolve(read_input(request, ledger)))
    for finding in files.check_files(documents, session.flags.get("namespace"), live=True):
        if finding.error:
            raise CommandError(str(finding))
        terminal.warn(str(finding))
    unknown = [provided.document for provided in resolver.provided]
    for document in unknown:
        ledger.name(document, "unread", "Its values are not known. The copy uses the live ones")
    outcomes = files.dry_runs(session, documents, unknown)
    checked = (outcome.document for outcome in outcomes)
    return outcomes, ledger.close(documents, checked, files.previewed_kinds(documents))


def _require_known_values(coverage: Coverage, reference: str | None) -> None:
    """A stand-in for a variable would rehearse another edit than the one that is applied later."""
    for unchecked in coverage.unchecked:
        concerns_cluster = not reference or "${" in unchecked.name or unchecked.name == parse_reference(reference)[1]
        if unchecked.any_effect and concerns_cluster:
            raise CommandError(
                f"{unchecked.place}: Cannot rehearse a variable or an encrypted value. Pass the rendered manifests, "
                "or --assume-unchanged if it keeps its live value."
            )


def _choose(outcomes: Sequence[Outcome], reference: str | None) -> tuple[Cluster, Outcome]:
    kinds, name = parse_reference(reference) if reference else (all_kinds(), "")
    supported = {
        kind.key: (application, kind)
        for application, kind in kinds
        if application.rehearsal and kind.resource.kind in application.feature("status").BACKUP_KINDS
    }
    clusters = [outcome for outcome in outcomes if _kind_key(outcome) in supported and name in ("", outcome.name)]
    if not clusters:
        raise CommandError(f"The input has no manifest of {reference or 'a cluster'} whose kind can be rehearsed.")
    for outcome in clusters:
        if outcome.after is None:
            raise CommandError(f"{_title(outcome)}: {outcome.rejection or outcome.unknown}")
    live = [(Cluster(*supported[_kind_key(o)], o.before), o) for o in clusters if o.before is not None]
    if not live:
        raise CommandError(f"{_title(clusters[0])} does not exist, so it has no data to copy. Check -n and --context.")
    edited = [(cluster, outcome) for cluster, outcome in live if _has_edit(cluster, outcome)]
    if not edited:
        names = " or ".join(str(cluster) for cluster, _ in live)
        raise CommandError(f"The input does not change the spec of {names}. Rehearse an edit before you apply it.")
    if len(edited) > 1:
        names = ", ".join(f"{cluster} in namespace {cluster.namespace}" for cluster, _ in edited)
        raise CommandError(f"The input edits several clusters: {names}. Name one, or pass only its manifest.")
    return edited[0]


def _has_edit(cluster: Cluster, outcome: Outcome) -> bool:
    """An upgrade that waits for its rehearsal is in the spec already, but not in effect."""
    is_held = cluster.condition(UPGRADE_REHEARSED).get("status") in ("False", "Unknown")
    return is_held or cluster.object.get("spec") != (outcome.after or {}).get("spec")


def _other_input(outcomes: Sequence[Outcome], coverage: Coverage) -> Iterator[str]:
    for outcome in outcomes:
        if outcome.after is None:
            yield f"{_title(outcome)}: it could not be compared with the live object"
        elif outcome.before is None:
            yield f"{_title(outcome)}: it is new. Apply it first if the copy needs it"
        elif outcome.changed:
            yield f"The edit of {_title(outcome)}: it is not applied"
    for unchecked in coverage.unchecked:
        yield f"{unchecked.place}: {unchecked.message}"
    if coverage.unrelated:
        yield "The rest of the input: " + ", ".join(f"{kind} ({count})" for kind, count in coverage.unrelated.items())


def _kind_key(outcome: Outcome) -> str:
    return f"{outcome.resource.kind}.{outcome.resource.group}"


def _title(outcome: Outcome) -> str:
    name = f"{outcome.namespace}/{outcome.name}" if outcome.namespace else outcome.name
    return f"{outcome.resource.kind} {name}"
