"""Records the retirements that a class declares, and finds the folder of a namespace's present owner.

Each owner of a namespace's name has a folder and a key of its own. Its generation is the time of the last retirement
before the namespace was created, so every operator derives the same one from the storage.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.control.operator import World
from common.features.backups.retirement.records import RetirementRecord, changed_records, in_effect
from common.features.classes.backups.api import ClassBackups, ClassRetirement
from common.features.classes.backups.credentials import read_source
from common.features.classes.backups.folder import NamespaceFolder
from common.features.classes.backups.grant import Grant
from common.features.classes.backups.owner import Decision
from common.features.classes.backups.platform_secrets import SECRET_MISSING, PlatformSecrets
from common.kube.lookup import Lookup
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import NAMESPACE
from common.storage.failure import Failure
from common.text import epoch, timestamp

RETIREMENT_UNCLEAR = "RetirementUnclear"


class Team(NamedTuple):
    """The owners that the name of a namespace has had, according to one destination."""

    retirements: Sequence[RetirementRecord] = ()
    """Those in effect, the earliest first."""
    namespace: ObjectMeta | None = None
    """From a live read, if there are retirements."""
    problem: str = ""
    """Why a retirement that would decide the present generation cannot be recorded."""

    @property
    def generation(self) -> str:
        """That of the namespace, or of the next one with its name."""
        return max((one.time for one in self.retirements if not self.is_running(one)), default="")

    def is_running(self, retirement: RetirementRecord) -> bool:
        """Whether the namespace that a retirement names still exists."""
        return self.namespace is not None and self.namespace.creation_timestamp <= retirement.time

    def retirement_of(self, generation: str) -> RetirementRecord | None:
        """Return what has retired a generation."""
        return next((one for one in self.retirements if one.time > generation), None)


class History(NamedTuple):
    """Where a cluster has its backups, whether or not it exists."""

    grant: Grant
    is_retired: bool


async def current_history(
    backups: ClassBackups, namespace: str, application: str, name: str, world: World, lookup: Lookup
) -> History:
    """Return the history that a name has now. It writes nothing. Raises Failure, ApiError or LookupForbidden."""
    grant = Grant(backups=backups, namespace=namespace, application=application, name=name)
    place = backups.destination
    folder, team = await _read_team(grant, world, lookup)
    if place.sts is not None:
        folder = folder.of(replace(grant, generation=team.generation))
    if team.retirements and (place.sts is None or team.retirement_of(team.generation) is not None):
        return History(folder.grant, is_retired=True)
    if retirements := in_effect(await folder.retirements(name)):
        has_successor = max(await folder.claim_times(name)) > epoch(retirements[-1].time)
        return History(folder.grant, is_retired=not has_successor)
    if team.generation and not await folder.has_history():
        return History(folder.grant, is_retired=await folder.of(grant).has_history())
    return History(folder.grant, is_retired=False)


async def last_history(grant: Grant, world: World, lookup: Lookup) -> NamespaceFolder:
    """Return the folder of the last cluster with a name, even if it is retired. Raises as `current_history` does."""
    folder, team = await _read_team(grant, world, lookup)
    for retirement in reversed(team.retirements if folder.has_generations else ()):
        later = folder.of(replace(grant, generation=retirement.time))
        if await later.has_history():
            return later
    return folder


async def has_new_owner(grant: Grant, since: float, world: World, lookup: Lookup) -> bool:
    """Whether a namespace follows one that was retired after a time. Raises as `current_history` does."""
    try:
        _, team = await _read_team(grant, world, lookup)
    except Failure as failure:
        if failure.reason != SECRET_MISSING:
            raise
        return False  # the class does not serve it
    return epoch(team.generation) > since


async def _read_team(grant: Grant, world: World, lookup: Lookup) -> tuple[NamespaceFolder, Team]:
    place = grant.backups.destination
    source = await read_source(place, grant.namespace, PlatformSecrets(lookup))
    folder = NamespaceFolder(grant, place, source, lookup, world.open_records)
    return folder, await settle_team(folder, Decision("", None), lookup, world.now)


async def settle_team(folder: NamespaceFolder, decision: Decision, lookup: Lookup, now: float) -> Team:
    """Record what a class declares about a namespace. The caller owns the folder, unless the class is unknown."""
    stored = await folder.retirements()
    if not stored and not _declared(decision, folder.grant.namespace, None, now):
        return Team()
    found = await lookup.live(NAMESPACE, "", folder.grant.namespace, Object)
    team = Team(in_effect(stored), None if found is None else found.metadata)
    unclear = []
    for record in _changes(stored, decision, (folder.grant.namespace, None), team.namespace, now):
        is_new = not record.withdrawn and all(one.time != record.time for one in team.retirements)
        if is_new and not team.is_running(record):
            earlier = max((one.time for one in team.retirements if one.time < record.time), default="")
            before, after = await _uses(folder.of(replace(folder.grant, generation=earlier)), record)
            if before and after:
                unclear.append(record.time)
            if after or not (before or folder.has_generations):
                continue
        await folder.record(record)
        stored = _with(stored, record)
        team = team._replace(retirements=in_effect(stored))
    if max(unclear, default="") <= team.generation:
        return team
    problem = (
        f"{decision.class_name} retires namespace {folder.grant.namespace} as of {max(unclear)}, but its folder has "
        "backups of clusters from before and after that time. If they all belong to the retired team, set a later "
        "time. Otherwise remove the entry"
    )
    return team._replace(problem=problem)


async def settle_cluster(
    folder: NamespaceFolder, name: str, decision: Decision, cluster: ObjectMeta | None, now: float
) -> list[RetirementRecord]:
    """Record what a class declares about a name in a folder that the caller owns, and return all of its records."""
    stored = await folder.retirements(name)
    for record in _changes(stored, decision, (folder.grant.namespace, name), cluster, now):
        await folder.record(record, name)
        stored = _with(stored, record)
    for record in in_effect(stored):
        if cluster is not None and not record.gone_since and not record.names(cluster.uid, cluster.creation_timestamp):
            ended = replace(record, gone_since=timestamp(now))  # the name has a new owner, whose backups are later
            await folder.record(ended, name)
            stored = _with(stored, ended)
    return stored


def _declared(decision: Decision, namespace: str, name: str | None, now: float) -> list[ClassRetirement]:
    entries = (one for one in decision.retired if (one.namespace, one.name) == (namespace, name))
    return sorted((one for one in entries if epoch(one.time) <= now), key=lambda one: one.utc_time)


def _changes(
    stored: Sequence[RetirementRecord],
    decision: Decision,
    subject: tuple[str, str | None],
    meta: ObjectMeta | None,
    now: float,
) -> list[RetirementRecord]:
    """A class that is missing or invalid withdraws nothing.

    A valid one also withdraws for the others of its kind, which may be gone or have another destination by now.
    """
    if decision.owner is None:
        return []
    uid, created = ("", "") if meta is None else (meta.uid, meta.creation_timestamp)
    changes = list(changed_records(stored, _declared(decision, *subject, now), decision.class_name, uid, created))
    for other in filter(None, map(decision.of_other, sorted({record.declared_by for record in stored}))):
        theirs = changed_records(stored, _declared(other, *subject, now), other.class_name, uid, created)
        changes += (record for record in theirs if record.withdrawn)
    return changes


def _with(stored: Iterable[RetirementRecord], record: RetirementRecord) -> list[RetirementRecord]:
    return [*(one for one in stored if one.file_name != record.file_name), record]


async def _uses(folder: NamespaceFolder, record: RetirementRecord) -> tuple[bool, bool]:
    """Return whether a cluster began to use a folder before a retirement's time, and whether one did afterwards."""
    times = await folder.claim_times()
    return any(time <= epoch(record.time) for time in times), any(time > epoch(record.time) for time in times)
