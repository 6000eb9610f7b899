"""`triad history`: prints what a Job reads from the continuous backup."""

from __future__ import annotations

import base64
import shlex
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack
from itertools import batched

import msgspec

from common.sdk.cli import (
    HistoryFlags,
    Line,
    Object,
    Part,
    Styled,
    Transfer,
    format_size,
    note,
    say,
    show,
    table,
    write_data,
)
from etcd_operator.cli.history_sources import read_history
from etcd_operator.keys.history_format import (
    Deletion,
    Difference,
    HistoryQuery,
    LargeDeletions,
    Notice,
    Point,
    Record,
    Version,
    Write,
)
from etcd_operator.keys.selection import KeySelection, to_text

ROWS_PER_TABLE = 1000
"""A longer listing is printed in parts, so that it is never in memory."""


def show_history(transfer: Transfer, flags: HistoryFlags) -> None:
    """Print the changes of the selected keys, their state at a point, or the difference between two."""
    query = HistoryQuery(
        view=flags.view,
        keys=KeySelection.parse(flags.prefixes, flags.keys),
        since=flags.since,
        until=flags.until,
        limit=flags.limit,
        values=flags.values,
    )
    with ExitStack() as files:
        records = read_history(transfer, query, files)
        if transfer.output:
            write_data(_as_data(query, records), transfer.output)
        else:
            _print(transfer, query, records)


def _print(transfer: Transfer, query: HistoryQuery, records: Iterable[Record]) -> None:
    closing: list[Record] = []
    count = 0
    for rows in batched(_rows(records, closing), ROWS_PER_TABLE):  # noqa: B911
        lines = table(_header(query), (_cells(row, query) for row in rows))
        show(lines[1:] if count else lines)
        count += len(rows)
    note(_describe_range(query, [record for record in closing if isinstance(record, Point)], count))
    for record in closing:
        if isinstance(record, Notice):
            note(f"{record.message}.")
        elif isinstance(record, LargeDeletions) and record.deletions:
            show(_deletion_table(record.deletions))
            say(f"To undo the largest: {_undo_command(transfer, query.keys, record.deletions)}")


def _rows(records: Iterable[Record], others: list[Record]) -> Iterator[Write | Deletion | Difference]:
    for record in records:
        if isinstance(record, Write | Deletion | Difference):
            yield record
        else:
            others.append(record)


def _describe_range(query: HistoryQuery, points: Sequence[Point], rows: int) -> str:
    """The backup may start later than the range that was asked for, or end earlier."""
    if not points:
        return (
            "The backup has no revision in this range. `triad backups` shows its windows, and --since sets the start."
        )
    ends = " to ".join(f"revision {point.revision} ({point.time})" for point in points)
    nothing = "" if rows else " No selected key existed then." if query.view == "keys" else " No selected key changed."
    return f"Read {ends}.{nothing}"


def _header(query: HistoryQuery) -> list[str]:
    if query.view == "diff":
        return ["CHANGE", "SIZE", "KEY", *(("BEFORE", "AFTER") if query.values else ())]
    first = ("REVISION", "TIME", "OPERATION") if query.view == "changes" else ("REVISION",)
    return [*first, "SIZE", "KEY", *(("VALUE",) if query.values else ())]


def _cells(row: Write | Deletion | Difference, query: HistoryQuery) -> list[Part]:
    cells: list[Part]
    if isinstance(row, Deletion):
        keys = Styled(f"{row.count} keys{_with_prefix(row.prefix)}", "bold red")
        cells = [str(row.revision), row.time, Styled("Delete", "bold red"), "-", keys, ""]
    elif isinstance(row, Write):
        cells = [str(row.revision), row.time, _operation(row), _size(row.put), to_text(row.key), _value(row.put)]
    elif query.view == "keys":
        cells = [str(row.after and row.after.revision), _size(row.after), to_text(row.key), _value(row.after)]
    else:
        sizes = " to ".join(_size(version) for version in (row.before, row.after) if version is not None)
        cells = [_change(row), sizes, to_text(row.key), _value(row.before), _value(row.after)]
    return cells[: len(_header(query))]


