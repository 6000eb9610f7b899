"""The figures of the report as the table and the page word them. Pure."""

from __future__ import annotations

import math
from itertools import groupby
from typing import NamedTuple

from common.cli.features.values import seconds
from common.cli.report.entries import RESULTS, Entry, Group, Report, totals
from common.cli.report.groups import LABEL_PREFIX
from common.cli.units import format_duration, format_size
from common.features.backups.api import TimeSpan
from common.features.recoverability.assessment import NO_SCHEDULE
from common.features.recoverability.evidence import Proof

RESULT_LABELS = {result: result for result in RESULTS} | {"NotApplicable": "n/a"}
_UNITS = (("d", 86400), ("h", 3600), ("m", 60))


class Figures(NamedTuple):
    """The answers for one cluster, each in a few characters."""

    loss: str
    back_to: str
    read: str
    proven: str
    restore_time: str
    size: str
    second_copy: str
    encryption: str


class Section(NamedTuple):
    """The clusters below one heading."""

    title: str
    totals: dict[str, int]
    clusters: list[Entry]


def figures(entry: Entry, now: float) -> Figures:
    """Word the answers. A dash means that the question does not apply."""
    if entry.result == "NotApplicable":
        return Figures(*"-" * len(Figures._fields))
    is_unknown = entry.protection == "Unknown"
    absent = "unknown" if is_unknown else "-"
    proof = entry.proof
    copy = entry.second_copy
    return Figures(
        loss=_loss(entry),
        back_to=ago(entry.oldest_time, now) if entry.oldest_time else absent,
        read=ago(entry.read_time, now) if entry.read_time else absent,
        proven=_proven(entry, now),
        restore_time=absent if proof is None else _restore_time(proof),
        size=format_size(entry.size_bytes) if entry.size_bytes else absent,
        second_copy=ago(copy.newest_time, now) if copy else absent if is_unknown or not entry.loss else "none",
        encryption=entry.encryption.lower() if entry.encryption else "unknown" if entry.loss else absent,
    )


def _loss(entry: Entry) -> str:
    if entry.loss is None:
        return "unknown" if entry.protection == "Unknown" else "everything"
    text = _duration(entry.loss.seconds)
    if entry.loss.omitted:
        return f"{text} + omitted"
    return f"up to {text}" if entry.loss.source == "ContinuousBackup" or entry.loss.may_be_less else text


def _proven(entry: Entry, now: float) -> str:
    if entry.failed_drill:
        return "failed"
    if entry.proof is None:
        return "unknown" if entry.protection == "Unknown" else "never"
    return ago(entry.proof.time, now) + (", partly" if entry.proof.unchecked else "")


def _restore_time(proof: Proof) -> str:
    if proof.recovery_seconds is None:
        is_lower_bound = proof.method == "Drill" and proof.duration_seconds is not None
        return f"over {_duration(proof.duration_seconds)}" if is_lower_bound else "unknown"
    if proof.method == "Rehearsal" and proof.recovery_seconds == proof.duration_seconds:
        return _duration(proof.recovery_seconds)
    return f"about {_duration(proof.recovery_seconds)}"


def _duration(length: int | None) -> str:
    """Round up, so that a figure which is over its limit does not look equal to it."""
    if length is None:
        return "unknown"
    unit, size = next(((unit, size) for unit, size in _UNITS if length > 4 * size), ("s", 1))
    return f"{math.ceil(length / size)}{unit}"


def ago(time: str, now: float) -> str:
    """Return the age of a timestamp, such as `3d ago`."""
    return f"{format_duration(now - seconds(time))} ago"


def gaps(entry: Entry) -> list[TimeSpan]:
    """Return the gaps of all shards, oldest first."""
    return sorted({gap for timeline in entry.timelines for gap in timeline.gaps})


def findings(entry: Entry) -> list[str]:
    """Return the objectives that are not met, and then the problems."""
    unmet = [str(verdict) for verdict in entry.objectives if verdict.result != "Met"]
    doubts = dict.fromkeys((entry.doubt, entry.failed_drill))
    found = [*unmet, *(doubt for doubt in doubts if not any(doubt in text for text in unmet)), *entry.problems]
    if entry.needs_backup and NO_SCHEDULE in entry.problems:
        found.append("Add a schedule, or declare that it needs no backup with the objective `maxDataLoss: unlimited`")
    return list(filter(None, found))


def sections(report: Report) -> list[Section]:
    """Return a section for each group. A report without groups has one without a title."""
    if not report.groups:
        return [Section("", totals(report.clusters), report.clusters)]
    members = {name: list(entries) for name, entries in groupby(report.clusters, key=lambda entry: entry.group)}
    return [Section(_title(group, report.group_by), group.totals, members[group.name]) for group in report.groups]


def _title(group: Group, group_by: str) -> str:
    if group_by.startswith(LABEL_PREFIX):
        key = group_by.removeprefix(LABEL_PREFIX)
        return f"Label {key}={group.name}" if group.name else f"No label {key}"
    return f"{group_by.title()} {group.name}" if group.name else f"No {group_by}"


def selection(report: Report) -> str:
    """Say which clusters the report is about."""
    parts = [f"Namespace {report.namespace}" if report.namespace else "All namespaces"]
    if report.selector:
        parts.append(f"labels {report.selector}")
    if report.class_name is not None:
        parts.append(f"class {report.class_name}" if report.class_name else "no class")
    return ", ".join(parts)


def omissions(report: Report) -> list[str]:
    """Return what the report could not read."""
    unlisted = [f"The clusters of kind {kind} are missing: you may not list them" for kind in report.unlisted_kinds]
    return [*unlisted, *(f"Not checked: {text}" for text in report.not_checked)]
