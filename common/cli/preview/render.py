"""The text output of `triad plan`. Pure."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from common.cli.preview.alike import group_alike
from common.cli.preview.diff import Change
from common.cli.preview.effective_spec import EffectiveSpec
from common.cli.preview.result import Preview, Report, gates_of, summary
from common.cli.terminal import Line, Styled
from common.engine.forecast.result import Forecast
from common.text import format_names

MAX_CHANGES = 20
MAX_VALUE_LENGTH = 100
MAX_UNRELATED_KINDS = 8
MAX_ALIKE = 20
LABEL_WIDTH = 10

_ACTIONS = {
    "create": Styled("will be created", "green"),
    "update": Styled("will be updated", "yellow"),
    "delete": Styled("will be deleted, because its manifest was removed", "red"),
    "affected": Styled("is affected by other objects", "yellow"),
    "unchanged": Styled("is unchanged", ""),
    "rejected": Styled("is rejected", "bold red"),
    "unknown": Styled("cannot be read", "bold red"),
}
_COUNTS = {
    "create": "{} to create",
    "update": "{} to update",
    "delete": "{} to delete",
    "affected": "{} affected",
    "blocked": "{} blocked",
    "rejected": "{} rejected",
    "unchanged": "{} unchanged",
}
_EFFECTS = {
    "restarts": "{} pod{} restarted",
    "resizes": "{} pod{} resized in place",
    "added": "{} pod{} added",
    "removed": "{} pod{} removed",
    "volumeDeletions": "{} PVC{} deleted",
    "errors": "{} error{}",
    "warnings": "{} warning{}",
}


def plan_lines(report: Report) -> Iterator[Line]:
    """Yield a paragraph for each object that there is something to say about, and a summary."""
    for group in group_alike(filter(is_notable, report.previews), preview_lines):
        yield from group_lines(group)
        yield []
    if report.coverage.unchecked:
        yield from unchecked_lines(report)
        yield []
    if report.coverage.unrelated:
        yield [unrelated_text(report)]
    yield [Styled("Plan: ", "bold"), summary_text(report)]


def unchecked_lines(report: Report) -> Iterator[Line]:
    """Yield each reason for not checking something, with its places. Those that fail a gate come first."""
    places = defaultdict(list)
    for unchecked in sorted(report.coverage.unchecked, key=lambda found: not gates_of(found, report.gates)):
        places[unchecked.message].append(unchecked.place)
    for message, found in places.items():
        yield [Styled("Not checked: ", "bold yellow"), f"{message}."]
        yield from ([f"  {place}"] for place in found)


def unrelated_text(report: Report) -> str:
    """Return the count of what does not concern the operators, or "" if there is nothing."""
    counts = list(report.coverage.unrelated.items())
    texts = [f"{kind} ({count})" for kind, count in counts[:MAX_UNRELATED_KINDS]]
    if others := sum(count for _, count in counts[MAX_UNRELATED_KINDS:]):
        texts.append(f"other kinds ({others})")
    return f"Unrelated: {', '.join(texts)}." if texts else ""


def is_notable(preview: Preview) -> bool:
    """Whether there is something to say about an object."""
    return preview.action != "unchanged" or bool(preview.findings) or preview.forecast != Forecast()


def group_lines(group: Sequence[Preview]) -> Iterator[Line]:
    """Yield the paragraph of the first of several objects that are alike, and name the others."""
    first, *others = group
    yield from preview_lines(first)
    if names := [f"{other.namespace}/{other.name}" for other in others]:
        listed = format_names(names, MAX_ALIKE) + ("; -o yaml lists them all" if len(names) > MAX_ALIKE else "")
        yield from _section("Alike", "bold", [f"{len(names)} more: {listed}"])


def preview_lines(preview: Preview) -> Iterator[Line]:
    """Yield the paragraph of one object."""
    by = f" by the {preview.rejection.by}" if preview.rejection else ""
    yield [Styled(str(preview), "bold"), " ", _ACTIONS[preview.action], by]
    yield from map(_change, preview.changes[:MAX_CHANGES])
    if (more := len(preview.changes) - MAX_CHANGES) > 0:
        yield [f"  and {more} more fields; -o yaml lists them all"]
    if preview.effective_spec is not None and preview.action != "affected":
        yield from _section("Class", "", _effective_values(preview.effective_spec))
    findings = (*([preview.rejection.finding] if preview.rejection else ()), *preview.findings)
    yield from _section("Error", "bold red", (str(finding) for finding in findings if finding.error))
    yield from forecast_lines(preview.forecast)
    yield from _section("Warning", "yellow", (str(finding) for finding in findings if not finding.error))


def _effective_values(spec: EffectiveSpec) -> Iterator[str]:
    yield f"{spec.class_name}, revision {spec.revision}" if spec.revision else spec.class_name
    yield from (f"{one.field}: {_value(one.value)} (from the {one.source})" for one in spec.values[:MAX_CHANGES])
    if (more := len(spec.values) - MAX_CHANGES) > 0:
        yield f"and {more} more fields; -o yaml lists them all"


def forecast_lines(forecast: Forecast) -> Iterator[Line]:
    """Yield the effects of an edit, indented."""
    losses = [(loss.replicated, f"{loss.kind} {loss.name}: {loss.why}") for loss in forecast.data_loss]
    blocked = forecast.blocked
    yield from _section("Restart", "yellow", _restarts(forecast))
    resized = ", ".join(resize.pod for resize in forecast.resizes)
    yield from _section("Resize", "green", [f"{resized}: in place"] if resized else [])
    yield from _section("Add", "green", filter(None, [", ".join(forecast.added)]))
    yield from _section("Remove", "yellow", filter(None, [", ".join(forecast.removed)]))
    yield from _section("Delete", "yellow", (text for replicated, text in losses if replicated))
    yield from _section("Data loss", "bold red", (text for replicated, text in losses if not replicated))
    waits = [f"{status.message}." for status in forecast.waits]
    if forecast.deferred_until:
        waits.insert(
            0, f"for the maintenance window at {forecast.deferred_until}. To start earlier, run `triad maintain`."
        )
    yield from _section("Waits", "yellow", waits)
    yield from _section("Blocked", "bold red", [f"{blocked.code}: {blocked.message}"] if blocked else [])
    yield from _section("Unknown", "bold red", forecast.unknown)
    yield from _section("Note", "", forecast.messages)


def _restarts(forecast: Forecast) -> Iterator[str]:
    """Yield a numbered line for each wave. A reason is not repeated."""
    previous = ""
    for wave, restarts in groupby(sorted(forecast.restarts, key=lambda r: r.wave), key=lambda r: r.wave):
        together = list(restarts)
        why = "; ".join(dict.fromkeys(restart.why for restart in together))
        yield f"{wave}. {', '.join(restart.pod for restart in together)}" + (f": {why}" if why != previous else "")
        previous = why


def _section(label: str, style: str, texts: Iterable[str]) -> Iterator[Line]:
    for index, text in enumerate(texts):
        yield ["  ", Styled(f"{'' if index else label:<{LABEL_WIDTH}}", style), " ", text]


def _change(change: Change) -> Line:
    if change.before is None:
        return [Styled(f"  + {change.field}: {_value(change.after)}", "green")]
    if change.after is None:
        return [Styled(f"  - {change.field}: {_value(change.before)}", "red")]
    return [Styled(f"  ~ {change.field}: {_value(change.before)} -> {_value(change.after)}", "yellow")]


def _value(value: object) -> str:
    text = value if isinstance(value, str) and value else json.dumps(value, ensure_ascii=False)
    return text if len(text) <= MAX_VALUE_LENGTH else f"{text[: MAX_VALUE_LENGTH - 3]}..."


def summary_text(report: Report) -> str:
    """Return the counts as a sentence."""
    counts = summary(report.previews)
    objects = ", ".join(text.format(counts[name]) for name, text in _COUNTS.items() if counts[name])
    effects = []
    for name, text in _EFFECTS.items():
        if count := counts[name]:
            effects.append(text.format(count, "s" if count > 1 else ""))
    if counts["dataLoss"]:
        effects.append("data is lost")
    if counts["unknown"]:
        effects.append("some effects are not known")
    text = "; ".join(filter(None, (objects, ", ".join(effects)))) or "nothing to preview"
    return f"{text}; {len(report.coverage.unchecked)} not checked." if report.coverage.unchecked else f"{text}."
