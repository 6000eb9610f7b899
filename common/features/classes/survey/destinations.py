"""One pass over the destinations of a class: it records its retirements, and lists and expires what has no cluster."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.control.errors.failures import failure_of
from common.control.operator import World
from common.features.backups.formats.gone import GoneHistory
from common.features.backups.recovery.restore_from import read_request, restore_fields
from common.features.backups.recovery.search import EARLIER_BACKUPS_IGNORED, NOT_STARTED_EMPTY
from common.features.backups.retirement.measure import MAX_MEASURED_OBJECTS, split_history
from common.features.backups.retirement.records import RetirementRecord, in_effect
from common.features.backups.retirement.selection import is_continued
from common.features.classes.backups.api import ClassBackups, ClassDestination
from common.features.classes.backups.credentials import read_source
from common.features.classes.backups.folder import (
    NamespaceFolder,
    kubernetes_cluster_id,
    namespaces_in,
    operator_site,
)
from common.features.classes.backups.grant import Grant, application_of
from common.features.classes.backups.histories import (
    MAX_MESSAGE_LENGTH,
    Histories,
    Memory,
    UnreadFolder,
)
from common.features.classes.backups.owner import FOLDER_TAKEN, Claimant, Decision, refusal
from common.features.classes.backups.platform_secrets import PlatformSecrets
from common.features.classes.backups.retirement import RETIREMENT_UNCLEAR, Team, settle_cluster, settle_team
from common.features.classes.observe_schedules import effective_schedules
from common.features.classes.survey.expiry import Expiry, ExpiryJobs
from common.kube.errors import ApiError
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, ObjectMeta
from common.resources.kind import CustomResource, Kind
from common.storage.failure import Failure
from common.text import timestamp
from common.workload.restore_from import split_reference
from common.workload.retirement import Retirement

REPEAT_SECONDS = 86400.0
"""A history without a cluster does not change, so it is measured again, and its expiry is retried, only after this."""
_FAILURES = (Failure, ApiError, LookupForbidden)


class Outcome(NamedTuple):
    """The result of a survey."""

    histories: Histories
    memory: Memory
    unrecorded: dict[str, Failure]
    """By namespace, why the class's retirements there may not be recorded."""
    found: set[tuple[str, str | None]]
    """The namespace and name of each prefix, and each namespace that has a retirement."""
    next_expiry: float | None


class _Prefix(NamedTuple):
    """The prefix of one name, and the retirements whose clusters are gone."""

    folder: NamespaceFolder
    retirements: tuple[RetirementRecord, ...]
    is_whole: bool
    """Whether the retirement is that of the namespace."""
    present: ObjectMeta | None


