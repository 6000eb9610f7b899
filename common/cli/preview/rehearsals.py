"""Previews a rehearsal, and suggests one for an upgrade that cannot be undone."""

from __future__ import annotations

from collections.abc import Iterator

from common.cli.features.application import Application
from common.cli.features.forecast import Edit
from common.control.plan import Plan
from common.features.rehearsal.api import PENDING
from common.features.rehearsal.upgrade.api import is_required
from common.resources.kind import CustomResource

_SUGGESTION = "This upgrade cannot be undone. Try it on a copy first: run `triad rehearse` with the same manifests."


def rehearsal_notes(rehearsal: CustomResource, plan: Plan) -> Iterator[str]:
    """Describe a rehearsal that has not ended."""
    yield f"It tries the edit on a disposable copy of {rehearsal.spec.cluster_name}, which itself is not changed."
    if plan.status.get("phase") == PENDING:
        yield f"It cannot start yet: {plan.status.get('message')}."
    unchecked = plan.status.get("unchecked")
    if isinstance(unchecked, list):
        yield from (f"Not checked: {text}." for text in unchecked)


def suggest_rehearsal(application: Application, edit: Edit, edited: CustomResource) -> Iterator[str]:
    """Yield the suggestion, unless the operator rehearses the upgrade by itself."""
    is_irreversible = getattr(application.feature("forecast"), "is_irreversible", None)
    live = edit.before.resource(edit.key)
    if is_irreversible is None or not edited.kind.is_cluster or live is None or live.spec is None:
        return
    if not is_required(edited) and is_irreversible(live, edited):
        yield _SUGGESTION
