"""Runs the survey of each class beside its reconciles, so that a slow bucket delays no rollout."""

import asyncio
import logging
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import override
from weakref import WeakKeyDictionary

from common.control.annotations.values import parse_retirement
from common.control.errors.failures import failure_of
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Condition, Plan, SpecFinding
from common.control.upkeep import Upkeep
from common.control.verdict import RETIRED, failing_condition
from common.features.backups.formats.gone import GoneHistory
from common.features.backups.recovery.retirement_rules import PENDING, RECORDED
from common.features.classes.backups.grant import recorded_grant, writes_to_class
from common.features.classes.backups.histories import Histories, Memory, UnreadFolder, stored_histories
from common.features.classes.backups.owner import Decision
from common.keys import user_keys
from common.kube.client import Client
from common.kube.lookup import Lookup
from common.resources.kind import CustomResource, Kind
from common.text import epoch, format_names, timestamp
lazy from common.features.classes.survey.destinations import Outcome, Survey
lazy from common.features.classes.survey.expiry import ExpiryJobs

log = logging.getLogger(__name__)

RETIREMENTS_RECORDED = "RetirementsRecorded"
SURVEY_SECONDS = 3600.0
RETRY_SECONDS = 300.0
AFTER_CHANGE_SECONDS = 120.0
"""A survey follows the creation or deletion of a cluster. The delay lets many of those share one."""


@dataclass
class _State:
    """What is known about one class."""

    inputs: object = None
    due: float = 0.0
    task: asyncio.Task[None] | None = None
    histories: Histories | None = None
    condition: Condition | None = None
    memory: Memory = field(default_factory=dict)
    deleted: list[GoneHistory] = field(default_factory=list)
    """The expiring histories of the clusters that were deleted since the last survey."""


_STATES: WeakKeyDictionary[World, dict[Key, _State]] = WeakKeyDictionary()


def surveyed_histories(key: Key, cluster_class: CustomResource, world: World) -> Histories | None:
    """Return the last survey of a valid class. That in its status stands until this process has made one."""
    if cluster_class.spec.backups is None:
        return None
    state = _STATES.get(world, {}).get(key)
    return stored_histories(cluster_class.status) if state is None or state.histories is None else state.histories