class Survey:
    """Only the Kubernetes cluster that owns a folder can tell which of its clusters are gone."""

    def __init__(
        self, jobs: ExpiryJobs, kind: Kind, decision: Decision, memory: Memory, world: World, lookup: Lookup
    ) -> None:
        self._jobs = jobs
        self._kind = kind
        self._decision = decision
        self._earlier = memory
        self._world = world
        self._lookup = lookup
        self._platform = PlatformSecrets(lookup)
        self._memory: Memory = {}
        self._unread: list[UnreadFolder] = []
        self._unrecorded: dict[str, Failure] = {}
        self._found: set[tuple[str, str | None]] = set()
        self._expiries: list[float] = []

    async def run(self, backups: ClassBackups, expiring: Sequence[GoneHistory] = ()) -> Outcome:
        """Survey the destination and then its copy, which would otherwise get expired backups again.

        The `expiring` histories stay listed while their folder is unreadable, as it is without its team's Secret.
        """
        items: list[GoneHistory] = []
        declared = {one.namespace for one in self._decision.retired}
        for place in filter(None, (backups.destination, backups.copy_destination)):
            grant = Grant(backups=backups, namespace="", application=application_of(self._kind), name="")
            found = set()
            try:
                found = await namespaces_in(grant, place, self._platform, self._lookup, self._world.open_records)
            except _FAILURES as error:
                self._note("", error)
            known = [one for one in expiring if place.sts is None and one.url == _url(grant, place, one)]
            found |= {one.namespace for one in known}
            for namespace in (*sorted(declared), *sorted(found - declared)):
                try:
                    await self._namespace(replace(grant, namespace=namespace), place, is_declared=namespace in declared)
                except _FAILURES as error:
                    self._unrecorded[namespace] = cause = self._note(namespace, error)
                    message = f"Nothing expires while the folder cannot be read: {cause.message}"[:MAX_MESSAGE_LENGTH]
                    items += (replace(one, message=message) for one in known if one.namespace == namespace)
        measured = [item for _, found_items in self._memory.values() for item in found_items]
        items = [*measured, *(one for one in items if all(one.url != other.url for other in measured))]
        unrecorded = {name: failure for name, failure in self._unrecorded.items() if name in declared}
        next_expiry = min((time for time in self._expiries if time > self._world.now), default=None)
        return Outcome(Histories.bounded(items, self._unread), self._memory, unrecorded, self._found, next_expiry)

    def _note(self, namespace: str, error: Exception) -> Failure:
        cause = _as_failure(error)
        self._unread.append(UnreadFolder(namespace=namespace, message=cause.message[:MAX_MESSAGE_LENGTH]))
        return cause

    async def _namespace(self, grant: Grant, place: ClassDestination, *, is_declared: bool) -> None:
        if not self._world.knows(self._kind, grant.namespace):
            raise Failure("NamespacesUnreadable", f"The operator does not watch namespace {grant.namespace}")
        source = await read_source(place, grant.namespace, self._platform)
        folder = NamespaceFolder(grant, place, source, self._lookup, self._world.open_records)
        claimant = Claimant(
            kubernetes_cluster=await kubernetes_cluster_id(self._lookup),
            site=operator_site(self._lookup.client),
            uid="",
            decision=self._decision,
        )
        owner = await (folder.claim(claimant) if is_declared else folder.owner())
        is_owned = owner is not None and owner.kubernetes_cluster == claimant.kubernetes_cluster
        if not is_owned and (is_declared or owner is not None):
            raise Failure(FOLDER_TAKEN, refusal(owner, claimant, grant.folder_url(place)))
        team = await settle_team(folder, self._decision, self._lookup, self._world.now) if is_owned else Team()
        if team.problem:
            raise Failure(RETIREMENT_UNCLEAR, team.problem)
        if team.retirements:
            self._found.add((grant.namespace, None))
        for generation in ("", *(one.time for one in team.retirements if folder.has_generations)):
            await self._generation(folder.of(replace(grant, generation=generation)), team, is_owned=is_owned)

    async def _generation(self, folder: NamespaceFolder, team: Team, *, is_owned: bool) -> None:
        grant = folder.grant
        of_team = team.retirement_of(grant.generation)
        if of_team is not None and team.is_running(of_team):
            of_team = None
        if of_team is not None and not of_team.gone_since:
            of_team = await self._update(folder, replace(of_team, gone_since=timestamp(self._world.now)))
        for name in await folder.cluster_names():
            self._found.add((grant.namespace, name))
            own = folder.of(replace(grant, name=name))
            cached = self._world.custom[self._kind.key].get(grant.namespace, name)
            present = None if cached is None or of_team is not None else cached.metadata
            retirements = await self._gone(own, present, of_team) if is_owned else ()
            if of_team is not None and not _expires_earlier(retirements, of_team, self._world.now):
                await self._prefix(_Prefix(own, (of_team,), True, None))
            elif retirements or present is None:
                kept = () if of_team is None else (of_team,)
                await self._prefix(_Prefix(own, (*retirements, *kept), False, present))

    async def _gone(
        self, folder: NamespaceFolder, present: ObjectMeta | None, of_team: RetirementRecord | None
    ) -> tuple[RetirementRecord, ...]:
        """Return the retirements of a name whose cluster is gone, and start their periods."""
        name = folder.grant.name
        stored = await settle_cluster(folder, name, self._decision, present, self._world.now)
        gone = []
        records = in_effect(stored)
        branches = [] if all(record.expired for record in records) else await folder.branches()
        for record in (one for one in records if not is_continued(one, branches)):
            if record.gone_since:
                gone.append(record)
            elif of_team is not None or not _is_named(await self._live(folder.grant), record):
                gone.append(await self._update(folder, replace(record, gone_since=timestamp(self._world.now)), name))
        return tuple(gone)

    async def _prefix(self, prefix: _Prefix) -> None:
        grant = prefix.folder.grant
        url = prefix.folder.url
        now = self._world.now
        pending = [(one, one.expires_at) for one in prefix.retirements if not one.expired]
        if prefix.present is not None and not pending:
            return
        self._expiries += (time for _, time in pending if time is not None)
        due = tuple(one for one, time in pending if time is not None and time <= now)
        key = (url, prefix.retirements, due, prefix.present and prefix.present.uid, due and self._awaited_by(grant))
        if key in self._earlier and now < self._earlier[key][0]:
            self._memory[key] = self._earlier[key]
            return
        items = await self._measure(prefix)
        if due and (items or prefix.present is not None):
            messages = {record.time: await self._expire(prefix, record) for record in due}
            if not prefix.is_whole:
                records = in_effect(await prefix.folder.retirements(grant.name))
                expired = {record.time for record in records if record.expired}
                left = tuple(replace(one, expired=one.time in expired) for one in prefix.retirements)
                prefix = prefix._replace(retirements=left)
            items = [
                replace(one, message=messages.get(one.retired_time, one.message)) for one in await self._measure(prefix)
            ]
        self._memory[key] = (now + REPEAT_SECONDS, items)

    async def _measure(self, prefix: _Prefix) -> list[GoneHistory]:
        grant = prefix.folder.grant
        objects = await prefix.folder.objects(MAX_MEASURED_OBJECTS)
        whole = GoneHistory(namespace=grant.namespace, name=grant.name, url=prefix.folder.url)
        in_use_since = "" if prefix.present is None else prefix.present.creation_timestamp
        return list(split_history(whole, objects, prefix.retirements, in_use_since))

    async def _expire(self, prefix: _Prefix, record: RetirementRecord) -> str:
        """Return why something is left. An earlier Job may have taken long, so all evidence is read again."""
        folder = prefix.folder
        grant = folder.grant
        try:
            owner = await folder.owner()
            if owner is None or owner.kubernetes_cluster != await kubernetes_cluster_id(self._lookup):
                return "The folder belongs to another Kubernetes cluster now"
            stored = await folder.retirements(None if prefix.is_whole else grant.name)
            if not any(one.time == record.time and one.expires_at == record.expires_at for one in in_effect(stored)):
                return "Its retirement has changed"
            present = await self._live(grant)
            if obstacle := "Its cluster exists" if _is_named(present, record) else self._awaited_by(grant):
                return obstacle
            retirement = Retirement(time=record.time, expire_after=record.expire_after)
            uid = "" if present is None or prefix.is_whole else present.uid
            result = await self._jobs.run(Expiry(grant, folder.place, retirement, prefix.is_whole, uid))
            if result.remaining or result.warning:
                return result.warning[:MAX_MESSAGE_LENGTH]
            if not prefix.is_whole:
                latest = next(one for one in in_effect(await folder.retirements(grant.name)) if one.time == record.time)
                await self._update(folder, replace(latest, expired=True), grant.name)
        except _FAILURES as error:
            return f"The expiry has failed: {_as_failure(error).message}"[:MAX_MESSAGE_LENGTH]
        return "Only objects that are no backups of triad are left"

    def _awaited_by(self, grant: Grant) -> str:
        for cluster in self._world.custom[self._kind.key]:
            if _succeeds(cluster, grant):
                stored = (one for at in effective_schedules(cluster, self._world) for one in at.evidence.schedules)
                if not any(schedule.newest_time for schedule in stored):
                    return f"Its successor {cluster.metadata.namespace}/{cluster.metadata.name} has no backup yet"
        return ""

    async def _live(self, grant: Grant) -> ObjectMeta | None:
        found = await self._lookup.live(self._kind.resource, grant.namespace, grant.name, Object)
        return None if found is None else found.metadata

    @staticmethod
    async def _update(folder: NamespaceFolder, record: RetirementRecord, name: str | None = None) -> RetirementRecord:
        await folder.record(record, name)
        return record


