"""Writes the credentials and keys of a cluster to Secrets in its namespace. Each write is safe to repeat."""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from common.control.errors.failures import failure_of
from common.control.operator import World
from common.control.plan import SpecFinding
from common.features.backups.retirement.records import RetirementRecord, in_effect
from common.features.classes.backups.api import ClassDestination, RootKey
from common.features.classes.backups.credentials import obtain, read_source, withdrawn
from common.features.classes.backups.folder import NamespaceFolder, kubernetes_cluster_id, operator_site
from common.features.classes.backups.grant import Grant, shared_with
from common.features.classes.backups.granted_secrets import GrantedSecrets, time_in
from common.features.classes.backups.keys import namespace_keys
from common.features.classes.backups.owner import FOLDER_TAKEN, Claimant, Decision, refusal
from common.features.classes.backups.platform_secrets import PlatformSecrets, Purpose
from common.features.classes.backups.retirement import RETIREMENT_UNCLEAR, settle_cluster, settle_team
from common.keys import class_keys
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Secret
from common.resources.kind import CustomResource
from common.storage.failure import Failure
from common.text import format_names, timestamp

ROOT_KEY_REMOVED = "RootKeyRemoved"
NAMESPACE_RETIRED = "NamespaceRetired"
_FAILURES = (Failure, ApiError, LookupForbidden)
_NO_ACCESS = "Backups and restores cannot run"
_KEPT_ACCESS = "This cluster keeps the access that it had, but would not get it again if it were recreated"


class Findings(NamedTuple):
    """What is wrong with the access of a cluster."""

    current: list[SpecFinding]
    former: list[SpecFinding]
    """These concern only the destinations of earlier revisions, which no recovery reads."""
    generation: str = ""
    """If it is not that of the grant, nothing was delivered, and the cluster has to take it first."""
    retired: str | None = None
    """Says which class has retired the cluster. It is empty if none has, and None if that could not be read."""


class _Verdict(NamedTuple):
    """Whether a cluster may use its folder in one destination."""

    source: Secret | None
    """Where its credentials come from. None if it gets no new ones."""
    finding: SpecFinding | None = None
    is_refused: bool = False
    """Whether it also loses those that it has."""
    generation: str = ""
    retired: str | None = None


