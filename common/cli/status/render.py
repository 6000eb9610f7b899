"""The text form of the data of `status` and `why`. Pure."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from common.cli.features.values import seconds, value
from common.cli.status.overview import Data
from common.cli.status.rehearsals import copy_note
from common.cli.terminal import MIN_PROSE_WIDTH, Line, Part, Styled, plain, table
from common.cli.units import format_duration, format_size

CERTIFICATE_WARNING_SECONDS = 14 * 86400
_GOOD = ("Ready", "Succeeded", "Scheduled")
_TRANSIENT = ("Progressing", "Paused", "Hibernated", "Standby", "Stale", "Unknown", "Deleting", "Deleted")
_MEMBER_COLUMNS: dict[str, tuple[str, Callable[[Any], Part]]] = {
    "name": ("MEMBER", str),
    "role": ("ROLE", str),
    "pod": ("POD", lambda word: Styled(word, "" if word == "Ready" else "red")),
    "restarts": ("RESTARTS", str),
    "version": ("VERSION", str),
    "shards": ("SHARDS", str),
    "dataBytes": ("DATA", format_size),
    "volume": ("VOLUME", str),
    "diskPercent": ("DISK USED", "{}%".format),
    "node": ("NODE", str),
    "pending": ("PENDING", str),
}


def overview_lines(items: Sequence[Data], now: float, *, namespaces: bool, width: int | None = None) -> list[Line]:
    """Return a header and a row for each cluster. Messages are shortened to fit into `width`."""
    first_column = 0 if namespaces else 1
    drill_column = ("LAST DRILL",) if any("lastDrill" in item for item in items) else ()
    class_column = ("CLASS",) if any("class" in item for item in items) else ()
    columns = ("NAMESPACE", "NAME", "STATE", "READY", "VERSION", *class_column, "LAST BACKUP", *drill_column, "AGE")
    header = columns[first_column:]
    rows = [
        (
            item["namespace"],
            item["reference"],
            _state(item),
            f"{item['ready']}/{item['desired']}",
            item["version"] or "-",
            *([item.get("class", "-")] if class_column else []),
            _last_backup(item, now),
            *([_last_drill(item, now)] if drill_column else []),
            format_duration(now - seconds(item["created"])),
        )[first_column:]
        for item in items
    ]
    messages = [". ".join(filter(None, (copy_note(item), _headline(item)))) for item in items]
    optional = ("AGE", *class_column, "VERSION", "READY")
    if not any(messages):
        return table(header, rows, optional=optional, width=width)
    if width is not None:
        room = width - len(plain([*table(header, rows, width=sys.maxsize)[0], "|"]))
        room = room if room >= MIN_PROSE_WIDTH else max(MIN_PROSE_WIDTH, width - 2)  # on a line of its own
        messages = [text if len(text) <= room else text[: room - 3] + "..." for text in messages]
    with_messages = ((*row, message) for row, message in zip(rows, messages, strict=True))
    return table((*header, "MESSAGE"), with_messages, optional=optional, prose=True, width=width)


def detail_lines(data: Data, now: float) -> list[Line]:
    """Return the description of one cluster."""
    lines = [_title(data), *_rehearsal_lines(data), *table((), _summary_rows(data, now), indent="  ", prose=True)]
    members = data["members"]
    if columns := {key: column for key, column in _MEMBER_COLUMNS.items() if any(key in m for m in members)}:
        rows = ([cell(m[key]) if key in m else "-" for key, (_, cell) in columns.items()] for m in members)
        lines += [
            [],
            *table([title for title, _ in columns.values()], rows, optional=("NODE", "VOLUME", "RESTARTS", "VERSION")),
        ]
    if users := data.get("users"):
        cells = ((user["name"], user["namespace"], _state(user), user.get("reason", "-")) for user in users)
        lines += [[], *table(("USER", "NAMESPACE", "STATE", "REASON"), cells)]
    if configurations := data.get("configurations"):
        states = ((item["reference"], _state(item), item.get("reason", "-")) for item in configurations)
        lines += [[], *table(("CONFIGURATION", "STATE", "REASON"), states)]
    if data["operations"]:
        lines += [[], [Styled("Operations", "bold")], *map(_operation, data["operations"])]
    if data["blockers"]:
        lines += [[], [Styled("Blocked by", "bold")], *(_finding(finding, "red") for finding in data["blockers"])]
        lines.append([f"  For the cause and the remedy, run: triad why {_argument(data)}"])
    if data["warnings"]:
        lines += [[], [Styled("Warnings", "bold")], *(_finding(finding, "yellow") for finding in data["warnings"])]
    return lines


def why_lines(data: Data, now: float) -> list[Line]:
    """Return the explanation of what blocks a resource, and of the failed configuration objects of a cluster."""
    lines = _verdict_lines(data, now)
    for failed in data.get("configurations", ()):
        fields = {"Object": failed["reference"], "Remedy": f"Run `triad why {_argument(failed)}`."}
        lines += _section("Configuration failed with ", failed, fields)
    return lines


def _verdict_lines(data: Data, now: float) -> list[Line]:
    if not data["blockers"] and not data["causes"] and not data["warnings"]:
        state = "has " if data["state"] == "Succeeded" else "is "
        return [[f"{data['reference']} {state}", _state(data), ". Nothing blocks it."], *_rehearsal_lines(data)]
    lines: list[Line] = [_title(data), *_rehearsal_lines(data)]
    for blocker in data["blockers"]:
        fields = {"Since": _since(blocker, now), "Meaning": blocker.get("meaning"), "Remedy": _remedy(blocker, data)}
        lines += _section("Failed with " if data["state"] == "Failed" else "Blocked by ", blocker, fields)
    for cause in data["causes"]:
        lines += _section("Cause: ", cause, {"Objects": ", ".join(cause["objects"]), "Remedy": cause.get("remedy")})
    for warning in data["warnings"]:
        lines += _section("Warning: ", warning, {"Remedy": warning.get("remedy")})
    return lines


def omissions(data: Data) -> list[str]:
    """Return what could not be read."""
    messages = [f"You may not list {', '.join(data['forbidden'])}, so this is incomplete."] if data["forbidden"] else []
    if problem := data.get("liveDataProblem"):
        messages.append(f"Data that only the pods know, such as disk use, is missing: {problem}")
    return messages


def _state(data: Data) -> Styled:
    name = data["state"]
    return Styled(name, "green" if name in _GOOD else "yellow" if name in _TRANSIENT else "red")


def _title(data: Data) -> Line:
    place = f" in namespace {data['namespace']}" if data["namespace"] else ""
    return [Styled(data["reference"], "bold"), f"{place}: ", _state(data)]


def _rehearsal_lines(data: Data) -> Iterator[Line]:
    if note := copy_note(data):
        yield ["  ", Styled(note, "yellow")]
    for text in data.get("unchecked", ()):
        yield ["  ", Styled("Not checked: ", "yellow"), text]


def _headline(item: Data) -> str:
    if item["blockers"]:
        return ": ".join(filter(None, (item["blockers"][0]["reason"], item["blockers"][0]["message"])))
    notable = ", ".join(warning["reason"] for warning in item["warnings"] if not warning["advisory"])
    return f"Warning: {notable}" if notable else ""


def _finding(finding: Data, style: str) -> Line:
    return ["  ", Styled(finding["reason"], style), f": {finding['message']}" if finding["message"] else ""]


def _operation(operation: Data) -> Line:
    state = value(operation, str, "state")
    label = Styled(f"{state}: " if state else "", "yellow" if state == "Waiting" else "")
    return ["  ", label, value(operation, str, "message")]


def _ago(timestamp: str, now: float) -> str:
    return f"{format_duration(now - seconds(timestamp))} ago"


def _when(timestamp: str, now: float) -> str:
    if not seconds(timestamp):
        return timestamp
    relative = (
        _ago(timestamp, now) if seconds(timestamp) <= now + 1 else f"in {format_duration(seconds(timestamp) - now)}"
    )
    return f"{relative} ({time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(seconds(timestamp)))})"


def _last_backup(item: Data, now: float) -> str:
    if "lastBackup" not in item:
        return "-"
    point = item.get("recoveryPoint") or {"time": item["lastBackup"]}
    if "lagSeconds" in point:
        return f"{format_duration(point['lagSeconds']) if point['lagSeconds'] else '<10s'} behind"
    return _ago(point["time"], now) if point["time"] else "none"


def _last_drill(item: Data, now: float) -> Part:
    if "lastDrill" not in item:
        return "-"
    result, style = _drill_result(item["lastDrill"])
    return Styled(f"{result} {_ago(value(item['lastDrill'], str, 'time'), now)}", style)


def _drill_result(drill: Data) -> tuple[str, str]:
    """Return the word and its style."""
    if not drill.get("succeeded"):
        return "failed", "red"
    return ("incomplete", "yellow") if drill.get("unchecked") else ("passed", "")


def _summary_rows(data: Data, now: float) -> Iterator[tuple[str, Part]]:
    yield "Ready:", f"{data['ready']} of {data['desired']}"
    yield "Version:", " -> ".join(filter(None, (data["version"], data.get("targetVersion")))) or "unknown"
    if "class" in data:
        yield "Class:", ", revision ".join(filter(None, (data["class"], data["classRevision"])))
    yield "Created:", _when(data["created"], now)
    for key in ("leader", "master", "health"):
        if key in data:
            yield f"{key.capitalize()}:", data[key]
    if "alarms" in data:
        yield "Alarms:", Styled(", ".join(data["alarms"]), "red")
    if "shards" in data:
        yield "Shards:", ", ".join(f"{count} {name}" for name, count in data["shards"].items() if count) or "none"
    if expiry := data.get("certificatesExpire"):
        left = seconds(expiry) - now
        text = f"{'expire' if left > 0 else 'expired'} {_when(expiry, now)}"
        yield "Certificates:", Styled(text, "red" if left < CERTIFICATE_WARNING_SECONDS else "")
    yield from _backup_rows(data, now)


def _backup_rows(data: Data, now: float) -> Iterator[tuple[str, Part]]:
    if "lastBackup" in data:
        point = data.get("recoveryPoint", {})
        snapshot = _when(data["lastBackup"] or "none", now)
        if "lagSeconds" in point:
            yield "Last backup:", f"continuous, {_last_backup(data, now)}"
        elif point:
            yield "Last backup:", f"continuous, until {_when(point['time'], now)}"
        yield "Last snapshot:" if point else "Last backup:", snapshot
    for backup in data.get("continuousBackup", ()):
        yield "Recoverable:", _window(backup)
        if gap := value(backup, dict, "lastGap"):
            yield "Last gap:", f"{_when(value(gap, str, 'time'), now)}: {value(gap, str, 'message')}"
    if standby := data.get("standby"):
        lag = f", {value(standby, int, 'lagSeconds')} s behind the backup" if "lagSeconds" in standby else ""
        yield (
            "Standby:",
            f"revision {value(standby, int, 'revision')} of {_when(value(standby, str, 'time'), now)}{lag}",
        )
    if drill := data.get("lastDrill"):
        result, style = _drill_result(drill)
        yield "Last drill:", Styled(f"{result} {_when(value(drill, str, 'time'), now)}", style)
        if unchecked := value(drill, str, "unchecked"):
            yield "Not compared:", unchecked
    for restore in data.get("restores", ()):
        yield "Restore:", ", ".join(restore.values())
    for rehearsal in data.get("rehearsals", ()):
        yield "Rehearsal:", ", ".join(rehearsal.values())


def _window(backup: Data) -> str:
    schedule = f"schedule {value(backup, str, 'schedule')}"
    if not value(backup, int, "lastRevision"):
        return f"nothing yet ({schedule})"
    first, last = (
        f"{value(backup, int, f'{end}Revision')} ({value(backup, str, f'{end}Time')})" for end in ("first", "last")
    )
    behind = value(backup, int, "lagSeconds")
    lag = (
        "not reporting"
        if "lagSeconds" not in backup
        else f"{format_duration(behind)} behind"
        if behind
        else "up to date"
    )
    return f"revisions {first} to {last}; {lag}; {schedule}, timeline {value(backup, str, 'timeline')}"


def _section(label: str, finding: Data, fields: dict[str, str | None]) -> list[Line]:
    rows = [(f"{name}:", text) for name, text in {"Message": finding.get("message"), **fields}.items() if text]
    return [[], [label, Styled(finding["reason"], "bold")], *table((), rows, indent="  ", prose=True)]


def _since(blocker: Data, now: float) -> str:
    if "editTime" in blocker:
        return f"The resource was last edited {_when(blocker['editTime'], now)}."
    if "lastTransitionTime" not in blocker:
        return ""
    began = blocker["lastTransitionTime"]
    text = f"{blocker['condition']} became {blocker['status']} {_when(began, now)}"
    if "reasonReportedTime" not in blocker:
        return f"{text}, possibly for another reason."
    if seconds(blocker["reasonReportedTime"]) - seconds(began) < 2:  # the condition has whole seconds
        return f"{text}."
    return f"{text}. This reason was reported {_when(blocker['reasonReportedTime'], now)}."


def _argument(data: Data) -> str:
    return f"-n {data['namespace']} {data['reference']}"


def _remedy(blocker: Data, data: Data) -> str:
    if "remedy" in blocker or "meaning" not in blocker:
        return value(blocker, str, "remedy")
    if data["causes"]:
        return "If it lasts, fix the cause below."
    return "Wait. The operator continues by itself when it can." if data["state"] == "Progressing" else ""
