"""Turns an edited cluster into the template of its rehearsal. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from common.cli.api import Object
from common.cli.backup.target import v1_spec
from common.cli.errors import CommandError
from common.cli.features.backup import Subject
from common.cli.features.values import value
from common.control.plan import Refused
from common.resources.decode import decode
from common.resources.kind import CustomResource, InvalidResource


def decode_edited(subject: Subject, edited: Object) -> CustomResource:
    """Decode a cluster without falling back to its last accepted spec. Raises CommandError."""
    kind = next(kind for kind in subject.feature.CLUSTER_KINDS if kind.key == subject.kind.key)
    resource = decode(kind, edited)
    if resource.problem is not None:
        raise CommandError(f"The edited spec of {subject} is invalid: {resource.problem.message}")
    return resource


def template_of(subject: Subject, edited: CustomResource) -> Object:
    """Return the spec in the form of the copy's kind. Raises CommandError."""
    try:
        return v1_spec(subject, edited)
    except (Refused, InvalidResource) as error:
        raise CommandError(f"The edited spec of {subject} is not supported: {error}") from None


def edits_without_effect(subject: Subject, live: Object, edited: Object) -> Iterator[str]:
    """Describe the edits of a legacy cluster that its conversion to the copy's kind loses."""
    template = template_of(subject, decode_edited(subject, edited))
    for field, spec in _reverted(value(live, dict, "spec"), value(edited, dict, "spec")):
        with suppress(CommandError):
            if template_of(subject, decode_edited(subject, {**edited, "spec": spec})) == template:
                yield f"The edit of spec.{field}: it changes nothing in a copy, which is not of the legacy kind"


def _reverted(before: Object, after: Object) -> Iterator[tuple[str, Object]]:
    """Yield each edited field, with `after` as it would be without that edit."""
    for name in {**before, **after}:
        old = before.get(name, {})
        new = after.get(name, {})
        if isinstance(old, dict) and isinstance(new, dict):
            yield from ((f"{name}.{field}", {**after, name: inner}) for field, inner in _reverted(old, new))
        elif name not in before:
            yield name, {other: item for other, item in after.items() if other != name}
        elif old != new:
            yield name, {**after, name: old}
