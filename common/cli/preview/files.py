"""Previews the documents of manifest files, against the live cluster or offline."""

from __future__ import annotations

import asyncio
import dataclasses
from collections.abc import Container, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import product

from msgspec.structs import replace

from common.cli.api import MAX_CONNECTIONS, Api
from common.cli.applications import Typed, applications, applications_for
from common.cli.features.application import Application
from common.cli.features.forecast import Edit
from common.cli.features.values import value
from common.cli.preview.annotations import annotation_findings
from common.cli.preview.assumptions import Assumptions
from common.cli.preview.class_edits import assume_rollouts
from common.cli.preview.coverage import Ledger
from common.cli.preview.dry_run import Outcome, dry_run
from common.cli.preview.effective_spec import effective_spec
from common.cli.preview.effects import predict, prepared_operator, submitted
from common.cli.preview.live import preview_outcomes
from common.cli.preview.namesakes import with_namesakes
from common.cli.preview.references import LiveClusters, mounts, removed_keys
from common.cli.preview.result import Preview, with_findings
from common.cli.session import Session
from common.control.commands.offline import build_world
from common.control.key import Key
from common.control.plan import Refused, SpecFinding
from common.control.reconcile.executor import needed_steps
from common.control.reconcile.planner import compute_plan
from common.engine.forecast.result import Forecast
from common.kube.apply import Applier
from common.kube.errors import Forbidden
from common.kube.resource import CONFIG_MAP, NAMESPACE, SECRET, STATEFUL_SET, STORAGE_CLASS, Resource
from common.manifests.check import check_documents
from common.manifests.document import Document, Finding
from common.manifests.sizes import check_size
from common.resources.kind import Kind
from common.resources.validate import format_path
from common.workload.mounts import ROOT_CA

INPUTS = (SECRET, CONFIG_MAP, NAMESPACE, STORAGE_CLASS)
"""The built-in kinds that users write and operators read."""
_TOKEN_SECRET = "kubernetes.io/service-account-token"  # noqa: S105 - a type


def check_files(documents: Sequence[Document], namespace: str | None, *, live: bool = False) -> list[Finding]:
    """Return what is wrong with the documents. `namespace` is the value of -n, which kubectl enforces."""
    findings = check_documents(documents, _kinds(documents), live=live)
    for document, resource in relevant(documents):
        if namespace and resource.namespaced and document.namespace not in ("", namespace):
            message = f"{document.namespace} differs from --namespace {namespace}. Remove one of them"
            findings.append(document.finding("metadata.namespace", "metadata.namespace", message, error=True))
        findings += check_size(document)
    return findings


def has_resources(previews: Sequence[Preview]) -> bool:
    """Whether any of the previews is of an operator's own kind."""
    kinds = {(kind.resource.api_version, kind.resource.kind) for kind in _kinds(previews)}
    return any((preview.api_version, preview.kind) in kinds for preview in previews)


def preview_live(
    session: Session, documents: Sequence[Document], assumed: Assumptions, ledger: Ledger, *, allow_new: bool = False
) -> list[Preview]:
    """Preview applying the documents."""
    api = session.api
    outcomes = assumed.added_to(dry_runs(session, documents, assumed.documents))
    assumed.unknown_keys.update(_written_by_operators(outcomes, api, ledger))
    assumed.unknown_keys.update(_written_by_kubernetes(outcomes, api))
    # A namespace's users cannot read these, and what the operators then assume is reported with each cluster.
    previews = preview_outcomes(session, [o for o in outcomes if o.resource.namespaced or not o.unknown], assumed)
    clusters = [kind.resource for application in applications() for kind in application.clusters]
    previews = with_namesakes(session, previews, clusters, allow_new=allow_new)
    return _checked(previews, session.namespace, removed_keys(outcomes, LiveClusters(api)))


