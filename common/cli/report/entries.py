"""The contents of the report, which are also its JSON, and their order. Pure."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable
from typing import Literal, get_args

from msgspec import Struct, field
from msgspec.structs import asdict, replace

from common.cli.backup.gone import Gone
from common.cli.features.cluster import Cluster
from common.cli.features.values import value
from common.cli.report.objectives import stated_objectives
from common.cli.status.liveness import OPERATOR_DOWN, OperatorState
from common.cli.status.state import cluster_state
from common.features.recoverability.assessment import WITHOUT_OWN_DATA, Assessment, assess
from common.features.recoverability.evidence import Evidence
from common.features.recoverability.objectives import NOT_VERIFIED, Verdict, judge, needs_backup
from common.resources.class_record import stored_record

Result = Literal["Unprotected", "Missed", "Unknown", "Warning", "BackedUp", "Met", "NotApplicable"]
RESULTS: tuple[Result, ...] = get_args(Result)
"""Worst first."""
_OUTDATED_STATES = ("Stale", "Unknown", "Deleting")


class Entry(Assessment, frozen=True, kw_only=True):
    """One cluster."""

    namespace: str
    name: str
    kind: str
    reference: str
    labels: dict[str, str]
    class_name: str = field(name="class")
    group: str | None = None
    """Its group, if the report has groups. It is empty for a cluster without the class or the label."""
    state: str
    """As in `triad status`."""
    result: Result
    objectives: list[Verdict]
    needs_backup: bool
    passes: bool
    """False if it makes the command fail."""


class Group(Struct, frozen=True):
    """The clusters with the same namespace, class or value of a label."""

    name: str
    totals: dict[str, int]


class Report(Struct, rename="camel", frozen=True, kw_only=True):
    """The selected clusters of a namespace, or of all namespaces."""

    time: str
    namespace: str | None
    selector: str = ""
    class_name: str | None = field(default=None, name="class")
    group_by: str = ""
    groups: list[Group] = []
    clusters: list[Entry]
    gone_histories: list[Gone] = []
    """The backups of deleted clusters that the classes have found. They never make the command fail."""
    unlisted_kinds: list[str]
    """The user may not list these, so their clusters are missing."""
    not_checked: list[str]

    @property
    def passes(self) -> bool:
        """Whether every objective is confirmed, and every cluster that needs a backup is known to have one."""
        return all(entry.passes for entry in self.clusters)


def build_entry(cluster: Cluster, evidence: Evidence, operator: OperatorState, now: float) -> Entry:
    """Assess a cluster. While its operator is down, no objective is met, because a failure would go unreported."""
    state = cluster_state(cluster)
    is_outdated = state.name in _OUTDATED_STATES
    assessment = assess(evidence, now, is_current=operator == "Running" and not is_outdated)
    objectives = stated_objectives(cluster)
    verdicts = judge(objectives, evidence, assessment, now)
    notes = [str(state)] if is_outdated else []
    if operator == "Down":
        notes.append(OPERATOR_DOWN)
        verdicts = [_unconfirmed(verdict) for verdict in verdicts]
    assessment = replace(assessment, problems=(*notes, *assessment.problems))
    result = _result(assessment, verdicts, operator)
    if not (needs_backup(objectives) or evidence.schedules):
        result = "NotApplicable"
        assessment = replace(assessment, problems=())
    # A legacy kind can neither report its schedules nor declare that it needs none.
    is_legacy = cluster.kind != cluster.application.clusters[0] and assessment.protection == "Unknown"
    lacks_backup = needs_backup(objectives) and result in ("Unprotected", "Unknown") and not is_legacy
    return Entry(
        namespace=cluster.namespace,
        name=cluster.name,
        kind=cluster.kind.key,
        reference=str(cluster),
        labels=value(cluster.object, dict, "metadata", "labels"),
        class_name=class_of(cluster),
        state=state.name,
        result=result,
        objectives=verdicts,
        needs_backup=needs_backup(objectives),
        passes=not lacks_backup and all(verdict.result == "Met" for verdict in verdicts),
        **asdict(assessment),
    )


def class_of(cluster: Cluster) -> str:
    """Return the name of the class that is in effect, or an empty string."""
    record = stored_record(cluster.status)
    return "" if record is None else record.name


def _unconfirmed(verdict: Verdict) -> Verdict:
    if verdict.result != "Met":
        return verdict
    return replace(verdict, result="Unknown", reason=NOT_VERIFIED, message="The operator is down")


def _result(assessment: Assessment, verdicts: Iterable[Verdict], operator: OperatorState) -> Result:
    results = {verdict.result for verdict in verdicts}
    if assessment.protection in WITHOUT_OWN_DATA:
        return "NotApplicable"
    if assessment.protection in ("None", "Pending"):
        return "Unprotected"
    if "Missed" in results:
        return "Missed"
    if "Unknown" in results or assessment.protection == "Unknown" or assessment.doubt or operator == "Down":
        return "Unknown"
    if assessment.problems:
        return "Warning"
    return "Met" if results else "BackedUp"


def totals(entries: Iterable[Entry]) -> dict[str, int]:
    """Count the clusters of each result that occurs, worst first."""
    counts = Counter(entry.result for entry in entries)
    return {result: counts[result] for result in RESULTS if counts[result]}


def worst_first(entries: Iterable[Entry]) -> list[Entry]:
    """Order by result, and then by what a loss would cost."""

    def rank(entry: Entry) -> tuple[int, float]:
        loss = math.inf if entry.loss is None or entry.loss.omitted else entry.loss.seconds
        return RESULTS.index(entry.result), -loss

    return sorted(entries, key=rank)
