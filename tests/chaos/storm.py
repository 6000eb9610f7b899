"""The storm over etcd: faults by the seed, one after the other and now and then two at once, each with what it did."""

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

from deploy.install.waiting import State, look
from tests.chaos.faults import Draw, Fault, Inflicted
from tests.chaos.target import NotNow, Target
from tests.support.clients.figures import Figures

PAUSE = (1.0, 8.0)  # seconds between all being well and the next fault
TWO_AT_ONCE = 0.25  # the share of faults that come with another
NO_REST = 0.25  # the share of faults after which the next one does not wait until all is well
WELL_WITHIN = 240.0  # seconds from a fault's end until all must be well
LOOKS = 2  # so many looks in a row must find all well: the first may come before anything was noticed
LOOK_SECONDS = 0.5


@dataclass
class Record:
    """One fault and what it did."""

    fault: str
    text: str
    began: float
    """Seconds since the storm began, as `ended` is."""
    ended: float = 0.0
    well_after: float | None = None
    """Seconds from its end until all was well; None where the next fault came before."""
    clients: dict[str, Any] = field(default_factory=dict)

    def line(self) -> str:
        """For people."""
        well = "the next came first" if self.well_after is None else f"well after {self.well_after:.1f} s"
        c = self.clients
        seen = (
            f"{c['retried']} retried, {c['failed_after_retry']} failed, longest gap {c['longest_gap_s']:.1f} s, "
            f"nobody could write for {c['outage_s']:.1f} s"
        )
        return f"{self.began:6.1f} s  {self.text}, for {self.ended - self.began:.1f} s: {well}; {seen}"


@dataclass(frozen=True)
class Round:
    """What the seed decided of one round."""

    faults: tuple[tuple[Fault, Draw], ...]
    rest: bool
    pause: float


def rounds(faults: Sequence[Fault], seed: int) -> Iterator[Round]:
    """All rounds there will ever be. Nothing but the seed and the list of faults decides them."""
    chance = random.Random(seed)
    weights = [f.weight for f in faults]

    def one() -> tuple[Fault, Draw]:
        (fault,) = chance.choices(faults, weights)
        return fault, Draw(chance.random(), chance.random(), chance.random())

    while True:
        first, second = one(), one()
        together = (
            chance.random() < TWO_AT_ONCE and not first[0].alone and not second[0].alone and first[0] != second[0]
        )
        rest, pause = chance.random() >= NO_REST, chance.uniform(*PAUSE)
        yield Round((first, second) if together else (first,), rest, pause)


@dataclass
class Storm:
    """Inflicts faults until the time is up, and leaves none behind."""

    target: Target
    faults: Sequence[Fault]
    seed: int
    figures: Figures
    say: Callable[[str], None]
    records: list[Record] = field(default_factory=list)
    passed_over: list[str] = field(default_factory=list)
    broken: list[str] = field(default_factory=list)
    """What was not well in time."""
    _lasting: list[tuple[float, Record, Inflicted]] = field(default_factory=list)
    """With the moment at which each is to end."""
    _began: float = 0.0

    def run(self, seconds: float) -> None:
        """Faults for so long. Whatever happens, what was done to the cluster is undone at the end."""
        self._began = time.monotonic()
        coming = rounds(self.faults, self.seed)
        unrested: list[Record] = []
        try:
            while self._now() < seconds:
                round_ = next(coming)
                if any(f.alone for f, _ in round_.faults) and unrested:
                    self._until_well(unrested)
                    unrested = []
                records = self._inflict(round_, left=seconds - self._now())
                unrested += records
                if round_.rest or self._now() >= seconds:
                    self._until_well(unrested)
                    unrested = []
                    time.sleep(max(0.0, min(round_.pause, seconds - self._now())))
                else:
                    time.sleep(1.0)
                    self._note_clients(unrested)
        finally:
            self._end_all()
        self._until_well(unrested)

    def _now(self) -> float:
        return time.monotonic() - self._began

    def _inflict(self, round_: Round, left: float) -> list[Record]:
        latest = self._now() + left
        for fault, draw in round_.faults:
            try:
                done = fault.inflict(self.target, draw)
            except (NotNow, ApiException, HTTPError, OSError, SubprocessError) as why_not:
                self.passed_over.append(f"{fault.name}: {why_not}")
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
        _, record, inflicted = self._lasting.pop()
        inflicted.undo()
        record.ended = self._now()
        self.records.append(record)
        return record

    def _end_all(self) -> None:
        """Undo what lasts. One that cannot be undone does not keep the others from it."""
        with ExitStack() as stack:
            while self._lasting:
                stack.callback(self._lasting.pop()[2].undo)

    def _until_well(self, records: Sequence[Record]) -> None:
        if not records:
            return
        since, looks = time.monotonic(), 0
        first_well = since
        while True:
            state = self._well()
            looks = looks + 1 if state.ready else 0
            if looks == 1:
                first_well = time.monotonic()
            if looks == LOOKS:
                break
            if time.monotonic() - since > WELL_WITHIN:
                self.broken.append(f"{WELL_WITHIN:g} s after '{records[-1].text}' not all was well: {state.text}")
                first_well = time.monotonic()
                break
            time.sleep(LOOK_SECONDS)
        records[-1].well_after = first_well - self._began - records[-1].ended
        self._note_clients(records)
        for record in records:
            self.say(record.line().lstrip())

    def _well(self) -> State:
        etcd, operator = look(self.target.well), look(self.target.operator.state)
        return State(etcd.ready and operator.ready, f"{etcd.text}; {self.target.operator.name}: {operator.text}")

    def _note_clients(self, records: Sequence[Record]) -> None:
        """What clients met from a fault's beginning until now; faults that overlap share it."""
        for record in records:
            if not record.clients or record.well_after is not None:
                record.clients = self.figures.between(self._began + record.began, time.monotonic())