class Delivery:
    """One pass over the Secrets of a cluster."""

    def __init__(
        self, operator: str, cluster: CustomResource, grant: Grant, decision: Decision, world: World, client: Client
    ) -> None:
        self._secrets = GrantedSecrets(operator, cluster, world, client)
        self._cluster = cluster
        self._grant = grant
        self._decision = decision
        self._world = world
        self._client = client
        self._lookup = world.lookup or Lookup(client)
        self._platform = PlatformSecrets(self._lookup)

    async def run(self) -> Findings:
        """Bring the Secrets up to date, and return what is wrong. Raises Conflict if one has changed meanwhile."""
        backups = self._grant.backups
        verdicts = {place: await self._judge(place) for place in self._grant.places}
        generation = max(self._grant.generation, *(one.generation for one in verdicts.values()))
        if generation != self._grant.generation:
            return Findings([], [], generation)
        current = []
        former: list[SpecFinding | None] = []
        needs_keys = any(one.source for place, one in verdicts.items() if place != backups.copy_destination)
        if backups.client_encryption is not None and needs_keys:
            current.append(await self._deliver_keys(backups.client_encryption))
        for place, verdict in verdicts.items():
            findings = former if place in self._grant.earlier else current
            findings.append(await self._deliver_credentials(place, verdict) or verdict.finding)
            if verdict.source is not None and verdict.finding is None and place != backups.copy_destination:
                findings.append(await self._record_consent(place, verdict.source))
        known = [one.retired for place, one in verdicts.items() if place not in self._grant.earlier]
        retired = next(filter(None, known), None if None in known else "")
        return Findings(list(filter(None, current)), list(filter(None, former)), generation, retired)

    async def _judge(self, place: ClassDestination) -> _Verdict:
        """A cluster gets access only to a folder that is known to be its own, and loses it only to a known owner."""
        name = self._grant.credentials_secret(place)
        had_access = name in self._grant.used_before_owners
        source = None
        try:
            source = await read_source(place, self._grant.namespace, self._platform)
            claimant = await self._claimant()
            folder = NamespaceFolder(self._grant, place, source, self._lookup, self._world.open_records)
            owner = await folder.claim(claimant)
            if owner is not None and owner.kubernetes_cluster == claimant.kubernetes_cluster:
                return await self._judge_own(folder, source)
        except _FAILURES as error:
            if had_access and source is not None:
                action = f"Cannot check who owns {self._grant.folder_url(place)}"
                return _Verdict(source, _finding(error, action, _KEPT_ACCESS))
            remaining = self._remaining_access(await self._secrets.read(name))
            return _Verdict(None, _finding(error, f"Cannot get the credentials for Secret {name}", remaining))
        problem = refusal(owner, claimant, self._grant.folder_url(place))
        if had_access and not (owner is not None and owner.decided):
            return _Verdict(source, SpecFinding(FOLDER_TAKEN, f"{problem}. {_KEPT_ACCESS}", error=False))
        return _Verdict(None, SpecFinding(FOLDER_TAKEN, f"{problem}. {_NO_ACCESS}", error=False), is_refused=True)

    async def _judge_own(self, folder: NamespaceFolder, source: Secret) -> _Verdict:
        """The retirements are stored before a new cluster gets the credentials with which it searches for backups."""
        grant = self._grant
        now = self._world.now
        team = await settle_team(folder, self._decision, self._lookup, now)
        if team.problem:
            is_running = await self._secrets.read(grant.credentials_secret(folder.place)) is not None
            return _Verdict(source if is_running else None, SpecFinding(RETIREMENT_UNCLEAR, team.problem, error=False))
        if not folder.has_generations and (retired_at := team.generation or grant.generation):
            message = (
                f"An earlier namespace {grant.namespace} was retired as of {retired_at}, and namespaceSecrets cannot "
                f"keep this one from its backups. Use another name for the namespace, or a class with sts. Or delete "
                f"everything in {grant.folder_url(folder.place)}, and replace Secret {source.metadata.name}"
            )
            return _Verdict(None, SpecFinding(NAMESPACE_RETIRED, f"{message}. {_NO_ACCESS}", error=False), True)
        if team.generation > grant.generation:
            return _Verdict(None, generation=team.generation)
        if team.generation < grant.generation:  # a new destination, in which a recovery must find the same folder
            await folder.record(RetirementRecord(time=grant.generation))
        stored = await settle_cluster(folder, grant.name, self._decision, self._cluster.metadata, now)
        own = (one for one in in_effect(stored) if one.declared_by and self._cluster.metadata.uid in one.uids)
        if (record := next(filter(team.is_running, team.retirements), None)) is not None:
            return _Verdict(source, retired=_retired(record, grant.namespace))
        return _Verdict(source, retired=next((_retired(one) for one in own), ""))

    async def _claimant(self) -> Claimant:
        return Claimant(
            kubernetes_cluster=await kubernetes_cluster_id(self._lookup),
            site=operator_site(self._client),
            uid=self._cluster.metadata.uid,
            decision=self._decision,
        )

    async def _deliver_credentials(self, place: ClassDestination, verdict: _Verdict) -> SpecFinding | None:
        name = self._grant.credentials_secret(place)
        existing = await self._secrets.read(name)
        try:
            if verdict.source is not None:
                request = partial(obtain, self._grant, place, verdict.source, self._platform)
                await self._secrets.issue(name, place, verdict.source, request)
            elif verdict.is_refused:
                await self._secrets.withdraw(name)
        except Conflict:
            raise
        except _FAILURES as error:
            action = "withdraw the credentials in" if verdict.is_refused else "get the credentials for"
            return _finding(error, f"Cannot {action} Secret {name}", self._remaining_access(existing))
        return None

    async def _record_consent(self, place: ClassDestination, source: Secret) -> SpecFinding | None:
        """A former destination has only older data, so nobody is led there."""
        is_current = place == self._grant.backups.destination
        folder = NamespaceFolder(self._grant, place, source, self._lookup, self._world.open_records)
        try:
            await folder.record_readers(shared_with(self._cluster) if is_current else ())
        except _FAILURES as error:
            action = f"Cannot record in {self._grant.folder_url(place)} which namespaces may read the backups"
            return _finding(error, action, "The earlier list would apply after this cluster is deleted")
        return None

    def _remaining_access(self, existing: Secret | None) -> str:
        if existing is None or existing.data == withdrawn(existing.data):
            return _NO_ACCESS
        if not (expires := time_in(existing, class_keys.CREDENTIALS_EXPIRE)):
            return "The earlier credentials stay in use"
        if expires > self._world.now:
            return f"Backups and restores work until {timestamp(expires)}"
        return f"Backups and restores cannot run since {timestamp(expires)}"

    async def _deliver_keys(self, root: RootKey) -> SpecFinding | None:
        name = self._grant.keys_secret
        existing = await self._secrets.read(name)
        present = {} if existing is None else existing.data
        try:
            source = await self._platform.read(root.secret_name, Purpose.ENCRYPTION)
            keys = namespace_keys(source, self._grant.folder_name, present)
            if not keys.data.items() <= present.items():
                # It may have the last copy of a key.
                await self._secrets.write(name, keys.data, existing, outlives_cluster=True)
        except Conflict:
            raise
        except _FAILURES as error:
            effect = "The keys would be lost with this namespace" if present else _NO_ACCESS
            return _finding(error, f"Cannot derive the keys for Secret {name}", effect)
        if not keys.underivable:
            return None
        message = (
            f"Secret {self._platform.namespace}/{root.secret_name} lacks the root key of "
            f"{format_names(keys.underivable)} in Secret {name}, so the backups that need it would be lost with this "
            "namespace. Add that root key under any name, or remove the entry once those backups have expired"
        )
        return SpecFinding(ROOT_KEY_REMOVED, message, error=False)


def _retired(record: RetirementRecord, namespace: str = "") -> str:
    expiry = "do not expire" if record.expire_after is None else f"expire {record.expire_after} after its deletion"
    effect = f"the cluster as of {record.time}. No new cluster gets its backups in the destinations of a class, which"
    if namespace:
        effect = (
            f"namespace {namespace} as of {record.time}. Until it is deleted, a new cluster in it still recovers the "
            "backups of its name. No later namespace gets them. All of them, also those of later clusters,"
        )
    return (
        f"{record.declared_by or 'A class'} has retired {effect} {expiry}. To take that back before the deletion, "
        "remove the entry. If that class is gone, another one of its kind must have this destination"
    )


def _finding(error: Exception, action: str, effect: str) -> SpecFinding:
    cause = error if isinstance(error, Failure) else failure_of(error)
    return SpecFinding(cause.reason, f"{action}: {cause.message.rstrip('.')}. {effect}", error=False)
