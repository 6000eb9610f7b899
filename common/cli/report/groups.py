"""Sorts the clusters of a report into groups by their namespace, their class or a label. Pure."""

from collections import defaultdict

from msgspec.structs import replace

from common.cli.report.entries import Entry, Group, Report, totals

LABEL_PREFIX = "label="


def grouped(report: Report, group_by: str) -> Report:
    """Group by `namespace`, `class` or `label=KEY`. The group with the worst cluster comes first."""
    members: dict[str, list[Entry]] = defaultdict(list)
    for entry in report.clusters:
        name = _group_name(entry, group_by)
        members[name].append(replace(entry, group=name))
    return replace(
        report,
        clusters=[entry for entries in members.values() for entry in entries],
        group_by=group_by,
        groups=[Group(name, totals(entries)) for name, entries in members.items()],
    )


def _group_name(entry: Entry, group_by: str) -> str:
    if group_by.startswith(LABEL_PREFIX):
        return entry.labels.get(group_by.removeprefix(LABEL_PREFIX), "")
    return entry.namespace if group_by == "namespace" else entry.class_name
