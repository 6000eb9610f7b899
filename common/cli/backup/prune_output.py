"""Prints the verdicts of `triad backups prune`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence

from common.cli import terminal, units
from common.cli.api import Object
from common.cli.features.backup import Place, destination_fields
from common.cli.terminal import Line, Part, Styled
from common.features.backups.pruning.rules import PrunePlan, Verdict
from common.features.backups.pruning.survey import Item
from common.text import timestamp

MAX_KEPT_ROWS = 3
"""More items that stay for one reason share a row. Each item that is deleted has its own."""


def print_plan(place: Place, plan: PrunePlan, output: str | None, *, done: bool = False, stderr: bool = False) -> None:
    """Print what would be deleted, or with `done` what was."""
    if output:
        data = {
            "destination": destination_fields(place.destination),
            "preview": not done,
            "items": list(map(_data, plan.verdicts)),
            "sharedBytes": plan.shared_bytes,
        }
        terminal.write_data(data, output)
    else:
        terminal.show(_lines(plan, Styled("Deleted" if done else "Delete", "red")), stderr=stderr)


def _data(verdict: Verdict) -> Object:
    item = verdict.item
    return {
        "branch": verdict.branch,
        "kind": item.kind,
        "key": item.key,
        "size": item.size,
        "action": "Delete" if verdict.delete else "Keep",
        "reason": verdict.reason,
    }


def _lines(plan: PrunePlan, delete: Part) -> Iterator[Line]:
    branches: dict[str, list[Verdict]] = defaultdict(list)
    for verdict in plan.verdicts:
        branches[verdict.branch].append(verdict)
    for branch, verdicts in branches.items():
        yield [Styled(_heading(branch, verdicts), "bold")]
        yield from _groups(verdicts, delete)
    if plan.shared_bytes:
        yield [Styled("Shared files", "bold")]
        yield ["  ", delete, f": No remaining snapshot needs {units.format_size(plan.shared_bytes)} of them."]


def _heading(branch: str, verdicts: Sequence[Verdict]) -> str:
    if not branch:
        return "Without an owner"
    owner = next((str(verdict.item.owner) for verdict in verdicts if verdict.item.owner.name), "")
    written = max(verdict.item.written for verdict in verdicts)
    details = ", ".join(filter(None, (owner, f"last written at {timestamp(written)}" if written else "")))
    return f"Branch {branch} ({details})" if details else f"Branch {branch}"


def _groups(verdicts: Sequence[Verdict], delete: Part) -> Iterator[Line]:
    groups: dict[tuple[bool, str], list[Item]] = defaultdict(list)
    for verdict in verdicts:
        groups[verdict.delete, verdict.reason].append(verdict.item)
    for (is_deleted, reason), items in groups.items():
        yield ["  ", delete if is_deleted else "Keep", f": {reason}."]
        if is_deleted or len(items) <= MAX_KEPT_ROWS:
            rows = [[_name(item), units.format_size(item.size)] for item in items]
        else:
            rows = [[f"{len(items)} backups", units.format_size(sum(item.size for item in items))]]
        yield from terminal.table((), rows, "    ")


def _name(item: Item) -> str:
    return item.key if item.kind == "snapshot" else f"{item.kind} {item.key or '/'}"
