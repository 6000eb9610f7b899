"""The storm: a seeded sequence of faults against etcd, sometimes two at once, with a record of each one's effect."""

from __future__ import annotations

import random
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from subprocess import SubprocessError
from typing import Any

from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import HTTPError

from deploy.install.waiting import State, run_check
from tests.chaos.faults import Draw, Fault, InjectedFault
from tests.chaos.target import NotApplicable, Target
from tests.support.clients.metrics import ClientMetrics

PAUSE_SECONDS = (1.0, 8.0)  # between recovery and the next fault
TWO_AT_ONCE = 0.25  # fraction of faults that overlap with another
BACK_TO_BACK = 0.25  # fraction of faults after which the next one does not wait for recovery
RECOVERY_TIMEOUT_SECONDS = 240.0  # counted from the end of a fault
HEALTHY_POLLS = 2  # consecutive healthy polls; the first may come before the fault is detected
POLL_SECONDS = 0.5


@dataclass
class Record:
    """One fault and its effect."""

    fault: str
    text: str
    began: float
    """Seconds since the start of the storm, like `ended`."""
    ended: float = 0.0
    recovered_after: float | None = None
    """Seconds from the end of the fault until recovery, or None if the next fault came first."""
    clients: dict[str, Any] = field(default_factory=dict)

    def line(self) -> str:
        """Format the record for the console."""
        healthy = (
            ("the next fault came before recovery")
            if self.recovered_after is None
            else (f"recovered after {self.recovered_after:.1f} s")
        )
        c = self.clients
        seen = (
            f"{c['retried']} retried, {c['failed_after_retry']} failed, longest gap {c['longest_gap_s']:.1f} s, "
            f"longest outage {c['outage_s']:.1f} s"
        )
        return f"{self.began:6.1f} s  {self.text}, for {self.ended - self.began:.1f} s: {healthy}; {seen}"


@dataclass(frozen=True)
class Round:
    """The random choices of one round."""

    faults: tuple[tuple[Fault, Draw], ...]
    rest: bool
    pause: float


def rounds(faults: Sequence[Fault], seed: int) -> Iterator[Round]:
    """Yield rounds forever. They depend only on the seed and the list of faults."""
    chance = random.Random(seed)
    weights = [f.weight for f in faults]

    def one() -> tuple[Fault, Draw]:
        (fault,) = chance.choices(faults, weights)
        return fault, Draw(chance.random(), chance.random(), chance.random())

    while True:
        first = one()
        second = one()
        together = (
            chance.random() < TWO_AT_ONCE and not first[0].alone and not second[0].alone and first[0] != second[0]
        )
        rest = chance.random() >= BACK_TO_BACK
        pause = chance.uniform(*PAUSE_SECONDS)
        yield Round((first, second) if together else (first,), rest, pause)


@dataclass
class Storm:
    """Injects faults until the time is up, and reverts all of them."""

    target: Target
    faults: Sequence[Fault]
    seed: int
    metrics: ClientMetrics
    say: Callable[[str], None]
    records: list[Record] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    broken: list[str] = field(default_factory=list)
    """The faults from which the cluster did not recover in time."""
    _lasting: list[tuple[float, Record, InjectedFault]] = field(default_factory=list)
    """The active faults, each with its end time."""
    _began: float = 0.0

    def run(self, seconds: float) -> None:
        """Inject faults for the given time. Active faults are reverted even after an exception."""
        self._began = time.monotonic()
        coming = rounds(self.faults, self.seed)
        unrested: list[Record] = []
        try:
            while self._now() < seconds:
                round_ = next(coming)
                if any(f.alone for f, _ in round_.faults) and unrested:
                    self._wait_until_healthy(unrested)
                    unrested = []
                records = self._inject(round_, left=seconds - self._now())
                unrested += records
                if round_.rest or self._now() >= seconds:
                    self._wait_until_healthy(unrested)
                    unrested = []
                    time.sleep(max(0.0, min(round_.pause, seconds - self._now())))
                else:
                    time.sleep(1.0)
                    self._note_clients(unrested)
        finally:
            self._end_all()
        self._wait_until_healthy(unrested)

    def _now(self) -> float:
        return time.monotonic() - self._began

    def _inject(self, round_: Round, left: float) -> list[Record]:
        latest = self._now() + left
        for fault, draw in round_.faults:
            try:
                done = fault.inject(self.target, draw)
            except (NotApplicable, ApiException, HTTPError, OSError, SubprocessError) as why_not:
                self.skipped.append(f"{fault.name}: {why_not}")
                continue
            record = Record(fault.name, done.text, self._now())
            self._lasting.append((min(record.began + fault.lasts(draw), latest), record, done))
            self.say(done.text)
        self._lasting.sort(key=lambda lasting: lasting[0], reverse=True)
        ended = []
        while self._lasting:
            time.sleep(max(0.0, self._lasting[-1][0] - self._now()))
            ended.append(self._end_one())
        return ended

    def _end_one(self) -> Record:
        _, record, injected = self._lasting.pop()
        injected.undo()
        record.ended = self._now()
        self.records.append(record)
        return record

    def _end_all(self) -> None:
        """Revert all active faults, and continue if one of them cannot be reverted."""
        with ExitStack() as stack:
            while self._lasting:
                stack.callback(self._lasting.pop()[2].undo)

    def _wait_until_healthy(self, records: Sequence[Record]) -> None:
        if not records:
            return
        since = time.monotonic()
        polls = 0
        first_well = since
        while True:
            state = self._health()
            polls = polls + 1 if state.ready else 0
            if polls == 1:
                first_well = time.monotonic()
            if polls == HEALTHY_POLLS:
                break
            if time.monotonic() - since > RECOVERY_TIMEOUT_SECONDS:
                self.broken.append(
                    f"not recovered {RECOVERY_TIMEOUT_SECONDS:g} s after '{records[-1].text}': {state.text}"
                )
                first_well = time.monotonic()
                break
            time.sleep(POLL_SECONDS)
        records[-1].recovered_after = first_well - self._began - records[-1].ended
        self._note_clients(records)
        for record in records:
            self.say(record.line().lstrip())

    def _health(self) -> State:
        etcd = run_check(self.target.healthy)
        operator = run_check(self.target.operator.state)
        return State(etcd.ready and operator.ready, f"{etcd.text}; {self.target.operator.name}: {operator.text}")

    def _note_clients(self, records: Sequence[Record]) -> None:
        """Record the client metrics since each fault began. Overlapping faults share them."""
        for record in records:
            if not record.clients or record.recovered_after is not None:
                record.clients = self.metrics.between(self._began + record.began, time.monotonic())