class Surveyor(Upkeep):
    """Starts the surveys of one operator, one at a time."""

    def __init__(self, package: str, class_kind: Kind, world: World, client: Client) -> None:
        self._package = package
        self._kind = next((kind for kind in class_kind.spec.cluster_kinds if kind.isolate_copy is not None), None)
        self._world = world
        self._client = client
        self._states = _STATES[world] = {}
        self._turn = asyncio.Lock()
        if self._kind is not None:
            world.custom[self._kind.key].on_change.append(self._on_cluster)
            world.custom[class_kind.key].on_change.append(self._on_change)

    @override
    async def maintain(self, key: Key, cluster_class: CustomResource) -> Plan | None:
        """Start a survey if one is due, and report whether the class's retirements are recorded."""
        if not cluster_class.kind.is_class:
            return None
        spec = cluster_class.spec
        if self._kind is None or cluster_class.problem is not None or spec.backups is None:
            self.forget(key)
            return None
        inputs = (cluster_class.metadata.uid, spec.backups, Decision.of(cluster_class))
        if key in self._states and self._states[key].inputs != inputs:
            earlier = self._states[key]
            self.forget(key)  # it may be about to delete what the edit keeps
            self._states[key] = _State(
                inputs, histories=earlier.histories, memory=earlier.memory, deleted=earlier.deleted
            )
        state = self._states.setdefault(key, _State(inputs))
        if state.task is None and self._world.now >= state.due:
            state.due = self._world.now + SURVEY_SECONDS
            state.task = asyncio.create_task(self._survey(key, cluster_class, self._kind, state))
        pending = Condition(RETIREMENTS_RECORDED, "Unknown", PENDING, "Recording the retirements in the storage")
        delay = None if state.task is not None else max(state.due - self._world.now, 0)
        return Plan(conditions=(state.condition or pending,) if spec.retired else (), requeue_after=delay)

    @override
    def forget(self, key: Key) -> None:
        """Stop the survey of a class."""
        if (state := self._states.pop(key, None)) is not None and state.task is not None:
            state.task.cancel()

    def _on_cluster(self, old: CustomResource | None, new: CustomResource | None) -> None:
        if old is not None and new is None:
            for state in self._states.values():
                state.deleted += _expiring(old, self._world.now)
        self._on_change(old, new)

    def _on_change(self, old: CustomResource | None, new: CustomResource | None) -> None:
        if old is None or new is None:
            for key, state in self._states.items():
                state.due = min(state.due, self._world.now + AFTER_CHANGE_SECONDS)
                self._world.requeue(key)

    async def _survey(self, key: Key, cluster_class: CustomResource, kind: Kind, state: _State) -> None:
        world = self._world
        lookup = world.lookup or Lookup(self._client)
        decision = Decision.of(cluster_class)
        listed = (surveyed_histories(key, cluster_class, world) or Histories()).items
        try:
            async with self._turn:
                jobs = ExpiryJobs(self._package, cluster_class, world, lookup)
                decision = decision.among(world.custom[cluster_class.kind.key])
                deleted = len(state.deleted)
                expiring = {(one.url, one.retired_time): one for one in (*state.deleted, *listed) if one.expiry_time}
                survey = Survey(jobs, kind, decision, state.memory, world, lookup)
                outcome = await survey.run(cluster_class.spec.backups, list(expiring.values()))
                del state.deleted[:deleted]
        except Exception as error:
            log.warning("Cannot survey the backups of a class", extra={"key": str(key)}, exc_info=error)
            state.histories = Histories(items=listed, unread=(UnreadFolder(message=failure_of(error).message),))
            state.due = min(state.due, world.now + RETRY_SECONDS)
        else:
            state.histories = outcome.histories
            state.memory = outcome.memory
            state.condition = _condition(decision, outcome, world.now)
            is_incomplete = state.condition.status != "True" or any(not one.namespace for one in state.histories.unread)
            retry = world.now + RETRY_SECONDS if is_incomplete else None
            state.due = min(filter(None, (state.due, retry, outcome.next_expiry)))
        state.task = None
        world.requeue(key)


def _expiring(deleted: CustomResource, now: float) -> Iterator[GoneHistory]:
    """Yield what is known without the storage, in case the Secret of the team is removed before the next survey."""
    grant = recorded_grant(deleted)
    retirement = parse_retirement(deleted.metadata.annotations.get(user_keys.RETIRED, ""))
    is_recorded = deleted.condition(RETIRED).get("reason") == RECORDED and writes_to_class(deleted)
    if grant is None or not is_recorded or isinstance(retirement, str) or retirement.expiry_seconds is None:
        return
    for place in grant.places:
        yield GoneHistory(
            namespace=grant.namespace,
            name=grant.name,
            url=grant.url(place),
            retired_time=retirement.utc_time,
            expiry_time=timestamp(now + retirement.expiry_seconds),
        )


def _condition(decision: Decision, outcome: Outcome, now: float) -> Condition:
    findings = [
        SpecFinding(failure.reason, f"Namespace {namespace}: {failure.message}", error=False)
        for namespace, failure in outcome.unrecorded.items()
    ]
    findings += (
        SpecFinding(PENDING, f"The time {one.time} for namespace {one.namespace} is in the future", error=False)
        for one in decision.retired
        if epoch(one.time) > now
    )
    if findings:
        return failing_condition(RETIREMENTS_RECORDED, findings)
    message = "The retirements are recorded in the storage"
    unused = (one for one in decision.retired if (one.namespace, one.name) not in outcome.found)
    if names := ["/".join(filter(None, (one.namespace, one.name))) for one in unused]:
        message += f", except for {format_names(names)}, of which it has no backups from that time"
    return Condition(RETIREMENTS_RECORDED, "True", RECORDED, message)
