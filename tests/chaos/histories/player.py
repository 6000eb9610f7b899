"""Plays one history, and collects the evidence for the checks."""

from __future__ import annotations

import threading
from collections import Counter

from deploy.install.waiting import TIMEOUT_FACTOR
from tests.chaos.histories.actions import LOSSES, SCHEDULES
from tests.chaos.histories.applications.application import Application
from tests.chaos.histories.checks import Backup, Evidence
from tests.chaos.histories.disasters import run_schedule
from tests.chaos.histories.load import Load
from tests.chaos.histories.sequence import SETTLE, History, pause_seconds
from tests.chaos.histories.timeline import QUIET_SECONDS, Frame
from tests.chaos.histories.user import User

TICK_SECONDS = 0.5
STALL_SECONDS = 180 * TIMEOUT_FACTOR
"""How long a cluster may go without reaching a new state."""
BRIEF_QUIET_SECONDS = 2.0
START_EMPTY = "delete this resource and the PVCs to start empty"
"""The remedy for a resource that was recreated before its members had first started."""
MAX_REMEDIES = 2


class Stalled(Exception):
    """The cluster has not settled, and makes no progress."""


class Player:
    """Issues the steps, and reads the data back whenever the cluster becomes ready."""

    def __init__(
        self, application: Application, user: User, load: Load, evidence: Evidence, cancelled: threading.Event
    ) -> None:
        self._application = application
        self._recorder = application.recorder
        self._user = user
        self._load = load
        self._evidence = evidence
        self._cancelled = cancelled
        self._has_read = False
        self._remedies: Counter[str] = Counter()

    def play(self, history: History) -> None:
        """Afterwards, each state that holds work back is ended, and the cluster has to converge."""
        evidence = self._evidence
        try:
            self._user.create()
            for step in (*history.steps, "unpause", "open-window"):
                self._step(step)
            if self._user.desired.hibernated:
                self._step(SETTLE)
                self._step("resume")
            self._step("promote")
            self._settle(QUIET_SECONDS)
        except Stalled as stall:
            evidence.stall = str(stall)
        finally:
            self._load.stop()
            evidence.frames = self._recorder.frames()
            evidence.ended = self._recorder.now()
            evidence.writes = self._load.writes()
            evidence.readings[:0] = self._load.first_answers
            evidence.backups |= self._application.recovery_points
        evidence.reported_backups = frozenset(self._application.reported_backups)
        if evidence.reported_backups:
            evidence.stored_backups = frozenset(self._application.stored_backups())

    def _step(self, step: str) -> None:
        self._load.start(self._application.writers(self._user.desired))
        if step == SETTLE:
            self._settle(BRIEF_QUIET_SECONDS)
        elif (seconds := pause_seconds(step)) is not None:
            end = self._recorder.now() + seconds
            while self._recorder.now() < end:
                self._tick()
        elif self._user.can(step):
            self._act(step)
            self._has_read = False

    def _act(self, action: str) -> None:
        if action in SCHEDULES:
            self._back_up(SCHEDULES[action])
            return
        if action == "lose-disk":
            self._settle(BRIEF_QUIET_SECONDS)  # otherwise the disk could have the only copy
        if action in ("fail-over", "fail-back"):
            self._back_up(SCHEDULES["backup"])  # a standby needs something to follow
        self._user.do(action)
        if action in LOSSES:
            self._load.await_answers()

    def _back_up(self, schedule: str) -> None:
        self._settle(BRIEF_QUIET_SECONDS)
        began = self._recorder.now()
        if failed := run_schedule(self._application, schedule):
            raise Stalled(f"the schedule {schedule} does not work: Job {failed[0]} failed")
        parts = self._application.covered_parts(schedule, self._user.desired)
        self._evidence.backups.update(Backup(part, began) for part in parts)

    def _tick(self) -> Frame:
        self._user.send_runs()
        if self._cancelled.wait(TICK_SECONDS):
            raise InterruptedError("the run was cancelled")
        frame = self._recorder.frames()[-1]
        if not frame.status.ready or frame.spec.hibernated or frame.spec.standby:
            self._has_read = False
        elif not self._has_read:
            self._has_read = not self._read(copies=[])
        return frame

    def _read(self, copies: list[str]) -> list[str]:
        """Read the cluster and these restored copies. Returns the error, if there is one."""
        writers = self._application.writers(self._user.desired)
        try:
            self._evidence.readings += [self._load.read(writers[0], restore) for restore in copies]
            self._evidence.readings += [self._load.read(writer) for writer in writers]
        except Exception as failure:  # each client has its own errors, and the caller tries again
            return [f"the data cannot be read: {failure!r}"]
        return []

    def _settle(self, quiet_seconds: float) -> None:
        """Wait until the cluster has matched its spec for a while, and serves its clients."""
        states = set()
        progressed = unsettled = self._recorder.now()
        while True:
            frame = self._tick()
            now = self._recorder.now()
            if frame.progress() not in states:
                states.add(frame.progress())
                progressed = now
            if lacks := frame.unsettled():
                unsettled = now
            elif now - unsettled >= quiet_seconds and not (lacks := self._unserved(frame, since=unsettled)):
                return
            if now - progressed > STALL_SECONDS:
                raise Stalled(f"no progress since {progressed:.0f} s: {'; '.join(lacks) or 'it does not stay ready'}")
            if now - progressed > QUIET_SECONDS and self._apply_remedy(frame):
                states.clear()

    def _unserved(self, frame: Frame, since: float) -> list[str]:
        """Return what the clients of a settled cluster lack."""
        if frame.spec.hibernated or frame.spec.standby:
            return []
        if problem := self._application.backup_problem(self._user.desired):
            return [problem]
        if remains := self._application.remains_of_copies():
            return [f"a rehearsal left {', '.join(remains)}"]
        if self._user.rotated_ca and self._user.rotated_ca == self._user.current_ca():
            return ["the CA has not been rotated"]
        writes = self._load.writes()
        for name in self._application.writers(self._user.desired):
            if not writes[name] or writes[name][-1] < since:
                return [f"{name} accepts no writes: {self._load.writers[name].record.last_failure}"]
        restored = [r.name for r in frame.runs.values() if r.name in self._evidence.sources and r.phase == "Succeeded"]
        return self._read([] if self._application.restores_in_place else restored)

    def _start_empty(self, *, has_served: bool) -> bool:
        """This is a remedy only if no member has ever served."""
        if has_served or self._remedies[START_EMPTY]:
            return False
        self._remedies[START_EMPTY] += 1
        self._user.start_empty()
        return True

    def _apply_remedy(self, frame: Frame) -> bool:
        frames = self._recorder.frames()
        if START_EMPTY in frame.status.message:
            return self._start_empty(has_served=any(pod.ready for one in frames for pod in one.pods.values()))
        if "NothingToFormFrom" in frame.status.reasons:  # an Elasticsearch pod is ready without a master
            return self._start_empty(has_served=any("Answering" in one.status.reasons for one in frames))
        remedies = self._application.remedies
        reason = next((reason for reason in frame.status.reasons if reason in remedies), None)
        if reason is None or self._remedies[reason] == MAX_REMEDIES:
            return False
        self._remedies[reason] += 1
        if "switchover" in remedies[reason] and self._user.desired.size == 1:
            self._step("scale-up")
        for step in remedies[reason]:
            self._step(step)
        return True
