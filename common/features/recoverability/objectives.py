"""Compares an assessment with the recovery objectives. Pure.

No message has an age in it, so a condition changes only when its verdict or the evidence does.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Literal, NamedTuple

from msgspec import Struct

from common.features.recoverability.assessment import WITHOUT_OWN_DATA, Assessment
from common.features.recoverability.evidence import Evidence
from common.features.recoverability.proof import last_timing
from common.resources.fields import duration_seconds, go_duration
from common.text import epoch
from common.workload.objectives import OBJECTIVES_FIELD, UNLIMITED, RecoveryObjectives

Result = Literal["Met", "Missed", "Unknown"]
NONE_YET = "NoneYet"
NOT_VERIFIED = "NotVerified"
DATA_LOSS_TOO_HIGH = "DataLossTooHigh"
RESTORE_TOO_SLOW = "RestoreTooSlow"
RESTORE_NOT_PROVEN = "RestoreNotProven"
_REHEARSE = "run `triad rehearse` without --members"
_NO_PROOF = "No drill or rehearsal has restored a backup from the current destination"


class Verdict(Struct, rename="camel", frozen=True, kw_only=True):
    """Whether one objective is met."""

    objective: str
    limit: str = ""
    result: Result
    reason: str = ""
    message: str = ""

    def __str__(self) -> str:
        subject = f"{self.objective} of {self.limit}" if self.limit else self.objective
        outcome = {"Met": "is met", "Missed": "is missed", "Unknown": "cannot be confirmed"}[self.result]
        return f"{subject} {outcome}. {self.message}".strip()


class _Outcome(NamedTuple):
    result: Result
    reason: str = ""
    message: str = ""


class _Facts(NamedTuple):
    evidence: Evidence
    assessment: Assessment
    now: float

    def is_younger_than(self, seconds: float) -> bool:
        return not self.evidence.created or self.now - epoch(self.evidence.created) <= seconds

    def has_location_younger_than(self, seconds: float) -> bool:
        return any(self.now - epoch(schedule.since) <= seconds for schedule in self.evidence.schedules)


def judge(
    objectives: RecoveryObjectives | str, evidence: Evidence, assessment: Assessment, now: float
) -> list[Verdict]:
    """Return a verdict for each objective. Instead of the objectives, it takes the problem that hides them.

    A copy or a standby has the objectives of its original, but no data of its own to lose. A cluster that needs no
    backup and takes none has no restore to prove, although its class may ask for that.
    """
    if assessment.protection in WITHOUT_OWN_DATA or not (needs_backup(objectives) or evidence.schedules):
        return []
    if isinstance(objectives, str):
        return [Verdict(objective=OBJECTIVES_FIELD, result="Unknown", reason=NOT_VERIFIED, message=objectives)]
    checks: tuple[tuple[str, str | None, Callable[[_Facts, float], _Outcome]], ...] = (
        ("maxDataLoss", objectives.max_data_loss, _data_loss),
        ("maxRestoreTime", objectives.max_restore_time, _restore_time),
        ("maxProofAge", objectives.max_proof_age, _proof_age),
    )
    facts = _Facts(evidence, assessment, now)
    verdicts = []
    for name, limit, check in checks:
        if limit is None or limit == UNLIMITED:
            continue
        outcome = check(facts, duration_seconds(go_duration(limit)) or 0)
        if outcome.result == "Met" and assessment.doubt:
            outcome = _Outcome("Unknown", NOT_VERIFIED, assessment.doubt)
        verdicts.append(Verdict(objective=name, limit=limit, **outcome._asdict()))
    return verdicts


def needs_backup(objectives: RecoveryObjectives | str) -> bool:
    """A cluster does, unless its manifest or its class declares that all data may be lost."""
    return isinstance(objectives, str) or objectives.max_data_loss != UNLIMITED


def _data_loss(facts: _Facts, limit: float) -> _Outcome:
    loss = facts.assessment.loss
    protection = facts.assessment.protection
    if loss is None and protection == "Pending" and facts.is_younger_than(limit):
        return _Outcome("Unknown", NONE_YET, "The first backup has not been taken yet")
    if protection == "Unknown":
        return _Outcome("Unknown", NOT_VERIFIED, facts.assessment.problems[0])
    if loss is None:
        return _Outcome("Missed", DATA_LOSS_TOO_HIGH, "There is no backup of the whole cluster that counts")
    if loss.seconds > limit and loss.may_be_less:
        message = f"The continuous backup is confirmed only up to {loss.recovery_point}"
        return _Outcome("Unknown", NOT_VERIFIED, message)
    if loss.seconds > limit and loss.source == "ContinuousBackup":
        return _Outcome("Missed", DATA_LOSS_TOO_HIGH, "The continuous backup may be further behind than that")
    if loss.seconds > limit:
        return _Outcome("Missed", DATA_LOSS_TOO_HIGH, f"No backup has the writes since {loss.recovery_point}")
    return _Outcome("Unknown", NOT_VERIFIED, loss.omitted) if loss.omitted else _Outcome("Met")


def _restore_time(facts: _Facts, limit: float) -> _Outcome:
    proof = facts.assessment.proof
    if facts.assessment.failed_drill:
        return _Outcome("Unknown", NOT_VERIFIED, facts.assessment.failed_drill)
    if proof is None:
        return _awaiting_proof(facts)
    timing = last_timing(facts.evidence)
    if timing is None:
        return _no_timed_start(facts.evidence)
    if timing.duration_seconds is None:
        return _Outcome("Unknown", NONE_YET, "The duration of the last drill was not recorded")
    if timing.duration_seconds > limit:
        message = f"The {timing.method.lower()} of {timing.time} took {timing.duration_seconds} seconds"
        return _Outcome("Missed", RESTORE_TOO_SLOW, message)
    if proof.recovery_seconds is None:
        return _no_timed_start(facts.evidence)
    if proof.recovery_seconds > limit:
        message = f"With the start of the cluster, a recovery would take about {proof.recovery_seconds} seconds"
        return _Outcome("Unknown", NOT_VERIFIED, f"{message}. To time a whole recovery, {_REHEARSE}")
    return _unless_incomplete(facts, timing.unchecked)


def _no_timed_start(evidence: Evidence) -> _Outcome:
    layout = f" ({evidence.layout})" if evidence.layout else ""
    message = f"No start was timed with the members and storage that the cluster has now{layout}"
    return _Outcome("Unknown", NOT_VERIFIED, f"{message}. To time one, {_REHEARSE}")


def _proof_age(facts: _Facts, limit: float) -> _Outcome:
    proof = facts.assessment.proof
    if facts.assessment.failed_drill:
        return _Outcome("Missed", RESTORE_NOT_PROVEN, facts.assessment.failed_drill)
    is_new = facts.is_younger_than(limit) or facts.has_location_younger_than(limit)
    if proof is None and (is_new or facts.assessment.protection == "Unknown"):
        return _awaiting_proof(facts)
    if proof is None:
        return _Outcome("Missed", RESTORE_NOT_PROVEN, _NO_PROOF)
    if facts.now - epoch(proof.time) > limit:
        return _Outcome("Missed", RESTORE_NOT_PROVEN, f"A backup was last restored at {proof.time}")
    return _unless_incomplete(facts, proof.unchecked)


def _awaiting_proof(facts: _Facts) -> _Outcome:
    if facts.evidence.condition("DrillFailed").status == "Unknown":
        return _Outcome("Unknown", NONE_YET, "The first drill has not finished yet")
    return _Outcome("Unknown", NOT_VERIFIED, _NO_PROOF)


def _unless_incomplete(facts: _Facts, unchecked: str) -> _Outcome:
    """A restore proves no more than the backups hold."""
    loss = facts.assessment.loss
    if loss is None:
        return _Outcome("Unknown", NOT_VERIFIED, "There is no backup of the whole cluster that counts")
    if lacking := unchecked or loss.omitted:
        return _Outcome("Unknown", NOT_VERIFIED, f"The last restore was incomplete: {lacking}")
    return _Outcome("Met")
