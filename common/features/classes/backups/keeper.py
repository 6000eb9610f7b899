"""Keeps the Secrets that a class grants up to date, in every state of their cluster.

The requests run beside the reconciles, so that a token service that does not answer delays no repair.
"""

from __future__ import annotations

import asyncio
import logging
from dataclasses import dataclass
from typing import override

from common.control.errors.failures import failure_of
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Condition, Plan, SpecFinding
from common.control.upkeep import Upkeep
from common.control.verdict import MAX_MESSAGE_LENGTH, RETIRED, failing_condition
from common.features.classes.backups.grant import Grant, recorded_grant, without_unused
from common.features.classes.backups.owner import FOLDER_TAKEN, Decision
from common.features.classes.backups.surveyor import Surveyor
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.secrets import secret_version
from common.resources.kind import CustomResource, Kind
lazy from common.features.classes.backups.delivery import Delivery

log = logging.getLogger(__name__)

BACKUP_ACCESS = "BackupAccessGranted"
RETIRED_BY_CLASS = "RetiredByClass"
CHECK_SECONDS = 120.0
"""No watch reports that the platform has changed a Secret, that a renewal is due, or that a folder has a new owner."""
RETRY_SECONDS = 30.0
CONFLICT_RETRY_SECONDS = 1.0
FIRST_DELIVERY_SECONDS = 5.0
"""How long a new cluster waits for its Secrets, without which its first Job would not start."""
MAX_CONCURRENT_DELIVERIES = 16


@dataclass
class _Access:
    """What is known about one cluster."""

    inputs: object = None
    """The grant and the Secrets at the start of the last delivery. A change starts the next one early."""
    due: float = 0.0
    task: asyncio.Task[None] | None = None
    condition: Condition | None = None
    retired: str | None = None


class BackupAccessKeeper(Upkeep):
    """Starts the deliveries and surveys of one operator, and reports their results."""

    def __init__(
        self, operator: str, package: str, class_kind: Kind, generations: dict[str, str], world: World, client: Client
    ) -> None:
        """`generations` receives, by the UID of a cluster, the one that it has to record before it gets access."""
        self._operator = operator
        self._generations = generations
        self._surveyor = Surveyor(package, class_kind, world, client)
        self._class_kind = class_kind
        self._world = world
        self._client = client
        self._known: dict[Key, _Access] = {}
        self._slots = asyncio.Semaphore(MAX_CONCURRENT_DELIVERIES)

    @override
    async def maintain(self, key: Key, resource: CustomResource) -> Plan | None:
        if resource.kind.is_class:
            return self._surveyor.maintain(key, resource)
        grant = recorded_grant(resource)
        if grant is None:
            self.forget(key)
            return None
        runs = (run for store in self._world.custom.values() for run in store.of((key.namespace, key.name)))
        grant = without_unused(grant, resource, runs)
        access = self._known.setdefault(key, _Access())
        decision = self._decision(resource)
        inputs = (self._inputs(resource, grant), decision)
        if access.task is None and (self._world.now >= access.due or inputs != access.inputs):
            access.inputs = inputs
            access.task = asyncio.create_task(self._deliver(key, resource, grant, decision, access))
            if access.condition is None and not resource.condition(BACKUP_ACCESS):
                await asyncio.wait([access.task], timeout=FIRST_DELIVERY_SECONDS)
        delay = None if access.task is not None else max(access.due - self._world.now, 0)
        conditions = (access.condition or _reported(resource), *_retirement(resource, access.retired))
        return Plan(conditions=conditions, requeue_after=delay)

    @override
    def forget(self, key: Key) -> None:
        self._surveyor.forget(key)
        if (access := self._known.pop(key, None)) is not None and access.task is not None:
            access.task.cancel()

    def _inputs(self, resource: CustomResource, grant: Grant) -> object:
        secrets = filter(None, (self._world.find_secret(grant.namespace, name) for name in grant.secret_names))
        return resource.metadata.uid, grant, [secret_version(secret.metadata) for secret in secrets]

    def _decision(self, resource: CustomResource) -> Decision:
        """A handover follows a disaster, so it is read from the class and waits for no rollout."""
        name = resource.class_record.name if resource.class_record else ""
        found = self._world.custom[self._class_kind.key].get("", name)
        return Decision(f"{self._class_kind.resource.kind} {name}", None) if found is None else Decision.of(found)

    async def _deliver(
        self, key: Key, resource: CustomResource, grant: Grant, decision: Decision, access: _Access
    ) -> None:
        delay = RETRY_SECONDS
        try:
            async with self._slots:
                delivery = Delivery(self._operator, resource, grant, decision, self._world, self._client)
                current, former, generation, retired = await delivery.run()
        except Conflict:
            delay = CONFLICT_RETRY_SECONDS
        except Exception as error:
            log.warning("Cannot write the Secrets for backups", extra={"key": str(key)}, exc_info=error)
            failure = failure_of(error)
            access.condition = Condition(BACKUP_ACCESS, "False", failure.reason, failure.message)
        else:
            if generation != grant.generation:
                self._generations[resource.metadata.uid] = generation
            else:
                access.condition = failing_condition(BACKUP_ACCESS, current) if current else _granted(grant, former)
            access.retired = access.retired if retired is None else retired
            delay = CHECK_SECONDS if all(one.reason == FOLDER_TAKEN for one in (*current, *former)) else RETRY_SECONDS
        access.due = self._world.now + delay
        access.task = None
        self._world.requeue(key)


def _granted(grant: Grant, former: list[SpecFinding]) -> Condition:
    place = grant.backups.destination
    url = grant.folder_url(place)
    message = f"Secret {grant.credentials_secret(place)} has the credentials of this namespace for {url}"
    if any(one.gcs is not None for one in grant.places):
        message += ". The permissions of the Google service account were not checked"
    for finding in former:
        message += f". Only for a former destination: {finding.message}"
    return Condition(BACKUP_ACCESS, "True", "CredentialsIssued", message[:MAX_MESSAGE_LENGTH])


def _retirement(resource: CustomResource, message: str | None) -> tuple[Condition, ...]:
    """The stored condition stands until a delivery has read the records."""
    stored = resource.condition(RETIRED)
    if message is None and stored.get("reason") == RETIRED_BY_CLASS:
        message = stored["message"]
    return (Condition(RETIRED, "True", RETIRED_BY_CLASS, message),) if message else ()


def _reported(resource: CustomResource) -> Condition:
    """Return the stored condition, which stands until the first delivery of this process has ended."""
    if stored := resource.condition(BACKUP_ACCESS):
        return Condition(BACKUP_ACCESS, stored["status"], stored.get("reason", ""), stored.get("message", ""))
    return Condition(BACKUP_ACCESS, "Unknown", "RequestingCredentials", "Requesting the credentials for backups")
