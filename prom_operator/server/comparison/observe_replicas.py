"""Ask an updated replica and the others of its shard, until it has caught up or has had the time to."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from msgspec import Struct

from common.sdk import format_names
from prom_operator.config.promql.selectors import Selector
from prom_operator.server.comparison import losses
from prom_operator.server.comparison.losses import RuleGroup, RuleKey, Scope, Target
from prom_operator.server.comparison.observation import Comparison
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Unreachable

POLL_SECONDS = 3.0
MARGIN_SECONDS = 30.0
"""For the discovery of targets, and for a change of the configuration to reach every replica."""
TIMEOUT_SECONDS = 900.0
"""More than the longest wait for targets and rules together."""
CONTACT_SECONDS = 3.0
CONTACT_ATTEMPTS = 3


class _RuntimeInfo(Struct, rename="camel"):
    start_time: datetime
    reload_config_success: bool


class _Targets(Struct, rename="camel"):
    active_targets: list[Target]


class _Rules(Struct):
    groups: list[RuleGroup]


class _Sample(Struct):
    metric: dict[str, str]


class _Vector(Struct):
    result: list[_Sample]


async def compare(pod: str, new: PodApi, others: Sequence[PodApi], scope: Scope, poll_seconds: float) -> Comparison:
    """Return what `new` lacks although all `others` have it. After a failed request, this starts again."""
    problem = ""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            for attempt in range(CONTACT_ATTEMPTS):
                await asyncio.sleep(poll_seconds if attempt else 0)
                try:
                    return await _Replicas(new, others, scope, poll_seconds).compare(pod)
                except Unreachable as error:
                    problem = f"the operator cannot query the replicas ({error})"
    except TimeoutError:
        return Comparison(pod, problem="the comparison took too long")
    return Comparison(pod, problem=problem)


@dataclass
class _Replicas:
    new: PodApi
    others: Sequence[PodApi]
    scope: Scope
    poll_seconds: float
    scrape_seconds: float = 0.0
    evaluation_seconds: float = 0.0
    ignored_jobs: set[str] = field(default_factory=set)
    sampled: set[Selector] = field(default_factory=set)
    """The selectors for which the updated replica has stored a sample since it started."""

    @property
    def _cycle_seconds(self) -> float:
        """A rate needs two scrapes and an evaluation."""
        return 2 * self.scrape_seconds + self.evaluation_seconds

    async def compare(self, pod: str) -> Comparison:
        lost = await self._lasting(self._lost_targets)
        if not lost and self.scope.has_rules:
            lost = await self._lasting(self._lost_results)
        unchecked = []
        if self.ignored_jobs:
            unchecked.append(f"some targets of job {format_names(sorted(self.ignored_jobs))}")
        if self.scope.has_rules and self.scope.receives_samples:
            unchecked.append("the series of rules, because each replica receives other samples")
        return Comparison(pod, tuple(lost), unchecked=tuple(unchecked))

    async def _lasting[Key](
        self, read: Callable[[PodApi, Collection[Key] | None], Awaitable[Mapping[Key, str]]]
    ) -> list[str]:
        """Return the losses that every reading shows. Targets come and go, and the replicas notice at other times."""
        clock = asyncio.get_running_loop().time
        began = clock()
        suspects: Mapping[Key, str] | None = None
        while True:
            is_overdue = clock() - began > MARGIN_SECONDS + self._cycle_seconds
            for other in self.others:
                suspects = await read(other, suspects)
            if not suspects or is_overdue:
                return list((suspects or {}).values())
            await asyncio.sleep(self.poll_seconds)

    async def _lost_targets(self, other: PodApi, suspects: Collection[str] | None) -> dict[str, str]:
        same_config = (await _runtime_info(other)).reload_config_success
        await _runtime_info(self.new)
        old = (await other.get("targets", _Targets, state="active")).active_targets
        new = (await self.new.get("targets", _Targets, state="active")).active_targets
        self.scrape_seconds = losses.longest_interval(target.interval_seconds for target in old)
        self.ignored_jobs = losses.incomparable_jobs(new, old, self.scope)
        lost = losses.lost_targets(new, old, self.scope, same_config=same_config)
        return {pool: text for pool, text in lost.items() if suspects is None or pool in suspects}

    async def _lost_results(self, other: PodApi, suspects: Collection[RuleKey] | None) -> dict[RuleKey, str]:
        old = (await other.get("rules", _Rules)).groups
        new = (await self.new.get("rules", _Rules)).groups
        self.evaluation_seconds = losses.longest_interval(group.interval for group in new)
        all_checks = losses.rule_checks(new, old, self.scope)
        checks = {key: check for key, check in all_checks.items() if suspects is None or key in suspects}
        started = (await _runtime_info(self.new)).start_time.timestamp()
        recently = f"time() - {self._cycle_seconds}"
        # A query for the selectors of a failing rule could fail too.
        evaluated = (check for check in checks.values() if not check.failure)
        selectors = {selector for check in evaluated for selector in (*check.selectors, check.output) if selector}
        in_old = set()
        for selector in selectors - self.sampled:
            if await self._jobs(self.new, selector, str(started)):
                self.sampled.add(selector)
            elif await self._jobs(other, selector, recently) - self.ignored_jobs:
                in_old.add(selector)
        problems = {key: losses.lost_result(check, self.sampled, in_old) for key, check in checks.items()}
        return {key: f"{key} ({problem})" for key, problem in problems.items() if problem}

    async def _jobs(self, replica: PodApi, selector: Selector, since: str) -> set[str]:
        """Return the jobs that have a sample after a time on the replica's own clock."""
        query = f"count by (job) (timestamp({losses.comparable(selector, self.scope)}) > {since})"
        return {sample.metric.get("job", "") for sample in (await replica.get("query", _Vector, query=query)).result}


async def _runtime_info(replica: PodApi) -> _RuntimeInfo:
    """This is the first request, and a short one, so that a NetworkPolicy that drops it costs little time."""
    try:
        async with asyncio.timeout(CONTACT_SECONDS):
            return await replica.get("status/runtimeinfo", _RuntimeInfo)
    except TimeoutError:
        raise Unreachable(f"no answer on port {replica.listener.port}") from None