def dry_runs(session: Session, documents: Sequence[Document], skipped: Container[Document]) -> list[Outcome]:
    """Return what each object would become. As with kubectl, the last of two documents with one name wins."""
    targets = {
        (resource, (document.namespace or session.namespace) if resource.namespaced else "", document.name): document
        for document, resource in relevant(documents)
    }
    kinds = {kind.resource: kind for kind in _kinds(documents)}
    with ThreadPoolExecutor(MAX_CONNECTIONS) as pool:
        runs = [
            pool.submit(dry_run, session.api, resource, namespace, document, kinds.get(resource))
            for (resource, namespace, _), document in targets.items()
            if document not in skipped
        ]
    return [run.result() for run in runs]


def _written_by_operators(outcomes: Sequence[Outcome], api: Api, ledger: Ledger) -> Iterator[tuple[str, str, str]]:
    """Yield the missing mounts that an operator may be about to create, such as the CA of a new cluster."""
    new = [o for o in outcomes if o.before is None and o.document is not None and is_reconciled(o.document)]
    given = {(outcome.resource.kind, outcome.namespace, outcome.name) for outcome in outcomes}
    for outcome in outcomes:
        for mount, path in mounts(outcome.after or {}).items():
            identity = (mount.resource.kind, outcome.namespace, mount.name)
            owner = next((o for o in new if o.namespace == outcome.namespace and _may_write(o, mount.name)), None)
            if owner is None or outcome.document is None or identity in given:
                continue
            with suppress(Forbidden):
                if api.get(mount.resource, outcome.namespace, mount.name) is None:
                    problem = f"{mount.resource.kind} {mount.name} does not exist yet"
                    message = f"{problem}. Create it, unless the operator does for {owner.resource.kind} {owner.name}"
                    ledger.name(outcome.document, "absent", message, format_path(path))
                    yield identity


def _written_by_kubernetes(outcomes: Sequence[Outcome], api: Api) -> Iterator[tuple[str, str, str]]:
    """Yield what a controller fills once it is applied: a new token Secret, and the CA of a new namespace."""
    new = [outcome for outcome in outcomes if outcome.before is None and outcome.namespace]
    for outcome in new:
        if outcome.resource == SECRET and value(outcome.after, str, "type") == _TOKEN_SECRET:
            yield SECRET.kind, outcome.namespace, outcome.name
    for namespace in {outcome.namespace for outcome in new}:
        with suppress(Forbidden):
            if api.get(CONFIG_MAP, namespace, ROOT_CA) is None:
                yield CONFIG_MAP.kind, namespace, ROOT_CA


def _may_write(owner: Outcome, name: str) -> bool:
    return f"{name}-".startswith(f"{owner.name}-") or name == value(owner.after, str, "spec", "secretName")


def errors_alone(document: Document) -> list[Finding]:
    """Return the errors of a document that need neither a cluster nor other documents.

    Only those from the operator's rules have a reason.
    """
    if errors := [dataclasses.replace(one, reason="") for one in check_files([document], None) if one.error]:
        return errors
    try:
        previews = preview_offline([document], "default")
    except Refused as refused:
        return [document.locate(refused.reason.message, refused.reason.field)]
    errors += (preview.rejection.finding for preview in previews if preview.rejection)
    return [*errors, *(finding for preview in previews for finding in preview.findings if finding.error)]


def preview_offline(documents: Sequence[Document], namespace: str) -> list[Preview]:
    """Preview the resources in a cluster that has nothing but the other documents. Raises Refused for a bad file."""
    concerned = applications_for(documents)
    previews = [p for application in concerned for p in asyncio.run(_offline(application, documents, namespace))]
    selectable = {kind.resource for application in concerned for kind in application.operator().dependents}
    others = (_new(document, namespace) for document, resource in relevant(documents) if resource in selectable)
    return _checked([*previews, *{preview.subject: preview for preview in others}.values()], namespace)


def _new(document: Document, namespace: str) -> Preview:
    kind = kind_of(document)
    namespace = "" if kind is not None and kind.is_class else document.namespace or namespace
    return Preview(document.api_version, document.kind, namespace, document.name, "create", document=document)