def _operation(write: Write) -> str:
    return "Delete" if write.put is None else "Put"


def _change(difference: Difference) -> str:
    if difference.before is None:
        return "Added"
    return "Deleted" if difference.after is None else "Changed"


def _size(version: Version | None) -> str:
    return "-" if version is None else format_size(version.size)


def _value(version: Version | None) -> str:
    return "" if version is None else to_text(version.value or b"")


def _with_prefix(prefix: bytes) -> str:
    return f" with prefix {to_text(prefix)}" if prefix else ""


def _deletion_table(deletions: Sequence[Deletion]) -> list[Line]:
    rows: Iterable[list[Part]] = (
        [
            str(one.revision) if one.revision == one.last_revision else f"{one.revision}-{one.last_revision}",
            one.time,
            one.timeline,
            Styled(str(one.count), "bold red"),
            to_text(one.prefix),
        ]
        for one in deletions
    )
    return [[""], ["Large deletions:"], *table(("REVISION", "TIME", "TIMELINE", "KEYS", "PREFIX"), rows)]


def _undo_command(transfer: Transfer, selected: KeySelection, deletions: Sequence[Deletion]) -> str:
    deletion = max(reversed(deletions), key=lambda one: one.count)
    keys = KeySelection((deletion.prefix,)) if deletion.prefix.startswith(selected.prefixes) else selected
    flags = [f"--prefix {shlex.quote(to_text(prefix))}" if prefix else "--all-keys" for prefix in keys.prefixes]
    flags += (f"--key {shlex.quote(to_text(name))}" for name in keys.names)
    if transfer.flags.schedule:
        flags.append(f"--schedule {transfer.flags.schedule}")
    point = f"--to {deletion.revision - 1} --timeline {deletion.timeline}"
    more = " (with the same destination flags)" if transfer.flags.fields else ""
    return f"triad restore {transfer.subject.argument} {point} {' '.join(flags)}{more}"


def _as_data(query: HistoryQuery, records: Iterable[Record]) -> Object:
    others: list[Record] = []
    rows = [_row_data(row, query) for row in _rows(records, others)]
    data: Object = {"changes" if query.view == "changes" else "keys": rows}
    if query.view == "changes":
        deletions = (one for record in others if isinstance(record, LargeDeletions) for one in record.deletions)
        data["largeDeletions"] = list(map(_deletion_data, deletions))
    data["points"] = [msgspec.structs.asdict(record) for record in others if isinstance(record, Point)]
    return data | {"notices": [record.message for record in others if isinstance(record, Notice)]}


def _row_data(row: Write | Deletion | Difference, query: HistoryQuery) -> Object:
    if isinstance(row, Deletion):
        return {"operation": "Delete", **_deletion_data(row)}
    key = _exact("key", row.key)
    if isinstance(row, Write):
        where = {"timeline": row.timeline, "revision": row.revision, "time": row.time}
        return {"operation": _operation(row), **where, **key, **(_version_data(row.put) or {})}
    if query.view == "keys":
        return key | (_version_data(row.after) or {})
    return {"change": _change(row), **key, "before": _version_data(row.before), "after": _version_data(row.after)}


def _deletion_data(deletion: Deletion) -> Object:
    where = {"timeline": deletion.timeline, "revision": deletion.revision, "lastRevision": deletion.last_revision}
    return where | {"time": deletion.time, "count": deletion.count, **_exact("prefix", deletion.prefix)}


def _version_data(version: Version | None) -> Object | None:
    if version is None:
        return None
    data: Object = {"revision": version.revision, "size": version.size}
    if version.lease:
        data["lease"] = f"{version.lease:x}"  # as etcdctl takes it, and too large for the numbers of most JSON readers
    return data if version.value is None else data | _exact("value", version.value)


def _exact(name: str, data: bytes) -> Object:
    return {name: to_text(data), f"{name}Base64": base64.b64encode(data).decode()}
