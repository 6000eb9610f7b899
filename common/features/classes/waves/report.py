"""The conditions and events of a rollout: who it waits for, and what the platform team can do. Pure.

Every team can read a class, so its status refers to clusters by UID. `triad why` names those that the user may see.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice

from common.control.plan import Condition, Event
from common.features.classes.rollout import HALTED, ROLLED_OUT, SOME_BEHIND, RolloutStatus, State, Tracked
from common.features.classes.waves import tracking
from common.features.classes.waves.census import Census, Group
from common.features.classes.waves.summary import ClusterSummary
from common.features.classes.waves.tracking import HALTING_STATES
from common.text import format_names, timestamp

MAX_NAMED = 5
_SKIP = "To go on without a cluster, add it to spec.rollout.skip."
_EXCEPTIONS = {
    Group.REFUSING: "Rejecting it and still on their last accepted spec",
    Group.UNSETTLED: "Not healthy or not finished with it",
    Group.STOPPED: "Stopped, and updated when they run again",
    Group.LATE: "Created during the rollout, and updated next",
    Group.SKIPPED: "Listed in spec.rollout.skip",
}


def rolled_out(census: Census, status: RolloutStatus) -> Condition:
    """Return the condition, which is False while the rollout is halted and Unknown while it is under way."""
    if failed := [entry for entry in status.clusters if entry.state in HALTING_STATES]:
        return Condition(ROLLED_OUT, "False", HALTED, _halt_message(census, status, failed))
    if status.wave:
        reason, text = _progress(census, status)
        return Condition(ROLLED_OUT, "Unknown", reason, f"Revision {status.revision} is in wave {status.wave}. {text}")
    exceptions = list(_exceptions(census))
    message = " ".join((f"Revision {status.revision} has passed all waves.", *exceptions))
    return Condition(ROLLED_OUT, "True", SOME_BEHIND if exceptions else "RolloutComplete", message)


def events(before: RolloutStatus, after: RolloutStatus) -> Iterator[Event]:
    """Yield the start of a wave. A changed condition has an event of its own."""
    if after.wave and (before.revision, before.wave) != (after.revision, after.wave):
        yield Event("Normal", "WaveStarted", f"Wave {after.wave} of revision {after.revision} has started")


def _halt_message(census: Census, status: RolloutStatus, failed: Sequence[Tracked]) -> str:
    halt = f"Revision {status.revision} is halted at cluster {_names(failed)}."
    if all(entry.state is State.RECOVERING for entry in failed):
        return f"{halt} It resumes at {_soak_end(census, failed)} if that stays healthy."
    return (
        f"{halt} No other cluster gets it. Revert or fix the class, or repair the cluster without overriding the "
        f"changed fields. {_SKIP}"
    )


def _progress(census: Census, status: RolloutStatus) -> tuple[str, str]:
    """Return the reason and the message for what the rollout waits for."""
    if updating := _in_state(status, State.UPDATING):
        return "UpdatingClusters", f"Updating {_names(updating)}."
    if waiting := _in_state(status, State.WAITING):
        if all(entry.reason == tracking.AWAITING_BACKUP for entry in waiting):
            return "WaitingForClusters", f"Waiting for a backup of {_names(waiting)} with the new settings. {_SKIP}"
        return "WaitingForClusters", f"Waiting for {_names(waiting)} to continue. {_SKIP}"
    if soaking := _in_state(status, State.SOAKING):
        return "Soaking", f"{_names(soaking)} must stay healthy until {_soak_end(census, soaking)}."
    wave = status.wave
    if closed := list(islice(census.members(wave, Group.CLOSED_WINDOW), MAX_NAMED)):
        names = _listed([f"{one.uid} ({_opening(one)})" for one in closed], census.count(wave, Group.CLOSED_WINDOW))
        return "WaitingForWindow", f"Waiting for the window of {names}. `triad maintain` opens one now. {_SKIP}"
    names = _group_names(census, Group.STOPPED, [wave])
    return "WaitingForClusters", f"No running cluster of this wave can try it. Resume one of {names}. {_SKIP}"


def _exceptions(census: Census) -> Iterator[str]:
    for group, text in _EXCEPTIONS.items():
        if names := _group_names(census, group, census.rollout.wave_names):
            yield f"{text}: {names}."


def _group_names(census: Census, group: Group, waves: Sequence[str]) -> str:
    first = islice((cluster for wave in waves for cluster in census.members(wave, group)), MAX_NAMED)
    names = [_with_reason(cluster.uid, cluster.reason) for cluster in first]
    return _listed(names, sum(census.count(wave, group) for wave in waves))


def _listed(names: Sequence[str], total: int) -> str:
    return ", ".join(names) + (f" and {total - len(names)} more" if total > len(names) else "")


def _names(entries: Sequence[Tracked]) -> str:
    return format_names([_with_reason(entry.uid, entry.reason) for entry in entries], MAX_NAMED)


def _with_reason(name: str, reason: str) -> str:
    return f"{name} ({reason})" if reason else name


def _in_state(status: RolloutStatus, state: State) -> list[Tracked]:
    return [entry for entry in status.clusters if entry.state is state]


def _soak_end(census: Census, entries: Sequence[Tracked]) -> str:
    return timestamp(max(tracking.soak_end(entry, census.rollout) for entry in entries))


def _opening(cluster: ClusterSummary) -> str:
    opens_at = cluster.window.changes_at
    return "none is valid" if opens_at is None else f"opens at {timestamp(opens_at)}"
