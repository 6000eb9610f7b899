"""The page of labels and annotations."""

from collections.abc import Iterator

from common.keys import DECLARED
from common.keys.declaration import MetadataKey
from tests.reference.markdown import codes, table

CHECKS = """\
`triad plan` and the condition `AnnotationsValid` report an unknown or misspelled key, a key on a kind where it has no
effect, a label in place of an annotation or the reverse, and an invalid value. For monitors, rules and
AlertmanagerConfigs, only `triad plan` does. The condition `RulesSkipped` reports the names in `skip-rules`.

A running cluster stays managed. A new one is not created while its request for a restore has no effect, because it
would start empty."""
VALUES = """\
Put every value in quotes. A size is written as `200Gi`, and a time as `2026-01-31T12:00:00Z`. See also the formats of
[windows](../maintenance-windows.md) and of [labels and annotations](../labels.md)."""
COLUMNS = ("Key", "On", "Value", "Meaning")


def page() -> Iterator[str]:
    declared = [DECLARED[key] for key in sorted(DECLARED)]
    yield "# Labels and annotations"
    yield CHECKS
    yield "## What you set"
    yield VALUES
    yield table(
        (*COLUMNS, "Spec field in other kinds"), ((*_row(d), codes(d.fields)) for d in declared if d.set_by_user)
    )
    yield "## Labels that triad sets"
    yield table(COLUMNS, (_row(d) for d in declared if d.is_label and not d.set_by_user))
    yield "## Annotations that triad sets"
    yield "These hold the operators' state. Change one only when a message or this manual says so."
    yield table(COLUMNS, (_row(d) for d in declared if not d.is_label and not d.set_by_user))


def _row(declared: MetadataKey) -> tuple[str, ...]:
    value = codes(declared.value) if isinstance(declared.value, tuple) else declared.value
    return f"`{declared.key}`", ", ".join(declared.on), value, declared.doc
