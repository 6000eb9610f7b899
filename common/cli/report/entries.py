"""The contents of the report, which are also its JSON, and their order. Pure."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import TYPE_CHECKING, Literal, get_args

from msgspec import Struct
from msgspec.structs import asdict, replace

from common.cli.features.cluster import Cluster
from common.cli.report.objectives import stated_objectives
from common.cli.status.state import cluster_state
from common.features.recoverability.assessment import WITHOUT_OWN_DATA, Assessment, assess
from common.features.recoverability.evidence import Evidence
from common.features.recoverability.objectives import NOT_VERIFIED, Verdict, judge

if TYPE_CHECKING:
    from common.cli.report.freshness import OperatorState

Result = Literal["Unprotected", "Missed", "Unknown", "Warning", "BackedUp", "Met", "NotApplicable"]
RESULTS: tuple[Result, ...] = get_args(Result)
"""Worst first."""
OPERATOR_DOWN = "No running operator watches the cluster, so its status may be out of date"
_OUTDATED_STATES = ("Stale", "Unknown", "Deleting")


class Entry(Assessment, frozen=True, kw_only=True):
    """One cluster."""

    namespace: str
    name: str
    kind: str
    reference: str
    state: str
    """As in `triad status`."""
    result: Result
    objectives: list[Verdict]


class Report(Struct, rename="camel", frozen=True, kw_only=True):
    """All clusters of a namespace, or of all namespaces."""

    time: str
    namespace: str | None
    clusters: list[Entry]
    unlisted_kinds: list[str]
    """The user may not list these, so their clusters are missing."""
    not_checked: list[str]

    @property
    def meets_objectives(self) -> bool:
        """Whether every objective is confirmed."""
        return all(verdict.result == "Met" for entry in self.clusters for verdict in entry.objectives)


def build_entry(cluster: Cluster, evidence: Evidence, operator: OperatorState, now: float) -> Entry:
    """Assess a cluster. While its operator is down, no objective is met, because a failure would go unreported."""
    state = cluster_state(cluster)
    is_outdated = state.name in _OUTDATED_STATES
    assessment = assess(evidence, now, is_current=operator == "Running" and not is_outdated)
    verdicts = judge(stated_objectives(cluster), evidence, assessment, now)
    notes = [str(state)] if is_outdated else []
    if operator == "Down":
        notes.append(OPERATOR_DOWN)
        verdicts = [_unconfirmed(verdict) for verdict in verdicts]
    assessment = replace(assessment, problems=(*notes, *assessment.problems))
    return Entry(
        namespace=cluster.namespace,
        name=cluster.name,
        kind=cluster.kind.key,
        reference=str(cluster),
        state=state.name,
        result=_result(assessment, verdicts, operator),
        objectives=verdicts,
        **asdict(assessment),
    )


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
    if "Unknown" in results or assessment.protection == "Unknown" or operator == "Down":
        return "Unknown"
    if assessment.problems or assessment.failed_drill:
        return "Warning"
    return "Met" if results else "BackedUp"


def worst_first(entries: Iterable[Entry]) -> list[Entry]:
    """Order by result, and then by what a loss would cost."""

    def rank(entry: Entry) -> tuple[int, float]:
        loss = math.inf if entry.loss is None or entry.loss.omitted else entry.loss.seconds
        return RESULTS.index(entry.result), -loss

    return sorted(entries, key=rank)