def _checked(previews: Sequence[Preview], namespace: str, more: Iterable[SpecFinding] = ()) -> list[Preview]:
    """Add the findings, including those about monitors and rules that none of the previewed servers selects."""
    selected = {subject for preview in previews for subject in preview.forecast.selected}
    unselected = [p.document for p in previews if p.document and not p.failed and p.subject not in selected]
    found = [*more, *annotation_findings(previews, _kinds(previews))]
    for application in applications_for(unselected):
        kinds = {(kind.resource.api_version, kind.resource.kind) for kind in application.operator().dependents}
        if documents := [document for document in unselected if (document.api_version, document.kind) in kinds]:
            found += asyncio.run(application.feature("forecast").check_unselected(documents, namespace))
    return with_findings(previews, found)


async def _offline(application: Application, documents: Sequence[Document], namespace: str) -> list[Preview]:
    after, sources = build_world(application.operator(), documents, namespace)
    if not sources:
        return []
    before, _ = build_world(application.operator(), documents, namespace)
    for key, world in product(sources, (before, after)):
        await application.operator().classes.assume_record(key, world)
    rollouts = await assume_rollouts(application.operator(), sources, after, from_files=True)
    operator = await prepared_operator(application, after, sources)
    previews = []
    before.namespaces = after.namespaces = frozenset(key.namespace for key in sources)
    new = {key for key in sources if not after.owned(key, STATEFUL_SET)}
    for key in new:
        before.custom[key.kind].discard(key.namespace, key.name)
    for key in (*(key for key in sources if key not in rollouts), *rollouts):
        preview = replace(_new(sources[key], namespace), effective_spec=effective_spec(submitted(after, key)))
        edit = Edit(operator, key, before, after)
        try:
            forecast = await predict(application, edit, None)
        except Refused as refused:
            previews.append(preview.refused(refused, submitted(after, key), after))
            continue
        if key not in new:
            forecast = Forecast(
                messages=await _next_steps(edit, key),
                findings=forecast.findings,
                selected=forecast.selected,
                unchecked=forecast.unchecked,
            )
            preview = replace(preview, action="update" if forecast.messages else "unchanged")
        previews.append(replace(preview, forecast=forecast.with_notes_of(rollouts.get(key, Forecast()))))
    return previews


async def _next_steps(edit: Edit, key: Key) -> tuple[str, ...]:
    """Describe one reconcile. The files have no earlier spec to compare with, and no running application."""
    plan = await compute_plan(edit.operator, key, submitted(edit.after, key), edit.after)
    steps = needed_steps(plan.steps, Applier(None, edit.operator.name, edit.after.stores))
    texts = (*(f"Next: {step.why}" for step in steps if not step.quiet), *(r.message for r in plan.reasons))
    return tuple(dict.fromkeys(texts))


def _kinds(subjects: Iterable[Typed]) -> list[Kind]:
    operators = (application.operator() for application in applications_for(subjects))
    return [kind for operator in operators for kind in (*operator.kinds, *operator.dependents)]


def kind_of(document: Document) -> Kind | None:
    """Return the operators' kind of a document, if it has one."""
    identity = (document.api_version, document.kind)
    kinds = _kinds([document])
    return next((kind for kind in kinds if (kind.resource.api_version, kind.resource.kind) == identity), None)


def is_reconciled(document: Document) -> bool:
    """Whether an operator acts on the document itself, unlike on a monitor or a Secret."""
    found = kind_of(document)
    return any(kind is found for application in applications_for([document]) for kind in application.operator().kinds)


def previewed_kinds(documents: Iterable[Document]) -> dict[tuple[str, str], Resource]:
    """Return the kinds that `plan` previews, by apiVersion and kind, as far as they concern these documents."""
    return {(r.api_version, r.kind): r for r in (*(kind.resource for kind in _kinds(documents)), *INPUTS)}


def relevant(documents: Sequence[Document]) -> Iterator[tuple[Document, Resource]]:
    """Yield the documents of those kinds that have a name."""
    resources = previewed_kinds(documents)
    for document in documents:
        if document.name and (resource := resources.get((document.api_version, document.kind))):
            yield document, resource