def _expires_earlier(own: Sequence[RetirementRecord], of_team: RetirementRecord, now: float) -> bool:
    """The period of a team covers its whole folder. Until that has passed, a cluster's own may end."""
    has_passed = of_team.expires_at is not None and of_team.expires_at <= now
    return not has_passed and any(one.expires_at is not None and not one.expired for one in own)


def _is_named(cluster: ObjectMeta | None, record: RetirementRecord) -> bool:
    return cluster is not None and record.names(cluster.uid, cluster.creation_timestamp)


def _succeeds(cluster: CustomResource, grant: Grant) -> bool:
    """Whether a cluster names this one as its predecessor, or has its name and may have found its data on PVCs."""
    meta = cluster.metadata
    if (meta.namespace, meta.name) == (grant.namespace, grant.name):
        is_same_team = Grant.of(grant.backups, cluster).generation == grant.generation
        return is_same_team and cluster.condition(EARLIER_BACKUPS_IGNORED).get("reason") == NOT_STARTED_EMPTY
    predecessor = read_request(restore_fields(cluster), meta).predecessor
    return split_reference(predecessor, meta.namespace) == (grant.namespace, grant.name)


def _url(grant: Grant, place: ClassDestination, history: GoneHistory) -> str:
    return replace(grant, namespace=history.namespace, name=history.name).url(place)


def _as_failure(error: Exception) -> Failure:
    if isinstance(error, Failure):
        return error
    cause = failure_of(error)
    return Failure(cause.reason, cause.message)
